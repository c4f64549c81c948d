# kubernetes:apps/v1:Deployment glance-chart/Deployment/openstack/glance-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: glance
      app.kubernetes.io/name: glance
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-glance-database: [unknown]
        genestack.io/secret-glance-keystone: [unknown]
        genestack.io/secret-glance-queue: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: glance
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: glance
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/auth_middleware.py
            - /var/lib/openstack/bin/glance-api
            - --config-file
            - /etc/glance/glance-api.conf
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_DEFAULT__BIND_PORT
              value: "19292"
            - name: OS_DATABASE__SLAVE_CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3307/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__MYSQL_WSREP_SYNC_WAIT
              value: "1"
            - name: OS_DATABASE__SYNCHRONOUS_READER
              value: "false"
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "9292"
          livenessProbe:
            exec:
              command:
                - /var/lib/openstack/bin/python
                - -IS
                - /programs/answers.py
                - "19292"
                - /healthcheck
                - database-proxy.openstack.svc
                - "3306"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: api
          ports:
            - containerPort: 19292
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
            - mountPath: /etc/glance
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /var/lib/glance
              name: images
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "9292"
            - name: PROGRAM_PORT
              value: "19292"
            - name: REQUESTS
              value: "127"
            - name: RESERVE
              value: "true"
            - name: TLS
              value: ssl crt /etc/certificate/tls.crt
            - name: UPLOADS
              value: METH_PUT { path_end /file /stage } { req.fhdr(Content-Type,1) -m beg application/octet-stream }
            - name: UPLOAD_REQUESTS
              value: "64"
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 9292; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 9292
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
      serviceAccountName: glance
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
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: glance
              app.kubernetes.io/name: glance
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: glance
              app.kubernetes.io/name: glance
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
            secretName: glance-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: glance-api-conf-e6fa320c0c6d
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: images
          persistentVolumeClaim:
            claimName: glance-images
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: glance-api-programs-9ddb2f583a45
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler glance-chart/HorizontalPodAutoscaler/openstack/glance-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api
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
    name: glance-api
---
# kubernetes:batch/v1:CronJob glance-chart/CronJob/openstack/glance-db-purge
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: db-purge
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-db-purge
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
            app.kubernetes.io/instance: glance
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: glance
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/glance-manage
                - db
                - purge
                - --age_in_days
                - "30"
                - --max_rows
                - "200000"
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
                - mountPath: /etc/glance
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /var/lib/glance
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
                      name: glance-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-keystone
                - name: OS_BARBICAN_SERVICE_USER__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: glance-keystone
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
                - mountPath: /etc/glance
                  name: config
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /var/lib/glance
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
          serviceAccountName: glance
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
                      name: glance-api-conf-e6fa320c0c6d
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
  schedule: 50 2 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job glance-chart/Job/openstack/glance-db-contract-d3fb26ae68e6
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-contract
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-db-contract-d3fb26ae68e6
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
        genestack.io/secret-glance-database: [unknown]
        genestack.io/secret-glance-keystone: [unknown]
        genestack.io/secret-glance-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-contract
        app.kubernetes.io/instance: glance
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: glance
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/glance-manage
            - db_contract
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: db-contract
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
            - mountPath: /etc/glance
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/glance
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
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - mountPath: /etc/glance
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/glance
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
      serviceAccountName: glance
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
                  name: glance-job-config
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
# kubernetes:batch/v1:Job glance-chart/Job/openstack/glance-db-sync-e8524a985a64
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-db-sync-e8524a985a64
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
        genestack.io/secret-glance-database: [unknown]
        genestack.io/secret-glance-keystone: [unknown]
        genestack.io/secret-glance-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: glance
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: glance
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - /programs/glance_db.sh
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - mountPath: /etc/glance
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
            - mountPath: /var/lib/glance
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
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - mountPath: /etc/glance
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
            - mountPath: /var/lib/glance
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
      serviceAccountName: glance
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
                  name: glance-job-config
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
                  name: glance-db-sh-cff34fe6313a
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job glance-chart/Job/openstack/glance-metadefs-e02961336945
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: metadefs
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-metadefs-e02961336945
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
        genestack.io/secret-glance-database: [unknown]
        genestack.io/secret-glance-keystone: [unknown]
        genestack.io/secret-glance-queue: [unknown]
      labels:
        app.kubernetes.io/component: metadefs
        app.kubernetes.io/instance: glance
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: glance
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/seed.py
            - OS_DATABASE__CONNECTION
            - metadef_namespaces
            - /var/lib/openstack/bin/glance-manage
            - db_load_metadefs
            - /var/lib/openstack/etc/glance/metadefs
            - merge
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: metadefs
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
            - mountPath: /etc/glance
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
            - mountPath: /var/lib/glance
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
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - mountPath: /etc/glance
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
            - mountPath: /var/lib/glance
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
      serviceAccountName: glance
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
                  name: glance-job-config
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
                  name: glance-seed-py-08a74b317e20
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job glance-chart/Job/openstack/glance-register-5f0bae1cf04b
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-register-5f0bae1cf04b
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
        genestack.io/secret-glance-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: glance
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: glance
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
            - name: GLANCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - name: GLANCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
      serviceAccountName: glance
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
                  name: glance-register-programs-1b38e0869934
