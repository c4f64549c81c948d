# kubernetes:apps/v1:DaemonSet neutron-chart/DaemonSet/openstack/neutron-metadata-agent
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app.kubernetes.io/component: metadata-agent
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-metadata-agent
  namespace: openstack
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: metadata-agent
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  template:
    metadata:
      annotations:
        genestack.io/secret-neutron-metadata: [unknown]
      labels:
        app.kubernetes.io/component: metadata-agent
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - /var/lib/openstack/bin/neutron-ovn-metadata-agent
            - --config-file=/etc/neutron/neutron_ovn_metadata_agent.ini
          env:
            - name: OS_OVN__OVN_SB_CONNECTION
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
            - name: OS_OVN__OVN_SB_PRIVATE_KEY
              value: /etc/ovn-tls/identity.pem
            - name: OS_OVN__OVN_SB_CERTIFICATE
              value: /etc/ovn-tls/identity.pem
            - name: OS_OVN__OVN_SB_CA_CERT
              value: /etc/ovn-tls/identity.pem
            - name: OS_DEFAULT__METADATA_PROXY_SHARED_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-metadata
            - name: OS_AGENT__ROOT_HELPER
              value: env
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - ovn-sb-0.openstack.svc
                - "6642"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: metadata-agent
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - ovn-sb-0.openstack.svc
                - "6642"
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
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - ovn-sb-0.openstack.svc
                - "6642"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/neutron
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /run/netns
              mountPropagation: Bidirectional
              name: namespaces
            - mountPath: /run/openvswitch
              name: openvswitch
            - mountPath: /etc/ovn-tls
              name: ovn
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/neutron
              name: state
      dnsPolicy: ClusterFirstWithHostNet
      enableServiceLinks: false
      hostNetwork: true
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
          type: Unconfined
      serviceAccountName: neutron
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: config
          projected:
            sources:
              - configMap:
                  name: neutron-ovn-metadata-agent-ini-0909bb88ad4d
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - hostPath:
            path: /run/netns
            type: DirectoryOrCreate
          name: namespaces
        - hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
          name: openvswitch
        - name: ovn
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: neutron-periodic-programs-a157ec1bdc2a
        - emptyDir: {}
          name: state
  updateStrategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 10%
    type: RollingUpdate
