# kubernetes:apps/v1:DaemonSet ceilometer-chart/DaemonSet/openstack/ceilometer-compute
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app.kubernetes.io/component: compute
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: ceilometer-compute
  namespace: openstack
spec:
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: compute
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
  template:
    metadata:
      annotations:
        genestack.io/secret-ceilometer-keystone: [unknown]
        genestack.io/secret-ceilometer-queue: [unknown]
        genestack.io/secret-ceilometer-telemetry: [unknown]
      labels:
        app.kubernetes.io/component: compute
        app.kubernetes.io/instance: ceilometer
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ceilometer
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/ceilometer_polling.py
            - /tmp/polled
            - --polling-namespaces
            - compute
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://ceilometer:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_SERVICE_CREDENTIALS__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: OS_PUBLISHER__TELEMETRY_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-telemetry
            - name: OS_DEFAULT__HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - test -n "$(find /tmp/polled -mmin -15)"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: compute
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test -n "$(find /tmp/polled -mmin -15)"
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
                - test -n "$(find /tmp/polled -mmin -15)"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ceilometer
              name: config
              readOnly: true
            - mountPath: /etc/database-tls
              name: database-tls
              readOnly: true
            - mountPath: /etc/internal-tls
              name: internal-tls
              readOnly: true
            - mountPath: /run/libvirt
              name: libvirt
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/ceilometer
              name: state
      enableServiceLinks: false
      nodeSelector:
        openstack-compute-node: enabled
      priorityClassName: system-node-critical
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
        seLinuxOptions:
          type: spc_t
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: ceilometer
      terminationGracePeriodSeconds: 60
      volumes:
        - emptyDir: {}
          name: tmp
        - name: config
          projected:
            sources:
              - configMap:
                  name: ceilometer-conf-01b5ae6d0c1e
              - configMap:
                  name: ceilometer-polling-yaml-592d3de2a2ec
              - configMap:
                  name: ceilometer-pipeline-yaml-fddd27963942
              - configMap:
                  name: ceilometer-event-pipeline-yaml-2ce0a76128d6
        - name: database-tls
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: internal-tls
          secret:
            defaultMode: 288
            secretName: internal-client
        - hostPath:
            path: /run/libvirt
            type: DirectoryOrCreate
          name: libvirt
        - name: programs
          projected:
            sources:
              - configMap:
                  name: ceilometer-central-programs-da644b2b5f5f
        - emptyDir: {}
          name: state
  updateStrategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 20%
    type: RollingUpdate
---
# kubernetes:apps/v1:Deployment ceilometer-chart/Deployment/openstack/ceilometer-central
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: central
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: ceilometer-central
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: central
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-ceilometer-keystone: [unknown]
        genestack.io/secret-ceilometer-queue: [unknown]
        genestack.io/secret-ceilometer-telemetry: [unknown]
      labels:
        app.kubernetes.io/component: central
        app.kubernetes.io/instance: ceilometer
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ceilometer
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/ceilometer_polling.py
            - /tmp/polled
            - --polling-namespaces
            - central
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://ceilometer:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_SERVICE_CREDENTIALS__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: OS_PUBLISHER__TELEMETRY_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-telemetry
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
          imagePullPolicy: IfNotPresent
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - test -n "$(find /tmp/polled -mmin -15)"
            failureThreshold: 3
            periodSeconds: 60
            timeoutSeconds: 20
          name: central
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - test -n "$(find /tmp/polled -mmin -15)"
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
                - test -n "$(find /tmp/polled -mmin -15)"
            failureThreshold: 30
            periodSeconds: 10
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ceilometer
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
            - mountPath: /var/lib/ceilometer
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
      serviceAccountName: ceilometer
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
              app.kubernetes.io/component: central
              app.kubernetes.io/instance: ceilometer
              app.kubernetes.io/name: ceilometer
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: central
              app.kubernetes.io/instance: ceilometer
              app.kubernetes.io/name: ceilometer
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
                  name: ceilometer-conf-01b5ae6d0c1e
              - configMap:
                  name: ceilometer-polling-yaml-592d3de2a2ec
              - configMap:
                  name: ceilometer-pipeline-yaml-fddd27963942
              - configMap:
                  name: ceilometer-event-pipeline-yaml-2ce0a76128d6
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
                  name: ceilometer-central-programs-da644b2b5f5f
        - emptyDir: {}
          name: state
