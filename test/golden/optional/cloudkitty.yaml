# kubernetes:apps/v1:Deployment cloudkitty-chart/Deployment/openstack/cloudkitty-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-cloudkitty-database: [unknown]
        genestack.io/secret-cloudkitty-keystone: [unknown]
        genestack.io/secret-cloudkitty-queue: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: cloudkitty
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cloudkitty
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18889
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=2
            - --threads=1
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
            - --set=application=cloudkitty.api.app:build_wsgi_app
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
            - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_COLLECTOR_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_FETCHER_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8889"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 18889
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
            - mountPath: /etc/cloudkitty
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
            - mountPath: /var/lib/cloudkitty
              name: state
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "8889"
            - name: PROGRAM_PORT
              value: "18889"
            - name: REQUESTS
              value: "2"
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
                  - sh /programs/no-clients.sh 8889; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8889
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
      serviceAccountName: cloudkitty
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
              app.kubernetes.io/instance: cloudkitty
              app.kubernetes.io/name: cloudkitty
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: cloudkitty
              app.kubernetes.io/name: cloudkitty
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
            secretName: cloudkitty-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: cloudkitty-conf-3df40d3c7aa7
              - configMap:
                  name: cloudkitty-api-paste-ini-d61fdc858337
              - configMap:
                  name: cloudkitty-metrics-yml-eeccd7d8e53e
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
                  name: cloudkitty-api-programs-bebbd8fa7388
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:StatefulSet cloudkitty-chart/StatefulSet/openstack/cloudkitty-processor
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: processor
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: cloudkitty-processor
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: processor
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
  serviceName: cloudkitty-processor
  template:
    metadata:
      annotations:
        genestack.io/secret-cloudkitty-database: [unknown]
        genestack.io/secret-cloudkitty-keystone: [unknown]
        genestack.io/secret-cloudkitty-queue: [unknown]
      labels:
        app.kubernetes.io/component: processor
        app.kubernetes.io/instance: cloudkitty
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cloudkitty
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/cloudkitty_processor.py
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
            - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_COLLECTOR_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_FETCHER_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_DATABASE__MAX_POOL_SIZE
              value: "2"
            - name: OS_DATABASE__MAX_OVERFLOW
              value: "4"
            - name: OS_DATABASE__POOL_TIMEOUT
              value: "300"
            - name: OS_ORCHESTRATOR__COORDINATION_URL
              value: mysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
          name: processor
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
            - mountPath: /etc/cloudkitty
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
            - mountPath: /var/lib/cloudkitty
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
      serviceAccountName: cloudkitty
      terminationGracePeriodSeconds: 75
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: processor
              app.kubernetes.io/instance: cloudkitty
              app.kubernetes.io/name: cloudkitty
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: processor
              app.kubernetes.io/instance: cloudkitty
              app.kubernetes.io/name: cloudkitty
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
                  name: cloudkitty-conf-3df40d3c7aa7
              - configMap:
                  name: cloudkitty-metrics-yml-eeccd7d8e53e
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
                  name: cloudkitty-processor-programs-efe922f0cdb8
        - emptyDir: {}
          name: state
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler cloudkitty-chart/HorizontalPodAutoscaler/openstack/cloudkitty-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api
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
    name: cloudkitty-api
---
# kubernetes:batch/v1:CronJob cloudkitty-chart/CronJob/openstack/cloudkitty-db-purge
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: db-purge
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-db-purge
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
            app.kubernetes.io/instance: cloudkitty
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: cloudkitty
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/purge_rows.py
                - "3660"
                - end
                - rated_data_frames
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
                - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
                  value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: OS_COLLECTOR_GNOCCHI__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: OS_FETCHER_GNOCCHI__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
              imagePullPolicy: IfNotPresent
              name: db-purge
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
                - mountPath: /etc/cloudkitty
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
                - mountPath: /var/lib/cloudkitty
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
                      name: cloudkitty-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
                - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
                  value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: OS_COLLECTOR_GNOCCHI__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: OS_FETCHER_GNOCCHI__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: cloudkitty-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
                - mountPath: /etc/cloudkitty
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
                - mountPath: /var/lib/cloudkitty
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
          serviceAccountName: cloudkitty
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
                      name: cloudkitty-conf-3df40d3c7aa7
                  - configMap:
                      name: cloudkitty-api-paste-ini-d61fdc858337
                  - configMap:
                      name: cloudkitty-metrics-yml-eeccd7d8e53e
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
                      name: cloudkitty-purge-rows-py-b0bf2b263428
            - emptyDir: {}
              name: state
  schedule: 40 2 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job cloudkitty-chart/Job/openstack/cloudkitty-db-sync-dc5e0eea140a
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-db-sync-dc5e0eea140a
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
        genestack.io/secret-cloudkitty-database: [unknown]
        genestack.io/secret-cloudkitty-keystone: [unknown]
        genestack.io/secret-cloudkitty-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: cloudkitty
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cloudkitty
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cloudkitty-dbsync
            - upgrade
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
            - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_COLLECTOR_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_FETCHER_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
            - mountPath: /etc/cloudkitty
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/cloudkitty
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
                  name: cloudkitty-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
            - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_COLLECTOR_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_FETCHER_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
            - mountPath: /etc/cloudkitty
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/cloudkitty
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
      serviceAccountName: cloudkitty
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
                  name: cloudkitty-job-config
              - configMap:
                  name: cloudkitty-api-paste-ini-d61fdc858337
              - configMap:
                  name: cloudkitty-metrics-yml-eeccd7d8e53e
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
# kubernetes:batch/v1:Job cloudkitty-chart/Job/openstack/cloudkitty-register-c5d291905894
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-register-c5d291905894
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
        genestack.io/secret-cloudkitty-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: cloudkitty
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cloudkitty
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
            - name: CLOUDKITTY_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
            - name: CLOUDKITTY_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
      serviceAccountName: cloudkitty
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
                  name: cloudkitty-register-programs-84a51b4e0513