---
# kubernetes:apps/v1:Deployment neutron-chart/Deployment/openstack/neutron-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: neutron-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-neutron-database: [unknown]
        genestack.io/secret-neutron-keystone: [unknown]
        genestack.io/secret-neutron-queue: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - sh
            - -c
            - exec "$@" "--set=start-time=$(date +%s)"
            - sh
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:19696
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
            - --set=load-policies=neutron.policy:init
            - --set=application=neutron_api:from_factory
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_OSLO_POLICY__POLICY_FILE
              value: policy.yaml
            - name: OS_OVN__OVN_NB_CONNECTION
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OS_OVN__OVN_SB_CONNECTION
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
            - name: OS_NEUTRON_CONFIG_FILES
              value: neutron.conf;ml2_conf.ini
            - name: OS_DATABASE__SLAVE_CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3307/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__MYSQL_WSREP_SYNC_WAIT
              value: "1"
            - name: OS_DATABASE__SYNCHRONOUS_READER
              value: "false"
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - /var/lib/openstack/bin/python
                  - /programs/hash_ring.py
                  - sh
                  - /programs/no-clients.sh
                  - "9696"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 19696
              name: program
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /healthcheck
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
              path: /healthcheck
              port: program
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/neutron
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /etc/ovn-tls
              name: ovn
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/neutron
              name: state
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "9696"
            - name: PROGRAM_PORT
              value: "19696"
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
                  - sh /programs/no-clients.sh 9696; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 9696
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
      serviceAccountName: neutron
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
              app.kubernetes.io/instance: neutron
              app.kubernetes.io/name: neutron
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: neutron
              app.kubernetes.io/name: neutron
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
            secretName: neutron-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: neutron-conf-9e5930fe9e2d
              - configMap:
                  name: neutron-ml2-conf-ini-51e0546f8d09
              - configMap:
                  name: neutron-policy-yaml-41d6ca7b0758
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: ovn
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: neutron-api-programs-59e24aabc72e
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment neutron-chart/Deployment/openstack/neutron-maintenance
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: maintenance
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: neutron-maintenance
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: maintenance
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-neutron-database: [unknown]
        genestack.io/secret-neutron-keystone: [unknown]
        genestack.io/secret-neutron-queue: [unknown]
      labels:
        app.kubernetes.io/component: maintenance
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - /var/lib/openstack/bin/python
            - /programs/ovn_maintenance.py
            - /var/lib/openstack/bin/neutron-ovn-maintenance-worker
            - --config-file=/etc/neutron/neutron.conf
            - --config-file=/etc/neutron/ml2_conf.ini
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_OVN__OVN_NB_CONNECTION
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OS_OVN__OVN_SB_CONNECTION
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - ovn-nb-0.openstack.svc
                - "6641"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: maintenance
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - ovn-nb-0.openstack.svc
                - "6641"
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
                - ovn-nb-0.openstack.svc
                - "6641"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/neutron
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /etc/ovn-tls
              name: ovn
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/neutron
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
      serviceAccountName: neutron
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
              app.kubernetes.io/component: maintenance
              app.kubernetes.io/instance: neutron
              app.kubernetes.io/name: neutron
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: maintenance
              app.kubernetes.io/instance: neutron
              app.kubernetes.io/name: neutron
          matchLabelKeys:
            - pod-template-hash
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
                  name: neutron-conf-9e5930fe9e2d
              - configMap:
                  name: neutron-ml2-conf-ini-51e0546f8d09
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: ovn
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: neutron-maintenance-programs-b2fcd0caaf64
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment neutron-chart/Deployment/openstack/neutron-periodic
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: periodic
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: neutron-periodic
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: periodic
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-neutron-database: [unknown]
        genestack.io/secret-neutron-keystone: [unknown]
        genestack.io/secret-neutron-queue: [unknown]
      labels:
        app.kubernetes.io/component: periodic
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/ovn-addresses.sh
            - /var/lib/openstack/bin/neutron-periodic-workers
            - --config-file=/etc/neutron/neutron.conf
            - --config-file=/etc/neutron/ml2_conf.ini
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_OVN__OVN_NB_CONNECTION
              value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
            - name: OS_OVN__OVN_SB_CONNECTION
              value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - database-proxy.openstack.svc
                - "3306"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: periodic
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - database-proxy.openstack.svc
                - "3306"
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
                - database-proxy.openstack.svc
                - "3306"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/neutron
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /etc/ovn-tls
              name: ovn
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/neutron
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
      serviceAccountName: neutron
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
              app.kubernetes.io/component: periodic
              app.kubernetes.io/instance: neutron
              app.kubernetes.io/name: neutron
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: periodic
              app.kubernetes.io/instance: neutron
              app.kubernetes.io/name: neutron
          matchLabelKeys:
            - pod-template-hash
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
                  name: neutron-conf-9e5930fe9e2d
              - configMap:
                  name: neutron-ml2-conf-ini-51e0546f8d09
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: ovn
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: neutron-periodic-programs-a157ec1bdc2a
        - emptyDir: {}
          name: state
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler neutron-chart/HorizontalPodAutoscaler/openstack/neutron-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-api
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
    name: neutron-api
