# kubernetes:apps/v1:DaemonSet nova-chart/DaemonSet/openstack/nova-compute
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app.kubernetes.io/component: compute
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: nova-compute
  namespace: openstack
spec:
  minReadySeconds: 5
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: compute
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  template:
    metadata:
      annotations:
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: compute
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/nova-compute.sh
            - /var/lib/openstack/bin/nova-compute
            - --config-file=/etc/nova/nova.conf
            - --config-file=/etc/nova/nova-compute.conf
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DEFAULT__HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: OS_DEFAULT__MY_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: PATH
              value: /helpers:/var/lib/openstack/bin:/usr/sbin:/usr/bin:/sbin:/bin
            - name: CLUSTER_DOMAIN
              value: cluster.local
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - queue.openstack.svc
                - "5671"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: compute
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5671"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: false
          startupProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5671"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /node-certificates
              name: certificates
              readOnly: true
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /dev
              name: devices
            - mountPath: /etc/qemu/firmware
              name: firmware
              readOnly: true
            - mountPath: /helpers
              name: helpers
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/libvirt
              mountPropagation: Bidirectional
              name: libvirt
            - mountPath: /run/libvirt
              name: libvirt-run
            - mountPath: /run/lock
              name: locks
            - mountPath: /lib/modules
              name: modules
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              mountPropagation: Bidirectional
              name: state
            - mountPath: /run/udev
              name: udev
              readOnly: true
        - command:
            - /var/lib/openstack/bin/python
            - /programs/server_files.py
            - serve
            - $(NODE_IP)
          env:
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: files
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 5m
              memory: 32Mi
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
            - mountPath: /node-certificates
              name: files-certificates
              readOnly: true
            - mountPath: /programs
              name: files-programs
              readOnly: true
            - mountPath: /var/lib/nova/instances
              name: files-servers
      dnsPolicy: ClusterFirstWithHostNet
      enableServiceLinks: false
      hostIPC: true
      hostNetwork: true
      hostPID: true
      initContainers:
        - command:
            - /bin/sh
            - -c
            - until [ -S /run/libvirt/libvirt-sock ]; do sleep 2; done; chmod 0777 /run/libvirt/libvirt-sock-ro
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DEFAULT__HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: OS_DEFAULT__MY_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: PATH
              value: /helpers:/var/lib/openstack/bin:/usr/sbin:/usr/bin:/sbin:/bin
            - name: CLUSTER_DOMAIN
              value: cluster.local
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: libvirt
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: false
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /node-certificates
              name: certificates
              readOnly: true
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /dev
              name: devices
            - mountPath: /etc/qemu/firmware
              name: firmware
              readOnly: true
            - mountPath: /helpers
              name: helpers
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/libvirt
              mountPropagation: Bidirectional
              name: libvirt
            - mountPath: /run/libvirt
              name: libvirt-run
            - mountPath: /run/lock
              name: locks
            - mountPath: /lib/modules
              name: modules
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              mountPropagation: Bidirectional
              name: state
            - mountPath: /run/udev
              name: udev
              readOnly: true
        - command:
            - /var/lib/openstack/bin/python
            - -c
            - import os, pathlib, uuid; node = uuid.uuid5(uuid.NAMESPACE_DNS, os.environ['OS_DEFAULT__HOST']); file = pathlib.Path('/var/lib/nova/compute_id'); file.exists() or file.write_text(str(node))
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DEFAULT__HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: OS_DEFAULT__MY_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: PATH
              value: /helpers:/var/lib/openstack/bin:/usr/sbin:/usr/bin:/sbin:/bin
            - name: CLUSTER_DOMAIN
              value: cluster.local
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: node-identity
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: false
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /node-certificates
              name: certificates
              readOnly: true
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /dev
              name: devices
            - mountPath: /etc/qemu/firmware
              name: firmware
              readOnly: true
            - mountPath: /helpers
              name: helpers
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/libvirt
              mountPropagation: Bidirectional
              name: libvirt
            - mountPath: /run/libvirt
              name: libvirt-run
            - mountPath: /run/lock
              name: locks
            - mountPath: /lib/modules
              name: modules
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              mountPropagation: Bidirectional
              name: state
            - mountPath: /run/udev
              name: udev
              readOnly: true
      nodeSelector:
        openstack-compute-node: enabled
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
          type: Unconfined
      serviceAccountName: nova
      terminationGracePeriodSeconds: 75
      volumes:
        - emptyDir: {}
          name: tmp
        - name: certificates
          secret:
            defaultMode: 288
            secretName: nova-node-certificates
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-conf-85b729ccfbf2
              - configMap:
                  name: nova-compute-conf-58303d00dbb3
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - hostPath:
            path: /dev
            type: DirectoryOrCreate
          name: devices
        - hostPath:
            path: /var/lib/libvirt/firmware
            type: DirectoryOrCreate
          name: firmware
        - name: helpers
          projected:
            defaultMode: 365
            sources:
              - configMap:
                  name: nova-sudo-4a378baf139c
              - configMap:
                  name: nova-mount-cbe540bb3ab2
              - configMap:
                  name: nova-iscsiadm-ee9c045f4a96
              - configMap:
                  name: nova-cryptsetup-5feec222e03b
              - configMap:
                  name: nova-ssh-95ca6867b82d
              - configMap:
                  name: nova-scp-a14437cee013
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - hostPath:
            path: /var/lib/libvirt
            type: DirectoryOrCreate
          name: libvirt
        - hostPath:
            path: /run/libvirt
            type: DirectoryOrCreate
          name: libvirt-run
        - hostPath:
            path: /run/lock
            type: DirectoryOrCreate
          name: locks
        - hostPath:
            path: /lib/modules
            type: DirectoryOrCreate
          name: modules
        - hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
          name: openvswitch
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-compute-programs-37170c9e6d9d
        - hostPath:
            path: /var/lib/nova
            type: DirectoryOrCreate
          name: state
        - hostPath:
            path: /run/udev
            type: DirectoryOrCreate
          name: udev
        - name: files-certificates
          secret:
            defaultMode: 288
            secretName: nova-node-certificates
        - name: files-programs
          projected:
            sources:
              - configMap:
                  name: nova-server-files-py-dd01711dea33
        - hostPath:
            path: /var/lib/nova/instances
            type: DirectoryOrCreate
          name: files-servers
  updateStrategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 20%
    type: RollingUpdate
---
# kubernetes:apps/v1:DaemonSet nova-chart/DaemonSet/openstack/nova-libvirt
apiVersion: apps/v1
kind: DaemonSet
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: libvirt
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-libvirt
  namespace: openstack
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: libvirt
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  template:
    metadata:
      labels:
        app.kubernetes.io/component: libvirt
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - /programs/libvirt.sh
            - run
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          image: quay.io/airshipit/libvirt:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - virsh
                - connect
                - qemu:///system
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: libvirt
          readinessProbe:
            exec:
              command:
                - virsh
                - connect
                - qemu:///system
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: false
          startupProbe:
            exec:
              command:
                - virsh
                - connect
                - qemu:///system
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /node-certificates
              name: certificates
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /dev
              name: devices
            - mountPath: /sys/fs/cgroup
              name: groups
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/libvirt
              mountPropagation: Bidirectional
              name: libvirt
            - mountPath: /run/libvirt
              name: libvirt-run
            - mountPath: /var/log/libvirt
              name: logs
            - mountPath: /lib/modules
              name: modules
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /etc/libvirt/secrets
              name: secrets
            - mountPath: /etc/libvirt/qemu
              name: servers
            - mountPath: /var/lib/nova
              mountPropagation: Bidirectional
              name: state
            - mountPath: /run/udev
              name: udev
              readOnly: true
            - mountPath: /console-certificates
              name: vencrypt
              readOnly: true
      dnsPolicy: ClusterFirstWithHostNet
      enableServiceLinks: false
      hostNetwork: true
      hostPID: true
      initContainers:
        - command:
            - /bin/sh
            - /programs/libvirt.sh
            - check
            - kvm
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          image: quay.io/airshipit/libvirt:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: check
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: false
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /node-certificates
              name: certificates
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /dev
              name: devices
            - mountPath: /sys/fs/cgroup
              name: groups
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/libvirt
              mountPropagation: Bidirectional
              name: libvirt
            - mountPath: /run/libvirt
              name: libvirt-run
            - mountPath: /var/log/libvirt
              name: logs
            - mountPath: /lib/modules
              name: modules
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /etc/libvirt/secrets
              name: secrets
            - mountPath: /etc/libvirt/qemu
              name: servers
            - mountPath: /var/lib/nova
              mountPropagation: Bidirectional
              name: state
            - mountPath: /run/udev
              name: udev
              readOnly: true
            - mountPath: /console-certificates
              name: vencrypt
              readOnly: true
        - command:
            - /bin/sh
            - /programs/libvirt-state.sh
            - /node-etc
            - /var/lib/libvirt/etc
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          image: quay.io/airshipit/libvirt:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: copy-state
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: false
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /node-certificates
              name: certificates
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /dev
              name: devices
            - mountPath: /sys/fs/cgroup
              name: groups
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/libvirt
              mountPropagation: Bidirectional
              name: libvirt
            - mountPath: /run/libvirt
              name: libvirt-run
            - mountPath: /var/log/libvirt
              name: logs
            - mountPath: /lib/modules
              name: modules
              readOnly: true
            - mountPath: /node-etc
              name: node-etc
              readOnly: true
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /etc/libvirt/secrets
              name: secrets
            - mountPath: /etc/libvirt/qemu
              name: servers
            - mountPath: /var/lib/nova
              mountPropagation: Bidirectional
              name: state
            - mountPath: /run/udev
              name: udev
              readOnly: true
            - mountPath: /console-certificates
              name: vencrypt
              readOnly: true
      nodeSelector:
        openstack-compute-node: enabled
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
          type: Unconfined
      serviceAccountName: nova
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: certificates
          secret:
            defaultMode: 288
            secretName: nova-node-certificates
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - hostPath:
            path: /dev
            type: DirectoryOrCreate
          name: devices
        - hostPath:
            path: /sys/fs/cgroup
            type: DirectoryOrCreate
          name: groups
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - hostPath:
            path: /var/lib/libvirt
            type: DirectoryOrCreate
          name: libvirt
        - hostPath:
            path: /run/libvirt
            type: DirectoryOrCreate
          name: libvirt-run
        - hostPath:
            path: /var/log/libvirt
            type: DirectoryOrCreate
          name: logs
        - hostPath:
            path: /lib/modules
            type: DirectoryOrCreate
          name: modules
        - hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
          name: openvswitch
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-libvirt-programs-24d5f3f4ee78
        - hostPath:
            path: /var/lib/libvirt/etc/secrets
            type: DirectoryOrCreate
          name: secrets
        - hostPath:
            path: /var/lib/libvirt/etc/qemu
            type: DirectoryOrCreate
          name: servers
        - hostPath:
            path: /var/lib/nova
            type: DirectoryOrCreate
          name: state
        - hostPath:
            path: /run/udev
            type: DirectoryOrCreate
          name: udev
        - name: vencrypt
          secret:
            defaultMode: 288
            items:
              - key: vnc.key
                path: vnc.key
              - key: vnc.crt
                path: vnc.crt
              - key: vnc-ca.crt
                path: vnc-ca.crt
            secretName: nova-node-certificates
        - hostPath:
            path: /etc
            type: DirectoryOrCreate
          name: node-etc
  updateStrategy:
    type: OnDelete
---
# kubernetes:apps/v1:Deployment nova-chart/Deployment/openstack/nova-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18774
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=2
            - --threads=2
            - --master
            - --need-app
            - --lazy-apps
            - --enable-threads
            - --thunder-lock
            - --buffer-size=65535
            - --chunked-input-limit=16777216
            - "--add-header=Connection: close"
            - --hook-master-start=unix_signal:15 gracefully_kill_them_all
            - --worker-reload-mercy=50
            - --harakiri=300
            - --log-x-forwarded-for
            - --set=load-policies=nova.policy:init
            - --set=application=nova_api:application=
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_OSLO_POLICY__POLICY_FILE
              value: policy.yaml
            - name: OS_DEFAULT__HOST
              value: nova-api
            - name: OS_NOVA_CONFIG_FILES
              value: /var/lib/openstack/etc/nova/api-paste.ini;/etc/nova/nova.conf;/etc/nova/nova-api.conf
            - name: OS_OSLO_MESSAGING_RABBIT__HEARTBEAT_IN_PTHREAD
              value: "true"
            - name: OS_API_DATABASE__SLAVE_CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3307/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_API_DATABASE__MYSQL_WSREP_SYNC_WAIT
              value: "1"
            - name: OS_API_DATABASE__SYNCHRONOUS_READER
              value: "false"
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8774"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 18774
              name: program
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /
              port: program
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /
              port: program
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "8774"
            - name: PROGRAM_PORT
              value: "18774"
            - name: REQUESTS
              value: "3"
            - name: RESERVE
              value: "true"
            - name: TLS
              value: ssl crt /etc/certificate/tls.crt
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 8774; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8774
              name: api
          readinessProbe:
            tcpSocket:
              port: api
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 5m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /etc/certificate
              name: certificate
              readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: certificate
          secret:
            defaultMode: 288
            secretName: nova-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-conf-85b729ccfbf2
              - configMap:
                  name: nova-api-conf-ce5838ed5f2c
              - configMap:
                  name: nova-policy-yaml-a649f1fc721c
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-api-programs-e07d30d1c5c7
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment nova-chart/Deployment/openstack/nova-metadata
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-metadata
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: metadata
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-neutron-metadata: [unknown]
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: metadata
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18775
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=2
            - --threads=2
            - --master
            - --need-app
            - --lazy-apps
            - --enable-threads
            - --thunder-lock
            - --buffer-size=65535
            - --chunked-input-limit=16777216
            - "--add-header=Connection: close"
            - --hook-master-start=unix_signal:15 gracefully_kill_them_all
            - --worker-reload-mercy=50
            - --harakiri=300
            - --log-x-forwarded-for
            - --set=application=nova.wsgi.metadata:application=
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DEFAULT__HOST
              value: nova-metadata
            - name: OS_NOVA_CONFIG_FILES
              value: /var/lib/openstack/etc/nova/api-paste.ini;/etc/nova/nova.conf;/etc/nova/nova-api.conf
            - name: OS_OSLO_MESSAGING_RABBIT__HEARTBEAT_IN_PTHREAD
              value: "true"
            - name: OS_NEUTRON__METADATA_PROXY_SHARED_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-metadata
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8775"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: metadata
          ports:
            - containerPort: 18775
              name: program
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /
              port: program
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /
              port: program
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "8775"
            - name: PROGRAM_PORT
              value: "18775"
            - name: REQUESTS
              value: "3"
            - name: RESERVE
              value: "true"
            - name: TLS
              value: ssl crt /etc/certificate/tls.crt
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 8775; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8775
              name: api
          readinessProbe:
            tcpSocket:
              port: api
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 5m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /etc/certificate
              name: certificate
              readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
              app.kubernetes.io/component: metadata
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: metadata
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: certificate
          secret:
            defaultMode: 288
            secretName: nova-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-conf-85b729ccfbf2
              - configMap:
                  name: nova-api-conf-ce5838ed5f2c
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-metadata-programs-8a040253e433
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment nova-chart/Deployment/openstack/nova-novncproxy
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: novncproxy
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-novncproxy
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: novncproxy
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: novncproxy
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/nova-novncproxy
            - --vnc-novncproxy_port=16080
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_VNC__AUTH_SCHEMES
              value: vencrypt,none
            - name: OS_VNC__VENCRYPT_CLIENT_KEY
              value: /console-certificates/vnc.key
            - name: OS_VNC__VENCRYPT_CLIENT_CERT
              value: /console-certificates/vnc.crt
            - name: OS_VNC__VENCRYPT_CA_CERTS
              value: /console-certificates/vnc-ca.crt
            - name: OS_CACHE__ENABLED
              value: "false"
            - name: OS_DEFAULT__DEFAULT_LOG_LEVELS
              value: nova.console.websocketproxy=WARN,amqp=WARN,sqlalchemy=WARN,stevedore=WARN
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "6080"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: novncproxy
          ports:
            - containerPort: 16080
              name: program
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /vnc_lite.html
              port: program
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /vnc_lite.html
              port: program
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
            - mountPath: /console-certificates
              name: vencrypt
              readOnly: true
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "6080"
            - name: PROGRAM_PORT
              value: "16080"
            - name: REQUESTS
              value: "500"
            - name: TLS
              value: ssl crt /etc/certificate/tls.crt
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 6080; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 6080
              name: api
          readinessProbe:
            tcpSocket:
              port: api
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 5m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /etc/certificate
              name: certificate
              readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
              app.kubernetes.io/component: novncproxy
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: novncproxy
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: certificate
          secret:
            defaultMode: 288
            secretName: nova-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-conf-85b729ccfbf2
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-novncproxy-programs-307c49faee9e
        - emptyDir: {}
          name: state
        - name: vencrypt
          secret:
            defaultMode: 288
            items:
              - key: vnc.key
                path: vnc.key
              - key: vnc.crt
                path: vnc.crt
              - key: vnc-ca.crt
                path: vnc-ca.crt
            secretName: nova-node-certificates
---
# kubernetes:apps/v1:Deployment nova-chart/Deployment/openstack/nova-scale-down-guard
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scale-down-guard
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: scale-down-guard
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: scale-down-guard
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/scale_down_guard.py
            - cluster-autoscaler.kubernetes.io/scale-down-disabled
            - openstack-compute-node=enabled
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - test -n "$(find /tmp/tried -mmin -5)"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: scale-down-guard
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test -n "$(find /tmp/annotated -mmin -2)"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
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
                - test -n "$(find /tmp/annotated -mmin -2)"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova-scale-down-guard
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
              app.kubernetes.io/component: scale-down-guard
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: scale-down-guard
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-scale-down-guard-programs-9c2fe43d3a1a
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:StatefulSet nova-chart/StatefulSet/openstack/nova-conductor
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: conductor
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: nova-conductor
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: conductor
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  serviceName: nova-conductor
  template:
    metadata:
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: conductor
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/nova-conductor
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_API_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_API_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_API_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_DEFAULT__MANAGER_SHUTDOWN_TIMEOUT
              value: "0"
            - name: OS_DATABASE__SLAVE_CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3307/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__MYSQL_WSREP_SYNC_WAIT
              value: "1"
            - name: OS_DATABASE__SYNCHRONOUS_READER
              value: "true"
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - queue.openstack.svc
                - "5671"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: conductor
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5671"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5671"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - "600"
            - placement-api:8778
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_API_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_API_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_API_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_DEFAULT__MANAGER_SHUTDOWN_TIMEOUT
              value: "0"
            - name: OS_DATABASE__SLAVE_CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3307/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__MYSQL_WSREP_SYNC_WAIT
              value: "1"
            - name: OS_DATABASE__SYNCHRONOUS_READER
              value: "true"
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: placement
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
      terminationGracePeriodSeconds: 75
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: conductor
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: conductor
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-conf-85b729ccfbf2
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-connected-py-3b29902a4fbc
        - emptyDir: {}
          name: state
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:apps/v1:StatefulSet nova-chart/StatefulSet/openstack/nova-scheduler
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: scheduler
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: nova-scheduler
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: scheduler
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  serviceName: nova-scheduler
  template:
    metadata:
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: scheduler
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - -c
            - '[ "$(hostname)" = nova-scheduler-0 ] || export OS_SCHEDULER__DISCOVER_HOSTS_IN_CELLS_INTERVAL=-1; exec "$@"'
            - sh
            - /var/lib/openstack/bin/nova-scheduler
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_API_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_API_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_API_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_DEFAULT__MANAGER_SHUTDOWN_TIMEOUT
              value: "0"
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - queue.openstack.svc
                - "5671"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: scheduler
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5671"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5671"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - "600"
            - placement-api:8778
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_API_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_API_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_API_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_DEFAULT__MANAGER_SHUTDOWN_TIMEOUT
              value: "0"
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: placement
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 200m
              memory: 256Mi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
      terminationGracePeriodSeconds: 75
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: scheduler
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: scheduler
              app.kubernetes.io/instance: nova
              app.kubernetes.io/name: nova
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-conf-85b729ccfbf2
              - configMap:
                  name: nova-scheduler-conf-a9ac8b2416cd
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-connected-py-3b29902a4fbc
        - emptyDir: {}
          name: state
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler nova-chart/HorizontalPodAutoscaler/openstack/nova-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api
  namespace: openstack