---
# kubernetes:batch/v1:Job glance-chart/Job/openstack/glance-upgrade-check-7a266de1b4f9
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-upgrade-check-7a266de1b4f9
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
        genestack.io/secret-glance-database: [unknown]
        genestack.io/secret-glance-keystone: [unknown]
        genestack.io/secret-glance-queue: [unknown]
      labels:
        app.kubernetes.io/component: upgrade-check
        app.kubernetes.io/instance: glance
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: glance
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/upgrade_check.py
            - "2026.1"
            - quay.io/airshipit/glance:2026.1-ubuntu_noble
            - glance-api
            - /var/lib/openstack/bin/glance-status
            - upgrade
            - check
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - mountPath: /etc/glance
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
            - mountPath: /var/lib/glance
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
                  name: glance-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://glance:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/glance?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://glance:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/glance
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_BARBICAN_SERVICE_USER__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: glance-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/glance:2026.1-ubuntu_noble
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
            - mountPath: /etc/glance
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
            - mountPath: /var/lib/glance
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
      serviceAccountName: glance-upgrade-check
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
                  name: glance-job-config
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
                  name: glance-upgrade-check-programs-1647df25b1d1
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-api-conf-e6fa320c0c6d
apiVersion: v1
data:
  glance-api.conf: |
    [DEFAULT]
    use_stderr = true
    bind_host = 0.0.0.0
    bind_port = 9292
    workers = 2
    http_keepalive = false
    public_endpoint = https://image.cloud.example.org
    limit_param_default = 1000
    enabled_backends = file:file
    enabled_import_methods = [glance-direct,copy-image]
    node_staging_uri = file:///var/lib/glance/staging
    show_image_direct_url = false

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 2
    max_overflow = 4

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = glance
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
    username = glance
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = image
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [barbican_service_user]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = glance
    user_domain_name = service
    project_name = service
    project_domain_name = service
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [glance_store]
    default_backend = file

    [file]
    filesystem_store_datadir = /var/lib/glance/images

    [os_glance_tasks_store]
    filesystem_store_datadir = /var/lib/glance/tasks

    [os_glance_staging_store]
    filesystem_store_datadir = /var/lib/glance/staging

    [paste_deploy]
    flavor = keystone
    config_file = /var/lib/openstack/etc/glance/glance-api-paste.ini

    [key_manager]
    backend = barbican

    [barbican]
    barbican_endpoint_type = internal
    barbican_region_name = RegionOne
    auth_endpoint = https://keystone-api.openstack.svc:5000/v3
    send_service_user_token = true
    cafile = /etc/internal-tls/ca.crt
    verify_ssl_path = /etc/internal-tls/ca.crt
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api-conf-e6fa320c0c6d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-api-programs-9ddb2f583a45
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
  answers.py: |
    """Tells whether a restart would help a program that serves: it gives no response, although the database is reachable.

    While the database is away, its requests wait for it, and a restart would only lose them.

    Usage: answers.py PORT PATH DATABASE_HOST DATABASE_PORT
    """

    import http.client
    import socket
    import sys


    def answered(port: int, path: str) -> bool:
        """Whether the program of this pod answers at all: with an error as well, for that is no reason for a restart."""
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
        try:
            connection.request("GET", path)
            connection.getresponse()
            return True
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()


    def greets(host: str, port: int) -> bool:
        """Whether a database is there. It speaks first; a proxy without one accepts the connection, and says nothing."""
        try:
            with socket.create_connection((host, port), timeout=5) as connection:
                return connection.recv(1) != b""
        except OSError:
            return False


    def main(port: str, path: str, database_host: str, database_port: str) -> None:
        if not answered(int(port), path) and greets(database_host, int(database_port)):
            sys.exit("no response, although the database is reachable")


    if __name__ == "__main__":
        main(*sys.argv[1:])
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
  ossa_2026_061.py: |
    """Requires an administrator to set an image's owner with the JSON Patch operation `add`, as Glance does for `replace`.

    https://security.openstack.org/ossa/OSSA-2026-061.html
    """

    from typing import Any

    from advisories import Function, around


    @around("glance.api.v2.images", "ImagesController._do_add")
    def protect_owner(add: Function, request: Any, image: Any, policy: Any, change: dict[str, Any]) -> None:
        from webob.exc import HTTPForbidden

        if change["path"][0] == "owner" and not request.context.is_admin:
            raise HTTPForbidden("Only an administrator can change the owner of an image.")
        add(request, image, policy, change)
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
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api-programs-9ddb2f583a45
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-db-sh-cff34fe6313a
apiVersion: v1
data:
  glance_db.sh: |
    #!/bin/sh
    # Makes Glance's tables, or widens those that are there for this release, so that the programs of the one before still
    # read them; `glance-manage db_contract` takes away what those needed, once they are gone.
    # New tables are made at once: step by step they would get triggers, which a server with a binary log refuses.
    set -eu
    manage=/var/lib/openstack/bin/glance-manage
    # An assignment, so that a failure ends the script: db_sync would contract the schema under the old pods.
    version=$($manage db_version)
    case $version in
    *expand* | *contract*)
      $manage db_expand
      $manage db_migrate
      ;;
    *) $manage db_sync ;;
    esac
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-db-sh-cff34fe6313a
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-job-config
apiVersion: v1
data:
  glance-api.conf: |
    [DEFAULT]
    use_stderr = true
    bind_host = 0.0.0.0
    bind_port = 9292
    workers = 2
    http_keepalive = false
    public_endpoint = https://image.cloud.example.org
    limit_param_default = 1000
    enabled_backends = file:file
    enabled_import_methods = [glance-direct,copy-image]
    node_staging_uri = file:///var/lib/glance/staging
    show_image_direct_url = false

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 2
    max_overflow = 4

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = glance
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
    username = glance
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.cloud.example.org/v3
    region_name = RegionOne
    interface = internal
    service_type = image
    http_connect_timeout = 8
    memcached_servers = cache-proxy.openstack.svc:11211,cache-proxy.openstack.svc:11212,cache-proxy.openstack.svc:11213
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true
    cafile = /etc/internal-tls/ca.crt

    [barbican_service_user]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = glance
    user_domain_name = service
    project_name = service
    project_domain_name = service
    cafile = /etc/internal-tls/ca.crt

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [glance_store]
    default_backend = file

    [file]
    filesystem_store_datadir = /var/lib/glance/images

    [os_glance_tasks_store]
    filesystem_store_datadir = /var/lib/glance/tasks

    [os_glance_staging_store]
    filesystem_store_datadir = /var/lib/glance/staging

    [paste_deploy]
    flavor = keystone
    config_file = /var/lib/openstack/etc/glance/glance-api-paste.ini

    [key_manager]
    backend = barbican

    [barbican]
    barbican_endpoint_type = internal
    barbican_region_name = RegionOne
    auth_endpoint = https://keystone-api.openstack.svc:5000/v3
    send_service_user_token = true
    cafile = /etc/internal-tls/ca.crt
    verify_ssl_path = /etc/internal-tls/ca.crt
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-register-programs-1b38e0869934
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
          "name": "glance",
          "password": "GLANCE_PASSWORD",
          "roles": [
            "service"
          ],
          "revoked_roles": [
            "admin"
          ],
          "project": "service"
        }
      ],
      "services": [
        {
          "type": "image",
          "name": "glance",
          "endpoints": {
            "public": "https://image.cloud.example.org",
            "internal": "https://glance-api.openstack.svc:9292",
            "admin": "https://glance-api.openstack.svc:9292"
          }
        }
      ]
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-register-programs-1b38e0869934
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-seed-py-08a74b317e20
apiVersion: v1
data:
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
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-seed-py-08a74b317e20
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap glance-chart/ConfigMap/openstack/glance-upgrade-check-programs-1647df25b1d1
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
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-upgrade-check-programs-1647df25b1d1
  namespace: openstack
