# kubernetes:apps/v1:Deployment skyline-chart/Deployment/openstack/skyline-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-skyline-database: [unknown]
        genestack.io/secret-skyline-keystone: [unknown]
        genestack.io/secret-skyline-secret-key: [unknown]
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: skyline
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: skyline
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/gunicorn
            - --config
            - /programs/skyline.py
            - --bind=0.0.0.0:19998
            - --workers=2
            - --worker-class=uvicorn.workers.UvicornWorker
            - --timeout=300
            - --graceful-timeout=50
            - --access-logfile=-
            - skyline_apiserver.main:app
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-database
            - name: OS_DEFAULT__DATABASE_URL
              value: mysql://skyline:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/skyline?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DEFAULT__SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-secret-key
            - name: OS_OPENSTACK__SYSTEM_USER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-keystone
            - name: DATABASE_CONNECTIONS
              value: "2"
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "9998"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 19998
              name: program
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /docs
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
              path: /docs
              port: program
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /run/skyline
              name: complete
            - mountPath: /etc/skyline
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
            - mountPath: /var/lib/skyline
              name: state
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "9998"
            - name: PROGRAM_PORT
              value: "19998"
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
                  - sh /programs/no-clients.sh 9998; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 9998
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
                  name: skyline-database
            - name: OS_DEFAULT__DATABASE_URL
              value: mysql://skyline:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/skyline?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DEFAULT__SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-secret-key
            - name: OS_OPENSTACK__SYSTEM_USER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-keystone
            - name: DATABASE_CONNECTIONS
              value: "2"
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
          imagePullPolicy: IfNotPresent
          name: await-connections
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
            - mountPath: /run/skyline
              name: complete
            - mountPath: /etc/skyline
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
            - mountPath: /var/lib/skyline
              name: state
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: skyline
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
              app.kubernetes.io/instance: skyline
              app.kubernetes.io/name: skyline
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: skyline
              app.kubernetes.io/name: skyline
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
            secretName: skyline-tls
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: complete
        - name: config
          projected:
            sources:
              - configMap:
                  name: skyline-yaml-068be887e659
              - configMap:
                  name: skyline-barbican-policy-yaml-9427d81068b2
              - configMap:
                  name: skyline-neutron-policy-yaml-41d6ca7b0758
              - configMap:
                  name: skyline-nova-policy-yaml-a649f1fc721c
              - configMap:
                  name: skyline-heat-policy-yaml-7f8da5524c4f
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
                  name: skyline-api-programs-fbbf9199f8e1
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment skyline-chart/Deployment/openstack/skyline-console
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-console
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: console
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: console
        app.kubernetes.io/instance: skyline
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: skyline
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - -euc
            - ln -sfn /var/lib/openstack/lib/python3*/site-packages/skyline_console/static /var/lib/skyline/console; exec nginx -e /dev/stderr -c /etc/skyline/nginx.conf
          env:
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
            - name: INTERNAL_CA_ISSUER
              value: internal
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "9999"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: console
          ports:
            - containerPort: 19999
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
            - mountPath: /etc/skyline
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/skyline
              name: state
            - mountPath: /etc/internal-tls
              name: trust-bundle
        - command:
            - sh
            - /programs/proxy.sh
          env:
            - name: PORT
              value: "9999"
            - name: PROGRAM_PORT
              value: "19999"
            - name: REQUESTS
              value: "500"
            - name: TLS
              value: ssl crt /etc/certificate/tls.crt
            - name: UPLOADS
              value: "{ req.hdr_val(Content-Length) gt 1048576 }"
            - name: UPLOAD_REQUESTS
              value: "250"
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 9999; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 9999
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
            - /etc/internal-tls/ca.crt
            - /var/lib/openstack/bin/python
            - /etc/internal-ca/ca.crt
          env:
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
            - name: INTERNAL_CA_ISSUER
              value: internal
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
          imagePullPolicy: IfNotPresent
          name: trust-bundle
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
            - mountPath: /etc/skyline
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-ca
              name: internal-tls
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/skyline
              name: state
            - mountPath: /etc/internal-tls
              name: trust-bundle
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: skyline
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
              app.kubernetes.io/component: console
              app.kubernetes.io/instance: skyline
              app.kubernetes.io/name: skyline
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: console
              app.kubernetes.io/instance: skyline
              app.kubernetes.io/name: skyline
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
            secretName: skyline-tls
        - name: config
          projected:
            sources:
              - configMap:
                  name: skyline-nginx-conf-f5ed99bc6ede
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: programs
          projected:
            sources:
              - configMap:
                  name: skyline-console-programs-307c49faee9e
        - emptyDir: {}
          name: state
        - emptyDir:
            sizeLimit: 16Mi
          name: trust-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler skyline-chart/HorizontalPodAutoscaler/openstack/skyline-api
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-api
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
    name: skyline-api
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler skyline-chart/HorizontalPodAutoscaler/openstack/skyline-console
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-console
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
    name: skyline-console
