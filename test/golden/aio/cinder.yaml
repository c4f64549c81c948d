# kubernetes:apps/v1:Deployment cinder-chart/Deployment/openstack/cinder-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18776
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=1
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
            - --set=load-policies=cinder.policy:init
            - --set=application=cinder_api:load
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_COORDINATION__BACKEND_URL
              value: mysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder
            - name: NFS_BACKENDS
              value: files
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8776"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 18776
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
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
              name: state
        - command:
            - haproxy
            - -db
            - -f
            - /programs/proxy.cfg
          env:
            - name: PORT
              value: "8776"
            - name: PROGRAM_PORT
              value: "18776"
            - name: REQUESTS
              value: "1"
            - name: RESERVE
              value: "true"
          image: genestack.local/haproxy:3.0
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 8776; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8776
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
            - database.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_COORDINATION__BACKEND_URL
              value: mysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder
            - name: NFS_BACKENDS
              value: files
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
              name: state
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: cinder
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
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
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
                  name: cinder-conf-1dfdbeb5abe9
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-api-programs-42e7071003b2
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:StatefulSet cinder-chart/StatefulSet/openstack/cinder-backup
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: cinder-backup
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: backup
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  serviceName: cinder-backup
  template:
    metadata:
      annotations:
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: backup
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchExpressions:
                  - key: app.kubernetes.io/component
                    operator: In
                    values:
                      - backup
                      - volume-files
                matchLabels:
                  app.kubernetes.io/name: cinder
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cinder-backup
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_DEFAULT__GRACEFUL_SHUTDOWN_TIMEOUT
              value: "3600"
            - name: PATH
              value: /helpers:/var/lib/openstack/bin:/usr/sbin:/usr/bin:/sbin:/bin
            - name: OS_CINDER_SYS_ADMIN__CAPABILITIES
              value: ""
            - name: OS_PRIVSEP_OSBRICK__CAPABILITIES
              value: ""
            - name: PYTHONPATH
              value: /programs
            - name: OS_DEFAULT__HOST
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: OS_DEFAULT__BACKUP_MANAGER
              value: cinder_backup.BackupManager
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - queue.openstack.svc
                - "5672"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: backup
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5672"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
                - "5672"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /var/lib/cinder-backups
              name: backups
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /helpers
              name: helpers
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
              name: state
            - mountPath: /var/lib/cinder/mnt/4ecf68a3ccd4163395c06d85b38eef31
              name: volumes-files
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: cinder
      terminationGracePeriodSeconds: 3615
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: backup
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: backup
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: backups
          persistentVolumeClaim:
            claimName: cinder-backups
        - name: config
          projected:
            sources:
              - configMap:
                  name: cinder-conf-1dfdbeb5abe9
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: helpers
          projected:
            defaultMode: 365
            sources:
              - configMap:
                  name: cinder-sudo-4a378baf139c
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-backup-programs-e4a179ae68d7
        - emptyDir: {}
          name: state
        - name: volumes-files
          persistentVolumeClaim:
            claimName: cinder-volumes-files
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:apps/v1:StatefulSet cinder-chart/StatefulSet/openstack/cinder-scheduler
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: scheduler
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: cinder-scheduler
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: scheduler
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  serviceName: cinder-scheduler
  template:
    metadata:
      annotations:
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: scheduler
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cinder-scheduler
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - queue.openstack.svc
                - "5672"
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
                - "5672"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
                - "5672"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
      serviceAccountName: cinder
      terminationGracePeriodSeconds: 75
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: scheduler
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: scheduler
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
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
                  name: cinder-conf-1dfdbeb5abe9
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-connected-py-3b29902a4fbc
        - emptyDir: {}
          name: state
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:apps/v1:StatefulSet cinder-chart/StatefulSet/openstack/cinder-volume-files
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: volume-files
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: cinder-volume-files
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: volume-files
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  serviceName: cinder-volume-files
  template:
    metadata:
      annotations:
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: volume-files
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchExpressions:
                  - key: app.kubernetes.io/component
                    operator: In
                    values:
                      - backup
                      - volume-files
                matchLabels:
                  app.kubernetes.io/name: cinder
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cinder-volume
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_DEFAULT__GRACEFUL_SHUTDOWN_TIMEOUT
              value: "300"
            - name: PATH
              value: /helpers:/var/lib/openstack/bin:/usr/sbin:/usr/bin:/sbin:/bin
            - name: OS_CINDER_SYS_ADMIN__CAPABILITIES
              value: ""
            - name: OS_PRIVSEP_OSBRICK__CAPABILITIES
              value: ""
            - name: PYTHONPATH
              value: /programs
            - name: OS_DEFAULT__ENABLED_BACKENDS
              value: files
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - alive
                - queue.openstack.svc
                - "5672"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: volume-files
          readinessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/connected.py
                - ready
                - queue.openstack.svc
                - "5672"
            failureThreshold: 2
            periodSeconds: 30
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
                - "5672"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /helpers
              name: helpers
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
              name: state
            - mountPath: /var/lib/cinder/mnt/4ecf68a3ccd4163395c06d85b38eef31
              name: volumes-files
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: cinder
      terminationGracePeriodSeconds: 315
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: volume-files
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: volume-files
              app.kubernetes.io/instance: cinder
              app.kubernetes.io/name: cinder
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
                  name: cinder-conf-1dfdbeb5abe9
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: helpers
          projected:
            defaultMode: 365
            sources:
              - configMap:
                  name: cinder-sudo-4a378baf139c
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-volume-files-programs-10b0156002cb
        - emptyDir: {}
          name: state
        - name: volumes-files
          persistentVolumeClaim:
            claimName: cinder-volumes-files
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler cinder-chart/HorizontalPodAutoscaler/openstack/cinder-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api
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
  maxReplicas: 3
  metrics:
    - resource:
        name: cpu
        target:
          averageUtilization: 1600
          type: Utilization
      type: Resource
  minReplicas: 1
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: cinder-api
---
# kubernetes:batch/v1:CronJob cinder-chart/CronJob/openstack/cinder-db-purge
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: db-purge
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-db-purge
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
            app.kubernetes.io/component: db-purge
            app.kubernetes.io/instance: cinder
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: cinder
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/cinder-manage
                - db
                - purge
                - "30"
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
              image: genestack.local/openstack:2026.1
              imagePullPolicy: IfNotPresent
              name: db-purge
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 10m
                  memory: 64Mi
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
                - mountPath: /etc/cinder
                  name: config
                  readOnly: true
                - mountPath: /var/lib/cinder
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
                - database.openstack.svc:3306
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
              image: genestack.local/openstack:2026.1
              imagePullPolicy: IfNotPresent
              name: await-connections
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 10m
                  memory: 64Mi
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
                - mountPath: /etc/cinder
                  name: config
                  readOnly: true
                - mountPath: /var/lib/cinder
                  name: state
            - command:
                - sh
                - -c
                - /var/lib/openstack/bin/cinder-manage volume update_service || true
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
              image: genestack.local/openstack:2026.1
              imagePullPolicy: IfNotPresent
              name: update-service
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 10m
                  memory: 64Mi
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
                - mountPath: /etc/cinder
                  name: config
                  readOnly: true
                - mountPath: /var/lib/cinder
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
          serviceAccountName: cinder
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
                      name: cinder-conf-1dfdbeb5abe9
                  - configMap:
                      name: cinder-files-shares-17133cd00888
            - emptyDir: {}
              name: state
  schedule: 50 1 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob cinder-chart/CronJob/openstack/cinder-service-clean
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: service-clean
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-service-clean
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
            app.kubernetes.io/instance: cinder
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: cinder
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/service_clean.py
                - /etc/cinder/cinder.conf
                - RegionOne
                - block-storage
                - cinder-scheduler-0
                - cinder-volume-files@files
                - cinder-backup-0
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
              image: genestack.local/openstack:2026.1
              imagePullPolicy: IfNotPresent
              name: service-clean
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 10m
                  memory: 64Mi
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
                - mountPath: /etc/cinder
                  name: config
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/cinder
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
                - database.openstack.svc:3306
                - keystone-api.openstack.svc:5000
                - cinder-api.openstack.svc:8776
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_NOVA__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cinder-keystone
              image: genestack.local/openstack:2026.1
              imagePullPolicy: IfNotPresent
              name: await-connections
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 10m
                  memory: 64Mi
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
                - mountPath: /etc/cinder
                  name: config
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/cinder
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
          serviceAccountName: cinder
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
                      name: cinder-conf-1dfdbeb5abe9
                  - configMap:
                      name: cinder-files-shares-17133cd00888
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: cinder-service-clean-programs-9cba104e0bce
            - emptyDir: {}
              name: state
  schedule: "*/15 * * * *"
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job cinder-chart/Job/openstack/cinder-db-sync-2f2c6cfcd030
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-db-sync-2f2c6cfcd030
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
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cinder-manage
            - db
            - sync
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: db-sync
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /var/lib/cinder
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
            - database.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /var/lib/cinder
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
      serviceAccountName: cinder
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
                  name: cinder-job-config
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job cinder-chart/Job/openstack/cinder-default-quotas-e8d839aff1f0
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: default-quotas
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-default-quotas-e8d839aff1f0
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
        genestack.io/options: e3b0c44298fc
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: default-quotas
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/default_quotas.py
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: default-quotas
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
            - database.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
      serviceAccountName: cinder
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
                  name: cinder-job-config
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-default-quotas-programs-977eb148ea07
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job cinder-chart/Job/openstack/cinder-online-migrations-c0bc5b5c0cb4
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: online-migrations
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-online-migrations-c0bc5b5c0cb4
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
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: online-migrations
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cinder-manage
            - db
            - online_data_migrations
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: online-migrations
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /var/lib/cinder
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
            - database.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /var/lib/cinder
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
      serviceAccountName: cinder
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
                  name: cinder-job-config
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job cinder-chart/Job/openstack/cinder-register-0b11e7e1d0b2
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-register-0b11e7e1d0b2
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
        genestack.io/secret-cinder-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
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
              value: http://keystone-api.openstack.svc:5000/v3
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: CINDER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: register
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
              value: http://keystone-api.openstack.svc:5000/v3
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: CINDER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: cinder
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
                  name: cinder-register-programs-92385fb72113