---
# kubernetes:core/v1:PersistentVolumeClaim glance-chart/PersistentVolumeClaim/openstack/glance-images
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    helm.sh/resource-policy: keep
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: images
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-images
  namespace: openstack
spec:
  accessModes:
    - ReadWriteMany
  resources:
    requests:
      storage: 500Gi
---
# kubernetes:core/v1:Service glance-chart/Service/openstack/glance-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 9292
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: glance
    app.kubernetes.io/name: glance
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount glance-chart/ServiceAccount/openstack/glance
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount glance-chart/ServiceAccount/openstack/glance-upgrade-check
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-upgrade-check
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy glance-chart/NetworkPolicy/openstack/glance
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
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
        - port: 9292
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
        - port: 80
          protocol: TCP
      to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 169.254.0.0/16
              - 172.16.0.0/12
              - 192.168.0.0/16
        - ipBlock:
            cidr: ::/0
            except:
              - fc00::/7
              - fe80::/10
    - ports:
        - port: 443
          protocol: TCP
      to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 169.254.0.0/16
              - 172.16.0.0/12
              - 192.168.0.0/16
        - ipBlock:
            cidr: ::/0
            except:
              - fc00::/7
              - fe80::/10
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: glance
      app.kubernetes.io/name: glance
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy glance-chart/NetworkPolicy/openstack/glance-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 9292
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: glance
      app.kubernetes.io/name: glance
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy glance-chart/NetworkPolicy/openstack/glance-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-cache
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
              app.kubernetes.io/name: glance
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy glance-chart/NetworkPolicy/openstack/glance-upgrade-check-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-upgrade-check-kubernetes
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
      app.kubernetes.io/instance: glance
      app.kubernetes.io/name: glance
  policyTypes:
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget glance-chart/PodDisruptionBudget/openstack/glance-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: glance
      app.kubernetes.io/name: glance
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget glance-chart/PodDisruptionBudget/openstack/glance-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-jobs
  namespace: openstack