---
# kubernetes:batch/v1:CronJob neutron-chart/CronJob/openstack/neutron-ovn-repair
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: ovn-repair
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-ovn-repair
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
            app.kubernetes.io/component: ovn-repair
            app.kubernetes.io/instance: neutron
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: neutron
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - sh
                - /programs/ovn-addresses.sh
                - /var/lib/openstack/bin/python
                - /programs/ovn_repair.py
                - /etc/ovn-tls/identity.pem
                - /var/lib/openstack/bin/python
                - /programs/ovn_lock.py
                - /etc/ovn-tls/identity.pem
                - /var/lib/openstack/bin/python
                - /programs/ovn_drop_group.py
                - /etc/ovn-tls/identity.pem
                - /var/lib/openstack/bin/neutron-ovn-db-sync-util
                - --config-file=/etc/neutron/neutron.conf
                - --config-file=/etc/neutron/ml2_conf.ini
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_PLACEMENT__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_OVN__OVN_NB_CONNECTION
                  value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
                - name: OS_OVN__OVN_SB_CONNECTION
                  value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
                - name: OS_OVN__NEUTRON_SYNC_MODE
                  value: repair
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: ovn-repair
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
                - mountPath: /etc/neutron
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /etc/ovn-tls
                  name: ovn
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/neutron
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
                - ovn-nb-0.openstack.svc:6641,ovn-nb-1.openstack.svc:6641,ovn-nb-2.openstack.svc:6641
                - ovn-sb-0.openstack.svc:6642,ovn-sb-1.openstack.svc:6642,ovn-sb-2.openstack.svc:6642
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_PLACEMENT__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: neutron-keystone
                - name: OS_OVN__OVN_NB_CONNECTION
                  value: ssl:ovn-nb-0.openstack.svc:6641,ssl:ovn-nb-1.openstack.svc:6641,ssl:ovn-nb-2.openstack.svc:6641
                - name: OS_OVN__OVN_SB_CONNECTION
                  value: ssl:ovn-sb-0.openstack.svc:6642,ssl:ovn-sb-1.openstack.svc:6642,ssl:ovn-sb-2.openstack.svc:6642
                - name: OS_OVN__NEUTRON_SYNC_MODE
                  value: repair
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
                - mountPath: /etc/neutron
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /etc/ovn-tls
                  name: ovn
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/neutron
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
          serviceAccountName: neutron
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
                      name: neutron-conf-9e5930fe9e2d
                  - configMap:
                      name: neutron-ml2-conf-ini-51e0546f8d09
            - name: database-tls
              secret:
                defaultMode: 288
                secretName: database-ca-bundle
            - name: internal-tls
              secret:
                defaultMode: 288
                secretName: internal-client
            - name: ovn
              secret:
                defaultMode: 288
                secretName: ovn-tls
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: neutron-ovn-repair-programs-d66b1f02319c
            - emptyDir: {}
              name: state
  schedule: 2-59/5 * * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job neutron-chart/Job/openstack/neutron-db-sync-8a4057217d34
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-db-sync-8a4057217d34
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
        genestack.io/secret-neutron-database: [unknown]
        genestack.io/secret-neutron-keystone: [unknown]
        genestack.io/secret-neutron-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/neutron-db-manage
            - --config-file=/etc/neutron/neutron.conf
            - upgrade
            - heads
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
            - mountPath: /etc/neutron
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/neutron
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
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
            - mountPath: /etc/neutron
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/neutron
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
      serviceAccountName: neutron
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
                  name: neutron-job-config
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
# kubernetes:batch/v1:Job neutron-chart/Job/openstack/neutron-register-a3c2a107610e
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-register-a3c2a107610e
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
        genestack.io/secret-neutron-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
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
            - name: NEUTRON_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
            - name: NEUTRON_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
      serviceAccountName: neutron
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
                  name: neutron-register-programs-328fb35d0329