---
# kubernetes:apps/v1:Deployment ceilometer-chart/Deployment/openstack/ceilometer-notification
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: notification
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
    genestack.io/stateful: "true"
  name: ceilometer-notification
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: notification
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-ceilometer-keystone: [unknown]
        genestack.io/secret-ceilometer-queue: [unknown]
        genestack.io/secret-ceilometer-telemetry: [unknown]
      labels:
        app.kubernetes.io/component: notification
        app.kubernetes.io/instance: ceilometer
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ceilometer
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/ceilometer_notification.py
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://ceilometer:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_SERVICE_CREDENTIALS__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: OS_PUBLISHER__TELEMETRY_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-telemetry
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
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
          name: notification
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
            - mountPath: /etc/ceilometer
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
            - mountPath: /var/lib/ceilometer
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
      serviceAccountName: ceilometer
      terminationGracePeriodSeconds: 75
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
              app.kubernetes.io/component: notification
              app.kubernetes.io/instance: ceilometer
              app.kubernetes.io/name: ceilometer
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: notification
              app.kubernetes.io/instance: ceilometer
              app.kubernetes.io/name: ceilometer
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
                  name: ceilometer-conf-01b5ae6d0c1e
              - configMap:
                  name: ceilometer-polling-yaml-592d3de2a2ec
              - configMap:
                  name: ceilometer-pipeline-yaml-fddd27963942
              - configMap:
                  name: ceilometer-event-pipeline-yaml-2ce0a76128d6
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
                  name: ceilometer-notification-programs-4ec7b62ac147
        - emptyDir: {}
          name: state
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler ceilometer-chart/HorizontalPodAutoscaler/openstack/ceilometer-notification
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: notification
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-notification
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
    name: ceilometer-notification
---
# kubernetes:batch/v1:Job ceilometer-chart/Job/openstack/ceilometer-register-ccea9afdb6af
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: register
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-register-ccea9afdb6af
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
        genestack.io/secret-ceilometer-keystone: [unknown]
      labels:
        app.kubernetes.io/component: register
        app.kubernetes.io/instance: ceilometer
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ceilometer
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
            - name: CEILOMETER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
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
            - name: CEILOMETER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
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
      serviceAccountName: ceilometer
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
                  name: ceilometer-register-programs-98aa9144bb4f
