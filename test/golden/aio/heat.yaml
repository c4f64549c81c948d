# kubernetes:apps/v1:Deployment heat-chart/Deployment/openstack/heat-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-heat-keystone: [unknown]
        genestack.io/secret-heat-queue: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18004
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=1
            - --threads=3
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
            - --set=application=heat.api.openstack.wsgi:init_application
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_OSLO_POLICY__POLICY_FILE
              value: policy.yaml
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8004"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 18004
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
              name: state
        - command:
            - haproxy
            - -db
            - -f
            - /programs/proxy.cfg
          env:
            - name: PORT
              value: "8004"
            - name: PROGRAM_PORT
              value: "18004"
            - name: REQUESTS
              value: "2"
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
                  - sh /programs/no-clients.sh 8004; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8004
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
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: heat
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
              app.kubernetes.io/instance: heat
              app.kubernetes.io/name: heat
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: heat
              app.kubernetes.io/name: heat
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
                  name: heat-conf-8d761e48e913
              - configMap:
                  name: heat-policy-yaml-7f8da5524c4f
        - name: programs
          projected:
            sources:
              - configMap:
                  name: heat-api-programs-c8ea4794fdde
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment heat-chart/Deployment/openstack/heat-cfn
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: cfn
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-heat-keystone: [unknown]
        genestack.io/secret-heat-queue: [unknown]
      labels:
        app.kubernetes.io/component: cfn
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18000
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=1
            - --threads=3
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
            - --disable-logging
            - --set=application=heat_cfn_api:init_application
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_OSLO_POLICY__POLICY_FILE
              value: policy.yaml
            - name: OS_EC2AUTHTOKEN__ENDPOINT_OVERRIDE
              value: http://keystone-api.openstack.svc:5000
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8000"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: cfn
          ports:
            - containerPort: 18000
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
              name: state
        - command:
            - haproxy
            - -db
            - -f
            - /programs/proxy.cfg
          env:
            - name: PORT
              value: "8000"
            - name: PROGRAM_PORT
              value: "18000"
            - name: REQUESTS
              value: "2"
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
                  - sh /programs/no-clients.sh 8000; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8000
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
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: heat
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
              app.kubernetes.io/component: cfn
              app.kubernetes.io/instance: heat
              app.kubernetes.io/name: heat
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: cfn
              app.kubernetes.io/instance: heat
              app.kubernetes.io/name: heat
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
                  name: heat-conf-8d761e48e913
              - configMap:
                  name: heat-policy-yaml-7f8da5524c4f
        - name: programs
          projected:
            sources:
              - configMap:
                  name: heat-cfn-programs-1a3fd5235c6a
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:StatefulSet heat-chart/StatefulSet/openstack/heat-engine
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: engine
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: heat-engine
  namespace: openstack
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: engine
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  serviceName: heat-engine
  template:
    metadata:
      annotations:
        genestack.io/secret-heat-database: [unknown]
        genestack.io/secret-heat-domain-admin: [unknown]
        genestack.io/secret-heat-keystone: [unknown]
        genestack.io/secret-heat-queue: [unknown]
      labels:
        app.kubernetes.io/component: engine
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/heat-engine
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_OSLO_POLICY__POLICY_FILE
              value: policy.yaml
            - name: OS_DEFAULT__AUTH_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef:
                  key: key
                  name: heat-encryption
            - name: OS_DEFAULT__STACK_DOMAIN_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-domain-admin
            - name: OS_DEFAULT__GRACEFUL_SHUTDOWN_TIMEOUT
              value: "600"
            - name: REQUESTS_CA_BUNDLE
              value: /etc/trust-bundle/ca.crt
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - /var/lib/openstack/bin/python
                  - /programs/stop_disconnected.py
                  - "5672"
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
          name: engine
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
              name: state
            - mountPath: /etc/trust-bundle
              name: trust-bundle
      enableServiceLinks: false
      initContainers:
        - command:
            - sh
            - -c
            - |
              set -eu
              bundle=$1 python=$2
              shift 2
              public=/etc/ssl/certs/ca-certificates.crt
              [ -s "$public" ] || public=$("$python" -m certifi)
              for file in "$public" "$@"; do
                if [ -s "$file" ]; then cat "$file" && echo; fi
              done >"$bundle"
            - trust-bundle
            - /etc/trust-bundle/ca.crt
            - /var/lib/openstack/bin/python
            - /etc/gateway-ca/ca.crt
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_OSLO_POLICY__POLICY_FILE
              value: policy.yaml
            - name: OS_DEFAULT__AUTH_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef:
                  key: key
                  name: heat-encryption
            - name: OS_DEFAULT__STACK_DOMAIN_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-domain-admin
            - name: OS_DEFAULT__GRACEFUL_SHUTDOWN_TIMEOUT
              value: "600"
            - name: REQUESTS_CA_BUNDLE
              value: /etc/trust-bundle/ca.crt
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: trust-bundle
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /etc/gateway-ca
              name: gateway-ca
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
              name: state
            - mountPath: /etc/trust-bundle
              name: trust-bundle
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: heat
      terminationGracePeriodSeconds: 615
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: engine
              app.kubernetes.io/instance: heat
              app.kubernetes.io/name: heat
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: engine
              app.kubernetes.io/instance: heat
              app.kubernetes.io/name: heat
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
                  name: heat-conf-8d761e48e913
              - configMap:
                  name: heat-policy-yaml-7f8da5524c4f
        - name: programs
          projected:
            sources:
              - configMap:
                  name: heat-engine-programs-9e5ccaab7d86
        - emptyDir: {}
          name: state
        - emptyDir:
            sizeLimit: 16Mi
          name: trust-bundle
        - name: gateway-ca
          secret:
            defaultMode: 288
            items:
              - key: ca.crt
                path: ca.crt
            optional: true
            secretName: gateway-certificate
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler heat-chart/HorizontalPodAutoscaler/openstack/heat-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api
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
    name: heat-api
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler heat-chart/HorizontalPodAutoscaler/openstack/heat-cfn
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn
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
    name: heat-cfn
