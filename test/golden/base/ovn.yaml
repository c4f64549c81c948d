# kubernetes:apps/v1:DaemonSet ovn-chart/DaemonSet/openstack/ovn-controller
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-controller
  namespace: openstack
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - ovn-controller
            - unix:/run/openvswitch/db.sock
            - --unixctl=/run/ovn/controller.ctl
            - --private-key=/etc/ovn-tls/identity.pem
            - --certificate=/etc/ovn-tls/identity.pem
            - --ca-cert=/etc/ovn-tls/identity.pem
            - -vconsole:info
            - -vsyslog:off
            - -vfile:off
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/ovn/controller.ctl
                - version
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: controller
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test "$(ovs-appctl --timeout=10 --target=/run/ovn/controller.ctl connection-status)" = connected
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - test "$(ovs-appctl --timeout=10 --target=/run/ovn/controller.ctl connection-status)" = connected
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      enableServiceLinks: false
      initContainers:
        - command:
            - sh
            - /programs/own-openvswitch.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: assert-owner
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
        - command:
            - env
            - OVN_SBCTL_OPTIONS=--private-key=/etc/ovn-tls/identity.pem --certificate=/etc/ovn-tls/identity.pem --ca-cert=/etc/ovn-tls/identity.pem
            - sh
            - /programs/ovn-addresses.sh
            - sh
            - /programs/ovn-chassis.sh
            - system
            - geneve
            - gateway
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: chassis
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      nodeSelector:
        openstack-network-node: enabled
      priorityClassName: system-node-critical
      securityContext:
        fsGroup: 0
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
        seLinuxOptions:
          type: spc_t
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
          name: openvswitch
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-controller-programs-0e42db5877bb
        - emptyDir: {}
          name: run
  updateStrategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 10%
    type: RollingUpdate
---
# kubernetes:apps/v1:DaemonSet ovn-chart/DaemonSet/openstack/ovn-ovsdb
apiVersion: apps/v1
kind: DaemonSet
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: ovsdb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-ovsdb
  namespace: openstack
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: ovsdb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  template:
    metadata:
      labels:
        app.kubernetes.io/component: ovsdb
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/openvswitch-database.sh
          image: quay.io/airshipit/openvswitch:latest-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - ovsdb-client
                - --timeout=5
                - list-dbs
                - unix:/run/openvswitch/db.sock
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: ovsdb
          readinessProbe:
            exec:
              command:
                - ovsdb-client
                - --timeout=5
                - list-dbs
                - unix:/run/openvswitch/db.sock
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - ovsdb-client
                - --timeout=5
                - list-dbs
                - unix:/run/openvswitch/db.sock
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /var/lib/openvswitch
              name: data
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
      enableServiceLinks: false
      nodeSelector:
        openstack-network-node: enabled
      priorityClassName: system-node-critical
      securityContext:
        fsGroup: 0
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
        seLinuxOptions:
          type: spc_t
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - hostPath:
            path: /var/lib/openvswitch
            type: DirectoryOrCreate
          name: data
        - hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
          name: openvswitch
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-openvswitch-database-sh-23c51a1482d7
  updateStrategy:
    type: OnDelete
---
# kubernetes:apps/v1:DaemonSet ovn-chart/DaemonSet/openstack/ovn-vswitchd
apiVersion: apps/v1
kind: DaemonSet
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: vswitchd
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-vswitchd
  namespace: openstack
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: vswitchd
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  template:
    metadata:
      labels:
        app.kubernetes.io/component: vswitchd
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/open-files.sh
            - ovs-vswitchd
            - unix:/run/openvswitch/db.sock
            - --unixctl=/run/openvswitch/vswitchd.ctl
            - -vconsole:info
            - -vsyslog:off
            - -vfile:off
          image: quay.io/airshipit/openvswitch:latest-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/openvswitch/vswitchd.ctl
                - version
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: vswitchd
          readinessProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/openvswitch/vswitchd.ctl
                - ofproto/list
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              add:
                - NET_ADMIN
                - NET_BROADCAST
                - NET_RAW
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/openvswitch/vswitchd.ctl
                - ofproto/list
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
      dnsPolicy: ClusterFirstWithHostNet
      enableServiceLinks: false
      hostNetwork: true
      initContainers:
        - command:
            - sh
            - /programs/own-openvswitch.sh
          image: quay.io/airshipit/openvswitch:latest-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: assert-owner
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              add:
                - NET_ADMIN
                - NET_BROADCAST
                - NET_RAW
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
        - command:
            - sh
            - /programs/openvswitch-datapath.sh
            - system
          image: quay.io/airshipit/openvswitch:latest-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: datapath
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              add:
                - NET_ADMIN
                - NET_BROADCAST
                - NET_RAW
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
      nodeSelector:
        openstack-network-node: enabled
      priorityClassName: system-node-critical
      securityContext:
        fsGroup: 0
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: false
        runAsUser: 0
        seLinuxOptions:
          type: spc_t
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
          name: openvswitch
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-vswitchd-programs-d64b78dabb33
  updateStrategy:
    type: OnDelete
---
# kubernetes:apps/v1:Deployment ovn-chart/Deployment/openstack/ovn-northd
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: northd
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-northd
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: northd
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: northd
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - ovn-northd
            - --unixctl=/run/ovn/northd.ctl
            - --private-key=/etc/ovn-tls/identity.pem
            - --certificate=/etc/ovn-tls/identity.pem
            - --ca-cert=/etc/ovn-tls/identity.pem
            - -vconsole:info
            - -vsyslog:off
            - -vfile:off
          env:
            - name: OVN_NB_DB
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/ovn/northd.ctl
                - version
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: northd
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test "$(ovs-appctl --timeout=10 --target=/run/ovn/northd.ctl nb-connection-status)" = connected && test "$(ovs-appctl --timeout=10 --target=/run/ovn/northd.ctl sb-connection-status)" = connected
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - test "$(ovs-appctl --timeout=10 --target=/run/ovn/northd.ctl nb-connection-status)" = connected && test "$(ovs-appctl --timeout=10 --target=/run/ovn/northd.ctl sb-connection-status)" = connected
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 60
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 60
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: northd
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: northd
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-addresses-sh-bda12776290f
        - emptyDir: {}
          name: run
