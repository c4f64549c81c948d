# kubernetes:apps/v1:Deployment keystone-chart/Deployment/openstack/keystone-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-keystone-database: [unknown]
        genestack.io/secret-token-cache-login: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:15000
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
            - --set=load-policies=keystone_totp:load_policies
            - --set=application=keystone_totp:load
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: TOKEN_CACHE
              value: token-cache.openstack.svc
            - name: TOKEN_CACHE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: token-cache-login
            - name: TOKEN_CACHE_CA
              value: /etc/token-cache/ca.crt
            - name: PYTHONPATH
              value: /programs
            - name: OS_CACHE__PROXIES
              value: keystone_cache.Login
            - name: OS_DATABASE__SLAVE_CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3307/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DATABASE__MYSQL_WSREP_SYNC_WAIT
              value: "1"
            - name: OS_DATABASE__SYNCHRONOUS_READER
              value: "false"
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "5000"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 15000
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/keystone-keys/credential
              name: credential-keys
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/keystone-keys/fernet
              name: fernet-keys
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/keystone
              name: state
            - mountPath: /etc/token-cache
              name: token-cache
              readOnly: true
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "5000"
            - name: PROGRAM_PORT
              value: "15000"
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
                  - sh /programs/no-clients.sh 5000; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 5000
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
      serviceAccountName: keystone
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
              app.kubernetes.io/instance: keystone
              app.kubernetes.io/name: keystone
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: keystone
              app.kubernetes.io/name: keystone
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
            secretName: keystone-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: keystone-conf-2fed5544956b
        - name: credential-keys
          secret:
            defaultMode: 288
            secretName: keystone-credential-keys
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: fernet-keys
          secret:
            defaultMode: 288
            secretName: keystone-fernet-keys
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: keystone-api-programs-fd70f3cd9e0d
        - emptyDir: {}
          name: state
        - name: token-cache
          secret:
            defaultMode: 288
            items:
              - key: ca.crt
                path: ca.crt
            secretName: internal-client
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler keystone-chart/HorizontalPodAutoscaler/openstack/keystone-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-api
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
    name: keystone-api