---
# kubernetes:batch/v1:CronJob heat-chart/CronJob/openstack/heat-purge-deleted
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: purge-deleted
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-purge-deleted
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
            app.kubernetes.io/component: purge-deleted
            app.kubernetes.io/instance: heat
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: heat
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/heat-manage
                - purge_deleted
                - -g
                - days
                - "30"
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_EC2AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_TRUSTEE__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
              image: genestack.local/openstack:2026.1
              imagePullPolicy: IfNotPresent
              name: purge-deleted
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
                - mountPath: /etc/heat
                  name: config
                  readOnly: true
                - mountPath: /var/lib/heat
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
                      name: heat-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_EC2AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_TRUSTEE__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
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
                - mountPath: /etc/heat
                  name: config
                  readOnly: true
                - mountPath: /var/lib/heat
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
          serviceAccountName: heat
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
                      name: heat-conf-8d761e48e913
            - emptyDir: {}
              name: state
  schedule: 20 1 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob heat-chart/CronJob/openstack/heat-service-clean
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: service-clean
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-service-clean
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
            app.kubernetes.io/instance: heat
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: heat
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /var/lib/openstack/bin/heat-manage
                - service
                - clean
              env:
                - name: DATABASE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_EC2AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_TRUSTEE__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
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
                - mountPath: /etc/heat
                  name: config
                  readOnly: true
                - mountPath: /var/lib/heat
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
                      name: heat-database
                - name: OS_DATABASE__CONNECTION
                  value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
                - name: QUEUE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-queue
                - name: OS_DEFAULT__TRANSPORT_URL
                  value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
                - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_EC2AUTHTOKEN__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_TRUSTEE__PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
                - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: heat-keystone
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
                - mountPath: /etc/heat
                  name: config
                  readOnly: true
                - mountPath: /var/lib/heat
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
          serviceAccountName: heat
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
                      name: heat-conf-8d761e48e913
            - emptyDir: {}
              name: state
  schedule: 15 * * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job heat-chart/Job/openstack/heat-db-sync-4ae0c48d77bc
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-db-sync-4ae0c48d77bc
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
        genestack.io/secret-heat-database: [unknown]
        genestack.io/secret-heat-keystone: [unknown]
        genestack.io/secret-heat-queue: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/heat-manage
            - db_sync
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /var/lib/heat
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
                  name: heat-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /var/lib/heat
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
      serviceAccountName: heat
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
                  name: heat-job-config
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job heat-chart/Job/openstack/heat-encryption-47c0b26a3c5d
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: encryption
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption-47c0b26a3c5d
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
        app.kubernetes.io/component: encryption
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/keys.py
            - fill
            - heat-encryption
            - key
            - "{hex}"
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: encryption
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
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
      serviceAccountName: heat-encryption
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
                  name: heat-job-config
        - name: programs
          projected:
            sources:
              - configMap:
                  name: heat-encryption-programs-f1d052aadaeb
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job heat-chart/Job/openstack/heat-register-530a5f233570
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-register-530a5f233570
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
        genestack.io/secret-heat-domain-admin: [unknown]
        genestack.io/secret-heat-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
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
            - name: HEAT_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: HEAT_DOMAIN_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-domain-admin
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
            - name: HEAT_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: HEAT_DOMAIN_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-domain-admin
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
      serviceAccountName: heat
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
                  name: heat-register-programs-bef2fc989029