---
# kubernetes:batch/v1:Job neutron-chart/Job/openstack/neutron-upgrade-check-4224cf13c0f4
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-upgrade-check-4224cf13c0f4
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
        genestack.io/secret-neutron-database: [unknown]
        genestack.io/secret-neutron-keystone: [unknown]
        genestack.io/secret-neutron-queue: [unknown]
      labels:
        app.kubernetes.io/component: upgrade-check
        app.kubernetes.io/instance: neutron
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: neutron
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/upgrade_check.py
            - "2026.1"
            - quay.io/airshipit/neutron:2026.1-ubuntu_noble
            - neutron-api
            - /var/lib/openstack/bin/neutron-status
            - upgrade
            - check
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
            - mountPath: /etc/neutron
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
            - mountPath: /var/lib/neutron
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
                  name: neutron-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://neutron:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/neutron?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://neutron:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/neutron
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_PLACEMENT__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: neutron-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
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
            - mountPath: /etc/neutron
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
            - mountPath: /var/lib/neutron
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
      serviceAccountName: neutron-upgrade-check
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
                  name: neutron-job-config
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
                  name: neutron-upgrade-check-programs-1647df25b1d1
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-api-programs-59e24aabc72e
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
  hash_ring.py: |
    """Lets a pod of the API stop without losing OVN events.

    Each worker handles the events that a hash ring assigns to it, and caches the ring for up to a minute. Nobody handles those of a
    stopped worker meanwhile, so their ports stay DOWN and their instances fail to boot. A pod therefore leaves the ring first, and
    keeps handling its share until all workers have noticed.

    Usage: hash_ring.py COMMAND...    the preStop hook: leaves the ring, then runs COMMAND
    """

    import os
    import socket
    import sys
    import time
    import types
    from typing import Any

    import sqlalchemy

    CACHE_SECONDS = 5


    def patch_workers() -> None:
        # Not at the top: the hook has no time to load Neutron.
        from neutron.common.ovn import constants
        from neutron.db import ovn_hash_ring_db
        from neutron_lib.plugins import directory

        get_active_nodes = ovn_hash_ring_db.get_active_nodes

        def with_own_node(context: Any, _interval: int, group: str, from_host: bool = False) -> list[Any]:
            # A starting worker passes the cache's timeout, which is now shorter than the time between heartbeats.
            nodes = get_active_nodes(context, constants.HASH_RING_NODES_TIMEOUT, group, from_host)
            own = directory.get_plugin().mechanism_manager.mech_drivers["ovn"].obj.node_uuid
            if own is None or any(node.node_uuid == own for node in nodes):
                return nodes
            return [*nodes, types.SimpleNamespace(node_uuid=own, updated_at=None)]

        constants.HASH_RING_CACHE_TIMEOUT = CACHE_SECONDS
        ovn_hash_ring_db.get_active_nodes = with_own_node


    def leave() -> None:
        """Heartbeats only update rows, so the workers do not rejoin."""
        timeouts = {"connect_timeout": 5, "read_timeout": 5}
        with sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"], connect_args=timeouts).begin() as database:
            database.execute(sqlalchemy.text("DELETE FROM ovn_hash_ring WHERE hostname = :pod"), {"pod": socket.gethostname()})
        time.sleep(CACHE_SECONDS)


    if __name__ == "__main__":
        try:
            leave()
        finally:
            # Requests must drain even if the database is down.
            os.execvp(sys.argv[1], sys.argv[1:])
  neutron_api.py: |
    """Neutron's API for uWSGI, with the workers of hash_ring.py."""

    import importlib
    from typing import Any

    import hash_ring


    def from_factory() -> Any:
        """Until 2026.1."""
        application = importlib.import_module("neutron.cmd.server").main_api_uwsgi()
        hash_ring.patch_workers()
        return application


    def from_module() -> Any:
        application = importlib.import_module("neutron.wsgi.api").application
        hash_ring.patch_workers()
        return application
  no-clients.sh: |
    #!/bin/sh
    # Waits until no client is connected to the port that is given, first for as long as new ones may still come.
    set -eu
    sleep 5
    # Local port in hexadecimal, and 01 for a connection that is established:
    # https://www.kernel.org/doc/html/latest/networking/proc_net_tcp.html
    established="^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F]+:[0-9A-F]+ 01 "
    while grep -Eqs "$established" /proc/net/tcp /proc/net/tcp6; do sleep 1; done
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
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-api-programs-59e24aabc72e
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-conf-9e5930fe9e2d
apiVersion: v1
data:
  neutron.conf: |
    [DEFAULT]
    use_stderr = true
    core_plugin = ml2
    service_plugins = ovn-router,qos,trunk,segments,port_forwarding,log
    bind_host = 0.0.0.0
    bind_port = 9696
    api_workers = 2
    api_paste_config = /var/lib/openstack/etc/neutron/api-paste.ini
    rpc_workers = 0
    rpc_state_report_workers = 0
    dhcp_agent_notification = false
    dns_domain = openstack.internal.

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 2
    max_overflow = 4

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = neutron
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

    [keystone_authtoken]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = neutron
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = network
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [nova]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = neutron
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    endpoint_type = internal
    cafile = /etc/internal-tls/ca.crt

    [placement]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = neutron
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    endpoint_type = internal
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-conf-9e5930fe9e2d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-job-config
apiVersion: v1
data:
  ml2_conf.ini: |
    [ml2]
    mechanism_drivers = ovn
    type_drivers = geneve,vlan,flat
    project_network_types = geneve
    extension_drivers = port_security,qos,dns_domain_ports
    overlay_ip_version = 4

    [ml2_type_geneve]
    vni_ranges = 1:65536
    max_header_size = 38

    [ml2_type_flat]
    flat_networks =

    [ml2_type_vlan]
    network_vlan_ranges =

    [ovn]
    ovn_nb_private_key = /etc/ovn-tls/identity.pem
    ovn_nb_certificate = /etc/ovn-tls/identity.pem
    ovn_sb_private_key = /etc/ovn-tls/identity.pem
    ovn_sb_certificate = /etc/ovn-tls/identity.pem
    ovn_nb_ca_cert = /etc/ovn-tls/identity.pem
    ovn_sb_ca_cert = /etc/ovn-tls/identity.pem
    ovn_metadata_enabled = true
    mac_binding_age_threshold = 300
    enable_distributed_floating_ip = true
    dns_servers = 9.9.9.9,1.1.1.1
  neutron.conf: |
    [DEFAULT]
    use_stderr = true
    core_plugin = ml2
    service_plugins = ovn-router,qos,trunk,segments,port_forwarding,log
    bind_host = 0.0.0.0
    bind_port = 9696
    api_workers = 2
    api_paste_config = /var/lib/openstack/etc/neutron/api-paste.ini
    rpc_workers = 0
    rpc_state_report_workers = 0
    dhcp_agent_notification = false
    dns_domain = openstack.internal.

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 2
    max_overflow = 4

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = neutron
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

    [keystone_authtoken]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = neutron
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = network
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [nova]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = neutron
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    endpoint_type = internal
    cafile = /etc/internal-tls/ca.crt

    [placement]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = neutron
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    endpoint_type = internal
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true
  neutron_ovn_metadata_agent.ini: |
    [DEFAULT]
    use_stderr = true
    nova_metadata_host = nova-metadata.openstack.svc
    nova_metadata_port = 8775
    nova_metadata_protocol = https
    auth_ca_cert = /etc/internal-tls/ca.crt

    [ovs]
    ovsdb_connection = unix:/run/openvswitch/db.sock

    [oslo_concurrency]
    lock_path = /tmp
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-maintenance-programs-b2fcd0caaf64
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
  ovn_maintenance.py: |
    """Makes Neutron's OVN maintenance worker apply the current DHCP options to existing subnets when it starts.

    OVN stores the DNS servers, lease time and domain of each subnet. Neutron rewrites them only when the subnet changes, or when it
    lacks one of the global DHCP options. A subnet would therefore keep the value of an option that was changed or removed.

    Usage: ovn_maintenance.py NEUTRON-OVN-MAINTENANCE-WORKER OPTION...    until 2024.2, neutron_server.py imports it instead
    """

    import runpy
    import sys
    from typing import Any

    import wrapt


    # Not before eventlet has patched the standard library.
    @wrapt.when_imported("neutron.plugins.ml2.drivers.ovn.mech_driver.ovsdb.maintenance")
    def refresh_all_subnets(maintenance: Any) -> None:
        @maintenance.has_lock_periodic(spacing=maintenance.ovn_const.MAINTENANCE_ONE_RUN_TASK_SPACING, run_immediately=True)
        def refresh_dhcp_options(self: Any) -> None:
            context = maintenance.n_context.get_admin_context()
            client = self._ovn_client
            for listed in client._plugin.get_subnets(context, {"enable_dhcp": [True]}, fields=["id"]):
                try:
                    # Read only now, because users may change or delete it while earlier ones are refreshed.
                    subnet = client._plugin.get_subnet(context, listed["id"])
                    client.update_subnet(context, subnet, client._plugin.get_network(context, subnet["network_id"]))
                except Exception:
                    maintenance.LOG.exception("Cannot refresh the DHCP options of subnet %s", listed["id"])
            raise maintenance.periodics.NeverAgain

        maintenance.DBInconsistenciesPeriodics.check_global_dhcp_opts = refresh_dhcp_options


    if __name__ == "__main__":
        del sys.argv[0]
        runpy.run_path(sys.argv[0], run_name="__main__")
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-maintenance-programs-b2fcd0caaf64
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-ml2-conf-ini-51e0546f8d09
apiVersion: v1
data:
  ml2_conf.ini: |
    [ml2]
    mechanism_drivers = ovn
    type_drivers = geneve,vlan,flat
    project_network_types = geneve
    extension_drivers = port_security,qos,dns_domain_ports
    overlay_ip_version = 4

    [ml2_type_geneve]
    vni_ranges = 1:65536
    max_header_size = 38

    [ml2_type_flat]
    flat_networks =

    [ml2_type_vlan]
    network_vlan_ranges =

    [ovn]
    ovn_nb_private_key = /etc/ovn-tls/identity.pem
    ovn_nb_certificate = /etc/ovn-tls/identity.pem
    ovn_sb_private_key = /etc/ovn-tls/identity.pem
    ovn_sb_certificate = /etc/ovn-tls/identity.pem
    ovn_nb_ca_cert = /etc/ovn-tls/identity.pem
    ovn_sb_ca_cert = /etc/ovn-tls/identity.pem
    ovn_metadata_enabled = true
    mac_binding_age_threshold = 300
    enable_distributed_floating_ip = true
    dns_servers = 9.9.9.9,1.1.1.1
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-ml2-conf-ini-51e0546f8d09
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-ovn-metadata-agent-ini-0909bb88ad4d
apiVersion: v1
data:
  neutron_ovn_metadata_agent.ini: |
    [DEFAULT]
    use_stderr = true
    nova_metadata_host = nova-metadata.openstack.svc
    nova_metadata_port = 8775
    nova_metadata_protocol = https
    auth_ca_cert = /etc/internal-tls/ca.crt

    [ovs]
    ovsdb_connection = unix:/run/openvswitch/db.sock

    [oslo_concurrency]
    lock_path = /tmp
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-ovn-metadata-agent-ini-0909bb88ad4d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-ovn-repair-programs-d66b1f02319c
apiVersion: v1
data:
  northbound.py: |
    """A client for OVN's northbound database, whose servers are in OS_OVN__OVN_NB_CONNECTION."""

    import contextlib
    import json
    import os
    import socket
    import ssl
    import sys
    import urllib.parse

    GLOBAL_ROW = {"table": "NB_Global", "where": []}


    def get_external_id(identity: str, key: str) -> str | None:
        (row,) = transact(identity, {"op": "select", **GLOBAL_ROW, "columns": ["external_ids"]})["rows"]
        _, pairs = row["external_ids"]
        return dict(pairs).get(key)


    def set_external_id(identity: str, key: str, value: str | None) -> None:
        """None removes the key."""
        mutate_external_ids(identity, ["set", [key]], map_of(key, value))


    def swap_external_id(identity: str, key: str, old: str | None, new: str | None) -> None:
        """Changes nothing if the key has a value other than `old`: https://www.rfc-editor.org/rfc/rfc7047#section-5.1"""
        mutate_external_ids(identity, map_of(key, old), map_of(key, new))


    def map_of(key: str, value: str | None) -> list:
        return ["map", [] if value is None else [[key, value]]]


    def mutate_external_ids(identity: str, deleted: list, inserted: list) -> None:
        mutations = [["external_ids", "delete", deleted], ["external_ids", "insert", inserted]]
        transact(identity, {"op": "mutate", **GLOBAL_ROW, "mutations": mutations})


    def transact(identity: str, *operations: dict) -> dict:
        """The result of the first operation, from the first server that answers."""
        for server in os.environ["OS_OVN__OVN_NB_CONNECTION"].split(","):
            try:
                answer = send(server, identity, *operations)
            except OSError as error:
                print(f"{server}: {error}", flush=True)
                continue
            # A failed commit is reported after the operation's own result.
            if answer.get("error") or any("error" in result for result in answer["result"]):
                sys.exit(f"{server} rejected the transaction: {answer}")
            return answer["result"][0]
        sys.exit("no replica of OVN's northbound database responds")


    def send(server: str, identity: str, *operations: dict) -> dict:
        """https://www.rfc-editor.org/rfc/rfc7047#section-4.1.3"""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        # Servers and clients trust whoever has the same key and certificate, whatever the name.
        tls.check_hostname = False
        tls.load_verify_locations(identity)
        tls.load_cert_chain(identity)
        request = {"id": 0, "method": "transact", "params": ["OVN_Northbound", *operations]}
        address = urllib.parse.urlsplit(server.replace(":", "://", 1))
        connection = socket.create_connection((address.hostname, address.port), timeout=30)
        with connection, tls.wrap_socket(connection) as stream:
            stream.sendall(json.dumps(request).encode())
            return read_answer(stream)


    def read_answer(stream: ssl.SSLSocket) -> dict:
        """One JSON object. The server does not say its length, and keeps the connection open."""
        text = b""
        while part := stream.recv(1 << 20):
            text += part
            if text.endswith(b"}"):
                with contextlib.suppress(ValueError):
                    return json.loads(text)
        raise ConnectionError("closed the connection")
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
  ovn_drop_group.py: |
    """Creates the port group that denies all traffic by default, if OVN has lost it, and then runs Neutron's sync.

    The sync creates the ports before the ACLs. Until then, instances would be reachable whatever their security groups say.

    Usage: ovn_drop_group.py IDENTITY COMMAND...    IDENTITY: key and certificate for OVN's databases
    """

    import os
    import sys

    import northbound

    GROUP = "neutron_pg_drop"
    DIRECTIONS = {"inport": "from-lport", "outport": "to-lport"}


    def insert_acl(field: str, direction: str) -> dict:
        """As Neutron's API creates it when it starts, so that the sync keeps it."""
        row = {"priority": 1001, "direction": direction, "match": f"{field} == @{GROUP} && ip", "action": "drop"}
        return {"op": "insert", "table": "ACL", "uuid-name": field, "row": row}


    def main(identity: str, *command: str) -> None:
        select = {"op": "select", "table": "Port_Group", "where": [["name", "==", GROUP]], "columns": ["name"]}
        if not northbound.transact(identity, select)["rows"]:
            row = {"name": GROUP, "acls": ["set", [["named-uuid", field] for field in DIRECTIONS]]}
            acls = [insert_acl(field, direction) for field, direction in DIRECTIONS.items()]
            northbound.transact(identity, *acls, {"op": "insert", "table": "Port_Group", "row": row})
        os.execvp(command[0], command)


    if __name__ == "__main__":
        main(*sys.argv[1:])
  ovn_lock.py: |
    """Runs one OVN sync at a time. A restore and the scheduled repair would otherwise create and delete the same rows.

    The lock is a lease in the northbound database, because OVSDB's own locks do not span the replicas.

    Usage: ovn_lock.py IDENTITY COMMAND...    IDENTITY: key and certificate for OVN's databases
    """

    import subprocess
    import sys
    import time
    import uuid

    import northbound

    KEY = "genestack:sync-lock"
    POLL_SECONDS = 2
    RENEWAL_SECONDS = 20
    # Above a renewal that times out on two replicas. Measured by the waiter, so the nodes' clocks need not agree.
    EXPIRY_SECONDS = 120


    def wait_until_free(identity: str) -> None:
        """Removes a lease that is no longer renewed."""
        known, expiry = None, 0.0
        while lease := northbound.get_external_id(identity, KEY):
            if lease != known:
                print("Waiting for another OVN sync", flush=True)
                known, expiry = lease, time.monotonic() + EXPIRY_SECONDS
            elif time.monotonic() > expiry:
                northbound.swap_external_id(identity, KEY, lease, None)
            time.sleep(POLL_SECONDS)


    def main(identity: str, *command: str) -> int:
        lease = uuid.uuid4().hex
        while northbound.get_external_id(identity, KEY) != lease:
            wait_until_free(identity)
            northbound.swap_external_id(identity, KEY, None, lease)
        sync = subprocess.Popen(command)
        try:
            while True:
                try:
                    return sync.wait(RENEWAL_SECONDS)
                except subprocess.TimeoutExpired:
                    previous, lease = lease, uuid.uuid4().hex
                    northbound.swap_external_id(identity, KEY, previous, lease)
        finally:
            sync.kill()
            northbound.swap_external_id(identity, KEY, lease, None)


    if __name__ == "__main__":
        sys.exit(main(*sys.argv[1:]))
  ovn_repair.py: |
    """Brings back in OVN what Neutron has, once the northbound database has lost it, for example with its volume.

    Neither of them would notice: Neutron compares revisions within its own database only. Here the networks of both are
    compared, which takes a moment; where some are missing, Neutron's own program makes all anew. Its documentation would
    have the API stopped meanwhile, as it takes away from OVN what it did not find in Neutron a moment before. In a database
    that has lost everything there is next to nothing to take away.
    https://docs.openstack.org/neutron/latest/contributor/internals/ovn/db_sync_util.html

    Usage: ovn_repair.py IDENTITY COMMAND...    the key and certificate for OVN's databases, and Neutron's program;
                                                OS_DATABASE__CONNECTION and OS_OVN__OVN_NB_CONNECTION say where both are

    With AFTER_RESTORE set, the program runs without that comparison.
    """

    import os
    import subprocess
    import sys
    import time

    import northbound
    import ovn_lock
    import sqlalchemy

    # Seconds after which a network that was just being made or deleted is in both databases, or in neither.
    SETTLED = 15
    # The sync creates networks before ports, ACLs and routers, so the networks do not show whether it has finished.
    MARKER = "genestack:repair"


    def in_neutron() -> set[str]:
        engine = sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"])
        with engine.connect() as connection:
            return {row[0] for row in connection.execute(sqlalchemy.text("SELECT id FROM networks"))}


    def in_ovn(identity: str) -> set[str]:
        """As names of logical switches, neutron-ID."""
        select = {"op": "select", "table": "Logical_Switch", "where": [], "columns": ["name"]}
        return {row["name"].removeprefix("neutron-") for row in northbound.transact(identity, select)["rows"]}


    def main(identity: str, *command: str) -> None:
        if os.environ.get("AFTER_RESTORE"):
            subprocess.run(command, check=True)
            return
        lost = in_neutron() - in_ovn(identity)
        if lost:
            time.sleep(SETTLED)
            # A restore may be bringing them back.
            ovn_lock.wait_until_free(identity)
            lost &= in_neutron() - in_ovn(identity)
        if lost:
            print(f"OVN has lost {len(lost)} networks that Neutron has: {' '.join(command)}", flush=True)
            northbound.set_external_id(identity, MARKER, "unfinished")
        elif northbound.get_external_id(identity, MARKER):
            print(f"The last repair did not finish: {' '.join(command)}", flush=True)
        else:
            return
        subprocess.run(command, check=True)
        northbound.set_external_id(identity, MARKER, None)
        lost &= in_neutron() - in_ovn(identity)
        if lost:
            sys.exit(f"these networks are still missing in OVN: {' '.join(sorted(lost))}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-ovn-repair-programs-d66b1f02319c
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-periodic-programs-a157ec1bdc2a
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
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-periodic-programs-a157ec1bdc2a
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-policy-yaml-41d6ca7b0758
apiVersion: v1
data:
  policy.yaml: |
    default: rule:context_is_admin or (role:member and rule:owner)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-policy-yaml-41d6ca7b0758
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-register-programs-328fb35d0329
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
          "name": "neutron",
          "password": "NEUTRON_PASSWORD",
          "roles": [
            "admin",
            "service"
          ],
          "project": "service"
        }
      ],
      "services": [
        {
          "type": "network",
          "name": "neutron",
          "endpoints": {
            "public": "https://network.cloud.example.org",
            "internal": "https://neutron-api.openstack.svc:9696",
            "admin": "https://neutron-api.openstack.svc:9696"
          }
        }
      ]
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-register-programs-328fb35d0329
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap neutron-chart/ConfigMap/openstack/neutron-upgrade-check-programs-1647df25b1d1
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
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-upgrade-check-programs-1647df25b1d1
  namespace: openstack