---
# kubernetes:batch/v1:Job cinder-chart/Job/openstack/cinder-upgrade-check-10754837c4e6
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-upgrade-check-10754837c4e6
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
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: upgrade-check
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/upgrade_check.py
            - "2026.1"
            - genestack.local/openstack:2026.1
            - cinder-api
            - /var/lib/openstack/bin/cinder-status
            - upgrade
            - check
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OBSOLETE_CHECK
              value: Service UUIDs
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: upgrade-check
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
            - database.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OBSOLETE_CHECK
              value: Service UUIDs
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
      serviceAccountName: cinder-upgrade-check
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
                  name: cinder-job-config
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-upgrade-check-programs-1647df25b1d1
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job cinder-chart/Job/openstack/cinder-volume-types-8140c801d543
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: volume-types
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-volume-types-8140c801d543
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
        genestack.io/secret-cinder-database: [unknown]
        genestack.io/secret-cinder-keystone: [unknown]
        genestack.io/secret-cinder-queue: [unknown]
      labels:
        app.kubernetes.io/component: volume-types
        app.kubernetes.io/instance: cinder
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cinder
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/volume_types.py
            - files
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: volume-types
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
            - database.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cinder:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/cinder
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_NOVA__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cinder-keystone
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: await-connections
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /etc/cinder
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/cinder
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
      serviceAccountName: cinder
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
                  name: cinder-job-config
              - configMap:
                  name: cinder-files-shares-17133cd00888
        - name: programs
          projected:
            sources:
              - configMap:
                  name: cinder-volume-types-programs-317fb7c3de96
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-api-programs-42e7071003b2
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
  cinder_api.py: |
    """Cinder's API for uWSGI, which refuses to extend an attached volume of the backends in NFS_BACKENDS.

    The NFS driver refuses that only after the API has accepted it. The volume then stays in `error_extending`, which its owner
    cannot reset.
    """

    import os
    from typing import Any

    from cinder.wsgi import wsgi


    def load() -> Any:
        application = wsgi.initialize_application()

        # After the application, which registers the objects that these modules read.
        from cinder import exception
        from cinder.volume import volume_utils
        from cinder.volume.api import API

        extend = API._extend

        def extend_if_possible(api: Any, context: Any, volume: Any, new_size: int, attached: bool = False) -> None:
            if attached and volume_utils.extract_host(volume.host).partition("@")[2] in os.environ["NFS_BACKENDS"].split():
                raise exception.InvalidVolume(reason="A volume of this type cannot be extended while it is attached. Detach it first.")
            extend(api, context, volume, new_size, attached)

        API._extend = extend_if_possible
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api-programs-42e7071003b2
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-backup-programs-e4a179ae68d7
apiVersion: v1
data:
  cinder_backup.py: |
    """The manager of cinder-backup, with a bound on its memory.

    The posix, S3 and Swift drivers keep a hash of every block of a volume in memory. With their blocks of 32 KiB, that takes about
    10 MiB for each GiB of the volume.
    """

    from typing import Any

    from cinder import utils
    from cinder.backup import manager
    from cinder.backup.chunkeddriver import ChunkedBackupDriver
    from cinder.objects import Backup

    MAX_HASHES = 1 << 18

    backup_volume = ChunkedBackupDriver.backup
    read_parent_hashes = ChunkedBackupDriver._read_sha256file


    def use_blocks(driver: ChunkedBackupDriver, size: int) -> None:
        """Each operation has a driver of its own. Its chunk size must be a multiple of the block size."""
        driver.sha_block_size_bytes = size
        driver.chunk_size_bytes += -driver.chunk_size_bytes % size


    def backup_with_larger_blocks(driver: ChunkedBackupDriver, backup: Backup, *rest: Any, **options: Any) -> Any:
        while (backup.size << 30) > MAX_HASHES * driver.sha_block_size_bytes:
            use_blocks(driver, 2 * driver.sha_block_size_bytes)
        return backup_volume(driver, backup, *rest, **options)


    def adopt_parent_block_size(driver: ChunkedBackupDriver, parent: Backup) -> dict[str, Any]:
        """An incremental backup fails if its block size is not its parent's."""
        hashes = read_parent_hashes(driver, parent)
        use_blocks(driver, hashes["chunk_size"])
        return hashes


    ChunkedBackupDriver.backup = backup_with_larger_blocks
    ChunkedBackupDriver._read_sha256file = adopt_parent_block_size


    class BackupManager(manager.BackupManager):
        # Before 2026.1, backup_max_operations limits the request for a backup, but not its transfer.
        if not hasattr(manager.BackupManager.continue_backup, "__wrapped__"):
            continue_backup = utils.limit_operations(manager.BackupManager.continue_backup)
  cinder_nfs.py: |
    """Cinder's driver for volumes that are files, which loses nothing of a volume that is cloned or backed up while a server has it.

    The driver makes a snapshot for that, and has Nova merge the server's files when it deletes it. It takes 90 % of progress for
    Nova's word that it is done. But a snapshot that Nova has just made is at 90 % already: the driver would delete the server's
    files before Nova has read them.
    """

    from cinder.context import RequestContext
    from cinder.objects import Snapshot, Volume
    from cinder.volume.drivers import nfs


    class NfsDriver(nfs.NfsDriver):
        def _nova_assisted_vol_snap_delete(self, context: RequestContext, snapshot: Snapshot, delete_info: dict) -> None:
            snapshot.progress = "0%"
            snapshot.save()
            super()._nova_assisted_vol_snap_delete(context, snapshot, delete_info)

        def _do_create_volume(self, volume: Volume) -> None:
            """An encrypted volume is a qcow2 file. The driver records it as raw, and QEMU then finds no LUKS header."""
            super()._do_create_volume(volume)
            if volume.encryption_key_id is not None:
                with volume.obj_as_admin():
                    volume.admin_metadata["format"] = "qcow2"
                    volume.save()

        def _copy_volume_from_snapshot(
            self,
            snapshot: Snapshot,
            volume: Volume,
            volume_size: int,
            src_encryption_key_id: str | None = None,
            new_encryption_key_id: str | None = None,
        ) -> None:
            """The driver leaves the copy at the size of the snapshot, also in a clone."""
            super()._copy_volume_from_snapshot(snapshot, volume, volume_size, src_encryption_key_id, new_encryption_key_id)
            if volume_size <= snapshot.volume_size:
                return
            # An encrypted copy is a LUKS file, whose data extends to the file's end.
            file_format = "qcow2" if self.configuration.nfs_qcow2_volumes and new_encryption_key_id is None else "raw"
            path, growth = self._local_path_volume(volume), f"+{volume_size - snapshot.volume_size}G"
            self._execute("qemu-img", "resize", "-f", file_format, path, growth, run_as_root=self._execute_as_root)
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-backup-programs-e4a179ae68d7
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-conf-1dfdbeb5abe9
apiVersion: v1
data:
  cinder.conf: |
    [DEFAULT]
    use_stderr = true
    enabled_backends = files
    default_volume_type = files
    backup_driver = cinder.backup.drivers.posix.PosixBackupDriver
    backup_posix_path = /var/lib/cinder-backups
    backup_file_size = 134217728
    backup_max_operations = 2
    glance_catalog_info = image:glance:internalURL
    state_path = /var/lib/cinder
    api_paste_config = /var/lib/openstack/etc/cinder/api-paste.ini
    resource_query_filters_file = /var/lib/openstack/etc/cinder/resource_filters.json
    rootwrap_config = /var/lib/openstack/etc/cinder/rootwrap.conf

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 2

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = cinder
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
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.genestack.test/v3
    region_name = RegionOne
    interface = internal
    service_type = volumev3
    http_connect_timeout = 8
    memcached_servers = cache-0.cache.openstack.svc:11211
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true

    [nova]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service
    interface = internal
    region_name = RegionOne

    [service_user]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service
    send_service_user_token = true

    [barbican_service_user]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [files]
    volume_backend_name = files
    backend_host = cinder-volume-files
    nfs_shares_config = /etc/cinder/files.shares
    volume_driver = cinder_nfs.NfsDriver
    nfs_snapshot_support = true
    nas_secure_file_operations = false
    nas_secure_file_permissions = true

    [oslo_policy]
    enforce_new_defaults = true

    [key_manager]
    backend = barbican

    [barbican]
    barbican_endpoint_type = internal
    barbican_region_name = RegionOne
    auth_endpoint = http://keystone-api.openstack.svc:5000/v3
    send_service_user_token = true
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-conf-1dfdbeb5abe9
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-connected-py-3b29902a4fbc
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-connected-py-3b29902a4fbc
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-default-quotas-programs-977eb148ea07
apiVersion: v1
data:
  cinder_database.py: |
    """Cinder's own way to its database, for Jobs that run before its API does."""

    from cinder import context, objects
    from cinder.common import config  # noqa: F401
    from oslo_config import cfg


    def connect() -> context.RequestContext:
        """An administrator, by the options that /etc/cinder/cinder.conf and the environment have; `config` registers them."""
        objects.register_all()
        cfg.CONF([], project="cinder")
        return context.get_admin_context()
  default_quotas.py: |
    """Keeps Cinder's default quotas equal to its options.

    Cinder's migrations copy these options into the quota class `default`, which then takes precedence over them. Without this
    script, neither a later change of an option nor its removal would have any effect. A limit that was set through the API stays.
    """

    import os

    import cinder_database
    import sqlalchemy
    from cinder import quota

    OPTIONS = {
        "volumes": "quota_volumes",
        "snapshots": "quota_snapshots",
        "gigabytes": "quota_gigabytes",
        "backups": "quota_backups",
        "backup_gigabytes": "quota_backup_gigabytes",
        "groups": "quota_groups",
        "per_volume_gigabytes": "per_volume_size_limit",
    }

    # The API sets updated_at, and this statement does not.
    UPDATE = sqlalchemy.text(
        "UPDATE quota_classes SET hard_limit = :limit "
        "WHERE class_name = 'default' AND resource = :resource AND updated_at IS NULL AND deleted = 0"
    )


    def main() -> None:
        cinder_database.connect()
        with sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"]).begin() as database:
            for resource, option in OPTIONS.items():
                limit = quota.CONF[option]
                follows = database.execute(UPDATE, {"resource": resource, "limit": limit}).rowcount > 0
                print(f"default quota {resource}: {limit if follows else 'kept, because it was set through the API'}")


    if __name__ == "__main__":
        main()
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-default-quotas-programs-977eb148ea07
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-files-shares-17133cd00888
apiVersion: v1
data:
  files.shares: |
    files:/volumes
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-files-shares-17133cd00888
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-job-config
apiVersion: v1
data:
  cinder.conf: |
    [DEFAULT]
    use_stderr = true
    enabled_backends = files
    default_volume_type = files
    backup_driver = cinder.backup.drivers.posix.PosixBackupDriver
    backup_posix_path = /var/lib/cinder-backups
    backup_file_size = 134217728
    backup_max_operations = 2
    glance_catalog_info = image:glance:internalURL
    state_path = /var/lib/cinder
    api_paste_config = /var/lib/openstack/etc/cinder/api-paste.ini
    resource_query_filters_file = /var/lib/openstack/etc/cinder/resource_filters.json
    rootwrap_config = /var/lib/openstack/etc/cinder/rootwrap.conf

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 2

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = cinder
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
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.genestack.test/v3
    region_name = RegionOne
    interface = internal
    service_type = volumev3
    http_connect_timeout = 8
    memcached_servers = cache-0.cache.openstack.svc:11211
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true

    [nova]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service
    interface = internal
    region_name = RegionOne

    [service_user]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service
    send_service_user_token = true

    [barbican_service_user]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = cinder
    user_domain_name = service
    project_name = service
    project_domain_name = service

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [files]
    volume_backend_name = files
    backend_host = cinder-volume-files
    nfs_shares_config = /etc/cinder/files.shares
    volume_driver = cinder_nfs.NfsDriver
    nfs_snapshot_support = true
    nas_secure_file_operations = false
    nas_secure_file_permissions = true

    [oslo_policy]
    enforce_new_defaults = true

    [key_manager]
    backend = barbican

    [barbican]
    barbican_endpoint_type = internal
    barbican_region_name = RegionOne
    auth_endpoint = http://keystone-api.openstack.svc:5000/v3
    send_service_user_token = true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-register-programs-92385fb72113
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
          "name": "cinder",
          "password": "CINDER_PASSWORD",
          "roles": [
            "admin",
            "service"
          ],
          "project": "service"
        }
      ],
      "services": [
        {
          "type": "volumev3",
          "name": "cinderv3",
          "endpoints": {
            "public": "https://block-storage.genestack.test/v3/%(project_id)s",
            "internal": "http://cinder-api.openstack.svc:8776/v3/%(project_id)s",
            "admin": "http://cinder-api.openstack.svc:8776/v3/%(project_id)s"
          }
        },
        {
          "type": "block-storage",
          "name": "cinder",
          "endpoints": {
            "public": "https://block-storage.genestack.test/v3/%(project_id)s",
            "internal": "http://cinder-api.openstack.svc:8776/v3/%(project_id)s",
            "admin": "http://cinder-api.openstack.svc:8776/v3/%(project_id)s"
          }
        }
      ]
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-register-programs-92385fb72113
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-service-clean-programs-9cba104e0bce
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-service-clean-programs-9cba104e0bce
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-sudo-4a378baf139c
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-sudo-4a378baf139c
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-upgrade-check-programs-1647df25b1d1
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-upgrade-check-programs-1647df25b1d1
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-volume-files-programs-10b0156002cb
apiVersion: v1
data:
  cinder_nfs.py: |
    """Cinder's driver for volumes that are files, which loses nothing of a volume that is cloned or backed up while a server has it.

    The driver makes a snapshot for that, and has Nova merge the server's files when it deletes it. It takes 90 % of progress for
    Nova's word that it is done. But a snapshot that Nova has just made is at 90 % already: the driver would delete the server's
    files before Nova has read them.
    """

    from cinder.context import RequestContext
    from cinder.objects import Snapshot, Volume
    from cinder.volume.drivers import nfs


    class NfsDriver(nfs.NfsDriver):
        def _nova_assisted_vol_snap_delete(self, context: RequestContext, snapshot: Snapshot, delete_info: dict) -> None:
            snapshot.progress = "0%"
            snapshot.save()
            super()._nova_assisted_vol_snap_delete(context, snapshot, delete_info)

        def _do_create_volume(self, volume: Volume) -> None:
            """An encrypted volume is a qcow2 file. The driver records it as raw, and QEMU then finds no LUKS header."""
            super()._do_create_volume(volume)
            if volume.encryption_key_id is not None:
                with volume.obj_as_admin():
                    volume.admin_metadata["format"] = "qcow2"
                    volume.save()

        def _copy_volume_from_snapshot(
            self,
            snapshot: Snapshot,
            volume: Volume,
            volume_size: int,
            src_encryption_key_id: str | None = None,
            new_encryption_key_id: str | None = None,
        ) -> None:
            """The driver leaves the copy at the size of the snapshot, also in a clone."""
            super()._copy_volume_from_snapshot(snapshot, volume, volume_size, src_encryption_key_id, new_encryption_key_id)
            if volume_size <= snapshot.volume_size:
                return
            # An encrypted copy is a LUKS file, whose data extends to the file's end.
            file_format = "qcow2" if self.configuration.nfs_qcow2_volumes and new_encryption_key_id is None else "raw"
            path, growth = self._local_path_volume(volume), f"+{volume_size - snapshot.volume_size}G"
            self._execute("qemu-img", "resize", "-f", file_format, path, growth, run_as_root=self._execute_as_root)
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
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-volume-files-programs-10b0156002cb
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cinder-chart/ConfigMap/openstack/cinder-volume-types-programs-317fb7c3de96
apiVersion: v1
data:
  cinder_database.py: |
    """Cinder's own way to its database, for Jobs that run before its API does."""

    from cinder import context, objects
    from cinder.common import config  # noqa: F401
    from oslo_config import cfg


    def connect() -> context.RequestContext:
        """An administrator, by the options that /etc/cinder/cinder.conf and the environment have; `config` registers them."""
        objects.register_all()
        cfg.CONF([], project="cinder")
        return context.get_admin_context()
  volume_types.py: |
    """Keeps the volume types of the cloud's backends: each has one of its name. Those that people made are theirs.

    A type is made before the backend's service runs for the first time, and not again for those who deleted it. It goes
    with the backend, whose service is still among Cinder's then; while there are volumes of the type, it is hidden instead.

    Usage: volume_types.py [BACKEND...]    the first one is the default
    """

    import re
    import sys

    import cinder_database
    from cinder import context, exception, objects
    from cinder.volume import volume_types

    HIDDEN = "Its backend is gone."


    def served(admin: context.RequestContext) -> set[str]:
        """The backends that have or had a service: cinder-volume-NAME@NAME."""
        services = objects.ServiceList.get_all_by_binary(admin, "cinder-volume")
        found = (re.fullmatch(r"cinder-volume-(.+)@\1", service.host) for service in services)
        return {match[1] for match in found if match}


    def offer(admin: context.RequestContext, name: str, known: dict | None, wanted: bool) -> None:
        if known is None and wanted:
            volume_types.create(admin, name, {"volume_backend_name": name})
            print(f"volume type {name}: created")
        elif known and known["description"] == HIDDEN:
            volume_types.update(admin, known["id"], None, "", is_public=True)
            print(f"volume type {name}: public again")


    def retire(admin: context.RequestContext, name: str, known: dict) -> None:
        try:
            volume_types.destroy(admin, known["id"])
            print(f"volume type {name}: deleted, because its backend was removed")
        except exception.CinderException as reason:
            volume_types.update(admin, known["id"], None, HIDDEN, is_public=False)
            print(f"volume type {name}: hidden, because its backend was removed, but not deleted: {reason}")


    def main(*backends: str) -> None:
        admin = cinder_database.connect()
        before = served(admin)
        types = volume_types.get_all_types(admin)
        # MariaDB compares names without case.
        by_name = {name.lower(): known for name, known in types.items()}
        for name in backends:
            # Without the default one there could be no volumes.
            offer(admin, name, by_name.get(name.lower()), wanted=name not in before or name == backends[0])
        for name, known in types.items():
            leads_to = known["extra_specs"].get("volume_backend_name")
            if leads_to in backends or not (leads_to in before or known["description"] == HIDDEN):
                continue
            if name == leads_to:
                retire(admin, name, known)
            else:
                print(f"volume type {name}: uses the removed backend {leads_to}; delete it, or change its volume_backend_name")


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-volume-types-programs-317fb7c3de96
  namespace: openstack