spec:
  behavior:
    scaleDown:
      policies:
        - periodSeconds: 60
          type: Pods
          value: 1
      stabilizationWindowSeconds: 300
    scaleUp:
      policies:
        - periodSeconds: 60
          type: Pods
          value: 2
      stabilizationWindowSeconds: 0
  maxReplicas: 10
  metrics:
    - resource:
        name: cpu
        target:
          averageUtilization: 80
          type: Utilization
      type: Resource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: nova-api
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler nova-chart/HorizontalPodAutoscaler/openstack/nova-metadata
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-metadata
  namespace: openstack
spec:
  behavior:
    scaleDown:
      policies:
        - periodSeconds: 60
          type: Pods
          value: 1
      stabilizationWindowSeconds: 300
    scaleUp:
      policies:
        - periodSeconds: 60
          type: Pods
          value: 2
      stabilizationWindowSeconds: 0
  maxReplicas: 10
  metrics:
    - resource:
        name: cpu
        target:
          averageUtilization: 80
          type: Utilization
      type: Resource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: nova-metadata
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler nova-chart/HorizontalPodAutoscaler/openstack/nova-novncproxy
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: novncproxy
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-novncproxy
  namespace: openstack
spec:
  behavior:
    scaleDown:
      policies:
        - periodSeconds: 60
          type: Pods
          value: 1
      stabilizationWindowSeconds: 300
    scaleUp:
      policies:
        - periodSeconds: 60
          type: Pods
          value: 2
      stabilizationWindowSeconds: 0
  maxReplicas: 10
  metrics:
    - resource:
        name: cpu
        target:
          averageUtilization: 80
          type: Utilization
      type: Resource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: nova-novncproxy