---
# kubernetes:batch/v1:Job skyline-chart/Job/openstack/skyline-db-sync-7f8739aaf037
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: db-sync
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-db-sync-7f8739aaf037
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
        genestack.io/secret-skyline-database: [unknown]
        genestack.io/secret-skyline-keystone: [unknown]
        genestack.io/secret-skyline-secret-key: [unknown]
      labels:
        app.kubernetes.io/component: db-sync
        app.kubernetes.io/instance: skyline
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: skyline
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/skyline.py
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-database
            - name: OS_DEFAULT__DATABASE_URL
              value: mysql://skyline:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/skyline?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DEFAULT__SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-secret-key
            - name: OS_OPENSTACK__SYSTEM_USER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-keystone
            - name: DATABASE_CONNECTIONS
              value: "2"
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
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
            - mountPath: /run/skyline
              name: complete
            - mountPath: /etc/skyline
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
            - mountPath: /var/lib/skyline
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
                  name: skyline-database
            - name: OS_DEFAULT__DATABASE_URL
              value: mysql://skyline:$(DATABASE_PASSWORD)@database-proxy.openstack.svc:3306/skyline?charset=utf8mb4&ssl_ca=/etc/database-tls/ca.crt&ssl_check_hostname=false
            - name: OS_DEFAULT__SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-secret-key
            - name: OS_OPENSTACK__SYSTEM_USER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-keystone
            - name: DATABASE_CONNECTIONS
              value: "2"
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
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
            - mountPath: /run/skyline
              name: complete
            - mountPath: /etc/skyline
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
            - mountPath: /var/lib/skyline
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
      serviceAccountName: skyline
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
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: complete
        - name: config
          projected:
            sources:
              - configMap:
                  name: skyline-job-config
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
                  name: skyline-py-744d1145b343
        - emptyDir: {}
          name: state