---
# kubernetes:batch/v1:Job heat-chart/Job/openstack/heat-upgrade-check-6485da905997
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-upgrade-check-6485da905997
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
        genestack.io/secret-heat-database: [unknown]
        genestack.io/secret-heat-keystone: [unknown]
        genestack.io/secret-heat-queue: [unknown]
      labels:
        app.kubernetes.io/component: upgrade-check
        app.kubernetes.io/instance: heat
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: heat
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/upgrade_check.py
            - "2026.1"
            - genestack.local/openstack:2026.1
            - heat-api
            - /var/lib/openstack/bin/heat-status
            - upgrade
            - check
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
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
                  name: heat-database
            - name: OS_DATABASE__CONNECTION
              value: mysql+pymysql://heat:$(DATABASE_PASSWORD)@database.openstack.svc:3306/heat?charset=utf8mb4
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://heat:$(QUEUE_PASSWORD)@queue.openstack.svc:5672/heat
            - name: OS_KEYSTONE_AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_EC2AUTHTOKEN__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_TRUSTEE__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
            - name: OS_KEYSTONE_AUTHTOKEN__MEMCACHE_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: heat-keystone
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
            - mountPath: /etc/heat
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/heat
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
      serviceAccountName: heat-upgrade-check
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
                  name: heat-job-config
        - name: programs
          projected:
            sources:
              - configMap:
                  name: heat-upgrade-check-programs-1647df25b1d1
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-api-programs-c8ea4794fdde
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
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api-programs-c8ea4794fdde
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-cfn-programs-1a3fd5235c6a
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
  heat_cfn_api.py: |
    """Heat's CloudFormation API (from 2025.1) for uWSGI."""

    from heat.api.cfn.wsgi import init_application
    from heat_signals import enforce_signal_policy

    __all__ = ["init_application"]

    enforce_signal_policy()
  heat_signals.py: |
    """Applies the policy resource:signal to Heat's CloudFormation API, which by itself accepts signals from any role."""

    from collections.abc import Callable
    from typing import Any

    from heat.api.aws.exception import HeatAccessDeniedError
    from heat.api.cfn.v1.signal import SignalController
    from heat.common.exception import Forbidden


    def enforcing(handler: Callable) -> Callable:
        def handle(self: SignalController, req: Any, **arguments: Any) -> Any:
            context = req.context
            # The engine finds only the stacks of the token's project.
            target = {"project_id": context.project_id}
            try:
                context.policy.enforce(context, "signal", scope="resource", target=target, is_registered_policy=True)
            except Forbidden:
                raise HeatAccessDeniedError from None
            return handler(self, req, **arguments)

        return handle


    def enforce_signal_policy() -> None:
        SignalController.signal = enforcing(SignalController.signal)
        SignalController.update_waitcondition = enforcing(SignalController.update_waitcondition)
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
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn-programs-1a3fd5235c6a
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-conf-8d761e48e913
apiVersion: v1
data:
  heat.conf: |
    [DEFAULT]
    use_stderr = true
    num_engine_workers = 1
    region_name_for_services = RegionOne
    stack_user_domain_name = heat
    stack_domain_admin = heat_domain_admin
    reauthentication_auth_method = trusts
    allow_trusts_redelegation = true
    trusts_delegated_roles =
    heat_metadata_server_url = https://cloudformation.genestack.test
    heat_waitcondition_server_url = https://cloudformation.genestack.test/v1/waitcondition
    server_keystone_endpoint_type = public
    environment_dir = /var/lib/openstack/etc/heat/environment.d
    template_dir = /var/lib/openstack/etc/heat/templates

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 5
    max_overflow = 10
    pool_timeout = 300

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = heat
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
    username = heat
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.genestack.test/v3
    region_name = RegionOne
    interface = internal
    service_type = orchestration
    http_connect_timeout = 8
    memcached_servers = cache-0.cache.openstack.svc:11211
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true

    [ec2authtoken]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = heat
    user_domain_name = service
    project_name = service
    project_domain_name = service

    [trustee]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = heat
    user_domain_name = service

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [clients]
    endpoint_type = internalURL

    [clients_heat]
    endpoint_type = publicURL

    [clients_keystone]
    auth_uri = http://keystone-api.openstack.svc:5000

    [paste_deploy]
    api_paste_config = /var/lib/openstack/etc/heat/api-paste.ini
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-conf-8d761e48e913
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-encryption-programs-f1d052aadaeb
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
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption-programs-f1d052aadaeb
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-engine-programs-9e5ccaab7d86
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
  stop_disconnected.py: |
    """A preStop hook that ends a worker that has had no connection to RabbitMQ for a minute.

    oslo.messaging cannot stop while it is connecting, so the worker would use up its whole grace period.

    Usage: stop_disconnected.py PORT
    """

    import contextlib
    import os
    import signal
    import sys
    import time

    from connected import connected, group_of


    def main(port: str) -> None:
        for _ in range(60):
            if connected(int(port)):
                return
            time.sleep(1)
        # oslo.service exits at once on SIGINT. PID 1 is not the worker if the pod shares a process namespace.
        own = group_of("self")
        for process in filter(str.isdigit, os.listdir("/proc")):
            with contextlib.suppress(OSError):
                if int(process) != os.getpid() and group_of(process) == own:
                    os.kill(int(process), signal.SIGINT)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-engine-programs-9e5ccaab7d86
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-job-config
apiVersion: v1
data:
  heat.conf: |
    [DEFAULT]
    use_stderr = true
    num_engine_workers = 1
    region_name_for_services = RegionOne
    stack_user_domain_name = heat
    stack_domain_admin = heat_domain_admin
    reauthentication_auth_method = trusts
    allow_trusts_redelegation = true
    trusts_delegated_roles =
    heat_metadata_server_url = https://cloudformation.genestack.test
    heat_waitcondition_server_url = https://cloudformation.genestack.test/v1/waitcondition
    server_keystone_endpoint_type = public
    environment_dir = /var/lib/openstack/etc/heat/environment.d
    template_dir = /var/lib/openstack/etc/heat/templates

    [database]
    connection_recycle_time = 60
    max_retries = -1
    max_pool_size = 5
    max_overflow = 10
    pool_timeout = 300

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = heat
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
    username = heat
    user_domain_name = service
    project_name = service
    project_domain_name = service
    www_authenticate_uri = https://identity.genestack.test/v3
    region_name = RegionOne
    interface = internal
    service_type = orchestration
    http_connect_timeout = 8
    memcached_servers = cache-0.cache.openstack.svc:11211
    memcache_pool_dead_retry = 30
    memcache_pool_socket_timeout = 1
    memcache_security_strategy = ENCRYPT
    service_token_roles = service
    service_token_roles_required = true

    [ec2authtoken]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = heat
    user_domain_name = service
    project_name = service
    project_domain_name = service

    [trustee]
    auth_type = password
    auth_url = http://keystone-api.openstack.svc:5000/v3
    username = heat
    user_domain_name = service

    [oslo_middleware]
    enable_proxy_headers_parsing = true

    [clients]
    endpoint_type = internalURL

    [clients_heat]
    endpoint_type = publicURL

    [clients_keystone]
    auth_uri = http://keystone-api.openstack.svc:5000

    [paste_deploy]
    api_paste_config = /var/lib/openstack/etc/heat/api-paste.ini
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-policy-yaml-7f8da5524c4f
apiVersion: v1
data:
  policy.yaml: |
    cloudformation:CreateStack: role:member
    cloudformation:UpdateStack: role:member
    cloudformation:CancelUpdateStack: role:member
    cloudformation:DeleteStack: role:member
    cloudformation:ListStacks: role:reader
    cloudformation:DescribeStacks: role:reader
    cloudformation:DescribeStackEvents: role:reader
    cloudformation:DescribeStackResources: role:reader
    cloudformation:ListStackResources: role:reader
    cloudformation:GetTemplate: role:reader
    cloudformation:ValidateTemplate: role:reader
    cloudformation:EstimateTemplateCost: role:reader
    cloudformation:DescribeStackResource: role:reader or role:heat_stack_user
    actions:check: role:member and project_id:%(project_id)s
    resource:signal: (role:member or role:heat_stack_user) and project_id:%(project_id)s
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-policy-yaml-7f8da5524c4f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-register-programs-bef2fc989029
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
      "roles": [
        "heat_stack_user"
      ],
      "user_options": {
        "ignore_change_password_upon_first_use": true,
        "ignore_password_expiry": true,
        "ignore_lockout_failure_attempts": true,
        "ignore_user_inactivity": true,
        "multi_factor_auth_enabled": false
      },
      "users": [
        {
          "name": "heat",
          "password": "HEAT_PASSWORD",
          "roles": [
            "service"
          ],
          "revoked_roles": [
            "admin"
          ],
          "project": "service"
        },
        {
          "name": "heat_domain_admin",
          "password": "HEAT_DOMAIN_ADMIN_PASSWORD",
          "roles": [
            "admin"
          ],
          "domain": "heat"
        }
      ],
      "services": [
        {
          "type": "orchestration",
          "name": "heat",
          "endpoints": {
            "public": "https://orchestration.genestack.test/v1/%(project_id)s",
            "internal": "http://heat-api.openstack.svc:8004/v1/%(project_id)s",
            "admin": "http://heat-api.openstack.svc:8004/v1/%(project_id)s"
          }
        },
        {
          "type": "cloudformation",
          "name": "heat-cfn",
          "endpoints": {
            "public": "https://cloudformation.genestack.test/v1",
            "internal": "http://heat-cfn.openstack.svc:8000/v1",
            "admin": "http://heat-cfn.openstack.svc:8000/v1"
          }
        }
      ]
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-register-programs-bef2fc989029
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap heat-chart/ConfigMap/openstack/heat-upgrade-check-programs-1647df25b1d1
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
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-upgrade-check-programs-1647df25b1d1
  namespace: openstack