---
# kubernetes:batch/v1:CronJob keystone-chart/CronJob/openstack/keystone-credential-rotate
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: credential-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-rotate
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
            app.kubernetes.io/component: credential-rotate
            app.kubernetes.io/instance: keystone
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: keystone
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: true
          containers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/keys.py
                - rotate
                - keystone-credential-keys
                - "4"
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: keystone-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: PYTHONPATH
                  value: /programs
                - name: OS_CACHE__PROXIES
                  value: keystone_cache.Login
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: credential-rotate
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
                - mountPath: /etc/keystone
                  name: config
                  readOnly: true
                - mountPath: /etc/keystone-keys/credential
                  name: credential-keys
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/keystone-keys/fernet
                  name: fernet-keys
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/keystone
                  name: state
                - mountPath: /etc/token-cache
                  name: token-cache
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
                - database-proxy.openstack.svc:3306
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: keystone-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: PYTHONPATH
                  value: /programs
                - name: OS_CACHE__PROXIES
                  value: keystone_cache.Login
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
                - mountPath: /etc/keystone
                  name: config
                  readOnly: true
                - mountPath: /etc/keystone-keys/credential
                  name: credential-keys
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/keystone-keys/fernet
                  name: fernet-keys
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/keystone
                  name: state
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
            - command:
                - /var/lib/openstack/bin/keystone-manage
                - credential_migrate
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: keystone-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: PYTHONPATH
                  value: /programs
                - name: OS_CACHE__PROXIES
                  value: keystone_cache.Login
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: migrate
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
                - mountPath: /etc/keystone
                  name: config
                  readOnly: true
                - mountPath: /etc/keystone-keys/credential
                  name: credential-keys
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/keystone-keys/fernet
                  name: fernet-keys
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/keystone
                  name: state
                - mountPath: /etc/token-cache
                  name: token-cache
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
          serviceAccountName: keystone-credential-rotate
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
                      name: keystone-conf-2fed5544956b
            - name: credential-keys
              secret:
                defaultMode: 288
                secretName: keystone-credential-keys
            - name: database-tls
              secret:
                defaultMode: 288
                secretName: database-ca-bundle
            - name: fernet-keys
              secret:
                defaultMode: 288
                secretName: keystone-fernet-keys
            - name: internal-tls
              secret:
                defaultMode: 288
                secretName: internal-client
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: keystone-credential-rotate-programs-f2d50fe72c65
            - emptyDir: {}
              name: state
            - name: token-cache
              secret:
                defaultMode: 288
                items:
                  - key: ca.crt
                    path: ca.crt
                secretName: internal-client
  schedule: 30 3 1 * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob keystone-chart/CronJob/openstack/keystone-fernet-rotate
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: fernet-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-rotate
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
            app.kubernetes.io/component: fernet-rotate
            app.kubernetes.io/instance: keystone
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: keystone
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: true
          containers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/keys.py
                - rotate
                - keystone-fernet-keys
                - "7"
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: keystone-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: fernet-rotate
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
                - mountPath: /etc/keystone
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
                - mountPath: /var/lib/keystone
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
          serviceAccountName: keystone-fernet-rotate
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
                      name: keystone-conf-2fed5544956b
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
                      name: keystone-fernet-setup-programs-f1d052aadaeb
            - emptyDir: {}
              name: state
  schedule: 0 */12 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob keystone-chart/CronJob/openstack/keystone-trust-flush
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: trust-flush
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-trust-flush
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
            app.kubernetes.io/component: trust-flush
            app.kubernetes.io/instance: keystone
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: keystone
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/keystone-manage
                - trust_flush
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: keystone-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: PYTHONPATH
                  value: /programs
                - name: OS_CACHE__PROXIES
                  value: keystone_cache.Login
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: trust-flush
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
                - mountPath: /etc/keystone
                  name: config
                  readOnly: true
                - mountPath: /etc/keystone-keys/credential
                  name: credential-keys
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/keystone-keys/fernet
                  name: fernet-keys
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/keystone
                  name: state
                - mountPath: /etc/token-cache
                  name: token-cache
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
                - database-proxy.openstack.svc:3306
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: keystone-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: PYTHONPATH
                  value: /programs
                - name: OS_CACHE__PROXIES
                  value: keystone_cache.Login
                - name: REQUESTS_CA_BUNDLE
                  value: /etc/internal-tls/ca.crt
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
                - mountPath: /etc/keystone
                  name: config
                  readOnly: true
                - mountPath: /etc/keystone-keys/credential
                  name: credential-keys
                  readOnly: true
                - mountPath: /etc/database-tls
                  name: database-tls
                  readOnly: true
                - mountPath: /etc/keystone-keys/fernet
                  name: fernet-keys
                  readOnly: true
                - mountPath: /etc/internal-tls
                  name: internal-tls
                  readOnly: true
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/keystone
                  name: state
                - mountPath: /etc/token-cache
                  name: token-cache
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
          serviceAccountName: keystone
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
                      name: keystone-conf-2fed5544956b
            - name: credential-keys
              secret:
                defaultMode: 288
                secretName: keystone-credential-keys
            - name: database-tls
              secret:
                defaultMode: 288
                secretName: database-ca-bundle
            - name: fernet-keys
              secret:
                defaultMode: 288
                secretName: keystone-fernet-keys
            - name: internal-tls
              secret:
                defaultMode: 288
                secretName: internal-client
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: keystone-trust-flush-programs-6e50ed3015b5
            - emptyDir: {}
              name: state
            - name: token-cache
              secret:
                defaultMode: 288
                items:
                  - key: ca.crt
                    path: ca.crt
                secretName: internal-client
  schedule: 20 3 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job keystone-chart/Job/openstack/keystone-bootstrap-654ad255238e
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: bootstrap
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-bootstrap-654ad255238e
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
        genestack.io/secret-keystone-admin: [unknown]
        genestack.io/secret-keystone-database: [unknown]
        genestack.io/secret-token-cache-login: [unknown]
      labels:
        app.kubernetes.io/component: bootstrap
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/bootstrap.py
            - '{"ignore_change_password_upon_first_use":true,"ignore_password_expiry":true,"ignore_lockout_failure_attempts":true,"ignore_user_inactivity":true,"multi_factor_auth_enabled":false}'
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_BOOTSTRAP_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: OS_BOOTSTRAP_REGION_ID
              value: RegionOne
            - name: OS_BOOTSTRAP_ADMIN_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: OS_BOOTSTRAP_INTERNAL_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: OS_BOOTSTRAP_PUBLIC_URL
              value: https://identity.cloud.example.org/v3
            - name: TOKEN_CACHE
              value: token-cache.openstack.svc
            - name: TOKEN_CACHE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: token-cache-login
            - name: TOKEN_CACHE_CA
              value: /etc/token-cache/ca.crt
            - name: PYTHONPATH
              value: /programs
            - name: OS_CACHE__PROXIES
              value: keystone_cache.Login
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: bootstrap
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/keystone-keys/credential
              name: credential-keys
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/keystone-keys/fernet
              name: fernet-keys
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/keystone
              name: state
            - mountPath: /etc/token-cache
              name: token-cache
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
            - database-proxy.openstack.svc:3306
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_BOOTSTRAP_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: OS_BOOTSTRAP_REGION_ID
              value: RegionOne
            - name: OS_BOOTSTRAP_ADMIN_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: OS_BOOTSTRAP_INTERNAL_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: OS_BOOTSTRAP_PUBLIC_URL
              value: https://identity.cloud.example.org/v3
            - name: TOKEN_CACHE
              value: token-cache.openstack.svc
            - name: TOKEN_CACHE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: token-cache-login
            - name: TOKEN_CACHE_CA
              value: /etc/token-cache/ca.crt
            - name: PYTHONPATH
              value: /programs
            - name: OS_CACHE__PROXIES
              value: keystone_cache.Login
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/keystone-keys/credential
              name: credential-keys
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/keystone-keys/fernet
              name: fernet-keys
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/keystone
              name: state
            - mountPath: /etc/token-cache
              name: token-cache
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
      serviceAccountName: keystone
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
                  name: keystone-job-config
        - name: credential-keys
          secret:
            defaultMode: 288
            secretName: keystone-credential-keys
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: fernet-keys
          secret:
            defaultMode: 288
            secretName: keystone-fernet-keys
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: programs
          projected:
            sources:
              - configMap:
                  name: keystone-bootstrap-programs-5141ca2708f5
        - emptyDir: {}
          name: state
        - name: token-cache
          secret:
            defaultMode: 288
            items:
              - key: ca.crt
                path: ca.crt
            secretName: internal-client