---
# kubernetes:core/v1:Service neutron-chart/Service/openstack/neutron-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 9696
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/name: neutron
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount neutron-chart/ServiceAccount/openstack/neutron
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount neutron-chart/ServiceAccount/openstack/neutron-upgrade-check
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-upgrade-check
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy neutron-chart/NetworkPolicy/openstack/neutron
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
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
        - port: 9696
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
        - port: 8778
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 6641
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy neutron-chart/NetworkPolicy/openstack/neutron-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 9696
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy neutron-chart/NetworkPolicy/openstack/neutron-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-cache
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
            matchLabels:
              app.kubernetes.io/name: neutron
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy neutron-chart/NetworkPolicy/openstack/neutron-upgrade-check-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-upgrade-check-kubernetes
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
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  policyTypes:
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget neutron-chart/PodDisruptionBudget/openstack/neutron-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget neutron-chart/PodDisruptionBudget/openstack/neutron-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-jobs
  namespace: openstack
spec:
  minAvailable: 3
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - db-sync
          - register
          - upgrade-check
    matchLabels:
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
---
# kubernetes:policy/v1:PodDisruptionBudget neutron-chart/PodDisruptionBudget/openstack/neutron-maintenance
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: maintenance
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-maintenance
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: maintenance
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget neutron-chart/PodDisruptionBudget/openstack/neutron-periodic
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: periodic
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-periodic
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: periodic
      app.kubernetes.io/instance: neutron
      app.kubernetes.io/name: neutron
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:Role neutron-chart/Role/openstack/neutron-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-upgrade-check
  namespace: openstack