---
# kubernetes:core/v1:Service heat-chart/Service/openstack/heat-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8004
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/name: heat
  type: ClusterIP
---
# kubernetes:core/v1:Service heat-chart/Service/openstack/heat-cfn
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8000
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/name: heat
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount heat-chart/ServiceAccount/openstack/heat
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount heat-chart/ServiceAccount/openstack/heat-encryption
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: encryption
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount heat-chart/ServiceAccount/openstack/heat-upgrade-check
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-upgrade-check
  namespace: openstack
---
# kubernetes:gateway.networking.k8s.io/v1:HTTPRoute heat-chart/HTTPRoute/openstack/heat-api
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api
  namespace: openstack
spec:
  hostnames:
    - orchestration.genestack.test
  parentRefs:
    - name: gateway
      namespace: openstack
      sectionName: https
  rules:
    - backendRefs:
        - name: heat-api
          port: 8004
      timeouts:
        request: 0s
---
# kubernetes:gateway.networking.k8s.io/v1:HTTPRoute heat-chart/HTTPRoute/openstack/heat-cfn
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn
  namespace: openstack
spec:
  hostnames:
    - cloudformation.genestack.test
  parentRefs:
    - name: gateway
      namespace: openstack
      sectionName: https
  rules:
    - backendRefs:
        - name: heat-cfn
          port: 8000
      timeouts:
        request: 0s
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy heat-chart/NetworkPolicy/openstack/heat
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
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
        - port: 8004
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8000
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
        - port: 8776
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
        - port: 9001
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 9876
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 9511
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 6385
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 8888
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 1234
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 10443
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: operators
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
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy heat-chart/NetworkPolicy/openstack/heat-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8004
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy heat-chart/NetworkPolicy/openstack/heat-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cache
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
                  - cfn
            matchLabels:
              app.kubernetes.io/name: heat
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy heat-chart/NetworkPolicy/openstack/heat-cfn
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8000
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: cfn
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy heat-chart/NetworkPolicy/openstack/heat-encryption-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: encryption
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption-kubernetes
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
      app.kubernetes.io/component: encryption
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy heat-chart/NetworkPolicy/openstack/heat-upgrade-check-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-upgrade-check-kubernetes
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
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  policyTypes:
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget heat-chart/PodDisruptionBudget/openstack/heat-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget heat-chart/PodDisruptionBudget/openstack/heat-cfn
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: cfn
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-cfn
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: cfn
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget heat-chart/PodDisruptionBudget/openstack/heat-engine
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: engine
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-engine
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: engine
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget heat-chart/PodDisruptionBudget/openstack/heat-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-jobs
  namespace: openstack