---
# kubernetes:batch/v1:CronJob nova-chart/CronJob/openstack/nova-archive
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: archive
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-archive
  namespace: openstack
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 3
      podFailurePolicy:
        rules:
          - action: Ignore
            onPodConditions:
              - status: "True"
                type: DisruptionTarget
      template:
        metadata:
          labels:
            app.kubernetes.io/component: archive
            app.kubernetes.io/instance: nova
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: nova
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /bin/sh
                - -c
                - "\"$@\" --before \"$(date --utc --date='90 days ago' +%F)\" || [ $? -eq 1 ]"
                - archive
                - /var/lib/openstack/bin/nova-manage
                - db
                - archive_deleted_rows
                - --all-cells
                - --until-complete
                - --purge
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-database
                - name: OS_API_DATABASE__CONNECTION
                  value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_PLACEMENT__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_NEUTRON__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_CINDER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/nova:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: archive
              resources:
                limits:
                  memory: 1Gi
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
                - mountPath: /etc/nova
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /var/lib/nova
                  name: state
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
                - database-proxy.openstack.svc:3306
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-database
                - name: OS_API_DATABASE__CONNECTION
                  value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_PLACEMENT__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_NEUTRON__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_CINDER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/nova:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: await-connections
              resources:
                limits:
                  memory: 1Gi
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
                - mountPath: /etc/nova
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /var/lib/nova
                  name: state
          restartPolicy: Never
          securityContext:
            fsGroup: 42424
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 42424
            runAsNonRoot: true
            runAsUser: 42424
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: nova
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
            - name: config
              projected:
                sources:
                  - configMap:
                      name: nova-conf-85b729ccfbf2
            - name: database-tls
              secret:
                defaultMode: 288
                secretName: database-ca-bundle
            - name: internal-tls
              secret:
                defaultMode: 288
                secretName: internal-client
            - emptyDir: {}
              name: state
  schedule: 17 3 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob nova-chart/CronJob/openstack/nova-service-clean
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: service-clean
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-service-clean
  namespace: openstack
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 3
      podFailurePolicy:
        rules:
          - action: Ignore
            onPodConditions:
              - status: "True"
                type: DisruptionTarget
      template:
        metadata:
          labels:
            app.kubernetes.io/component: service-clean
            app.kubernetes.io/instance: nova
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: nova
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/service_clean.py
                - /etc/nova/nova.conf
                - RegionOne
                - compute
                - nova-conductor-0
                - nova-conductor-1
                - nova-scheduler-0
                - nova-scheduler-1
              env:
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_PLACEMENT__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_NEUTRON__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_CINDER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/nova:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: service-clean
              resources:
                limits:
                  memory: 1Gi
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
                - mountPath: /etc/nova
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/nova
                  name: state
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
                - keystone-api.openstack.svc:5000
                - nova-api.openstack.svc:8774
              env:
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_PLACEMENT__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_NEUTRON__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_CINDER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: nova-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/nova:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: await-connections
              resources:
                limits:
                  memory: 1Gi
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
                - mountPath: /etc/nova
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/nova
                  name: state
          restartPolicy: Never
          securityContext:
            fsGroup: 42424
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 42424
            runAsNonRoot: true
            runAsUser: 42424
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: nova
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
            - name: config
              projected:
                sources:
                  - configMap:
                      name: nova-conf-85b729ccfbf2
            - name: database-tls
              secret:
                defaultMode: 288
                secretName: database-ca-bundle
            - name: internal-tls
              secret:
                defaultMode: 288
                secretName: internal-client
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: nova-service-clean-programs-9cba104e0bce
            - emptyDir: {}
              name: state
  schedule: 7-59/15 * * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-api-db-sync-e2f073ee85c5
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: api-db-sync
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api-db-sync-e2f073ee85c5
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
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: api-db-sync
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/nova-manage
            - api_db
            - sync
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: api-db-sync
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-cells-660279b29bfd
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: cells
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-cells-660279b29bfd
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
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: cells
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/cells.py
            - /var/lib/openstack/bin/nova-manage
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: cells
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-cells-py-3bd87469865a
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-db-sync-5676d4e56c0e
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-db-sync-5676d4e56c0e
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
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/nova-manage
            - db
            - sync
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: db-sync
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-discover-hosts-a95b8af1b110
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: discover-hosts
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-discover-hosts-a95b8af1b110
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
      annotations:
        genestack.io/options: 42ceffe50552
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: discover-hosts
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/nova-manage
            - cell_v2
            - discover_hosts
            - --verbose
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: discover-hosts
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-flavors-9c034c950993
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: flavors
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-flavors-9c034c950993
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
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: flavors
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/seed.py
            - OS_API_DATABASE__CONNECTION
            - flavors
            - /var/lib/openstack/bin/python
            - /programs/flavors.py
            - /etc/nova/nova.conf
            - RegionOne
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: flavors
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
            - keystone-api.openstack.svc:5000
            - nova-api.openstack.svc:8774
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-flavors-programs-8473a1826527
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-node-certificates-ce74c9513d98
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: node-certificates
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates-ce74c9513d98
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
        app.kubernetes.io/component: node-certificates
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/certificates.py
            - nova-node-certificates
            - libvirt
            - qemu
            - vnc
          env:
            - name: CLUSTER_DOMAIN
              value: cluster.local
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: node-certificates
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova-node-certificates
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-node-certificates-programs-fd84c98f4acf
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-online-migrations-5f507c4e2407
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: online-migrations
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-online-migrations-5f507c4e2407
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
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: online-migrations
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/nova-manage
            - db
            - online_data_migrations
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: online-migrations
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-register-88dbc8122bf2
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-register-88dbc8122bf2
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
      annotations:
        genestack.io/secret-nova-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/register.py
            - /programs/registration.json
          env:
            - name: AUTH_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: NOVA_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: register
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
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
            - keystone-api.openstack.svc:5000
          env:
            - name: AUTH_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: NOVA_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova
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
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-register-programs-1df3849c8667
---
# kubernetes:batch/v1:Job nova-chart/Job/openstack/nova-upgrade-check-775e9f7ccc8e
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-upgrade-check-775e9f7ccc8e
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
      annotations:
        genestack.io/secret-nova-database: [unknown]
        genestack.io/secret-nova-keystone: [unknown]
        genestack.io/secret-nova-queue: [unknown]
      labels:
        app.kubernetes.io/component: upgrade-check
        app.kubernetes.io/instance: nova
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: nova
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/upgrade_check.py
            - "2026.1"
            - quay.io/airshipit/nova:2026.1-ubuntu_noble
            - nova-api
            - /var/lib/openstack/bin/nova-status
            - upgrade
            - check
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: upgrade-check
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-database
            - name: OS_API_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova_api?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://nova:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/nova?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://nova:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/nova
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_NEUTRON__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_CINDER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: nova-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/nova:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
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
            - mountPath: /etc/nova
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/nova
              name: state
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: nova-upgrade-check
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
        - name: config
          projected:
            sources:
              - configMap:
                  name: nova-job-config
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: nova-upgrade-check-programs-1647df25b1d1
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-api-conf-ce5838ed5f2c
apiVersion: v1
data:
  nova-api.conf: |
    [api]
    list_records_by_skipping_down_cells = false
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api-conf-ce5838ed5f2c
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-api-programs-e07d30d1c5c7
apiVersion: v1
data:
  advisories.py: |
    """Loads the wrappers that close security advisories. releases/advisories/table.ts decides which of them a pod mounts."""

    import importlib
    from collections.abc import Callable
    from pathlib import Path
    from typing import Any

    import wrapt

    Function = Callable[..., Any]


    def around(module: str, name: str) -> Callable[[Function], None]:
        """Replaces a function or method once its module is imported. The wrapper gets the bound original as its first argument.

        A wrapper imports its service's modules only when it is called: they need the configuration, or eventlet's patches, first.
        """

        def register(wrapper: Function) -> None:
            def call(original: Function, _instance: Any, arguments: tuple[Any, ...], options: dict[str, Any]) -> Any:
                return wrapper(original, *arguments, **options)

            wrapt.register_post_import_hook(lambda loaded: wrapt.wrap_function_wrapper(loaded, name, call), module)

        return register


    def load() -> None:
        for path in sorted(Path(__file__).parent.glob("ossa_*.py")):
            importlib.import_module(path.stem)
  auth_middleware.py: |
    """Patches keystonemiddleware when an API imports it. Under uWSGI, wsgi_loader.py imports this module.

    Usage: auth_middleware.py SCRIPT OPTION...    runs an API that has its own HTTP server
    """

    import os
    import runpy
    import sys
    from typing import Any

    import advisories
    import wrapt


    def retry_login(middleware: Any) -> None:
        """Upstream retries token validations, but not its own login, whose timeout then fails the client's request."""
        create_session = middleware._create_session

        def with_retries(self: Any, **options: Any) -> Any:
            options.setdefault("connect_retries", self._conf.get("http_request_max_retries"))
            return create_session(self, **options)

        middleware._create_session = with_retries


    # Not now: eventlet must patch the standard library first.
    @wrapt.when_imported("keystonemiddleware.auth_token")
    def patch(module: Any) -> None:
        retry_login(module.AuthProtocol)
        if "AUDITED_SERVICE" in os.environ:
            from audit_filter import add_audit_filter

            add_audit_filter(module.AuthProtocol)


    advisories.load()

    if __name__ == "__main__":
        del sys.argv[0]
        runpy.run_path(sys.argv[0], run_name="__main__")
  guest_formats.py: |
    """Makes Nova's API refuse an ephemeral disk whose file system the libvirt driver would refuse, with the instance in ERROR."""

    from typing import Any

    # LibvirtDriver.is_supported_fs_format
    FILE_SYSTEMS = ("ext2", "ext3", "ext4", "xfs")


    def patch_block_devices() -> None:
        from nova import block_device, exception

        from_api = block_device.BlockDeviceDict.from_api

        def from_checked_request(request: dict[str, Any], image_uuid_specified: bool) -> Any:
            device = from_api(request, image_uuid_specified)
            if block_device.new_format_is_ephemeral(device) and device["guest_format"] not in (None, "", *FILE_SYSTEMS):
                raise exception.InvalidBDMFormat(details=f"guest_format must be one of {', '.join(FILE_SYSTEMS)} or swap.")
            return device

        block_device.BlockDeviceDict.from_api = staticmethod(from_checked_request)
  no-clients.sh: |
    #!/bin/sh
    # Waits until no client is connected to the port that is given, first for as long as new ones may still come.
    set -eu
    sleep 5
    # Local port in hexadecimal, and 01 for a connection that is established:
    # https://www.kernel.org/doc/html/latest/networking/proc_net_tcp.html
    established="^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F]+:[0-9A-F]+ 01 "
    while grep -Eqs "$established" /proc/net/tcp /proc/net/tcp6; do sleep 1; done
  nova_api.py: |
    """Nova's API for uWSGI, which reads each cell's database from the read replicas.

    Nova gives every cell the same [database] slave_connection, so it would read cell1's rows as those of cell0. That option therefore
    stays unset, and each cell gets the reader options of [api_database] with its own database name.
    """

    import importlib
    from typing import Any
    from urllib.parse import urlsplit

    # First, because it monkey-patches the standard library.
    application = importlib.import_module("nova.wsgi.osapi_compute").application

    from guest_formats import patch_block_devices
    from nova import context
    from nova.db.main import api

    upstream_options = api._get_db_conf


    def cell_options(group: Any, connection: str | None = None) -> dict[str, Any]:
        options = upstream_options(group, connection)
        shared = api.CONF.api_database
        cell = urlsplit(options["connection"])
        # A cell that an operator has added may be on another server.
        if not shared.slave_connection or cell.netloc != urlsplit(shared.connection).netloc:
            return options
        return options | {
            "slave_connection": cell._replace(netloc=urlsplit(shared.slave_connection).netloc).geturl(),
            "synchronous_reader": shared.synchronous_reader,
            "mysql_wsrep_sync_wait": shared.mysql_wsrep_sync_wait | (group.mysql_wsrep_sync_wait or 0),
        }


    patch_block_devices()
    api._get_db_conf = cell_options
    # The application has connected to the cells while it started.
    context.CELL_CACHE.clear()
  ossa_2026_055.py: |
    """Forgets how to reach the volumes that a rebuild has disconnected, before the reimaging of the boot volume can fail.

    After a failure, a hard reboot would use their old device paths, which may by then belong to another project's volumes:
    https://security.openstack.org/ossa/OSSA-2026-055.html
    """

    from typing import Any

    from advisories import Function, around


    def forget_connection(mapping: Any) -> None:
        mapping.connection_info = None
        mapping.save()


    @around("nova.compute.manager", "ComputeManager._rebuild_volume_backed_instance")
    def forget_data_volumes(reimage: Function, context: Any, instance: Any, mappings: Any, *arguments: Any) -> None:
        """Nova has detached the data volumes by now."""
        for mapping in mappings:
            if mapping.is_volume and not mapping.is_root:
                forget_connection(mapping)
        reimage(context, instance, mappings, *arguments)


    @around("nova.compute.manager", "ComputeManager._detach_root_volume")
    def forget_boot_volume(detach: Function, context: Any, instance: Any, mapping: Any) -> None:
        if mapping.connection_info:
            detach(context, instance, mapping)
            forget_connection(mapping)


    @around("nova.virt.block_device", "DriverVolumeBlockDevice.driver_detach")
    def skip_forgotten(detach: Function, *arguments: Any, **options: Any) -> None:
        """A second rebuild detaches the data volumes again, and would fail without their connections."""
        if detach.__self__["connection_info"]:
            detach(*arguments, **options)
  proxy.cfg: |
    # Requests wait here until the program has room for them: in the program each would hold a thread, and connections to the
    # database that another one needs to finish. PORT, PROGRAM_PORT and REQUESTS are those of the workload; TLS is empty where
    # it speaks none. DIRECT is defined where clients connect to a NodePort, with no gateway in between.
    #
    # A request joins the queue only when its body is complete, so that a slow client holds neither a slot nor a thread. A body
    # that does not fit into a buffer takes a detour through proxy.lua. UPLOADS is the condition for requests that are streamed
    # instead; at most UPLOAD_REQUESTS of them are in the queue or in the API.
    #
    # A caller with more than two open requests is busy, and waits behind all others. Where RESERVE is defined, the program has one
    # more slot than REQUESTS, which only the reads of other callers get.

    global
      nbthread 1
      # HAProxy allows two file descriptors for each, and a spooled request takes up to seven.
      maxconn 6000
      lua-load /programs/proxy.lua
      log stdout format raw daemon notice
      # Room for a token and many roles in the headers, as uwsgi has.
      tune.bufsize 66560
      # The key of tls.crt is in tls.key.
      ssl-load-extra-del-ext
      # Uploads that have begun are finished.
      hard-stop-after 1h

    # Before the defaults, which are for HTTP.
    listen spooler
      mode tcp
      bind "abns@spool-${PORT}"
      timeout connect 5s
      timeout client 10m
      timeout server 10m
      timeout server-fin 1s
      log global
      filter lua.spool
      server queue "abns@queue-${PORT}"

    defaults
      mode http
      log global
      # A pod that ends would close connections just as clients send the next request on them.
      option httpclose
      option forwardfor if-none
      # HTTP/2 has bodies with neither Content-Length nor Transfer-Encoding, and any number of requests per connection.
      option disable-h2-upgrade
      # A request whose client has given up leaves the queue.
      option abortonclose
      # Also the time that proxy.lua has to receive a body, during which the queue waits for its headers.
      timeout http-request 10m
      timeout connect 5s
      # Long, because most clients retry no status by default: docs/reference/overload.md.
      timeout queue 240s
      http-error status 503 content-type text/plain string "There are more requests than can be answered. Please try again.\n" hdr Retry-After 10
      # The program itself ends what hangs. An upload is read for as long as it takes, and then stored.
      timeout client 1h
      timeout server 1h

    backend spool
      server spooler "abns@spool-${PORT}"

    backend uploads
      http-request set-header X-Streamed-Upload true
      server queue "abns@queue-${PORT}" maxconn "${UPLOAD_REQUESTS-1}"

    listen api
      # Room for 1,000 slow clients beside a full queue.
      bind :"${PORT}" maxconn 1500 no-alpn "${TLS[*]}"
      # Spooled requests and uploads return here.
      bind "abns@queue-${PORT}" name queue
      acl returned so_name -m str queue
      # The program writes links as its clients come: to it, all come without TLS.
      http-request set-header X-Forwarded-Proto https if { ssl_fc } !{ req.hdr(X-Forwarded-Proto) -m found }
      .if defined(DIRECT)
      # Only the gateway vets these headers. uWSGI treats - and _ in header names alike.
      http-request del-header ^(forwarded|x[-_]forwarded[-_]for)$ -m reg if !returned
      .endif
      .if defined(UPLOADS)
      http-request set-var(txn.detour) str(uploads) if !returned "${UPLOADS[*]}"
      .endif
      acl routed so_name -m str queue
      acl routed var(txn.detour) -m found
      http-request set-var(txn.detour) str(spool) if !routed { req.hdr(Transfer-Encoding) -m found }
      # This also ends when the buffer is full.
      http-request wait-for-body time 10m if !routed
      http-request set-var(txn.received) req.body_len if !routed
      http-request set-var(txn.detour) str(spool) if !routed { req.hdr_val(Content-Length),sub(txn.received) gt 0 }
      # Overload is 429, the only status that gophercloud retries, except for the clients that retry only 503.
      http-request set-var(txn.retries_503) bool(true) if { req.fhdr(User-Agent) -m sub keystoneauth1 python-ironicclient }
      http-request set-var(txn.shed) bool(true) if { be_conn(api) ge 500 }
      http-request deny deny_status 503 if { var(txn.shed) -m found }
      acl overloaded var(txn.shed) -m found
      # sQ: timed out in the queue. https://docs.haproxy.org/3.0/configuration.html#8.5
      acl overloaded txn.sess_term_state -m str sQ
      http-after-response set-status 429 if overloaded !{ var(txn.retries_503) -m found }
      # A caller is a token or, without one, an address. A set-var rule does nothing if its header is absent.
      stick-table type integer size 2k expire 1m store conn_cur
      http-request set-var(txn.caller) src,crc32
      http-request set-var(txn.caller) req.hdr(X-Forwarded-For),crc32
      http-request set-var(txn.caller) req.hdr(X-Auth-Token),crc32
      http-request track-sc0 var(txn.caller) if !{ var(txn.detour) -m found }
      acl busy sc0_conn_cur gt 2
      http-request set-priority-class int(1) if busy
      use_backend %[var(txn.detour)] if { var(txn.detour) -m found }
      server program 127.0.0.1:"${PROGRAM_PORT}" maxconn "${REQUESTS}"
      .if defined(RESERVE)
      server reserve 127.0.0.1:"${PROGRAM_PORT}" maxconn 1 weight 0
      # A short queue, because under an even load the other slots serve more.
      use-server reserve if METH_GET !busy { srv_conn(program) ge "${REQUESTS}" } { srv_queue(reserve) lt 4 }
      .endif
  proxy.lua: |
    -- A filter that stores a request in a temporary file until its body is complete, and then sends it on to the queue.
    -- Only HAProxy connects here. It has validated the request, writes it in canonical form, and sends one per connection.
    -- HAProxy blocks while Lua accesses a file, which is short because the file is in the page cache.
    --
    -- A service with core.tcp() would be simpler, but in HAProxy 3.0.11 such a socket stalls once its buffer was full.

    local MiB = 1024 * 1024
    -- The bodies are stored before the API authenticates their clients, who must not be able to fill the node's disk.
    local MAX_REQUEST = 128 * MiB
    local MAX_STORED = 1024 * MiB
    -- A request up to this size is accepted even if large ones have used up MAX_STORED.
    local SMALL_REQUEST = MiB
    -- Less than tune.bufsize.
    local PIECE = 60 * 1024
    -- Milliseconds.
    local HOUR = 3600 * 1000

    local function response(status, text, headers)
      return ("HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n%s\r\n%s"):format(status, #text, headers, text)
    end

    local TOO_LARGE = response("413 Content Too Large", "The request is larger than 128 MiB.\n", "")
    local FULL = response("503 Service Unavailable", "Too many large requests are arriving.\n", "Retry-After: 10\r\n")

    local stored = 0

    local Spool = { id = "spool" }
    Spool.__index = Spool

    function Spool.new()
      -- `expected` is the number of bytes before the next line, or before the end of a body with a Content-Length.
      return setmetatable({ file = assert(io.tmpfile()), size = 0, part = "headers", line = "", expected = 0, delay = 1 }, Spool)
    end

    function Spool:release()
      if self.file then
        self.file:close()
        self.file = nil
        stored = stored - self.size
      end
    end

    -- For a stream that ends without end_analyze.
    Spool.__gc = Spool.release

    function Spool:is_complete()
      return self.part == "last" and self.expected == 0
    end

    function Spool:parse_line(line)
      if self.part == "chunk" then
        local size = tonumber(line:match("^%x+"), 16)
        if size == 0 then self.part = "trailers" else self.expected = size + #"\r\n" end
      elseif line ~= "\r\n" then
        self.length = self.length or tonumber(line:match("^content%-length: (%d+)"))
      elseif self.part == "trailers" then
        self.part = "last"
      else
        self.part = self.length and "last" or "chunk"
        self.expected = self.length or 0
      end
    end

    -- Follows the framing, to find the end of the request.
    function Spool:parse(data)
      local position = 1
      while position <= #data do
        local last
        if self.expected > 0 then
          last = math.min(#data, position + self.expected - 1)
          self.expected = self.expected - (last - position + 1)
        else
          local newline = data:find("\n", position, true)
          last = newline or #data
          self.line = self.line .. data:sub(position, last)
          if newline then
            self:parse_line(self.line)
            self.line = ""
          end
        end
        position = last + 1
      end
    end

    -- Returns a response if the request is refused.
    function Spool:append(data)
      self:parse(data)
      if self.expected > MAX_REQUEST - self.size - #data then return TOO_LARGE end
      if self.size > SMALL_REQUEST and stored > MAX_STORED then return FULL end
      if not self.file:write(data) then return FULL end
      self.size = self.size + #data
      stored = stored + #data
      if self:is_complete() and not self.file:seek("set") then return FULL end
    end

    function Spool:receive(txn, channel)
      if channel:input() == 0 then return end
      local refusal = self.file and self:append(channel:data())
      channel:remove(0, channel:input())
      if refusal then
        self:release()
        txn.res:send(refusal)
      end
    end

    -- Returns the number of bytes to forward. HAProxy does not call a filter when the queue has taken them, so this polls.
    function Spool:replay(channel)
      -- The client has gone, or has had an early response.
      if not channel:may_recv() then
        self:release()
        return channel:input()
      end
      if channel:output() > 0 then
        self.delay = math.min(2 * self.delay, 100)
        return 0
      end
      local piece = self.file:read(PIECE)
      if not piece then
        self:release()
        return channel:input()
      end
      assert(channel:insert(piece, channel:input()) == #piece)
      self.delay = 1
      -- One byte stays, because HAProxy frees an empty buffer, and a filter cannot allocate one.
      return channel:input() - 1
    end

    function Spool:start_analyze(_, channel)
      if not channel:is_resp() then filter.register_data_filter(self, channel) end
    end

    function Spool:tcp_payload(txn, channel)
      if not self:is_complete() then self:receive(txn, channel) end
      local count = self:is_complete() and self.file and self:replay(channel) or 0
      -- Always a new time, because HAProxy spins on one that has passed.
      filter.wake_time(self:is_complete() and self.file and self.delay or HOUR)
      return count
    end

    function Spool:end_analyze(_, channel)
      if not channel:is_resp() then self:release() end
    end

    core.register_filter("spool", Spool, function(class) return class end)
  proxy.sh: |
    #!/bin/sh
    # Runs HAProxy, and reloads it when its certificate changes, which keeps its connections open.
    # https://docs.haproxy.org/3.0/management.html#4
    set -eu

    certificate() { cksum </etc/certificate/tls.crt; }

    known=$(certificate)
    # Not with exec: the loop below would be a child of HAProxy's master, which exits only after all of its children.
    haproxy -W -db -f /programs/proxy.cfg &
    haproxy=$!

    while sleep 60; do
      found=$(certificate)
      if [ "$found" != "$known" ]; then
        known=$found
        kill -USR2 "$haproxy"
      fi
    done &

    trap 'interrupted=true; kill -USR1 "$haproxy" || true' USR1
    trap 'interrupted=true; kill -TERM "$haproxy" || true' TERM
    # A trapped signal ends wait, too.
    interrupted=true
    while "$interrupted"; do
      interrupted=false status=0
      wait "$haproxy" || status=$?
    done
    exit "$status"
  wsgi_loader.py: |
    """Loads an API under uWSGI, and gives it chunked request bodies as if they had a Content-Length.

    uWSGI passes an empty body for `Transfer-Encoding: chunked`. Decoding the stream is not enough: many APIs, such as Nova's,
    Heat's and those built on WSME, ignore a body without CONTENT_LENGTH, so the body is read to its end first.

    Usage: uwsgi --wsgi-file=wsgi_loader.py --set=application=APPLICATION
           APPLICATION is MODULE:FUNCTION (a factory), MODULE:VARIABLE= (the application) or config:FILE (a paste pipeline)
           --set=load-policies=MODULE:FUNCTION is called before the first request
           --set=reads-chunks=true is for an application that streams chunked binary uploads from uWSGI itself
    """

    import importlib
    import os
    import sys
    import tempfile
    from collections.abc import Callable, Iterable, Iterator
    from typing import IO, Any

    import uwsgi

    # Not through PYTHONPATH, which a site's image or patch may set.
    sys.path.insert(0, os.path.dirname(__file__))

    import auth_middleware  # noqa: F401

    Environ = dict[str, Any]
    Application = Callable[[Environ, Callable[..., Any]], Iterable[bytes]]

    # Bytes. A larger body is spooled to /tmp.
    IN_MEMORY = 1 << 20
    # Bytes. The body is stored before the API authenticates the client, who must not be able to fill the node's disk.
    MAX_BODY = 1 << 30


    def load(name: str) -> Application:
        if name.startswith("config:"):
            from paste.deploy import loadapp

            return loadapp(name)
        module, attribute = name.removesuffix("=").split(":")
        found = getattr(importlib.import_module(module), attribute)
        return found if name.endswith("=") else found()


    def receive(body: IO[bytes]) -> str | None:
        """Writes the request body to `body`. Returns the HTTP status of a failure."""
        while body.tell() <= MAX_BODY:
            try:
                chunk = uwsgi.chunked_read()
            except OSError:
                return "400 Bad Request"
            if not chunk:
                return None
            body.write(chunk)
        return "413 Content Too Large"


    def serve_chunked(api: Application, environ: Environ, start_response: Callable[..., Any]) -> Iterator[bytes]:
        with tempfile.SpooledTemporaryFile(IN_MEMORY) as body:
            if failure := receive(body):
                start_response(failure, [("Content-Type", "text/plain")])
                yield b"The chunked request body is incomplete or too large.\n"
                return
            del environ["HTTP_TRANSFER_ENCODING"]
            environ.update({"CONTENT_LENGTH": str(body.tell()), "wsgi.input": body})
            body.seek(0)
            response = api(environ, start_response)
            try:
                yield from response
            finally:
                if hasattr(response, "close"):
                    response.close()


    def with_content_length(api: Application) -> Application:
        def serve(environ: Environ, start_response: Callable[..., Any]) -> Iterable[bytes]:
            is_streamed = "reads-chunks" in uwsgi.opt and environ.get("CONTENT_TYPE", "").startswith("application/octet-stream")
            if environ.get("HTTP_TRANSFER_ENCODING", "").lower() == "chunked" and not is_streamed:
                return serve_chunked(api, environ, start_response)
            return api(environ, start_response)

        return serve


    application = with_content_length(load(uwsgi.opt["application"].decode()))
    if "load-policies" in uwsgi.opt:
        load(uwsgi.opt["load-policies"].decode())
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api-programs-e07d30d1c5c7
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-cells-py-3bd87469865a
apiVersion: v1
data:
  cells.py: |
    """Makes sure that Nova knows its cells: cell0 for servers that found no host, cell1 for all others.

    The addresses are templates, which every process fills in from its own [database] connection and [DEFAULT] transport_url:
    no password lies in the database, and a new one asks for no change there.
    https://docs.openstack.org/nova/latest/admin/cells.html#template-urls-in-cell-mappings

    Usage: cells.py NOVA_MANAGE
    """

    import subprocess
    import sys

    SERVER = "{scheme}://{username}:{password}@{hostname}:{port}"
    CELLS = {
        "cell0": ("none:///", f"{SERVER}/nova_cell0?{{query}}"),
        "cell1": (f"{SERVER}/{{path}}", f"{SERVER}/{{path}}?{{query}}"),
    }


    def known(listing):
        """Name -> UUID, from the table that `list_cells` prints."""
        rows = [line.split("|")[1:3] for line in listing.splitlines() if line.startswith("|")]
        return {name.strip(): uuid.strip() for name, uuid in rows[1:]}


    def commands(cells):
        """What makes the cells that are not known, and gives those that are the addresses of today."""
        for name, (queue, database) in CELLS.items():
            addresses = ["--transport-url", queue, "--database_connection", database]
            if name in cells:
                yield ["update_cell", "--cell_uuid", cells[name], *addresses]
            elif name == "cell0":
                yield ["map_cell0", *addresses[2:]]
            else:
                yield ["create_cell", "--name", name, *addresses]


    def main(nova_manage):
        run = lambda *command, **options: subprocess.run([nova_manage, "cell_v2", *command], check=True, **options)
        listing = run("list_cells", stdout=subprocess.PIPE, text=True).stdout
        for command in commands(known(listing)):
            run(*command)
            print(f"done: {' '.join(command)}", flush=True)


    if __name__ == "__main__":
        main(sys.argv[1])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-cells-py-3bd87469865a
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-compute-conf-58303d00dbb3
apiVersion: v1
data:
  nova-compute.conf: |
    [DEFAULT]
    reserved_host_memory_mb = 4096
    resume_guests_state_on_host_boot = true
    block_device_allocate_retries = 1200

    [libvirt]
    virt_type = kvm
    connection_uri = qemu+unix:///system?socket=/run/libvirt/libvirt-sock
    num_pcie_ports = 16
    live_migration_scheme = tls
    live_migration_with_native_tls = true
    live_migration_permit_auto_converge = true

    [os_vif_ovs]
    ovsdb_connection = unix:/run/openvswitch/db.sock

    [workarounds]
    skip_cpu_compare_on_dest = true
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-compute-conf-58303d00dbb3
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-compute-programs-37170c9e6d9d
apiVersion: v1
data:
  advisories.py: |
    """Loads the wrappers that close security advisories. releases/advisories/table.ts decides which of them a pod mounts."""

    import importlib
    from collections.abc import Callable
    from pathlib import Path
    from typing import Any

    import wrapt

    Function = Callable[..., Any]


    def around(module: str, name: str) -> Callable[[Function], None]:
        """Replaces a function or method once its module is imported. The wrapper gets the bound original as its first argument.

        A wrapper imports its service's modules only when it is called: they need the configuration, or eventlet's patches, first.
        """

        def register(wrapper: Function) -> None:
            def call(original: Function, _instance: Any, arguments: tuple[Any, ...], options: dict[str, Any]) -> Any:
                return wrapper(original, *arguments, **options)

            wrapt.register_post_import_hook(lambda loaded: wrapt.wrap_function_wrapper(loaded, name, call), module)

        return register


    def load() -> None:
        for path in sorted(Path(__file__).parent.glob("ossa_*.py")):
            importlib.import_module(path.stem)
  allocation_ratios.py: |
    """Takes an allocation ratio back once the option that set it is removed.

    Nova writes `cpu_allocation_ratio` and its siblings to Placement and to the node's record in its own database, and keeps both
    values when the option is gone. Only options change the record, so a ratio in Placement that differs from it was set through
    Placement's API, and stays. https://docs.openstack.org/nova/latest/admin/scheduling.html#allocation-ratios
    """

    import json
    import math
    import os
    import pathlib
    from typing import Any, NamedTuple

    OPTIONS = {"VCPU": "cpu_allocation_ratio", "MEMORY_MB": "ram_allocation_ratio", "DISK_GB": "disk_allocation_ratio"}

    # The ratios that options currently override, by resource class. Without this file, a removal returns to the initial ratio.
    OVERRIDDEN = pathlib.Path("/var/lib/nova/overridden_ratios.json")


    class Ratio(NamedTuple):
        record: float
        placement: float


    def is_same(one: float, other: float) -> bool:
        """Both databases keep six digits."""
        return math.isclose(one, other, rel_tol=1e-5)


    def replaced(current: Ratio, new: Ratio) -> Ratio:
        return new if is_same(current.placement, current.record) else Ratio(new.record, current.placement)


    def without_option(current: Ratio, overridden: Ratio | None, initial: float, default: float) -> Ratio:
        """`initial` is the value of the option `initial_*_allocation_ratio`, and `default` is Nova's default for that option."""
        ratio = replaced(current, overridden) if overridden else current
        if is_same(ratio.record, initial) or is_same(ratio.record, default):
            return ratio
        # An option that is no longer set wrote it: an earlier initial ratio, or an override that the file does not have.
        return replaced(ratio, Ratio(initial, initial))


    def read_overridden() -> dict[str, Ratio]:
        saved = json.loads(OVERRIDDEN.read_text()) if OVERRIDDEN.exists() else {}
        return {resource_class: Ratio(**fields) for resource_class, fields in saved.items()}


    def write_overridden(ratios: dict[str, Ratio]) -> None:
        draft = OVERRIDDEN.with_suffix(".new")
        with draft.open("w") as file:
            json.dump({resource_class: ratio._asdict() for resource_class, ratio in ratios.items()}, file)
            file.flush()
            os.fsync(file.fileno())
        draft.replace(OVERRIDDEN)


    def revert(placement: Any, context: Any, node: Any) -> dict[str, Ratio]:
        """Updates Placement, and `node` in memory. Returns the ratios that are still overridden."""
        # Not at the top: nova_compute.py must apply eventlet's patches first.
        from nova import conf, objects

        # `node` already has the values of the options.
        record = objects.ComputeNode.get_by_uuid(context, node.uuid)
        tree = placement.get_provider_tree_and_ensure_root(context, node.uuid, name=node.hypervisor_hostname)
        inventory = tree.data(node.uuid).inventory
        defaults = {option.name: option.default for option in conf.compute.ALL_OPTS}
        overridden = read_overridden()
        for resource_class, option in OPTIONS.items():
            # A new node has no inventory yet, and one with only dedicated CPUs has none of VCPU.
            stock = inventory.get(resource_class, {})
            current = Ratio(getattr(record, option), stock.get("allocation_ratio", getattr(record, option)))
            if conf.CONF[option]:
                overridden.setdefault(resource_class, current)
                setattr(node, option, conf.CONF[option])
                continue
            initial = f"initial_{option}"
            ratio = without_option(current, overridden.get(resource_class), conf.CONF[initial], defaults[initial])
            setattr(node, option, ratio.record)
            stock["allocation_ratio"] = ratio.placement
        write_overridden(overridden)
        tree.update_inventory(node.uuid, inventory)
        placement.update_from_provider_tree(context, tree)
        return {resource_class: ratio for resource_class, ratio in overridden.items() if conf.CONF[OPTIONS[resource_class]]}


    def patch_resource_tracker() -> None:
        """Reverts before the node's first report. If that fails, the next periodic report tries again."""
        from nova.compute.resource_tracker import ResourceTracker

        report = ResourceTracker._update

        def revert_and_report(tracker: ResourceTracker, context: Any, node: Any, startup: bool = False) -> None:
            still_overridden = revert(tracker.reportclient, context, node)
            report(tracker, context, node, startup=startup)
            # Only now are both databases up to date.
            write_overridden(still_overridden)
            ResourceTracker._update = report

        ResourceTracker._update = revert_and_report
  connected.py: |
    """Tells whether the processes of this container are connected to a server, from what the kernel knows.

    A process that takes its work from a queue has no port to ask. Nothing is asked of it, nor of the server, when all is well.

    Usage: connected.py ready HOST PORT   succeeds while there is a connection to the port
           connected.py alive HOST PORT   fails while there is none although the server answers: a restart would help then,
                                          and not while the server is away
    """

    import os
    import socket
    import sys

    ESTABLISHED = "01"


    def sockets_to(port):
        """Inodes of the established connections to a port of any address, in this network namespace."""
        for table in ("/proc/net/tcp", "/proc/net/tcp6"):
            try:
                with open(table) as lines:
                    next(lines)
                    for line in lines:
                        _, _, remote, state, *_, inode = line.split()[:10]
                        if state == ESTABLISHED and int(remote.split(":")[1], 16) == port:
                            yield inode
            except FileNotFoundError:
                # A kernel without IPv6.
                continue


    def own_sockets():
        """Inodes of the sockets of this container's processes, where it shares the node's processes or not."""
        mine = group_of("self")
        for process in filter(str.isdigit, os.listdir("/proc")):
            try:
                if group_of(process) != mine:
                    continue
                for descriptor in os.listdir(f"/proc/{process}/fd"):
                    target = os.readlink(f"/proc/{process}/fd/{descriptor}")
                    if target.startswith("socket:["):
                        yield target[len("socket:[") : -1]
            except (FileNotFoundError, PermissionError, ProcessLookupError):
                # It has ended meanwhile, or is another user's.
                continue


    def group_of(process):
        with open(f"/proc/{process}/cgroup") as file:
            return file.read()


    def connected(port):
        return not set(sockets_to(port)).isdisjoint(own_sockets())


    def answers(host, port):
        try:
            socket.create_connection((host, port), timeout=5).close()
            return True
        except OSError:
            return False


    def main(question, host, port):
        port = int(port)
        if connected(port):
            return
        if question == "ready" or answers(host, port):
            sys.exit(f"no connection to {host}:{port}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
  ephemeral_disks.py: |
    """Gives an ephemeral disk the file system that its `guest_format` names.

    Nova names the formatted template after the cloud's default, so all disks of one size would get the file system of the first.
    A live migration also formats a missing backing file with the default, which destroys any other file system above it.
    """

    import os
    from typing import Any


    def patch_ephemeral_disks() -> None:
        import nova.conf
        from nova.virt.libvirt import imagebackend, utils
        from oslo_concurrency import processutils

        cache = imagebackend.Image.cache

        def has_backing_file(disk: Any) -> bool:
            return isinstance(disk, imagebackend.Qcow2) and disk.exists() and bool(utils.get_disk_backing_file(disk.path))

        def cache_by_file_system(disk: Any, fetch_func: Any, filename: str, *arguments: Any, **options: Any) -> None:
            file_system = options.get("specified_fs")
            # An existing disk needs the backing file that it names.
            if file_system in (None, nova.conf.CONF.default_ephemeral_format) or has_backing_file(disk):
                cache(disk, fetch_func, filename, *arguments, **options)
                return
            # Without another underscore, or the image cache would never remove the file.
            cache(disk, fetch_func, filename + file_system, *arguments, **options)
            if has_backing_file(disk):
                processutils.execute("qemu-img", "convert", "-f", "qcow2", "-O", "qcow2", disk.path, f"{disk.path}.whole")
                os.replace(f"{disk.path}.whole", disk.path)

        imagebackend.Image.cache = cache_by_file_system
  image_cache.py: |
    """Keeps Nova's image cache from deleting a file that backs a disk on this node.

    Nova looks only at the instances that its database has on the node. After a restore, that leaves out orphans and moved instances.
    """

    import pathlib
    import struct

    # Magic, version, and the offset and length of the backing file's name: docs/interop/qcow2.rst in QEMU's source.
    HEADER = struct.Struct(">4sIQI")
    LONGEST_NAME = 1023


    def backing_name(disk: pathlib.Path) -> str | None:
        """Reads the header itself, because a raw disk is the guest's data, which qemu-img must not probe."""
        try:
            with disk.open("rb") as file:
                magic, _, offset, length = HEADER.unpack(file.read(HEADER.size).ljust(HEADER.size))
                if magic != b"QFI\xfb" or not 0 < offset < disk.stat().st_size:
                    return None
                file.seek(offset)
                return file.read(min(length, LONGEST_NAME)).decode(errors="replace").rpartition("/")[2]
        except (FileNotFoundError, IsADirectoryError):
            return None


    def patch_image_cache() -> None:
        # Not at the top, because only the libvirt driver needs it.
        from nova.virt.libvirt import imagecache

        manager = imagecache.ImageCacheManager
        remove = manager._remove_old_enough_file

        def remove_unless_needed(self: object, base_file: str, *arguments: object, **keywords: object) -> None:
            disks = pathlib.Path(imagecache.CONF.instances_path).glob("*/disk*")
            if pathlib.Path(base_file).name in map(backing_name, disks):
                imagecache.LOG.info("Keeping %s, which backs a disk on this node", base_file)
            else:
                remove(self, base_file, *arguments, **keywords)

        manager._remove_old_enough_file = remove_unless_needed
  moved_lock.py: |
    """The lock that nova-safeguard.sql puts on an instance that Nova has on one node while it runs on another."""

    SECTION = "docs/recover/orphans.md#moved-instances"


    def has_moved(locked_reason: str | None) -> bool:
        return (locked_reason or "").startswith("Moved since the restored backup")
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
  nova-compute.sh: |
    #!/bin/sh
    # Runs nova-compute with options that depend on the node. Configuration files come after this one, and win.
    #
    # Usage: nova-compute.sh NOVA_COMPUTE ARGUMENT...      NAMESPACE and OS_DEFAULT__MY_IP are set;
    # CLUSTER_DOMAIN and MIGRATION_NETWORK, a CIDR, may be
    set -eu
    # KVM where the processors virtualise; they are emulated elsewhere.
    type=qemu
    if [ -c /dev/kvm ] && grep -qwE 'vmx|svm' /proc/cpuinfo; then type=kvm; fi
    address=$OS_DEFAULT__MY_IP
    [ -z "${MIGRATION_NETWORK:-}" ] ||
      address=$(sh "${0%/*}/node-address.sh" "$MIGRATION_NETWORK" genestack:nova.migrationNetwork)
    # Other nodes reach it by its name as a pod, which is in its certificate.
    cat >/tmp/node.conf <<CONF
    [libvirt]
    virt_type = $type
    live_migration_inbound_addr = $(echo "$address" | tr .: --).$NAMESPACE.pod.${CLUSTER_DOMAIN:-cluster.local}
    CONF
    # When a node changes its compute group, its former pod may still be finishing work, which a starting nova-compute would reset.
    exec 9>/run/libvirt/nova-compute.lock
    flock --nonblock 9 || { echo "waiting for this node's other nova-compute to stop" >&2 && flock 9; }
    program=$1
    shift
    exec python "${0%/*}/nova_compute.py" "$program" --config-file=/tmp/node.conf "$@"
  nova_compute.py: |
    """Runs nova-compute so that it does not resume an instance that may be running on another node.

    At startup, Nova starts what its database has on this node. After a restore, that instance may have moved, with the same disks in Ceph
    or on a SAN. With this wrapper it goes to ERROR if libvirt does not have it, or if the restore has locked it as moved. So does a locked
    instance whose records have a volume that its domain lacks: another instance may use that volume by now.

    Usage: nova_compute.py NOVA_COMPUTE ARGUMENT...
    """

    import runpy
    import sys
    from typing import Any

    # First, because it applies eventlet's patches.
    import nova.cmd.compute
    import nova.virt.driver
    from advisories import load as load_advisory_wrappers
    from allocation_ratios import patch_resource_tracker
    from ephemeral_disks import patch_ephemeral_disks
    from image_cache import patch_image_cache
    from moved_lock import has_moved

    load_driver = nova.virt.driver.load_compute_driver


    def lacks_volumes(driver: Any, instance: Any, block_device_info: dict | None) -> bool:
        volumes = nova.virt.driver.block_device_info_get_mapping(block_device_info)
        definition = driver._host.get_guest(instance).get_xml_desc()
        return any(volume.volume_id not in definition for volume in volumes)


    def load_guarded_driver(*arguments: Any) -> nova.virt.driver.ComputeDriver:
        driver = load_driver(*arguments)
        resume = driver.resume_state_on_host_boot
        is_libvirt = type(driver).__name__ == "LibvirtDriver"
        if is_libvirt:
            patch_ephemeral_disks()
            patch_image_cache()
            patch_resource_tracker()

        def resume_if_here(context: Any, instance: Any, *rest: Any) -> None:
            # A node that was lost before the evacuation still has the domain.
            if has_moved(instance.system_metadata.get("locked_reason")) or not driver.instance_exists(instance):
                print(f"instance {instance.uuid} is not resumed, because it may run on another node", file=sys.stderr, flush=True)
                raise LookupError(instance.uuid)
            if is_libvirt and instance.locked and lacks_volumes(driver, instance, rest[-1]):
                print(f"instance {instance.uuid} is not resumed, because libvirt has other volumes for it", file=sys.stderr, flush=True)
                raise LookupError(instance.uuid)
            resume(context, instance, *rest)

        driver.resume_state_on_host_boot = resume_if_here
        return driver


    if __name__ == "__main__":
        nova.virt.driver.load_compute_driver = load_guarded_driver
        load_advisory_wrappers()
        del sys.argv[0]
        runpy.run_path(sys.argv[0], run_name="__main__")
  ossa_2026_055.py: |
    """Forgets how to reach the volumes that a rebuild has disconnected, before the reimaging of the boot volume can fail.

    After a failure, a hard reboot would use their old device paths, which may by then belong to another project's volumes:
    https://security.openstack.org/ossa/OSSA-2026-055.html
    """

    from typing import Any

    from advisories import Function, around


    def forget_connection(mapping: Any) -> None:
        mapping.connection_info = None
        mapping.save()


    @around("nova.compute.manager", "ComputeManager._rebuild_volume_backed_instance")
    def forget_data_volumes(reimage: Function, context: Any, instance: Any, mappings: Any, *arguments: Any) -> None:
        """Nova has detached the data volumes by now."""
        for mapping in mappings:
            if mapping.is_volume and not mapping.is_root:
                forget_connection(mapping)
        reimage(context, instance, mappings, *arguments)


    @around("nova.compute.manager", "ComputeManager._detach_root_volume")
    def forget_boot_volume(detach: Function, context: Any, instance: Any, mapping: Any) -> None:
        if mapping.connection_info:
            detach(context, instance, mapping)
            forget_connection(mapping)


    @around("nova.virt.block_device", "DriverVolumeBlockDevice.driver_detach")
    def skip_forgotten(detach: Function, *arguments: Any, **options: Any) -> None:
        """A second rebuild detaches the data volumes again, and would fail without their connections."""
        if detach.__self__["connection_info"]:
            detach(*arguments, **options)
  server_files.py: |
    """Moves the files of servers between nodes, for nova-compute, which does it with ssh and scp.

    Nodes know each other by a certificate, and do nothing for each other but make, write, read and remove what lies in the folder of
    servers. Requests are those of WebDAV.

    Usage: server_files.py serve ADDRESS
           server_files.py ssh -o OPTION HOST touch|rm|rm -rf|mkdir -p PATH     as Nova's SshDriver calls it:
           server_files.py scp [-C] -r FROM TO                                  nova/virt/libvirt/volume/remotefs.py
    """

    import errno
    import http.client
    import http.server
    import os
    import pathlib
    import shutil
    import socket
    import ssl
    import sys
    import urllib.parse
    from collections.abc import Callable
    from typing import BinaryIO

    FOLDER = "/var/lib/nova/instances"
    IDENTITY = os.environ.get("LIBVIRT_IDENTITY", "/node-certificates/libvirt")
    # Beside that of libvirtd for TLS.
    PORT = 16515
    BLOCK = 2**20
    # Seconds without a sign of the other side.
    TIMEOUT = 60


    def trust(purpose: int) -> ssl.SSLContext:
        """Whoever has the nodes' own certificate is a node; which one it is does not matter."""
        tls = ssl.SSLContext(purpose)
        tls.check_hostname = False
        tls.verify_mode = ssl.CERT_REQUIRED
        tls.load_verify_locations(f"{IDENTITY}-ca.crt")
        tls.load_cert_chain(f"{IDENTITY}.crt", f"{IDENTITY}.key")
        return tls


    def copy(source: BinaryIO, target: BinaryIO, length: int) -> None:
        """Copies that many bytes; what is empty takes no room."""
        while length > 0:
            block = source.read(min(BLOCK, length))
            if not block:
                raise ConnectionError(errno.EPIPE, "the file ends early")
            length -= len(block)
            if block.count(0) == len(block):
                target.seek(len(block), os.SEEK_CUR)
            else:
                target.write(block)
        target.truncate()


    class Node(http.server.BaseHTTPRequestHandler):
        """What the other nodes may ask for."""

        def do_MKCOL(self) -> None:
            self.work(lambda path: path.mkdir(parents=True, exist_ok=True))

        def do_DELETE(self) -> None:
            self.work(lambda path: shutil.rmtree(path) if path.is_dir() else path.unlink())

        def do_PUT(self) -> None:
            def write(path: pathlib.Path) -> None:
                with path.open("wb") as file:
                    copy(self.rfile, file, int(self.headers["Content-Length"]))

            self.work(write)

        def do_GET(self) -> None:
            def read(path: pathlib.Path) -> None:
                with path.open("rb") as file:
                    self.answer(200, "OK", os.fstat(file.fileno()).st_size)
                    shutil.copyfileobj(file, self.wfile, BLOCK)

            self.work(read, answered=True)

        def work(self, action: Callable[[pathlib.Path], None], answered: bool = False) -> None:
            path = pathlib.Path(os.path.realpath(urllib.parse.unquote(self.path)))
            try:
                if pathlib.Path(os.path.realpath(FOLDER)) not in path.parents:
                    raise PermissionError(errno.EPERM, "not in the instances directory")
                action(path)
            except OSError as error:
                self.answer(500, error.strerror or str(error))
            else:
                if not answered:
                    self.answer(201, "Created")

        def answer(self, status: int, reason: str, length: int = 0) -> None:
            self.send_response(status, reason)
            self.send_header("Content-Length", str(length))
            self.end_headers()


    class Server(http.server.ThreadingHTTPServer):
        def __init__(self, address: str):
            self.address_family = socket.AF_INET6 if ":" in address else socket.AF_INET
            super().__init__((address, PORT), Node)
            self.tls = trust(ssl.PROTOCOL_TLS_SERVER)

        def finish_request(self, request: socket.socket, client_address: tuple) -> None:
            """In the connection's own thread: who does not speak keeps nobody else waiting."""
            request.settimeout(TIMEOUT)
            with self.tls.wrap_socket(request, server_side=True) as connection:
                super().finish_request(connection, client_address)


    def ask(host: str, method: str, path: str, body: BinaryIO | None = None) -> http.client.HTTPResponse:
        tls = trust(ssl.PROTOCOL_TLS_CLIENT)
        node = http.client.HTTPSConnection(host.strip("[]"), PORT, timeout=TIMEOUT, context=tls, blocksize=BLOCK)
        length = os.fstat(body.fileno()).st_size if body else 0
        node.request(method, urllib.parse.quote(path), body, {"Content-Length": str(length)})
        answer = node.getresponse()
        if answer.status >= 300:
            sys.exit(f"{host}: {method} {path}: {answer.reason}")
        return answer


    def ssh(_option: str, _value: str, host: str, *command: str) -> None:
        *program, path = command
        ask(host, {"touch": "PUT", "mkdir -p": "MKCOL", "rm": "DELETE", "rm -rf": "DELETE"}[" ".join(program)], path)


    def scp(*words: str) -> None:
        source, target = words[-2:]
        if source.startswith("/"):
            host, path = target.split(":/", 1)
            send(pathlib.Path(source), host, f"/{path}")
        else:
            host, path = source.split(":/", 1)
            fetch(host, f"/{path}", pathlib.Path(target))


    def send(source: pathlib.Path, host: str, target: str) -> None:
        """A file becomes the target; a folder, which Nova copies into one that is there, comes to lie in it."""
        if source.is_dir():
            folder = f"{target}/{source.name}"
            ask(host, "MKCOL", folder)
            for entry in source.iterdir():
                send(entry, host, folder if entry.is_dir() else f"{folder}/{entry.name}")
        else:
            with source.open("rb") as file:
                ask(host, "PUT", target, file)


    def fetch(host: str, source: str, target: pathlib.Path) -> None:
        """A file, which becomes the target, or comes to lie in it."""
        answer = ask(host, "GET", source)
        with (target / pathlib.Path(source).name if target.is_dir() else target).open("wb") as file:
            copy(answer, file, answer.length or 0)


    def main(action: str, *words: str) -> None:
        if action == "serve":
            Server(*words).serve_forever()
        else:
            {"ssh": ssh, "scp": scp}[action](*words)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-compute-programs-37170c9e6d9d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-conf-85b729ccfbf2
apiVersion: v1
data:
  nova.conf: |
    [DEFAULT]
    use_stderr = true
    compute_driver = libvirt.LibvirtDriver
    default_ephemeral_format = ext4
    state_path = /var/lib/nova

    [api_database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 2

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 2

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = nova
    ssl = true
    ssl_ca_file = /etc/internal-tls/ca.crt
    heartbeat_timeout_threshold = 20
    heartbeat_rate = 3
    kombu_reconnect_delay = 0.5
    rabbit_interval_max = 10

    [oslo_messaging_notifications]
    driver = noop

    [oslo_concurrency]
    lock_path = /tmp

    [cache]
    enabled = true
    backend = oslo_cache.memcache_pool
    memcache_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_dead_retry = 30

    [keystone_authtoken]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = compute
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [service_user]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    send_service_user_token = true
    cafile = /etc/internal-tls/ca.crt

    [placement]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    valid_interfaces = internal
    cafile = /etc/internal-tls/ca.crt

    [neutron]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    valid_interfaces = internal
    service_metadata_proxy = true
    cafile = /etc/internal-tls/ca.crt

    [cinder]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    catalog_info = volumev3::internalURL
    os_region_name = RegionOne
    cafile = /etc/internal-tls/ca.crt

    [barbican_service_user]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [conductor]
    workers = 2

    [upgrade_levels]
    compute = auto

    [vnc]
    enabled = true
    novncproxy_base_url = https://novnc.cloud.example.org/vnc_lite.html
    novncproxy_port = 6080
    server_listen = $my_ip
    server_proxyclient_address = $my_ip

    [glance]
    region_name = RegionOne
    valid_interfaces = internal
    cafile = /etc/internal-tls/ca.crt

    [keystone]
    region_name = RegionOne
    valid_interfaces = internal
    cafile = /etc/internal-tls/ca.crt

    [key_manager]
    backend = barbican

    [barbican]
    barbican_endpoint_type = internal
    barbican_region_name = RegionOne
    auth_endpoint = https://keystone-api.openstack.svc:5000/v3
    send_service_user_token = true
    cafile = /etc/internal-tls/ca.crt
    verify_ssl_path = /etc/internal-tls/ca.crt

    [api]
    dhcp_domain = openstack.internal
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-conf-85b729ccfbf2
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-connected-py-3b29902a4fbc
apiVersion: v1
data:
  connected.py: |
    """Tells whether the processes of this container are connected to a server, from what the kernel knows.

    A process that takes its work from a queue has no port to ask. Nothing is asked of it, nor of the server, when all is well.

    Usage: connected.py ready HOST PORT   succeeds while there is a connection to the port
           connected.py alive HOST PORT   fails while there is none although the server answers: a restart would help then,
                                          and not while the server is away
    """

    import os
    import socket
    import sys

    ESTABLISHED = "01"


    def sockets_to(port):
        """Inodes of the established connections to a port of any address, in this network namespace."""
        for table in ("/proc/net/tcp", "/proc/net/tcp6"):
            try:
                with open(table) as lines:
                    next(lines)
                    for line in lines:
                        _, _, remote, state, *_, inode = line.split()[:10]
                        if state == ESTABLISHED and int(remote.split(":")[1], 16) == port:
                            yield inode
            except FileNotFoundError:
                # A kernel without IPv6.
                continue


    def own_sockets():
        """Inodes of the sockets of this container's processes, where it shares the node's processes or not."""
        mine = group_of("self")
        for process in filter(str.isdigit, os.listdir("/proc")):
            try:
                if group_of(process) != mine:
                    continue
                for descriptor in os.listdir(f"/proc/{process}/fd"):
                    target = os.readlink(f"/proc/{process}/fd/{descriptor}")
                    if target.startswith("socket:["):
                        yield target[len("socket:[") : -1]
            except (FileNotFoundError, PermissionError, ProcessLookupError):
                # It has ended meanwhile, or is another user's.
                continue


    def group_of(process):
        with open(f"/proc/{process}/cgroup") as file:
            return file.read()


    def connected(port):
        return not set(sockets_to(port)).isdisjoint(own_sockets())


    def answers(host, port):
        try:
            socket.create_connection((host, port), timeout=5).close()
            return True
        except OSError:
            return False


    def main(question, host, port):
        port = int(port)
        if connected(port):
            return
        if question == "ready" or answers(host, port):
            sys.exit(f"no connection to {host}:{port}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-connected-py-3b29902a4fbc
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-cryptsetup-5feec222e03b
apiVersion: v1
data:
  cryptsetup: |
    #!/bin/sh
    # Runs the image's own cryptsetup, with which nova-compute makes encrypted volumes, or the node's: published images have none.
    # Volumes that are files, Cinder has encrypted within qcow2, which cryptsetup does not know; nova-compute would format them.
    for device; do :; done
    if [ "$1" = isLuks ] && [ "$(head -c 3 "$device")" = QFI ]; then exit; fi
    if [ -x /sbin/cryptsetup ]; then exec /sbin/cryptsetup "$@"; fi
    exec nsenter --target 1 --mount -- cryptsetup "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-cryptsetup-5feec222e03b
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-flavors-programs-8473a1826527
apiVersion: v1
data:
  flavors.py: |
    """Creates the default flavors.

    Usage: flavors.py CONFIGURATION REGION
    """

    import contextlib
    import sys

    import keystoneauth1.exceptions
    import own_user

    # Name: MiB of memory, GiB of disk, processors.
    FLAVORS = {
        "m1.tiny": (512, 1, 1),
        "m1.small": (2048, 20, 1),
        "m1.medium": (4096, 40, 2),
        "m1.large": (8192, 80, 4),
        "m1.xlarge": (16384, 160, 8),
    }


    def main(configuration: str, region: str) -> None:
        compute = own_user.api(configuration, region, "compute")
        for name, (ram, disk, vcpus) in FLAVORS.items():
            # An interrupted run or a retried request has already created it.
            with contextlib.suppress(keystoneauth1.exceptions.Conflict):
                compute.post("/flavors", json={"flavor": {"name": name, "ram": ram, "disk": disk, "vcpus": vcpus}})
                print(f"created flavor {name}", flush=True)


    if __name__ == "__main__":
        main(*sys.argv[1:])
  own_user.py: |
    """The cloud as a service's own user sees it, for Jobs of the service."""

    import keystoneauth1.adapter
    import keystoneauth1.loading
    import keystoneauth1.session
    from oslo_config import cfg

    # With whose options every service logs in.
    GROUP = "keystone_authtoken"


    def login(configuration: str) -> keystoneauth1.session.Session:
        """By its options in a configuration file and the environment."""
        conf = cfg.ConfigOpts()
        keystoneauth1.loading.register_auth_conf_options(conf, GROUP)
        keystoneauth1.loading.register_session_conf_options(conf, GROUP)
        conf(["--config-file", configuration])
        auth = keystoneauth1.loading.load_auth_from_conf_options(conf, GROUP)
        return keystoneauth1.loading.load_session_from_conf_options(conf, GROUP, auth=auth)


    def api(
        configuration: str, region: str, service_type: str, microversion: str | None = None
    ) -> keystoneauth1.adapter.Adapter:
        """The API of a service, by its address inside the cluster. A pod of it that is just replaced is no reason to fail."""
        return keystoneauth1.adapter.Adapter(
            login(configuration),
            service_type=service_type,
            interface="internal",
            region_name=region,
            default_microversion=microversion,
            connect_retries=5,
            status_code_retries=5,
        )
  seed.py: |
    """Runs a command that fills a table with defaults, unless the table has ever had a row.

    The table's AUTO_INCREMENT tells: it outlives deleted rows, and is part of every backup. A marker table exists until the
    command has succeeded, so that an interrupted command runs again. It must accept the rows that it has already inserted.

    Usage: seed.py VARIABLE TABLE COMMAND...    VARIABLE: the environment variable with the database's URL
    """

    import os
    import subprocess
    import sys

    import sqlalchemy

    NEXT_ID = "SELECT auto_increment FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = :name"


    def main(variable: str, table: str, *command: str) -> None:
        engine = sqlalchemy.create_engine(os.environ[variable], poolclass=sqlalchemy.pool.NullPool)
        key = sqlalchemy.Column("id", sqlalchemy.Integer, primary_key=True)
        marker = sqlalchemy.Table(f"genestack_seeding_{table}", sqlalchemy.MetaData(), key)
        with engine.connect() as connection:
            next_id = connection.execute(sqlalchemy.text(NEXT_ID), {"name": table}).scalar_one()
        if next_id > 1 and not sqlalchemy.inspect(engine).has_table(marker.name):
            print(f"Table {table} was filled before. Nothing to do.", flush=True)
            return
        marker.create(engine, checkfirst=True)
        subprocess.run(command, check=True)
        marker.drop(engine)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-flavors-programs-8473a1826527
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-iscsiadm-ee9c045f4a96
apiVersion: v1
data:
  iscsiadm: |
    #!/bin/sh
    # Runs the node's own iscsiadm, which belongs to its iscsid: published images have none.
    exec nsenter --target 1 --mount -- iscsiadm "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-iscsiadm-ee9c045f4a96
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-job-config
apiVersion: v1
data:
  nova.conf: |
    [DEFAULT]
    use_stderr = true
    compute_driver = libvirt.LibvirtDriver
    default_ephemeral_format = ext4
    state_path = /var/lib/nova

    [api_database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 2

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 2

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = nova
    ssl = true
    ssl_ca_file = /etc/internal-tls/ca.crt
    heartbeat_timeout_threshold = 20
    heartbeat_rate = 3
    kombu_reconnect_delay = 0.5
    rabbit_interval_max = 10

    [oslo_messaging_notifications]
    driver = noop

    [oslo_concurrency]
    lock_path = /tmp

    [cache]
    enabled = true
    backend = oslo_cache.memcache_pool
    memcache_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_dead_retry = 30

    [keystone_authtoken]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = compute
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [service_user]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    send_service_user_token = true
    cafile = /etc/internal-tls/ca.crt

    [placement]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    valid_interfaces = internal
    cafile = /etc/internal-tls/ca.crt

    [neutron]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    valid_interfaces = internal
    service_metadata_proxy = true
    cafile = /etc/internal-tls/ca.crt

    [cinder]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    catalog_info = volumev3::internalURL
    os_region_name = RegionOne
    cafile = /etc/internal-tls/ca.crt

    [barbican_service_user]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = nova
    user_domain_name = service
    project_name = service
    project_domain_name = service
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [conductor]
    workers = 2

    [upgrade_levels]
    compute = auto

    [vnc]
    enabled = true
    novncproxy_base_url = https://novnc.cloud.example.org/vnc_lite.html
    novncproxy_port = 6080
    server_listen = $my_ip
    server_proxyclient_address = $my_ip

    [glance]
    region_name = RegionOne
    valid_interfaces = internal
    cafile = /etc/internal-tls/ca.crt

    [keystone]
    region_name = RegionOne
    valid_interfaces = internal
    cafile = /etc/internal-tls/ca.crt

    [key_manager]
    backend = barbican

    [barbican]
    barbican_endpoint_type = internal
    barbican_region_name = RegionOne
    auth_endpoint = https://keystone-api.openstack.svc:5000/v3
    send_service_user_token = true
    cafile = /etc/internal-tls/ca.crt
    verify_ssl_path = /etc/internal-tls/ca.crt

    [api]
    dhcp_domain = openstack.internal
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-libvirt-programs-24d5f3f4ee78
apiVersion: v1
data:
  libvirt-state.sh: |
    #!/bin/sh
    # Copies instance definitions and volume keys from the node's /etc/libvirt, where earlier versions kept them, to
    # /var/lib/libvirt/etc. /etc is read-only on Talos and its like.
    #
    #   libvirt-state.sh NODE_ETC TARGET
    set -eu
    done=$2/.copied
    [ ! -e "$done" ] || exit 0
    for folder in qemu secrets; do
      mkdir -p "$2/$folder"
      [ ! -d "$1/libvirt/$folder" ] || cp -a "$1/libvirt/$folder/." "$2/$folder/"
    done
    chmod 0700 "$2/secrets"
    # The marker must not reach the disk before the files do.
    sync --file-system "$2"
    touch "$done"
  libvirt.sh: |
    #!/bin/sh
    # Runs libvirtd, alone on its node, on a socket that nova-compute shares. Running servers do not end with it.
    #
    # Usage: libvirt.sh check kvm|qemu|auto   says why the node cannot run servers of that kind
    #        libvirt.sh run [GROUP]           servers have their disks as members of GROUP, a number; NODE_NAME, NODE_IP are set
    #        libvirt.sh stop                  ends the node's servers, before the node itself is stopped
    set -eu

    refuse() {
      echo "$1" >&2
      echo "  fix: $2" >&2
      exit 1
    }

    check() {
      # A virtual machine may have the device, and processors that refuse.
      [ "$1" != kvm ] || { [ -c /dev/kvm ] && grep --quiet --word-regexp --extended-regexp 'vmx|svm' /proc/cpuinfo; } ||
        refuse "the node cannot use /dev/kvm: hardware virtualization is missing or disabled" \
          "enable virtualization in its firmware and load kvm_intel or kvm_amd; or remove its compute node label; or, for a trial, set genestack:nova.compute.virtType: qemu"
      # The pod sees the node's processes, and where nodes share a machine those of the others, which have networks of their own.
      for comm in $(grep --files-with-matches --line-regexp --extended-regexp 'libvirtd|virtqemud' /proc/[0-9]*/comm 2>/dev/null); do
        [ "$(readlink "${comm%comm}ns/net")" = "$(readlink /proc/self/ns/net)" ] || continue
        name=$(cat "$comm")
        refuse "the node runs $name, which would manage the same instances" \
          "stop and disable it: systemctl disable --now $name.service $name.socket"
      done
    }

    # A secret as libvirtd keeps it: what it is for, and the key, which Ceph writes in base64 as well.
    ceph_secret() {
      mkdir -p -m 0700 /etc/libvirt/secrets
      cat >"/etc/libvirt/secrets/$1.xml" <<CONF
    <secret ephemeral='no' private='yes'>
      <uuid>$1</uuid>
      <usage type='ceph'><name>$1</name></usage>
    </secret>
    CONF
      (umask 077 && sed -n 's/^[[:space:]]*key[[:space:]]*=[[:space:]]*//p' "$2" >"/etc/libvirt/secrets/$1.base64")
    }

    # Nodes hand servers over to each other. Their libvirtds know each other by a certificate; QEMU, whose servers may be anyone's,
    # has another one, in a folder of the node's: servers outlive the files of the pod that started them.
    trust_nodes() {
      identity=${LIBVIRT_IDENTITY:-/node-certificates/libvirt}
      [ -z "${MIGRATION_NETWORK:-}" ] ||
        NODE_IP=$(sh "${0%/*}/node-address.sh" "$MIGRATION_NETWORK" genestack:nova.migrationNetwork)
      mkdir -p /etc/pki/CA /etc/pki/libvirt/private /var/lib/libvirt/migration
      install -m 0444 "$identity-ca.crt" /etc/pki/CA/cacert.pem
      install -m 0444 /node-certificates/qemu-ca.crt /var/lib/libvirt/migration/ca-cert.pem
      for role in server client; do
        install -m 0444 "$identity.crt" "/etc/pki/libvirt/${role}cert.pem"
        install -m 0400 "$identity.key" "/etc/pki/libvirt/private/${role}key.pem"
        install -m 0444 /node-certificates/qemu.crt "/var/lib/libvirt/migration/$role-cert.pem"
        install -m 0400 -o libvirt-qemu /node-certificates/qemu.key "/var/lib/libvirt/migration/$role-key.pem"
      done
      cat >>/etc/libvirt/qemu.conf <<CONF
    migration_address = "$NODE_IP"
    migrate_tls_x509_cert_dir = "/var/lib/libvirt/migration"
    migrate_tls_x509_verify = 1
    CONF
      # By it nodes tell each other apart. Boards may have one in common, as nodes that share a machine do.
      [ -s /var/lib/libvirt/host-uuid ] || cat /proc/sys/kernel/random/uuid >/var/lib/libvirt/host-uuid
      cat >>/etc/libvirt/libvirtd.conf <<CONF
    listen_addr = "$NODE_IP"
    host_uuid = "$(cat /var/lib/libvirt/host-uuid)"
    CONF
    }

    # VeNCrypt: a console accepts only TLS, with the console proxy's certificate. Running instances keep what they started with.
    protect_consoles() {
      folder=/var/lib/libvirt/console
      mkdir -p "$folder"
      install -m 0444 /console-certificates/vnc-ca.crt "$folder/ca-cert.pem"
      install -m 0444 /console-certificates/vnc.crt "$folder/server-cert.pem"
      install -m 0400 -o libvirt-qemu /console-certificates/vnc.key "$folder/server-key.pem"
      cat >>/etc/libvirt/qemu.conf <<CONF
    vnc_tls = 1
    vnc_tls_x509_cert_dir = "$folder"
    vnc_tls_x509_verify = 1
    CONF
    }

    # QEMU writes all that servers say on their consoles to files, of which Nova shows the last 100 KiB: holes take the place of
    # what is older than the last MiB.
    trim_consoles() {
      for log in /var/lib/nova/instances/*/console.log; do
        [ -f "$log" ] || continue
        # The instance can be deleted at any moment, which must not end the caller's loop.
        old=$(($(stat --format=%s "$log") - 1048576)) || continue
        [ "$old" -le 0 ] || fallocate --punch-hole --offset 0 --length "$old" "$log" || continue
      done
    }

    # libvirt keeps the log of every instance that has ever run on the node.
    prune_logs() {
      find /var/log/libvirt -name 'instance-*.log' -mtime +30 | while read -r log; do
        [ -e "/etc/libvirt/qemu/$(basename "$log" .log).xml" ] || rm -f "$log" || continue
      done
    }

    # Debian's udev leaves the device to a group whose number differs between node and image, also after each upgrade of its package.
    open_kvm() { [ ! -c /dev/kvm ] || chmod 0666 /dev/kvm; }

    # In version 1 of control groups a server begins in some of its libvirtd's, and ends with the pod where these are the pod's.
    leave_groups() {
      [ ! -f /sys/fs/cgroup/cgroup.controllers ] || return 0
      for group in /sys/fs/cgroup/*/cgroup.procs; do echo $$ >"$group"; done
    }

    # Nova knows a node for good by the name that libvirt had for it first: its own, until it was called as in Kubernetes.
    name_node() {
      file=/var/lib/libvirt/node-name
      [ -s "$file" ] ||
        if [ -e /var/lib/nova/compute_id ]; then hostname; else echo "$NODE_NAME"; fi >"$file"
      hostname "$(cat "$file")"
    }

    run() {
      # Which address and port a console has, nova-compute says; the ports are those that the console proxy may reach.
      cat >/etc/libvirt/qemu.conf <<'CONF'
    stdio_handler = "file"
    remote_display_port_min = 5900
    remote_display_port_max = 6399
    CONF
      [ $# -eq 0 ] || echo "group = \"+$1\"" >>/etc/libvirt/qemu.conf
      # One socket is root's. By the other one Ceilometer reads what servers do, and can change nothing.
      cat >/etc/libvirt/libvirtd.conf <<'CONF'
    unix_sock_rw_perms = "0700"
    unix_sock_ro_perms = "0777"
    auth_unix_rw = "none"
    auth_unix_ro = "none"
    log_outputs = "3:stderr"
    CONF
      [ ! -d /node-certificates ] || trust_nodes
      [ ! -d /console-certificates ] || protect_consoles
      for keyring in /ceph-keys/*/keyring; do
        [ ! -f "$keyring" ] || ceph_secret "$(basename "$(dirname "$keyring")")" "$keyring"
      done
      # nova-compute asks how much room there is for disks, and which firmware QEMU has: that is in this image only.
      mkdir -p /var/lib/nova/instances /var/lib/libvirt/firmware
      cp /usr/share/qemu/firmware/*.json /var/lib/libvirt/firmware/ 2>/dev/null || true
      # A network of libvirt's own, with a bridge and dnsmasq on the node, is of no use.
      rm -f /etc/libvirt/qemu/networks/autostart/*
      open_kvm
      # It stays in the pod's groups, and ends with them.
      while sleep 60; do
        trim_consoles
        open_kvm
      done &
      while :; do
        prune_logs
        sleep 86400
      done &
      leave_groups
      # QEMU inherits this. With the pod's value, the OOM killer would spare instances and kill the node's daemons.
      echo 0 >/proc/self/oom_score_adj || true
      # It inherits the limit too: librbd has a socket for each disk and OSD.
      exec unshare --uts sh "${0%/*}/open-files.sh" sh "$0" serve
    }

    # With a host name of its own.
    serve() {
      name_node
      # Only with TLS, and to those who have the nodes' certificate.
      if [ -d /node-certificates ]; then set -- --listen; fi
      exec libvirtd --config /etc/libvirt/libvirtd.conf "$@"
    }

    running() { virsh --quiet list --name; }

    # The buttons of all machines are pressed; those that are still on after a minute lose their power.
    stop() {
      for server in $(running); do virsh --quiet shutdown "$server" || true; done
      left=60
      while [ -n "$(running)" ] && [ "$left" -gt 0 ]; do
        left=$((left - 1))
        sleep 1
      done
      for server in $(running); do virsh --quiet destroy "$server" || true; done
    }

    "$@"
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
immutable: true
kind: ConfigMap
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-libvirt-programs-24d5f3f4ee78
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-metadata-programs-8a040253e433
apiVersion: v1
data:
  advisories.py: |
    """Loads the wrappers that close security advisories. releases/advisories/table.ts decides which of them a pod mounts."""

    import importlib
    from collections.abc import Callable
    from pathlib import Path
    from typing import Any

    import wrapt

    Function = Callable[..., Any]


    def around(module: str, name: str) -> Callable[[Function], None]:
        """Replaces a function or method once its module is imported. The wrapper gets the bound original as its first argument.

        A wrapper imports its service's modules only when it is called: they need the configuration, or eventlet's patches, first.
        """

        def register(wrapper: Function) -> None:
            def call(original: Function, _instance: Any, arguments: tuple[Any, ...], options: dict[str, Any]) -> Any:
                return wrapper(original, *arguments, **options)

            wrapt.register_post_import_hook(lambda loaded: wrapt.wrap_function_wrapper(loaded, name, call), module)

        return register


    def load() -> None:
        for path in sorted(Path(__file__).parent.glob("ossa_*.py")):
            importlib.import_module(path.stem)
  auth_middleware.py: |
    """Patches keystonemiddleware when an API imports it. Under uWSGI, wsgi_loader.py imports this module.

    Usage: auth_middleware.py SCRIPT OPTION...    runs an API that has its own HTTP server
    """

    import os
    import runpy
    import sys
    from typing import Any

    import advisories
    import wrapt


    def retry_login(middleware: Any) -> None:
        """Upstream retries token validations, but not its own login, whose timeout then fails the client's request."""
        create_session = middleware._create_session

        def with_retries(self: Any, **options: Any) -> Any:
            options.setdefault("connect_retries", self._conf.get("http_request_max_retries"))
            return create_session(self, **options)

        middleware._create_session = with_retries


    # Not now: eventlet must patch the standard library first.
    @wrapt.when_imported("keystonemiddleware.auth_token")
    def patch(module: Any) -> None:
        retry_login(module.AuthProtocol)
        if "AUDITED_SERVICE" in os.environ:
            from audit_filter import add_audit_filter

            add_audit_filter(module.AuthProtocol)


    advisories.load()

    if __name__ == "__main__":
        del sys.argv[0]
        runpy.run_path(sys.argv[0], run_name="__main__")
  no-clients.sh: |
    #!/bin/sh
    # Waits until no client is connected to the port that is given, first for as long as new ones may still come.
    set -eu
    sleep 5
    # Local port in hexadecimal, and 01 for a connection that is established:
    # https://www.kernel.org/doc/html/latest/networking/proc_net_tcp.html
    established="^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F]+:[0-9A-F]+ 01 "
    while grep -Eqs "$established" /proc/net/tcp /proc/net/tcp6; do sleep 1; done
  ossa_2026_055.py: |
    """Forgets how to reach the volumes that a rebuild has disconnected, before the reimaging of the boot volume can fail.

    After a failure, a hard reboot would use their old device paths, which may by then belong to another project's volumes:
    https://security.openstack.org/ossa/OSSA-2026-055.html
    """

    from typing import Any

    from advisories import Function, around


    def forget_connection(mapping: Any) -> None:
        mapping.connection_info = None
        mapping.save()


    @around("nova.compute.manager", "ComputeManager._rebuild_volume_backed_instance")
    def forget_data_volumes(reimage: Function, context: Any, instance: Any, mappings: Any, *arguments: Any) -> None:
        """Nova has detached the data volumes by now."""
        for mapping in mappings:
            if mapping.is_volume and not mapping.is_root:
                forget_connection(mapping)
        reimage(context, instance, mappings, *arguments)


    @around("nova.compute.manager", "ComputeManager._detach_root_volume")
    def forget_boot_volume(detach: Function, context: Any, instance: Any, mapping: Any) -> None:
        if mapping.connection_info:
            detach(context, instance, mapping)
            forget_connection(mapping)


    @around("nova.virt.block_device", "DriverVolumeBlockDevice.driver_detach")
    def skip_forgotten(detach: Function, *arguments: Any, **options: Any) -> None:
        """A second rebuild detaches the data volumes again, and would fail without their connections."""
        if detach.__self__["connection_info"]:
            detach(*arguments, **options)
  proxy.cfg: |
    # Requests wait here until the program has room for them: in the program each would hold a thread, and connections to the
    # database that another one needs to finish. PORT, PROGRAM_PORT and REQUESTS are those of the workload; TLS is empty where
    # it speaks none. DIRECT is defined where clients connect to a NodePort, with no gateway in between.
    #
    # A request joins the queue only when its body is complete, so that a slow client holds neither a slot nor a thread. A body
    # that does not fit into a buffer takes a detour through proxy.lua. UPLOADS is the condition for requests that are streamed
    # instead; at most UPLOAD_REQUESTS of them are in the queue or in the API.
    #
    # A caller with more than two open requests is busy, and waits behind all others. Where RESERVE is defined, the program has one
    # more slot than REQUESTS, which only the reads of other callers get.

    global
      nbthread 1
      # HAProxy allows two file descriptors for each, and a spooled request takes up to seven.
      maxconn 6000
      lua-load /programs/proxy.lua
      log stdout format raw daemon notice
      # Room for a token and many roles in the headers, as uwsgi has.
      tune.bufsize 66560
      # The key of tls.crt is in tls.key.
      ssl-load-extra-del-ext
      # Uploads that have begun are finished.
      hard-stop-after 1h

    # Before the defaults, which are for HTTP.
    listen spooler
      mode tcp
      bind "abns@spool-${PORT}"
      timeout connect 5s
      timeout client 10m
      timeout server 10m
      timeout server-fin 1s
      log global
      filter lua.spool
      server queue "abns@queue-${PORT}"

    defaults
      mode http
      log global
      # A pod that ends would close connections just as clients send the next request on them.
      option httpclose
      option forwardfor if-none
      # HTTP/2 has bodies with neither Content-Length nor Transfer-Encoding, and any number of requests per connection.
      option disable-h2-upgrade
      # A request whose client has given up leaves the queue.
      option abortonclose
      # Also the time that proxy.lua has to receive a body, during which the queue waits for its headers.
      timeout http-request 10m
      timeout connect 5s
      # Long, because most clients retry no status by default: docs/reference/overload.md.
      timeout queue 240s
      http-error status 503 content-type text/plain string "There are more requests than can be answered. Please try again.\n" hdr Retry-After 10
      # The program itself ends what hangs. An upload is read for as long as it takes, and then stored.
      timeout client 1h
      timeout server 1h

    backend spool
      server spooler "abns@spool-${PORT}"

    backend uploads
      http-request set-header X-Streamed-Upload true
      server queue "abns@queue-${PORT}" maxconn "${UPLOAD_REQUESTS-1}"

    listen api
      # Room for 1,000 slow clients beside a full queue.
      bind :"${PORT}" maxconn 1500 no-alpn "${TLS[*]}"
      # Spooled requests and uploads return here.
      bind "abns@queue-${PORT}" name queue
      acl returned so_name -m str queue
      # The program writes links as its clients come: to it, all come without TLS.
      http-request set-header X-Forwarded-Proto https if { ssl_fc } !{ req.hdr(X-Forwarded-Proto) -m found }
      .if defined(DIRECT)
      # Only the gateway vets these headers. uWSGI treats - and _ in header names alike.
      http-request del-header ^(forwarded|x[-_]forwarded[-_]for)$ -m reg if !returned
      .endif
      .if defined(UPLOADS)
      http-request set-var(txn.detour) str(uploads) if !returned "${UPLOADS[*]}"
      .endif
      acl routed so_name -m str queue
      acl routed var(txn.detour) -m found
      http-request set-var(txn.detour) str(spool) if !routed { req.hdr(Transfer-Encoding) -m found }
      # This also ends when the buffer is full.
      http-request wait-for-body time 10m if !routed
      http-request set-var(txn.received) req.body_len if !routed
      http-request set-var(txn.detour) str(spool) if !routed { req.hdr_val(Content-Length),sub(txn.received) gt 0 }
      # Overload is 429, the only status that gophercloud retries, except for the clients that retry only 503.
      http-request set-var(txn.retries_503) bool(true) if { req.fhdr(User-Agent) -m sub keystoneauth1 python-ironicclient }
      http-request set-var(txn.shed) bool(true) if { be_conn(api) ge 500 }
      http-request deny deny_status 503 if { var(txn.shed) -m found }
      acl overloaded var(txn.shed) -m found
      # sQ: timed out in the queue. https://docs.haproxy.org/3.0/configuration.html#8.5
      acl overloaded txn.sess_term_state -m str sQ
      http-after-response set-status 429 if overloaded !{ var(txn.retries_503) -m found }
      # A caller is a token or, without one, an address. A set-var rule does nothing if its header is absent.
      stick-table type integer size 2k expire 1m store conn_cur
      http-request set-var(txn.caller) src,crc32
      http-request set-var(txn.caller) req.hdr(X-Forwarded-For),crc32
      http-request set-var(txn.caller) req.hdr(X-Auth-Token),crc32
      http-request track-sc0 var(txn.caller) if !{ var(txn.detour) -m found }
      acl busy sc0_conn_cur gt 2
      http-request set-priority-class int(1) if busy
      use_backend %[var(txn.detour)] if { var(txn.detour) -m found }
      server program 127.0.0.1:"${PROGRAM_PORT}" maxconn "${REQUESTS}"
      .if defined(RESERVE)
      server reserve 127.0.0.1:"${PROGRAM_PORT}" maxconn 1 weight 0
      # A short queue, because under an even load the other slots serve more.
      use-server reserve if METH_GET !busy { srv_conn(program) ge "${REQUESTS}" } { srv_queue(reserve) lt 4 }
      .endif
  proxy.lua: |
    -- A filter that stores a request in a temporary file until its body is complete, and then sends it on to the queue.
    -- Only HAProxy connects here. It has validated the request, writes it in canonical form, and sends one per connection.
    -- HAProxy blocks while Lua accesses a file, which is short because the file is in the page cache.
    --
    -- A service with core.tcp() would be simpler, but in HAProxy 3.0.11 such a socket stalls once its buffer was full.

    local MiB = 1024 * 1024
    -- The bodies are stored before the API authenticates their clients, who must not be able to fill the node's disk.
    local MAX_REQUEST = 128 * MiB
    local MAX_STORED = 1024 * MiB
    -- A request up to this size is accepted even if large ones have used up MAX_STORED.
    local SMALL_REQUEST = MiB
    -- Less than tune.bufsize.
    local PIECE = 60 * 1024
    -- Milliseconds.
    local HOUR = 3600 * 1000

    local function response(status, text, headers)
      return ("HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n%s\r\n%s"):format(status, #text, headers, text)
    end

    local TOO_LARGE = response("413 Content Too Large", "The request is larger than 128 MiB.\n", "")
    local FULL = response("503 Service Unavailable", "Too many large requests are arriving.\n", "Retry-After: 10\r\n")

    local stored = 0

    local Spool = { id = "spool" }
    Spool.__index = Spool

    function Spool.new()
      -- `expected` is the number of bytes before the next line, or before the end of a body with a Content-Length.
      return setmetatable({ file = assert(io.tmpfile()), size = 0, part = "headers", line = "", expected = 0, delay = 1 }, Spool)
    end

    function Spool:release()
      if self.file then
        self.file:close()
        self.file = nil
        stored = stored - self.size
      end
    end

    -- For a stream that ends without end_analyze.
    Spool.__gc = Spool.release

    function Spool:is_complete()
      return self.part == "last" and self.expected == 0
    end

    function Spool:parse_line(line)
      if self.part == "chunk" then
        local size = tonumber(line:match("^%x+"), 16)
        if size == 0 then self.part = "trailers" else self.expected = size + #"\r\n" end
      elseif line ~= "\r\n" then
        self.length = self.length or tonumber(line:match("^content%-length: (%d+)"))
      elseif self.part == "trailers" then
        self.part = "last"
      else
        self.part = self.length and "last" or "chunk"
        self.expected = self.length or 0
      end
    end

    -- Follows the framing, to find the end of the request.
    function Spool:parse(data)
      local position = 1
      while position <= #data do
        local last
        if self.expected > 0 then
          last = math.min(#data, position + self.expected - 1)
          self.expected = self.expected - (last - position + 1)
        else
          local newline = data:find("\n", position, true)
          last = newline or #data
          self.line = self.line .. data:sub(position, last)
          if newline then
            self:parse_line(self.line)
            self.line = ""
          end
        end
        position = last + 1
      end
    end

    -- Returns a response if the request is refused.
    function Spool:append(data)
      self:parse(data)
      if self.expected > MAX_REQUEST - self.size - #data then return TOO_LARGE end
      if self.size > SMALL_REQUEST and stored > MAX_STORED then return FULL end
      if not self.file:write(data) then return FULL end
      self.size = self.size + #data
      stored = stored + #data
      if self:is_complete() and not self.file:seek("set") then return FULL end
    end

    function Spool:receive(txn, channel)
      if channel:input() == 0 then return end
      local refusal = self.file and self:append(channel:data())
      channel:remove(0, channel:input())
      if refusal then
        self:release()
        txn.res:send(refusal)
      end
    end

    -- Returns the number of bytes to forward. HAProxy does not call a filter when the queue has taken them, so this polls.
    function Spool:replay(channel)
      -- The client has gone, or has had an early response.
      if not channel:may_recv() then
        self:release()
        return channel:input()
      end
      if channel:output() > 0 then
        self.delay = math.min(2 * self.delay, 100)
        return 0
      end
      local piece = self.file:read(PIECE)
      if not piece then
        self:release()
        return channel:input()
      end
      assert(channel:insert(piece, channel:input()) == #piece)
      self.delay = 1
      -- One byte stays, because HAProxy frees an empty buffer, and a filter cannot allocate one.
      return channel:input() - 1
    end

    function Spool:start_analyze(_, channel)
      if not channel:is_resp() then filter.register_data_filter(self, channel) end
    end

    function Spool:tcp_payload(txn, channel)
      if not self:is_complete() then self:receive(txn, channel) end
      local count = self:is_complete() and self.file and self:replay(channel) or 0
      -- Always a new time, because HAProxy spins on one that has passed.
      filter.wake_time(self:is_complete() and self.file and self.delay or HOUR)
      return count
    end

    function Spool:end_analyze(_, channel)
      if not channel:is_resp() then self:release() end
    end

    core.register_filter("spool", Spool, function(class) return class end)
  proxy.sh: |
    #!/bin/sh
    # Runs HAProxy, and reloads it when its certificate changes, which keeps its connections open.
    # https://docs.haproxy.org/3.0/management.html#4
    set -eu

    certificate() { cksum </etc/certificate/tls.crt; }

    known=$(certificate)
    # Not with exec: the loop below would be a child of HAProxy's master, which exits only after all of its children.
    haproxy -W -db -f /programs/proxy.cfg &
    haproxy=$!

    while sleep 60; do
      found=$(certificate)
      if [ "$found" != "$known" ]; then
        known=$found
        kill -USR2 "$haproxy"
      fi
    done &

    trap 'interrupted=true; kill -USR1 "$haproxy" || true' USR1
    trap 'interrupted=true; kill -TERM "$haproxy" || true' TERM
    # A trapped signal ends wait, too.
    interrupted=true
    while "$interrupted"; do
      interrupted=false status=0
      wait "$haproxy" || status=$?
    done
    exit "$status"
  wsgi_loader.py: |
    """Loads an API under uWSGI, and gives it chunked request bodies as if they had a Content-Length.

    uWSGI passes an empty body for `Transfer-Encoding: chunked`. Decoding the stream is not enough: many APIs, such as Nova's,
    Heat's and those built on WSME, ignore a body without CONTENT_LENGTH, so the body is read to its end first.

    Usage: uwsgi --wsgi-file=wsgi_loader.py --set=application=APPLICATION
           APPLICATION is MODULE:FUNCTION (a factory), MODULE:VARIABLE= (the application) or config:FILE (a paste pipeline)
           --set=load-policies=MODULE:FUNCTION is called before the first request
           --set=reads-chunks=true is for an application that streams chunked binary uploads from uWSGI itself
    """

    import importlib
    import os
    import sys
    import tempfile
    from collections.abc import Callable, Iterable, Iterator
    from typing import IO, Any

    import uwsgi

    # Not through PYTHONPATH, which a site's image or patch may set.
    sys.path.insert(0, os.path.dirname(__file__))

    import auth_middleware  # noqa: F401

    Environ = dict[str, Any]
    Application = Callable[[Environ, Callable[..., Any]], Iterable[bytes]]

    # Bytes. A larger body is spooled to /tmp.
    IN_MEMORY = 1 << 20
    # Bytes. The body is stored before the API authenticates the client, who must not be able to fill the node's disk.
    MAX_BODY = 1 << 30


    def load(name: str) -> Application:
        if name.startswith("config:"):
            from paste.deploy import loadapp

            return loadapp(name)
        module, attribute = name.removesuffix("=").split(":")
        found = getattr(importlib.import_module(module), attribute)
        return found if name.endswith("=") else found()


    def receive(body: IO[bytes]) -> str | None:
        """Writes the request body to `body`. Returns the HTTP status of a failure."""
        while body.tell() <= MAX_BODY:
            try:
                chunk = uwsgi.chunked_read()
            except OSError:
                return "400 Bad Request"
            if not chunk:
                return None
            body.write(chunk)
        return "413 Content Too Large"


    def serve_chunked(api: Application, environ: Environ, start_response: Callable[..., Any]) -> Iterator[bytes]:
        with tempfile.SpooledTemporaryFile(IN_MEMORY) as body:
            if failure := receive(body):
                start_response(failure, [("Content-Type", "text/plain")])
                yield b"The chunked request body is incomplete or too large.\n"
                return
            del environ["HTTP_TRANSFER_ENCODING"]
            environ.update({"CONTENT_LENGTH": str(body.tell()), "wsgi.input": body})
            body.seek(0)
            response = api(environ, start_response)
            try:
                yield from response
            finally:
                if hasattr(response, "close"):
                    response.close()


    def with_content_length(api: Application) -> Application:
        def serve(environ: Environ, start_response: Callable[..., Any]) -> Iterable[bytes]:
            is_streamed = "reads-chunks" in uwsgi.opt and environ.get("CONTENT_TYPE", "").startswith("application/octet-stream")
            if environ.get("HTTP_TRANSFER_ENCODING", "").lower() == "chunked" and not is_streamed:
                return serve_chunked(api, environ, start_response)
            return api(environ, start_response)

        return serve


    application = with_content_length(load(uwsgi.opt["application"].decode()))
    if "load-policies" in uwsgi.opt:
        load(uwsgi.opt["load-policies"].decode())
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-metadata-programs-8a040253e433
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-mount-cbe540bb3ab2
apiVersion: v1
data:
  mount: |
    #!/bin/sh
    # Stands for mount(8) in nova-compute, which takes Cinder's backends of type files for shares of an NFS server: what it calls
    # NAME:/volumes is a volume of the pod, at /volumes/NAME. Shares of real servers are mounted by the node, whose folder the pod
    # has, where the image has no program for it. All else is mount's own work.
    share='' folder=''
    for word; do
      share=$folder
      folder=$word
    done
    volume=/volumes/${share%%:*}
    if [ "$share" = "${share%%:*}:/volumes" ] && [ -d "$volume" ]; then exec /bin/mount --bind "$volume" "$folder"; fi
    case " $* " in
      *" -t nfs "*) [ -x /sbin/mount.nfs ] || exec nsenter --target 1 --mount -- mount "$@" ;;
    esac
    exec /bin/mount "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-mount-cbe540bb3ab2
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-node-certificates-programs-fd84c98f4acf
apiVersion: v1
data:
  certificates.py: |
    """Fills a Secret with certificates for pods that know each other by their names in the DNS: a-b-c-d.NAMESPACE.pod.CLUSTER_DOMAIN.

    For each NAME it makes NAME.key, NAME.crt, which is that of every pod of the namespace, and NAME-ca.crt, the certificate of the
    authority that has signed it. Nobody keeps that one's key. Existing ones are kept unless they are for another domain.

    Usage: certificates.py SECRET NAME...
    """

    import os
    import pathlib
    import ssl
    import subprocess
    import sys
    import tempfile

    import keys
    import kubernetes_api

    REQUEST = """
    [req]
    distinguished_name = name
    [name]
    [authority]
    basicConstraints = critical, CA:TRUE
    [pod]
    basicConstraints = critical, CA:FALSE
    subjectAltName = DNS:{pods}
    """


    def make(name: str, pods: str) -> dict[str, bytes]:
        with tempfile.TemporaryDirectory() as folder:
            files = pathlib.Path(folder)
            (files / "request").write_text(REQUEST.format(pods=pods))

            def certify(what: str, *signed: str) -> None:
                command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -config request"
                about = ["-extensions", what, "-subj", f"/CN=nova {name} {what}", "-keyout", f"{what}.key", "-out", f"{what}.crt"]
                subprocess.run([*command.split(), *about, *signed], cwd=folder, check=True)

            certify("authority")
            certify("pod", "-CA", "authority.crt", "-CAkey", "authority.key")
            return {
                f"{name}.key": (files / "pod.key").read_bytes(),
                f"{name}.crt": (files / "pod.crt").read_bytes(),
                f"{name}-ca.crt": (files / "authority.crt").read_bytes(),
            }


    def for_other_domain(certificate: bytes, pods: str) -> bool:
        """True only of a certificate that this script made; one that an operator put there is kept."""
        der = ssl.PEM_cert_to_DER_cert(certificate.decode()) if certificate.startswith(b"-----BEGIN CERT") else b""
        return b" authority" in der and b".pod." in der and pods.encode() not in der


    def main(secret: str, *names: str) -> None:
        found, data = keys.read(secret)
        pods = f"*.{kubernetes_api.read('namespace')}.pod.{os.environ.get('CLUSTER_DOMAIN', 'cluster.local')}"
        missing = [name for name in names if f"{name}.key" not in data or for_other_domain(data[f"{name}.crt"], pods)]
        for name in missing:
            data |= make(name, pods)
        if missing:
            keys.call(secret, keys.patch_of(found, data))
        print(f"{secret}: created {', '.join(missing) or 'nothing, all exist'}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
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
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates-programs-fd84c98f4acf
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-novncproxy-programs-307c49faee9e
apiVersion: v1
data:
  no-clients.sh: |
    #!/bin/sh
    # Waits until no client is connected to the port that is given, first for as long as new ones may still come.
    set -eu
    sleep 5
    # Local port in hexadecimal, and 01 for a connection that is established:
    # https://www.kernel.org/doc/html/latest/networking/proc_net_tcp.html
    established="^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F]+:[0-9A-F]+ 01 "
    while grep -Eqs "$established" /proc/net/tcp /proc/net/tcp6; do sleep 1; done
  proxy.cfg: |
    # Requests wait here until the program has room for them: in the program each would hold a thread, and connections to the
    # database that another one needs to finish. PORT, PROGRAM_PORT and REQUESTS are those of the workload; TLS is empty where
    # it speaks none. DIRECT is defined where clients connect to a NodePort, with no gateway in between.
    #
    # A request joins the queue only when its body is complete, so that a slow client holds neither a slot nor a thread. A body
    # that does not fit into a buffer takes a detour through proxy.lua. UPLOADS is the condition for requests that are streamed
    # instead; at most UPLOAD_REQUESTS of them are in the queue or in the API.
    #
    # A caller with more than two open requests is busy, and waits behind all others. Where RESERVE is defined, the program has one
    # more slot than REQUESTS, which only the reads of other callers get.

    global
      nbthread 1
      # HAProxy allows two file descriptors for each, and a spooled request takes up to seven.
      maxconn 6000
      lua-load /programs/proxy.lua
      log stdout format raw daemon notice
      # Room for a token and many roles in the headers, as uwsgi has.
      tune.bufsize 66560
      # The key of tls.crt is in tls.key.
      ssl-load-extra-del-ext
      # Uploads that have begun are finished.
      hard-stop-after 1h

    # Before the defaults, which are for HTTP.
    listen spooler
      mode tcp
      bind "abns@spool-${PORT}"
      timeout connect 5s
      timeout client 10m
      timeout server 10m
      timeout server-fin 1s
      log global
      filter lua.spool
      server queue "abns@queue-${PORT}"

    defaults
      mode http
      log global
      # A pod that ends would close connections just as clients send the next request on them.
      option httpclose
      option forwardfor if-none
      # HTTP/2 has bodies with neither Content-Length nor Transfer-Encoding, and any number of requests per connection.
      option disable-h2-upgrade
      # A request whose client has given up leaves the queue.
      option abortonclose
      # Also the time that proxy.lua has to receive a body, during which the queue waits for its headers.
      timeout http-request 10m
      timeout connect 5s
      # Long, because most clients retry no status by default: docs/reference/overload.md.
      timeout queue 240s
      http-error status 503 content-type text/plain string "There are more requests than can be answered. Please try again.\n" hdr Retry-After 10
      # The program itself ends what hangs. An upload is read for as long as it takes, and then stored.
      timeout client 1h
      timeout server 1h

    backend spool
      server spooler "abns@spool-${PORT}"

    backend uploads
      http-request set-header X-Streamed-Upload true
      server queue "abns@queue-${PORT}" maxconn "${UPLOAD_REQUESTS-1}"

    listen api
      # Room for 1,000 slow clients beside a full queue.
      bind :"${PORT}" maxconn 1500 no-alpn "${TLS[*]}"
      # Spooled requests and uploads return here.
      bind "abns@queue-${PORT}" name queue
      acl returned so_name -m str queue
      # The program writes links as its clients come: to it, all come without TLS.
      http-request set-header X-Forwarded-Proto https if { ssl_fc } !{ req.hdr(X-Forwarded-Proto) -m found }
      .if defined(DIRECT)
      # Only the gateway vets these headers. uWSGI treats - and _ in header names alike.
      http-request del-header ^(forwarded|x[-_]forwarded[-_]for)$ -m reg if !returned
      .endif
      .if defined(UPLOADS)
      http-request set-var(txn.detour) str(uploads) if !returned "${UPLOADS[*]}"
      .endif
      acl routed so_name -m str queue
      acl routed var(txn.detour) -m found
      http-request set-var(txn.detour) str(spool) if !routed { req.hdr(Transfer-Encoding) -m found }
      # This also ends when the buffer is full.
      http-request wait-for-body time 10m if !routed
      http-request set-var(txn.received) req.body_len if !routed
      http-request set-var(txn.detour) str(spool) if !routed { req.hdr_val(Content-Length),sub(txn.received) gt 0 }
      # Overload is 429, the only status that gophercloud retries, except for the clients that retry only 503.
      http-request set-var(txn.retries_503) bool(true) if { req.fhdr(User-Agent) -m sub keystoneauth1 python-ironicclient }
      http-request set-var(txn.shed) bool(true) if { be_conn(api) ge 500 }
      http-request deny deny_status 503 if { var(txn.shed) -m found }
      acl overloaded var(txn.shed) -m found
      # sQ: timed out in the queue. https://docs.haproxy.org/3.0/configuration.html#8.5
      acl overloaded txn.sess_term_state -m str sQ
      http-after-response set-status 429 if overloaded !{ var(txn.retries_503) -m found }
      # A caller is a token or, without one, an address. A set-var rule does nothing if its header is absent.
      stick-table type integer size 2k expire 1m store conn_cur
      http-request set-var(txn.caller) src,crc32
      http-request set-var(txn.caller) req.hdr(X-Forwarded-For),crc32
      http-request set-var(txn.caller) req.hdr(X-Auth-Token),crc32
      http-request track-sc0 var(txn.caller) if !{ var(txn.detour) -m found }
      acl busy sc0_conn_cur gt 2
      http-request set-priority-class int(1) if busy
      use_backend %[var(txn.detour)] if { var(txn.detour) -m found }
      server program 127.0.0.1:"${PROGRAM_PORT}" maxconn "${REQUESTS}"
      .if defined(RESERVE)
      server reserve 127.0.0.1:"${PROGRAM_PORT}" maxconn 1 weight 0
      # A short queue, because under an even load the other slots serve more.
      use-server reserve if METH_GET !busy { srv_conn(program) ge "${REQUESTS}" } { srv_queue(reserve) lt 4 }
      .endif
  proxy.lua: |
    -- A filter that stores a request in a temporary file until its body is complete, and then sends it on to the queue.
    -- Only HAProxy connects here. It has validated the request, writes it in canonical form, and sends one per connection.
    -- HAProxy blocks while Lua accesses a file, which is short because the file is in the page cache.
    --
    -- A service with core.tcp() would be simpler, but in HAProxy 3.0.11 such a socket stalls once its buffer was full.

    local MiB = 1024 * 1024
    -- The bodies are stored before the API authenticates their clients, who must not be able to fill the node's disk.
    local MAX_REQUEST = 128 * MiB
    local MAX_STORED = 1024 * MiB
    -- A request up to this size is accepted even if large ones have used up MAX_STORED.
    local SMALL_REQUEST = MiB
    -- Less than tune.bufsize.
    local PIECE = 60 * 1024
    -- Milliseconds.
    local HOUR = 3600 * 1000

    local function response(status, text, headers)
      return ("HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n%s\r\n%s"):format(status, #text, headers, text)
    end

    local TOO_LARGE = response("413 Content Too Large", "The request is larger than 128 MiB.\n", "")
    local FULL = response("503 Service Unavailable", "Too many large requests are arriving.\n", "Retry-After: 10\r\n")

    local stored = 0

    local Spool = { id = "spool" }
    Spool.__index = Spool

    function Spool.new()
      -- `expected` is the number of bytes before the next line, or before the end of a body with a Content-Length.
      return setmetatable({ file = assert(io.tmpfile()), size = 0, part = "headers", line = "", expected = 0, delay = 1 }, Spool)
    end

    function Spool:release()
      if self.file then
        self.file:close()
        self.file = nil
        stored = stored - self.size
      end
    end

    -- For a stream that ends without end_analyze.
    Spool.__gc = Spool.release

    function Spool:is_complete()
      return self.part == "last" and self.expected == 0
    end

    function Spool:parse_line(line)
      if self.part == "chunk" then
        local size = tonumber(line:match("^%x+"), 16)
        if size == 0 then self.part = "trailers" else self.expected = size + #"\r\n" end
      elseif line ~= "\r\n" then
        self.length = self.length or tonumber(line:match("^content%-length: (%d+)"))
      elseif self.part == "trailers" then
        self.part = "last"
      else
        self.part = self.length and "last" or "chunk"
        self.expected = self.length or 0
      end
    end

    -- Follows the framing, to find the end of the request.
    function Spool:parse(data)
      local position = 1
      while position <= #data do
        local last
        if self.expected > 0 then
          last = math.min(#data, position + self.expected - 1)
          self.expected = self.expected - (last - position + 1)
        else
          local newline = data:find("\n", position, true)
          last = newline or #data
          self.line = self.line .. data:sub(position, last)
          if newline then
            self:parse_line(self.line)
            self.line = ""
          end
        end
        position = last + 1
      end
    end

    -- Returns a response if the request is refused.
    function Spool:append(data)
      self:parse(data)
      if self.expected > MAX_REQUEST - self.size - #data then return TOO_LARGE end
      if self.size > SMALL_REQUEST and stored > MAX_STORED then return FULL end
      if not self.file:write(data) then return FULL end
      self.size = self.size + #data
      stored = stored + #data
      if self:is_complete() and not self.file:seek("set") then return FULL end
    end

    function Spool:receive(txn, channel)
      if channel:input() == 0 then return end
      local refusal = self.file and self:append(channel:data())
      channel:remove(0, channel:input())
      if refusal then
        self:release()
        txn.res:send(refusal)
      end
    end

    -- Returns the number of bytes to forward. HAProxy does not call a filter when the queue has taken them, so this polls.
    function Spool:replay(channel)
      -- The client has gone, or has had an early response.
      if not channel:may_recv() then
        self:release()
        return channel:input()
      end
      if channel:output() > 0 then
        self.delay = math.min(2 * self.delay, 100)
        return 0
      end
      local piece = self.file:read(PIECE)
      if not piece then
        self:release()
        return channel:input()
      end
      assert(channel:insert(piece, channel:input()) == #piece)
      self.delay = 1
      -- One byte stays, because HAProxy frees an empty buffer, and a filter cannot allocate one.
      return channel:input() - 1
    end

    function Spool:start_analyze(_, channel)
      if not channel:is_resp() then filter.register_data_filter(self, channel) end
    end

    function Spool:tcp_payload(txn, channel)
      if not self:is_complete() then self:receive(txn, channel) end
      local count = self:is_complete() and self.file and self:replay(channel) or 0
      -- Always a new time, because HAProxy spins on one that has passed.
      filter.wake_time(self:is_complete() and self.file and self.delay or HOUR)
      return count
    end

    function Spool:end_analyze(_, channel)
      if not channel:is_resp() then self:release() end
    end

    core.register_filter("spool", Spool, function(class) return class end)
  proxy.sh: |
    #!/bin/sh
    # Runs HAProxy, and reloads it when its certificate changes, which keeps its connections open.
    # https://docs.haproxy.org/3.0/management.html#4
    set -eu

    certificate() { cksum </etc/certificate/tls.crt; }

    known=$(certificate)
    # Not with exec: the loop below would be a child of HAProxy's master, which exits only after all of its children.
    haproxy -W -db -f /programs/proxy.cfg &
    haproxy=$!

    while sleep 60; do
      found=$(certificate)
      if [ "$found" != "$known" ]; then
        known=$found
        kill -USR2 "$haproxy"
      fi
    done &

    trap 'interrupted=true; kill -USR1 "$haproxy" || true' USR1
    trap 'interrupted=true; kill -TERM "$haproxy" || true' TERM
    # A trapped signal ends wait, too.
    interrupted=true
    while "$interrupted"; do
      interrupted=false status=0
      wait "$haproxy" || status=$?
    done
    exit "$status"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-novncproxy-programs-307c49faee9e
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-policy-yaml-a649f1fc721c
apiVersion: v1
data:
  policy.yaml: |
    os_compute_api:os-keypairs:create: rule:context_is_admin or (role:member and user_id:%(user_id)s)
    os_compute_api:os-keypairs:delete: rule:context_is_admin or (role:member and user_id:%(user_id)s)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-policy-yaml-a649f1fc721c
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-register-programs-1df3849c8667
apiVersion: v1
data:
  administrator.py: |
    """The cloud as its administrator sees it, for the programs that prepare it."""

    import os
    import sys
    import time

    import keystoneauth1.exceptions
    import keystoneauth1.identity
    import keystoneauth1.session

    from identity import Identity


    def log(text):
        print(text, flush=True)


    def connect():
        """Keystone's API as user admin; waits for a Keystone that does not answer yet."""
        url = os.environ["AUTH_URL"]
        auth = keystoneauth1.identity.v3.Password(
            auth_url=url,
            username="admin",
            password=os.environ["ADMIN_PASSWORD"],
            project_name="admin",
            user_domain_name="Default",
            project_domain_name="Default",
        )
        session = keystoneauth1.session.Session(auth=auth)
        for _ in range(30):
            try:
                session.get_token()
                return Identity(session, url)
            except keystoneauth1.exceptions.Unauthorized as error:
                remedy = "set admin's password to the one in its Secret"
                sys.exit(f"Keystone refuses user admin: {error}\n  fix: {remedy}")
            except keystoneauth1.exceptions.ClientException as error:
                log(f"waiting for Keystone: {error}")
                time.sleep(5)
        sys.exit("Keystone did not respond")
  identity.py: |
    """Keystone's API for the programs that prepare the cloud.

    By keystoneauth1, which the images of all services have; openstacksdk is in some only.
    """

    from typing import Any

    import keystoneauth1.adapter
    import keystoneauth1.exceptions
    import keystoneauth1.session

    # As Keystone tells it: {"id": ..., "name": ...}
    Entity = dict[str, Any]


    class Identity:
        def __init__(self, session: keystoneauth1.session.Session, url: str) -> None:
            self.session = session
            # A pod of Keystone's that is just replaced is no reason to fail.
            self._api = keystoneauth1.adapter.Adapter(
                session, endpoint_override=url, connect_retries=5, status_code_retries=5
            )

        def list(self, kind: str, **wanted: str) -> list[Entity]:
            """All users, services or the like that have these values."""
            return self._api.get(f"/{kind}s", params=wanted).json()[f"{kind}s"]

        def find(self, kind: str, name: str, **wanted: str) -> Entity | None:
            """The one of this name. Keystone makes no difference between capitals and small letters."""
            return next(iter(self.list(kind, name=name, **wanted)), None)

        def create(self, kind: str, **values: Any) -> Entity:
            return self._api.post(f"/{kind}s", json={kind: values}).json()[kind]

        def update(self, kind: str, one: Entity, **values: Any) -> None:
            self.patch(f"/{kind}s/{one['id']}", {kind: values})

        def delete(self, kind: str, one: Entity) -> None:
            self.remove(f"/{kind}s/{one['id']}")

        def remove(self, path: str) -> None:
            self._api.delete(path)

        def get(self, path: str) -> Any:
            """What is there, or None."""
            try:
                return self._api.get(path).json()
            except keystoneauth1.exceptions.NotFound:
                return None

        def put(self, path: str, content: Any = None) -> None:
            self._api.put(path, json=content)

        def patch(self, path: str, content: Any) -> None:
            self._api.patch(path, json=content)
  register.py: |
    """Makes sure that a service is in Keystone: users, roles, catalogue entries.

    What is as it should be stays untouched. A password above all: setting it again would revoke every token of the
    service that runs.

    Usage: register.py FILE, see registration.ts; AUTH_URL, ADMIN_PASSWORD and the users' passwords in the environment.
    """

    import contextlib
    import json
    import os
    import sys

    import keystoneauth1.exceptions
    import keystoneauth1.identity
    import keystoneauth1.session

    from administrator import connect, log
    from identity import Identity


    def password_works(user, scope, password):
        auth = keystoneauth1.identity.v3.Password(
            auth_url=os.environ["AUTH_URL"], user_id=user["id"], password=password, **scope
        )
        try:
            keystoneauth1.session.Session(auth=auth).get_token()
            return True
        except keystoneauth1.exceptions.Unauthorized:
            return False


    def ensure(identity, kind, name, new=None, **home):
        """The one of this name at home there, or else a new one; another service's program may make the same meanwhile."""
        found = identity.find(kind, name, **home)
        if found:
            return found
        try:
            made = identity.create(kind, name=name, **home, **(new or {}))
        except keystoneauth1.exceptions.Conflict:
            return identity.find(kind, name, **home)
        log(f"created {kind} {name}")
        return made


    def assign(identity, place, user, role):
        """Gives a user a role; one that it has already changes nothing."""
        identity.put(f"{place}/users/{user['id']}/roles/{ensure(identity, 'role', role)['id']}")


    def revoke(identity: Identity, place: str, user: dict, role: str) -> None:
        """Removes a direct assignment. One through a group stays."""
        with contextlib.suppress(keystoneauth1.exceptions.NotFound):
            identity.remove(f"{place}/users/{user['id']}/roles/{ensure(identity, 'role', role)['id']}")
            log(f"revoked role {role} from user {user['name']}")


    def ensure_options(identity, user, options):
        """A user that works, and is exempt from rules that would lock it out; one that is locked out is let in again."""
        if not user["enabled"] or not options.items() <= user["options"].items():
            identity.update("user", user, enabled=True, options=options)
            log(f"exempted user {user['name']} from the password rules")


    def ensure_user(identity, services, options, wanted):
        """A user, with its roles and a password that works."""
        if "domain" in wanted:
            domain = ensure(identity, "domain", wanted["domain"])
            scope = dict(domain_id=domain["id"])
            place = f"/domains/{domain['id']}"
            home = {}
        else:
            domain = services
            project = ensure(identity, "project", wanted["project"], domain_id=domain["id"])
            scope = dict(project_id=project["id"])
            place = f"/projects/{project['id']}"
            home = dict(default_project_id=project["id"])
        password = os.environ[wanted["password"]]
        name = wanted["name"]
        user = ensure(identity, "user", name, dict(password=password, **home), domain_id=domain["id"])
        for role in wanted["roles"]:
            assign(identity, place, user, role)
        for role in wanted.get("revoked_roles", []):
            revoke(identity, place, user, role)
        for role in wanted.get("system_roles", []):
            assign(identity, "/system", user, role)
        # Before the password is tried, which may have expired, and before it is set, which would make it expire.
        ensure_options(identity, user, options)
        if not password_works(user, scope, password):
            identity.update("user", user, password=password)
            log(f"set the password of user {name}")


    def retire_duplicate(identity: Identity, region: str, service: dict) -> None:
        """Deleting a service deletes its endpoints in all regions, so one that serves another region stays."""
        endpoints = identity.list("endpoint", service_id=service["id"])
        own = [endpoint for endpoint in endpoints if endpoint["region_id"] == region]
        if own == endpoints:
            identity.delete("service", service)
            log(f"deleted service {service['name']} {service['id']}, a duplicate")
            return
        for endpoint in own:
            identity.delete("endpoint", endpoint)
            log(f"deleted endpoint {service['type']} {endpoint['interface']} {endpoint['url']}, a duplicate")


    def ensure_service(identity, region, wanted):
        """A catalogue entry with exactly the endpoints wanted in this region."""
        known = identity.list("service", type=wanted["type"], name=wanted["name"])
        if len(known) > 1:
            # Unified limits refer to the entry that has this region's endpoints.
            known.sort(key=lambda one: not identity.list("endpoint", service_id=one["id"], region_id=region))
        if known:
            service = known[0]
        else:
            fields = {key: wanted[key] for key in ("type", "name", "description") if key in wanted}
            service = identity.create("service", **fields)
            log(f"created service {wanted['name']}")
        for surplus in known[1:]:
            retire_duplicate(identity, region, surplus)
        for interface, url in wanted["endpoints"].items():
            place = dict(service_id=service["id"], interface=interface, region_id=region)
            found = identity.list("endpoint", **place)
            if not found:
                identity.create("endpoint", url=url, **place)
                log(f"created endpoint {wanted['type']} {interface} {url}")
            elif found[0]["url"] != url:
                identity.update("endpoint", found[0], url=url)
                log(f"changed endpoint {wanted['type']} {interface} to {url}")
            for surplus in found[1:]:
                identity.delete("endpoint", surplus)
                log(f"deleted endpoint {wanted['type']} {interface} {surplus['url']}")
        return service


    def main(file):
        with open(file) as opened:
            wanted = json.load(opened)
        identity = connect()
        services = ensure(identity, "domain", wanted["domain"])
        for role in wanted["roles"]:
            ensure(identity, "role", role)
        for user in wanted["users"]:
            ensure_user(identity, services, wanted["user_options"], user)
        for service in wanted["services"]:
            made = ensure_service(identity, wanted["region"], service)
            if "limits" in service:
                # It is there for services that have limits.
                import limits

                limits.tell_endpoint(identity, wanted["region"], made, service["limits"])
        log("registered")


    if __name__ == "__main__":
        main(sys.argv[1])
  registration.json: |
    {
      "region": "RegionOne",
      "domain": "service",
      "roles": [],
      "user_options": {
        "ignore_change_password_upon_first_use": true,
        "ignore_password_expiry": true,
        "ignore_lockout_failure_attempts": true,
        "ignore_user_inactivity": true,
        "multi_factor_auth_enabled": false
      },
      "users": [
        {
          "name": "nova",
          "password": "NOVA_PASSWORD",
          "roles": [
            "admin",
            "service"
          ],
          "project": "service"
        }
      ],
      "services": [
        {
          "type": "compute",
          "name": "nova",
          "endpoints": {
            "public": "https://compute.cloud.example.org/v2.1",
            "internal": "https://nova-api.openstack.svc:8774/v2.1",
            "admin": "https://nova-api.openstack.svc:8774/v2.1"
          }
        }
      ]
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-register-programs-1df3849c8667
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-scale-down-guard-programs-9c2fe43d3a1a
apiVersion: v1
data:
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
  scale_down_guard.py: |
    """Annotates compute nodes so that the cluster autoscaler keeps them.

    The autoscaler ignores the pods of DaemonSets, so it takes a compute node for empty and deletes it with its instances' disks. This
    script never removes the annotation, because instances outlive a node's labels. `genestack node remove` does.

    Usage: scale_down_guard.py ANNOTATION LABEL_SELECTOR
    """

    import pathlib
    import signal
    import sys
    import time
    import urllib.parse

    import kubernetes_api

    # Seconds. By default, the autoscaler deletes a node that has been unneeded for 10 minutes.
    INTERVAL = 20


    def annotate(annotation: str, selector: str) -> None:
        # Version 0 lets the API server answer from its cache.
        query = urllib.parse.urlencode({"labelSelector": selector, "resourceVersion": 0})
        for node in kubernetes_api.call(f"/api/v1/nodes?{query}")["items"]:
            name = node["metadata"]["name"]
            if annotation not in node["metadata"].get("annotations", {}):
                kubernetes_api.call(f"/api/v1/nodes/{name}", {"metadata": {"annotations": {annotation: "true"}}})
                print(f"{name} is protected from the cluster autoscaler", flush=True)


    def main(annotation: str, selector: str) -> None:
        # The first process of a container ignores signals that it has no handler for.
        signal.signal(signal.SIGTERM, lambda *_: sys.exit())
        while True:
            pathlib.Path("/tmp/tried").touch()
            try:
                annotate(annotation, selector)
                pathlib.Path("/tmp/annotated").touch()
            except OSError as error:
                print(f"retrying in {INTERVAL} s: {error}", flush=True)
            time.sleep(INTERVAL)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scale-down-guard-programs-9c2fe43d3a1a
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-scheduler-conf-a9ac8b2416cd
apiVersion: v1
data:
  nova-scheduler.conf: |
    [scheduler]
    workers = 2
    discover_hosts_in_cells_interval = 60

    [filter_scheduler]
    enabled_filters = ComputeFilter,ComputeCapabilitiesFilter,ImagePropertiesFilter,ServerGroupAntiAffinityFilter,ServerGroupAffinityFilter,SameHostFilter,DifferentHostFilter,NUMATopologyFilter,PciPassthroughFilter
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scheduler-conf-a9ac8b2416cd
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-scp-a14437cee013
apiVersion: v1
data:
  scp: |
    #!/bin/sh
    # Stands for scp in nova-compute, which moves the files of servers with it.
    exec /var/lib/openstack/bin/python -IS /programs/server_files.py scp "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scp-a14437cee013
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-server-files-py-dd01711dea33
apiVersion: v1
data:
  server_files.py: |
    """Moves the files of servers between nodes, for nova-compute, which does it with ssh and scp.

    Nodes know each other by a certificate, and do nothing for each other but make, write, read and remove what lies in the folder of
    servers. Requests are those of WebDAV.

    Usage: server_files.py serve ADDRESS
           server_files.py ssh -o OPTION HOST touch|rm|rm -rf|mkdir -p PATH     as Nova's SshDriver calls it:
           server_files.py scp [-C] -r FROM TO                                  nova/virt/libvirt/volume/remotefs.py
    """

    import errno
    import http.client
    import http.server
    import os
    import pathlib
    import shutil
    import socket
    import ssl
    import sys
    import urllib.parse
    from collections.abc import Callable
    from typing import BinaryIO

    FOLDER = "/var/lib/nova/instances"
    IDENTITY = os.environ.get("LIBVIRT_IDENTITY", "/node-certificates/libvirt")
    # Beside that of libvirtd for TLS.
    PORT = 16515
    BLOCK = 2**20
    # Seconds without a sign of the other side.
    TIMEOUT = 60


    def trust(purpose: int) -> ssl.SSLContext:
        """Whoever has the nodes' own certificate is a node; which one it is does not matter."""
        tls = ssl.SSLContext(purpose)
        tls.check_hostname = False
        tls.verify_mode = ssl.CERT_REQUIRED
        tls.load_verify_locations(f"{IDENTITY}-ca.crt")
        tls.load_cert_chain(f"{IDENTITY}.crt", f"{IDENTITY}.key")
        return tls


    def copy(source: BinaryIO, target: BinaryIO, length: int) -> None:
        """Copies that many bytes; what is empty takes no room."""
        while length > 0:
            block = source.read(min(BLOCK, length))
            if not block:
                raise ConnectionError(errno.EPIPE, "the file ends early")
            length -= len(block)
            if block.count(0) == len(block):
                target.seek(len(block), os.SEEK_CUR)
            else:
                target.write(block)
        target.truncate()


    class Node(http.server.BaseHTTPRequestHandler):
        """What the other nodes may ask for."""

        def do_MKCOL(self) -> None:
            self.work(lambda path: path.mkdir(parents=True, exist_ok=True))

        def do_DELETE(self) -> None:
            self.work(lambda path: shutil.rmtree(path) if path.is_dir() else path.unlink())

        def do_PUT(self) -> None:
            def write(path: pathlib.Path) -> None:
                with path.open("wb") as file:
                    copy(self.rfile, file, int(self.headers["Content-Length"]))

            self.work(write)

        def do_GET(self) -> None:
            def read(path: pathlib.Path) -> None:
                with path.open("rb") as file:
                    self.answer(200, "OK", os.fstat(file.fileno()).st_size)
                    shutil.copyfileobj(file, self.wfile, BLOCK)

            self.work(read, answered=True)

        def work(self, action: Callable[[pathlib.Path], None], answered: bool = False) -> None:
            path = pathlib.Path(os.path.realpath(urllib.parse.unquote(self.path)))
            try:
                if pathlib.Path(os.path.realpath(FOLDER)) not in path.parents:
                    raise PermissionError(errno.EPERM, "not in the instances directory")
                action(path)
            except OSError as error:
                self.answer(500, error.strerror or str(error))
            else:
                if not answered:
                    self.answer(201, "Created")

        def answer(self, status: int, reason: str, length: int = 0) -> None:
            self.send_response(status, reason)
            self.send_header("Content-Length", str(length))
            self.end_headers()


    class Server(http.server.ThreadingHTTPServer):
        def __init__(self, address: str):
            self.address_family = socket.AF_INET6 if ":" in address else socket.AF_INET
            super().__init__((address, PORT), Node)
            self.tls = trust(ssl.PROTOCOL_TLS_SERVER)

        def finish_request(self, request: socket.socket, client_address: tuple) -> None:
            """In the connection's own thread: who does not speak keeps nobody else waiting."""
            request.settimeout(TIMEOUT)
            with self.tls.wrap_socket(request, server_side=True) as connection:
                super().finish_request(connection, client_address)


    def ask(host: str, method: str, path: str, body: BinaryIO | None = None) -> http.client.HTTPResponse:
        tls = trust(ssl.PROTOCOL_TLS_CLIENT)
        node = http.client.HTTPSConnection(host.strip("[]"), PORT, timeout=TIMEOUT, context=tls, blocksize=BLOCK)
        length = os.fstat(body.fileno()).st_size if body else 0
        node.request(method, urllib.parse.quote(path), body, {"Content-Length": str(length)})
        answer = node.getresponse()
        if answer.status >= 300:
            sys.exit(f"{host}: {method} {path}: {answer.reason}")
        return answer


    def ssh(_option: str, _value: str, host: str, *command: str) -> None:
        *program, path = command
        ask(host, {"touch": "PUT", "mkdir -p": "MKCOL", "rm": "DELETE", "rm -rf": "DELETE"}[" ".join(program)], path)


    def scp(*words: str) -> None:
        source, target = words[-2:]
        if source.startswith("/"):
            host, path = target.split(":/", 1)
            send(pathlib.Path(source), host, f"/{path}")
        else:
            host, path = source.split(":/", 1)
            fetch(host, f"/{path}", pathlib.Path(target))


    def send(source: pathlib.Path, host: str, target: str) -> None:
        """A file becomes the target; a folder, which Nova copies into one that is there, comes to lie in it."""
        if source.is_dir():
            folder = f"{target}/{source.name}"
            ask(host, "MKCOL", folder)
            for entry in source.iterdir():
                send(entry, host, folder if entry.is_dir() else f"{folder}/{entry.name}")
        else:
            with source.open("rb") as file:
                ask(host, "PUT", target, file)


    def fetch(host: str, source: str, target: pathlib.Path) -> None:
        """A file, which becomes the target, or comes to lie in it."""
        answer = ask(host, "GET", source)
        with (target / pathlib.Path(source).name if target.is_dir() else target).open("wb") as file:
            copy(answer, file, answer.length or 0)


    def main(action: str, *words: str) -> None:
        if action == "serve":
            Server(*words).serve_forever()
        else:
            {"ssh": ssh, "scp": scp}[action](*words)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-server-files-py-dd01711dea33
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-service-clean-programs-9cba104e0bce
apiVersion: v1
data:
  own_user.py: |
    """The cloud as a service's own user sees it, for Jobs of the service."""

    import keystoneauth1.adapter
    import keystoneauth1.loading
    import keystoneauth1.session
    from oslo_config import cfg

    # With whose options every service logs in.
    GROUP = "keystone_authtoken"


    def login(configuration: str) -> keystoneauth1.session.Session:
        """By its options in a configuration file and the environment."""
        conf = cfg.ConfigOpts()
        keystoneauth1.loading.register_auth_conf_options(conf, GROUP)
        keystoneauth1.loading.register_session_conf_options(conf, GROUP)
        conf(["--config-file", configuration])
        auth = keystoneauth1.loading.load_auth_from_conf_options(conf, GROUP)
        return keystoneauth1.loading.load_session_from_conf_options(conf, GROUP, auth=auth)


    def api(
        configuration: str, region: str, service_type: str, microversion: str | None = None
    ) -> keystoneauth1.adapter.Adapter:
        """The API of a service, by its address inside the cluster. A pod of it that is just replaced is no reason to fail."""
        return keystoneauth1.adapter.Adapter(
            login(configuration),
            service_type=service_type,
            interface="internal",
            region_name=region,
            default_microversion=microversion,
            connect_retries=5,
            status_code_retries=5,
        )
  service_clean.py: |
    """Takes services out of Nova's or Cinder's list whose pods are no more. They would be down for ever, and others would
    speak to all as to the oldest of them.

    Only those are looked at that are called as pods of this cloud are: nova-conductor-2, cinder-volume-NAME@NAME. A compute
    node that is down stays, for its servers are still there.

    Usage: service_clean.py CONFIGURATION REGION SERVICE_TYPE HOST...    (those that stay)
    """

    import os
    import re
    import subprocess
    import sys

    import own_user

    # The version of the API since which services have an id that is one of its own in all cells.
    MICROVERSIONS = {"compute": "2.53"}


    def is_pod(binary: str, host: str) -> bool:
        """Whether a service is one of this cloud's pods; a node may be called nova-compute-1 as well."""
        return binary != "nova-compute" and re.fullmatch(rf"{re.escape(binary)}-(\d+|(.+)@\2)", host) is not None


    def main(configuration: str, region: str, service_type: str, *stay: str) -> None:
        api = own_user.api(configuration, region, service_type, MICROVERSIONS.get(service_type))
        for service in api.get("/os-services").json()["services"]:
            binary, host = service["binary"], service["host"]
            if host in stay or service["state"] != "down" or not is_pod(binary, host):
                continue
            if service_type == "compute":
                api.delete(f"/os-services/{service['id']}")
            else:
                # Cinder's API does not offer it.
                manage = os.path.join(os.path.dirname(sys.executable), "cinder-manage")
                subprocess.run([manage, "service", "remove", binary, host], check=True)
            print(f"removed {binary} {host}", flush=True)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-service-clean-programs-9cba104e0bce
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-ssh-95ca6867b82d
apiVersion: v1
data:
  ssh: |
    #!/bin/sh
    # Stands for ssh in nova-compute, which moves the files of servers with it.
    exec /var/lib/openstack/bin/python -IS /programs/server_files.py ssh "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-ssh-95ca6867b82d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-sudo-4a378baf139c
apiVersion: v1
data:
  sudo: |
    #!/bin/sh
    # Stands for sudo in pods that have none, and whose processes may not become another user: services that run their helpers
    # as `sudo SERVICE-rootwrap FILE COMMAND` run COMMAND as who the pod is.
    shift 2
    exec "$@"
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-sudo-4a378baf139c
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap nova-chart/ConfigMap/openstack/nova-upgrade-check-programs-1647df25b1d1
apiVersion: v1
data:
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
  upgrade_check.py: |
    """Asks a new release whether the cloud is ready for it, before anything is migrated.

    upgrade_check.py RELEASE IMAGE DEPLOYMENT COMMAND...      DEPLOYMENT: the service's API, which says what runs

    OBSOLETE_CHECK may name a check whose failure is ignored.
    """

    import os
    import re
    import subprocess
    import sys
    import urllib.error

    import kubernetes_api

    # Exit statuses of oslo.upgradecheck. Above them, a check could not be made.
    WARNING = 1
    FAILURE = 2


    def running_image(deployment: str) -> str | None:
        path = f"/apis/apps/v1/namespaces/{kubernetes_api.read('namespace')}/deployments/{deployment}"
        try:
            return kubernetes_api.call(path)["spec"]["template"]["spec"]["containers"][0]["image"]
        except urllib.error.HTTPError as error:
            if error.code == 404:
                return None
            raise


    def is_upgrade(running: str | None, release: str, image: str) -> bool:
        """Checks must not stand in the way of an installation, a changed option or a rollback."""
        if running is None or running == image:
            return False
        named = re.search(r":(20\d\d\.[12])(?!\d)", running)
        return named is None or named[1] < release


    def passes(command: tuple[str, ...]) -> bool:
        result = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
        print(result.stdout, end="", flush=True)
        failed = re.findall(r"Check: (.*?) *\|\n\| Result: Failure", result.stdout)
        if result.returncode == FAILURE and failed == [os.environ.get("OBSOLETE_CHECK")]:
            print(f"The check {failed[0]} is obsolete, and is ignored.")
            return True
        # A program that cannot start has that status as well.
        return result.returncode == 0 or (result.returncode == WARNING and "Result: Warning" in result.stdout)


    def main(release: str, image: str, deployment: str, *command: str) -> None:
        if not is_upgrade(running_image(deployment), release, image):
            print("This is not an upgrade: nothing to check.")
        elif not passes(command):
            sys.exit(f"The cloud is not ready for {release}, and nothing was migrated; fix: resolve the failed checks above")


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-upgrade-check-programs-1647df25b1d1
  namespace: openstack
---
# kubernetes:core/v1:Service nova-chart/Service/openstack/nova-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8774
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: nova
    app.kubernetes.io/name: nova
  type: ClusterIP
---
# kubernetes:core/v1:Service nova-chart/Service/openstack/nova-metadata
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-metadata
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8775
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: nova
    app.kubernetes.io/name: nova
  type: ClusterIP
---
# kubernetes:core/v1:Service nova-chart/Service/openstack/nova-novncproxy
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: novncproxy
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-novncproxy
  namespace: openstack
spec:
  ports:
    - name: api
      port: 6080
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: novncproxy
    app.kubernetes.io/instance: nova
    app.kubernetes.io/name: nova
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount nova-chart/ServiceAccount/openstack/nova
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount nova-chart/ServiceAccount/openstack/nova-node-certificates
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: node-certificates
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount nova-chart/ServiceAccount/openstack/nova-scale-down-guard
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scale-down-guard
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount nova-chart/ServiceAccount/openstack/nova-upgrade-check
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-upgrade-check
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    - ports:
        - port: 3306
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 3307
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 5672
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 5671
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 11211
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 11212
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 11213
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 5000
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8774
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8775
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 6080
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 9292
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8778
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 9696
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8776
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 9311
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - endPort: 6399
          port: 5900
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8774
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-cache
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - api
                  - metadata
                  - conductor
                  - scheduler
                  - compute
                  - upgrade-check
                  - api-db-sync
                  - cells
                  - db-sync
                  - node-certificates
                  - online-migrations
                  - discover-hosts
                  - flavors
                  - archive
                  - service-clean
            matchLabels:
              app.kubernetes.io/name: nova
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-metadata
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-metadata
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8775
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: metadata
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-node-certificates-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: node-certificates
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates-kubernetes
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
      app.kubernetes.io/component: node-certificates
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-novncproxy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: novncproxy
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-novncproxy
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 6080
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: novncproxy
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-scale-down-guard-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scale-down-guard-kubernetes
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
      app.kubernetes.io/component: scale-down-guard
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy nova-chart/NetworkPolicy/openstack/nova-upgrade-check-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-upgrade-check-kubernetes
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
      app.kubernetes.io/component: upgrade-check
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  policyTypes:
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-conductor
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: conductor
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-conductor
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: conductor
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-jobs
  namespace: openstack
spec:
  minAvailable: 9
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - api-db-sync
          - cells
          - db-sync
          - discover-hosts
          - flavors
          - node-certificates
          - online-migrations
          - register
          - upgrade-check
    matchLabels:
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-metadata
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-metadata
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: metadata
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-novncproxy
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: novncproxy
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-novncproxy
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: novncproxy
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-scale-down-guard
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scale-down-guard
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: scale-down-guard
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget nova-chart/PodDisruptionBudget/openstack/nova-scheduler
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: scheduler
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-scheduler
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: scheduler
      app.kubernetes.io/instance: nova
      app.kubernetes.io/name: nova
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole nova-chart/ClusterRole/openstack-nova-scale-down-guard
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: openstack-nova-scale-down-guard
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - list
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding nova-chart/ClusterRoleBinding/openstack-nova-scale-down-guard
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: openstack-nova-scale-down-guard
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: openstack-nova-scale-down-guard
subjects:
  - kind: ServiceAccount
    name: nova-scale-down-guard
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:Role nova-chart/Role/openstack/nova-node-certificates
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: node-certificates
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - nova-node-certificates
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role nova-chart/Role/openstack/nova-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-upgrade-check
  namespace: openstack
rules:
  - apiGroups:
      - apps
    resourceNames:
      - nova-api
    resources:
      - deployments
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding nova-chart/RoleBinding/openstack/nova-node-certificates
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: node-certificates
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: nova-node-certificates
subjects:
  - kind: ServiceAccount
    name: nova-node-certificates
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding nova-chart/RoleBinding/openstack/nova-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-upgrade-check
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: nova-upgrade-check
subjects:
  - kind: ServiceAccount
    name: nova-upgrade-check
    namespace: openstack
---
# kubernetes:core/v1:Secret database-nova-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: nova-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-nova-database-nova
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: nova
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-nova-database-nova-api
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-api
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: nova_api
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-nova-database-nova-cell0
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-cell0
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: nova_cell0
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-nova-grant-nova-nova
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-nova
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: nova
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-nova-grant-nova-nova-api
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-nova-api
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova_api
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: nova
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-nova-grant-nova-nova-cell0
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-nova-cell0
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova_cell0
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: nova
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-nova-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: nova
  passwordSecretKeyRef:
    key: password
    name: nova-database
---
# random:index/randomPassword:RandomPassword database-nova-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
---
# kubernetes:core/v1:Secret queue-nova-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: nova-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-nova-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: nova
  vhost: nova
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-nova-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: nova
---
# kubernetes:rabbitmq.com/v1beta1:User queue-nova-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
spec:
  importCredentialsSecret:
    name: nova-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-nova-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: nova
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-nova-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
---
# kubernetes:admissionregistration.k8s.io/v1:ValidatingAdmissionPolicy nova-validatingadmissionpolicy
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: openstack-nova-scale-down-guard
  namespace: default
spec:
  matchConditions:
    - expression: request.userInfo.username == "system:serviceaccount:openstack:nova-scale-down-guard"
      name: scale-down-guard
  matchConstraints:
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - v1
        operations:
          - UPDATE
        resources:
          - nodes
  validations:
    - expression: object.?spec == oldObject.?spec
      message: this account may only add the annotation cluster-autoscaler.kubernetes.io/scale-down-disabled
    - expression: object.metadata.?labels == oldObject.metadata.?labels
      message: this account may only add the annotation cluster-autoscaler.kubernetes.io/scale-down-disabled
    - expression: object.metadata.?finalizers == oldObject.metadata.?finalizers
      message: this account may only add the annotation cluster-autoscaler.kubernetes.io/scale-down-disabled
    - expression: object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
      message: this account may only add the annotation cluster-autoscaler.kubernetes.io/scale-down-disabled
    - expression: variables.before.all(key, key in variables.after && variables.after[key] == variables.before[key])
      message: this account may only add the annotation cluster-autoscaler.kubernetes.io/scale-down-disabled
    - expression: variables.after.all(key, key in variables.before || key == "cluster-autoscaler.kubernetes.io/scale-down-disabled")
      message: this account may only add the annotation cluster-autoscaler.kubernetes.io/scale-down-disabled
  variables:
    - expression: oldObject.metadata.?annotations.orValue({})
      name: before
    - expression: object.metadata.?annotations.orValue({})
      name: after
---
# kubernetes:admissionregistration.k8s.io/v1:ValidatingAdmissionPolicyBinding nova-validatingadmissionpolicybinding
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: scale-down-guard
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: openstack-nova-scale-down-guard
  namespace: default
spec:
  policyName: openstack-nova-scale-down-guard
  validationActions:
    - Deny
---
# kubernetes:core/v1:Secret nova-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:core/v1:Secret nova-node-certificates
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: node-certificates
    app.kubernetes.io/instance: nova
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: nova
    app.kubernetes.io/part-of: genestack
  name: nova-node-certificates
  namespace: openstack
type: Opaque
---
# random:index/randomPassword:RandomPassword nova-keystone-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