---
# kubernetes:batch/v1:Job ceilometer-chart/Job/openstack/ceilometer-resources-68f9d8888613
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: resources
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-resources-68f9d8888613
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
        genestack.io/secret-ceilometer-keystone: [unknown]
        genestack.io/secret-ceilometer-queue: [unknown]
        genestack.io/secret-ceilometer-telemetry: [unknown]
      labels:
        app.kubernetes.io/component: resources
        app.kubernetes.io/instance: ceilometer
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: ceilometer
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/ceilometer_resources.py
            - '{"name":"openstack","aggregation_methods":["mean","rate:mean"],"back_window":0,"definition":[{"granularity":"5 minutes","timespan":"30 days"},{"granularity":"1 hour","timespan":"365 days"}]}'
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://ceilometer:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_SERVICE_CREDENTIALS__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: OS_PUBLISHER__TELEMETRY_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-telemetry
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
          imagePullPolicy: IfNotPresent
          name: resources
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
            - mountPath: /etc/ceilometer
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
            - mountPath: /var/lib/ceilometer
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
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://ceilometer:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_SERVICE_CREDENTIALS__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: OS_PUBLISHER__TELEMETRY_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-telemetry
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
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
            - mountPath: /etc/ceilometer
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
            - mountPath: /var/lib/ceilometer
              name: state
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
            - gnocchi-api:8041
          env:
            - name: QUEUE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-queue
            - name: OS_DEFAULT__TRANSPORT_URL
              value: rabbit://ceilometer:$(QUEUE_PASSWORD)@queue.openstack.svc:5671/ceilometer
            - name: OS_SERVICE_CREDENTIALS__PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-keystone
            - name: OS_PUBLISHER__TELEMETRY_SECRET
              valueFrom:
                secretKeyRef:
                  key: password
                  name: ceilometer-telemetry
            - name: REQUESTS_CA_BUNDLE
              value: /etc/internal-tls/ca.crt
          image: ghcr.io/rackerlabs/genestack-images/ceilometer:2026.1-latest
          imagePullPolicy: IfNotPresent
          name: gnocchi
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
            - mountPath: /etc/ceilometer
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
            - mountPath: /var/lib/ceilometer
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
      serviceAccountName: ceilometer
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
                  name: ceilometer-job-config
              - configMap:
                  name: ceilometer-polling-yaml-592d3de2a2ec
              - configMap:
                  name: ceilometer-pipeline-yaml-fddd27963942
              - configMap:
                  name: ceilometer-event-pipeline-yaml-2ce0a76128d6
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
                  name: ceilometer-resources-py-70bfc3dddbde
        - emptyDir: {}
          name: state
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-central-programs-da644b2b5f5f
apiVersion: v1
data:
  ceilometer_polling.py: |
    """Runs Ceilometer's polling agent, which has no port and tells nobody how it is: a file is as old as its last round.

    Usage: ceilometer_polling.py FILE OPTION...    OPTION: of ceilometer-polling
    """

    import os
    import pathlib
    import sys
    from typing import Any

    import internal_keystone
    from ceilometer import neutron_client
    from ceilometer.cmd import polling
    from ceilometer.polling.manager import AgentManager

    # In a hundred years: an agent that has nothing to do is never late.
    FAR = 4_900_000_000


    def tell(file: pathlib.Path) -> None:
        """Has all agents of this process touch a file."""
        find_tasks, do_task = AgentManager.setup_polling_tasks, AgentManager.interval_task

        def setup_polling_tasks(self: AgentManager) -> dict:
            if not self.extensions:
                # It would go on without them. This process is made anew, and tries again.
                sys.exit("no pollster could be loaded")
            tasks = find_tasks(self)
            if not tasks:
                file.touch()
                os.utime(file, (FAR, FAR))
            return tasks

        def interval_task(self: AgentManager, task: object) -> None:
            do_task(self, task)
            file.touch()

        AgentManager.setup_polling_tasks = setup_polling_tasks
        AgentManager.interval_task = interval_task


    def correct_sdk_options() -> None:
        """From 2026.1, the pollsters use openstacksdk."""
        if not (sdk := getattr(neutron_client, "connection", None)):
            return
        connect = sdk.Connection.__init__

        def with_corrections(self: Any, *arguments: Any, **options: Any) -> None:
            # Neutron's is passed under a name that the SDK ignores.
            options.setdefault("network_interface", "internal")
            # With these two, which 2026.2 passes, the SDK disables Cinder.
            if "block_storage_interface" in options:
                options.pop("oslo_conf", None)
                options.pop("service_types", None)
            connect(self, *arguments, **options)

        sdk.Connection.__init__ = with_corrections


    if __name__ == "__main__":
        tell(pathlib.Path(sys.argv.pop(1)))
        internal_keystone.use()
        correct_sdk_options()
        polling.main()
  internal_keystone.py: |
    """Has a program speak to Keystone inside the cluster, whose keystoneclient would take the public URL, whatever its options say.

    That leads out of the cluster and back in, through a gateway whose certificate no service trusts.

    Usage: internal_keystone.py MODULE OPTION...    runs the main program of that module
           internal_keystone:application            is, for uwsgi, what MODULE:FUNCTION in the variable APPLICATION makes
    """

    import contextlib
    import functools
    import importlib
    import os
    import sys
    import types
    from typing import Any


    def use() -> None:
        # Not at the top: the program's own module may have to make threads green before anything else is imported.
        # From 2026.2, Ceilometer does without it.
        with contextlib.suppress(ModuleNotFoundError):
            from keystoneclient.v3 import client

            client.Client.__init__ = functools.partialmethod(client.Client.__init__, interface="internal")
        import wrapt

        wrapt.register_post_import_hook(use_in_sdk, "magnum.common.keystone")


    def use_in_sdk(module: Any) -> None:
        """From 2026.2, Magnum uses openstacksdk, with the same default."""
        if sdk := getattr(module, "sdk_connection", None):
            connect = functools.partial(sdk.Connection, identity_interface="internal")
            module.sdk_connection = types.SimpleNamespace(Connection=connect)


    def application() -> Any:
        module, function = os.environ["APPLICATION"].split(":")
        make = getattr(importlib.import_module(module), function)
        use()
        return make()


    if __name__ == "__main__":
        program = importlib.import_module(sys.argv.pop(1))
        use()
        program.main()
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-central-programs-da644b2b5f5f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-conf-01b5ae6d0c1e
apiVersion: v1
data:
  ceilometer.conf: |
    [DEFAULT]
    use_stderr = true
    libvirt_uri = qemu+unix:///system?socket=/run/libvirt/libvirt-sock-ro

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = ceilometer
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

    [notification]
    workers = 2

    [service_credentials]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = ceilometer
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    interface = internal
    cafile = /etc/internal-tls/ca.crt
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-conf-01b5ae6d0c1e
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-event-pipeline-yaml-2ce0a76128d6
apiVersion: v1
data:
  event_pipeline.yaml: |
    sources:
      - name: events
        events:
          - "*"
        sinks:
          - gnocchi
    sinks:
      - name: gnocchi
        publishers:
          - gnocchi://
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-event-pipeline-yaml-2ce0a76128d6
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-job-config
apiVersion: v1
data:
  ceilometer.conf: |
    [DEFAULT]
    use_stderr = true
    libvirt_uri = qemu+unix:///system?socket=/run/libvirt/libvirt-sock-ro

    [oslo_messaging_rabbit]
    rabbit_quorum_queue = true
    rabbit_transient_quorum_queue = true
    use_queue_manager = true
    processname = ceilometer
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

    [notification]
    workers = 2

    [service_credentials]
    auth_type = password
    auth_url = https://keystone-api.openstack.svc:5000/v3
    username = ceilometer
    user_domain_name = service
    project_name = service
    project_domain_name = service
    region_name = RegionOne
    interface = internal
    cafile = /etc/internal-tls/ca.crt
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-job-config
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-notification-programs-4ec7b62ac147
apiVersion: v1
data:
  ceilometer_notification.py: |
    """Runs Ceilometer's notification agent so that a volume's `volume_type` is always the type's name.

    Cinder's notifications have the ID in that field and its API has the name. Gnocchi would keep whichever came last.
    """

    import functools
    import logging
    import time
    from collections.abc import Iterator
    from typing import Any

    import internal_keystone
    from ceilometer import keystone_client
    from ceilometer.cmd import agent_notification
    from ceilometer.meter.notifications import ProcessMeterNotifications
    from keystoneauth1.exceptions import ClientException

    LOG = logging.getLogger("ceilometer.volume_types")

    # Types can be renamed, and a failed lookup must not delay every notification.
    CACHE_SECONDS = 60
    TIMEOUT_SECONDS = 10


    class VolumeTypes:
        def __init__(self, conf: Any) -> None:
            self.session = keystone_client.get_session(conf, timeout=TIMEOUT_SECONDS)
            self.endpoint = {
                "service_type": conf.service_types.cinder,
                "interface": conf.service_credentials.interface,
                "region_name": conf.service_credentials.region_name,
            }
            self.cache: dict[str, tuple[float, str | None]] = {}

        def name(self, type_id: str) -> str | None:
            """If Cinder does not answer: the last known name, or None, which leaves the attribute to the next poll."""
            expires, name = self.cache.get(type_id, (0.0, None))
            if time.monotonic() < expires:
                return name
            try:
                response = self.session.get(f"/types/{type_id}", endpoint_filter=self.endpoint)
                name = response.json()["volume_type"]["name"]
            except (ClientException, KeyError, ValueError) as error:
                # The measure is still needed for rating.
                LOG.warning("Cannot look up volume type %s: %s", type_id, error)
            self.cache[type_id] = (time.monotonic() + CACHE_SECONDS, name)
            return name


    def name_volume_types() -> None:
        build = ProcessMeterNotifications.build_sample

        # Created on first use, in the worker process.
        @functools.cache
        def types_of(endpoint: ProcessMeterNotifications) -> VolumeTypes:
            return VolumeTypes(endpoint.conf)

        def build_sample(self: ProcessMeterNotifications, notification: dict) -> Iterator[Any]:
            for sample in build(self, notification):
                type_id = sample.resource_metadata.get("volume_type")
                if type_id:
                    name = types_of(self).name(type_id)
                    sample.resource_metadata = {**sample.resource_metadata, "volume_type": name}
                yield sample

        ProcessMeterNotifications.build_sample = build_sample


    if __name__ == "__main__":
        internal_keystone.use()
        name_volume_types()
        agent_notification.main()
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
  internal_keystone.py: |
    """Has a program speak to Keystone inside the cluster, whose keystoneclient would take the public URL, whatever its options say.

    That leads out of the cluster and back in, through a gateway whose certificate no service trusts.

    Usage: internal_keystone.py MODULE OPTION...    runs the main program of that module
           internal_keystone:application            is, for uwsgi, what MODULE:FUNCTION in the variable APPLICATION makes
    """

    import contextlib
    import functools
    import importlib
    import os
    import sys
    import types
    from typing import Any


    def use() -> None:
        # Not at the top: the program's own module may have to make threads green before anything else is imported.
        # From 2026.2, Ceilometer does without it.
        with contextlib.suppress(ModuleNotFoundError):
            from keystoneclient.v3 import client

            client.Client.__init__ = functools.partialmethod(client.Client.__init__, interface="internal")
        import wrapt

        wrapt.register_post_import_hook(use_in_sdk, "magnum.common.keystone")


    def use_in_sdk(module: Any) -> None:
        """From 2026.2, Magnum uses openstacksdk, with the same default."""
        if sdk := getattr(module, "sdk_connection", None):
            connect = functools.partial(sdk.Connection, identity_interface="internal")
            module.sdk_connection = types.SimpleNamespace(Connection=connect)


    def application() -> Any:
        module, function = os.environ["APPLICATION"].split(":")
        make = getattr(importlib.import_module(module), function)
        use()
        return make()


    if __name__ == "__main__":
        program = importlib.import_module(sys.argv.pop(1))
        use()
        program.main()
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-notification-programs-4ec7b62ac147
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-pipeline-yaml-fddd27963942
apiVersion: v1
data:
  pipeline.yaml: |
    sources:
      - name: meters
        meters:
          - "*"
        sinks:
          - gnocchi
    sinks:
      - name: gnocchi
        publishers:
          - gnocchi://?archive_policy=openstack
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-pipeline-yaml-fddd27963942
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-polling-yaml-592d3de2a2ec
apiVersion: v1
data:
  polling.yaml: |
    sources:
      - name: usual
        interval: 300
        meters:
          - cpu
          - memory.usage
          - network.incoming.bytes
          - network.outgoing.bytes
          - disk.device.read.bytes
          - disk.device.read.requests
          - disk.device.write.bytes
          - disk.device.write.requests
          - image.size
          - ip.floating
          - volume.size
          - volume.snapshot.size
          - volume.backup.size
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-polling-yaml-592d3de2a2ec
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-register-programs-98aa9144bb4f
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
          "name": "ceilometer",
          "password": "CEILOMETER_PASSWORD",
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
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-register-programs-98aa9144bb4f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap ceilometer-chart/ConfigMap/openstack/ceilometer-resources-py-70bfc3dddbde
apiVersion: v1
data:
  ceilometer_resources.py: |
    """Makes the types of resources in Gnocchi that Ceilometer writes to, and the archive policy of their metrics.

    Usage: ceilometer_resources.py POLICY    (as JSON)
    """

    import json
    import sys

    from ceilometer import gnocchi_client, service
    from gnocchiclient import exceptions


    def main(policy: str) -> None:
        conf = service.prepare_service([])
        gnocchi_client.upgrade_resource_types(conf)
        wanted = json.loads(policy)
        try:
            gnocchi_client.get_gnocchiclient(conf).archive_policy.create(wanted)
        except exceptions.ArchivePolicyAlreadyExists:
            print(f"archive policy {wanted['name']} already exists", flush=True)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-resources-py-70bfc3dddbde
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount ceilometer-chart/ServiceAccount/openstack/ceilometer
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy ceilometer-chart/NetworkPolicy/openstack/ceilometer
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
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
        - port: 8041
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget ceilometer-chart/PodDisruptionBudget/openstack/ceilometer-central
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: central
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-central
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: central
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget ceilometer-chart/PodDisruptionBudget/openstack/ceilometer-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-jobs
  namespace: openstack