---
# kubernetes:core/v1:PersistentVolumeClaim cinder-chart/PersistentVolumeClaim/openstack/cinder-backups
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    helm.sh/resource-policy: keep
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: backups
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-backups
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
# kubernetes:core/v1:PersistentVolumeClaim cinder-chart/PersistentVolumeClaim/openstack/cinder-volumes-files
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    helm.sh/resource-policy: keep
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: volumes-files
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-volumes-files
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 20Gi
---
# kubernetes:core/v1:Service cinder-chart/Service/openstack/cinder-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8776
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/name: cinder
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount cinder-chart/ServiceAccount/openstack/cinder
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount cinder-chart/ServiceAccount/openstack/cinder-upgrade-check
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-upgrade-check
  namespace: openstack
---
# kubernetes:gateway.networking.k8s.io/v1:HTTPRoute cinder-chart/HTTPRoute/openstack/cinder-api
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api
  namespace: openstack
spec:
  hostnames:
    - block-storage.genestack.test
  parentRefs:
    - name: gateway
      namespace: openstack
      sectionName: https
  rules:
    - backendRefs:
        - name: cinder-api
          port: 8776
      timeouts:
        request: 0s
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cinder-chart/NetworkPolicy/openstack/cinder
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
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
        - port: 5000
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
        - port: 9292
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
        - port: 9311
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cinder-chart/NetworkPolicy/openstack/cinder-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8776
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cinder-chart/NetworkPolicy/openstack/cinder-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-cache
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
              app.kubernetes.io/name: cinder
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cinder-chart/NetworkPolicy/openstack/cinder-upgrade-check-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-upgrade-check-kubernetes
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
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  policyTypes:
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget cinder-chart/PodDisruptionBudget/openstack/cinder-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget cinder-chart/PodDisruptionBudget/openstack/cinder-backup
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-backup
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: backup
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget cinder-chart/PodDisruptionBudget/openstack/cinder-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-jobs
  namespace: openstack