---
# kubernetes:batch/v1:Job cloudkitty-chart/Job/openstack/cloudkitty-storage-init-5fc74ac5ea4b
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: storage-init
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-storage-init-5fc74ac5ea4b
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
        genestack.io/options: 5c8c1a9e5e6e
        genestack.io/secret-cloudkitty-database: [unknown]
        genestack.io/secret-cloudkitty-keystone: [unknown]
        genestack.io/secret-cloudkitty-queue: [unknown]
      labels:
        app.kubernetes.io/component: storage-init
        app.kubernetes.io/instance: cloudkitty
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: cloudkitty
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/cloudkitty-storage-init
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
            - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_COLLECTOR_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_FETCHER_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
          imagePullPolicy: IfNotPresent
          name: storage-init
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
            - mountPath: /etc/cloudkitty
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/cloudkitty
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
                  name: cloudkitty-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://cloudkitty:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/cloudkitty?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/cloudkitty
            - name: OS_OSLO_MESSAGING_NOTIFICATIONS__TRANSPORT_URL
              value: rabbit://cloudkitty:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_COLLECTOR_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_FETCHER_GNOCCHI__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: cloudkitty-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/cloudkitty:2026.1-latest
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
            - mountPath: /etc/cloudkitty
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/cloudkitty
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
      serviceAccountName: cloudkitty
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
                  name: cloudkitty-job-config
              - configMap:
                  name: cloudkitty-api-paste-ini-d61fdc858337
              - configMap:
                  name: cloudkitty-metrics-yml-eeccd7d8e53e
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
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-api-paste-ini-d61fdc858337
apiVersion: v1
data:
  api_paste.ini: |
    [composite:cloudkitty+keystone]
    use = egg:Paste#urlmap
    / = authenticated
    /healthcheck = healthcheck

    [pipeline:authenticated]
    pipeline = http_proxy_to_wsgi request_id authtoken api

    [app:api]
    paste.app_factory = cloudkitty.api.app:app_factory

    [app:healthcheck]
    paste.app_factory = oslo_middleware:Healthcheck.app_factory

    [filter:http_proxy_to_wsgi]
    paste.filter_factory = oslo_middleware.http_proxy_to_wsgi:HTTPProxyToWSGI.factory
    oslo_config_project = cloudkitty

    [filter:request_id]
    paste.filter_factory = oslo_middleware:RequestId.factory

    [filter:authtoken]
    paste.filter_factory = cloudkitty.api.middleware:AuthTokenMiddleware.factory
    acl_public_routes = /, /v1
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api-paste-ini-d61fdc858337
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-api-programs-bebbd8fa7388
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
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api-programs-bebbd8fa7388
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-conf-3df40d3c7aa7
apiVersion: v1
data:
  cloudkitty.conf: |
    [DEFAULT]
    use_stderr = true

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 1

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = cloudkitty
    ssl = true
    ssl_ca_file = /etc/internal-tls/ca.crt
    heartbeat_timeout_threshold = 20
    heartbeat_rate = 3
    kombu_reconnect_delay = 0.5
    rabbit_interval_max = 10

    [oslo_messaging_notifications]
    driver = messagingv2
    retry = 2

    [oslo_concurrency]
    lock_path = /tmp

    [keystone_authtoken]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = cloudkitty
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = rating
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [collector_gnocchi]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = cloudkitty
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    cafile = /etc/internal-tls/ca.crt

    [fetcher_gnocchi]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = cloudkitty
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [storage]
    version = 1
    backend = sqlalchemy

    [collect]
    collector = gnocchi
    metrics_conf = /etc/cloudkitty/metrics.yml

    [fetcher]
    backend = gnocchi

    [orchestrator]
    max_workers = 2
    max_workers_reprocessing = 1
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-conf-3df40d3c7aa7
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-job-config
apiVersion: v1
data:
  cloudkitty.conf: |
    [DEFAULT]
    use_stderr = true

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 1

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = cloudkitty
    ssl = true
    ssl_ca_file = /etc/internal-tls/ca.crt
    heartbeat_timeout_threshold = 20
    heartbeat_rate = 3
    kombu_reconnect_delay = 0.5
    rabbit_interval_max = 10

    [oslo_messaging_notifications]
    driver = messagingv2
    retry = 2

    [oslo_concurrency]
    lock_path = /tmp

    [keystone_authtoken]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = cloudkitty
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = rating
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [collector_gnocchi]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = cloudkitty
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    cafile = /etc/internal-tls/ca.crt

    [fetcher_gnocchi]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = cloudkitty
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [storage]
    version = 1
    backend = sqlalchemy

    [collect]
    collector = gnocchi
    metrics_conf = /etc/cloudkitty/metrics.yml

    [fetcher]
    backend = gnocchi

    [orchestrator]
    max_workers = 2
    max_workers_reprocessing = 1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-metrics-yml-eeccd7d8e53e