---
# kubernetes:batch/v1:Job skyline-chart/Job/openstack/skyline-register-4ee7bb9f4eae
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-register-4ee7bb9f4eae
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
        genestack.io/secret-skyline-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: skyline
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: skyline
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
            - name: SKYLINE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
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
            - name: SKYLINE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: skyline-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest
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
      serviceAccountName: skyline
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
                  name: skyline-register-programs-4056f9690b1b
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-api-programs-fbbf9199f8e1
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
  skyline.py: |
    """Completes Skyline's configuration, and says how its programs use the database.

    Skyline reads one file and no environment. It gets a copy, in memory, with the options that the environment has as
    OS_<GROUP>__<OPTION>: those are the secrets, under the names that oslo.config would give them.

    gunicorn takes this file as its configuration (--config). Run by itself it brings the tables up to date.
    """

    import functools
    import os
    import pathlib
    import re
    import ssl
    import stat
    import urllib.parse

    import yaml

    GIVEN = pathlib.Path("/etc/skyline/skyline.yaml")
    COMPLETE = pathlib.Path("/run/skyline")
    # A setting of gunicorn's: else it looks for a place where it may write, at home.
    control_socket_disable = True
    VARIABLE = re.compile(r"OS_(.+?)__(.+)")


    def complete():
        with open(GIVEN) as file:
            options = yaml.safe_load(file)
        for name, value in os.environ.items():
            if found := VARIABLE.fullmatch(name):
                group, option = found.groups()
                options.setdefault(group.lower(), {})[option.lower()] = value
        descriptor = os.open(COMPLETE / GIVEN.name, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, stat.S_IRUSR | stat.S_IWUSR)
        with open(descriptor, "w") as file:
            yaml.safe_dump(options, file)
        # Where Skyline looks for its file.
        os.environ["OS_CONFIG_DIR"] = str(COMPLETE)


    def limit_connections(most):
        """Skyline would let each process open 100 connections (15 since 2025.2), and has no option for it."""
        from skyline_apiserver.db import base

        if hasattr(base, "create_engine"):
            base.create_engine = functools.partial(base.create_engine, pool_size=most, max_overflow=0)
            return
        database = base.Database
        base.Database = lambda url, **options: database(url, **{**options, **tls(url), "maxsize": most})


    def tls(url):
        """What SQLAlchemy reads of the URL by itself, and Skyline's own driver does not."""
        query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(str(url)).query))
        if "ssl_ca" not in query:
            return {}
        context = ssl.create_default_context(cafile=query["ssl_ca"])
        context.check_hostname = query.get("ssl_check_hostname") != "false"
        return {"ssl": context}


    def use_internal_glance() -> None:
        """With openstacksdk, Skyline calls Glance's public endpoint, and its lists of instances fail where that is unreachable."""
        from skyline_apiserver.client import utils

        if not hasattr(utils, "openstack"):
            return

        def image_client(session: object, region: str, global_request_id: object = None) -> object:
            interface = utils.CONF.openstack.interface_type
            return utils.openstack.connection.Connection(
                session=session, region_name=region, interface=interface, global_request_id=global_request_id
            )

        utils.image_client = image_client


    def resolve_own_rules() -> None:
        """Skyline resolves `rule:NAME` among its defaults only, which lack the names that a policy file adds or changes."""
        from skyline_apiserver.policy.base import Enforcer

        load_rules = Enforcer.load_rules

        def load_and_merge(enforcer: Enforcer) -> None:
            load_rules(enforcer)
            enforcer.rules = enforcer.rules.update(enforcer.file_rules)

        Enforcer.load_rules = load_and_merge


    def offer_monitor_center() -> None:
        """The console of this project's image shows that menu only with this endpoint."""
        from skyline_apiserver.client.openstack import system

        with open(GIVEN) as file:
            if "prometheus_endpoint" not in yaml.safe_load(file)["default"]:
                return
        get_endpoints = system.get_endpoints
        system.get_endpoints = lambda region: {**get_endpoints(region), "prometheus": "/api/openstack/skyline"}


    def migrate():
        import alembic.config
        from skyline_apiserver import db

        file = pathlib.Path(db.__file__).parent / "alembic" / "alembic.ini"
        alembic.config.main(["--config", str(file), "upgrade", "head"])


    complete()
    if __name__ == "__main__":
        migrate()
    else:
        limit_connections(int(os.environ["DATABASE_CONNECTIONS"]))
        use_internal_glance()
        resolve_own_rules()
        offer_monitor_center()
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-api-programs-fbbf9199f8e1
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-barbican-policy-yaml-9427d81068b2
apiVersion: v1
data:
  barbican_policy.yaml: |
    secret_consumers:post: rule:secret_project_admin or (rule:secret_project_member and (rule:secret_owner or rule:secret_is_not_private)) or (role:member and rule:secret_acl_read)
    secret_consumers:delete: rule:secret_project_admin or (rule:secret_project_member and (rule:secret_owner or rule:secret_is_not_private)) or (role:member and rule:secret_acl_read)
    container_consumers:post: rule:container_project_admin or (rule:container_project_member and (rule:container_owner or rule:container_is_not_private)) or (role:member and rule:container_acl_read)
    container_consumers:delete: rule:container_project_admin or (rule:container_project_member and (rule:container_owner or rule:container_is_not_private)) or (role:member and rule:container_acl_read)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-barbican-policy-yaml-9427d81068b2
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-console-programs-307c49faee9e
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
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-console-programs-307c49faee9e
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-heat-policy-yaml-7f8da5524c4f
apiVersion: v1
data:
  heat_policy.yaml: |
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
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-heat-policy-yaml-7f8da5524c4f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-job-config
apiVersion: v1
data:
  skyline.yaml: |
    default:
      log_dir: /dev
      log_file: stdout
      ssl_enabled: true
      policy_file_path: /etc/skyline
      cafile: /etc/internal-tls/ca.crt
    openstack:
      keystone_url: https://keystone-api.openstack.svc:5000/v3/
      interface_type: internal
      default_region: RegionOne
      sso_region: RegionOne
      system_user_name: skyline
      system_user_domain: service
      system_project: service
      system_project_domain: service
      service_mapping:
        identity: keystone
        image: glance
        placement: placement
        key-manager: barbican
        volumev3: cinder
        block-storage: cinder
        network: neutron
        compute: nova
        orchestration: heat
      base_domains:
        - service
        - heat
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-neutron-policy-yaml-41d6ca7b0758
apiVersion: v1
data:
  neutron_policy.yaml: |
    default: rule:context_is_admin or (role:member and rule:owner)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-neutron-policy-yaml-41d6ca7b0758
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-nginx-conf-f5ed99bc6ede
apiVersion: v1
data:
  nginx.conf: |
    daemon off;
    worker_processes 2;
    pid /tmp/nginx.pid;
    error_log /dev/stderr;

    events {
        worker_connections 1024;
    }

    http {
        include /etc/nginx/mime.types;
        default_type application/octet-stream;
        map $http_x_forwarded_for $client {
            "" $remote_addr;
            default $http_x_forwarded_for;
        }
        log_format client '$client - $remote_user [$time_local] "$request" $status $body_bytes_sent '
                          '"$http_referer" "$http_user_agent"';
        access_log /dev/stdout client;
        server_tokens off;
        sendfile on;
        gzip_static on;

        # Images of any size pass as they come, in both directions.
        client_max_body_size 0;
        proxy_request_buffering off;
        proxy_buffering off;
        proxy_http_version 1.1;
        proxy_read_timeout 300s;
        proxy_send_timeout 300s;
        proxy_cookie_flags ~ secure;
        proxy_ssl_trusted_certificate /etc/internal-tls/ca.crt;
        proxy_ssl_verify on;
        proxy_ssl_server_name on;

        # All else is read-only.
        client_body_temp_path /tmp/body;
        proxy_temp_path /tmp/proxy;
        fastcgi_temp_path /tmp/fastcgi;
        uwsgi_temp_path /tmp/uwsgi;
        scgi_temp_path /tmp/scgi;

        server {
            listen 19999 default_server;
            root /var/lib/skyline/console;

            # A page of the console is a path of its program's. What files are called tells their version.
            location / {
                try_files $uri /index.html;
                expires 1d;
            }

            location = /index.html {
                add_header Cache-Control no-cache;
                add_header X-Frame-Options DENY;
            }

            location = /healthcheck {
                access_log off;
                return 204;
            }

            location /api/openstack/skyline/ {
                proxy_pass https://skyline-api.openstack.svc:9998/;
                proxy_set_header X-Forwarded-For $client;
                proxy_set_header Host $http_host;
            }

            location /api/v1/ {
                proxy_pass https://skyline-api.openstack.svc:9998/api/v1/;
                proxy_set_header X-Forwarded-For $client;
                proxy_set_header Host $http_host;
            }

            location /api/openstack/regionone/keystone/ {
                proxy_pass https://keystone-api.openstack.svc:5000/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://keystone-api.openstack.svc:5000/ /api/openstack/regionone/keystone/;
            }

            location /api/openstack/regionone/glance/ {
                proxy_pass https://glance-api.openstack.svc:9292/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://glance-api.openstack.svc:9292/ /api/openstack/regionone/glance/;
            }

            location /api/openstack/regionone/placement/ {
                proxy_pass https://placement-api.openstack.svc:8778/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://placement-api.openstack.svc:8778/ /api/openstack/regionone/placement/;
            }

            location /api/openstack/regionone/barbican/ {
                proxy_pass https://barbican-api.openstack.svc:9311/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://barbican-api.openstack.svc:9311/ /api/openstack/regionone/barbican/;
            }

            location /api/openstack/regionone/cinder/ {
                proxy_pass https://cinder-api.openstack.svc:8776/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://cinder-api.openstack.svc:8776/ /api/openstack/regionone/cinder/;
            }

            location /api/openstack/regionone/neutron/ {
                proxy_pass https://neutron-api.openstack.svc:9696/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://neutron-api.openstack.svc:9696/ /api/openstack/regionone/neutron/;
            }

            location /api/openstack/regionone/nova/ {
                proxy_pass https://nova-api.openstack.svc:8774/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://nova-api.openstack.svc:8774/ /api/openstack/regionone/nova/;
            }

            location /api/openstack/regionone/heat/ {
                proxy_pass https://heat-api.openstack.svc:8004/;
                proxy_set_header X-Forwarded-For $client;
                proxy_redirect https://heat-api.openstack.svc:8004/ /api/openstack/regionone/heat/;
            }
        }
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-nginx-conf-f5ed99bc6ede
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-nova-policy-yaml-a649f1fc721c
apiVersion: v1
data:
  nova_policy.yaml: |
    os_compute_api:os-keypairs:create: rule:context_is_admin or (role:member and user_id:%(user_id)s)
    os_compute_api:os-keypairs:delete: rule:context_is_admin or (role:member and user_id:%(user_id)s)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-nova-policy-yaml-a649f1fc721c
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-py-744d1145b343
apiVersion: v1
data:
  skyline.py: |
    """Completes Skyline's configuration, and says how its programs use the database.

    Skyline reads one file and no environment. It gets a copy, in memory, with the options that the environment has as
    OS_<GROUP>__<OPTION>: those are the secrets, under the names that oslo.config would give them.

    gunicorn takes this file as its configuration (--config). Run by itself it brings the tables up to date.
    """

    import functools
    import os
    import pathlib
    import re
    import ssl
    import stat
    import urllib.parse

    import yaml

    GIVEN = pathlib.Path("/etc/skyline/skyline.yaml")
    COMPLETE = pathlib.Path("/run/skyline")
    # A setting of gunicorn's: else it looks for a place where it may write, at home.
    control_socket_disable = True
    VARIABLE = re.compile(r"OS_(.+?)__(.+)")


    def complete():
        with open(GIVEN) as file:
            options = yaml.safe_load(file)
        for name, value in os.environ.items():
            if found := VARIABLE.fullmatch(name):
                group, option = found.groups()
                options.setdefault(group.lower(), {})[option.lower()] = value
        descriptor = os.open(COMPLETE / GIVEN.name, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, stat.S_IRUSR | stat.S_IWUSR)
        with open(descriptor, "w") as file:
            yaml.safe_dump(options, file)
        # Where Skyline looks for its file.
        os.environ["OS_CONFIG_DIR"] = str(COMPLETE)


    def limit_connections(most):
        """Skyline would let each process open 100 connections (15 since 2025.2), and has no option for it."""
        from skyline_apiserver.db import base

        if hasattr(base, "create_engine"):
            base.create_engine = functools.partial(base.create_engine, pool_size=most, max_overflow=0)
            return
        database = base.Database
        base.Database = lambda url, **options: database(url, **{**options, **tls(url), "maxsize": most})


    def tls(url):
        """What SQLAlchemy reads of the URL by itself, and Skyline's own driver does not."""
        query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(str(url)).query))
        if "ssl_ca" not in query:
            return {}
        context = ssl.create_default_context(cafile=query["ssl_ca"])
        context.check_hostname = query.get("ssl_check_hostname") != "false"
        return {"ssl": context}


    def use_internal_glance() -> None:
        """With openstacksdk, Skyline calls Glance's public endpoint, and its lists of instances fail where that is unreachable."""
        from skyline_apiserver.client import utils

        if not hasattr(utils, "openstack"):
            return

        def image_client(session: object, region: str, global_request_id: object = None) -> object:
            interface = utils.CONF.openstack.interface_type
            return utils.openstack.connection.Connection(
                session=session, region_name=region, interface=interface, global_request_id=global_request_id
            )

        utils.image_client = image_client


    def resolve_own_rules() -> None:
        """Skyline resolves `rule:NAME` among its defaults only, which lack the names that a policy file adds or changes."""
        from skyline_apiserver.policy.base import Enforcer

        load_rules = Enforcer.load_rules

        def load_and_merge(enforcer: Enforcer) -> None:
            load_rules(enforcer)
            enforcer.rules = enforcer.rules.update(enforcer.file_rules)

        Enforcer.load_rules = load_and_merge


    def offer_monitor_center() -> None:
        """The console of this project's image shows that menu only with this endpoint."""
        from skyline_apiserver.client.openstack import system

        with open(GIVEN) as file:
            if "prometheus_endpoint" not in yaml.safe_load(file)["default"]:
                return
        get_endpoints = system.get_endpoints
        system.get_endpoints = lambda region: {**get_endpoints(region), "prometheus": "/api/openstack/skyline"}


    def migrate():
        import alembic.config
        from skyline_apiserver import db

        file = pathlib.Path(db.__file__).parent / "alembic" / "alembic.ini"
        alembic.config.main(["--config", str(file), "upgrade", "head"])


    complete()
    if __name__ == "__main__":
        migrate()
    else:
        limit_connections(int(os.environ["DATABASE_CONNECTIONS"]))
        use_internal_glance()
        resolve_own_rules()
        offer_monitor_center()
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-py-744d1145b343
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-register-programs-4056f9690b1b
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
          "name": "skyline",
          "password": "SKYLINE_PASSWORD",
          "roles": [
            "admin"
          ],
          "project": "service"
        }
      ],
      "services": []
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-register-programs-4056f9690b1b
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap skyline-chart/ConfigMap/openstack/skyline-yaml-068be887e659
apiVersion: v1
data:
  skyline.yaml: |
    default:
      log_dir: /dev
      log_file: stdout
      ssl_enabled: true
      policy_file_path: /etc/skyline
      cafile: /etc/internal-tls/ca.crt
    openstack:
      keystone_url: https://keystone-api.openstack.svc:5000/v3/
      interface_type: internal
      default_region: RegionOne
      sso_region: RegionOne
      system_user_name: skyline
      system_user_domain: service
      system_project: service
      system_project_domain: service
      service_mapping:
        identity: keystone
        image: glance
        placement: placement
        key-manager: barbican
        volumev3: cinder
        block-storage: cinder
        network: neutron
        compute: nova
        orchestration: heat
      base_domains:
        - service
        - heat
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-yaml-068be887e659
  namespace: openstack