---
# kubernetes:batch/v1:Job keystone-chart/Job/openstack/keystone-credential-setup-719664964ae9
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: credential-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-setup-719664964ae9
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
        genestack.io/secret-keystone-database: [unknown]
      labels:
        app.kubernetes.io/component: credential-setup
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/keys.py
            - setup
            - keystone-credential-keys
            - "4"
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: credential-setup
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
            - mountPath: /etc/keystone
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
            - mountPath: /var/lib/keystone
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
      serviceAccountName: keystone-credential-setup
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
                  name: keystone-job-config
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
                  name: keystone-fernet-setup-programs-f1d052aadaeb
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job keystone-chart/Job/openstack/keystone-db-contract-e1a341b5a91e
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-contract
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-db-contract-e1a341b5a91e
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
        genestack.io/secret-keystone-database: [unknown]
      labels:
        app.kubernetes.io/component: db-contract
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/keystone-manage
            - db_sync
            - --contract
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/keystone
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
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/keystone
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
      serviceAccountName: keystone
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
                  name: keystone-job-config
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
# kubernetes:batch/v1:Job keystone-chart/Job/openstack/keystone-db-sync-b3f8a6c514b0
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-db-sync-b3f8a6c514b0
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
        genestack.io/secret-keystone-database: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/keystone-manage
            - db_sync
            - --expand
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/keystone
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
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
            - mountPath: /etc/keystone
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /var/lib/keystone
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
      serviceAccountName: keystone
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
                  name: keystone-job-config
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
# kubernetes:batch/v1:Job keystone-chart/Job/openstack/keystone-deregister-9505db4ed052
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: deregister
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-deregister-9505db4ed052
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
        genestack.io/secret-keystone-admin: [unknown]
        genestack.io/secret-keystone-database: [unknown]
      labels:
        app.kubernetes.io/component: deregister
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/deregister.py
            - RegionOne
            - openstack
            - service
            - keystone
            - glance
            - placement
            - barbican
            - cinder
            - neutron
            - nova
            - heat
            - horizon
            - skyline
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: AUTH_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: deregister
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
            - mountPath: /etc/keystone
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
            - mountPath: /var/lib/keystone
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
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: AUTH_URL
              value: https://keystone-api.openstack.svc:5000/v3
            - name: ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-admin
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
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
            - mountPath: /etc/keystone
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
            - mountPath: /var/lib/keystone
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
      serviceAccountName: keystone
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
                  name: keystone-job-config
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
                  name: keystone-deregister-programs-58722e6c4360
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job keystone-chart/Job/openstack/keystone-fernet-setup-d8caf3299931
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: fernet-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-setup-d8caf3299931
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
        genestack.io/secret-keystone-database: [unknown]
      labels:
        app.kubernetes.io/component: fernet-setup
        app.kubernetes.io/instance: keystone
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: keystone
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/keys.py
            - setup
            - keystone-fernet-keys
            - "7"
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: keystone-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://keystone:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/keystone?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: fernet-setup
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
            - mountPath: /etc/keystone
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
            - mountPath: /var/lib/keystone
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
      serviceAccountName: keystone-fernet-setup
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
                  name: keystone-job-config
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
                  name: keystone-fernet-setup-programs-f1d052aadaeb
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-api-programs-fd70f3cd9e0d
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
  cache_login.py: |
    """Logs connections in to the token cache, because neither python-memcached nor pymemcache can send a password.

    The environment has the DNS name of the cache's Service (TOKEN_CACHE), the password (TOKEN_CACHE_PASSWORD) and, with TLS, the
    file of the CA (TOKEN_CACHE_CA). The protocol is under "Authentication" in
    https://github.com/memcached/memcached/blob/1.6.38/doc/protocol.txt
    """

    import os
    import socket
    import ssl


    def log_in(connection: socket.socket, host: str) -> socket.socket:
        """Returns the connection to use from now on, which is the same one for a host of any other cache. Raises OSError."""
        service = host.partition(".")[2]
        if service != os.environ.get("TOKEN_CACHE"):
            return connection
        # Otherwise the login would wait 40 ms for the acknowledgment of the TLS handshake.
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if ca_file := os.environ.get("TOKEN_CACHE_CA"):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(ca_file)
            connection = context.wrap_socket(connection, server_hostname=service)
        credentials = f"client {os.environ['TOKEN_CACHE_PASSWORD']}".encode()
        connection.sendall(b"set login 0 0 %d\r\n%s\r\n" % (len(credentials), credentials))
        with connection.makefile("rb") as responses:
            response = responses.readline()
        if response != b"STORED\r\n":
            connection.close()
            raise ConnectionError(f"memcached at {host} refused the login: {response!r}")
        return connection
  keystone_cache.py: |
    """Makes python-memcached log in to the token cache.

    The option [cache] proxies names a class of this module, so that the API and every keystone-manage command import it.
    """

    import socket

    import memcache
    from cache_login import log_in
    from dogpile.cache.proxy import ProxyBackend

    get_socket = memcache._Host._get_socket


    def get_logged_in_socket(host: memcache._Host) -> socket.socket | None:
        previous = host.socket
        connection = get_socket(host)
        if connection is None or connection is previous:
            return connection
        try:
            host.socket = log_in(connection, host.ip)
        except OSError as error:
            host.mark_dead(f"login: {error}")
        return host.socket


    memcache._Host._get_socket = get_logged_in_socket


    class Login(ProxyBackend):
        """Passes every call on."""
  keystone_totp.py: |
    """Keystone for uWSGI, where a TOTP code alone is not enough to log in.

    Keystone accepts any single method for a user without MFA rules, and does not count wrong codes. Such a user would be
    protected by six digits from the moment that a TOTP credential is created.
    """

    from collections.abc import Iterable

    from keystone.auth.core import UserMFARulesValidator
    from keystone.common.rbac_enforcer.enforcer import RBACEnforcer
    from keystone.server import wsgi

    meets_rules = UserMFARulesValidator.check_auth_methods_against_rules


    def is_sufficient(user_id: str, auth_methods: Iterable[str]) -> bool:
        return set(auth_methods) != {"totp"} and meets_rules(user_id, auth_methods)


    UserMFARulesValidator.check_auth_methods_against_rules = staticmethod(is_sufficient)

    load = wsgi.initialize_public_application


    def load_policies() -> None:
        enforcer = RBACEnforcer()
        # As it does by itself during a request.
        enforcer.suppress_deprecation_warnings = True
        enforcer._enforcer.load_rules()
  no-clients.sh: |
    #!/bin/sh
    # Waits until no client is connected to the port that is given, first for as long as new ones may still come.
    set -eu
    sleep 5
    # Local port in hexadecimal, and 01 for a connection that is established:
    # https://www.kernel.org/doc/html/latest/networking/proc_net_tcp.html
    established="^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F]+:[0-9A-F]+ 01 "
    while grep -Eqs "$established" /proc/net/tcp /proc/net/tcp6; do sleep 1; done
  ossa_2026_015_keys.py: |
    """Refuses a request with two spellings of one attribute, such as `user_id` and `user-id`.

    Keystone checks its policy against one, then replaces hyphens and colons, and stores the other. Any user could thus create a
    credential, such as a TOTP secret, for an administrator. OSSA-2026-015 describes that result, but its fix leaves this path open.
    """

    from typing import Any

    from advisories import Function, around


    @around("keystone.server.flask.common", "ResourceBase._normalize_dict")
    def refuse_duplicates(normalize: Function, attributes: dict[str, Any]) -> dict[str, Any]:
        from keystone import exception

        normalized = normalize(attributes)
        if len(normalized) < len(attributes):
            raise exception.ValidationError(message="Two attributes differ only in hyphens, colons or underscores. Remove one of them.")
        return normalized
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
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-api-programs-fd70f3cd9e0d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-bootstrap-programs-5141ca2708f5
apiVersion: v1
data:
  bootstrap.py: |
    """Runs `keystone-manage bootstrap`, with what Jobs and domains need beside it.

    User admin, as whom Jobs log in, is exempt from rules for people's passwords. Keystone's own command fails where such a
    rule has locked the user out, and Keystone's API lets nobody in then who could mend it.

    Domains whose people are in LDAP are made here, before Keystone starts: it reads their files once, and passes over
    those of domains that it does not have.

    Usage: bootstrap.py USER_OPTIONS [DOMAIN...]   options of user admin, as JSON; OS_BOOTSTRAP_PASSWORD and the like in the
                                                   environment, as for keystone-manage
    """

    import importlib
    import json
    import sys
    import uuid

    import keystone.conf
    from keystone import exception
    from keystone.cmd import bootstrap, cli
    from keystone.common.provider_api import ProviderAPIs


    class Bootstrapper(bootstrap.Bootstrapper):
        """Keystone's own, with a frame around it."""

        options: dict[str, bool]
        domains: list[str]

        def bootstrap(self) -> None:
            self.exempt_admin()
            # The service catalog is the last step of Keystone's bootstrap.
            if any(service["type"] == "identity" for service in ProviderAPIs.catalog_api.list_services()):
                self.update()
            else:
                super().bootstrap()
            # At first there was no such user before.
            self.exempt_admin()
            for domain in self.domains:
                ensure_domain(domain)

        def update(self) -> None:
            """Keystone's steps, without those that would reset the default roles and what they imply."""
            self._bootstrap_default_domain()
            self._bootstrap_project()
            self._bootstrap_admin_user()
            self.admin_role_id = self._ensure_role_exists(self.admin_role_name)["id"]
            self._bootstrap_project_role_assignment()
            self._bootstrap_system_role_assignment()
            self._bootstrap_region()
            self._bootstrap_catalog()

        def exempt_admin(self) -> None:
            users = ProviderAPIs.identity_api
            domain = keystone.conf.CONF.identity.default_domain_id
            try:
                user = users.get_user_by_name(self.admin_username, domain)
            except exception.UserNotFound:
                return
            if not user["enabled"] or not self.options.items() <= user["options"].items():
                users.update_user(user["id"], {"enabled": True, "options": self.options})


    def ensure_domain(name: str) -> None:
        domains = ProviderAPIs.resource_api
        try:
            domains.get_domain_by_name(name)
        except exception.DomainNotFound:
            made = {"id": uuid.uuid4().hex, "name": name, "enabled": True}
            domains.create_domain(made["id"], made)


    def check_ldap() -> None:
        """Without this module a Keystone with such domains answers nobody, of whatever domain."""
        try:
            importlib.import_module("keystone.identity.backends.ldap")
        except ImportError as error:
            sys.exit(
                f"Keystone's image has no LDAP: {error}\n"
                "  fix: set genestack:keystone.image to one with python-ldap and ldappool"
            )


    if __name__ == "__main__":
        Bootstrapper.options = json.loads(sys.argv[1])
        Bootstrapper.domains = sys.argv[2:]
        if Bootstrapper.domains:
            check_ldap()
        # Where the command looks for it.
        bootstrap.Bootstrapper = Bootstrapper
        cli.main(["keystone-manage", "bootstrap"])
  cache_login.py: |
    """Logs connections in to the token cache, because neither python-memcached nor pymemcache can send a password.

    The environment has the DNS name of the cache's Service (TOKEN_CACHE), the password (TOKEN_CACHE_PASSWORD) and, with TLS, the
    file of the CA (TOKEN_CACHE_CA). The protocol is under "Authentication" in
    https://github.com/memcached/memcached/blob/1.6.38/doc/protocol.txt
    """

    import os
    import socket
    import ssl


    def log_in(connection: socket.socket, host: str) -> socket.socket:
        """Returns the connection to use from now on, which is the same one for a host of any other cache. Raises OSError."""
        service = host.partition(".")[2]
        if service != os.environ.get("TOKEN_CACHE"):
            return connection
        # Otherwise the login would wait 40 ms for the acknowledgment of the TLS handshake.
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if ca_file := os.environ.get("TOKEN_CACHE_CA"):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(ca_file)
            connection = context.wrap_socket(connection, server_hostname=service)
        credentials = f"client {os.environ['TOKEN_CACHE_PASSWORD']}".encode()
        connection.sendall(b"set login 0 0 %d\r\n%s\r\n" % (len(credentials), credentials))
        with connection.makefile("rb") as responses:
            response = responses.readline()
        if response != b"STORED\r\n":
            connection.close()
            raise ConnectionError(f"memcached at {host} refused the login: {response!r}")
        return connection
  keystone_cache.py: |
    """Makes python-memcached log in to the token cache.

    The option [cache] proxies names a class of this module, so that the API and every keystone-manage command import it.
    """

    import socket

    import memcache
    from cache_login import log_in
    from dogpile.cache.proxy import ProxyBackend

    get_socket = memcache._Host._get_socket


    def get_logged_in_socket(host: memcache._Host) -> socket.socket | None:
        previous = host.socket
        connection = get_socket(host)
        if connection is None or connection is previous:
            return connection
        try:
            host.socket = log_in(connection, host.ip)
        except OSError as error:
            host.mark_dead(f"login: {error}")
        return host.socket


    memcache._Host._get_socket = get_logged_in_socket


    class Login(ProxyBackend):
        """Passes every call on."""
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-bootstrap-programs-5141ca2708f5
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-conf-2fed5544956b
apiVersion: v1
data:
  keystone.conf: |
    [DEFAULT]
    use_stderr = true
    default_log_levels = sqlalchemy=WARN,stevedore=WARN,urllib3.connectionpool=WARN,dogpile.core.dogpile=INFO,keystone.common.fernet_utils=ERROR

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 4

    [cache]
    enabled = true
    backend = oslo_cache.memcache_pool
    memcache_servers = token-cache-0.token-cache.openstack.svc:11211,token-cache-1.token-cache.openstack.svc:11211,token-cache-2.token-cache.openstack.svc:11211
    memcache_dead_retry = 30

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [identity]
    max_password_length = 72
    password_hash_rounds = 10

    [auth]
    methods = external,password,token,oauth1,mapped,application_credential,totp

    [security_compliance]
    lockout_failure_attempts = 10
    lockout_duration = 300

    [token]
    provider = fernet

    [fernet_tokens]
    key_repository = /etc/keystone-keys/fernet
    max_active_keys = 7

    [fernet_receipts]
    key_repository = /etc/keystone-keys/fernet
    max_active_keys = 7

    [credential]
    key_repository = /etc/keystone-keys/credential
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-conf-2fed5544956b
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-credential-rotate-programs-f2d50fe72c65
apiVersion: v1
data:
  cache_login.py: |
    """Logs connections in to the token cache, because neither python-memcached nor pymemcache can send a password.

    The environment has the DNS name of the cache's Service (TOKEN_CACHE), the password (TOKEN_CACHE_PASSWORD) and, with TLS, the
    file of the CA (TOKEN_CACHE_CA). The protocol is under "Authentication" in
    https://github.com/memcached/memcached/blob/1.6.38/doc/protocol.txt
    """

    import os
    import socket
    import ssl


    def log_in(connection: socket.socket, host: str) -> socket.socket:
        """Returns the connection to use from now on, which is the same one for a host of any other cache. Raises OSError."""
        service = host.partition(".")[2]
        if service != os.environ.get("TOKEN_CACHE"):
            return connection
        # Otherwise the login would wait 40 ms for the acknowledgment of the TLS handshake.
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if ca_file := os.environ.get("TOKEN_CACHE_CA"):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(ca_file)
            connection = context.wrap_socket(connection, server_hostname=service)
        credentials = f"client {os.environ['TOKEN_CACHE_PASSWORD']}".encode()
        connection.sendall(b"set login 0 0 %d\r\n%s\r\n" % (len(credentials), credentials))
        with connection.makefile("rb") as responses:
            response = responses.readline()
        if response != b"STORED\r\n":
            connection.close()
            raise ConnectionError(f"memcached at {host} refused the login: {response!r}")
        return connection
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
  keystone_cache.py: |
    """Makes python-memcached log in to the token cache.

    The option [cache] proxies names a class of this module, so that the API and every keystone-manage command import it.
    """

    import socket

    import memcache
    from cache_login import log_in
    from dogpile.cache.proxy import ProxyBackend

    get_socket = memcache._Host._get_socket


    def get_logged_in_socket(host: memcache._Host) -> socket.socket | None:
        previous = host.socket
        connection = get_socket(host)
        if connection is None or connection is previous:
            return connection
        try:
            host.socket = log_in(connection, host.ip)
        except OSError as error:
            host.mark_dead(f"login: {error}")
        return host.socket


    memcache._Host._get_socket = get_logged_in_socket


    class Login(ProxyBackend):
        """Passes every call on."""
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
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-rotate-programs-f2d50fe72c65
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-deregister-programs-58722e6c4360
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
  deregister.py: |
    """Takes out of Keystone's catalogue what this cloud no longer has: services that are not deployed, whose users are
    disabled, and its endpoints in regions that it has left.

    In each region, endpoints are this cloud's where the internal one leads to a Service of its namespace. What somebody else
    has registered is theirs, and a service with endpoints of theirs stays.

    Usage: deregister.py REGION NAMESPACE USER_DOMAIN SERVICE...   (those that are deployed);
    AUTH_URL, ADMIN_PASSWORD in the environment
    """

    import re
    import sys
    import urllib.parse

    from administrator import connect, log

    OBJECT_STORAGE = "genestack:ceph-rgw"


    def owners_of(endpoints, namespace):
        """Region -> the deployed service whose endpoints are there: `heat` for http://heat-cfn.openstack.svc:8000."""
        owners = {}
        for endpoint in endpoints:
            host = urllib.parse.urlsplit(endpoint["url"]).hostname or ""
            found = re.fullmatch(rf"([a-z0-9]+)-[a-z0-9-]+\.{re.escape(namespace)}\.svc", host)
            if endpoint["interface"] == "internal" and found:
                owners[endpoint["region_id"]] = found[1]
        return owners


    def main(region, namespace, user_domain, *deployed):
        identity = connect()
        domain = identity.find("domain", user_domain)
        own_regions = {region, *owners_of(identity.list("endpoint"), namespace)}
        # Object storage first: a retry could no longer tell from the other services that a former region was this cloud's.
        for service in sorted(identity.list("service"), key=lambda one: one.get("description") != OBJECT_STORAGE):
            # Not taken from the list of all endpoints, which Keystone's list_limit may truncate.
            endpoints = identity.list("endpoint", service_id=service["id"])
            owners = owners_of(endpoints, namespace)
            if service.get("description") == OBJECT_STORAGE:
                # It runs elsewhere, so its URLs do not identify it.
                owners = {endpoint["region_id"]: "ceph-rgw" for endpoint in endpoints if endpoint["region_id"] in own_regions}
            is_deployed = any(owner in deployed for owner in owners.values())
            if is_deployed and region not in owners:
                # Whoever looks for it finds it in the old region until it is in the new one.
                continue
            left = owners.keys() - {region} if is_deployed else owners.keys()
            gone = [endpoint for endpoint in endpoints if endpoint["region_id"] in left]
            if not gone:
                continue
            if len(gone) < len(endpoints):
                for endpoint in gone:
                    identity.delete("endpoint", endpoint)
                    log(f"deleted endpoint {service['type']} {endpoint['interface']} of {endpoint['region_id']}")
                continue
            for owner in set(owners.values()):
                user = domain and identity.find("user", owner, domain_id=domain["id"])
                if user and user["enabled"]:
                    # Not deleted: Keystone would delete the user's trusts, on which resources such as Heat's stacks depend.
                    identity.update("user", user, enabled=False)
                    log(f"disabled user {owner}")
            # Last, because a retry finds the user only through the endpoints, which are deleted with the service.
            identity.delete("service", service)
            log(f"deleted service {service['type']} {service['name']}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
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
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-deregister-programs-58722e6c4360
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-fernet-setup-programs-f1d052aadaeb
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
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-setup-programs-f1d052aadaeb
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-job-config
apiVersion: v1
data:
  keystone.conf: |
    [DEFAULT]
    use_stderr = true
    default_log_levels = sqlalchemy=WARN,stevedore=WARN,urllib3.connectionpool=WARN,dogpile.core.dogpile=INFO,keystone.common.fernet_utils=ERROR

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 1
    max_overflow = 4

    [cache]
    enabled = true
    backend = oslo_cache.memcache_pool
    memcache_servers = token-cache-0.token-cache.openstack.svc:11211,token-cache-1.token-cache.openstack.svc:11211,token-cache-2.token-cache.openstack.svc:11211
    memcache_dead_retry = 30

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [identity]
    max_password_length = 72
    password_hash_rounds = 10

    [auth]
    methods = external,password,token,oauth1,mapped,application_credential,totp

    [security_compliance]
    lockout_failure_attempts = 10
    lockout_duration = 300

    [token]
    provider = fernet

    [fernet_tokens]
    key_repository = /etc/keystone-keys/fernet
    max_active_keys = 7

    [fernet_receipts]
    key_repository = /etc/keystone-keys/fernet
    max_active_keys = 7

    [credential]
    key_repository = /etc/keystone-keys/credential
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap keystone-chart/ConfigMap/openstack/keystone-trust-flush-programs-6e50ed3015b5
apiVersion: v1
data:
  cache_login.py: |
    """Logs connections in to the token cache, because neither python-memcached nor pymemcache can send a password.

    The environment has the DNS name of the cache's Service (TOKEN_CACHE), the password (TOKEN_CACHE_PASSWORD) and, with TLS, the
    file of the CA (TOKEN_CACHE_CA). The protocol is under "Authentication" in
    https://github.com/memcached/memcached/blob/1.6.38/doc/protocol.txt
    """

    import os
    import socket
    import ssl


    def log_in(connection: socket.socket, host: str) -> socket.socket:
        """Returns the connection to use from now on, which is the same one for a host of any other cache. Raises OSError."""
        service = host.partition(".")[2]
        if service != os.environ.get("TOKEN_CACHE"):
            return connection
        # Otherwise the login would wait 40 ms for the acknowledgment of the TLS handshake.
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if ca_file := os.environ.get("TOKEN_CACHE_CA"):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(ca_file)
            connection = context.wrap_socket(connection, server_hostname=service)
        credentials = f"client {os.environ['TOKEN_CACHE_PASSWORD']}".encode()
        connection.sendall(b"set login 0 0 %d\r\n%s\r\n" % (len(credentials), credentials))
        with connection.makefile("rb") as responses:
            response = responses.readline()
        if response != b"STORED\r\n":
            connection.close()
            raise ConnectionError(f"memcached at {host} refused the login: {response!r}")
        return connection
  keystone_cache.py: |
    """Makes python-memcached log in to the token cache.

    The option [cache] proxies names a class of this module, so that the API and every keystone-manage command import it.
    """

    import socket

    import memcache
    from cache_login import log_in
    from dogpile.cache.proxy import ProxyBackend

    get_socket = memcache._Host._get_socket


    def get_logged_in_socket(host: memcache._Host) -> socket.socket | None:
        previous = host.socket
        connection = get_socket(host)
        if connection is None or connection is previous:
            return connection
        try:
            host.socket = log_in(connection, host.ip)
        except OSError as error:
            host.mark_dead(f"login: {error}")
        return host.socket


    memcache._Host._get_socket = get_logged_in_socket


    class Login(ProxyBackend):
        """Passes every call on."""
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-trust-flush-programs-6e50ed3015b5
  namespace: openstack
---
# kubernetes:core/v1:Service keystone-chart/Service/openstack/keystone-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 5000
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/name: keystone
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount keystone-chart/ServiceAccount/openstack/keystone
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount keystone-chart/ServiceAccount/openstack/keystone-credential-rotate
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: credential-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-rotate
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount keystone-chart/ServiceAccount/openstack/keystone-credential-setup
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: credential-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-setup
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount keystone-chart/ServiceAccount/openstack/keystone-fernet-rotate
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: fernet-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-rotate
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount keystone-chart/ServiceAccount/openstack/keystone-fernet-setup
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: fernet-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-setup
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 5000
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone-credential-rotate-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: credential-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-rotate-kubernetes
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
      app.kubernetes.io/component: credential-rotate
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone-credential-setup-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: credential-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-setup-kubernetes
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
      app.kubernetes.io/component: credential-setup
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone-fernet-rotate-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: fernet-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-rotate-kubernetes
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
      app.kubernetes.io/component: fernet-rotate
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone-fernet-setup-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: fernet-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-setup-kubernetes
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
      app.kubernetes.io/component: fernet-setup
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy keystone-chart/NetworkPolicy/openstack/keystone-token-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: token-cache
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-token-cache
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
                  - bootstrap
                  - trust-flush
                  - credential-rotate
            matchLabels:
              app.kubernetes.io/name: keystone
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: token-cache
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget keystone-chart/PodDisruptionBudget/openstack/keystone-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget keystone-chart/PodDisruptionBudget/openstack/keystone-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-jobs
  namespace: openstack
spec:
  minAvailable: 6
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - bootstrap
          - credential-setup
          - db-contract
          - db-sync
          - deregister
          - fernet-setup
    matchLabels:
      app.kubernetes.io/instance: keystone
      app.kubernetes.io/name: keystone
---
# kubernetes:rbac.authorization.k8s.io/v1:Role keystone-chart/Role/openstack/keystone-credential-rotate
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: credential-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-rotate
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-credential-keys
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role keystone-chart/Role/openstack/keystone-credential-setup
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: credential-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-setup
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-credential-keys
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role keystone-chart/Role/openstack/keystone-fernet-rotate
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: fernet-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-rotate
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-fernet-keys
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role keystone-chart/Role/openstack/keystone-fernet-setup
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: fernet-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-setup
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-fernet-keys
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding keystone-chart/RoleBinding/openstack/keystone-credential-rotate
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: credential-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-rotate
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: keystone-credential-rotate
subjects:
  - kind: ServiceAccount
    name: keystone-credential-rotate
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding keystone-chart/RoleBinding/openstack/keystone-credential-setup
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: credential-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-setup
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: keystone-credential-setup
subjects:
  - kind: ServiceAccount
    name: keystone-credential-setup
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding keystone-chart/RoleBinding/openstack/keystone-fernet-rotate
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: fernet-rotate
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-rotate
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: keystone-fernet-rotate
subjects:
  - kind: ServiceAccount
    name: keystone-fernet-rotate
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding keystone-chart/RoleBinding/openstack/keystone-fernet-setup
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: fernet-setup
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-setup
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: keystone-fernet-setup
subjects:
  - kind: ServiceAccount
    name: keystone-fernet-setup
    namespace: openstack
---
# kubernetes:core/v1:Secret database-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: keystone-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-keystone-database-keystone
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: keystone
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-keystone-grant-keystone-keystone
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-keystone
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: keystone
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: keystone
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-keystone-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: keystone
  passwordSecretKeyRef:
    key: password
    name: keystone-database
---
# random:index/randomPassword:RandomPassword database-keystone-password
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
# kubernetes:core/v1:Secret keystone-admin-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: admin
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-admin
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:core/v1:Secret keystone-credential-keys
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: credential-keys
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-credential-keys
  namespace: openstack
type: Opaque
---
# kubernetes:core/v1:Secret keystone-fernet-keys
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: fernet-keys
    app.kubernetes.io/instance: keystone
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: keystone
    app.kubernetes.io/part-of: genestack
  name: keystone-fernet-keys
  namespace: openstack
type: Opaque
---
# random:index/randomPassword:RandomPassword keystone-admin-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