spec:
  minAvailable: 4
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - db-sync
          - encryption
          - register
          - upgrade-check
    matchLabels:
      app.kubernetes.io/instance: heat
      app.kubernetes.io/name: heat
---
# kubernetes:rbac.authorization.k8s.io/v1:Role heat-chart/Role/openstack/heat-encryption
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: encryption
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - heat-encryption
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role heat-chart/Role/openstack/heat-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-upgrade-check
  namespace: openstack
rules:
  - apiGroups:
      - apps
    resourceNames:
      - heat-api
    resources:
      - deployments
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding heat-chart/RoleBinding/openstack/heat-encryption
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: encryption
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: heat-encryption
subjects:
  - kind: ServiceAccount
    name: heat-encryption
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding heat-chart/RoleBinding/openstack/heat-upgrade-check
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: upgrade-check
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-upgrade-check
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: heat-upgrade-check
subjects:
  - kind: ServiceAccount
    name: heat-upgrade-check
    namespace: openstack
---
# kubernetes:core/v1:Secret database-heat-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: heat-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-heat-database-heat
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: heat
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-heat-grant-heat-heat
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-heat
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: heat
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: heat
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-heat-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: heat
  passwordSecretKeyRef:
    key: password
    name: heat-database
---
# random:index/randomPassword:RandomPassword database-heat-password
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
# kubernetes:core/v1:Secret queue-heat-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: heat-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-heat-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: heat
  vhost: heat
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-heat-expiry
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-expiry
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
    expires: 1800000
  name: expiry
  pattern: ^(engine_worker|heat-engine-listener)[.]
  priority: 1
  rabbitmqClusterReference:
    name: queue
  vhost: heat
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-heat-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: heat
---
# kubernetes:rabbitmq.com/v1beta1:User queue-heat-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
  namespace: openstack
spec:
  importCredentialsSecret:
    name: heat-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-heat-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: heat
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-heat-password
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
# kubernetes:core/v1:Secret heat-domain-admin-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: domain-admin
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-domain-admin
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:core/v1:Secret heat-encryption
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: encryption
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-encryption
  namespace: openstack
type: Opaque
---
# kubernetes:core/v1:Secret heat-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: heat
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: heat
    app.kubernetes.io/part-of: genestack
  name: heat-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword heat-domain-admin-password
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
# random:index/randomPassword:RandomPassword heat-keystone-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