---
# kubernetes:apps/v1:StatefulSet ovn-chart/StatefulSet/openstack/ovn-nb
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb
  namespace: openstack
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Delete
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: nb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  serviceName: ovn-nb
  template:
    metadata:
      labels:
        app.kubernetes.io/component: nb
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/open-files.sh
            - sh
            - /programs/ovn-database.sh
            - OVN_Northbound
            - ovn-nb.ovsschema
            - "6641"
            - "6643"
            - ovn-nb.openstack.svc
            - "3"
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/ovn/server.ctl
                - version
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: nb
          ports:
            - containerPort: 6641
              name: server
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test -e /run/ovn/follows || ovsdb-client --timeout=5 query unix:/run/ovn/db.sock '["_Server",{"op":"select","table":"Database","where":[["name","==","OVN_Northbound"],["connected","==",true]],"columns":["name"]}]' | grep -q OVN_Northbound
            failureThreshold: 3
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - test -e /run/ovn/follows || ovsdb-client --timeout=5 query unix:/run/ovn/db.sock '["_Server",{"op":"select","table":"Database","where":[["name","==","OVN_Northbound"],["connected","==",true]],"columns":["name"]}]' | grep -q OVN_Northbound
            failureThreshold: 120
            periodSeconds: 5
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /var/lib/ovn
              name: data
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: nb
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: nb
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-nb-programs-b6202af5c840
        - emptyDir: {}
          name: run
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
---
# kubernetes:apps/v1:StatefulSet ovn-chart/StatefulSet/openstack/ovn-sb
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb
  namespace: openstack
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Delete
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: sb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  serviceName: ovn-sb
  template:
    metadata:
      labels:
        app.kubernetes.io/component: sb
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/open-files.sh
            - sh
            - /programs/ovn-database.sh
            - OVN_Southbound
            - ovn-sb.ovsschema
            - "6642"
            - "6644"
            - ovn-sb.openstack.svc
            - "3"
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            exec:
              command:
                - ovs-appctl
                - --timeout=10
                - --target=/run/ovn/server.ctl
                - version
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: sb
          ports:
            - containerPort: 6642
              name: api
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test -e /run/ovn/follows || ovsdb-client --timeout=5 query unix:/run/ovn/db.sock '["_Server",{"op":"select","table":"Database","where":[["name","==","OVN_Southbound"],["connected","==",true]],"columns":["name"]}]' | grep -q OVN_Southbound
            failureThreshold: 3
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - -c
                - test -e /run/ovn/follows || ovsdb-client --timeout=5 query unix:/run/ovn/db.sock '["_Server",{"op":"select","table":"Database","where":[["name","==","OVN_Southbound"],["connected","==",true]],"columns":["name"]}]' | grep -q OVN_Southbound
            failureThreshold: 120
            periodSeconds: 5
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /var/lib/ovn
              name: data
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: sb
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: sb
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-nb-programs-b6202af5c840
        - emptyDir: {}
          name: run
  updateStrategy:
    type: RollingUpdate
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
---
# kubernetes:batch/v1:Job ovn-chart/Job/openstack/ovn-identity-1ed1773adb26
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: identity
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-identity-1ed1773adb26
  namespace: openstack
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: identity
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/keys.py
            - fill
            - ovn-tls
            - identity.pem
            - "{identity}"
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: identity
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /programs
              name: programs
              readOnly: true
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn-identity
      terminationGracePeriodSeconds: 300
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 60
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-identity-programs-f1d052aadaeb
---
# kubernetes:batch/v1:Job ovn-chart/Job/openstack/ovn-init-5d2c2a51db9d
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: init
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-init-5d2c2a51db9d
  namespace: openstack
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: init
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - sh
            - /programs/ovn-init.sh
            - --private-key=/etc/ovn-tls/identity.pem
            - --certificate=/etc/ovn-tls/identity.pem
            - --ca-cert=/etc/ovn-tls/identity.pem
          env:
            - name: OVN_NB_DB
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: init
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      enableServiceLinks: false
      initContainers:
        - command:
            - bash
            - -c
            - |
              deadline=$1
              shift
              for target; do
                until
                  for server in ${target//,/ }; do
                    error=$(timeout 3 bash -c ": </dev/tcp/${server%:*}/${server##*:}" 2>&1) && break
                  done
                do
                  if ((SECONDS >= deadline)); then
                    error=${error%%$'\n'*} error=${error##*: }
                    echo "Cannot connect to $target after $deadline s: ${error:-timed out}." >&2
                    echo "Its pods are not ready, or a NetworkPolicy blocks the connection." >&2
                    exit 1
                  fi
                  sleep 1
                done
              done
            - await-connections
            - "120"
            - ovn-nb-0.openstack.svc:6641,ovn-nb-1.openstack.svc:6641,ovn-nb-2.openstack.svc:6641
            - ovn-sb-0.openstack.svc:6642,ovn-sb-1.openstack.svc:6642,ovn-sb-2.openstack.svc:6642
          env:
            - name: OVN_NB_DB
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /run/ovn
              name: run
      priorityClassName: openstack-infrastructure
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 300
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 60
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-init-programs-92dd11ed3c82
        - emptyDir: {}
          name: run
---
# kubernetes:batch/v1:Job ovn-chart/Job/openstack/ovn-schema-9302c5539e09
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: schema
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-schema-9302c5539e09
  namespace: openstack
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions:
          - status: "True"
            type: DisruptionTarget
  template:
    metadata:
      labels:
        app.kubernetes.io/component: schema
        app.kubernetes.io/instance: ovn
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ovn
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - sh
            - /programs/ovn-schema.sh
          env:
            - name: OVN_NB_DB
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: schema
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
      enableServiceLinks: false
      initContainers:
        - command:
            - bash
            - -c
            - |
              deadline=$1
              shift
              for target; do
                until
                  for server in ${target//,/ }; do
                    error=$(timeout 3 bash -c ": </dev/tcp/${server%:*}/${server##*:}" 2>&1) && break
                  done
                do
                  if ((SECONDS >= deadline)); then
                    error=${error%%$'\n'*} error=${error##*: }
                    echo "Cannot connect to $target after $deadline s: ${error:-timed out}." >&2
                    echo "Its pods are not ready, or a NetworkPolicy blocks the connection." >&2
                    exit 1
                  fi
                  sleep 1
                done
              done
            - await-connections
            - "120"
            - ovn-nb-0.openstack.svc:6641,ovn-nb-1.openstack.svc:6641,ovn-nb-2.openstack.svc:6641
            - ovn-sb-0.openstack.svc:6642,ovn-sb-1.openstack.svc:6642,ovn-sb-2.openstack.svc:6642
          env:
            - name: OVN_NB_DB
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OVN_SB_DB
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/ovn:ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
      priorityClassName: openstack-infrastructure
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ovn
      terminationGracePeriodSeconds: 300
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 60
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ovn-schema-programs-3dd46d5b8c8e
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-addresses-sh-bda12776290f
apiVersion: v1
data:
  ovn-addresses.sh: |
    #!/bin/sh
    # Runs a program that speaks to OVN's databases:
    #
    #   ovn-addresses.sh COMMAND...
    #
    # OVN's servers are named in variables, ssl:ovn-nb-0.openstack.svc:6641,... The libraries of Open vSwitch do not find
    # such names: Python's not at all (ovs/socket_util.py), that of C not without Kubernetes' search domains. Each name is
    # that of a Service of one server, whose address stays, so that it is enough to look it up once.
    set -eu

    # ssl:NAME:PORT,... -> ssl:ADDRESS:PORT,...
    addresses() {
      result=
      for server in $(echo "$1" | tr , ' '); do
        name=${server#*:}
        name=${name%:*}
        address=$(getent ahosts "$name" | head -n 1 | cut -d ' ' -f 1)
        if [ -z "$address" ]; then
          echo "cannot resolve $name, a replica of an OVN database" >&2
          return 1
        fi
        case $address in *:*) address="[$address]" ;; esac
        result=$result,${server%%:*}:$address:${server##*:}
      done
      echo "${result#,}"
    }

    for variable in OVN_NB_DB OVN_SB_DB OS_OVN__OVN_NB_CONNECTION OS_OVN__OVN_SB_CONNECTION; do
      eval "servers=\${$variable:-}"
      [ -n "$servers" ] || continue
      found=$(addresses "$servers")
      export "$variable=$found"
    done
    exec "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-addresses-sh-bda12776290f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-controller-programs-0e42db5877bb
apiVersion: v1
data:
  node-address.sh: |
    #!/bin/sh
    # Prints the node's own address in a network. The pod must use the host network.
    #
    #   node-address.sh CIDR SETTING      SETTING is named in the error
    set -eu
    address=$(ip -oneline -4 address show to "$1" | sed -n '1s|.* inet \([0-9.]*\).*|\1|p')
    if [ -z "$address" ]; then
      echo "this node has no address in $1: configure one on the node, or correct $2" | tee /dev/termination-log >&2
      exit 1
    fi
    echo "$address"
  ovn-addresses.sh: |
    #!/bin/sh
    # Runs a program that speaks to OVN's databases:
    #
    #   ovn-addresses.sh COMMAND...
    #
    # OVN's servers are named in variables, ssl:ovn-nb-0.openstack.svc:6641,... The libraries of Open vSwitch do not find
    # such names: Python's not at all (ovs/socket_util.py), that of C not without Kubernetes' search domains. Each name is
    # that of a Service of one server, whose address stays, so that it is enough to look it up once.
    set -eu

    # ssl:NAME:PORT,... -> ssl:ADDRESS:PORT,...
    addresses() {
      result=
      for server in $(echo "$1" | tr , ' '); do
        name=${server#*:}
        name=${name%:*}
        address=$(getent ahosts "$name" | head -n 1 | cut -d ' ' -f 1)
        if [ -z "$address" ]; then
          echo "cannot resolve $name, a replica of an OVN database" >&2
          return 1
        fi
        case $address in *:*) address="[$address]" ;; esac
        result=$result,${server%%:*}:$address:${server##*:}
      done
      echo "${result#,}"
    }

    for variable in OVN_NB_DB OVN_SB_DB OS_OVN__OVN_NB_CONNECTION OS_OVN__OVN_SB_CONNECTION; do
      eval "servers=\${$variable:-}"
      [ -n "$servers" ] || continue
      found=$(addresses "$servers")
      export "$variable=$found"
    done
    exec "$@"
  ovn-chassis.sh: |
    #!/bin/sh
    # Tells the node's Open vSwitch what the node is in OVN (ovn-controller(8)):
    #
    #   ovn-chassis.sh DATAPATH TUNNEL ROLE [NETWORK:BRIDGE:INTERFACE...]
    #
    # DATAPATH is system or netdev, ROLE gateway or host; INTERFACE may be empty. NODE_NAME, NODE_IP and OVN_SB_DB are set.
    # OVN_SBCTL_OPTIONS holds the TLS options.
    # TUNNEL_NETWORK, a CIDR, selects another tunnel endpoint than NODE_IP; its interface must have an MTU of TUNNEL_MTU.
    set -eu
    datapath=$1 tunnel=$2 role=$3
    shift 3

    vsctl() {
      # Without a word of ovs-vswitchd it would wait for ever.
      ovs-vsctl --timeout=60 --retry --db=unix:/run/openvswitch/db.sock "$@" && return
      echo "Open vSwitch on this node does not answer: see the pods ovn-ovsdb and ovn-vswitchd here" |
        tee /dev/termination-log >&2
      exit 1
    }
    identify() { vsctl set Open_vSwitch . "external-ids:$1=\"$2\""; }
    forget() { vsctl remove Open_vSwitch . external-ids "$1"; }

    endpoint=$NODE_IP
    [ -z "${TUNNEL_NETWORK:-}" ] ||
      endpoint=$(sh "${0%/*}/node-address.sh" "$TUNNEL_NETWORK" genestack:neutron.tunnelNetwork)

    # With a smaller MTU, small packets would pass and large ones vanish.
    if [ -n "${TUNNEL_MTU:-}" ]; then
      device=$(ip -oneline address show to "$endpoint" | sed -n '1s/^[0-9]*: *\([^ ]*\).*/\1/p')
      mtu=$(ip -oneline link show dev "$device" | sed 's/.* mtu \([0-9]*\).*/\1/')
      if [ "$mtu" -lt "$TUNNEL_MTU" ]; then
        echo "$device, this node's tunnel endpoint, has an MTU of $mtu: raise it to $TUNNEL_MTU, or lower genestack:neutron.mtu" |
          tee /dev/termination-log >&2
        exit 1
      fi
    fi

    # The name by which Nova and Neutron know the node.
    identify system-id "$NODE_NAME"
    identify hostname "$NODE_NAME"
    identify ovn-remote "$OVN_SB_DB"
    identify ovn-remote-probe-interval 60000
    identify ovn-encap-type "$tunnel"
    identify ovn-encap-ip "$endpoint"
    identify ovn-bridge-datapath-type "$datapath"
    # openvswitch-datapath.sh sets it for the userspace datapath.
    [ "$datapath" = netdev ] || vsctl remove Open_vSwitch . other_config userspace-tso-enable
    # A controller that starts leaves the flows of the one before for this many milliseconds, while it learns its own.
    identify ovn-ofctrl-wait-before-clear 8000

    sh "${0%/*}/ovn-uplinks.sh" "$datapath" "$NODE_IP $endpoint" "$@"
    sh "${0%/*}/ovn-former-networks.sh" "$NODE_IP $endpoint" "$@"

    # Behind a VLAN all nodes route with the address of the same router: switches are to see one of each node's own.
    mac() { echo "$NODE_NAME $1" | md5sum | sed 's/\(..\)\(..\)\(..\)\(..\)\(..\).*/0e:\1:\2:\3:\4:\5/'; }

    mappings='' macs=''
    for network in "$@"; do
      bridge=${network#*:}
      bridge=${bridge%%:*}
      name=${network%%:*}
      mappings=$mappings,$name:$bridge
      macs=$macs,$name:$(mac "$name")
    done
    if [ -n "$mappings" ]; then
      identify ovn-bridge-mappings "${mappings#,}"
      identify ovn-chassis-mac-mappings "${macs#,}"
    else
      forget ovn-bridge-mappings
      forget ovn-chassis-mac-mappings
    fi
    # The mark of `genestack node drain` lasts through restarts and reboots.
    drained=$(vsctl --if-exists get Open_vSwitch . external-ids:genestack-drained)
    if [ "$role" = gateway ] && [ -z "$drained" ]; then identify ovn-cms-options enable-chassis-as-gw; else forget ovn-cms-options; fi

    release() { echo "$1" | sed -n '1s/^[^0-9]*\([0-9]*\)\.\([0-9]*\).*/\1\2/p'; }

    # Whether a controller of release $2 works with northd of release $1, both as YYMM. LTS releases appear in March of even years:
    # https://docs.ovn.org/en/latest/intro/install/ovn-upgrades.html#rolling-upgrade
    is_rolling_upgrade() {
      lts=$(($1 - $1 % 200 + 3))
      next_lts=$((lts + 200))
      [ "$2" = "$1" ] || [ "$2" = "$next_lts" ] || { [ "$1" = "$lts" ] && [ "$2" -gt "$lts" ] && [ "$2" -lt "$next_lts" ]; }
    }

    # After any other change of release, a pinned controller keeps the node's flows until northd has exactly its version. Pinning
    # in general would freeze a node whose image is another patch release, and leave a rebooted node without flows.
    flows=$(ovs-ofctl --timeout=10 dump-aggregate unix:/run/openvswitch/br-int.mgmt 2>/dev/null | sed 's/.*flow_count=//')
    pinned=false
    if [ "${flows:-0}" -gt 1 ]; then
      # The controller could do nothing without the database, and a failure here would add the kubelet's backoff to the outage.
      until northd=$(ovn-sbctl --timeout=60 --no-leader-only get SB_Global . options:northd_internal_version); do sleep 2; done
      is_rolling_upgrade "$(release "$northd")" "$(release "$(ovn-controller --version)")" || pinned=true
    fi
    identify ovn-match-northd-version $pinned
  ovn-former-networks.sh: |
    #!/bin/sh
    # Removes the uplinks and bridges that the previous run was given and this one is not:
    #
    #   ovn-former-networks.sh ADDRESSES [NETWORK:BRIDGE:INTERFACE...]
    #
    # ADDRESSES are those that the node must keep, separated by spaces.
    set -eu
    addresses=$1
    shift

    record=external-ids:genestack-networks

    vsctl() { ovs-vsctl --timeout=60 --retry --db=unix:/run/openvswitch/db.sock "$@"; }

    # The bridge's ports without the stack's uplink and ovn-controller's patch ports.
    foreign_ports() {
      uplinks=$(vsctl --bare --columns=name find Interface external-ids:genestack-uplink=true)
      patches=$(vsctl --bare --columns=name find Interface type=patch)
      ports=$(vsctl list-ifaces "$bridge")
      echo "$ports" | grep --invert-match --line-regexp --fixed-strings -e "$uplinks" -e "$patches" || [ $? = 1 ]
    }

    has_node_address() {
      routes=$(ovs-appctl --timeout=60 --target=/run/openvswitch/vswitchd.ctl ovs/route/show) || exit
      for address in $addresses; do
        echo "$routes" | sed 's/ GW [^ ]*//; s/$/ /' | grep --quiet --fixed-strings " dev $bridge SRC $address " && return
      done
      return 1
    }

    previous=$(vsctl --if-exists get Open_vSwitch . $record)
    bridges=$(vsctl list-br)
    for network in $(echo "$previous" | tr -d '"'); do
      bridge=${network#*:}
      interface=${bridge#*:}
      bridge=${bridge%%:*}
      echo "$bridges" | grep --quiet --line-regexp --fixed-strings "$bridge" || continue
      case " $* " in
        *":$bridge: "*)
          [ -n "$interface" ] || continue
          ports=$(vsctl list-ports "$bridge")
          echo "$ports" | grep --quiet --line-regexp --fixed-strings "$interface" || continue
          removal="del-port $interface"
          ;;
        # ovn-uplinks.sh has replaced the uplink if it has changed.
        *":$bridge:"*) continue ;;
        *) removal="del-br $bridge" ;;
      esac
      foreign=$(foreign_ports)
      if [ -n "$foreign" ] || has_node_address; then
        echo "$bridge is left as it is, because it has the node's address or ports that the stack did not add" >&2
      else
        echo "no longer in genestack:neutron.providerNetworks: $removal" >&2
        # shellcheck disable=SC2086
        vsctl $removal
      fi
    done
    vsctl set Open_vSwitch . "$record=\"$*\""
  ovn-uplinks.sh: |
    #!/bin/sh
    # Creates the node's provider bridges, and makes each INTERFACE the uplink of its bridge:
    #
    #   ovn-uplinks.sh DATAPATH ADDRESSES [NETWORK:BRIDGE:INTERFACE...]
    #
    # ADDRESSES are those that the node must keep, separated by spaces. Without an INTERFACE, the bridge's ports stay as they are.
    # The pod need not use the host network, so all facts about interfaces come from ovs-vswitchd.
    set -eu
    datapath=$1 addresses=$2
    shift 2

    # Tells the uplinks that this script may remove from the ports that an operator has added.
    mark=external-ids:genestack-uplink
    probe=genestack-probe

    vsctl() { ovs-vsctl --timeout=60 --retry --db=unix:/run/openvswitch/db.sock "$@"; }

    refuse() {
      echo "cannot add $interface to $bridge: $*" | tee /dev/termination-log >&2
      exit 1
    }

    # Sets bridge and interface.
    parse() {
      bridge=${1#*:}
      interface=${bridge#*:}
      bridge=${bridge%%:*}
    }

    # The interfaces of the bridge that meet these conditions.
    members() {
      all=$(vsctl list-ifaces "$bridge")
      matching=$(vsctl --bare --columns=name find Interface "$@")
      echo "$all" | grep --line-regexp --fixed-strings "$matching" || [ $? = 1 ]
    }

    link_state() {
      state=$(vsctl --if-exists get Interface "$interface" link_state)
      if [ -z "$state" ]; then
        # A bridge in secure mode forwards nothing.
        vsctl add-br $probe -- set Bridge $probe "datapath_type=$datapath" fail_mode=secure -- add-port $probe "$interface"
        state=$(vsctl get Interface "$interface" link_state)
        vsctl del-br $probe
      fi
      echo "$state"
    }

    # The port would outlast a reboot, and only the node's console could remove it.
    check_addresses() {
      routes=$(ovs-appctl --timeout=60 --target=/run/openvswitch/vswitchd.ctl ovs/route/show)
      for address in $addresses; do
        ! echo "$routes" | sed 's/ GW [^ ]*//; s/$/ /' | grep --quiet --fixed-strings " dev $interface SRC $address " ||
          refuse "it has the node's address $address, which would become unreachable." \
            "Set another interface in genestack:neutron.providerNetworks"
      done
    }

    check_replacement() {
      own=$(members link_state=up $mark=true)
      if [ -n "$own" ]; then
        state=$(link_state)
        [ "$state" = up ] ||
          refuse "it is missing or down, and would replace the working uplink $own." \
            "Bring it up, or correct genestack:neutron.providerNetworks"
      else
        other=$(members link_state=up 'type=""')
        [ -z "$other" ] ||
          refuse "the bridge already has $other, and two uplinks can loop the physical network." \
            "See docs/configure/networking.md#change-an-uplink"
      fi
    }

    # In one transaction, so that the bridge never has two uplinks.
    attach() {
      previous=$(members $mark=true)
      set --
      for port in $previous "$interface"; do set -- "$@" --if-exists del-port "$port" --; done
      vsctl "$@" add-port "$bridge" "$interface" -- set Interface "$interface" $mark=true
    }

    vsctl --if-exists del-br $probe

    # All uplinks are checked before any of them moves.
    changed=''
    for network in "$@"; do
      parse "$network"
      vsctl --may-exist add-br "$bridge" -- set Bridge "$bridge" "datapath_type=$datapath"
      [ -n "$interface" ] || continue
      attached=$(members "name=\"$interface\"")
      if [ -n "$attached" ]; then
        vsctl set Interface "$interface" $mark=true
      else
        check_addresses
        check_replacement
        changed="$changed $network"
      fi
    done

    for network in $changed; do
      parse "$network"
      attach
    done
  own-openvswitch.sh: |
    #!/bin/sh
    # Waits until the node's Open vSwitch is this cloud's own, and fails if it is not:
    #
    #   own-openvswitch.sh [SECONDS]
    #
    # Kube-OVN, OVN-Kubernetes and distributions use the same folder and the same keys in the database, so writing to theirs
    # can take the node's network down. Only our ovsdb-server has the control socket db.ctl; theirs is named after its PID.
    set -eu
    folder=/run/openvswitch
    left=${1:-120}

    refuse() {
      echo "$*" | tee /dev/termination-log >&2
      exit 1
    }

    answers() { ovs-appctl --timeout=5 --target="$1" version >/dev/null 2>&1; }

    while :; do
      for socket in "$folder"/ovsdb-server.*.ctl; do
        ! answers "$socket" ||
          refuse "another Open vSwitch runs on this node ($socket), and is left untouched." \
            "Stop it if it is the distribution's, or remove the node's compute and network labels"
      done
      ! answers "$folder/db.ctl" || exit 0
      [ "$left" -gt 0 ] || refuse "this cloud's Open vSwitch does not run on this node: see the log of its pod ovn-ovsdb"
      left=$((left - 1))
      sleep 1
    done
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-controller-programs-0e42db5877bb
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-identity-programs-f1d052aadaeb
apiVersion: v1
data:
  keys.py: |
    """Makes and rotates the keys in a Secret. What is there already is never made anew: it has encrypted something.

    Keystone reads one as a folder of files named 0, 1, 2, ... As in Keystone's own repositories, 0 is the staged key, the
    highest number the primary one, with which Keystone encrypts, and those between may still decrypt. A key is staged one
    period before it becomes primary, so that every server has it by then.
    https://docs.openstack.org/keystone/latest/admin/fernet-token-faq.html

    Usage: keys.py setup|rotate SECRET MAX_ACTIVE_KEYS
           keys.py fill SECRET NAME TEXT   puts a text there; {fernet} in it becomes a key, {hex} 32 random characters,
                                           {identity} a private key and its certificate, which vouches for itself
    """

    import base64
    import os
    import secrets
    import subprocess
    import sys

    import kubernetes_api


    def new_key():
        """A key as cryptography.fernet.Fernet.generate_key() makes it."""
        return base64.urlsafe_b64encode(os.urandom(32))


    def new_identity():
        """For those who trust whoever has the same one: no authority signs it, and it does not end."""
        command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -keyout - -out -"
        made = subprocess.run([*command.split(), "-subj", "/CN=genestack"], check=True, capture_output=True, text=True)
        return made.stdout


    class Made(dict):
        """What a text asks for, made when it does."""

        makers = {"fernet": lambda: new_key().decode(), "hex": lambda: secrets.token_hex(16), "identity": new_identity}

        def __missing__(self, name):
            return self.makers[name]()


    def rotate(keys, max_active_keys):
        """The keys (number -> key) after one rotation: staged becomes primary, the oldest ones go."""
        rotated = {number: key for number, key in keys.items() if number != 0}
        rotated[max(keys) + 1] = keys[0]
        newest = sorted(rotated)[-(max_active_keys - 1) :]
        return {0: new_key(), **{number: rotated[number] for number in newest}}


    def call(secret, patch=None):
        """Reads a Secret of the pod's namespace, or changes it."""
        return kubernetes_api.call(f"/api/v1/namespaces/{kubernetes_api.read('namespace')}/secrets/{secret}", patch)


    def read(secret):
        """The Secret, and its data (name -> bytes)."""
        found = call(secret)
        return found, {name: base64.b64decode(value) for name, value in (found.get("data") or {}).items()}


    def patch_of(found, data):
        """A merge patch to the given data (name -> bytes); it fails where someone else changed the Secret meanwhile."""
        encoded = {name: base64.b64encode(value).decode() for name, value in data.items()}
        gone = {name: None for name in found.get("data") or {} if name not in encoded}
        return {"metadata": {"resourceVersion": found["metadata"]["resourceVersion"]}, "data": {**gone, **encoded}}


    def fill(secret, name, text):
        found, data = read(secret)
        if name in data:
            print(f"{secret}: has {name}, nothing to do")
            return
        made = text.format_map(Made())
        call(secret, patch_of(found, {**data, name: made.encode()}))
        print(f"{secret}: made {name}")


    def change_keys(action, secret, max_active_keys):
        found, data = read(secret)
        keys = {int(name): key for name, key in data.items()}
        if action == "setup" and keys:
            print(f"{secret}: has {len(keys)} keys, nothing to do")
            return
        if action == "rotate" and not keys:
            sys.exit(f"{secret}: has no keys to rotate")
        keys = {0: new_key(), 1: new_key()} if action == "setup" else rotate(keys, max_active_keys)
        call(secret, patch_of(found, {str(number): key for number, key in keys.items()}))
        print(f"{secret}: keys {', '.join(map(str, sorted(keys)))}")


    def main(action, secret, *arguments):
        if action == "fill":
            fill(secret, *arguments)
        else:
            change_keys(action, secret, int(arguments[0]))


    if __name__ == "__main__":
        main(*sys.argv[1:])
  kubernetes_api.py: |
    """The Kubernetes API, as far as the pod's account may use it."""

    import json
    import os
    import pathlib
    import ssl
    import time
    import typing
    import urllib.error
    import urllib.request

    ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"

    # Seconds. Network plugins admit a new pod only after a delay, and a Job's next attempt is a new pod.
    DEADLINE = 120


    def read(name: str) -> str:
        """A file of the pod's account."""
        return pathlib.Path(ACCOUNT, name).read_text()


    def call(path: str, patch: dict[str, typing.Any] | None = None, method: str = "PATCH") -> typing.Any:
        """Reads what is at a path, or changes it. With POST, `patch` is a new object."""
        host = os.environ["KUBERNETES_SERVICE_HOST"]
        if ":" in host:
            host = f"[{host}]"
        content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        request = urllib.request.Request(
            f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}{path}",
            data=None if patch is None else json.dumps(patch).encode(),
            method="GET" if patch is None else method,
            headers={"Authorization": f"Bearer {read('token')}", "Content-Type": content_type},
        )
        context = ssl.create_default_context(cafile=f"{ACCOUNT}/ca.crt")
        return send(request, context)


    def send(request: urllib.request.Request, context: ssl.SSLContext) -> typing.Any:
        """Retries until the deadline while the request cannot be sent. HTTP and TLS errors are final."""
        end = time.monotonic() + DEADLINE
        while True:
            try:
                with urllib.request.urlopen(request, context=context, timeout=30) as response:
                    return json.load(response)
            except urllib.error.URLError as error:
                if isinstance(error, urllib.error.HTTPError) or isinstance(error.reason, ssl.SSLError):
                    raise
                if time.monotonic() >= end:
                    raise ConnectionError(
                        f"Cannot connect to the Kubernetes API at {request.host} after {DEADLINE} s: {error.reason}. "
                        "It is down, or listens on a port that the pod's NetworkPolicy (*-kubernetes) does not allow."
                    ) from None
            time.sleep(1)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-identity-programs-f1d052aadaeb
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-init-programs-92dd11ed3c82
apiVersion: v1
data:
  ovn-addresses.sh: |
    #!/bin/sh
    # Runs a program that speaks to OVN's databases:
    #
    #   ovn-addresses.sh COMMAND...
    #
    # OVN's servers are named in variables, ssl:ovn-nb-0.openstack.svc:6641,... The libraries of Open vSwitch do not find
    # such names: Python's not at all (ovs/socket_util.py), that of C not without Kubernetes' search domains. Each name is
    # that of a Service of one server, whose address stays, so that it is enough to look it up once.
    set -eu

    # ssl:NAME:PORT,... -> ssl:ADDRESS:PORT,...
    addresses() {
      result=
      for server in $(echo "$1" | tr , ' '); do
        name=${server#*:}
        name=${name%:*}
        address=$(getent ahosts "$name" | head -n 1 | cut -d ' ' -f 1)
        if [ -z "$address" ]; then
          echo "cannot resolve $name, a replica of an OVN database" >&2
          return 1
        fi
        case $address in *:*) address="[$address]" ;; esac
        result=$result,${server%%:*}:$address:${server##*:}
      done
      echo "${result#,}"
    }

    for variable in OVN_NB_DB OVN_SB_DB OS_OVN__OVN_NB_CONNECTION OS_OVN__OVN_SB_CONNECTION; do
      eval "servers=\${$variable:-}"
      [ -n "$servers" ] || continue
      found=$(addresses "$servers")
      export "$variable=$found"
    done
    exec "$@"
  ovn-init.sh: |
    #!/bin/sh
    # Lets northd populate an empty southbound database, because the controllers start before northd's Deployment. ovn-controller
    # 25.03 segfaults without the SB_Global row, and retries its registration in a busy loop without the RBAC role.
    #
    #   ovn-init.sh TLS_OPTION...
    set -eu

    roles=$(ovn-sbctl "$@" --timeout=60 list RBAC_Role)
    [ -z "$roles" ] || exit 0

    # It ends with the container.
    ovn-northd "$@" --unixctl=/run/ovn/northd.ctl -vsyslog:off &
    ovn-sbctl "$@" --timeout=120 wait-until RBAC_Role ovn-controller
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-init-programs-92dd11ed3c82
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-nb-programs-b6202af5c840
apiVersion: v1
data:
  open-files.sh: |
    #!/bin/sh
    # Runs a command with a soft limit of 65,536 open files, or with the hard limit if that is lower:
    #
    #   open-files.sh COMMAND ARGUMENT...
    #
    # Kubernetes has no setting for this, and containerd 2 leaves it at 1,024.
    # shellcheck disable=SC3045 # dash, bash and BusyBox have these flags, while an image may lack prlimit.
    set -eu
    hard=$(ulimit -H -n)
    ulimit -S -n "$((hard < 65536 ? hard : 65536))"
    exec "$@"
  ovn-database.sh: |
    #!/bin/sh
    # Runs one of OVN's databases, alone or as one of several servers that vote (RAFT, ovsdb(7)):
    #
    #   ovn-database.sh DATABASE SCHEMA PORT PEER_PORT SERVICE SERVERS
    #
    # The servers are the pods NAME-0 to NAME-(SERVERS-1) of the headless Service, NAME.NAMESPACE.svc.
    set -eu
    database=$1 schema=/usr/share/ovn/$2 port=$3 peer_port=$4 service=$5 servers=$6
    file=/var/lib/ovn/$database.db
    # A new or converted database replaces the file only when it is complete, so that a restart at any point loses nothing.
    new=$file.new
    pod=$(hostname)
    # Servers and clients trust whoever has the same key and certificate as they have.
    identity=/etc/ovn-tls/identity.pem
    tls="--private-key=$identity --certificate=$identity --ca-cert=$identity"
    control() { ovs-appctl --timeout=10 --target=/run/ovn/server.ctl "$@"; }

    # OVN asks the name server itself, and does not complete names as other programs do.
    # The first search domain is NAMESPACE.svc.DOMAIN; the node's own, which may look alike, come last.
    domain=$(sed -n 's/^search [^.]*\.svc\.\([^[:space:]]*\).*/.\1/p' /etc/resolv.conf)
    peer() { echo "ssl:${service%%.*}-$1.$service$domain:$peer_port"; }
    peers() {
      number=0
      while [ "$number" -lt "$servers" ]; do
        [ "$pod" = "${service%%.*}-$number" ] || peer "$number"
        number=$((number + 1))
      done
    }

    # Whether the others have a cluster already: `yes`, `no`, or `unknown` while one of them cannot be asked. A server that
    # waits to join says "not available". A refused connection proves nothing: a member may be restarting, or a NetworkPolicy
    # may not admit this pod yet.
    cluster() {
      answer=no
      for other in $(peers); do
        other=${other%:*}:$port
        # shellcheck disable=SC2086
        error=$(ovsdb-client $tls --timeout=5 get-schema-version "$other" "$database" 2>&1 >/dev/null) && echo yes && return
        case $error in *"not available"*) ;; *) answer=unknown ;; esac
      done
      echo $answer
    }

    create_or_join() {
      # The first makes the cluster, the others join it. Where the first has lost its volume it must join as well: a second
      # cluster would be empty, and clients that find it would take the network away.
      while [ "${pod##*-}" = 0 ]; do
        case $(cluster) in
          yes) break ;;
          # Milliseconds without a word of the leader, after which another one is elected.
          no) ovsdb-tool --election-timer=5000 create-cluster "$new" "$1" "$(peer 0)"; return ;;
          unknown) echo "waiting for an answer of $(peers)" >&2; sleep 2 ;;
        esac
      done
      # shellcheck disable=SC2046
      ovsdb-tool join-cluster "$new" "$database" "$(peer "${pod##*-}")" $(peers)
      forget_former &
    }

    # A server that has lost its volume joins as a new one. The one that it was would count in every vote.
    forget_former() {
      until control cluster/status "$database" 2>&1 | grep -q '^Status: cluster member'; do sleep 2; done
      control cluster/status "$database" | grep -v '(self)' |
        sed -n "s/^ *\([0-9a-f]*\) (.* at $(peer "${pod##*-}")).*/\1/p" |
        while read -r former; do control cluster/kick "$database" "$former"; done
    }

    # Where one server becomes several, Kubernetes replaces it when the new ones are ready, and only then it makes the cluster
    # that they join: until it does, the file says that they are ready.
    follow_first() {
      first=$(peer 0)
      alone="[\"_Server\", {\"op\": \"select\", \"table\": \"Database\", \"columns\": [\"model\"],
        \"where\": [[\"name\", \"==\", \"$database\"]]}]"
      while kill -0 $$ 2>/dev/null; do
        # shellcheck disable=SC2086
        case $(ovsdb-client $tls --timeout=5 query "${first%:*}:$port" "$alone" 2>/dev/null) in
          *clustered*) break ;;
          *standalone*) touch /run/ovn/follows ;;
          # Ask again: a NetworkPolicy admits a new pod only after a moment.
          *) rm -f /run/ovn/follows ;;
        esac
        sleep 2
      done
      rm -f /run/ovn/follows
    }

    # ovsdb-tool does not overwrite a file.
    rm -f "$new"
    if [ "$servers" = 1 ]; then
      if [ ! -e "$file" ]; then
        ovsdb-tool create "$new" "$schema"
      elif ovsdb-tool db-is-clustered "$file"; then
        # One is left of several.
        ovsdb-tool cluster-to-standalone "$new" "$file"
      fi
    elif [ ! -e "$file" ]; then
      create_or_join "$schema"
    elif ovsdb-tool db-is-standalone "$file"; then
      # One becomes several.
      create_or_join "$file"
    fi
    if [ -e "$new" ]; then
      sync "$new"
      mv "$new" "$file"
    fi

    [ "${pod##*-}" = 0 ] || follow_first &

    # A second listener for nodes with certificates of their own.
    rbac=
    if [ -n "${RBAC_PORT:-}" ]; then
      sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$identity" /node-ca/ca.crt >/run/ovn/trust.crt
      tls="--private-key=$identity --certificate=$identity --ca-cert=/run/ovn/trust.crt"
      rbac=", \"pssl:$RBAC_PORT:0.0.0.0\": {\"inactivity-probe\": 60000, \"role\": \"ovn-controller\"}"
    fi

    # Clients and servers on a busy machine may be silent for longer than the five seconds that they have by default.
    cat >/run/ovn/server.json <<END
    {"remotes": {"punix:/run/ovn/db.sock": {}, "pssl:$port:0.0.0.0": {"inactivity-probe": 60000}$rbac},
     "databases": {"$file": {}}}
    END
    # shellcheck disable=SC2086
    exec ovsdb-server --config-file=/run/ovn/server.json $tls --unixctl=/run/ovn/server.ctl \
      -vconsole:info -vsyslog:off -vfile:off
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb-programs-b6202af5c840
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-openvswitch-database-sh-23c51a1482d7
apiVersion: v1
data:
  openvswitch-database.sh: |
    #!/bin/sh
    # Runs the database of the node's own Open vSwitch.
    set -eu
    file=/var/lib/openvswitch/conf.db
    schema=/usr/share/openvswitch/vswitch.ovsschema
    socket=/run/openvswitch/db.sock

    if ovsdb-client --timeout=5 list-dbs unix:$socket >/dev/null 2>&1; then
      echo "another Open vSwitch runs on this node, at $socket: the distribution's, or that of the cluster's network plugin." \
        "Stop it (systemctl disable --now openvswitch-switch), or keep this node out of the nodes of genestack:neutron" |
        tee /dev/termination-log >&2
      exit 1
    fi

    if [ ! -e $file ]; then
      ovsdb-tool create $file $schema
    elif [ "$(ovsdb-tool needs-conversion $file $schema)" = yes ]; then
      ovsdb-tool convert $file $schema
    fi
    exec ovsdb-server $file --remote=punix:$socket --unixctl=/run/openvswitch/db.ctl -vconsole:info -vsyslog:off -vfile:off
immutable: true
kind: ConfigMap
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-openvswitch-database-sh-23c51a1482d7
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-schema-programs-3dd46d5b8c8e
apiVersion: v1
data:
  ovn-addresses.sh: |
    #!/bin/sh
    # Runs a program that speaks to OVN's databases:
    #
    #   ovn-addresses.sh COMMAND...
    #
    # OVN's servers are named in variables, ssl:ovn-nb-0.openstack.svc:6641,... The libraries of Open vSwitch do not find
    # such names: Python's not at all (ovs/socket_util.py), that of C not without Kubernetes' search domains. Each name is
    # that of a Service of one server, whose address stays, so that it is enough to look it up once.
    set -eu

    # ssl:NAME:PORT,... -> ssl:ADDRESS:PORT,...
    addresses() {
      result=
      for server in $(echo "$1" | tr , ' '); do
        name=${server#*:}
        name=${name%:*}
        address=$(getent ahosts "$name" | head -n 1 | cut -d ' ' -f 1)
        if [ -z "$address" ]; then
          echo "cannot resolve $name, a replica of an OVN database" >&2
          return 1
        fi
        case $address in *:*) address="[$address]" ;; esac
        result=$result,${server%%:*}:$address:${server##*:}
      done
      echo "${result#,}"
    }

    for variable in OVN_NB_DB OVN_SB_DB OS_OVN__OVN_NB_CONNECTION OS_OVN__OVN_SB_CONNECTION; do
      eval "servers=\${$variable:-}"
      [ -n "$servers" ] || continue
      found=$(addresses "$servers")
      export "$variable=$found"
    done
    exec "$@"
  ovn-schema.sh: |
    #!/bin/sh
    # Brings OVN's databases to the schemas of this version: on a cluster (RAFT) once, when all its servers can read them.
    set -eu
    identity=/etc/ovn-tls/identity.pem
    client() { ovsdb-client --private-key=$identity --certificate=$identity --ca-cert=$identity "$@"; }
    convert() {
      [ "$(client --timeout=60 needs-conversion "$1" "$2")" = no ] || client --timeout=600 convert "$1" "$2"
    }
    convert "$OVN_NB_DB" /usr/share/ovn/ovn-nb.ovsschema
    convert "$OVN_SB_DB" /usr/share/ovn/ovn-sb.ovsschema
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-schema-programs-3dd46d5b8c8e
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ovn-chart/ConfigMap/openstack/ovn-vswitchd-programs-d64b78dabb33
apiVersion: v1
data:
  open-files.sh: |
    #!/bin/sh
    # Runs a command with a soft limit of 65,536 open files, or with the hard limit if that is lower:
    #
    #   open-files.sh COMMAND ARGUMENT...
    #
    # Kubernetes has no setting for this, and containerd 2 leaves it at 1,024.
    # shellcheck disable=SC3045 # dash, bash and BusyBox have these flags, while an image may lack prlimit.
    set -eu
    hard=$(ulimit -H -n)
    ulimit -S -n "$((hard < 65536 ? hard : 65536))"
    exec "$@"
  openvswitch-datapath.sh: |
    #!/bin/sh
    # Refuses a node that cannot carry the datapath, with the reason, before ovs-vswitchd would run without one:
    #
    #   openvswitch-datapath.sh system|userspace
    set -eu

    refuse() {
      echo "$*" | tee /dev/termination-log >&2
      exit 1
    }

    case $1 in
      system)
        # Who asks for the datapath makes the kernel load the module, where there is one.
        ovs-dpctl dump-dps >/dev/null 2>&1 && exit 0
        refuse "the kernel of this node ($(uname -r)) has no module openvswitch, which datapath system needs." \
          "Install the kernel's modules and run \`modprobe openvswitch\`; or set datapath: userspace under genestack:neutron," \
          "for one node; or keep this node out of the nodes there"
        ;;
      userspace)
        [ -c /dev/net/tun ] ||
          refuse "this node has no /dev/net/tun, which datapath userspace needs: run \`modprobe tun\` on it"
        # virtio leaves the checksums of what servers send to the node: without it they go out as they are, and nobody takes them.
        # ovs-vswitchd reads it once, when it starts.
        ovs-vsctl --no-wait --timeout=60 --retry --db=unix:/run/openvswitch/db.sock \
          set Open_vSwitch . other_config:userspace-tso-enable=true
        ;;
    esac
  own-openvswitch.sh: |
    #!/bin/sh
    # Waits until the node's Open vSwitch is this cloud's own, and fails if it is not:
    #
    #   own-openvswitch.sh [SECONDS]
    #
    # Kube-OVN, OVN-Kubernetes and distributions use the same folder and the same keys in the database, so writing to theirs
    # can take the node's network down. Only our ovsdb-server has the control socket db.ctl; theirs is named after its PID.
    set -eu
    folder=/run/openvswitch
    left=${1:-120}

    refuse() {
      echo "$*" | tee /dev/termination-log >&2
      exit 1
    }

    answers() { ovs-appctl --timeout=5 --target="$1" version >/dev/null 2>&1; }

    while :; do
      for socket in "$folder"/ovsdb-server.*.ctl; do
        ! answers "$socket" ||
          refuse "another Open vSwitch runs on this node ($socket), and is left untouched." \
            "Stop it if it is the distribution's, or remove the node's compute and network labels"
      done
      ! answers "$folder/db.ctl" || exit 0
      [ "$left" -gt 0 ] || refuse "this cloud's Open vSwitch does not run on this node: see the log of its pod ovn-ovsdb"
      left=$((left - 1))
      sleep 1
    done
immutable: true
kind: ConfigMap
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-vswitchd-programs-d64b78dabb33
  namespace: openstack
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-nb
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb
  namespace: openstack
spec:
  clusterIP: None
  ports:
    - name: server
      port: 6641
      protocol: TCP
      targetPort: server
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-nb-0
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb-0
  namespace: openstack
spec:
  ports:
    - name: server
      port: 6641
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
    statefulset.kubernetes.io/pod-name: ovn-nb-0
  type: ClusterIP
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-nb-1
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb-1
  namespace: openstack
spec:
  ports:
    - name: server
      port: 6641
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
    statefulset.kubernetes.io/pod-name: ovn-nb-1
  type: ClusterIP
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-nb-2
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb-2
  namespace: openstack
spec:
  ports:
    - name: server
      port: 6641
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
    statefulset.kubernetes.io/pod-name: ovn-nb-2
  type: ClusterIP
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-sb
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb
  namespace: openstack
spec:
  clusterIP: None
  ports:
    - name: api
      port: 6642
      protocol: TCP
      targetPort: api
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-sb-0
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb-0
  namespace: openstack
spec:
  ports:
    - name: api
      port: 6642
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
    statefulset.kubernetes.io/pod-name: ovn-sb-0
  type: ClusterIP
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-sb-1
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb-1
  namespace: openstack
spec:
  ports:
    - name: api
      port: 6642
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
    statefulset.kubernetes.io/pod-name: ovn-sb-1
  type: ClusterIP
---
# kubernetes:core/v1:Service ovn-chart/Service/openstack/ovn-sb-2
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb-2
  namespace: openstack
spec:
  ports:
    - name: api
      port: 6642
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/name: ovn
    statefulset.kubernetes.io/pod-name: ovn-sb-2
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount ovn-chart/ServiceAccount/openstack/ovn
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount ovn-chart/ServiceAccount/openstack/ovn-identity
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: identity
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-identity
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy ovn-chart/NetworkPolicy/openstack/ovn
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 6641
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 6643
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 6642
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 6644
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy ovn-chart/NetworkPolicy/openstack/ovn-identity-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: identity
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-identity-kubernetes
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: identity
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy ovn-chart/NetworkPolicy/openstack/ovn-nb
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: ovn
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: neutron
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: octavia
      ports:
        - port: 6641
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: nb
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
      ports:
        - port: 6643
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: nb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy ovn-chart/NetworkPolicy/openstack/ovn-sb
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 6642
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: sb
              app.kubernetes.io/instance: ovn
              app.kubernetes.io/name: ovn
      ports:
        - port: 6644
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: sb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget ovn-chart/PodDisruptionBudget/openstack/ovn-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-jobs
  namespace: openstack
spec:
  minAvailable: 3
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - identity
          - init
          - schema
    matchLabels:
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
---
# kubernetes:policy/v1:PodDisruptionBudget ovn-chart/PodDisruptionBudget/openstack/ovn-nb
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: nb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-nb
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: nb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget ovn-chart/PodDisruptionBudget/openstack/ovn-northd
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: northd
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-northd
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: northd
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget ovn-chart/PodDisruptionBudget/openstack/ovn-sb
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: sb
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-sb
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: sb
      app.kubernetes.io/instance: ovn
      app.kubernetes.io/name: ovn
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:Role ovn-chart/Role/openstack/ovn-identity
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: identity
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-identity
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - ovn-tls
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding ovn-chart/RoleBinding/openstack/ovn-identity
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: identity
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-identity
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-identity
subjects:
  - kind: ServiceAccount
    name: ovn-identity
    namespace: openstack
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-ovn-nb-0
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-ovn-nb-0
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-ovn-nb-1
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-ovn-nb-1
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-ovn-nb-2
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-ovn-nb-2
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-ovn-sb-0
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-ovn-sb-0
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-ovn-sb-1
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-ovn-sb-1
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-ovn-sb-2
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-ovn-sb-2
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:Secret ovn-tls
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: identity
    app.kubernetes.io/instance: ovn
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ovn
    app.kubernetes.io/part-of: genestack
  name: ovn-tls
  namespace: openstack
type: Opaque