apiVersion: v1
data:
  metrics.yml: |
    metrics:
      cpu:
        unit: instance
        groupby:
          - id
          - project_id
        metadata:
          - flavor_name
          - flavor_id
        extra_args:
          resource_type: instance
          aggregation_method: mean
          re_aggregation_method: mean
          force_granularity: 3600
        alt_name: instance
        mutate: NUMBOOL
      volume.size:
        unit: GiB
        groupby:
          - id
          - project_id
        metadata:
          - volume_type
        extra_args:
          resource_type: volume
          aggregation_method: mean
          re_aggregation_method: mean
          force_granularity: 3600
      image.size:
        unit: MiB
        groupby:
          - id
          - project_id
        metadata:
          - disk_format
        extra_args:
          resource_type: image
          aggregation_method: mean
          re_aggregation_method: mean
          force_granularity: 3600
        factor: 1/1048576
      ip.floating:
        unit: ip
        groupby:
          - id
          - project_id
        metadata: []
        extra_args:
          resource_type: network
          aggregation_method: mean
          re_aggregation_method: mean
          force_granularity: 3600
        mutate: NUMBOOL
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-metrics-yml-eeccd7d8e53e
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-processor-programs-efe922f0cdb8
apiVersion: v1
data:
  cloudkitty_processor.py: |
    """Runs cloudkitty-processor, which rates a new project from its first resource on, and each period once.

    By itself it begins with the first of the month, and asks Gnocchi for every metric in each empty period since then: thousands of
    requests for each project, during which no other one is rated.

    It also commits a period's frames one by one, and the project's state last. After a stop in between, or a restore of such a moment,
    it would add the same frames again.
    """

    import datetime

    from cloudkitty import service
    from cloudkitty.cli.processor import main
    from oslo_config import cfg

    # Modules read options when they are imported.
    service.prepare_service()

    from cloudkitty import db, orchestrator
    from cloudkitty.storage.v1.sqlalchemy import SQLAlchemyStorage
    from cloudkitty.utils import tz

    Processor = orchestrator.CloudKittyProcessor
    process_scope = Processor.process_scope
    dispatch = SQLAlchemyStorage._dispatch


    def skip_empty_periods(processor: Processor, scope: str) -> None:
        query = {"=": {cfg.CONF.fetcher_gnocchi.scope_attribute: scope}}
        month = tz.get_month_start()
        period = datetime.timedelta(seconds=cfg.CONF.collect.period)
        for first in processor.fetcher._conn.resource.search(query=query, sorts=["started_at:asc"], limit=1):
            empty = (tz.dt_from_iso(first["started_at"]) - month) // period
            if empty > 0:
                processor._state.set_last_processed_timestamp(scope, month + (empty - 1) * period)


    def process_from_first_resource(processor: Processor, scope: str) -> None:
        # Its subclass rates again, from the time that it is told.
        applies = type(processor) is Processor and cfg.CONF.fetcher.backend == "gnocchi"
        if applies and not processor._state.get_last_processed_timestamp(scope):
            skip_empty_periods(processor, scope)
        process_scope(processor, scope)


    def replace_frames(storage: SQLAlchemyStorage, usage: dict, scope: str) -> None:
        with db.session_for_write() as session:
            session.query(storage.frame_model).filter_by(tenant_id=scope, begin=storage.usage_start_dt[scope]).delete()
        dispatch(storage, usage, scope)


    Processor.process_scope = process_from_first_resource
    SQLAlchemyStorage._dispatch = replace_frames
    # main() would load the configuration a second time.
    service.prepare_service = lambda: None
    main()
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
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-processor-programs-efe922f0cdb8
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-purge-rows-py-b0bf2b263428
apiVersion: v1
data:
  purge_rows.py: |
    """Deletes old rows of a service that has no purge command.

    Usage: purge_rows.py DAYS COLUMN TABLE...    COLUMN holds a time in UTC; OS_DATABASE__CONNECTION is set
    """

    import os
    import sys

    import sqlalchemy

    # Galera replicates a transaction as a whole, and other writes wait for it.
    BATCH = 1000


    def purge(engine: sqlalchemy.engine.Engine, name: str, column: str, days: int) -> int:
        table = sqlalchemy.table(name, sqlalchemy.column("id"), sqlalchemy.column(column))
        before = sqlalchemy.func.subdate(sqlalchemy.func.utc_timestamp(), days)
        old = sqlalchemy.select(table.c.id).where(table.c[column] < before).order_by(table.c.id).limit(BATCH)
        batch, count = old, 0
        while True:
            with engine.begin() as connection:
                # A DELETE by the column, which has no index, would lock every row.
                ids = connection.execute(batch).scalars().all()
                if not ids:
                    return count
                # IGNORE keeps the rows that a foreign key still refers to.
                count += connection.execute(table.delete().prefix_with("IGNORE").where(table.c.id.in_(ids))).rowcount
            batch = old.where(table.c.id > ids[-1])


    def main(days: str, column: str, *tables: str) -> None:
        engine = sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"])
        for table in tables:
            print(f"deleted {purge(engine, table, column, int(days))} rows of {table}", flush=True)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-purge-rows-py-b0bf2b263428
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap cloudkitty-chart/ConfigMap/openstack/cloudkitty-register-programs-84a51b4e0513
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
          "name": "cloudkitty",
          "password": "CLOUDKITTY_PASSWORD",
          "roles": [
            "admin",
            "service"
          ],
          "project": "service"
        }
      ],
      "services": [
        {
          "type": "rating",
          "name": "cloudkitty",
          "endpoints": {
            "public": "https://rating.cloud.example.org",
            "internal": "https://cloudkitty-api.openstack.svc:8889",
            "admin": "https://cloudkitty-api.openstack.svc:8889"
          }
        }
      ]
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-register-programs-84a51b4e0513
  namespace: openstack