spec:
  minAvailable: 6
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - db-sync
          - default-quotas
          - online-migrations
          - register
          - upgrade-check
          - volume-types
    matchLabels:
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
---
# kubernetes:policy/v1:PodDisruptionBudget cinder-chart/PodDisruptionBudget/openstack/cinder-scheduler
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: scheduler
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-scheduler
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: scheduler
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget cinder-chart/PodDisruptionBudget/openstack/cinder-volume-files
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: volume-files
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-volume-files
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: volume-files
      app.kubernetes.io/instance: cinder
      app.kubernetes.io/name: cinder
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:Role cinder-chart/Role/openstack/cinder-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-upgrade-check
  namespace: openstack
rules:
  - apiGroups:
      - apps
    resourceNames:
      - cinder-api
    resources:
      - deployments
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding cinder-chart/RoleBinding/openstack/cinder-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-upgrade-check
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: cinder-upgrade-check
subjects:
  - kind: ServiceAccount
    name: cinder-upgrade-check
    namespace: openstack
---
# kubernetes:core/v1:Secret database-cinder-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: cinder-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-cinder-database-cinder
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: cinder
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-cinder-grant-cinder-cinder
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-cinder
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: cinder
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: cinder
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-cinder-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: cinder
  passwordSecretKeyRef:
    key: password
    name: cinder-database
---
# random:index/randomPassword:RandomPassword database-cinder-password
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
# kubernetes:core/v1:Secret queue-cinder-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: cinder-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-cinder-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: cinder
  vhost: cinder
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-cinder-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: cinder
---
# kubernetes:rabbitmq.com/v1beta1:User queue-cinder-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
  namespace: openstack
spec:
  importCredentialsSecret:
    name: cinder-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-cinder-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: cinder
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-cinder-password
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
# kubernetes:core/v1:Secret cinder-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: cinder
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cinder
    app.kubernetes.io/part-of: genestack
  name: cinder-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword cinder-keystone-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