---
# kubernetes:core/v1:Service skyline-chart/Service/openstack/skyline-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-api
  namespace: openstack
spec:
  ports:
    - name: api
      port: 9998
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/name: skyline
  type: ClusterIP
---
# kubernetes:core/v1:Service skyline-chart/Service/openstack/skyline-console
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-console
  namespace: openstack
spec:
  ports:
    - name: api
      port: 9999
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/name: skyline
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount skyline-chart/ServiceAccount/openstack/skyline
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy skyline-chart/NetworkPolicy/openstack/skyline
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline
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
        - port: 9999
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 9998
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy skyline-chart/NetworkPolicy/openstack/skyline-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-api
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 9998
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy skyline-chart/NetworkPolicy/openstack/skyline-console
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-console
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 9999
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: console
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget skyline-chart/PodDisruptionBudget/openstack/skyline-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget skyline-chart/PodDisruptionBudget/openstack/skyline-console
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-console
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: console
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget skyline-chart/PodDisruptionBudget/openstack/skyline-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-jobs
  namespace: openstack
spec:
  minAvailable: 2
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - db-sync
          - register
    matchLabels:
      app.kubernetes.io/instance: skyline
      app.kubernetes.io/name: skyline
---
# kubernetes:core/v1:Secret database-skyline-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: skyline-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Database database-skyline-database-skyline
apiVersion: k8s.mariadb.com/v1alpha1
kind: Database
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline
  namespace: openstack
spec:
  characterSet: utf8mb4
  cleanupPolicy: Skip
  collate: utf8mb4_general_ci
  mariaDbRef:
    name: database
  name: skyline
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-skyline-grant-skyline-skyline
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-skyline
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: skyline
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - ALL PRIVILEGES
  table: "*"
  username: skyline
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-skyline-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: skyline
  passwordSecretKeyRef:
    key: password
    name: skyline-database
---
# random:index/randomPassword:RandomPassword database-skyline-password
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
# kubernetes:core/v1:Secret skyline-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:core/v1:Secret skyline-secret-key-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: secret-key
    app.kubernetes.io/instance: skyline
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: skyline
    app.kubernetes.io/part-of: genestack
  name: skyline-secret-key
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword skyline-keystone-password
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
# random:index/randomPassword:RandomPassword skyline-secret-key-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