---
# kubernetes:core/v1:Service cloudkitty-chart/Service/openstack/cloudkitty-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8889
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/name: cloudkitty
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount cloudkitty-chart/ServiceAccount/openstack/cloudkitty
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cloudkitty-chart/NetworkPolicy/openstack/cloudkitty
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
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
        - port: 8889
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8041
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cloudkitty-chart/NetworkPolicy/openstack/cloudkitty-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8889
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cloudkitty-chart/NetworkPolicy/openstack/cloudkitty-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-cache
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
              app.kubernetes.io/name: cloudkitty
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget cloudkitty-chart/PodDisruptionBudget/openstack/cloudkitty-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget cloudkitty-chart/PodDisruptionBudget/openstack/cloudkitty-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-jobs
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
          - storage-init
    matchLabels:
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
---
# kubernetes:policy/v1:PodDisruptionBudget cloudkitty-chart/PodDisruptionBudget/openstack/cloudkitty-processor
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: processor
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-processor
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: processor
      app.kubernetes.io/instance: cloudkitty
      app.kubernetes.io/name: cloudkitty
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:core/v1:Secret database-cloudkitty-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: cloudkitty-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-cloudkitty-database-cloudkitty
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: cloudkitty
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-cloudkitty-grant-cloudkitty-cloudkitty
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-cloudkitty
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: cloudkitty
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: cloudkitty
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-cloudkitty-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: cloudkitty
  passwordSecretKeyRef:
    key: password
    name: cloudkitty-database
---
# random:index/randomPassword:RandomPassword database-cloudkitty-password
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
# kubernetes:core/v1:Secret queue-cloudkitty-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: cloudkitty-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-cloudkitty-notifying
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-notifying
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: ^(?!notifications\.)
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: cloudkitty
  vhost: ceilometer
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-cloudkitty-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: cloudkitty
  vhost: cloudkitty
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-cloudkitty-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: cloudkitty
---
# kubernetes:rabbitmq.com/v1beta1:User queue-cloudkitty-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
  namespace: openstack
spec:
  importCredentialsSecret:
    name: cloudkitty-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-cloudkitty-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: cloudkitty
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-cloudkitty-password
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
# kubernetes:core/v1:Secret cloudkitty-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: cloudkitty
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cloudkitty
    app.kubernetes.io/part-of: genestack
  name: cloudkitty-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword cloudkitty-keystone-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