spec:
  minAvailable: 2
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - register
          - resources
    matchLabels:
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
---
# kubernetes:policy/v1:PodDisruptionBudget ceilometer-chart/PodDisruptionBudget/openstack/ceilometer-notification
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: notification
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-notification
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: notification
      app.kubernetes.io/instance: ceilometer
      app.kubernetes.io/name: ceilometer
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:core/v1:Secret queue-ceilometer-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
    rabbitmq.com/topology-operator: "true"
  name: ceilometer-queue
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:rabbitmq.com/v1beta1:Permission queue-ceilometer-permission
apiVersion: rabbitmq.com/v1beta1
kind: Permission
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer
  namespace: openstack
spec:
  permissions:
    configure: .*
    read: .*
    write: .*
  rabbitmqClusterReference:
    name: queue
  userReference:
    name: ceilometer
  vhost: ceilometer
---
# kubernetes:rabbitmq.com/v1beta1:Policy queue-ceilometer-policy
apiVersion: rabbitmq.com/v1beta1
kind: Policy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-quorum
  namespace: openstack
spec:
  applyTo: quorum_queues
  definition:
    delivery-limit: 20
    max-length-bytes: 134217728
    overflow: drop-head
  name: quorum
  pattern: .*
  rabbitmqClusterReference:
    name: queue
  vhost: ceilometer
---
# kubernetes:rabbitmq.com/v1beta1:User queue-ceilometer-user
apiVersion: rabbitmq.com/v1beta1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer
  namespace: openstack
spec:
  importCredentialsSecret:
    name: ceilometer-queue
  rabbitmqClusterReference:
    name: queue
---
# kubernetes:rabbitmq.com/v1beta1:Vhost queue-ceilometer-vhost
apiVersion: rabbitmq.com/v1beta1
kind: Vhost
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer
  namespace: openstack
spec:
  defaultQueueType: quorum
  deletionPolicy: retain
  name: ceilometer
  rabbitmqClusterReference:
    name: queue
---
# random:index/randomPassword:RandomPassword queue-ceilometer-password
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
# kubernetes:core/v1:Secret ceilometer-keystone-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: keystone
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-keystone
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:core/v1:Secret ceilometer-telemetry-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: telemetry
    app.kubernetes.io/instance: ceilometer
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: ceilometer
    app.kubernetes.io/part-of: genestack
  name: ceilometer-telemetry
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword ceilometer-keystone-password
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
# random:index/randomPassword:RandomPassword ceilometer-telemetry-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