spec:
  minAvailable: 5
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - db-contract
          - db-sync
          - metadefs
          - register
          - upgrade-check
    matchLabels:
      app.kubernetes.io/instance: glance
      app.kubernetes.io/name: glance
---
# kubernetes:rbac.authorization.k8s.io/v1:Role glance-chart/Role/openstack/glance-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-upgrade-check
  namespace: openstack
rules:
  - apiGroups:
      - apps
    resourceNames:
      - glance-api
    resources:
      - deployments
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding glance-chart/RoleBinding/openstack/glance-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-upgrade-check
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: glance-upgrade-check
subjects:
  - kind: ServiceAccount
    name: glance-upgrade-check
    namespace: openstack
---
# kubernetes:core/v1:Secret database-glance-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: glance-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-glance-database-glance
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: glance
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-glance-grant-glance-glance
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-glance
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: glance
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: glance
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-glance-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: glance
  passwordSecretKeyRef:
    key: password
    name: glance-database
---
# random:index/randomPassword:RandomPassword database-glance-password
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
# kubernetes:core/v1:Secret queue-glance-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: glance-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-glance-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: glance
  vhost: glance
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-glance-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: glance
---
# kubernetes:rabbitmq.com/v1beta1:User queue-glance-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
  namespace: openstack
spec:
  importCredentialsSecret:
    name: glance-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-glance-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: glance
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-glance-password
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
# kubernetes:core/v1:Secret glance-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: glance
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: glance
    app.kubernetes.io/part-of: genestack
  name: glance-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword glance-keystone-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