rules:
  - apiGroups:
      - apps
    resourceNames:
      - neutron-api
    resources:
      - deployments
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding neutron-chart/RoleBinding/openstack/neutron-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-upgrade-check
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: neutron-upgrade-check
subjects:
  - kind: ServiceAccount
    name: neutron-upgrade-check
    namespace: openstack
---
# kubernetes:core/v1:Secret database-neutron-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: neutron-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-neutron-database-neutron
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: neutron
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-neutron-grant-neutron-neutron
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-neutron
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: neutron
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: neutron
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-neutron-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: neutron
  passwordSecretKeyRef:
    key: password
    name: neutron-database
---
# random:index/randomPassword:RandomPassword database-neutron-password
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
# kubernetes:core/v1:Secret queue-neutron-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: neutron-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-neutron-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: neutron
  vhost: neutron
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-neutron-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: neutron
---
# kubernetes:rabbitmq.com/v1beta1:User queue-neutron-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
  namespace: openstack
spec:
  importCredentialsSecret:
    name: neutron-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-neutron-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: neutron
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-neutron-password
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
# kubernetes:core/v1:Secret neutron-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:core/v1:Secret neutron-metadata-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: metadata
    app.kubernetes.io/instance: neutron
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: neutron
    app.kubernetes.io/part-of: genestack
  name: neutron-metadata
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword neutron-keystone-password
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
# random:index/randomPassword:RandomPassword neutron-metadata-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
