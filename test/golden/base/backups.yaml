# kubernetes:batch/v1:CronJob backups-chart/CronJob/openstack/backup-direct-restore
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: direct-restore
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-direct-restore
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
            app.kubernetes.io/component: direct-restore
            app.kubernetes.io/instance: backup
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: backup
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: true
          containers:
            - command:
                - sh
                - -c
                - '[ -e /var/lib/backup/finished ] || exec "$@"'
                - sh
                - bash
                - /programs/restore-state.sh
                - --host=database-proxy.openstack.svc
                - finish
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: database-root
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: AS_IS
                  value: "false"
              image: docker.io/library/mariadb:11.8.6
              imagePullPolicy: IfNotPresent
              name: direct-restore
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
          enableServiceLinks: false
          initContainers:
            - command:
                - bash
                - /programs/restore-state.sh
                - --host=database-proxy.openstack.svc
                - check
                - POINT at TIME
                - /var/lib/backup/finished
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: database-root
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: AS_IS
                  value: "false"
              image: docker.io/library/mariadb:11.8.6
              imagePullPolicy: IfNotPresent
              name: 0-check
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
            - command:
                - sh
                - -c
                - '[ -e /var/lib/backup/finished ] || exec "$@"'
                - sh
                - /var/lib/openstack/bin/python
                - /programs/restore_points.py
                - reach
                - cache-proxy.openstack.svc:11211
                - cache-proxy.openstack.svc:11212
                - cache-proxy.openstack.svc:11213
                - token-cache-0.token-cache.openstack.svc:11211
                - token-cache-1.token-cache.openstack.svc:11211
                - token-cache-2.token-cache.openstack.svc:11211
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: database-root
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: AS_IS
                  value: "false"
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: 1-cache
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
            - command:
                - sh
                - -c
                - '[ -e /var/lib/backup/finished ] || exec "$@"'
                - sh
                - /var/lib/openstack/bin/python
                - /programs/restore_points.py
                - fetch
                - POINT
                - /var/lib/backup
                - SERVICES
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: database-root
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: AS_IS
                  value: "false"
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: 1-fetch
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
            - command:
                - sh
                - -c
                - '[ -e /var/lib/backup/finished ] || exec "$@"'
                - sh
                - bash
                - /programs/restore-databases.sh
                - --host=database-proxy.openstack.svc
                - /var/lib/backup
                - POINT at TIME
                - SERVICES
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: database-root
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: AS_IS
                  value: "false"
              image: docker.io/library/mariadb:11.8.6
              imagePullPolicy: IfNotPresent
              name: 2-load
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
            - command:
                - sh
                - -c
                - '[ -e /var/lib/backup/finished ] || exec "$@"'
                - sh
                - /var/lib/openstack/bin/python
                - /programs/restore_points.py
                - finish
                - /var/lib/backup
                - cache-proxy.openstack.svc:11211
                - cache-proxy.openstack.svc:11212
                - cache-proxy.openstack.svc:11213
                - token-cache-0.token-cache.openstack.svc:11211
                - token-cache-1.token-cache.openstack.svc:11211
                - token-cache-2.token-cache.openstack.svc:11211
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: database-root
                - name: TOKEN_CACHE
                  value: token-cache.openstack.svc
                - name: TOKEN_CACHE_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: token-cache-login
                - name: TOKEN_CACHE_CA
                  value: /etc/token-cache/ca.crt
                - name: AS_IS
                  value: "false"
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: 3-keys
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /etc/token-cache
                  name: token-cache
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
          restartPolicy: Never
          securityContext:
            fsGroup: 42424
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 42424
            runAsNonRoot: true
            runAsUser: 42424
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: backup-direct-restore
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
            - name: configuration
              projected:
                sources:
                  - configMap:
                      name: backup-json-e8a292885f3b
            - name: points
              persistentVolumeClaim:
                claimName: backup-points
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: backup-direct-restore-programs-bb1ecb263944
            - name: token-cache
              secret:
                defaultMode: 288
                items:
                  - key: ca.crt
                    path: ca.crt
                secretName: internal-client
            - emptyDir: {}
              name: work
  schedule: "@yearly"
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  suspend: true
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob backups-chart/CronJob/openstack/backup-drill
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: drill
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-drill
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
            app.kubernetes.io/component: drill
            app.kubernetes.io/instance: backup
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: backup
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - bash
                - /programs/scratch-server.sh
                - /var/lib/backup
                - test-restore.sh
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
              image: docker.io/library/mariadb:11.8.6
              imagePullPolicy: IfNotPresent
              name: drill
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
          enableServiceLinks: false
          initContainers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/restore_points.py
                - fetch
                - latest
                - /var/lib/backup
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: fetch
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
          restartPolicy: Never
          securityContext:
            fsGroup: 42424
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 42424
            runAsNonRoot: true
            runAsUser: 42424
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: backup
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
            - name: configuration
              projected:
                sources:
                  - configMap:
                      name: backup-json-e8a292885f3b
            - name: points
              persistentVolumeClaim:
                claimName: backup-points
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: backup-drill-programs-ff1bca1f98b4
            - emptyDir: {}
              name: work
  schedule: 40 4 * * 0
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:CronJob backups-chart/CronJob/openstack/backup-points
apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/component: points
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-points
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
            app.kubernetes.io/component: points
            app.kubernetes.io/instance: backup
            app.kubernetes.io/managed-by: pulumi
            app.kubernetes.io/name: backup
            app.kubernetes.io/part-of: genestack
        spec:
          automountServiceAccountToken: true
          containers:
            - command:
                - /var/lib/openstack/bin/python
                - /programs/restore_points.py
                - save
                - /var/lib/backup
                - on schedule
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: backup-database
                - name: KEEP_POINTS
                  value: "14"
                - name: KEEP_DAYS
                  value: "14"
              image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
              imagePullPolicy: IfNotPresent
              name: points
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
          enableServiceLinks: false
          initContainers:
            - command:
                - bash
                - /programs/dump-databases.sh
                - /var/lib/backup
                - --host=database-proxy.openstack.svc
                - --user=backup
                - --skip-ssl-verify-server-cert
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
                - name: MYSQL_PWD
                  valueFrom:
                    secretKeyRef:
                      key: password
                      name: backup-database
                - name: KEEP_POINTS
                  value: "14"
                - name: KEEP_DAYS
                  value: "14"
              image: docker.io/library/mariadb:11.8.6
              imagePullPolicy: IfNotPresent
              name: dump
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
                - mountPath: /etc/backup
                  name: configuration
                  readOnly: true
                - mountPath: /var/lib/restore-points
                  name: points
                - mountPath: /programs
                  name: programs
                  readOnly: true
                - mountPath: /var/lib/backup
                  name: work
          restartPolicy: Never
          securityContext:
            fsGroup: 42424
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 42424
            runAsNonRoot: true
            runAsUser: 42424
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: backup-points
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
            - name: configuration
              projected:
                sources:
                  - configMap:
                      name: backup-json-e8a292885f3b
            - name: points
              persistentVolumeClaim:
                claimName: backup-points
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: backup-before-programs-5ccb33c236f6
            - emptyDir: {}
              name: work
  schedule: 15 1 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job backups-chart/Job/openstack/backup-before-08d4af901458
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: before
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-before-08d4af901458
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
        genestack.io/secret-backup-database: [unknown]
      labels:
        app.kubernetes.io/component: before
        app.kubernetes.io/instance: backup
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: backup
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/restore_points.py
            - before
            - /var/lib/backup
          env:
            - name: BACKUP_KEY
              valueFrom:
                secretKeyRef:
                  key: key
                  name: backup-key
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: backup-database
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: before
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
            - mountPath: /etc/backup
              name: configuration
              readOnly: true
            - mountPath: /var/lib/restore-points
              name: points
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/backup
              name: work
      enableServiceLinks: false
      initContainers:
        - command:
            - bash
            - /programs/dump-databases.sh
            - /var/lib/backup
            - --host=database-proxy.openstack.svc
            - --user=backup
            - --skip-ssl-verify-server-cert
          env:
            - name: BACKUP_KEY
              valueFrom:
                secretKeyRef:
                  key: key
                  name: backup-key
            - name: MYSQL_PWD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: backup-database
          image: docker.io/library/mariadb:11.8.6
          imagePullPolicy: IfNotPresent
          name: dump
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
            - mountPath: /etc/backup
              name: configuration
              readOnly: true
            - mountPath: /var/lib/restore-points
              name: points
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/backup
              name: work
      restartPolicy: Never
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: backup-before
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
        - name: configuration
          projected:
            sources:
              - configMap:
                  name: backup-json-e8a292885f3b
        - name: points
          persistentVolumeClaim:
            claimName: backup-points
        - name: programs
          projected:
            sources:
              - configMap:
                  name: backup-before-programs-5ccb33c236f6
        - emptyDir: {}
          name: work
---
# kubernetes:batch/v1:Job backups-chart/Job/openstack/backup-key-e83a94e81012
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/component: key
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key-e83a94e81012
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
        app.kubernetes.io/component: key
        app.kubernetes.io/instance: backup
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: backup
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/keys.py
            - fill
            - backup-key
            - key
            - "{hex}"
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          name: key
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
            - mountPath: /programs
              name: programs
              readOnly: true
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
      serviceAccountName: backup-key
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
                  name: backup-key-programs-f1d052aadaeb
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-before-programs-5ccb33c236f6
apiVersion: v1
data:
  backup_crypto.py: |
    """Encrypts the files of a backup with GnuPG, and authenticates its manifest and log. All keys derive from BACKUP_KEY.

    GnuPG rather than age, because the published OpenStack images have it. Format 1 used OpenSSL, and BACKUP_KEY itself for both.
    """

    import functools
    import hashlib
    import hmac
    import os
    import pathlib
    import shutil
    import subprocess
    import sys
    import tempfile
    from typing import BinaryIO

    from backup_store import CHUNK

    # How files of `openssl enc` begin.
    OPENSSL_MAGIC = b"Salted__"
    NO_GPG = "the image of the backup pods has no gpg\n  fix: rebuild it with `genestack images push`, or add gpg to it"


    @functools.cache
    def derived_key(purpose: str) -> bytes:
        """scrypt makes each guess at a weak key expensive."""
        return hashlib.scrypt(os.environb[b"BACKUP_KEY"], salt=f"genestack {purpose}".encode(), n=2**14, r=8, p=1, dklen=32)


    def warnings() -> list[str]:
        """What weakens new backups. Refusing them would be worse: every update waits for one."""
        short = "the encryption key has fewer than 32 characters\n  fix: replace it, and keep the old one for older backups"
        return [
            *([short] if len(os.environb[b"BACKUP_KEY"]) < 32 else []),
            *([] if shutil.which("gpg") else [f"encrypting with OpenSSL, because {NO_GPG}"]),
        ]


    def encrypt(source: pathlib.Path, result: pathlib.Path) -> None:
        """Deletes the source."""
        if shutil.which("gpg"):
            # The passphrase is stretched already, and a day's log has thousands of parts. The dump is compressed already.
            gpg(source, result, "--symmetric", "--cipher-algo=AES256", "--s2k-count=65536", "--compress-algo=none")
        else:
            openssl(source, result, "-e")
        source.unlink()


    def is_openssl(source: pathlib.Path) -> bool:
        with source.open("rb") as file:
            return file.read(len(OPENSSL_MAGIC)) == OPENSSL_MAGIC


    def can_decrypt(source: pathlib.Path) -> bool:
        return is_openssl(source) or shutil.which("gpg") is not None


    def decrypt(source: pathlib.Path, result: pathlib.Path) -> None:
        """Deletes the source, which the caller must have authenticated."""
        if not can_decrypt(source):
            sys.exit(f"cannot decrypt the backup, because {NO_GPG}")
        if is_openssl(source):
            openssl(source, result, "-d")
        else:
            gpg(source, result, "--decrypt")
        source.unlink()


    def gpg(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
        with tempfile.TemporaryDirectory() as home:
            stateless = [f"--homedir={home}", "--no-keyring", "--no-autostart", "--no-symkey-cache", "--no-random-seed-file"]
            command = ["gpg", "--batch", "--yes", "--quiet", *stateless, "--pinentry-mode=loopback", "--passphrase-fd=0"]
            passphrase = derived_key("encryption").hex().encode()
            subprocess.run([*command, "--output", result, *options, source], input=passphrase, check=True)


    def openssl(source: pathlib.Path, result: pathlib.Path, direction: str) -> None:
        command = ["openssl", "enc", direction, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
        subprocess.run([*command, "-in", source, "-out", result], check=True)


    def digest(source: BinaryIO) -> str:
        found = hashlib.sha256()
        while chunk := source.read(CHUNK):
            found.update(chunk)
        return found.hexdigest()


    def file_digest(path: pathlib.Path) -> str:
        with path.open("rb") as file:
            return digest(file)


    def seal(text: str, version: int = 2) -> str:
        key = os.environb[b"BACKUP_KEY"] if version == 1 else derived_key("authentication")
        return hmac.new(key, text.encode(), "sha256").hexdigest()


    def key_id(version: int = 2) -> str:
        return seal("key", version)[:12]
  backup_fetch.py: |
    """Selects a backup, and downloads, verifies and decrypts it for restore-databases.sh."""

    import bisect
    import json
    import pathlib
    import sys

    import backup_keys
    import backup_log
    import backup_manifest
    from backup_crypto import decrypt, file_digest
    from backup_keys import Data
    from backup_manifest import Damaged, Unreadable
    from backup_store import backups, configuration, download

    Manifests = dict[str, dict | Unreadable]
    # A backup, and the parts of its log to replay.
    Choice = tuple[str, list[str]]


    def fetch(asked: str, folder: str, *services: str) -> None:
        work = pathlib.Path(folder)
        point, log = choose(asked)
        manifest = backup_manifest.read(point)
        check_use(point, manifest, services)
        for name, expected in manifest["files"].items():
            download(backups(), f"{point}/{name}", work / name)
            if file_digest(work / name) != expected:
                raise Damaged(point, name)
            decrypt(work / name, (work / name).with_suffix(""))
        secrets = json.loads((work / "keys.json").read_text())
        if log:
            backup_log.fetch_parts(point, log, work)
            (work / "log-end").write_text(asked)
            secrets = with_logged_keys(secrets, backup_log.fetch_keys(point, work), asked)
        if services:
            prefixes = tuple(f"{service}-" for service in services)
            secrets = {name: data for name, data in secrets.items() if name.startswith(prefixes)}
        (work / "keys.json").write_text(json.dumps(secrets))
        print(f"{point}: verified{f', with its log until {min(asked, backup_log.time_of(log[-1]))}' if log else ''}")


    def choose(asked: str) -> Choice:
        manifests = backup_manifest.read_all()
        if asked in manifests:
            return asked, []
        # A backup taken before a restore holds the data that somebody wanted to replace.
        logs = {
            point: backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
            for point, manifest in manifests.items()
            if backup_manifest.is_own(manifest) and not manifest["why"].startswith(backup_manifest.BEFORE_RESTORE)
        }
        if asked == "latest":
            return choose_latest(manifests, logs)
        for point, log in reversed(logs.items()):
            times = [backup_log.time_of(part) for part in log]
            if log and point <= asked <= times[-1]:
                # The replay stops within the last part.
                return point, log[: bisect.bisect_left(times, asked) + 1]
        known = ", ".join(point for point, manifest in manifests.items() if backup_manifest.is_own(manifest))
        sys.exit(f"backup {asked} does not exist\n  fix: choose one of {known or 'the backups, but there are none'}")


    def choose_latest(manifests: Manifests, logs: dict[str, list[str]]) -> Choice:
        if not logs:
            # Most likely the key or the domain is wrong, which the checks of that backup report.
            others = [point for point, manifest in manifests.items() if not backup_manifest.is_own(manifest)]
            if others:
                return others[-1], []
            sys.exit("there is no backup yet\n  fix: genestack backup")
        end, point = max((backup_log.time_of(log[-1]) if log else point, point) for point, log in logs.items())
        for name, manifest in manifests.items():
            # Falling back silently would lose more data than the user expects.
            if name > end and isinstance(manifest, Damaged):
                sys.exit(f"{manifest}\n  fix: restore {end}, the latest readable state, or take a new backup")
        return point, logs[point]


    def with_logged_keys(dumped: dict[str, Data], logged: list[tuple[str, dict[str, Data]]], asked: str) -> dict[str, Data]:
        """Prefers the keys of the requested moment. Later ones are added, because a change is noticed some seconds late."""
        secrets = dict(dumped)
        for time, changed in logged:
            for name, data in changed.items():
                known = secrets.get(name, {})
                secrets[name] = backup_keys.merge(name, data, known) if time <= asked else backup_keys.merge(name, known, data)
        return secrets


    def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
        """Refuses data that this cloud cannot use."""
        cloud, today = configuration()["cloud"], configuration()["releases"]
        if manifest["cloud"] != cloud:
            remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, to restore that cloud here"
            sys.exit(f"backup {point} belongs to the cloud {manifest['cloud']}, not to {cloud}\n  fix: {remedy}")
        missing = [service for service in services if service not in manifest["databases"]]
        if missing:
            sys.exit(f"backup {point} has no database for {', '.join(missing)}\n  fix: choose a newer one")
        newer = [
            f"genestack:{service}.release to {then}"
            for service, then in manifest["releases"].items()
            if service in today and (not services or service in services) and then > today[service]
        ]
        if newer:
            sys.exit(f"backup {point} has database schemas of newer releases\n  fix: set {', '.join(newer)}")
  backup_follow.py: |
    """Uploads the dumps and log parts that follow-databases.sh writes.

    Nothing is discarded after a failure, and the progress is kept on disk, so the log survives an outage of the store and a restart of
    this container. A log continues until the dump of the next one is in the store.
    """

    import concurrent.futures
    import contextlib
    import os
    import pathlib
    import shutil
    import sys
    import time
    from collections.abc import Iterator

    import backup_keys
    import backup_log
    import backup_manifest
    import backup_save
    import backup_store

    INTERVAL_SECONDS = 10
    # In the folder of a dump: the name of its backup, once that is in the store.
    POINT = "point"


    @contextlib.contextmanager
    def retried_later(action: str) -> Iterator[None]:
        try:
            yield
        except Exception as error:  # noqa: BLE001 - a restart would not help, and readiness reports the failure
            print(f"Cannot {action}, will retry: {error}", file=sys.stderr, flush=True)


    def upload_dump(copy: pathlib.Path) -> None:
        with retried_later("upload the dump"):
            point = backup_save.save(copy, backup_manifest.FOLLOWED)
            (copy / f"{POINT}.partial").write_text(point)
            (copy / f"{POINT}.partial").replace(copy / POINT)
            (copy / "databases.sql.zst.enc").unlink()


    class Follower:
        def __init__(self, folder: pathlib.Path) -> None:
            self.folder = folder
            # A dump takes minutes to upload, and the current log must not wait for it.
            self.uploader = concurrent.futures.ThreadPoolExecutor(1)
            self.upload: concurrent.futures.Future | None = None
            self.logged_keys: dict[str, dict[str, backup_keys.Data]] = {}

        def step(self) -> None:
            is_idle = self.upload is None or self.upload.done()
            copies = sorted(self.folder.glob("*Z"))
            stored = [copy for copy in copies if (copy / POINT).exists()]
            if is_idle and copies and copies[-1] not in stored:
                self.upload = self.uploader.submit(upload_dump, copies[-1])
            for copy in stored:
                self.upload_log(copy)
            if is_idle:
                # Deleting its folder ends a log in follow-databases.sh.
                for copy in set(copies) - {*copies[-1:], *stored[-1:]}:
                    shutil.rmtree(copy)

        def upload_log(self, copy: pathlib.Path) -> None:
            point = (copy / POINT).read_text()
            read_at = (copy / "read").stat().st_mtime
            try:
                secrets = backup_keys.read_secrets()
                if secrets != self.logged_keys.get(point):
                    backup_log.upload_keys(point, secrets, copy)
                    self.logged_keys[point] = secrets
            finally:
                # Keys rarely change, so the parts are worth saving while the Kubernetes API is down.
                backup_log.upload_parts(point, copy)
            # The readiness probe checks the age of this file.
            saved = self.folder / "saved"
            if read_at > saved.stat().st_mtime:
                os.utime(saved, (read_at, read_at))


    def follow(folder: str) -> None:
        # boto3 cannot create clients in several threads at once.
        backup_store.backups()
        backup_store.logs()
        follower = Follower(pathlib.Path(folder))
        while True:
            with retried_later("upload the log"):
                follower.step()
            time.sleep(INTERVAL_SECONDS)
  backup_keys.py: |
    """Reads and restores the Secrets with the keys that decrypt data in the databases."""

    import base64
    import re
    import sys
    import time
    import urllib.error

    import keys
    from backup_store import configuration

    # The data of a Secret, base64-encoded as in the Kubernetes API.
    Data = dict[str, str]

    TOKEN_KEYS = "keystone-fernet-keys"
    KEK_LINE = re.compile(r"^kek\s*[=:]\s*(\S+)", re.MULTILINE)


    def read_secrets() -> dict[str, Data]:
        return {name: data for name in configuration()["keys"] if (data := read_secret(name).get("data"))}


    def origin() -> str | None:
        """The UID of one of the Secrets. It differs between clusters that run the same cloud."""
        uids = (read_secret(name).get("metadata", {}).get("uid") for name in configuration()["keys"])
        return next(filter(None, uids), None)


    def read_secret(name: str) -> dict:
        """Empty if the Secret does not exist."""
        try:
            return keys.call(name)
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
            return {}


    def merge(name: str, restored: Data, other: Data) -> Data:
        """Keys that decrypt the restored data, and also data written with `other` where a service accepts several keys."""
        if not restored or not other:
            return restored or other
        if name == "keystone-credential-keys":
            return merge_repositories(restored, other)
        merged = {**other, **restored}
        if name == "barbican-kek" and "kek.conf" in restored and "kek.conf" in other:
            merged["kek.conf"] = merge_keks(restored["kek.conf"], other["kek.conf"])
        return merged


    def merge_repositories(restored: Data, other: Data) -> Data:
        """Keeps the staged and primary keys of `other`. Rotations re-encrypt all credentials and drop the surplus."""
        missing = [restored[number] for number in sorted(restored, key=int) if restored[number] not in other.values()]
        if not missing:
            return other
        staged, *active = (other[number] for number in sorted(other, key=int))
        return {str(number): key for number, key in enumerate([staged, *missing, *active])}


    def merge_keks(restored: str, other: str) -> str:
        """The restored keys come last: Barbican 2025.1 tries every `kek` line, but 2024.1 reads only the last."""
        text, other_text = (base64.b64decode(value).decode() for value in (restored, other))
        first = KEK_LINE.search(text)
        if not first:
            return restored
        added = "".join(f"kek = {kek}\n" for kek in KEK_LINE.findall(other_text) if kek not in KEK_LINE.findall(text))
        return base64.b64encode(f"{text[: first.start()]}{added}{text[first.start() :]}".encode()).decode()


    def restore(secrets: dict[str, Data]) -> None:
        for name in configuration()["keys"]:
            if name not in secrets:
                continue
            found, _ = wait_for_secret(name)
            current = found.get("data") or {}
            # No database holds tokens, and those in use need the current keys.
            if name == TOKEN_KEYS and current:
                continue
            merged = merge(name, secrets[name], current)
            if merged != current:
                keys.call(name, keys.patch_of(found, {key: base64.b64decode(value) for key, value in merged.items()}))
            print(f"{name}: restored the keys from the backup")


    def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
        """In a new cluster, the Secrets are created while the restore runs."""
        for _ in range(300):
            try:
                return keys.read(name)
            except urllib.error.HTTPError as error:
                if error.code != 404:
                    raise
            time.sleep(1)
        sys.exit(f"Secret {name} does not exist\n  fix: kubectl create secret generic {name} -n openstack, and restore again")
  backup_log.py: |
    """Stores the log of a backup: the changes to the databases and keys since its dump.

        POINT/NUMBER-TIME-SEAL              a part of the binary log, which is complete up to TIME
        keys-POINT/TIME-MICROSECONDS-SEAL   all keys, when a change was noticed at TIME
    """

    import json
    import pathlib
    import shutil
    import time

    from backup_crypto import decrypt, encrypt, file_digest, seal
    from backup_keys import Data
    from backup_manifest import TIME, Damaged
    from backup_store import download, logs


    def seal_of(name: str, encrypted: pathlib.Path, version: int = 2) -> str:
        return seal(f"{name} {file_digest(encrypted)}", version)[:32]


    def upload(name: str, encrypted: pathlib.Path) -> None:
        logs().write(f"{name}-{seal_of(name, encrypted)}", encrypted)
        encrypted.unlink()


    def upload_parts(point: str, folder: pathlib.Path) -> None:
        """A part stays on disk encrypted until it is uploaded, so a retry writes the same object."""
        for part in sorted(folder.glob("[0-9]*.sql.zst")):
            encrypt(part, folder / part.name.replace(".sql.zst", ".enc"))
        for encrypted in sorted(folder.glob("[0-9]*.enc")):
            upload(f"{point}/{encrypted.stem}", encrypted)


    def upload_keys(point: str, secrets: dict[str, Data], work: pathlib.Path) -> None:
        plain, encrypted = work / "new-keys", work / "new-keys.enc"
        plain.write_text(json.dumps(secrets))
        encrypt(plain, encrypted)
        # Changes within one second must sort by time too.
        seconds, microseconds = divmod(time.time_ns() // 1000, 1_000_000)
        upload(f"keys-{point}/{time.strftime(TIME, time.gmtime(seconds))}-{microseconds:06}", encrypted)


    def parts(point: str) -> list[str]:
        return sorted(logs().files(point))


    def time_of(part: str) -> str:
        return part.split("-")[1]


    def fetch_file(point: str, file: str, description: str, work: pathlib.Path) -> pathlib.Path:
        encrypted, plain = work / "part.enc", work / "part"
        download(logs(), file, encrypted)
        name, _, written = file.rpartition("-")
        if all(seal_of(name, encrypted, version) != written for version in (2, 1)):
            raise Damaged(point, description)
        decrypt(encrypted, plain)
        return plain


    def fetch_parts(point: str, files: list[str], work: pathlib.Path) -> None:
        """Into one file: zstd reads concatenated frames."""
        with (work / "log.sql.zst").open("wb") as result:
            for number, file in enumerate(files, 1):
                description = f"part {number} of its log"
                if not file.startswith(f"{point}/{number:06}-"):
                    raise Damaged(point, description)
                with fetch_file(point, file, description, work).open("rb") as part:
                    shutil.copyfileobj(part, result)


    def fetch_keys(point: str, work: pathlib.Path) -> list[tuple[str, dict[str, Data]]]:
        """Each time with the keys of that time, oldest first."""
        return [
            (file.split("/")[1].split("-")[0], json.loads(fetch_file(point, file, "a key in its log", work).read_text()))
            for file in sorted(logs().files(f"keys-{point}"))
        ]


    def delete(point: str) -> None:
        logs().delete_folder(point)
        logs().delete_folder(f"keys-{point}")
  backup_manifest.py: |
    """Reads and writes point.json, which describes a backup. It is written last: a folder without it is an unfinished backup."""

    import hmac
    import json
    import pathlib

    from backup_crypto import key_id, seal
    from backup_store import backups, configuration

    MANIFEST = "point.json"
    # The format of a backup's name.
    TIME = "%Y%m%dT%H%M%SZ"
    # Reasons for a backup. Stored manifests hold these texts.
    FOLLOWED = "to begin the log"
    BEFORE_RESTORE = "before the restore"


    class Unreadable(Exception):
        remedy: str


    class Damaged(Unreadable):
        def __init__(self, point: str, file: str) -> None:
            super().__init__(f"backup {point} is damaged: {file} failed verification")
            self.remedy = "choose another one"


    class OtherKey(Unreadable):
        def __init__(self, point: str) -> None:
            super().__init__(f"backup {point} was encrypted with another key")
            self.remedy = f"put its original key in the Secret {configuration()['keySecret']}"


    def seal_of(manifest: dict) -> str:
        return seal(json.dumps(manifest, sort_keys=True), format_of(manifest))


    def format_of(manifest: dict) -> int:
        return manifest.get("format", 1)


    def write(point: str, manifest: dict, work: pathlib.Path) -> None:
        keyed = {**manifest, "format": 2, "name": point, "key": key_id()}
        (work / MANIFEST).write_text(json.dumps({**keyed, "seal": seal_of(keyed)}))
        backups().write(f"{point}/{MANIFEST}", work / MANIFEST)


    def read(point: str) -> dict:
        with backups().open(f"{point}/{MANIFEST}") as file:
            content = file.read()
        try:
            manifest = json.loads(content)
            written, key = manifest.pop("seal"), manifest["key"]
            is_authentic = hmac.compare_digest(written, seal_of(manifest))
        except (ValueError, KeyError, TypeError, AttributeError):
            raise Damaged(point, MANIFEST) from None
        if key != key_id(format_of(manifest)):
            raise OtherKey(point)
        # Under a later name, an old backup would pass for the latest. Format 1 does not record the name.
        if not is_authentic or manifest.get("name", point) != point:
            raise Damaged(point, MANIFEST)
        return manifest


    def finished() -> list[str]:
        """The names of all backups in the store, oldest first."""
        return sorted(file.split("/")[0] for file in backups().files() if file.endswith(f"/{MANIFEST}"))


    def read_all() -> dict[str, dict | Unreadable]:
        """By name, oldest first."""
        manifests: dict[str, dict | Unreadable] = {}
        for point in finished():
            try:
                manifests[point] = read(point)
            except Unreadable as error:
                manifests[point] = error
        return manifests


    def is_own(manifest: dict | Unreadable) -> bool:
        """Clouds that share a bucket differ in their domain or their key."""
        return isinstance(manifest, dict) and manifest["cloud"] == configuration()["cloud"]
  backup_releases.py: |
    """Records the release of each service's schema. During an update, the configuration is ahead of the databases.

    Every cloud writes a record of its own, because clouds may share a bucket. A cloud that is alone reads the common record, which
    earlier versions of this program also keep current, for example after a rollback to one of them.
    """

    import json
    import pathlib

    from backup_crypto import seal
    from backup_store import backups, configuration

    FOLDER = "tables"
    COMMON = f"{FOLDER}/releases.json"


    def own_record() -> str:
        return f"{FOLDER}/releases-{seal('cloud ' + configuration()['cloud'])[:12]}.json"


    def read() -> dict[str, str]:
        records = {file for file in backups().files(FOLDER) if file.endswith(".json")}
        is_shared = bool(records - {COMMON, own_record()})
        record = own_record() if is_shared and own_record() in records else COMMON
        if record not in records:
            return configuration()["releases"]
        with backups().open(record) as file:
            return json.load(file)


    def until_restored() -> dict[str, str]:
        """A rollback's older releases apply only once their tables have been swapped in."""
        recorded = read()
        return {service: max(release, recorded.get(service, "")) for service, release in configuration()["releases"].items()}


    def write(work: pathlib.Path, releases: dict[str, str]) -> None:
        file = work / "releases.json"
        file.write_text(json.dumps(releases))
        for record in (own_record(), COMMON):
            backups().write(record, file)
  backup_retention.py: |
    """Deletes the expired backups of this cloud, and what interrupted backups left behind a day or more ago."""

    import calendar
    import re
    import sys
    import time

    import backup_log
    import backup_manifest
    from backup_store import FULL_REMEDY, backups, remedy_for

    # A full volume keeps this many of the newest backups.
    FEWEST = 3


    def prune(keep_points: int, keep_days: int) -> None:
        """A failure is only a warning, because the credentials may not be allowed to delete."""
        try:
            for point in expired(keep_points, keep_days):
                delete(point)
        except Exception as error:
            if not remedy_for(error):
                raise
            remedy = "allow the credentials to delete objects, or expire backups with a lifecycle rule of the bucket"
            print(f"Warning: cannot delete expired backups: {error}\n  fix: {remedy}", file=sys.stderr)


    def make_room(keep_points: int) -> bool:
        """Deletes the oldest backup of a full volume, even before it expires. False if no more may go."""
        candidates = expired(min(keep_points, FEWEST), 0)
        if candidates:
            print(f"Warning: the backup volume is full\n  fix: {FULL_REMEDY}", file=sys.stderr)
            delete(min(candidates))
        return bool(candidates)


    def delete(point: str) -> None:
        # The manifest goes first, so that an interruption leaves an unfinished backup rather than a damaged one.
        backups().delete(f"{point}/{backup_manifest.MANIFEST}")
        backup_log.delete(point)
        backups().delete_folder(point)
        print(f"{point}: deleted")


    def expired(keep_points: int, keep_days: int) -> list[str]:
        folders = {file.split("/")[0] for file in backups().files()}
        manifests = backup_manifest.read_all()
        own = {point: manifest for point, manifest in manifests.items() if backup_manifest.is_own(manifest)}
        with_log = [point for point, manifest in own.items() if manifest["why"] == backup_manifest.FOLLOWED]
        old = [point for point in list(own)[:-keep_points] if is_older(point, keep_days)]
        # The current binary log is useless without its dump.
        needed = with_log[-1:]
        # An interrupted restore can have replaced the data but not yet the keys, and fetches its backup again.
        for moment in restored_moments([manifest for point, manifest in own.items() if point not in old]):
            needed += [moment] if moment in own else [point for point in with_log if point <= moment][-1:]
        unfinished = [point for point in folders - set(manifests) if is_older(point, 1)]
        return [*(point for point in old if point not in needed), *unfinished]


    def restored_moments(manifests: list[dict]) -> list[str]:
        """A backup taken before a restore names what was restored: a backup, or a time within a log."""
        matches = [re.match(rf"{backup_manifest.BEFORE_RESTORE} of (\S+)", manifest["why"]) for manifest in manifests]
        return [match[1] for match in matches if match]


    def is_older(point: str, days: int) -> bool:
        try:
            created = calendar.timegm(time.strptime(point, backup_manifest.TIME))
        except ValueError:
            return False  # The folder is not a backup.
        return time.time() - created > days * 86400
  backup_retry.py: |
    """Retries the connections of backup pods until a deadline: CONNECT_DEADLINE_SECONDS, by default 120.

    Where NetworkPolicies are enforced, a new pod's connections are refused until the network plugin has learned its address.
    Nothing is printed while retrying, because the CLI parses the logs of backup pods.
    """

    import os
    import socket
    import ssl
    import sys
    import time
    import urllib.error
    import urllib.parse
    from collections.abc import Callable
    from typing import TypeVar

    from cache_login import log_in

    Result = TypeVar("Result")


    def retry(request: Callable[[], Result], peer: str, is_transient: Callable[[Exception], bool]) -> Result:
        seconds = int(os.environ.get("CONNECT_DEADLINE_SECONDS", "120"))
        deadline = time.monotonic() + seconds
        while True:
            try:
                return request()
            except Exception as error:
                if not is_transient(error):
                    raise
                if time.monotonic() >= deadline:
                    remedy = "check that it is running and that no NetworkPolicy or firewall blocks the connection"
                    sys.exit(f"Cannot connect to {peer} after {seconds} s: {error}\n  fix: {remedy}")
            time.sleep(1)


    def is_unreachable(error: Exception) -> bool:
        """An HTTP status or an untrusted certificate is an answer, which waiting does not change."""
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        return isinstance(cause, OSError) and not isinstance(cause, ssl.SSLCertVerificationError)


    def memcached(address: str) -> socket.socket:
        host, port = address.rsplit(":", 1)

        def connect() -> socket.socket:
            return log_in(socket.create_connection((host, int(port)), timeout=30), host)

        return retry(connect, f"memcached at {address}", is_unreachable)


    def object_store(endpoint: str, request: Callable[[], Result]) -> Result:
        # Only the image that is used with an object store has botocore.
        from botocore import exceptions

        url = urllib.parse.urlsplit(endpoint)
        address = f"{url.hostname}:{url.port or (80 if url.scheme == 'http' else 443)}"
        transient = (exceptions.EndpointConnectionError, exceptions.ConnectTimeoutError, exceptions.ConnectionClosedError)
        return retry(request, f"the object store at {address}", lambda error: isinstance(error, transient))
  backup_save.py: |
    """Uploads what dump-databases.sh has written, together with the keys, as a backup."""

    import contextlib
    import errno
    import json
    import pathlib
    import sys
    import time

    import backup_crypto
    import backup_keys
    import backup_manifest
    import backup_releases
    from backup_crypto import digest, file_digest
    from backup_keys import Data
    from backup_store import backups, configuration, download


    class StoreFull(OSError):
        """Unlike a full disk of the node, this is resolved by deleting backups."""


    def save(work: pathlib.Path, why: str) -> str | None:
        """Returns the name of the backup. Can be called again after a failure."""
        listing = work / "databases.tsv"
        databases = read_table(listing)
        if not databases:
            print("there are no databases to back up yet")
            return None
        secrets = with_lost_keys(backup_keys.read_secrets(), work)
        (work / "keys.json").write_text(json.dumps(secrets))
        files = {f"{name}.enc": encrypt(work / name) for name in ["databases.sql.zst", "keys.json"]}
        manifest = {
            "cloud": configuration()["cloud"],
            "why": why,
            "releases": backup_releases.read(),
            "databases": {name: int(size) for name, size in databases.items()},
            "schemas": read_table(work / "schemas.tsv"),
            "origin": backup_keys.origin(),
            "files": files,
        }
        try:
            # The listing is written just before the dump takes its snapshot.
            point = store(work, manifest, int(listing.stat().st_mtime))
        except OSError as error:
            if error.errno == errno.ENOSPC:
                raise StoreFull(*error.args) from error
            raise
        size = sum((work / name).stat().st_size for name in files)
        print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
        for warning in backup_crypto.warnings():
            print(f"Warning: {warning}", file=sys.stderr)
        return point


    def store(work: pathlib.Path, manifest: dict, seconds: int) -> str:
        point = reserve_name(seconds)
        try:
            for name, expected in manifest["files"].items():
                upload(point, work / name, expected)
            backup_manifest.write(point, manifest, work)
        except BaseException:
            # If this fails too, retention deletes the leftovers a day later.
            with contextlib.suppress(Exception):
                backups().delete_folder(point)
            raise
        return point


    def with_lost_keys(secrets: dict[str, Data], work: pathlib.Path) -> dict[str, Data]:
        """Copies a deleted Secret from the previous backup. Retention would otherwise delete its last copy."""
        lost = [name for name in configuration()["keys"] if name not in secrets]
        previous = previous_keys(work) if lost else {}
        copied = {name: previous[name] for name in lost if name in previous}
        for name in copied:
            print(
                f"Warning: the Secret {name} is missing or empty, so its keys are copied from the previous backup\n"
                "  fix: see docs/operate/backups.md#recover-a-lost-key",
                file=sys.stderr,
            )
        return {**secrets, **copied}


    def previous_keys(work: pathlib.Path) -> dict[str, Data]:
        """From the newest backup whose keys are intact and readable."""
        encrypted, plain = work / "previous-keys.enc", work / "previous-keys"
        for point, manifest in reversed(backup_manifest.read_all().items()):
            if not backup_manifest.is_own(manifest):
                continue
            download(backups(), f"{point}/keys.json.enc", encrypted)
            if file_digest(encrypted) == manifest["files"]["keys.json.enc"] and backup_crypto.can_decrypt(encrypted):
                backup_crypto.decrypt(encrypted, plain)
                return json.loads(plain.read_text())
        return {}


    def read_table(file: pathlib.Path) -> dict[str, str]:
        return dict(line.split("\t") for line in file.read_text().splitlines())


    def encrypt(file: pathlib.Path) -> str:
        """Returns the digest of the encrypted file, which an earlier attempt may have written."""
        encrypted = file.with_name(f"{file.name}.enc")
        if file.exists():
            backup_crypto.encrypt(file, encrypted)
        return file_digest(encrypted)


    def reserve_name(seconds: int) -> str:
        while not backups().reserve(name := time.strftime(backup_manifest.TIME, time.gmtime(seconds))):
            seconds += 1
        return name


    def upload(point: str, file: pathlib.Path, expected: str) -> None:
        backups().write(f"{point}/{file.name}", file)
        with backups().open(f"{point}/{file.name}") as stored:
            if digest(stored) != expected:
                raise backup_manifest.Damaged(point, file.name)
  backup_store.py: |
    """The volume or S3 bucket that holds the backups. File names have the form FOLDER/FILE."""

    import errno
    import functools
    import json
    import os
    import pathlib
    import secrets
    import shutil
    import urllib.error
    from typing import BinaryIO

    import backup_retry

    CONFIGURATION = "/etc/backup/backup.json"
    FULL_REMEDY = "set genestack:backup.target to a larger size; or keep fewer backups with genestack:backup.keep"
    CHUNK = 1 << 20


    class Volume:
        def __init__(self, path: str) -> None:
            self.path = pathlib.Path(path)

        def files(self, folder: str = "") -> list[str]:
            return [str(file.relative_to(self.path)) for file in self.path.glob(f"{folder or '*'}/*")]

        def reserve(self, folder: str) -> bool:
            """Whether the folder is new, and now belongs to the caller."""
            try:
                (self.path / folder).mkdir(parents=True)
            except FileExistsError:
                return False
            return True

        def write(self, name: str, source: pathlib.Path) -> None:
            target = self.path / name
            target.parent.mkdir(parents=True, exist_ok=True)
            partial = target.with_name(f"{target.name}.partial")
            with source.open("rb") as read, partial.open("wb") as written:
                shutil.copyfileobj(read, written, CHUNK)
                written.flush()
                os.fsync(written.fileno())
            partial.replace(target)

        def open(self, name: str) -> BinaryIO:
            return (self.path / name).open("rb")

        def delete(self, name: str) -> None:
            (self.path / name).unlink(missing_ok=True)

        def delete_folder(self, folder: str) -> None:
            if (self.path / folder).exists():
                shutil.rmtree(self.path / folder)


    class Bucket:
        def __init__(self, target: dict[str, str], prefix: str) -> None:
            import boto3
            import botocore.config

            # Most stores have no DNS record per bucket.
            settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
            ca = target["ca"] if os.path.exists(target["ca"]) else None
            self.client = boto3.client("s3", endpoint_url=target["endpoint"], config=settings, verify=ca)
            self.bucket = target["bucket"]
            self.prefix = f"{prefix}/"
            backup_retry.object_store(
                target["endpoint"], lambda: self.client.list_objects(Bucket=self.bucket, Prefix=self.prefix, MaxKeys=1)
            )

        def files(self, folder: str = "") -> list[str]:
            prefix = f"{self.prefix}{folder}/" if folder else self.prefix
            pages = self.client.get_paginator("list_objects").paginate(Bucket=self.bucket, Prefix=prefix)
            return [entry["Key"].removeprefix(self.prefix) for page in pages for entry in page.get("Contents", [])]

        def reserve(self, folder: str) -> bool:
            """Not every store has conditional writes. Of two clouds that race for a name, at least one sees the other's marker."""
            if self.files(folder):
                return False
            marker = f"{folder}/reserved-{secrets.token_hex(8)}"
            self.client.put_object(Bucket=self.bucket, Key=self.prefix + marker, Body=b"")
            return set(self.files(folder)) <= {marker}

        def write(self, name: str, source: pathlib.Path) -> None:
            self.client.upload_file(str(source), self.bucket, self.prefix + name)

        def open(self, name: str) -> BinaryIO:
            return self.client.get_object(Bucket=self.bucket, Key=self.prefix + name)["Body"]

        def delete(self, name: str) -> None:
            self.client.delete_object(Bucket=self.bucket, Key=self.prefix + name)

        def delete_folder(self, folder: str) -> None:
            # botocore 1.36 and later send DeleteObjects without Content-MD5, which some stores reject.
            for name in self.files(folder):
                self.delete(name)


    Store = Volume | Bucket


    @functools.cache
    def configuration() -> dict:
        return json.loads(pathlib.Path(CONFIGURATION).read_text())


    @functools.cache
    def backups() -> Store:
        target = configuration()["target"]
        return Bucket(target, "restore-points") if "bucket" in target else Volume(target["path"])


    @functools.cache
    def logs() -> Store:
        """Separate from the backups, which are fewer and listed more often."""
        target = configuration()["target"]
        return Bucket(target, "restore-logs") if "bucket" in target else Volume(f"{target['path']}/log")


    def download(store: Store, name: str, target: pathlib.Path) -> None:
        with store.open(name) as source, target.open("wb") as result:
            shutil.copyfileobj(source, result, CHUNK)


    def remedy_for(error: Exception) -> str | None:
        """None unless the error comes from the store."""
        if getattr(error, "errno", None) == errno.ENOSPC:
            return FULL_REMEDY
        if "CERTIFICATE_VERIFY_FAILED" in str(error) and type(error).__module__.startswith("botocore."):
            return "add the store's CA certificate as ca.crt to the Secret of genestack:backup.target"
        is_file_error = isinstance(error, OSError) and not isinstance(error, urllib.error.URLError)
        if is_file_error or type(error).__module__.startswith(("boto3.", "botocore.")):
            return "check genestack:backup.target, and its Secret"
        return None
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
  count-rows.sh: |
    #!/bin/bash
    # Says how many rows each database has got since a moment, as far as its tables know when their rows were made.
    #
    #   count-rows.sh MOMENT OPTION...      MOMENT: 20261222T093000Z; OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    moment=${1//[!0-9]/} server=("${@:2}")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names; }

    counts=$(sql <<<"SELECT CONCAT('SELECT ''', table_schema, ''' AS name, COUNT(*) AS number
        FROM \`', table_schema, '\`.\`', table_name, '\` WHERE created_at > ''$moment''')
      FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
      WHERE column_name = 'created_at' AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND $backed_up" |
      sed 's/\\n/ /g; $!s/$/ UNION ALL/')
    [ -z "$counts" ] ||
      sql <<<"SELECT name, SUM(number) FROM ($counts) AS counts GROUP BY name HAVING SUM(number) > 0 ORDER BY name"
  dump-databases.sh: |
    #!/bin/bash
    # Writes all databases of the cloud into a folder, as they were at one moment, and beside them their names, sizes and
    # schema versions.
    #
    #   dump-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    folder=$1 server=("${@:2}")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
    # Including empty ones, whose tables the binary log may create later. A directory such as lost+found is listed as #mysql50#NAME.
    databases="SELECT table_schema FROM (SELECT schema_name AS table_schema FROM information_schema.schemata) AS schemata
      WHERE $backed_up AND table_schema NOT LIKE '#mysql50#%' ORDER BY 1"

    tables() {
      sql "$databases" && bash "${0%/*}/schema-versions.sh" "${server[@]}" | tee "$folder/schemas.tsv"
    }

    dump() {
      # The backup is named after this file's modification time.
      sql "SELECT table_schema, SUM(data_length + index_length) FROM information_schema.tables
        WHERE $backed_up GROUP BY table_schema" >"$folder/databases.tsv"
      finished_restores >"$folder/restores"
      [ -s "$folder/databases.tsv" ] || exit 0
      listed=$(sql "$databases")
      readarray -t names <<<"$listed"

      # In one transaction, which holds nobody up. Servers of a cluster refuse locks.
      options=(--single-transaction --skip-add-locks --no-tablespaces)
      # Since 11.8 the default loads each table in one transaction, which Galera rejects above wsrep_max_ws_size.
      options+=(--skip-no-autocommit)
      # In a comment, where the server's log of changes goes on.
      [ "$(sql "SELECT @@log_bin")" = 0 ] || options+=(--master-data=2)
      mariadb-dump "${server[@]}" "${options[@]}" --databases "${names[@]}" |
        zstd --quiet --force -o "$folder/databases.sql.zst"
    }

    # The transaction keeps rows as they were, and not tables: one that an update changes meanwhile is written as it is later, and the
    # log would change it once more.
    # Such a change can also make the dump fail, so a failure counts only if the schema stayed the same.
    known=none status=0
    while true; do
      current=$(tables)
      [ "$current" != "$known" ] || exit "$status"
      known=$current
      # Not `dump || status=$?`, which would turn errexit off inside the function.
      set +e
      (set -e && dump)
      status=$?
      set -e
    done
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
  restore-common.sh: |
    # shellcheck shell=bash disable=SC2034
    # What restores leave in the server, for other scripts to source.

    # Of the databases that restore-databases.sh loads and swaps out. The last two are those of 96358fd.
    staging_suffix='(@(new|old).{5}|_restored|_replaced)'

    # SQL condition for the databases that are backed up.
    backed_up="table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')
      AND table_schema NOT REGEXP '$staging_suffix$'"

    # Lists the restores that have written their keys (see restore-state.sh), with the caller's `sql`. Either table may be missing.
    finished_restores() {
      local pending
      pending=$(sql "SELECT name FROM genestack.pending_restore" 2>/dev/null) || true
      sql "SELECT name FROM genestack.restores WHERE name <> '$pending'" 2>/dev/null || true
    }

    # Prints the SQL that apply-safeguards.sh runs for a database. Most have only one of the files, or none.
    safeguards_of() {
      local file files=("${0%/*}/$1-prepare.sql")
      [ "${AS_IS:-}" = true ] || files+=("${0%/*}/$1-safeguard.sql")
      for file in "${files[@]}"; do [ ! -e "$file" ] || cat "$file"; done
    }

    # Lists the tables that such SQL uses, which it names in lines that begin with "-- Tables: ".
    tables_of() { sed --quiet 's/^-- Tables: //p' <<<"$1" | tr ' ' '\n' | sort --unique; }

    # tables_in DATABASE TABLE... lists those of the tables that exist, with the caller's `sql`.
    tables_in() {
      sql "SELECT table_name FROM information_schema.tables WHERE table_schema = '$1' AND table_name IN ($(printf "'%s'," "${@:2}")NULL)"
    }
  restore_points.py: |
    """Saves and restores backups: all databases of the cloud, and the keys that decrypt their data. See docs/operate/backups.md.

    Usage: restore_points.py save FOLDER WHY            uploads what dump-databases.sh has written to FOLDER
           restore_points.py before FOLDER [RESTORE [SERVICE...]]    the same, before schema migrations or a restore
           restore_points.py follow FOLDER              uploads what follow-databases.sh writes to FOLDER, until it is stopped
           restore_points.py list
           restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, a time within a log, or `latest`
                                                                SERVICE: whose databases to restore, by default all
           restore_points.py reach SERVER...            fails unless memcached accepts a connection at each HOST:PORT
           restore_points.py finish FOLDER SERVER...    restores the fetched keys, and flushes memcached at each HOST:PORT
           restore_points.py flush SERVER...            only flushes them
    """

    import json
    import os
    import pathlib
    import sys

    import backup_fetch
    import backup_follow
    import backup_keys
    import backup_log
    import backup_manifest
    import backup_releases
    import backup_retention
    import backup_retry
    import backup_save
    import backup_store


    def save(folder: str, why: str) -> None:
        keep_points, keep_days = int(os.environ.get("KEEP_POINTS", "0")), int(os.environ.get("KEEP_DAYS", "0"))
        while True:
            try:
                point = backup_save.save(pathlib.Path(folder), why)
                break
            except backup_save.StoreFull:
                # Otherwise no backup would succeed until an older one has expired.
                if not (keep_points and backup_retention.make_room(keep_points)):
                    raise
        if point and keep_points:
            backup_retention.prune(keep_points, keep_days)


    def before(folder: str, restore: str = "", *services: str) -> None:
        work = pathlib.Path(folder)
        is_next = restore and restore not in (work / "restores").read_text().splitlines()
        # `genestack restore --undo` reads the services from the reason.
        scope = f" ({', '.join(services)})" if services else ""
        backup_save.save(work, f"{backup_manifest.BEFORE_RESTORE} of {restore}{scope}" if is_next else "before an update")
        backup_releases.write(work, backup_releases.until_restored() if is_next else backup_store.configuration()["releases"])


    def show() -> None:
        """Prints a line of JSON per backup, newest first."""
        for point, manifest in reversed(backup_manifest.read_all().items()):
            if isinstance(manifest, backup_manifest.Unreadable):
                print(json.dumps({"name": point, "unreadable": str(manifest)}))
                continue
            if not backup_manifest.is_own(manifest):
                print(json.dumps({"name": point, "unreadable": f"it belongs to the cloud {manifest['cloud']}"}))
                continue
            log = backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
            print(json.dumps({"name": point, **manifest, **({"until": backup_log.time_of(log[-1])} if log else {})}))


    def reach(*servers: str) -> None:
        for server in servers:
            backup_retry.memcached(server).close()


    def finish(folder: str, *servers: str) -> None:
        backup_keys.restore(json.loads(pathlib.Path(folder, "keys.json").read_text()))
        releases = backup_store.configuration()["releases"]
        if backup_releases.read() != releases:
            backup_releases.write(pathlib.Path(folder), releases)
        flush(*servers)


    def flush(*servers: str) -> None:
        for server in servers:
            with backup_retry.memcached(server) as connection:
                connection.sendall(b"flush_all\r\n")
                print(f"{server}: {connection.recv(64).decode().strip()}")


    def main(action: str, *arguments: str) -> None:
        actions = {
            "save": save,
            "before": before,
            "follow": backup_follow.follow,
            "list": show,
            "fetch": backup_fetch.fetch,
            "reach": reach,
            "finish": finish,
            "flush": flush,
        }
        try:
            actions[action](*arguments)
        except Exception as error:
            remedy = error.remedy if isinstance(error, backup_manifest.Unreadable) else backup_store.remedy_for(error)
            if not remedy:
                raise
            sys.exit(f"{error}\n  fix: {remedy}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
  schema-versions.sh: |
    #!/bin/bash
    # Prints each database with tables, a tab, and a checksum of its Alembic revisions, columns, indexes and constraints. The revisions
    # alone would miss a migration that was killed, because MariaDB commits each schema change at once.
    #
    #   schema-versions.sh OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    server=("$@")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }

    # Found by their column, because some services rename the table alembic_version or have several.
    revisions=$(sql "SELECT CONCAT('UNION ALL SELECT ''', table_schema, ''', CRC32(version_num) FROM \`', table_schema, '\`.\`', table_name, '\`')
      FROM information_schema.columns WHERE $backed_up AND column_name = 'version_num'")
    sql "SELECT table_schema, SUM(checksum) FROM (
        SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, column_name, column_type, is_nullable, column_default)) AS checksum
          FROM information_schema.columns WHERE $backed_up
        UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, index_name, seq_in_index, column_name, non_unique))
          FROM information_schema.statistics WHERE $backed_up
        UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, constraint_name, column_name))
          FROM information_schema.key_column_usage WHERE $backed_up
        $revisions
      ) AS parts GROUP BY table_schema ORDER BY table_schema"
  wait-for-database.sh: |
    #!/bin/bash
    # Waits until MariaDB accepts a connection. Where NetworkPolicies are enforced, a new pod's connections are refused until the
    # network plugin has learned its address. Prints nothing on success, because the CLI parses the logs of these pods.
    #
    #   wait-for-database.sh OPTION...      OPTION: of the MariaDB client; CONNECT_DEADLINE_SECONDS defaults to 120
    set -euo pipefail
    deadline=${CONNECT_DEADLINE_SECONDS:-120}
    # Unreachable or unknown host, connection closed by the proxy (also during the TLS handshake), too many connections, Galera node
    # not ready, shutdown in progress. https://mariadb.com/kb/en/mariadb-error-code-reference/
    transient='ERROR (2002|2003|2005|2006|2013|2026|1040|1047|1053)\b'

    address=localhost
    for option in "$@"; do
      [[ $option != --host=* ]] || address=${option#--host=}:3306
    done

    until error=$(mariadb "$@" --connect-timeout=5 -e "SELECT 1" 2>&1 >/dev/null </dev/null); do
      if [[ ! $error =~ $transient ]]; then
        echo "Cannot log in to MariaDB at $address: $error" >&2
        exit 1
      fi
      if ((SECONDS >= deadline)); then
        echo "Cannot connect to MariaDB at $address after $deadline s: $error" >&2
        echo "  fix: check that the database pods are ready and that no NetworkPolicy blocks the connection" >&2
        exit 1
      fi
      sleep 1
    done
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-before-programs-5ccb33c236f6
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-direct-restore-programs-bb1ecb263944
apiVersion: v1
data:
  advance-counters.sh: |
    #!/bin/bash
    # Raises the AUTO_INCREMENT counters of the staging databases above every id that was issued before the restore. Ids outlive
    # their rows: Nova derives libvirt's domain names from them.
    #
    #   advance-counters.sh SUFFIX OPTION...      SUFFIX: of their names; OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    suffix=$1 server=("${@:2}")
    sql() { mariadb "${server[@]}" --batch --skip-column-names; }
    # For rows that the services insert until the tables are swapped.
    headroom=1000
    # For rows since the backup, where the table that had them is lost: it is missing, or new and so behind the backup.
    margin=1000000

    # Columns without room for a margin get none.
    statements=$(sql <<<"SELECT CONCAT('ALTER TABLE \`', restored.table_schema, '\`.\`', restored.table_name, '\` AUTO_INCREMENT = ',
        GREATEST(restored.auto_increment, IFNULL(live.auto_increment, 0)) + CASE
          WHEN id.data_type NOT IN ('int', 'bigint') THEN 0
          WHEN id.data_type = 'int' AND restored.auto_increment > 2000000000 THEN 0
          WHEN live.auto_increment >= restored.auto_increment THEN $headroom
          ELSE $margin
        END, ';')
      FROM information_schema.tables restored
      JOIN information_schema.columns id USING (table_schema, table_name)
      LEFT JOIN information_schema.tables live
        ON CONCAT(live.table_schema, '$suffix') = restored.table_schema AND live.table_name = restored.table_name
      WHERE restored.table_schema REGEXP '$suffix$' AND id.extra LIKE '%auto_increment%'")
    sql <<<"$statements"
  apply-safeguards.sh: |
    #!/bin/bash
    # Runs a service's SQL in the staging database with its backup, and adds what it has kept or frozen to genestack.findings.
    #
    #   apply-safeguards.sh DATABASE STAGING RESTORE OPTION...      OPTION: of MariaDB's clients, to reach the server
    #
    # DATABASE-prepare.sql lets the backup take effect. In DATABASE-safeguard.sql, current facts that protect data or access win over
    # the backup, and rows without a current row are frozen; AS_IS=true skips it. Both read the current tables as DATABASE.TABLE.
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    name=$1 staging=$2 restore=$3 server=("${@:4}")
    sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }

    script=$(safeguards_of "$name")
    [ -n "$script" ] || exit 0
    readarray -t tables < <(tables_of "$script")
    record="INSERT genestack.findings (restore, db, outcome, kind, id, name, owners, remedy) SELECT '$restore', '$name'"

    # The backup was taken during the service's first migration.
    found=$(tables_in "$staging" "${tables[@]}")
    if [ "$(wc --words <<<"$found")" != ${#tables[@]} ]; then
      sql "$record, 'unverified', 'database', '$name', 'incomplete in the backup', NULL, NULL"
      exit
    fi

    # If one current table is lost, all are read as empty ones: the others alone would give wrong answers.
    live=$name
    # shellcheck disable=SC2016
    if ! error=$(sql "$(printf 'DO (SELECT 1 FROM `'"$name"'`.`%s` LIMIT 1);' "${tables[@]}")" 2>&1); then
      # Missing or corrupt. https://mariadb.com/kb/en/mariadb-error-code-reference/
      [[ $error =~ ERROR\ (1033|1034|1049|1146|1712|1812|1814|1877|1932)\  ]] || { echo "$error" >&2 && exit 1; }
      live=$name@oldempty
      sql "CREATE DATABASE \`$live\`"
      for table in "${tables[@]}"; do sql "CREATE TABLE \`$live\`.\`$table\` LIKE \`$staging\`.\`$table\`"; done
    fi

    mariadb "${server[@]}" --default-character-set=utf8mb4 "$staging" <<SQL
    SET @name = '$name', @live = '$live';
    $(<"${0%/*}/safeguard-procedures.sql")
    ${script// $name./ \`$live\`.}

    DELETE FROM findings WHERE @live <> @name AND outcome = 'revived';
    INSERT findings (outcome, kind, id, name) SELECT 'unverified', 'database', @name, 'its current tables are lost' FROM DUAL WHERE @live <> @name;
    $record, findings.* FROM findings;
    SQL
    [ "$live" = "$name" ] || sql "DROP DATABASE \`$live\`"
  backup_crypto.py: |
    """Encrypts the files of a backup with GnuPG, and authenticates its manifest and log. All keys derive from BACKUP_KEY.

    GnuPG rather than age, because the published OpenStack images have it. Format 1 used OpenSSL, and BACKUP_KEY itself for both.
    """

    import functools
    import hashlib
    import hmac
    import os
    import pathlib
    import shutil
    import subprocess
    import sys
    import tempfile
    from typing import BinaryIO

    from backup_store import CHUNK

    # How files of `openssl enc` begin.
    OPENSSL_MAGIC = b"Salted__"
    NO_GPG = "the image of the backup pods has no gpg\n  fix: rebuild it with `genestack images push`, or add gpg to it"


    @functools.cache
    def derived_key(purpose: str) -> bytes:
        """scrypt makes each guess at a weak key expensive."""
        return hashlib.scrypt(os.environb[b"BACKUP_KEY"], salt=f"genestack {purpose}".encode(), n=2**14, r=8, p=1, dklen=32)


    def warnings() -> list[str]:
        """What weakens new backups. Refusing them would be worse: every update waits for one."""
        short = "the encryption key has fewer than 32 characters\n  fix: replace it, and keep the old one for older backups"
        return [
            *([short] if len(os.environb[b"BACKUP_KEY"]) < 32 else []),
            *([] if shutil.which("gpg") else [f"encrypting with OpenSSL, because {NO_GPG}"]),
        ]


    def encrypt(source: pathlib.Path, result: pathlib.Path) -> None:
        """Deletes the source."""
        if shutil.which("gpg"):
            # The passphrase is stretched already, and a day's log has thousands of parts. The dump is compressed already.
            gpg(source, result, "--symmetric", "--cipher-algo=AES256", "--s2k-count=65536", "--compress-algo=none")
        else:
            openssl(source, result, "-e")
        source.unlink()


    def is_openssl(source: pathlib.Path) -> bool:
        with source.open("rb") as file:
            return file.read(len(OPENSSL_MAGIC)) == OPENSSL_MAGIC


    def can_decrypt(source: pathlib.Path) -> bool:
        return is_openssl(source) or shutil.which("gpg") is not None


    def decrypt(source: pathlib.Path, result: pathlib.Path) -> None:
        """Deletes the source, which the caller must have authenticated."""
        if not can_decrypt(source):
            sys.exit(f"cannot decrypt the backup, because {NO_GPG}")
        if is_openssl(source):
            openssl(source, result, "-d")
        else:
            gpg(source, result, "--decrypt")
        source.unlink()


    def gpg(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
        with tempfile.TemporaryDirectory() as home:
            stateless = [f"--homedir={home}", "--no-keyring", "--no-autostart", "--no-symkey-cache", "--no-random-seed-file"]
            command = ["gpg", "--batch", "--yes", "--quiet", *stateless, "--pinentry-mode=loopback", "--passphrase-fd=0"]
            passphrase = derived_key("encryption").hex().encode()
            subprocess.run([*command, "--output", result, *options, source], input=passphrase, check=True)


    def openssl(source: pathlib.Path, result: pathlib.Path, direction: str) -> None:
        command = ["openssl", "enc", direction, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
        subprocess.run([*command, "-in", source, "-out", result], check=True)


    def digest(source: BinaryIO) -> str:
        found = hashlib.sha256()
        while chunk := source.read(CHUNK):
            found.update(chunk)
        return found.hexdigest()


    def file_digest(path: pathlib.Path) -> str:
        with path.open("rb") as file:
            return digest(file)


    def seal(text: str, version: int = 2) -> str:
        key = os.environb[b"BACKUP_KEY"] if version == 1 else derived_key("authentication")
        return hmac.new(key, text.encode(), "sha256").hexdigest()


    def key_id(version: int = 2) -> str:
        return seal("key", version)[:12]
  backup_fetch.py: |
    """Selects a backup, and downloads, verifies and decrypts it for restore-databases.sh."""

    import bisect
    import json
    import pathlib
    import sys

    import backup_keys
    import backup_log
    import backup_manifest
    from backup_crypto import decrypt, file_digest
    from backup_keys import Data
    from backup_manifest import Damaged, Unreadable
    from backup_store import backups, configuration, download

    Manifests = dict[str, dict | Unreadable]
    # A backup, and the parts of its log to replay.
    Choice = tuple[str, list[str]]


    def fetch(asked: str, folder: str, *services: str) -> None:
        work = pathlib.Path(folder)
        point, log = choose(asked)
        manifest = backup_manifest.read(point)
        check_use(point, manifest, services)
        for name, expected in manifest["files"].items():
            download(backups(), f"{point}/{name}", work / name)
            if file_digest(work / name) != expected:
                raise Damaged(point, name)
            decrypt(work / name, (work / name).with_suffix(""))
        secrets = json.loads((work / "keys.json").read_text())
        if log:
            backup_log.fetch_parts(point, log, work)
            (work / "log-end").write_text(asked)
            secrets = with_logged_keys(secrets, backup_log.fetch_keys(point, work), asked)
        if services:
            prefixes = tuple(f"{service}-" for service in services)
            secrets = {name: data for name, data in secrets.items() if name.startswith(prefixes)}
        (work / "keys.json").write_text(json.dumps(secrets))
        print(f"{point}: verified{f', with its log until {min(asked, backup_log.time_of(log[-1]))}' if log else ''}")


    def choose(asked: str) -> Choice:
        manifests = backup_manifest.read_all()
        if asked in manifests:
            return asked, []
        # A backup taken before a restore holds the data that somebody wanted to replace.
        logs = {
            point: backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
            for point, manifest in manifests.items()
            if backup_manifest.is_own(manifest) and not manifest["why"].startswith(backup_manifest.BEFORE_RESTORE)
        }
        if asked == "latest":
            return choose_latest(manifests, logs)
        for point, log in reversed(logs.items()):
            times = [backup_log.time_of(part) for part in log]
            if log and point <= asked <= times[-1]:
                # The replay stops within the last part.
                return point, log[: bisect.bisect_left(times, asked) + 1]
        known = ", ".join(point for point, manifest in manifests.items() if backup_manifest.is_own(manifest))
        sys.exit(f"backup {asked} does not exist\n  fix: choose one of {known or 'the backups, but there are none'}")


    def choose_latest(manifests: Manifests, logs: dict[str, list[str]]) -> Choice:
        if not logs:
            # Most likely the key or the domain is wrong, which the checks of that backup report.
            others = [point for point, manifest in manifests.items() if not backup_manifest.is_own(manifest)]
            if others:
                return others[-1], []
            sys.exit("there is no backup yet\n  fix: genestack backup")
        end, point = max((backup_log.time_of(log[-1]) if log else point, point) for point, log in logs.items())
        for name, manifest in manifests.items():
            # Falling back silently would lose more data than the user expects.
            if name > end and isinstance(manifest, Damaged):
                sys.exit(f"{manifest}\n  fix: restore {end}, the latest readable state, or take a new backup")
        return point, logs[point]


    def with_logged_keys(dumped: dict[str, Data], logged: list[tuple[str, dict[str, Data]]], asked: str) -> dict[str, Data]:
        """Prefers the keys of the requested moment. Later ones are added, because a change is noticed some seconds late."""
        secrets = dict(dumped)
        for time, changed in logged:
            for name, data in changed.items():
                known = secrets.get(name, {})
                secrets[name] = backup_keys.merge(name, data, known) if time <= asked else backup_keys.merge(name, known, data)
        return secrets


    def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
        """Refuses data that this cloud cannot use."""
        cloud, today = configuration()["cloud"], configuration()["releases"]
        if manifest["cloud"] != cloud:
            remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, to restore that cloud here"
            sys.exit(f"backup {point} belongs to the cloud {manifest['cloud']}, not to {cloud}\n  fix: {remedy}")
        missing = [service for service in services if service not in manifest["databases"]]
        if missing:
            sys.exit(f"backup {point} has no database for {', '.join(missing)}\n  fix: choose a newer one")
        newer = [
            f"genestack:{service}.release to {then}"
            for service, then in manifest["releases"].items()
            if service in today and (not services or service in services) and then > today[service]
        ]
        if newer:
            sys.exit(f"backup {point} has database schemas of newer releases\n  fix: set {', '.join(newer)}")
  backup_follow.py: |
    """Uploads the dumps and log parts that follow-databases.sh writes.

    Nothing is discarded after a failure, and the progress is kept on disk, so the log survives an outage of the store and a restart of
    this container. A log continues until the dump of the next one is in the store.
    """

    import concurrent.futures
    import contextlib
    import os
    import pathlib
    import shutil
    import sys
    import time
    from collections.abc import Iterator

    import backup_keys
    import backup_log
    import backup_manifest
    import backup_save
    import backup_store

    INTERVAL_SECONDS = 10
    # In the folder of a dump: the name of its backup, once that is in the store.
    POINT = "point"


    @contextlib.contextmanager
    def retried_later(action: str) -> Iterator[None]:
        try:
            yield
        except Exception as error:  # noqa: BLE001 - a restart would not help, and readiness reports the failure
            print(f"Cannot {action}, will retry: {error}", file=sys.stderr, flush=True)


    def upload_dump(copy: pathlib.Path) -> None:
        with retried_later("upload the dump"):
            point = backup_save.save(copy, backup_manifest.FOLLOWED)
            (copy / f"{POINT}.partial").write_text(point)
            (copy / f"{POINT}.partial").replace(copy / POINT)
            (copy / "databases.sql.zst.enc").unlink()


    class Follower:
        def __init__(self, folder: pathlib.Path) -> None:
            self.folder = folder
            # A dump takes minutes to upload, and the current log must not wait for it.
            self.uploader = concurrent.futures.ThreadPoolExecutor(1)
            self.upload: concurrent.futures.Future | None = None
            self.logged_keys: dict[str, dict[str, backup_keys.Data]] = {}

        def step(self) -> None:
            is_idle = self.upload is None or self.upload.done()
            copies = sorted(self.folder.glob("*Z"))
            stored = [copy for copy in copies if (copy / POINT).exists()]
            if is_idle and copies and copies[-1] not in stored:
                self.upload = self.uploader.submit(upload_dump, copies[-1])
            for copy in stored:
                self.upload_log(copy)
            if is_idle:
                # Deleting its folder ends a log in follow-databases.sh.
                for copy in set(copies) - {*copies[-1:], *stored[-1:]}:
                    shutil.rmtree(copy)

        def upload_log(self, copy: pathlib.Path) -> None:
            point = (copy / POINT).read_text()
            read_at = (copy / "read").stat().st_mtime
            try:
                secrets = backup_keys.read_secrets()
                if secrets != self.logged_keys.get(point):
                    backup_log.upload_keys(point, secrets, copy)
                    self.logged_keys[point] = secrets
            finally:
                # Keys rarely change, so the parts are worth saving while the Kubernetes API is down.
                backup_log.upload_parts(point, copy)
            # The readiness probe checks the age of this file.
            saved = self.folder / "saved"
            if read_at > saved.stat().st_mtime:
                os.utime(saved, (read_at, read_at))


    def follow(folder: str) -> None:
        # boto3 cannot create clients in several threads at once.
        backup_store.backups()
        backup_store.logs()
        follower = Follower(pathlib.Path(folder))
        while True:
            with retried_later("upload the log"):
                follower.step()
            time.sleep(INTERVAL_SECONDS)
  backup_keys.py: |
    """Reads and restores the Secrets with the keys that decrypt data in the databases."""

    import base64
    import re
    import sys
    import time
    import urllib.error

    import keys
    from backup_store import configuration

    # The data of a Secret, base64-encoded as in the Kubernetes API.
    Data = dict[str, str]

    TOKEN_KEYS = "keystone-fernet-keys"
    KEK_LINE = re.compile(r"^kek\s*[=:]\s*(\S+)", re.MULTILINE)


    def read_secrets() -> dict[str, Data]:
        return {name: data for name in configuration()["keys"] if (data := read_secret(name).get("data"))}


    def origin() -> str | None:
        """The UID of one of the Secrets. It differs between clusters that run the same cloud."""
        uids = (read_secret(name).get("metadata", {}).get("uid") for name in configuration()["keys"])
        return next(filter(None, uids), None)


    def read_secret(name: str) -> dict:
        """Empty if the Secret does not exist."""
        try:
            return keys.call(name)
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
            return {}


    def merge(name: str, restored: Data, other: Data) -> Data:
        """Keys that decrypt the restored data, and also data written with `other` where a service accepts several keys."""
        if not restored or not other:
            return restored or other
        if name == "keystone-credential-keys":
            return merge_repositories(restored, other)
        merged = {**other, **restored}
        if name == "barbican-kek" and "kek.conf" in restored and "kek.conf" in other:
            merged["kek.conf"] = merge_keks(restored["kek.conf"], other["kek.conf"])
        return merged


    def merge_repositories(restored: Data, other: Data) -> Data:
        """Keeps the staged and primary keys of `other`. Rotations re-encrypt all credentials and drop the surplus."""
        missing = [restored[number] for number in sorted(restored, key=int) if restored[number] not in other.values()]
        if not missing:
            return other
        staged, *active = (other[number] for number in sorted(other, key=int))
        return {str(number): key for number, key in enumerate([staged, *missing, *active])}


    def merge_keks(restored: str, other: str) -> str:
        """The restored keys come last: Barbican 2025.1 tries every `kek` line, but 2024.1 reads only the last."""
        text, other_text = (base64.b64decode(value).decode() for value in (restored, other))
        first = KEK_LINE.search(text)
        if not first:
            return restored
        added = "".join(f"kek = {kek}\n" for kek in KEK_LINE.findall(other_text) if kek not in KEK_LINE.findall(text))
        return base64.b64encode(f"{text[: first.start()]}{added}{text[first.start() :]}".encode()).decode()


    def restore(secrets: dict[str, Data]) -> None:
        for name in configuration()["keys"]:
            if name not in secrets:
                continue
            found, _ = wait_for_secret(name)
            current = found.get("data") or {}
            # No database holds tokens, and those in use need the current keys.
            if name == TOKEN_KEYS and current:
                continue
            merged = merge(name, secrets[name], current)
            if merged != current:
                keys.call(name, keys.patch_of(found, {key: base64.b64decode(value) for key, value in merged.items()}))
            print(f"{name}: restored the keys from the backup")


    def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
        """In a new cluster, the Secrets are created while the restore runs."""
        for _ in range(300):
            try:
                return keys.read(name)
            except urllib.error.HTTPError as error:
                if error.code != 404:
                    raise
            time.sleep(1)
        sys.exit(f"Secret {name} does not exist\n  fix: kubectl create secret generic {name} -n openstack, and restore again")
  backup_log.py: |
    """Stores the log of a backup: the changes to the databases and keys since its dump.

        POINT/NUMBER-TIME-SEAL              a part of the binary log, which is complete up to TIME
        keys-POINT/TIME-MICROSECONDS-SEAL   all keys, when a change was noticed at TIME
    """

    import json
    import pathlib
    import shutil
    import time

    from backup_crypto import decrypt, encrypt, file_digest, seal
    from backup_keys import Data
    from backup_manifest import TIME, Damaged
    from backup_store import download, logs


    def seal_of(name: str, encrypted: pathlib.Path, version: int = 2) -> str:
        return seal(f"{name} {file_digest(encrypted)}", version)[:32]


    def upload(name: str, encrypted: pathlib.Path) -> None:
        logs().write(f"{name}-{seal_of(name, encrypted)}", encrypted)
        encrypted.unlink()


    def upload_parts(point: str, folder: pathlib.Path) -> None:
        """A part stays on disk encrypted until it is uploaded, so a retry writes the same object."""
        for part in sorted(folder.glob("[0-9]*.sql.zst")):
            encrypt(part, folder / part.name.replace(".sql.zst", ".enc"))
        for encrypted in sorted(folder.glob("[0-9]*.enc")):
            upload(f"{point}/{encrypted.stem}", encrypted)


    def upload_keys(point: str, secrets: dict[str, Data], work: pathlib.Path) -> None:
        plain, encrypted = work / "new-keys", work / "new-keys.enc"
        plain.write_text(json.dumps(secrets))
        encrypt(plain, encrypted)
        # Changes within one second must sort by time too.
        seconds, microseconds = divmod(time.time_ns() // 1000, 1_000_000)
        upload(f"keys-{point}/{time.strftime(TIME, time.gmtime(seconds))}-{microseconds:06}", encrypted)


    def parts(point: str) -> list[str]:
        return sorted(logs().files(point))


    def time_of(part: str) -> str:
        return part.split("-")[1]


    def fetch_file(point: str, file: str, description: str, work: pathlib.Path) -> pathlib.Path:
        encrypted, plain = work / "part.enc", work / "part"
        download(logs(), file, encrypted)
        name, _, written = file.rpartition("-")
        if all(seal_of(name, encrypted, version) != written for version in (2, 1)):
            raise Damaged(point, description)
        decrypt(encrypted, plain)
        return plain


    def fetch_parts(point: str, files: list[str], work: pathlib.Path) -> None:
        """Into one file: zstd reads concatenated frames."""
        with (work / "log.sql.zst").open("wb") as result:
            for number, file in enumerate(files, 1):
                description = f"part {number} of its log"
                if not file.startswith(f"{point}/{number:06}-"):
                    raise Damaged(point, description)
                with fetch_file(point, file, description, work).open("rb") as part:
                    shutil.copyfileobj(part, result)


    def fetch_keys(point: str, work: pathlib.Path) -> list[tuple[str, dict[str, Data]]]:
        """Each time with the keys of that time, oldest first."""
        return [
            (file.split("/")[1].split("-")[0], json.loads(fetch_file(point, file, "a key in its log", work).read_text()))
            for file in sorted(logs().files(f"keys-{point}"))
        ]


    def delete(point: str) -> None:
        logs().delete_folder(point)
        logs().delete_folder(f"keys-{point}")
  backup_manifest.py: |
    """Reads and writes point.json, which describes a backup. It is written last: a folder without it is an unfinished backup."""

    import hmac
    import json
    import pathlib

    from backup_crypto import key_id, seal
    from backup_store import backups, configuration

    MANIFEST = "point.json"
    # The format of a backup's name.
    TIME = "%Y%m%dT%H%M%SZ"
    # Reasons for a backup. Stored manifests hold these texts.
    FOLLOWED = "to begin the log"
    BEFORE_RESTORE = "before the restore"


    class Unreadable(Exception):
        remedy: str


    class Damaged(Unreadable):
        def __init__(self, point: str, file: str) -> None:
            super().__init__(f"backup {point} is damaged: {file} failed verification")
            self.remedy = "choose another one"


    class OtherKey(Unreadable):
        def __init__(self, point: str) -> None:
            super().__init__(f"backup {point} was encrypted with another key")
            self.remedy = f"put its original key in the Secret {configuration()['keySecret']}"


    def seal_of(manifest: dict) -> str:
        return seal(json.dumps(manifest, sort_keys=True), format_of(manifest))


    def format_of(manifest: dict) -> int:
        return manifest.get("format", 1)


    def write(point: str, manifest: dict, work: pathlib.Path) -> None:
        keyed = {**manifest, "format": 2, "name": point, "key": key_id()}
        (work / MANIFEST).write_text(json.dumps({**keyed, "seal": seal_of(keyed)}))
        backups().write(f"{point}/{MANIFEST}", work / MANIFEST)


    def read(point: str) -> dict:
        with backups().open(f"{point}/{MANIFEST}") as file:
            content = file.read()
        try:
            manifest = json.loads(content)
            written, key = manifest.pop("seal"), manifest["key"]
            is_authentic = hmac.compare_digest(written, seal_of(manifest))
        except (ValueError, KeyError, TypeError, AttributeError):
            raise Damaged(point, MANIFEST) from None
        if key != key_id(format_of(manifest)):
            raise OtherKey(point)
        # Under a later name, an old backup would pass for the latest. Format 1 does not record the name.
        if not is_authentic or manifest.get("name", point) != point:
            raise Damaged(point, MANIFEST)
        return manifest


    def finished() -> list[str]:
        """The names of all backups in the store, oldest first."""
        return sorted(file.split("/")[0] for file in backups().files() if file.endswith(f"/{MANIFEST}"))


    def read_all() -> dict[str, dict | Unreadable]:
        """By name, oldest first."""
        manifests: dict[str, dict | Unreadable] = {}
        for point in finished():
            try:
                manifests[point] = read(point)
            except Unreadable as error:
                manifests[point] = error
        return manifests


    def is_own(manifest: dict | Unreadable) -> bool:
        """Clouds that share a bucket differ in their domain or their key."""
        return isinstance(manifest, dict) and manifest["cloud"] == configuration()["cloud"]
  backup_releases.py: |
    """Records the release of each service's schema. During an update, the configuration is ahead of the databases.

    Every cloud writes a record of its own, because clouds may share a bucket. A cloud that is alone reads the common record, which
    earlier versions of this program also keep current, for example after a rollback to one of them.
    """

    import json
    import pathlib

    from backup_crypto import seal
    from backup_store import backups, configuration

    FOLDER = "tables"
    COMMON = f"{FOLDER}/releases.json"


    def own_record() -> str:
        return f"{FOLDER}/releases-{seal('cloud ' + configuration()['cloud'])[:12]}.json"


    def read() -> dict[str, str]:
        records = {file for file in backups().files(FOLDER) if file.endswith(".json")}
        is_shared = bool(records - {COMMON, own_record()})
        record = own_record() if is_shared and own_record() in records else COMMON
        if record not in records:
            return configuration()["releases"]
        with backups().open(record) as file:
            return json.load(file)


    def until_restored() -> dict[str, str]:
        """A rollback's older releases apply only once their tables have been swapped in."""
        recorded = read()
        return {service: max(release, recorded.get(service, "")) for service, release in configuration()["releases"].items()}


    def write(work: pathlib.Path, releases: dict[str, str]) -> None:
        file = work / "releases.json"
        file.write_text(json.dumps(releases))
        for record in (own_record(), COMMON):
            backups().write(record, file)
  backup_retention.py: |
    """Deletes the expired backups of this cloud, and what interrupted backups left behind a day or more ago."""

    import calendar
    import re
    import sys
    import time

    import backup_log
    import backup_manifest
    from backup_store import FULL_REMEDY, backups, remedy_for

    # A full volume keeps this many of the newest backups.
    FEWEST = 3


    def prune(keep_points: int, keep_days: int) -> None:
        """A failure is only a warning, because the credentials may not be allowed to delete."""
        try:
            for point in expired(keep_points, keep_days):
                delete(point)
        except Exception as error:
            if not remedy_for(error):
                raise
            remedy = "allow the credentials to delete objects, or expire backups with a lifecycle rule of the bucket"
            print(f"Warning: cannot delete expired backups: {error}\n  fix: {remedy}", file=sys.stderr)


    def make_room(keep_points: int) -> bool:
        """Deletes the oldest backup of a full volume, even before it expires. False if no more may go."""
        candidates = expired(min(keep_points, FEWEST), 0)
        if candidates:
            print(f"Warning: the backup volume is full\n  fix: {FULL_REMEDY}", file=sys.stderr)
            delete(min(candidates))
        return bool(candidates)


    def delete(point: str) -> None:
        # The manifest goes first, so that an interruption leaves an unfinished backup rather than a damaged one.
        backups().delete(f"{point}/{backup_manifest.MANIFEST}")
        backup_log.delete(point)
        backups().delete_folder(point)
        print(f"{point}: deleted")


    def expired(keep_points: int, keep_days: int) -> list[str]:
        folders = {file.split("/")[0] for file in backups().files()}
        manifests = backup_manifest.read_all()
        own = {point: manifest for point, manifest in manifests.items() if backup_manifest.is_own(manifest)}
        with_log = [point for point, manifest in own.items() if manifest["why"] == backup_manifest.FOLLOWED]
        old = [point for point in list(own)[:-keep_points] if is_older(point, keep_days)]
        # The current binary log is useless without its dump.
        needed = with_log[-1:]
        # An interrupted restore can have replaced the data but not yet the keys, and fetches its backup again.
        for moment in restored_moments([manifest for point, manifest in own.items() if point not in old]):
            needed += [moment] if moment in own else [point for point in with_log if point <= moment][-1:]
        unfinished = [point for point in folders - set(manifests) if is_older(point, 1)]
        return [*(point for point in old if point not in needed), *unfinished]


    def restored_moments(manifests: list[dict]) -> list[str]:
        """A backup taken before a restore names what was restored: a backup, or a time within a log."""
        matches = [re.match(rf"{backup_manifest.BEFORE_RESTORE} of (\S+)", manifest["why"]) for manifest in manifests]
        return [match[1] for match in matches if match]


    def is_older(point: str, days: int) -> bool:
        try:
            created = calendar.timegm(time.strptime(point, backup_manifest.TIME))
        except ValueError:
            return False  # The folder is not a backup.
        return time.time() - created > days * 86400
  backup_retry.py: |
    """Retries the connections of backup pods until a deadline: CONNECT_DEADLINE_SECONDS, by default 120.

    Where NetworkPolicies are enforced, a new pod's connections are refused until the network plugin has learned its address.
    Nothing is printed while retrying, because the CLI parses the logs of backup pods.
    """

    import os
    import socket
    import ssl
    import sys
    import time
    import urllib.error
    import urllib.parse
    from collections.abc import Callable
    from typing import TypeVar

    from cache_login import log_in

    Result = TypeVar("Result")


    def retry(request: Callable[[], Result], peer: str, is_transient: Callable[[Exception], bool]) -> Result:
        seconds = int(os.environ.get("CONNECT_DEADLINE_SECONDS", "120"))
        deadline = time.monotonic() + seconds
        while True:
            try:
                return request()
            except Exception as error:
                if not is_transient(error):
                    raise
                if time.monotonic() >= deadline:
                    remedy = "check that it is running and that no NetworkPolicy or firewall blocks the connection"
                    sys.exit(f"Cannot connect to {peer} after {seconds} s: {error}\n  fix: {remedy}")
            time.sleep(1)


    def is_unreachable(error: Exception) -> bool:
        """An HTTP status or an untrusted certificate is an answer, which waiting does not change."""
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        return isinstance(cause, OSError) and not isinstance(cause, ssl.SSLCertVerificationError)


    def memcached(address: str) -> socket.socket:
        host, port = address.rsplit(":", 1)

        def connect() -> socket.socket:
            return log_in(socket.create_connection((host, int(port)), timeout=30), host)

        return retry(connect, f"memcached at {address}", is_unreachable)


    def object_store(endpoint: str, request: Callable[[], Result]) -> Result:
        # Only the image that is used with an object store has botocore.
        from botocore import exceptions

        url = urllib.parse.urlsplit(endpoint)
        address = f"{url.hostname}:{url.port or (80 if url.scheme == 'http' else 443)}"
        transient = (exceptions.EndpointConnectionError, exceptions.ConnectTimeoutError, exceptions.ConnectionClosedError)
        return retry(request, f"the object store at {address}", lambda error: isinstance(error, transient))
  backup_save.py: |
    """Uploads what dump-databases.sh has written, together with the keys, as a backup."""

    import contextlib
    import errno
    import json
    import pathlib
    import sys
    import time

    import backup_crypto
    import backup_keys
    import backup_manifest
    import backup_releases
    from backup_crypto import digest, file_digest
    from backup_keys import Data
    from backup_store import backups, configuration, download


    class StoreFull(OSError):
        """Unlike a full disk of the node, this is resolved by deleting backups."""


    def save(work: pathlib.Path, why: str) -> str | None:
        """Returns the name of the backup. Can be called again after a failure."""
        listing = work / "databases.tsv"
        databases = read_table(listing)
        if not databases:
            print("there are no databases to back up yet")
            return None
        secrets = with_lost_keys(backup_keys.read_secrets(), work)
        (work / "keys.json").write_text(json.dumps(secrets))
        files = {f"{name}.enc": encrypt(work / name) for name in ["databases.sql.zst", "keys.json"]}
        manifest = {
            "cloud": configuration()["cloud"],
            "why": why,
            "releases": backup_releases.read(),
            "databases": {name: int(size) for name, size in databases.items()},
            "schemas": read_table(work / "schemas.tsv"),
            "origin": backup_keys.origin(),
            "files": files,
        }
        try:
            # The listing is written just before the dump takes its snapshot.
            point = store(work, manifest, int(listing.stat().st_mtime))
        except OSError as error:
            if error.errno == errno.ENOSPC:
                raise StoreFull(*error.args) from error
            raise
        size = sum((work / name).stat().st_size for name in files)
        print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
        for warning in backup_crypto.warnings():
            print(f"Warning: {warning}", file=sys.stderr)
        return point


    def store(work: pathlib.Path, manifest: dict, seconds: int) -> str:
        point = reserve_name(seconds)
        try:
            for name, expected in manifest["files"].items():
                upload(point, work / name, expected)
            backup_manifest.write(point, manifest, work)
        except BaseException:
            # If this fails too, retention deletes the leftovers a day later.
            with contextlib.suppress(Exception):
                backups().delete_folder(point)
            raise
        return point


    def with_lost_keys(secrets: dict[str, Data], work: pathlib.Path) -> dict[str, Data]:
        """Copies a deleted Secret from the previous backup. Retention would otherwise delete its last copy."""
        lost = [name for name in configuration()["keys"] if name not in secrets]
        previous = previous_keys(work) if lost else {}
        copied = {name: previous[name] for name in lost if name in previous}
        for name in copied:
            print(
                f"Warning: the Secret {name} is missing or empty, so its keys are copied from the previous backup\n"
                "  fix: see docs/operate/backups.md#recover-a-lost-key",
                file=sys.stderr,
            )
        return {**secrets, **copied}


    def previous_keys(work: pathlib.Path) -> dict[str, Data]:
        """From the newest backup whose keys are intact and readable."""
        encrypted, plain = work / "previous-keys.enc", work / "previous-keys"
        for point, manifest in reversed(backup_manifest.read_all().items()):
            if not backup_manifest.is_own(manifest):
                continue
            download(backups(), f"{point}/keys.json.enc", encrypted)
            if file_digest(encrypted) == manifest["files"]["keys.json.enc"] and backup_crypto.can_decrypt(encrypted):
                backup_crypto.decrypt(encrypted, plain)
                return json.loads(plain.read_text())
        return {}


    def read_table(file: pathlib.Path) -> dict[str, str]:
        return dict(line.split("\t") for line in file.read_text().splitlines())


    def encrypt(file: pathlib.Path) -> str:
        """Returns the digest of the encrypted file, which an earlier attempt may have written."""
        encrypted = file.with_name(f"{file.name}.enc")
        if file.exists():
            backup_crypto.encrypt(file, encrypted)
        return file_digest(encrypted)


    def reserve_name(seconds: int) -> str:
        while not backups().reserve(name := time.strftime(backup_manifest.TIME, time.gmtime(seconds))):
            seconds += 1
        return name


    def upload(point: str, file: pathlib.Path, expected: str) -> None:
        backups().write(f"{point}/{file.name}", file)
        with backups().open(f"{point}/{file.name}") as stored:
            if digest(stored) != expected:
                raise backup_manifest.Damaged(point, file.name)
  backup_store.py: |
    """The volume or S3 bucket that holds the backups. File names have the form FOLDER/FILE."""

    import errno
    import functools
    import json
    import os
    import pathlib
    import secrets
    import shutil
    import urllib.error
    from typing import BinaryIO

    import backup_retry

    CONFIGURATION = "/etc/backup/backup.json"
    FULL_REMEDY = "set genestack:backup.target to a larger size; or keep fewer backups with genestack:backup.keep"
    CHUNK = 1 << 20


    class Volume:
        def __init__(self, path: str) -> None:
            self.path = pathlib.Path(path)

        def files(self, folder: str = "") -> list[str]:
            return [str(file.relative_to(self.path)) for file in self.path.glob(f"{folder or '*'}/*")]

        def reserve(self, folder: str) -> bool:
            """Whether the folder is new, and now belongs to the caller."""
            try:
                (self.path / folder).mkdir(parents=True)
            except FileExistsError:
                return False
            return True

        def write(self, name: str, source: pathlib.Path) -> None:
            target = self.path / name
            target.parent.mkdir(parents=True, exist_ok=True)
            partial = target.with_name(f"{target.name}.partial")
            with source.open("rb") as read, partial.open("wb") as written:
                shutil.copyfileobj(read, written, CHUNK)
                written.flush()
                os.fsync(written.fileno())
            partial.replace(target)

        def open(self, name: str) -> BinaryIO:
            return (self.path / name).open("rb")

        def delete(self, name: str) -> None:
            (self.path / name).unlink(missing_ok=True)

        def delete_folder(self, folder: str) -> None:
            if (self.path / folder).exists():
                shutil.rmtree(self.path / folder)


    class Bucket:
        def __init__(self, target: dict[str, str], prefix: str) -> None:
            import boto3
            import botocore.config

            # Most stores have no DNS record per bucket.
            settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
            ca = target["ca"] if os.path.exists(target["ca"]) else None
            self.client = boto3.client("s3", endpoint_url=target["endpoint"], config=settings, verify=ca)
            self.bucket = target["bucket"]
            self.prefix = f"{prefix}/"
            backup_retry.object_store(
                target["endpoint"], lambda: self.client.list_objects(Bucket=self.bucket, Prefix=self.prefix, MaxKeys=1)
            )

        def files(self, folder: str = "") -> list[str]:
            prefix = f"{self.prefix}{folder}/" if folder else self.prefix
            pages = self.client.get_paginator("list_objects").paginate(Bucket=self.bucket, Prefix=prefix)
            return [entry["Key"].removeprefix(self.prefix) for page in pages for entry in page.get("Contents", [])]

        def reserve(self, folder: str) -> bool:
            """Not every store has conditional writes. Of two clouds that race for a name, at least one sees the other's marker."""
            if self.files(folder):
                return False
            marker = f"{folder}/reserved-{secrets.token_hex(8)}"
            self.client.put_object(Bucket=self.bucket, Key=self.prefix + marker, Body=b"")
            return set(self.files(folder)) <= {marker}

        def write(self, name: str, source: pathlib.Path) -> None:
            self.client.upload_file(str(source), self.bucket, self.prefix + name)

        def open(self, name: str) -> BinaryIO:
            return self.client.get_object(Bucket=self.bucket, Key=self.prefix + name)["Body"]

        def delete(self, name: str) -> None:
            self.client.delete_object(Bucket=self.bucket, Key=self.prefix + name)

        def delete_folder(self, folder: str) -> None:
            # botocore 1.36 and later send DeleteObjects without Content-MD5, which some stores reject.
            for name in self.files(folder):
                self.delete(name)


    Store = Volume | Bucket


    @functools.cache
    def configuration() -> dict:
        return json.loads(pathlib.Path(CONFIGURATION).read_text())


    @functools.cache
    def backups() -> Store:
        target = configuration()["target"]
        return Bucket(target, "restore-points") if "bucket" in target else Volume(target["path"])


    @functools.cache
    def logs() -> Store:
        """Separate from the backups, which are fewer and listed more often."""
        target = configuration()["target"]
        return Bucket(target, "restore-logs") if "bucket" in target else Volume(f"{target['path']}/log")


    def download(store: Store, name: str, target: pathlib.Path) -> None:
        with store.open(name) as source, target.open("wb") as result:
            shutil.copyfileobj(source, result, CHUNK)


    def remedy_for(error: Exception) -> str | None:
        """None unless the error comes from the store."""
        if getattr(error, "errno", None) == errno.ENOSPC:
            return FULL_REMEDY
        if "CERTIFICATE_VERIFY_FAILED" in str(error) and type(error).__module__.startswith("botocore."):
            return "add the store's CA certificate as ca.crt to the Secret of genestack:backup.target"
        is_file_error = isinstance(error, OSError) and not isinstance(error, urllib.error.URLError)
        if is_file_error or type(error).__module__.startswith(("boto3.", "botocore.")):
            return "check genestack:backup.target, and its Secret"
        return None
  barbican-safeguard.sql: |
    -- Tables: projects kek_data secrets encrypted_data secret_store_metadata secret_user_metadata secret_consumer_metadata
    -- Tables: secret_acls secret_acl_users containers container_secret container_consumer_metadata container_acls container_acl_users

    -- Secrets that were created since stay: they may be the keys of volumes, backups and vTPMs that exist.
    INSERT findings (outcome, kind, id, name)
    SELECT 'kept', 'new secret', id, name FROM barbican.secrets WHERE NOT deleted AND id NOT IN (SELECT id FROM secrets);

    -- Barbican gives a project an ID of its own at its first request, so the two databases can have different ones. The current row
    -- is then copied under another external ID, and its rows are moved to the backup's.
    CREATE TEMPORARY TABLE renumbered
    SELECT live.id AS live_id, restored.id AS restored_id FROM projects AS restored JOIN barbican.projects AS live USING (external_id)
    WHERE live.id <> restored.id;
    INSERT IGNORE projects (id, created_at, updated_at, deleted, status) SELECT live_id, NOW(), NOW(), FALSE, 'ACTIVE' FROM renumbered;

    CALL copy('projects', 'TRUE');
    CALL copy('kek_data', 'TRUE');
    CALL copy('secrets', 'NOT deleted');
    CALL copy('encrypted_data', 'NOT deleted');
    CALL copy('secret_store_metadata', 'NOT deleted');
    CALL copy('secret_user_metadata', 'NOT deleted');
    CALL copy('secret_consumer_metadata', 'NOT deleted');
    CALL copy('containers', 'NOT deleted');
    CALL copy('container_secret', 'NOT deleted');
    CALL copy('container_consumer_metadata', 'NOT deleted');

    CALL keep('owner of a secret', 'secrets', 'id', 'restored.name', 'project_id');

    UPDATE kek_data JOIN renumbered ON project_id = live_id SET project_id = restored_id;
    UPDATE secrets JOIN renumbered ON project_id = live_id SET project_id = restored_id;
    UPDATE secret_consumer_metadata JOIN renumbered ON project_id = live_id SET project_id = restored_id;
    UPDATE containers JOIN renumbered ON project_id = live_id SET project_id = restored_id;
    UPDATE container_consumer_metadata JOIN renumbered ON project_id = live_id SET project_id = restored_id;
    DELETE FROM projects WHERE id IN (SELECT live_id FROM renumbered);

    -- ACLs. Those of what was deleted since stay as in the backup, because they may also deny the project's access.
    SET @secret = 'secret_id IN (SELECT id FROM barbican.secrets WHERE NOT deleted)';
    CALL withhold('access to a secret', 'secret_acl_users', 'acl_id, user_id, deleted',
      '(SELECT name FROM secrets JOIN secret_acls ON secret_id = secrets.id WHERE secret_acls.id = acl_id)',
      'user_id, (SELECT secret_id FROM secret_acls WHERE secret_acls.id = acl_id)', 'NOT deleted');
    DELETE secret_acl_users FROM secret_acl_users JOIN secret_acls ON secret_acls.id = acl_id
    JOIN barbican.secrets AS live ON live.id = secret_id WHERE NOT live.deleted;
    CALL mirror('secret_acls', @secret);
    CALL copy('secret_acl_users', 'NOT deleted');

    SET @container = 'container_id IN (SELECT id FROM barbican.containers WHERE NOT deleted)';
    CALL withhold('access to a container', 'container_acl_users', 'acl_id, user_id, deleted',
      '(SELECT name FROM containers JOIN container_acls ON container_id = containers.id WHERE container_acls.id = acl_id)',
      'user_id, (SELECT container_id FROM container_acls WHERE container_acls.id = acl_id)', 'NOT deleted');
    DELETE container_acl_users FROM container_acl_users JOIN container_acls ON container_acls.id = acl_id
    JOIN barbican.containers AS live ON live.id = container_id WHERE NOT live.deleted;
    CALL mirror('container_acls', @container);
    CALL copy('container_acl_users', 'NOT deleted');

    CALL report('revived', 'secret', 'secrets', 'id, deleted', 'id', 'name', 'NOT deleted');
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
  cinder-safeguard.sql: |
    -- Tables: volumes quota_usages volume_admin_metadata volume_attachment volume_metadata volume_glance_metadata snapshots transfers
    -- Tables: volume_types volume_type_extra_specs volume_type_projects encryption

    -- Cinder recounts such a project's usage at its next reservation.
    UPDATE quota_usages SET until_refresh = 1
    WHERE project_id IN (
      SELECT restored.project_id FROM volumes AS restored JOIN cinder.volumes AS live USING (id, deleted) WHERE live.size > restored.size
    );

    -- Cinder checks a new size against this one only, so extending a volume that has grown since could truncate it.
    UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
    SET restored.size = live.size
    WHERE live.size > restored.size;

    -- At startup, cinder-volume would resume a deletion that has failed, although the volume may be in use again.
    UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
    SET restored.status = 'available'
    WHERE restored.status = 'deleting' AND live.status <> 'deleting';

    -- A volume that has been migrated or retyped since is stored under a new ID. With this record, `genestack orphans` keeps that file.
    INSERT volume_admin_metadata (volume_id, `key`, value, deleted)
    SELECT id, 'name_id_after_backup', name_id, FALSE
    FROM volumes JOIN (
      SELECT id, _name_id AS name_id FROM cinder.volumes WHERE NOT deleted
      UNION SELECT volume_id, value FROM cinder.volume_admin_metadata WHERE NOT deleted AND `key` = 'name_id_after_backup'
    ) AS live USING (id)
    WHERE name_id <> COALESCE(_name_id, id) AND name_id NOT IN (SELECT value FROM volume_admin_metadata WHERE `key` = 'name_id_after_backup');

    -- A volume that was created since and is attached stays, because its instance still uses it (see nova-safeguard.sql).
    CREATE TEMPORARY TABLE added (PRIMARY KEY (id))
    SELECT id, display_name, volume_type_id FROM cinder.volumes
    WHERE NOT deleted AND attach_status = 'attached' AND id NOT IN (SELECT id FROM volumes);
    CREATE TEMPORARY TABLE added_types SELECT DISTINCT volume_type_id AS id FROM added WHERE volume_type_id NOT IN (SELECT id FROM volume_types);
    CALL copy('volume_types', 'id IN (SELECT id FROM added_types)');
    CALL copy('volume_type_extra_specs', 'volume_type_id IN (SELECT id FROM added_types)');
    CALL copy('encryption', 'volume_type_id IN (SELECT id FROM added_types)');
    CALL copy('volumes', 'id IN (SELECT id FROM added)');
    CALL copy('volume_metadata', 'volume_id IN (SELECT id FROM added)');
    CALL copy('volume_admin_metadata', 'volume_id IN (SELECT id FROM added)');
    CALL copy('volume_glance_metadata', 'volume_id IN (SELECT id FROM added)');
    INSERT findings (outcome, kind, id, name) SELECT 'kept', 'new volume in use', id, added.display_name FROM added JOIN volumes USING (id);

    -- Attachments.
    INSERT IGNORE findings (outcome, kind, id, name)
    SELECT 'kept', 'attachment of a volume', volume_id, restored.display_name FROM (
      SELECT volume_id, instance_uuid FROM volume_attachment WHERE NOT deleted
      UNION ALL SELECT volume_id, instance_uuid FROM cinder.volume_attachment WHERE NOT deleted
    ) AS attachments JOIN volumes AS restored ON restored.id = volume_id JOIN cinder.volumes AS live USING (id)
    GROUP BY volume_id, instance_uuid HAVING COUNT(*) = 1;
    CALL mirror('volume_attachment', 'volume_id IN (SELECT id FROM cinder.volumes)');
    CALL keep(NULL, 'volumes', 'id', NULL, 'attach_status');

    -- Statuses that say who may use a volume. One whose operation will not continue gets the status that its attachments imply.
    SET @settled = 'available,in-use,reserved,attaching,detaching,awaiting-transfer,maintenance';
    UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id)
    SET restored.status = CASE
      WHEN FIND_IN_SET(live.status, @settled) THEN live.status
      WHEN live.attach_status = 'attached' THEN 'in-use'
      ELSE 'available'
    END
    WHERE NOT restored.deleted AND (FIND_IN_SET(restored.status, @settled) OR live.attach_status = 'attached');

    -- Transfers. Both projects' usage is recounted. A transfer that was accepted or withdrawn still has a key that somebody knows.
    UPDATE quota_usages SET until_refresh = 1 WHERE project_id IN (
      SELECT project_id FROM (
        SELECT id, project_id FROM volumes WHERE NOT deleted UNION ALL SELECT id, project_id FROM cinder.volumes WHERE NOT deleted
      ) AS owners GROUP BY id, project_id HAVING COUNT(*) = 1
    );
    CALL keep('owner of a volume', 'volumes', 'id', 'restored.display_name', 'project_id, user_id');
    CALL keep('owner of a snapshot', 'snapshots', 'id', 'restored.display_name', 'project_id, user_id');
    CALL mirror('transfers', 'volume_id IN (SELECT id FROM cinder.volumes)');
    CALL withhold('volume transfer', 'transfers', 'id', 'display_name', 'volume_id, source_project_id', 'NOT deleted');

    -- A transfer gives an encrypted volume a copy of its key, and deletes the old one.
    UPDATE volumes AS restored JOIN cinder.volumes AS live USING (id, deleted)
    SET restored.encryption_key_id = live.encryption_key_id
    WHERE NOT deleted AND restored._name_id <=> live._name_id;

    CALL keep('visibility of a volume type', 'volume_types', 'id', 'restored.name', 'is_public');
    CALL withhold('access to a private volume type', 'volume_type_projects', 'volume_type_id, project_id, deleted',
      '(SELECT name FROM volume_types WHERE volume_types.id = volume_type_id)', 'volume_type_id, project_id', 'deleted = 0');

    INSERT findings (outcome, kind, id, name)
    SELECT 'revived', 'volume, without its contents', id, restored.display_name
    FROM volumes AS restored JOIN cinder.volumes AS live USING (id) WHERE live.deleted AND NOT restored.deleted;

    -- In this status, Cinder refuses to attach, detach, extend, copy, transfer or delete it.
    CALL freeze('volume', 'volumes', 'id', 'display_name', 'project_id', 'status = "maintenance"', 'NOT deleted');
  dump-databases.sh: |
    #!/bin/bash
    # Writes all databases of the cloud into a folder, as they were at one moment, and beside them their names, sizes and
    # schema versions.
    #
    #   dump-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    folder=$1 server=("${@:2}")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
    # Including empty ones, whose tables the binary log may create later. A directory such as lost+found is listed as #mysql50#NAME.
    databases="SELECT table_schema FROM (SELECT schema_name AS table_schema FROM information_schema.schemata) AS schemata
      WHERE $backed_up AND table_schema NOT LIKE '#mysql50#%' ORDER BY 1"

    tables() {
      sql "$databases" && bash "${0%/*}/schema-versions.sh" "${server[@]}" | tee "$folder/schemas.tsv"
    }

    dump() {
      # The backup is named after this file's modification time.
      sql "SELECT table_schema, SUM(data_length + index_length) FROM information_schema.tables
        WHERE $backed_up GROUP BY table_schema" >"$folder/databases.tsv"
      finished_restores >"$folder/restores"
      [ -s "$folder/databases.tsv" ] || exit 0
      listed=$(sql "$databases")
      readarray -t names <<<"$listed"

      # In one transaction, which holds nobody up. Servers of a cluster refuse locks.
      options=(--single-transaction --skip-add-locks --no-tablespaces)
      # Since 11.8 the default loads each table in one transaction, which Galera rejects above wsrep_max_ws_size.
      options+=(--skip-no-autocommit)
      # In a comment, where the server's log of changes goes on.
      [ "$(sql "SELECT @@log_bin")" = 0 ] || options+=(--master-data=2)
      mariadb-dump "${server[@]}" "${options[@]}" --databases "${names[@]}" |
        zstd --quiet --force -o "$folder/databases.sql.zst"
    }

    # The transaction keeps rows as they were, and not tables: one that an update changes meanwhile is written as it is later, and the
    # log would change it once more.
    # Such a change can also make the dump fail, so a failure counts only if the schema stayed the same.
    known=none status=0
    while true; do
      current=$(tables)
      [ "$current" != "$known" ] || exit "$status"
      known=$current
      # Not `dump || status=$?`, which would turn errexit off inside the function.
      set +e
      (set -e && dump)
      status=$?
      set -e
    done
  findings.sh: |
    #!/bin/bash
    # Reads and changes genestack.findings: what the last restore of each database has kept, frozen, revived or reopened.
    #
    #   findings.sh SERVER last                     those of the last restore; SERVER: --host=NAME or --socket=PATH
    #   findings.sh SERVER frozen [CHOICE...]       what is frozen
    #   findings.sh SERVER unfreeze [CHOICE...]     unfreezes it
    #
    # A CHOICE is the ID of a frozen item or of one of its owners, the name of a project or user, or --except=ID. Default: all.
    # The output is a line of JSON for each outcome and kind, with the count and the first items.
    set -euo pipefail
    server=("$1" --user=root --default-character-set=utf8mb4) action=$2
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --raw --skip-column-names <<<"$1"; }
    # A container's log is rotated at 10 MiB.
    limit=1000

    # In hexadecimal, because it is the user's text.
    literal() { echo "X'$(printf %s "$1" | od --address-radix=n --format=x1 --output-duplicates | tr --delete ' \n')'"; }

    print() {
      sql "SET group_concat_max_len = 16777216;
        SELECT JSON_OBJECT('outcome', outcome, 'kind', kind, 'count', COUNT(*),
          'items', JSON_ARRAYAGG(JSON_OBJECT('id', id, 'name', name) ORDER BY name, id LIMIT $limit))
        FROM genestack.findings WHERE $1 GROUP BY outcome, kind"
    }

    id_of() {
      local ids=
      # A project could be named like the ID of another one.
      [[ $1 =~ ^[0-9a-f-]{32,}$ ]] || ids=$(sql "SELECT id FROM keystone.project WHERE BINARY name = $(literal "$1")
        UNION SELECT user_id FROM keystone.local_user WHERE BINARY name = $(literal "$1")") || exit
      if [[ $ids == *$'\n'* ]]; then
        echo "Several projects or users are named $1. Choose by ID: ${ids//$'\n'/, }" >&2
        exit 1
      fi
      echo "${ids:-$1}"
    }

    # Otherwise no restore has run yet.
    exists=$(sql "SELECT 1 FROM information_schema.tables WHERE table_schema = 'genestack' AND table_name = 'findings'")
    [ -n "$exists" ] || exit 0

    if [ "$action" = last ]; then
      print "restore = (SELECT name FROM genestack.restores ORDER BY ended DESC LIMIT 1)"
      exit
    fi

    selected="outcome = 'frozen' AND restore IN (SELECT name FROM genestack.restores)" chosen=
    for choice in "${@:3}"; do
      if [[ $choice == --except=* ]]; then
        selected+=" AND id <> $(literal "${choice#--except=}")"
      else
        id=$(id_of "$choice")
        chosen+=" OR id = $(literal "$id") OR FIND_IN_SET($(literal "$id"), BINARY REPLACE(owners, ' ', ','))"
      fi
    done
    [ -z "$chosen" ] || selected+=" AND (FALSE $chosen)"

    found=$(print "$selected")
    if [ "$action" = unfreeze ]; then
      # The statements can be repeated, so the findings go only after all have succeeded.
      sql "SELECT CONCAT(remedy, ';') FROM genestack.findings WHERE $selected" | mariadb "${server[@]}"
      sql "DELETE FROM genestack.findings WHERE $selected"
    fi
    echo "$found"
  freeze-in-use.sh: |
    #!/bin/bash
    # Freezes instances and volumes whose restored records contradict libvirt, as their safeguards freeze those that they cannot verify.
    #
    #   freeze-in-use.sh SERVER instance:UUID|volume:UUID...      SERVER: --host=NAME or --socket=PATH
    set -euo pipefail
    server=("$1" --user=root)
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"

    record="INSERT genestack.findings (restore, db, outcome, kind, id, name, owners, remedy)
      SELECT (SELECT name FROM genestack.restores ORDER BY ended DESC LIMIT 1)"

    for argument in "${@:2}"; do
      [[ $argument =~ ^(instance|volume):([0-9a-f-]{36})$ ]] || exit 2
      id=${BASH_REMATCH[2]}
      if [ "${BASH_REMATCH[1]}" = instance ]; then
        selected="uuid = '$id' AND deleted = 0 AND NOT locked_by <=> 'admin'"
        echo "$record, 'nova', 'frozen', 'instance', uuid, display_name, project_id,
            CONCAT('UPDATE nova.instances SET locked = ', QUOTE(locked), ', locked_by = ', QUOTE(locked_by), ' WHERE uuid = ''$id''')
          FROM nova.instances WHERE $selected;
          UPDATE nova.instances SET locked = TRUE, locked_by = 'admin' WHERE $selected;"
      else
        selected="id = '$id' AND status <> 'maintenance'"
        echo "$record, 'cinder', 'frozen', 'volume', id, display_name, project_id,
            CONCAT('UPDATE cinder.volumes SET status = ', QUOTE(status), ' WHERE id = ''$id'' AND status = ''maintenance''')
          FROM cinder.volumes WHERE $selected;
          UPDATE cinder.volumes SET status = 'maintenance' WHERE $selected;"
      fi
    done | mariadb "${server[@]}"
  glance-safeguard.sql: |
    -- Tables: images image_members

    CALL keep('owner or visibility of an image', 'images', 'id', 'restored.name', 'owner, visibility');
    CALL keep('protection of an image', 'images', 'id', 'restored.name', 'protected');

    -- An administrator deactivates an image so that nobody can download or boot it.
    INSERT findings (outcome, kind, id, name)
    SELECT 'kept', 'deactivation of an image', id, restored.name FROM images AS restored JOIN glance.images AS live USING (id)
    WHERE (restored.status, live.status) = ('active', 'deactivated');
    UPDATE images SET status = 'deactivated' WHERE id IN (SELECT id FROM findings WHERE kind = 'deactivation of an image');

    CALL withhold('image member', 'image_members', 'image_id, member, deleted', '(SELECT name FROM images WHERE images.id = image_id)',
      'image_id, member, (SELECT owner FROM images WHERE images.id = image_id)', 'NOT deleted');
    CALL mirror('image_members', 'image_id IN (SELECT id FROM glance.images)');

    INSERT findings (outcome, kind, id, name)
    SELECT 'revived', 'image, without its contents', id, restored.name
    FROM images AS restored JOIN glance.images AS live USING (id) WHERE live.deleted AND NOT restored.deleted;

    CALL freeze('public or community image', 'images', 'id', 'name', 'owner', 'visibility = "private"',
      'NOT deleted AND visibility IN ("public", "community")');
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
  keystone-safeguard.sql: |
    -- Tables: user local_user password user_option credential project revocation_event application_credential trust
    -- Tables: assignment system_assignment user_group_membership group role implied_role identity_provider federation_protocol mapping
    -- Tables: expiring_user_group_membership access_token

    CREATE TEMPORARY TABLE names (PRIMARY KEY (id))
    SELECT user_id AS id, name FROM local_user
    UNION SELECT id, name FROM project UNION SELECT id, name FROM `group` UNION SELECT id, name FROM role;

    -- The cloud's own accounts are never frozen: the services could not start, and the stack declares them.
    CREATE TEMPORARY TABLE own_users (PRIMARY KEY (id))
    SELECT user_id AS id FROM local_user JOIN project AS domain ON domain.id = local_user.domain_id
    WHERE domain.name = 'service'
      OR (domain.id, local_user.name) = ('default', 'admin')
      OR (domain.name, local_user.name) IN (('heat', 'heat_domain_admin'), ('magnum', 'magnum_domain_admin'));

    CREATE TEMPORARY TABLE current_users (PRIMARY KEY (id)) SELECT id FROM user JOIN keystone.user USING (id);
    SET @current = 'user_id IN (SELECT id FROM current_users)';
    SET @name_of = '(SELECT name FROM names WHERE names.id = %)';

    -- Passwords, with their history and expiry.
    INSERT IGNORE findings (outcome, kind, id, name)
    SELECT 'kept', 'password', user_id, restored.name
    FROM local_user AS restored JOIN keystone.local_user AS live USING (user_id)
    JOIN keystone.password AS live_password ON live_password.local_user_id = live.id
    WHERE NOT EXISTS (
      SELECT * FROM password WHERE local_user_id = restored.id AND BINARY password_hash <=> BINARY live_password.password_hash
    );
    DELETE password FROM password JOIN local_user ON local_user.id = local_user_id JOIN current_users ON current_users.id = user_id;
    INSERT password (local_user_id, password_hash, self_service, created_at, created_at_int, expires_at, expires_at_int)
    SELECT restored.id, password_hash, self_service, created_at, created_at_int, expires_at, expires_at_int
    FROM local_user AS restored JOIN keystone.local_user AS live USING (user_id)
    JOIN keystone.password AS live_password ON live_password.local_user_id = live.id
    ORDER BY live_password.id;
    CALL keep(NULL, 'local_user', 'user_id', NULL, 'failed_auth_count, failed_auth_at');

    -- Disabled flags. Domains are rows of `project`.
    CALL keep('enabled flag of a user', 'user', 'id', REPLACE(@name_of, '%', 'restored.id'), 'enabled');
    CALL keep(NULL, 'user', 'id', NULL, 'last_active_at');
    CALL keep('enabled flag of a project or domain', 'project', 'id', 'restored.name', 'enabled');

    -- MFA rules are options of a user, and TOTP secrets are credentials. A credential is encrypted anew by each key rotation.
    INSERT IGNORE findings (outcome, kind, id, name)
    SELECT 'kept', 'MFA setting or other option of a user', user_id, name FROM (
      SELECT user_id, option_id, BINARY option_value AS value FROM user_option
      UNION ALL SELECT user_id, option_id, BINARY option_value FROM keystone.user_option
      UNION ALL SELECT user_id, 'totp', BINARY id FROM credential WHERE type = 'totp'
      UNION ALL SELECT user_id, 'totp', BINARY id FROM keystone.credential WHERE type = 'totp'
    ) AS settings JOIN current_users ON current_users.id = user_id LEFT JOIN names USING (id)
    GROUP BY user_id, option_id, value HAVING COUNT(*) = 1;
    CALL mirror('user_option', @current);
    CALL mirror('credential', CONCAT('type = "totp" AND ', @current));
    CALL keep(NULL, 'credential', 'id', NULL, 'type, project_id, encrypted_blob, key_hash');
    -- The ID alone has no index.
    CALL keep(NULL, 'application_credential', 'user_id, name, id', NULL, 'expires_at');
    CALL keep(NULL, 'trust', 'id', NULL, 'remaining_uses');

    -- Federation.
    CALL keep('enabled flag of an identity provider', 'identity_provider', 'id', 'NULL', 'enabled');
    CALL keep('mapping', 'mapping', 'id', 'NULL', 'rules');
    CALL freeze('identity provider', 'identity_provider', 'id', 'NULL', 'NULL', 'enabled = FALSE', 'EXISTS (SELECT * FROM current_users)');
    CALL withhold('federation protocol', 'federation_protocol', 'idp_id, id', 'NULL', 'idp_id', 'EXISTS (SELECT * FROM current_users)');
    -- The next login renews them.
    CALL mirror('expiring_user_group_membership', 'TRUE');

    -- Revoked tokens. The IDs of two databases can collide, so the events get new ones.
    INSERT IGNORE findings (outcome, kind, id, name)
    SELECT 'kept', 'token revocation', id, COALESCE(audit_id, audit_chain_id, user_id, project_id) FROM keystone.revocation_event
    WHERE (id, revoked_at) NOT IN (SELECT id, revoked_at FROM revocation_event);
    INSERT revocation_event (domain_id, project_id, user_id, role_id, trust_id, consumer_id, access_token_id, issued_before, expires_at,
      revoked_at, audit_id, audit_chain_id)
    SELECT domain_id, project_id, user_id, role_id, trust_id, consumer_id, access_token_id, issued_before, expires_at,
      revoked_at, audit_id, audit_chain_id
    FROM keystone.revocation_event WHERE id IN (SELECT id FROM findings WHERE kind = 'token revocation');

    -- What was deleted since, which may have been a mistake or a revocation.
    CALL report('revived', 'project or domain', 'project', 'id', 'id', 'name', 'TRUE');
    CALL report('revived', 'account of the cloud', 'user', 'id', 'id', REPLACE(@name_of, '%', 'restored.id'),
      'id IN (SELECT id FROM own_users)');

    CALL freeze('user', 'user', 'id', REPLACE(@name_of, '%', 'restored.id'), '
      domain_id,
      (SELECT GROUP_CONCAT(DISTINCT target_id SEPARATOR " ") FROM assignment WHERE actor_id = restored.id),
      (SELECT GROUP_CONCAT(DISTINCT target_id SEPARATOR " ") FROM assignment JOIN user_group_membership ON actor_id = group_id
        WHERE user_id = restored.id)',
      'enabled = FALSE', 'id NOT IN (SELECT id FROM own_users)');

    CALL withhold('group membership', 'user_group_membership', 'user_id, group_id',
      CONCAT('CONCAT_WS(" in ", ', REPLACE(@name_of, '%', 'user_id'), ', ', REPLACE(@name_of, '%', 'group_id'), ')'),
      'user_id, group_id, (SELECT GROUP_CONCAT(DISTINCT target_id SEPARATOR " ") FROM assignment WHERE actor_id = group_id)', 'TRUE');

    SET @assignment = CONCAT('CONCAT(', REPLACE(@name_of, '%', 'role_id'), ', " for ", IFNULL(', REPLACE(@name_of, '%', 'actor_id'),
      ', actor_id), " on ", IFNULL(', REPLACE(@name_of, '%', 'target_id'), ', target_id))');
    -- An own account gets back its roles only if it has none left, as after the deletion of its project.
    SET @removed = '(actor_id NOT IN (SELECT id FROM own_users) OR actor_id IN (SELECT actor_id FROM keystone.assignment))';
    CALL withhold('role assignment', 'assignment', 'actor_id, target_id, role_id, inherited', @assignment, 'actor_id, target_id', @removed);
    CALL withhold('role assignment', 'system_assignment', 'actor_id, target_id, role_id, inherited', @assignment, 'actor_id', @removed);

    -- The cloud's accounts need the default rules, so these are only withheld where the current ones are known.
    CALL withhold('implied role', 'implied_role', 'prior_role_id, implied_role_id',
      CONCAT('CONCAT_WS(" implies ", ', REPLACE(@name_of, '%', 'prior_role_id'), ', ', REPLACE(@name_of, '%', 'implied_role_id'), ')'),
      'prior_role_id, implied_role_id', 'EXISTS (SELECT * FROM current_users)');

    -- Keystone counts microseconds since 1970, and takes 0 for no expiry.
    CALL freeze('application credential', 'application_credential', 'id', 'name', 'user_id, project_id', 'expires_at = 1', 'TRUE');
    -- In place, so that key rotations still reach it. A deleted user's TOTP secret returns with the user.
    CALL freeze('credential', 'credential', 'id', 'type', 'user_id, project_id', 'type = "frozen"', 'type <> "totp"');
    CALL withhold('OAuth access token', 'access_token', 'id', 'NULL', 'authorizing_user_id, project_id', 'TRUE');
    -- Not marked as deleted, because trust_flush would purge it.
    CALL withhold('trust', 'trust', 'id, deleted_at', REPLACE(@name_of, '%', 'trustor_user_id'), 'id, trustor_user_id, project_id',
      'deleted_at IS NULL');

    -- The tokens of users whose revocations are unknown, and those that may come from a frozen application credential: Keystone checks
    -- its expiry only at login.
    INSERT revocation_event (user_id, project_id, issued_before, revoked_at)
    SELECT id, NULL, UTC_TIMESTAMP(), UTC_TIMESTAMP() FROM user WHERE id NOT IN (SELECT id FROM current_users)
    UNION SELECT user_id, project_id, UTC_TIMESTAMP(), UTC_TIMESTAMP()
    FROM application_credential JOIN findings USING (id) WHERE outcome = 'frozen';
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
  neutron-prepare.sql: |
    -- Tables: standardattributes

    -- OVN ignores updates with a lower revision number than its own. A higher one makes Neutron's maintenance task rewrite the resource.
    -- The first statement is all that applies if the current tables are lost.
    UPDATE standardattributes SET revision_number = revision_number + 1000
    WHERE resource_type IN ('networks', 'subnets', 'ports', 'routers', 'floatingips', 'address_groups');

    UPDATE standardattributes AS restored JOIN neutron.standardattributes AS live USING (id, resource_type, created_at)
    SET restored.revision_number = IF(
      live.revision_number = restored.revision_number - 1000,
      live.revision_number,
      GREATEST(restored.revision_number, live.revision_number + 1000)
    )
    WHERE restored.resource_type IN ('networks', 'subnets', 'ports', 'routers', 'floatingips', 'address_groups');
  neutron-safeguard.sql: |
    -- Tables: networks networkrbacs securitygroups securitygrouprbacs address_groups addressgrouprbacs address_scopes addressscoperbacs
    -- Tables: subnetpools subnetpoolrbacs qos_policies qospolicyrbacs
    -- Tables: securitygrouprules securitygroupportbindings portsecuritybindings address_associations floatingips ports

    DELIMITER //
    -- Sharing is an RBAC policy, in one table for each kind of object.
    CREATE PROCEDURE keep_sharing(kind TEXT, policies TEXT, objects TEXT)
    BEGIN
      CALL withhold(CONCAT('sharing of ', kind), policies, 'object_id, target_project, action',
        CONCAT('(SELECT name FROM ', objects, ' WHERE id = object_id)'), 'object_id, project_id, target_project', 'TRUE');
      CALL copy(policies, 'TRUE');
    END //
    DELIMITER ;

    CALL keep_sharing('a network', 'networkrbacs', 'networks');
    CALL keep_sharing('a security group', 'securitygrouprbacs', 'securitygroups');
    CALL keep_sharing('an address group', 'addressgrouprbacs', 'address_groups');
    CALL keep_sharing('an address scope', 'addressscoperbacs', 'address_scopes');
    CALL keep_sharing('a subnet pool', 'subnetpoolrbacs', 'subnetpools');
    CALL keep_sharing('a QoS policy', 'qospolicyrbacs', 'qos_policies');

    -- These are restored, because withholding them could cut off what the restore is meant to bring back.
    CALL report('reopened', 'security group rule', 'securitygrouprules',
      'security_group_id, direction, ethertype, protocol, port_range_min, port_range_max, remote_ip_prefix, remote_group_id, remote_address_group_id',
      'id', 'CONCAT(
        (SELECT name FROM securitygroups WHERE securitygroups.id = security_group_id), ": ",
        CONCAT_WS(" ", direction, ethertype, IFNULL(protocol, "any"), CONCAT(port_range_min, "-", port_range_max),
          COALESCE(remote_ip_prefix, remote_group_id, remote_address_group_id, "anywhere")))',
      'TRUE');
    CALL report('reopened', 'address in an address group', 'address_associations', 'address_group_id, address',
      'CONCAT(address_group_id, ":", address)', 'NULL', 'TRUE');

    SET @port_exists = 'port_id IN (SELECT id FROM neutron.ports)';
    CALL report('reopened', 'security group of a port', 'securitygroupportbindings', 'port_id, security_group_id',
      'CONCAT(port_id, ":", security_group_id)', '(SELECT name FROM securitygroups WHERE id = security_group_id)', @port_exists);
    CALL report('reopened', 'port without port security', 'portsecuritybindings', 'port_id, port_security_enabled', 'port_id', 'NULL',
      CONCAT('NOT port_security_enabled AND ', @port_exists));
    CALL report('reopened', 'port that is disabled now', 'ports', 'id, admin_state_up', 'id', 'name',
      'admin_state_up AND id IN (SELECT id FROM neutron.ports)');
    CALL report('reopened', 'floating IP', 'floatingips', 'id, fixed_port_id', 'id', 'floating_ip_address',
      'fixed_port_id IN (SELECT id FROM neutron.ports)');
  nova-prepare.sql: |
    -- Tables: services compute_nodes

    -- nova-compute refuses to start on a node that has instances but no service. After a rollback, the live version would be too new.
    INSERT services (uuid, host, `binary`, topic, disabled, disabled_reason, forced_down, report_count, deleted, created_at, version)
    SELECT uuid, host, `binary`, topic, disabled, disabled_reason, forced_down, 0, 0, created_at,
      COALESCE((SELECT MAX(version) FROM services AS restored), version)
    FROM nova.services AS live
    WHERE deleted = 0 AND `binary` = 'nova-compute' AND NOT EXISTS (
      SELECT * FROM services AS restored
      WHERE restored.uuid = live.uuid OR (restored.host = live.host AND restored.`binary` = live.`binary` AND restored.deleted = 0)
    );

    -- If such a node had been removed before, Nova undeletes its record, and discovers it again only without this mark.
    UPDATE compute_nodes SET mapped = 0 WHERE deleted <> 0;
  nova-safeguard.sql: |
    -- Tables: instances instance_system_metadata migrations services block_device_mapping console_auth_tokens

    -- An instance that has moved since the backup must not start on its old node, with the same disks. It gets a lock that
    -- moved_lock.py recognizes. Users can give the same reason, but only this file writes one without created_at.
    SET @moved = 'Moved since the restored backup to ';
    SET @pattern = CONCAT(@moved, '%');

    -- Such a lock in the backup may have been resolved since.
    UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
    JOIN instance_system_metadata AS reason ON reason.instance_uuid = uuid
    SET restored.locked = FALSE, restored.locked_by = NULL
    WHERE reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND reason.value LIKE BINARY @pattern;

    DELETE reason FROM instance_system_metadata AS reason JOIN instances ON reason.instance_uuid = uuid
    WHERE reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND NOT locked;

    -- After an earlier restore, only the reason has the real node.
    INSERT instance_system_metadata (instance_uuid, `key`, value, deleted)
    SELECT uuid, 'locked_reason', CONCAT(@moved, location), 0
    FROM (
      SELECT uuid, restored.host, COALESCE(SUBSTRING_INDEX(reason.value, ' ', -1), live.host) AS location
      FROM instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
      LEFT JOIN nova.instance_system_metadata AS reason
        ON reason.instance_uuid = uuid AND reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND reason.value LIKE BINARY @pattern
      WHERE restored.deleted = 0
    ) AS located
    WHERE location IS NOT NULL AND NOT host <=> location;

    DELETE older FROM instance_system_metadata AS older JOIN instance_system_metadata AS newer USING (instance_uuid, `key`)
    WHERE older.`key` = 'locked_reason' AND older.id < newer.id;

    UPDATE instances JOIN instance_system_metadata AS reason ON reason.instance_uuid = uuid
    SET locked = TRUE, locked_by = 'admin'
    WHERE reason.`key` = 'locked_reason' AND reason.created_at IS NULL;

    -- At startup, nova-compute destroys the instances of unfinished evacuations from its node, even if they have returned since.
    UPDATE migrations AS restored JOIN nova.migrations AS live USING (uuid)
    SET restored.status = live.status
    WHERE restored.migration_type = 'evacuation' AND live.status IN ('completed', 'failed', 'error');

    -- Without the current records, it may have returned.
    UPDATE migrations SET status = 'completed'
    WHERE migration_type = 'evacuation' AND status IN ('accepted', 'pre-migrating', 'done')
      AND instance_uuid IN (SELECT uuid FROM instances) AND instance_uuid NOT IN (SELECT uuid FROM nova.instances);

    -- An earlier restore may have removed the live record.
    UPDATE migrations JOIN instance_system_metadata AS reason USING (instance_uuid)
    SET status = 'completed'
    WHERE migration_type = 'evacuation' AND status = 'done'
      AND reason.`key` = 'locked_reason' AND reason.created_at IS NULL AND SUBSTRING_INDEX(reason.value, ' ', -1) = source_compute;

    -- With reclaim_instance_interval, nova-compute would delete an instance that has been undeleted since.
    UPDATE instances AS restored LEFT JOIN nova.instances AS live USING (uuid)
    SET restored.vm_state = 'stopped', restored.deleted_at = NULL
    WHERE restored.deleted = 0 AND restored.vm_state = 'soft-delete'
      AND (live.uuid IS NULL OR live.deleted = 0 AND live.vm_state <> 'soft-delete');

    -- It would stop an instance that has been started since, and start a stopped one with volumes that another may now use.
    UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, host, deleted)
    SET restored.power_state = live.power_state, restored.vm_state = live.vm_state
    WHERE restored.deleted = 0
      AND restored.vm_state IN ('active', 'stopped', 'paused', 'suspended') AND live.vm_state IN ('active', 'stopped', 'paused', 'suspended');

    -- It would repeat or revert a task that has ended since, such as a resize. Its reset of a live migration does no harm.
    UPDATE instances AS restored LEFT JOIN nova.instances AS live USING (uuid)
    SET restored.task_state = NULL
    WHERE restored.deleted = 0 AND IFNULL(live.deleted, 0) = 0
      AND restored.task_state <> 'migrating' AND NOT restored.task_state <=> live.task_state;

    -- A node that has been drained since may be powered off at any time, and one that has been undrained is needed.
    UPDATE services AS restored JOIN nova.services AS live USING (host, `binary`, deleted)
    SET restored.disabled = live.disabled, restored.disabled_reason = live.disabled_reason, restored.forced_down = live.forced_down
    WHERE restored.deleted = 0 AND restored.`binary` = 'nova-compute';

    -- The image of an instance that has been shelved since is its only disk. With this record, `genestack orphans` keeps it.
    INSERT instance_system_metadata (instance_uuid, `key`, value, deleted)
    SELECT DISTINCT instance_uuid, CONCAT('shelved_image_id:', value), value, 0
    FROM nova.instance_system_metadata AS live JOIN instances ON instance_uuid = uuid
    WHERE live.`key` LIKE 'shelved_image_id%' AND instances.deleted = 0 AND NOT EXISTS (
      SELECT * FROM instance_system_metadata AS restored WHERE restored.instance_uuid = live.instance_uuid AND restored.value = live.value
    );

    -- An instance has the volumes that it has now, as in cinder-safeguard.sql. One that was deleted since returns without any.
    INSERT IGNORE findings (outcome, kind, id, name)
    SELECT 'kept', 'set of volumes of an instance', uuid, restored.display_name FROM (
      SELECT instance_uuid AS uuid, volume_id FROM block_device_mapping WHERE deleted = 0 AND destination_type = 'volume'
      UNION ALL SELECT instance_uuid, volume_id FROM nova.block_device_mapping WHERE deleted = 0 AND destination_type = 'volume'
    ) AS mappings JOIN instances AS restored USING (uuid) JOIN nova.instances AS live USING (uuid)
    GROUP BY uuid, volume_id HAVING COUNT(*) = 1;
    CALL mirror('block_device_mapping', 'deleted = 0 AND destination_type = "volume"
      AND instance_uuid IN (SELECT uuid FROM instances WHERE deleted = 0) AND instance_uuid IN (SELECT uuid FROM nova.instances)');

    -- Locks that were set since, other than those above.
    UPDATE instances AS restored JOIN nova.instances AS live USING (uuid, deleted)
    SET restored.locked = TRUE, restored.locked_by = live.locked_by
    WHERE restored.deleted = 0 AND live.locked AND restored.locked IS NOT TRUE AND uuid NOT IN (
      SELECT instance_uuid FROM nova.instance_system_metadata WHERE `key` = 'locked_reason' AND created_at IS NULL
    );

    INSERT findings (outcome, kind, id, name)
    SELECT 'kept', 'node of a moved instance', uuid, display_name FROM instances
    WHERE uuid IN (SELECT instance_uuid FROM instance_system_metadata WHERE `key` = 'locked_reason' AND created_at IS NULL);

    INSERT findings (outcome, kind, id, name)
    SELECT 'revived', 'instance, without its disks', uuid, restored.display_name
    FROM instances AS restored JOIN nova.instances AS live USING (uuid) WHERE restored.deleted = 0 AND live.deleted <> 0;

    -- A hard reboot could attach volumes that another instance uses by now.
    CALL freeze('instance', 'instances', 'uuid', 'display_name', 'project_id', 'locked = TRUE, locked_by = "admin"', 'deleted = 0');

    -- Links to consoles that have been revoked since.
    CALL mirror('console_auth_tokens', 'TRUE');
  nova_api-safeguard.sql: |
    -- Tables: key_pairs flavor_projects flavors

    -- New instances would accept a key that was deleted since.
    CALL withhold('key pair', 'key_pairs', 'user_id, name, fingerprint', 'name', 'user_id', 'TRUE');

    -- The flavors of Blazar's reservations are private too.
    CALL withhold('access to a private flavor', 'flavor_projects', 'flavor_id, project_id',
      '(SELECT name FROM flavors WHERE flavors.id = flavor_id)', 'project_id', 'TRUE');
  replay-log.sh: |
    #!/bin/bash
    # Replaces the dump in a folder by one with its log applied. Runs under scratch-server.sh.
    #
    #   replay-log.sh FOLDER --socket=PATH
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    folder=$1 socket=$2
    # The log may change root's password.
    mariadb "$socket" --user=root -e "CREATE USER replay@localhost; GRANT ALL ON *.* TO replay@localhost WITH GRANT OPTION"
    server=("$socket" --user=replay)

    zstd --decompress --stdout "$folder/databases.sql.zst" | mariadb "${server[@]}"
    # Up to the requested time; `latest` sorts after every time. Each transaction begins with a comment that has its time, such as
    # "#261222  9:30:00 server id 1 ... GTID 0-1-5".
    log() {
      zstd --decompress --stdout "$folder/log.sql.zst" | LC_ALL=C awk -v end="$(cat "$folder/log-end")" '
        /^#[0-9]+ .*\tGTID / {
          time = $2
          gsub(":", "", time)
          if (sprintf("20%sT%06dZ", substr($1, 2), time) > end) exit
        }
        1'
    }
    mariadb "${server[@]}" --force < <(log) 2>"$folder/errors" || [ $? = 1 ]
    # Statements fail on what a dump excludes: accounts, the records of restores, and staging databases that a restore drops.
    excluded="^ERROR ((1133|1141|1396) |1146 .*'genestack\.|1032 .*'findings'|1008 .*$staging_suffix')"
    if grep '^ERROR ' "$folder/errors" | grep --invert-match --extended-regexp "$excluded"; then exit 1; fi
    bash "${0%/*}/dump-databases.sh" "$folder" "${server[@]}"
  restore-common.sh: |
    # shellcheck shell=bash disable=SC2034
    # What restores leave in the server, for other scripts to source.

    # Of the databases that restore-databases.sh loads and swaps out. The last two are those of 96358fd.
    staging_suffix='(@(new|old).{5}|_restored|_replaced)'

    # SQL condition for the databases that are backed up.
    backed_up="table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')
      AND table_schema NOT REGEXP '$staging_suffix$'"

    # Lists the restores that have written their keys (see restore-state.sh), with the caller's `sql`. Either table may be missing.
    finished_restores() {
      local pending
      pending=$(sql "SELECT name FROM genestack.pending_restore" 2>/dev/null) || true
      sql "SELECT name FROM genestack.restores WHERE name <> '$pending'" 2>/dev/null || true
    }

    # Prints the SQL that apply-safeguards.sh runs for a database. Most have only one of the files, or none.
    safeguards_of() {
      local file files=("${0%/*}/$1-prepare.sql")
      [ "${AS_IS:-}" = true ] || files+=("${0%/*}/$1-safeguard.sql")
      for file in "${files[@]}"; do [ ! -e "$file" ] || cat "$file"; done
    }

    # Lists the tables that such SQL uses, which it names in lines that begin with "-- Tables: ".
    tables_of() { sed --quiet 's/^-- Tables: //p' <<<"$1" | tr ' ' '\n' | sort --unique; }

    # tables_in DATABASE TABLE... lists those of the tables that exist, with the caller's `sql`.
    tables_in() {
      sql "SELECT table_name FROM information_schema.tables WHERE table_schema = '$1' AND table_name IN ($(printf "'%s'," "${@:2}")NULL)"
    }
  restore-databases.sh: |
    #!/bin/bash
    # Puts the databases of a restore point in the place of today's.
    #
    #   restore-databases.sh SERVER FOLDER RESTORE [DATABASE...]      SERVER: --host=NAME or --socket=PATH
    #                                                                 RESTORE: the name of this restore, which is done once
    #                                                                 DATABASE: default is all
    #
    # They are loaded beside today's, under names of their own, and take the place of these in one statement, which a server
    # completes or takes back: whatever fails before leaves the cloud as it was.
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    server=("$1" --user=root) folder=$2 restore=$3
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    # On standard input, because the statement that swaps the tables can exceed Linux's 128 KiB for one argument.
    sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }
    ending() { sql "SELECT schema_name FROM information_schema.schemata WHERE schema_name REGEXP '$1$'"; }
    drop() { ending "$1" | while read -r name; do sql "DROP DATABASE IF EXISTS \`$name\`"; done; }

    # Galera has no cluster-wide locks. With its own staging databases, a restore cannot swap in what another one is still loading.
    # The suffix leaves 55 of MariaDB's 64 characters for the name.
    printf -v attempt %05x $((SRANDOM >> 12))
    restored=@new$attempt replaced=@old$attempt

    # What an interrupted restore has left. A restore that is still loading fails.
    drop "$staging_suffix"

    sql "CREATE DATABASE IF NOT EXISTS genestack;
      CREATE TABLE IF NOT EXISTS genestack.restores (name VARCHAR(255) PRIMARY KEY, ended DATETIME NOT NULL) ENGINE=InnoDB;
      CREATE TABLE IF NOT EXISTS genestack.findings (
        number SERIAL PRIMARY KEY, restore VARCHAR(255) NOT NULL, db VARCHAR(64) NOT NULL,
        outcome VARCHAR(16), kind VARCHAR(64), id VARCHAR(255), name TEXT, owners MEDIUMTEXT, remedy MEDIUMTEXT
      ) ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
    # An earlier attempt may have swapped the tables and failed afterwards.
    ended=$(sql "SELECT ended FROM genestack.restores WHERE name = '$restore'")
    if [ -n "$ended" ]; then
      echo "$restore: the databases were restored at $ended UTC"
      exit
    fi
    # As it was at the end of the log that belongs to it.
    [ ! -e "$folder/log.sql.zst" ] || bash "${0%/*}/scratch-server.sh" "$folder" replay-log.sh

    # A statement is a line of its own in a dump, and line breaks in values are escaped.
    # Older dumps load each table in one transaction, which Galera rejects above wsrep_max_ws_size.
    # shellcheck disable=SC2016
    zstd --decompress --stdout "$folder/databases.sql.zst" |
      LC_ALL=C awk -v chosen="$(printf '`%s`' "${@:4}")" -v count_file="$folder/table-count" '
        /^-- Current Database: / { skip = chosen != "``" && !index(chosen, $4) }
        skip { next }
        /^CREATE TABLE / { tables++ }
        { print }
        END { print tables + 0 >count_file }' |
      LC_ALL=C sed --regexp-extended 's/^(CREATE DATABASE .*|USE )`([^`]+)`/\1`\2'"$restored"'`/
        s/^(SET @OLD_AUTOCOMMIT=@@AUTOCOMMIT, @@AUTOCOMMIT=)0;$/\11;/' |
      mariadb "${server[@]}"

    moves() {
      sql "SELECT CONCAT('\`$1\`.\`', table_name, '\` TO \`$2\`.\`', table_name, '\`') FROM information_schema.tables
        WHERE table_schema = '$1' AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')"
    }
    # A database that was still empty at the time of the backup keeps its tables.
    filled=$(sql "SELECT DISTINCT table_schema FROM information_schema.tables WHERE table_schema REGEXP '$restored$'")
    all=$(for new in $filled; do
      name=${new%"$restored"}
      character="CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci"
      sql "CREATE DATABASE IF NOT EXISTS \`$name\` $character; CREATE DATABASE \`$name$replaced\` $character"
      moves "$name" "$name$replaced"
      moves "$new" "$name"
    done)
    # If a table is dropped after this check, RENAME TABLE fails as a whole.
    if [ "$(grep --count "$restored" <<<"$all")" != "$(<"$folder/table-count")" ]; then
      echo "Loaded tables are missing, probably because another restore started. This restore replaced no data." >&2
      exit 1
    fi

    bash "${0%/*}/advance-counters.sh" "$restored" "${server[@]}"

    # Before the swap, so that the restore never looks finished without its keys. See restore-state.sh.
    sql "DROP TABLE IF EXISTS genestack.pending_restore;
      CREATE TABLE genestack.pending_restore (name VARCHAR(255) PRIMARY KEY) ENGINE=InnoDB;
      INSERT INTO genestack.pending_restore VALUES ('$restore')"

    # Their open transactions would hold up the safeguards and the swap.
    end_other_sessions() {
      mariadb "${server[@]}" --delimiter=// -e "BEGIN NOT ATOMIC
        DECLARE CONTINUE HANDLER FOR 1094 BEGIN END; # it has ended itself
        FOR one IN (SELECT id FROM information_schema.processlist WHERE user NOT IN ('root', 'system user'))
        DO KILL one.id; END FOR;
      END"
    }
    end_other_sessions

    # Of attempts that failed before their swap.
    sql "DELETE FROM genestack.findings WHERE restore NOT IN (SELECT name FROM genestack.restores)"
    names=NULL
    # Keystone's come last, because a password that changes between them and the swap is lost.
    for new in $(grep --invert-match ^keystone@ <<<"$filled") $(grep ^keystone@ <<<"$filled"); do
      names+=",'${new%"$restored"}'"
      bash "${0%/*}/apply-safeguards.sh" "${new%"$restored"}" "$new" "$restore" "${server[@]}" || {
        echo "The safeguards for ${new%"$restored"} failed, so no data was replaced." >&2
        echo "  fix: restore again, or without safeguards: genestack restore --as-is" >&2
        exit 1
      }
    done

    # What was frozen at the time of the backup is frozen again if the backup is taken as it is. Names begin with the backup's time.
    in_backup=FALSE
    [ "${AS_IS:-}" != true ] || in_backup="outcome = 'frozen' AND restore IN (
      SELECT name FROM genestack.restores WHERE DATE_FORMAT(ended, '%Y%m%dT%H%i%sZ') <= '$restore')"

    end_other_sessions
    sql "SET lock_wait_timeout = 60; RENAME TABLE $(paste --serial --delimiters=, <<<"$all");
      INSERT INTO genestack.restores VALUES ('$restore', UTC_TIMESTAMP());
      DELETE FROM genestack.findings WHERE db IN ($names) AND restore <> '$restore' AND NOT ($in_backup)"
    drop "$restored"
    drop "$replaced"
    sql "SELECT CONCAT(outcome, ': ', kind, ': ', COUNT(*)) FROM genestack.findings WHERE restore = '$restore' GROUP BY outcome, kind"
    echo "$restore: done"
  restore-state.sh: |
    #!/bin/bash
    # Reads and records whether a restore has finished. Its Job runs again whenever the pod spec changes.
    #
    #   restore-state.sh --host=NAME check RESTORE FILE     creates FILE if the restore has finished; writes nothing to the database
    #   restore-state.sh --host=NAME swapped RESTORE        prints "swapped" if the restore has replaced the tables
    #   restore-state.sh --host=NAME finish                 records that the pending restore has finished
    #
    # genestack.restores lists the restores whose tables were swapped in. genestack.pending_restore names the one that still has to
    # write its keys and flush the cache. A restore has finished when it is in the first table and not in the second, which also
    # holds for restores by versions that had only the first.
    set -euo pipefail
    server=("$1" --user=root) action=$2
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }

    # Sets `ended` and `pending`.
    read_state() {
      local restore=$1 tables
      ended='' pending=''
      # A failed query must stop the Job: taken for "no such table", it would repeat the restore.
      tables=$(sql "SELECT table_name FROM information_schema.tables WHERE table_schema = 'genestack'")
      if grep --quiet --line-regexp restores <<<"$tables"; then
        ended=$(sql "SELECT ended FROM genestack.restores WHERE name = '$restore'")
      fi
      if grep --quiet --line-regexp pending_restore <<<"$tables"; then
        pending=$(sql "SELECT name FROM genestack.pending_restore WHERE name = '$restore'")
      fi
    }

    case $action in
    check)
      read_state "$3"
      if [ -n "$ended" ] && [ -z "$pending" ]; then
        echo "Restore $3 finished at $ended UTC. Nothing to do."
        touch "$4"
      fi
      ;;
    swapped)
      read_state "$3"
      [ -z "$ended" ] || echo swapped
      ;;
    finish) sql "DROP TABLE IF EXISTS genestack.pending_restore" ;;
    *) exit 2 ;;
    esac
  restore_points.py: |
    """Saves and restores backups: all databases of the cloud, and the keys that decrypt their data. See docs/operate/backups.md.

    Usage: restore_points.py save FOLDER WHY            uploads what dump-databases.sh has written to FOLDER
           restore_points.py before FOLDER [RESTORE [SERVICE...]]    the same, before schema migrations or a restore
           restore_points.py follow FOLDER              uploads what follow-databases.sh writes to FOLDER, until it is stopped
           restore_points.py list
           restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, a time within a log, or `latest`
                                                                SERVICE: whose databases to restore, by default all
           restore_points.py reach SERVER...            fails unless memcached accepts a connection at each HOST:PORT
           restore_points.py finish FOLDER SERVER...    restores the fetched keys, and flushes memcached at each HOST:PORT
           restore_points.py flush SERVER...            only flushes them
    """

    import json
    import os
    import pathlib
    import sys

    import backup_fetch
    import backup_follow
    import backup_keys
    import backup_log
    import backup_manifest
    import backup_releases
    import backup_retention
    import backup_retry
    import backup_save
    import backup_store


    def save(folder: str, why: str) -> None:
        keep_points, keep_days = int(os.environ.get("KEEP_POINTS", "0")), int(os.environ.get("KEEP_DAYS", "0"))
        while True:
            try:
                point = backup_save.save(pathlib.Path(folder), why)
                break
            except backup_save.StoreFull:
                # Otherwise no backup would succeed until an older one has expired.
                if not (keep_points and backup_retention.make_room(keep_points)):
                    raise
        if point and keep_points:
            backup_retention.prune(keep_points, keep_days)


    def before(folder: str, restore: str = "", *services: str) -> None:
        work = pathlib.Path(folder)
        is_next = restore and restore not in (work / "restores").read_text().splitlines()
        # `genestack restore --undo` reads the services from the reason.
        scope = f" ({', '.join(services)})" if services else ""
        backup_save.save(work, f"{backup_manifest.BEFORE_RESTORE} of {restore}{scope}" if is_next else "before an update")
        backup_releases.write(work, backup_releases.until_restored() if is_next else backup_store.configuration()["releases"])


    def show() -> None:
        """Prints a line of JSON per backup, newest first."""
        for point, manifest in reversed(backup_manifest.read_all().items()):
            if isinstance(manifest, backup_manifest.Unreadable):
                print(json.dumps({"name": point, "unreadable": str(manifest)}))
                continue
            if not backup_manifest.is_own(manifest):
                print(json.dumps({"name": point, "unreadable": f"it belongs to the cloud {manifest['cloud']}"}))
                continue
            log = backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
            print(json.dumps({"name": point, **manifest, **({"until": backup_log.time_of(log[-1])} if log else {})}))


    def reach(*servers: str) -> None:
        for server in servers:
            backup_retry.memcached(server).close()


    def finish(folder: str, *servers: str) -> None:
        backup_keys.restore(json.loads(pathlib.Path(folder, "keys.json").read_text()))
        releases = backup_store.configuration()["releases"]
        if backup_releases.read() != releases:
            backup_releases.write(pathlib.Path(folder), releases)
        flush(*servers)


    def flush(*servers: str) -> None:
        for server in servers:
            with backup_retry.memcached(server) as connection:
                connection.sendall(b"flush_all\r\n")
                print(f"{server}: {connection.recv(64).decode().strip()}")


    def main(action: str, *arguments: str) -> None:
        actions = {
            "save": save,
            "before": before,
            "follow": backup_follow.follow,
            "list": show,
            "fetch": backup_fetch.fetch,
            "reach": reach,
            "finish": finish,
            "flush": flush,
        }
        try:
            actions[action](*arguments)
        except Exception as error:
            remedy = error.remedy if isinstance(error, backup_manifest.Unreadable) else backup_store.remedy_for(error)
            if not remedy:
                raise
            sys.exit(f"{error}\n  fix: {remedy}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
  review-restore.sh: |
    #!/bin/bash
    # Prints the findings that a restore would have, and changes nothing: it restores on a scratch server, which has a copy of the
    # current tables that the safeguards read.
    #
    #   review-restore.sh --host=NAME FOLDER [DATABASE...]      DATABASE: default is all
    set -euo pipefail
    source "${0%/*}/restore-common.sh"

    if [[ $1 != --host=* ]]; then
      # Under scratch-server.sh.
      folder=$1 socket=$2
      readarray -t chosen <"$folder/chosen"
      zstd --decompress --stdout "$folder/current.sql.zst" | mariadb "$socket" --user=root
      bash "${0%/*}/restore-databases.sh" "$socket" "$folder" review "${chosen[@]}" >/dev/null
      exec bash "${0%/*}/findings.sh" "$socket" last
    fi

    server=("$1" --user=root) folder=$2
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }

    dump() {
      echo "CREATE DATABASE \`$1\`; USE \`$1\`;"
      mariadb-dump "${server[@]}" --single-transaction --skip-add-locks --no-tablespaces "$@"
    }

    databases=$(sql "SELECT DISTINCT table_schema FROM information_schema.tables WHERE $backed_up OR table_schema = 'genestack'")
    while read -r name; do
      if [ "$name" = genestack ]; then
        dump genestack
      else
        readarray -t used < <(tables_of "$(safeguards_of "$name")")
        tables=$(tables_in "$name" "${used[@]}")
        # shellcheck disable=SC2086
        [ -z "$tables" ] || dump "$name" $tables
      fi
    done <<<"$databases" | zstd --quiet --force -o "$folder/current.sql.zst"

    for name in "${@:3}"; do echo "$name"; done >"$folder/chosen"
    bash "${0%/*}/scratch-server.sh" "$folder" "${0##*/}"
  safeguard-procedures.sql: |
    -- What the safeguards of the services share. apply-safeguards.sh creates it in each staging database, and sets @name to the name
    -- of the service's database and @live to the one with its current tables. Arguments other than `kind` are SQL. In them, the row
    -- of the backup is `restored`, and the current one `live`.
    SET SESSION group_concat_max_len = 16777216, sql_mode = 'STRICT_TRANS_TABLES';

    CREATE TEMPORARY TABLE findings (
      outcome ENUM('kept', 'frozen', 'revived', 'reopened', 'unverified') NOT NULL,
      kind VARCHAR(64) NOT NULL,
      id VARCHAR(255) NOT NULL,
      name TEXT,
      -- IDs of its project, user or other owners, separated by spaces. `genestack unfreeze` selects by them too.
      owners MEDIUMTEXT,
      -- The statement that unfreezes it.
      remedy MEDIUMTEXT,
      PRIMARY KEY (id, outcome, kind)
    ) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

    -- What an earlier restore has frozen.
    CREATE TEMPORARY TABLE earlier LIKE findings;
    INSERT IGNORE earlier SELECT outcome, kind, id, name, owners, remedy FROM genestack.findings
    WHERE db = @name AND outcome = 'frozen' AND restore IN (SELECT name FROM genestack.restores);

    DELIMITER //

    -- Columns of a table in the backup, but only those that the current release has too.
    CREATE PROCEDURE common_columns(tab TEXT, OUT list TEXT)
    BEGIN
      SELECT GROUP_CONCAT('`', column_name, '`') INTO list FROM information_schema.columns
      WHERE table_schema = DATABASE() AND table_name = tab
        AND column_name IN (SELECT column_name FROM information_schema.columns WHERE table_schema = @live AND table_name = tab);
    END //

    -- The condition that no current row has the same values in these columns.
    CREATE PROCEDURE absence(tab TEXT, matching TEXT, OUT test TEXT)
    SET test = CONCAT('NOT EXISTS (SELECT * FROM `', @live, '`.`', tab, '` AS live WHERE ',
      REPLACE(REGEXP_REPLACE(matching, '\\w+', 'live.\\0 <=> restored.\\0'), ',', ' AND'), ')') //

    -- Gives rows the current values of some columns. They are listed as kept, unless `kind` is NULL.
    CREATE PROCEDURE keep(kind TEXT, tab TEXT, id TEXT, name TEXT, kept TEXT)
    BEGIN
      DECLARE pairs TEXT DEFAULT CONCAT('`', tab, '` AS restored JOIN `', @live, '`.`', tab, '` AS live USING (', id, ')');
      DECLARE differ TEXT DEFAULT CONCAT(' WHERE ',
        REPLACE(REGEXP_REPLACE(kept, '\\w+', 'NOT BINARY restored.\\0 <=> BINARY live.\\0'), ',', ' OR'));
      IF kind IS NOT NULL THEN
        EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings (outcome, kind, id, name) SELECT "kept", ', QUOTE(kind), ', restored.', id,
          ', ', name, ' FROM ', pairs, differ);
      END IF;
      EXECUTE IMMEDIATE CONCAT('UPDATE ', pairs, ' SET ', REGEXP_REPLACE(kept, '\\w+', 'restored.\\0 = live.\\0'), differ);
    END //

    -- Adds current rows. Those that the backup has, and those whose parent it lacks, are skipped.
    CREATE PROCEDURE copy(tab TEXT, selected TEXT)
    BEGIN
      DECLARE list TEXT;
      CALL common_columns(tab, list);
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE `', tab, '` (', list, ') SELECT ', list, ' FROM `', @live, '`.`', tab, '` AS live WHERE ',
        selected);
    END //

    -- Replaces the rows that meet a condition with the current ones that meet it.
    CREATE PROCEDURE mirror(tab TEXT, selected TEXT)
    BEGIN
      EXECUTE IMMEDIATE CONCAT('DELETE FROM `', tab, '` WHERE ', selected);
      CALL copy(tab, selected);
    END //

    -- Lists rows that no current row matches, and leaves them as they are.
    CREATE PROCEDURE report(outcome TEXT, kind TEXT, tab TEXT, matching TEXT, id TEXT, name TEXT, selected TEXT)
    BEGIN
      DECLARE absent TEXT;
      CALL absence(tab, matching, absent);
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings (outcome, kind, id, name) SELECT ', QUOTE(outcome), ', ', QUOTE(kind), ', ', id,
        ', ', name, ' FROM `', tab, '` AS restored WHERE ', absent, ' AND ', selected);
    END //

    -- Freezes rows that grant access and that no current row matches: they are removed, and unfreezing inserts them.
    CREATE PROCEDURE withhold(kind TEXT, tab TEXT, matching TEXT, name TEXT, owners TEXT, selected TEXT)
    BEGIN
      DECLARE list, absent, source TEXT;
      CALL common_columns(tab, list);
      CALL absence(tab, matching, absent);
      SET source = CONCAT(' FROM `', tab, '` AS restored WHERE ', absent, ' AND ', selected);
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT "frozen", ', QUOTE(kind), ', CONCAT_WS(":", ', matching, '), ', name,
        ', CONCAT_WS(" ", ', owners, '), CONCAT(', QUOTE(CONCAT('INSERT IGNORE ', @name, '.`', tab, '` (', list, ') VALUES (')),
        ', CONCAT_WS(",", ', REGEXP_REPLACE(list, '`\\w+`', 'QUOTE(\\0)'), '), ")")', source);
      EXECUTE IMMEDIATE CONCAT('DELETE restored', source);
    END //

    -- Freezes rows that have no current row, by assignments such as "a = 1, b = 2". Rows that an earlier restore has frozen have
    -- one, but are no more verified than they were then.
    CREATE PROCEDURE freeze(kind TEXT, tab TEXT, id TEXT, name TEXT, owners TEXT, assignments TEXT, selected TEXT)
    BEGIN
      DECLARE frozen TEXT DEFAULT REPLACE(REPLACE(assignments, ' = ', ' <=> '), ', ', ' AND ');
      DECLARE before_freezing TEXT DEFAULT REGEXP_REPLACE(assignments, '(\\w+) = [^,]+', '", "\\1 = ", QUOTE(\\1), "');
      DECLARE absent TEXT DEFAULT CONCAT(id, ' NOT IN (SELECT ', id, ' FROM `', @live, '`.`', tab, '` WHERE ', id, ' IS NOT NULL)');
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT earlier.* FROM (SELECT ', id, ' AS id FROM `', @live, '`.`', tab, '` WHERE ',
        frozen, ' AND ', id, ' IN (SELECT ', id, ' FROM `', tab, '`)) AS still JOIN earlier USING (id) WHERE kind = ', QUOTE(kind));
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT "frozen", ', QUOTE(kind), ', ', id, ', ', name,
        ', CONCAT_WS(" ", ', owners, '), CONCAT("UPDATE ', @name, '.`', tab, '` SET ', before_freezing, ' WHERE ', id, ' = ", QUOTE(', id,
        '), ', QUOTE(CONCAT(' AND ', frozen)), ') FROM `', tab, '` AS restored WHERE ', absent, ' AND NOT (', frozen, ') AND ', selected);
      EXECUTE IMMEDIATE CONCAT('UPDATE `', tab, '` SET ', assignments, ' WHERE ', id,
        ' IN (SELECT findings.id FROM findings WHERE outcome = "frozen" AND kind = ', QUOTE(kind), ')');
    END //

    DELIMITER ;
  schema-versions.sh: |
    #!/bin/bash
    # Prints each database with tables, a tab, and a checksum of its Alembic revisions, columns, indexes and constraints. The revisions
    # alone would miss a migration that was killed, because MariaDB commits each schema change at once.
    #
    #   schema-versions.sh OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    server=("$@")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }

    # Found by their column, because some services rename the table alembic_version or have several.
    revisions=$(sql "SELECT CONCAT('UNION ALL SELECT ''', table_schema, ''', CRC32(version_num) FROM \`', table_schema, '\`.\`', table_name, '\`')
      FROM information_schema.columns WHERE $backed_up AND column_name = 'version_num'")
    sql "SELECT table_schema, SUM(checksum) FROM (
        SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, column_name, column_type, is_nullable, column_default)) AS checksum
          FROM information_schema.columns WHERE $backed_up
        UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, index_name, seq_in_index, column_name, non_unique))
          FROM information_schema.statistics WHERE $backed_up
        UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, constraint_name, column_name))
          FROM information_schema.key_column_usage WHERE $backed_up
        $revisions
      ) AS parts GROUP BY table_schema ORDER BY table_schema"
  scratch-server.sh: |
    #!/bin/bash
    # Runs another script of this folder against an empty MariaDB server without networking, and deletes the server afterwards.
    #
    #   scratch-server.sh FOLDER SCRIPT      runs SCRIPT FOLDER --socket=PATH; root has no password
    set -euo pipefail
    folder=$1 script=$2
    home=$(mktemp --directory "$folder/server-XXXXXX")
    socket=--socket=$home/socket
    # It is the password for the cloud's server.
    unset MYSQL_PWD

    mariadb-install-db --no-defaults --datadir="$home/data" --auth-root-authentication-method=normal --skip-test-db >/dev/null
    # Nothing has to survive a crash.
    mariadbd --no-defaults "$socket" --datadir="$home/data" --pid-file="$home/pid" --skip-networking \
      --innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite --max-allowed-packet=1G 2>"$home/log" &
    server=$!
    trap 'kill "$server"; wait "$server" || true; rm --recursive "$home"' EXIT
    until mariadb-admin "$socket" --user=root ping >/dev/null 2>&1; do
      kill -0 "$server" || { cat "$home/log"; exit 1; }
      sleep 1
    done
    bash "${0%/*}/$script" "$folder" "$socket"
  skyline-safeguard.sql: |
    -- Tables: revoked_token

    -- Sessions that were logged out since.
    CALL copy('revoked_token', 'uuid NOT IN (SELECT uuid FROM revoked_token)');
  wait-for-database.sh: |
    #!/bin/bash
    # Waits until MariaDB accepts a connection. Where NetworkPolicies are enforced, a new pod's connections are refused until the
    # network plugin has learned its address. Prints nothing on success, because the CLI parses the logs of these pods.
    #
    #   wait-for-database.sh OPTION...      OPTION: of the MariaDB client; CONNECT_DEADLINE_SECONDS defaults to 120
    set -euo pipefail
    deadline=${CONNECT_DEADLINE_SECONDS:-120}
    # Unreachable or unknown host, connection closed by the proxy (also during the TLS handshake), too many connections, Galera node
    # not ready, shutdown in progress. https://mariadb.com/kb/en/mariadb-error-code-reference/
    transient='ERROR (2002|2003|2005|2006|2013|2026|1040|1047|1053)\b'

    address=localhost
    for option in "$@"; do
      [[ $option != --host=* ]] || address=${option#--host=}:3306
    done

    until error=$(mariadb "$@" --connect-timeout=5 -e "SELECT 1" 2>&1 >/dev/null </dev/null); do
      if [[ ! $error =~ $transient ]]; then
        echo "Cannot log in to MariaDB at $address: $error" >&2
        exit 1
      fi
      if ((SECONDS >= deadline)); then
        echo "Cannot connect to MariaDB at $address after $deadline s: $error" >&2
        echo "  fix: check that the database pods are ready and that no NetworkPolicy blocks the connection" >&2
        exit 1
      fi
      sleep 1
    done
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-direct-restore-programs-bb1ecb263944
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-drill-programs-ff1bca1f98b4
apiVersion: v1
data:
  advance-counters.sh: |
    #!/bin/bash
    # Raises the AUTO_INCREMENT counters of the staging databases above every id that was issued before the restore. Ids outlive
    # their rows: Nova derives libvirt's domain names from them.
    #
    #   advance-counters.sh SUFFIX OPTION...      SUFFIX: of their names; OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    suffix=$1 server=("${@:2}")
    sql() { mariadb "${server[@]}" --batch --skip-column-names; }
    # For rows that the services insert until the tables are swapped.
    headroom=1000
    # For rows since the backup, where the table that had them is lost: it is missing, or new and so behind the backup.
    margin=1000000

    # Columns without room for a margin get none.
    statements=$(sql <<<"SELECT CONCAT('ALTER TABLE \`', restored.table_schema, '\`.\`', restored.table_name, '\` AUTO_INCREMENT = ',
        GREATEST(restored.auto_increment, IFNULL(live.auto_increment, 0)) + CASE
          WHEN id.data_type NOT IN ('int', 'bigint') THEN 0
          WHEN id.data_type = 'int' AND restored.auto_increment > 2000000000 THEN 0
          WHEN live.auto_increment >= restored.auto_increment THEN $headroom
          ELSE $margin
        END, ';')
      FROM information_schema.tables restored
      JOIN information_schema.columns id USING (table_schema, table_name)
      LEFT JOIN information_schema.tables live
        ON CONCAT(live.table_schema, '$suffix') = restored.table_schema AND live.table_name = restored.table_name
      WHERE restored.table_schema REGEXP '$suffix$' AND id.extra LIKE '%auto_increment%'")
    sql <<<"$statements"
  apply-safeguards.sh: |
    #!/bin/bash
    # Runs a service's SQL in the staging database with its backup, and adds what it has kept or frozen to genestack.findings.
    #
    #   apply-safeguards.sh DATABASE STAGING RESTORE OPTION...      OPTION: of MariaDB's clients, to reach the server
    #
    # DATABASE-prepare.sql lets the backup take effect. In DATABASE-safeguard.sql, current facts that protect data or access win over
    # the backup, and rows without a current row are frozen; AS_IS=true skips it. Both read the current tables as DATABASE.TABLE.
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    name=$1 staging=$2 restore=$3 server=("${@:4}")
    sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }

    script=$(safeguards_of "$name")
    [ -n "$script" ] || exit 0
    readarray -t tables < <(tables_of "$script")
    record="INSERT genestack.findings (restore, db, outcome, kind, id, name, owners, remedy) SELECT '$restore', '$name'"

    # The backup was taken during the service's first migration.
    found=$(tables_in "$staging" "${tables[@]}")
    if [ "$(wc --words <<<"$found")" != ${#tables[@]} ]; then
      sql "$record, 'unverified', 'database', '$name', 'incomplete in the backup', NULL, NULL"
      exit
    fi

    # If one current table is lost, all are read as empty ones: the others alone would give wrong answers.
    live=$name
    # shellcheck disable=SC2016
    if ! error=$(sql "$(printf 'DO (SELECT 1 FROM `'"$name"'`.`%s` LIMIT 1);' "${tables[@]}")" 2>&1); then
      # Missing or corrupt. https://mariadb.com/kb/en/mariadb-error-code-reference/
      [[ $error =~ ERROR\ (1033|1034|1049|1146|1712|1812|1814|1877|1932)\  ]] || { echo "$error" >&2 && exit 1; }
      live=$name@oldempty
      sql "CREATE DATABASE \`$live\`"
      for table in "${tables[@]}"; do sql "CREATE TABLE \`$live\`.\`$table\` LIKE \`$staging\`.\`$table\`"; done
    fi

    mariadb "${server[@]}" --default-character-set=utf8mb4 "$staging" <<SQL
    SET @name = '$name', @live = '$live';
    $(<"${0%/*}/safeguard-procedures.sql")
    ${script// $name./ \`$live\`.}

    DELETE FROM findings WHERE @live <> @name AND outcome = 'revived';
    INSERT findings (outcome, kind, id, name) SELECT 'unverified', 'database', @name, 'its current tables are lost' FROM DUAL WHERE @live <> @name;
    $record, findings.* FROM findings;
    SQL
    [ "$live" = "$name" ] || sql "DROP DATABASE \`$live\`"
  backup_crypto.py: |
    """Encrypts the files of a backup with GnuPG, and authenticates its manifest and log. All keys derive from BACKUP_KEY.

    GnuPG rather than age, because the published OpenStack images have it. Format 1 used OpenSSL, and BACKUP_KEY itself for both.
    """

    import functools
    import hashlib
    import hmac
    import os
    import pathlib
    import shutil
    import subprocess
    import sys
    import tempfile
    from typing import BinaryIO

    from backup_store import CHUNK

    # How files of `openssl enc` begin.
    OPENSSL_MAGIC = b"Salted__"
    NO_GPG = "the image of the backup pods has no gpg\n  fix: rebuild it with `genestack images push`, or add gpg to it"


    @functools.cache
    def derived_key(purpose: str) -> bytes:
        """scrypt makes each guess at a weak key expensive."""
        return hashlib.scrypt(os.environb[b"BACKUP_KEY"], salt=f"genestack {purpose}".encode(), n=2**14, r=8, p=1, dklen=32)


    def warnings() -> list[str]:
        """What weakens new backups. Refusing them would be worse: every update waits for one."""
        short = "the encryption key has fewer than 32 characters\n  fix: replace it, and keep the old one for older backups"
        return [
            *([short] if len(os.environb[b"BACKUP_KEY"]) < 32 else []),
            *([] if shutil.which("gpg") else [f"encrypting with OpenSSL, because {NO_GPG}"]),
        ]


    def encrypt(source: pathlib.Path, result: pathlib.Path) -> None:
        """Deletes the source."""
        if shutil.which("gpg"):
            # The passphrase is stretched already, and a day's log has thousands of parts. The dump is compressed already.
            gpg(source, result, "--symmetric", "--cipher-algo=AES256", "--s2k-count=65536", "--compress-algo=none")
        else:
            openssl(source, result, "-e")
        source.unlink()


    def is_openssl(source: pathlib.Path) -> bool:
        with source.open("rb") as file:
            return file.read(len(OPENSSL_MAGIC)) == OPENSSL_MAGIC


    def can_decrypt(source: pathlib.Path) -> bool:
        return is_openssl(source) or shutil.which("gpg") is not None


    def decrypt(source: pathlib.Path, result: pathlib.Path) -> None:
        """Deletes the source, which the caller must have authenticated."""
        if not can_decrypt(source):
            sys.exit(f"cannot decrypt the backup, because {NO_GPG}")
        if is_openssl(source):
            openssl(source, result, "-d")
        else:
            gpg(source, result, "--decrypt")
        source.unlink()


    def gpg(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
        with tempfile.TemporaryDirectory() as home:
            stateless = [f"--homedir={home}", "--no-keyring", "--no-autostart", "--no-symkey-cache", "--no-random-seed-file"]
            command = ["gpg", "--batch", "--yes", "--quiet", *stateless, "--pinentry-mode=loopback", "--passphrase-fd=0"]
            passphrase = derived_key("encryption").hex().encode()
            subprocess.run([*command, "--output", result, *options, source], input=passphrase, check=True)


    def openssl(source: pathlib.Path, result: pathlib.Path, direction: str) -> None:
        command = ["openssl", "enc", direction, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
        subprocess.run([*command, "-in", source, "-out", result], check=True)


    def digest(source: BinaryIO) -> str:
        found = hashlib.sha256()
        while chunk := source.read(CHUNK):
            found.update(chunk)
        return found.hexdigest()


    def file_digest(path: pathlib.Path) -> str:
        with path.open("rb") as file:
            return digest(file)


    def seal(text: str, version: int = 2) -> str:
        key = os.environb[b"BACKUP_KEY"] if version == 1 else derived_key("authentication")
        return hmac.new(key, text.encode(), "sha256").hexdigest()


    def key_id(version: int = 2) -> str:
        return seal("key", version)[:12]
  backup_fetch.py: |
    """Selects a backup, and downloads, verifies and decrypts it for restore-databases.sh."""

    import bisect
    import json
    import pathlib
    import sys

    import backup_keys
    import backup_log
    import backup_manifest
    from backup_crypto import decrypt, file_digest
    from backup_keys import Data
    from backup_manifest import Damaged, Unreadable
    from backup_store import backups, configuration, download

    Manifests = dict[str, dict | Unreadable]
    # A backup, and the parts of its log to replay.
    Choice = tuple[str, list[str]]


    def fetch(asked: str, folder: str, *services: str) -> None:
        work = pathlib.Path(folder)
        point, log = choose(asked)
        manifest = backup_manifest.read(point)
        check_use(point, manifest, services)
        for name, expected in manifest["files"].items():
            download(backups(), f"{point}/{name}", work / name)
            if file_digest(work / name) != expected:
                raise Damaged(point, name)
            decrypt(work / name, (work / name).with_suffix(""))
        secrets = json.loads((work / "keys.json").read_text())
        if log:
            backup_log.fetch_parts(point, log, work)
            (work / "log-end").write_text(asked)
            secrets = with_logged_keys(secrets, backup_log.fetch_keys(point, work), asked)
        if services:
            prefixes = tuple(f"{service}-" for service in services)
            secrets = {name: data for name, data in secrets.items() if name.startswith(prefixes)}
        (work / "keys.json").write_text(json.dumps(secrets))
        print(f"{point}: verified{f', with its log until {min(asked, backup_log.time_of(log[-1]))}' if log else ''}")


    def choose(asked: str) -> Choice:
        manifests = backup_manifest.read_all()
        if asked in manifests:
            return asked, []
        # A backup taken before a restore holds the data that somebody wanted to replace.
        logs = {
            point: backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
            for point, manifest in manifests.items()
            if backup_manifest.is_own(manifest) and not manifest["why"].startswith(backup_manifest.BEFORE_RESTORE)
        }
        if asked == "latest":
            return choose_latest(manifests, logs)
        for point, log in reversed(logs.items()):
            times = [backup_log.time_of(part) for part in log]
            if log and point <= asked <= times[-1]:
                # The replay stops within the last part.
                return point, log[: bisect.bisect_left(times, asked) + 1]
        known = ", ".join(point for point, manifest in manifests.items() if backup_manifest.is_own(manifest))
        sys.exit(f"backup {asked} does not exist\n  fix: choose one of {known or 'the backups, but there are none'}")


    def choose_latest(manifests: Manifests, logs: dict[str, list[str]]) -> Choice:
        if not logs:
            # Most likely the key or the domain is wrong, which the checks of that backup report.
            others = [point for point, manifest in manifests.items() if not backup_manifest.is_own(manifest)]
            if others:
                return others[-1], []
            sys.exit("there is no backup yet\n  fix: genestack backup")
        end, point = max((backup_log.time_of(log[-1]) if log else point, point) for point, log in logs.items())
        for name, manifest in manifests.items():
            # Falling back silently would lose more data than the user expects.
            if name > end and isinstance(manifest, Damaged):
                sys.exit(f"{manifest}\n  fix: restore {end}, the latest readable state, or take a new backup")
        return point, logs[point]


    def with_logged_keys(dumped: dict[str, Data], logged: list[tuple[str, dict[str, Data]]], asked: str) -> dict[str, Data]:
        """Prefers the keys of the requested moment. Later ones are added, because a change is noticed some seconds late."""
        secrets = dict(dumped)
        for time, changed in logged:
            for name, data in changed.items():
                known = secrets.get(name, {})
                secrets[name] = backup_keys.merge(name, data, known) if time <= asked else backup_keys.merge(name, known, data)
        return secrets


    def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
        """Refuses data that this cloud cannot use."""
        cloud, today = configuration()["cloud"], configuration()["releases"]
        if manifest["cloud"] != cloud:
            remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, to restore that cloud here"
            sys.exit(f"backup {point} belongs to the cloud {manifest['cloud']}, not to {cloud}\n  fix: {remedy}")
        missing = [service for service in services if service not in manifest["databases"]]
        if missing:
            sys.exit(f"backup {point} has no database for {', '.join(missing)}\n  fix: choose a newer one")
        newer = [
            f"genestack:{service}.release to {then}"
            for service, then in manifest["releases"].items()
            if service in today and (not services or service in services) and then > today[service]
        ]
        if newer:
            sys.exit(f"backup {point} has database schemas of newer releases\n  fix: set {', '.join(newer)}")
  backup_follow.py: |
    """Uploads the dumps and log parts that follow-databases.sh writes.

    Nothing is discarded after a failure, and the progress is kept on disk, so the log survives an outage of the store and a restart of
    this container. A log continues until the dump of the next one is in the store.
    """

    import concurrent.futures
    import contextlib
    import os
    import pathlib
    import shutil
    import sys
    import time
    from collections.abc import Iterator

    import backup_keys
    import backup_log
    import backup_manifest
    import backup_save
    import backup_store

    INTERVAL_SECONDS = 10
    # In the folder of a dump: the name of its backup, once that is in the store.
    POINT = "point"


    @contextlib.contextmanager
    def retried_later(action: str) -> Iterator[None]:
        try:
            yield
        except Exception as error:  # noqa: BLE001 - a restart would not help, and readiness reports the failure
            print(f"Cannot {action}, will retry: {error}", file=sys.stderr, flush=True)


    def upload_dump(copy: pathlib.Path) -> None:
        with retried_later("upload the dump"):
            point = backup_save.save(copy, backup_manifest.FOLLOWED)
            (copy / f"{POINT}.partial").write_text(point)
            (copy / f"{POINT}.partial").replace(copy / POINT)
            (copy / "databases.sql.zst.enc").unlink()


    class Follower:
        def __init__(self, folder: pathlib.Path) -> None:
            self.folder = folder
            # A dump takes minutes to upload, and the current log must not wait for it.
            self.uploader = concurrent.futures.ThreadPoolExecutor(1)
            self.upload: concurrent.futures.Future | None = None
            self.logged_keys: dict[str, dict[str, backup_keys.Data]] = {}

        def step(self) -> None:
            is_idle = self.upload is None or self.upload.done()
            copies = sorted(self.folder.glob("*Z"))
            stored = [copy for copy in copies if (copy / POINT).exists()]
            if is_idle and copies and copies[-1] not in stored:
                self.upload = self.uploader.submit(upload_dump, copies[-1])
            for copy in stored:
                self.upload_log(copy)
            if is_idle:
                # Deleting its folder ends a log in follow-databases.sh.
                for copy in set(copies) - {*copies[-1:], *stored[-1:]}:
                    shutil.rmtree(copy)

        def upload_log(self, copy: pathlib.Path) -> None:
            point = (copy / POINT).read_text()
            read_at = (copy / "read").stat().st_mtime
            try:
                secrets = backup_keys.read_secrets()
                if secrets != self.logged_keys.get(point):
                    backup_log.upload_keys(point, secrets, copy)
                    self.logged_keys[point] = secrets
            finally:
                # Keys rarely change, so the parts are worth saving while the Kubernetes API is down.
                backup_log.upload_parts(point, copy)
            # The readiness probe checks the age of this file.
            saved = self.folder / "saved"
            if read_at > saved.stat().st_mtime:
                os.utime(saved, (read_at, read_at))


    def follow(folder: str) -> None:
        # boto3 cannot create clients in several threads at once.
        backup_store.backups()
        backup_store.logs()
        follower = Follower(pathlib.Path(folder))
        while True:
            with retried_later("upload the log"):
                follower.step()
            time.sleep(INTERVAL_SECONDS)
  backup_keys.py: |
    """Reads and restores the Secrets with the keys that decrypt data in the databases."""

    import base64
    import re
    import sys
    import time
    import urllib.error

    import keys
    from backup_store import configuration

    # The data of a Secret, base64-encoded as in the Kubernetes API.
    Data = dict[str, str]

    TOKEN_KEYS = "keystone-fernet-keys"
    KEK_LINE = re.compile(r"^kek\s*[=:]\s*(\S+)", re.MULTILINE)


    def read_secrets() -> dict[str, Data]:
        return {name: data for name in configuration()["keys"] if (data := read_secret(name).get("data"))}


    def origin() -> str | None:
        """The UID of one of the Secrets. It differs between clusters that run the same cloud."""
        uids = (read_secret(name).get("metadata", {}).get("uid") for name in configuration()["keys"])
        return next(filter(None, uids), None)


    def read_secret(name: str) -> dict:
        """Empty if the Secret does not exist."""
        try:
            return keys.call(name)
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
            return {}


    def merge(name: str, restored: Data, other: Data) -> Data:
        """Keys that decrypt the restored data, and also data written with `other` where a service accepts several keys."""
        if not restored or not other:
            return restored or other
        if name == "keystone-credential-keys":
            return merge_repositories(restored, other)
        merged = {**other, **restored}
        if name == "barbican-kek" and "kek.conf" in restored and "kek.conf" in other:
            merged["kek.conf"] = merge_keks(restored["kek.conf"], other["kek.conf"])
        return merged


    def merge_repositories(restored: Data, other: Data) -> Data:
        """Keeps the staged and primary keys of `other`. Rotations re-encrypt all credentials and drop the surplus."""
        missing = [restored[number] for number in sorted(restored, key=int) if restored[number] not in other.values()]
        if not missing:
            return other
        staged, *active = (other[number] for number in sorted(other, key=int))
        return {str(number): key for number, key in enumerate([staged, *missing, *active])}


    def merge_keks(restored: str, other: str) -> str:
        """The restored keys come last: Barbican 2025.1 tries every `kek` line, but 2024.1 reads only the last."""
        text, other_text = (base64.b64decode(value).decode() for value in (restored, other))
        first = KEK_LINE.search(text)
        if not first:
            return restored
        added = "".join(f"kek = {kek}\n" for kek in KEK_LINE.findall(other_text) if kek not in KEK_LINE.findall(text))
        return base64.b64encode(f"{text[: first.start()]}{added}{text[first.start() :]}".encode()).decode()


    def restore(secrets: dict[str, Data]) -> None:
        for name in configuration()["keys"]:
            if name not in secrets:
                continue
            found, _ = wait_for_secret(name)
            current = found.get("data") or {}
            # No database holds tokens, and those in use need the current keys.
            if name == TOKEN_KEYS and current:
                continue
            merged = merge(name, secrets[name], current)
            if merged != current:
                keys.call(name, keys.patch_of(found, {key: base64.b64decode(value) for key, value in merged.items()}))
            print(f"{name}: restored the keys from the backup")


    def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
        """In a new cluster, the Secrets are created while the restore runs."""
        for _ in range(300):
            try:
                return keys.read(name)
            except urllib.error.HTTPError as error:
                if error.code != 404:
                    raise
            time.sleep(1)
        sys.exit(f"Secret {name} does not exist\n  fix: kubectl create secret generic {name} -n openstack, and restore again")
  backup_log.py: |
    """Stores the log of a backup: the changes to the databases and keys since its dump.

        POINT/NUMBER-TIME-SEAL              a part of the binary log, which is complete up to TIME
        keys-POINT/TIME-MICROSECONDS-SEAL   all keys, when a change was noticed at TIME
    """

    import json
    import pathlib
    import shutil
    import time

    from backup_crypto import decrypt, encrypt, file_digest, seal
    from backup_keys import Data
    from backup_manifest import TIME, Damaged
    from backup_store import download, logs


    def seal_of(name: str, encrypted: pathlib.Path, version: int = 2) -> str:
        return seal(f"{name} {file_digest(encrypted)}", version)[:32]


    def upload(name: str, encrypted: pathlib.Path) -> None:
        logs().write(f"{name}-{seal_of(name, encrypted)}", encrypted)
        encrypted.unlink()


    def upload_parts(point: str, folder: pathlib.Path) -> None:
        """A part stays on disk encrypted until it is uploaded, so a retry writes the same object."""
        for part in sorted(folder.glob("[0-9]*.sql.zst")):
            encrypt(part, folder / part.name.replace(".sql.zst", ".enc"))
        for encrypted in sorted(folder.glob("[0-9]*.enc")):
            upload(f"{point}/{encrypted.stem}", encrypted)


    def upload_keys(point: str, secrets: dict[str, Data], work: pathlib.Path) -> None:
        plain, encrypted = work / "new-keys", work / "new-keys.enc"
        plain.write_text(json.dumps(secrets))
        encrypt(plain, encrypted)
        # Changes within one second must sort by time too.
        seconds, microseconds = divmod(time.time_ns() // 1000, 1_000_000)
        upload(f"keys-{point}/{time.strftime(TIME, time.gmtime(seconds))}-{microseconds:06}", encrypted)


    def parts(point: str) -> list[str]:
        return sorted(logs().files(point))


    def time_of(part: str) -> str:
        return part.split("-")[1]


    def fetch_file(point: str, file: str, description: str, work: pathlib.Path) -> pathlib.Path:
        encrypted, plain = work / "part.enc", work / "part"
        download(logs(), file, encrypted)
        name, _, written = file.rpartition("-")
        if all(seal_of(name, encrypted, version) != written for version in (2, 1)):
            raise Damaged(point, description)
        decrypt(encrypted, plain)
        return plain


    def fetch_parts(point: str, files: list[str], work: pathlib.Path) -> None:
        """Into one file: zstd reads concatenated frames."""
        with (work / "log.sql.zst").open("wb") as result:
            for number, file in enumerate(files, 1):
                description = f"part {number} of its log"
                if not file.startswith(f"{point}/{number:06}-"):
                    raise Damaged(point, description)
                with fetch_file(point, file, description, work).open("rb") as part:
                    shutil.copyfileobj(part, result)


    def fetch_keys(point: str, work: pathlib.Path) -> list[tuple[str, dict[str, Data]]]:
        """Each time with the keys of that time, oldest first."""
        return [
            (file.split("/")[1].split("-")[0], json.loads(fetch_file(point, file, "a key in its log", work).read_text()))
            for file in sorted(logs().files(f"keys-{point}"))
        ]


    def delete(point: str) -> None:
        logs().delete_folder(point)
        logs().delete_folder(f"keys-{point}")
  backup_manifest.py: |
    """Reads and writes point.json, which describes a backup. It is written last: a folder without it is an unfinished backup."""

    import hmac
    import json
    import pathlib

    from backup_crypto import key_id, seal
    from backup_store import backups, configuration

    MANIFEST = "point.json"
    # The format of a backup's name.
    TIME = "%Y%m%dT%H%M%SZ"
    # Reasons for a backup. Stored manifests hold these texts.
    FOLLOWED = "to begin the log"
    BEFORE_RESTORE = "before the restore"


    class Unreadable(Exception):
        remedy: str


    class Damaged(Unreadable):
        def __init__(self, point: str, file: str) -> None:
            super().__init__(f"backup {point} is damaged: {file} failed verification")
            self.remedy = "choose another one"


    class OtherKey(Unreadable):
        def __init__(self, point: str) -> None:
            super().__init__(f"backup {point} was encrypted with another key")
            self.remedy = f"put its original key in the Secret {configuration()['keySecret']}"


    def seal_of(manifest: dict) -> str:
        return seal(json.dumps(manifest, sort_keys=True), format_of(manifest))


    def format_of(manifest: dict) -> int:
        return manifest.get("format", 1)


    def write(point: str, manifest: dict, work: pathlib.Path) -> None:
        keyed = {**manifest, "format": 2, "name": point, "key": key_id()}
        (work / MANIFEST).write_text(json.dumps({**keyed, "seal": seal_of(keyed)}))
        backups().write(f"{point}/{MANIFEST}", work / MANIFEST)


    def read(point: str) -> dict:
        with backups().open(f"{point}/{MANIFEST}") as file:
            content = file.read()
        try:
            manifest = json.loads(content)
            written, key = manifest.pop("seal"), manifest["key"]
            is_authentic = hmac.compare_digest(written, seal_of(manifest))
        except (ValueError, KeyError, TypeError, AttributeError):
            raise Damaged(point, MANIFEST) from None
        if key != key_id(format_of(manifest)):
            raise OtherKey(point)
        # Under a later name, an old backup would pass for the latest. Format 1 does not record the name.
        if not is_authentic or manifest.get("name", point) != point:
            raise Damaged(point, MANIFEST)
        return manifest


    def finished() -> list[str]:
        """The names of all backups in the store, oldest first."""
        return sorted(file.split("/")[0] for file in backups().files() if file.endswith(f"/{MANIFEST}"))


    def read_all() -> dict[str, dict | Unreadable]:
        """By name, oldest first."""
        manifests: dict[str, dict | Unreadable] = {}
        for point in finished():
            try:
                manifests[point] = read(point)
            except Unreadable as error:
                manifests[point] = error
        return manifests


    def is_own(manifest: dict | Unreadable) -> bool:
        """Clouds that share a bucket differ in their domain or their key."""
        return isinstance(manifest, dict) and manifest["cloud"] == configuration()["cloud"]
  backup_releases.py: |
    """Records the release of each service's schema. During an update, the configuration is ahead of the databases.

    Every cloud writes a record of its own, because clouds may share a bucket. A cloud that is alone reads the common record, which
    earlier versions of this program also keep current, for example after a rollback to one of them.
    """

    import json
    import pathlib

    from backup_crypto import seal
    from backup_store import backups, configuration

    FOLDER = "tables"
    COMMON = f"{FOLDER}/releases.json"


    def own_record() -> str:
        return f"{FOLDER}/releases-{seal('cloud ' + configuration()['cloud'])[:12]}.json"


    def read() -> dict[str, str]:
        records = {file for file in backups().files(FOLDER) if file.endswith(".json")}
        is_shared = bool(records - {COMMON, own_record()})
        record = own_record() if is_shared and own_record() in records else COMMON
        if record not in records:
            return configuration()["releases"]
        with backups().open(record) as file:
            return json.load(file)


    def until_restored() -> dict[str, str]:
        """A rollback's older releases apply only once their tables have been swapped in."""
        recorded = read()
        return {service: max(release, recorded.get(service, "")) for service, release in configuration()["releases"].items()}


    def write(work: pathlib.Path, releases: dict[str, str]) -> None:
        file = work / "releases.json"
        file.write_text(json.dumps(releases))
        for record in (own_record(), COMMON):
            backups().write(record, file)
  backup_retention.py: |
    """Deletes the expired backups of this cloud, and what interrupted backups left behind a day or more ago."""

    import calendar
    import re
    import sys
    import time

    import backup_log
    import backup_manifest
    from backup_store import FULL_REMEDY, backups, remedy_for

    # A full volume keeps this many of the newest backups.
    FEWEST = 3


    def prune(keep_points: int, keep_days: int) -> None:
        """A failure is only a warning, because the credentials may not be allowed to delete."""
        try:
            for point in expired(keep_points, keep_days):
                delete(point)
        except Exception as error:
            if not remedy_for(error):
                raise
            remedy = "allow the credentials to delete objects, or expire backups with a lifecycle rule of the bucket"
            print(f"Warning: cannot delete expired backups: {error}\n  fix: {remedy}", file=sys.stderr)


    def make_room(keep_points: int) -> bool:
        """Deletes the oldest backup of a full volume, even before it expires. False if no more may go."""
        candidates = expired(min(keep_points, FEWEST), 0)
        if candidates:
            print(f"Warning: the backup volume is full\n  fix: {FULL_REMEDY}", file=sys.stderr)
            delete(min(candidates))
        return bool(candidates)


    def delete(point: str) -> None:
        # The manifest goes first, so that an interruption leaves an unfinished backup rather than a damaged one.
        backups().delete(f"{point}/{backup_manifest.MANIFEST}")
        backup_log.delete(point)
        backups().delete_folder(point)
        print(f"{point}: deleted")


    def expired(keep_points: int, keep_days: int) -> list[str]:
        folders = {file.split("/")[0] for file in backups().files()}
        manifests = backup_manifest.read_all()
        own = {point: manifest for point, manifest in manifests.items() if backup_manifest.is_own(manifest)}
        with_log = [point for point, manifest in own.items() if manifest["why"] == backup_manifest.FOLLOWED]
        old = [point for point in list(own)[:-keep_points] if is_older(point, keep_days)]
        # The current binary log is useless without its dump.
        needed = with_log[-1:]
        # An interrupted restore can have replaced the data but not yet the keys, and fetches its backup again.
        for moment in restored_moments([manifest for point, manifest in own.items() if point not in old]):
            needed += [moment] if moment in own else [point for point in with_log if point <= moment][-1:]
        unfinished = [point for point in folders - set(manifests) if is_older(point, 1)]
        return [*(point for point in old if point not in needed), *unfinished]


    def restored_moments(manifests: list[dict]) -> list[str]:
        """A backup taken before a restore names what was restored: a backup, or a time within a log."""
        matches = [re.match(rf"{backup_manifest.BEFORE_RESTORE} of (\S+)", manifest["why"]) for manifest in manifests]
        return [match[1] for match in matches if match]


    def is_older(point: str, days: int) -> bool:
        try:
            created = calendar.timegm(time.strptime(point, backup_manifest.TIME))
        except ValueError:
            return False  # The folder is not a backup.
        return time.time() - created > days * 86400
  backup_retry.py: |
    """Retries the connections of backup pods until a deadline: CONNECT_DEADLINE_SECONDS, by default 120.

    Where NetworkPolicies are enforced, a new pod's connections are refused until the network plugin has learned its address.
    Nothing is printed while retrying, because the CLI parses the logs of backup pods.
    """

    import os
    import socket
    import ssl
    import sys
    import time
    import urllib.error
    import urllib.parse
    from collections.abc import Callable
    from typing import TypeVar

    from cache_login import log_in

    Result = TypeVar("Result")


    def retry(request: Callable[[], Result], peer: str, is_transient: Callable[[Exception], bool]) -> Result:
        seconds = int(os.environ.get("CONNECT_DEADLINE_SECONDS", "120"))
        deadline = time.monotonic() + seconds
        while True:
            try:
                return request()
            except Exception as error:
                if not is_transient(error):
                    raise
                if time.monotonic() >= deadline:
                    remedy = "check that it is running and that no NetworkPolicy or firewall blocks the connection"
                    sys.exit(f"Cannot connect to {peer} after {seconds} s: {error}\n  fix: {remedy}")
            time.sleep(1)


    def is_unreachable(error: Exception) -> bool:
        """An HTTP status or an untrusted certificate is an answer, which waiting does not change."""
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        return isinstance(cause, OSError) and not isinstance(cause, ssl.SSLCertVerificationError)


    def memcached(address: str) -> socket.socket:
        host, port = address.rsplit(":", 1)

        def connect() -> socket.socket:
            return log_in(socket.create_connection((host, int(port)), timeout=30), host)

        return retry(connect, f"memcached at {address}", is_unreachable)


    def object_store(endpoint: str, request: Callable[[], Result]) -> Result:
        # Only the image that is used with an object store has botocore.
        from botocore import exceptions

        url = urllib.parse.urlsplit(endpoint)
        address = f"{url.hostname}:{url.port or (80 if url.scheme == 'http' else 443)}"
        transient = (exceptions.EndpointConnectionError, exceptions.ConnectTimeoutError, exceptions.ConnectionClosedError)
        return retry(request, f"the object store at {address}", lambda error: isinstance(error, transient))
  backup_save.py: |
    """Uploads what dump-databases.sh has written, together with the keys, as a backup."""

    import contextlib
    import errno
    import json
    import pathlib
    import sys
    import time

    import backup_crypto
    import backup_keys
    import backup_manifest
    import backup_releases
    from backup_crypto import digest, file_digest
    from backup_keys import Data
    from backup_store import backups, configuration, download


    class StoreFull(OSError):
        """Unlike a full disk of the node, this is resolved by deleting backups."""


    def save(work: pathlib.Path, why: str) -> str | None:
        """Returns the name of the backup. Can be called again after a failure."""
        listing = work / "databases.tsv"
        databases = read_table(listing)
        if not databases:
            print("there are no databases to back up yet")
            return None
        secrets = with_lost_keys(backup_keys.read_secrets(), work)
        (work / "keys.json").write_text(json.dumps(secrets))
        files = {f"{name}.enc": encrypt(work / name) for name in ["databases.sql.zst", "keys.json"]}
        manifest = {
            "cloud": configuration()["cloud"],
            "why": why,
            "releases": backup_releases.read(),
            "databases": {name: int(size) for name, size in databases.items()},
            "schemas": read_table(work / "schemas.tsv"),
            "origin": backup_keys.origin(),
            "files": files,
        }
        try:
            # The listing is written just before the dump takes its snapshot.
            point = store(work, manifest, int(listing.stat().st_mtime))
        except OSError as error:
            if error.errno == errno.ENOSPC:
                raise StoreFull(*error.args) from error
            raise
        size = sum((work / name).stat().st_size for name in files)
        print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
        for warning in backup_crypto.warnings():
            print(f"Warning: {warning}", file=sys.stderr)
        return point


    def store(work: pathlib.Path, manifest: dict, seconds: int) -> str:
        point = reserve_name(seconds)
        try:
            for name, expected in manifest["files"].items():
                upload(point, work / name, expected)
            backup_manifest.write(point, manifest, work)
        except BaseException:
            # If this fails too, retention deletes the leftovers a day later.
            with contextlib.suppress(Exception):
                backups().delete_folder(point)
            raise
        return point


    def with_lost_keys(secrets: dict[str, Data], work: pathlib.Path) -> dict[str, Data]:
        """Copies a deleted Secret from the previous backup. Retention would otherwise delete its last copy."""
        lost = [name for name in configuration()["keys"] if name not in secrets]
        previous = previous_keys(work) if lost else {}
        copied = {name: previous[name] for name in lost if name in previous}
        for name in copied:
            print(
                f"Warning: the Secret {name} is missing or empty, so its keys are copied from the previous backup\n"
                "  fix: see docs/operate/backups.md#recover-a-lost-key",
                file=sys.stderr,
            )
        return {**secrets, **copied}


    def previous_keys(work: pathlib.Path) -> dict[str, Data]:
        """From the newest backup whose keys are intact and readable."""
        encrypted, plain = work / "previous-keys.enc", work / "previous-keys"
        for point, manifest in reversed(backup_manifest.read_all().items()):
            if not backup_manifest.is_own(manifest):
                continue
            download(backups(), f"{point}/keys.json.enc", encrypted)
            if file_digest(encrypted) == manifest["files"]["keys.json.enc"] and backup_crypto.can_decrypt(encrypted):
                backup_crypto.decrypt(encrypted, plain)
                return json.loads(plain.read_text())
        return {}


    def read_table(file: pathlib.Path) -> dict[str, str]:
        return dict(line.split("\t") for line in file.read_text().splitlines())


    def encrypt(file: pathlib.Path) -> str:
        """Returns the digest of the encrypted file, which an earlier attempt may have written."""
        encrypted = file.with_name(f"{file.name}.enc")
        if file.exists():
            backup_crypto.encrypt(file, encrypted)
        return file_digest(encrypted)


    def reserve_name(seconds: int) -> str:
        while not backups().reserve(name := time.strftime(backup_manifest.TIME, time.gmtime(seconds))):
            seconds += 1
        return name


    def upload(point: str, file: pathlib.Path, expected: str) -> None:
        backups().write(f"{point}/{file.name}", file)
        with backups().open(f"{point}/{file.name}") as stored:
            if digest(stored) != expected:
                raise backup_manifest.Damaged(point, file.name)
  backup_store.py: |
    """The volume or S3 bucket that holds the backups. File names have the form FOLDER/FILE."""

    import errno
    import functools
    import json
    import os
    import pathlib
    import secrets
    import shutil
    import urllib.error
    from typing import BinaryIO

    import backup_retry

    CONFIGURATION = "/etc/backup/backup.json"
    FULL_REMEDY = "set genestack:backup.target to a larger size; or keep fewer backups with genestack:backup.keep"
    CHUNK = 1 << 20


    class Volume:
        def __init__(self, path: str) -> None:
            self.path = pathlib.Path(path)

        def files(self, folder: str = "") -> list[str]:
            return [str(file.relative_to(self.path)) for file in self.path.glob(f"{folder or '*'}/*")]

        def reserve(self, folder: str) -> bool:
            """Whether the folder is new, and now belongs to the caller."""
            try:
                (self.path / folder).mkdir(parents=True)
            except FileExistsError:
                return False
            return True

        def write(self, name: str, source: pathlib.Path) -> None:
            target = self.path / name
            target.parent.mkdir(parents=True, exist_ok=True)
            partial = target.with_name(f"{target.name}.partial")
            with source.open("rb") as read, partial.open("wb") as written:
                shutil.copyfileobj(read, written, CHUNK)
                written.flush()
                os.fsync(written.fileno())
            partial.replace(target)

        def open(self, name: str) -> BinaryIO:
            return (self.path / name).open("rb")

        def delete(self, name: str) -> None:
            (self.path / name).unlink(missing_ok=True)

        def delete_folder(self, folder: str) -> None:
            if (self.path / folder).exists():
                shutil.rmtree(self.path / folder)


    class Bucket:
        def __init__(self, target: dict[str, str], prefix: str) -> None:
            import boto3
            import botocore.config

            # Most stores have no DNS record per bucket.
            settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
            ca = target["ca"] if os.path.exists(target["ca"]) else None
            self.client = boto3.client("s3", endpoint_url=target["endpoint"], config=settings, verify=ca)
            self.bucket = target["bucket"]
            self.prefix = f"{prefix}/"
            backup_retry.object_store(
                target["endpoint"], lambda: self.client.list_objects(Bucket=self.bucket, Prefix=self.prefix, MaxKeys=1)
            )

        def files(self, folder: str = "") -> list[str]:
            prefix = f"{self.prefix}{folder}/" if folder else self.prefix
            pages = self.client.get_paginator("list_objects").paginate(Bucket=self.bucket, Prefix=prefix)
            return [entry["Key"].removeprefix(self.prefix) for page in pages for entry in page.get("Contents", [])]

        def reserve(self, folder: str) -> bool:
            """Not every store has conditional writes. Of two clouds that race for a name, at least one sees the other's marker."""
            if self.files(folder):
                return False
            marker = f"{folder}/reserved-{secrets.token_hex(8)}"
            self.client.put_object(Bucket=self.bucket, Key=self.prefix + marker, Body=b"")
            return set(self.files(folder)) <= {marker}

        def write(self, name: str, source: pathlib.Path) -> None:
            self.client.upload_file(str(source), self.bucket, self.prefix + name)

        def open(self, name: str) -> BinaryIO:
            return self.client.get_object(Bucket=self.bucket, Key=self.prefix + name)["Body"]

        def delete(self, name: str) -> None:
            self.client.delete_object(Bucket=self.bucket, Key=self.prefix + name)

        def delete_folder(self, folder: str) -> None:
            # botocore 1.36 and later send DeleteObjects without Content-MD5, which some stores reject.
            for name in self.files(folder):
                self.delete(name)


    Store = Volume | Bucket


    @functools.cache
    def configuration() -> dict:
        return json.loads(pathlib.Path(CONFIGURATION).read_text())


    @functools.cache
    def backups() -> Store:
        target = configuration()["target"]
        return Bucket(target, "restore-points") if "bucket" in target else Volume(target["path"])


    @functools.cache
    def logs() -> Store:
        """Separate from the backups, which are fewer and listed more often."""
        target = configuration()["target"]
        return Bucket(target, "restore-logs") if "bucket" in target else Volume(f"{target['path']}/log")


    def download(store: Store, name: str, target: pathlib.Path) -> None:
        with store.open(name) as source, target.open("wb") as result:
            shutil.copyfileobj(source, result, CHUNK)


    def remedy_for(error: Exception) -> str | None:
        """None unless the error comes from the store."""
        if getattr(error, "errno", None) == errno.ENOSPC:
            return FULL_REMEDY
        if "CERTIFICATE_VERIFY_FAILED" in str(error) and type(error).__module__.startswith("botocore."):
            return "add the store's CA certificate as ca.crt to the Secret of genestack:backup.target"
        is_file_error = isinstance(error, OSError) and not isinstance(error, urllib.error.URLError)
        if is_file_error or type(error).__module__.startswith(("boto3.", "botocore.")):
            return "check genestack:backup.target, and its Secret"
        return None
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
  dump-databases.sh: |
    #!/bin/bash
    # Writes all databases of the cloud into a folder, as they were at one moment, and beside them their names, sizes and
    # schema versions.
    #
    #   dump-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    folder=$1 server=("${@:2}")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
    # Including empty ones, whose tables the binary log may create later. A directory such as lost+found is listed as #mysql50#NAME.
    databases="SELECT table_schema FROM (SELECT schema_name AS table_schema FROM information_schema.schemata) AS schemata
      WHERE $backed_up AND table_schema NOT LIKE '#mysql50#%' ORDER BY 1"

    tables() {
      sql "$databases" && bash "${0%/*}/schema-versions.sh" "${server[@]}" | tee "$folder/schemas.tsv"
    }

    dump() {
      # The backup is named after this file's modification time.
      sql "SELECT table_schema, SUM(data_length + index_length) FROM information_schema.tables
        WHERE $backed_up GROUP BY table_schema" >"$folder/databases.tsv"
      finished_restores >"$folder/restores"
      [ -s "$folder/databases.tsv" ] || exit 0
      listed=$(sql "$databases")
      readarray -t names <<<"$listed"

      # In one transaction, which holds nobody up. Servers of a cluster refuse locks.
      options=(--single-transaction --skip-add-locks --no-tablespaces)
      # Since 11.8 the default loads each table in one transaction, which Galera rejects above wsrep_max_ws_size.
      options+=(--skip-no-autocommit)
      # In a comment, where the server's log of changes goes on.
      [ "$(sql "SELECT @@log_bin")" = 0 ] || options+=(--master-data=2)
      mariadb-dump "${server[@]}" "${options[@]}" --databases "${names[@]}" |
        zstd --quiet --force -o "$folder/databases.sql.zst"
    }

    # The transaction keeps rows as they were, and not tables: one that an update changes meanwhile is written as it is later, and the
    # log would change it once more.
    # Such a change can also make the dump fail, so a failure counts only if the schema stayed the same.
    known=none status=0
    while true; do
      current=$(tables)
      [ "$current" != "$known" ] || exit "$status"
      known=$current
      # Not `dump || status=$?`, which would turn errexit off inside the function.
      set +e
      (set -e && dump)
      status=$?
      set -e
    done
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
  replay-log.sh: |
    #!/bin/bash
    # Replaces the dump in a folder by one with its log applied. Runs under scratch-server.sh.
    #
    #   replay-log.sh FOLDER --socket=PATH
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    folder=$1 socket=$2
    # The log may change root's password.
    mariadb "$socket" --user=root -e "CREATE USER replay@localhost; GRANT ALL ON *.* TO replay@localhost WITH GRANT OPTION"
    server=("$socket" --user=replay)

    zstd --decompress --stdout "$folder/databases.sql.zst" | mariadb "${server[@]}"
    # Up to the requested time; `latest` sorts after every time. Each transaction begins with a comment that has its time, such as
    # "#261222  9:30:00 server id 1 ... GTID 0-1-5".
    log() {
      zstd --decompress --stdout "$folder/log.sql.zst" | LC_ALL=C awk -v end="$(cat "$folder/log-end")" '
        /^#[0-9]+ .*\tGTID / {
          time = $2
          gsub(":", "", time)
          if (sprintf("20%sT%06dZ", substr($1, 2), time) > end) exit
        }
        1'
    }
    mariadb "${server[@]}" --force < <(log) 2>"$folder/errors" || [ $? = 1 ]
    # Statements fail on what a dump excludes: accounts, the records of restores, and staging databases that a restore drops.
    excluded="^ERROR ((1133|1141|1396) |1146 .*'genestack\.|1032 .*'findings'|1008 .*$staging_suffix')"
    if grep '^ERROR ' "$folder/errors" | grep --invert-match --extended-regexp "$excluded"; then exit 1; fi
    bash "${0%/*}/dump-databases.sh" "$folder" "${server[@]}"
  restore-common.sh: |
    # shellcheck shell=bash disable=SC2034
    # What restores leave in the server, for other scripts to source.

    # Of the databases that restore-databases.sh loads and swaps out. The last two are those of 96358fd.
    staging_suffix='(@(new|old).{5}|_restored|_replaced)'

    # SQL condition for the databases that are backed up.
    backed_up="table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')
      AND table_schema NOT REGEXP '$staging_suffix$'"

    # Lists the restores that have written their keys (see restore-state.sh), with the caller's `sql`. Either table may be missing.
    finished_restores() {
      local pending
      pending=$(sql "SELECT name FROM genestack.pending_restore" 2>/dev/null) || true
      sql "SELECT name FROM genestack.restores WHERE name <> '$pending'" 2>/dev/null || true
    }

    # Prints the SQL that apply-safeguards.sh runs for a database. Most have only one of the files, or none.
    safeguards_of() {
      local file files=("${0%/*}/$1-prepare.sql")
      [ "${AS_IS:-}" = true ] || files+=("${0%/*}/$1-safeguard.sql")
      for file in "${files[@]}"; do [ ! -e "$file" ] || cat "$file"; done
    }

    # Lists the tables that such SQL uses, which it names in lines that begin with "-- Tables: ".
    tables_of() { sed --quiet 's/^-- Tables: //p' <<<"$1" | tr ' ' '\n' | sort --unique; }

    # tables_in DATABASE TABLE... lists those of the tables that exist, with the caller's `sql`.
    tables_in() {
      sql "SELECT table_name FROM information_schema.tables WHERE table_schema = '$1' AND table_name IN ($(printf "'%s'," "${@:2}")NULL)"
    }
  restore-databases.sh: |
    #!/bin/bash
    # Puts the databases of a restore point in the place of today's.
    #
    #   restore-databases.sh SERVER FOLDER RESTORE [DATABASE...]      SERVER: --host=NAME or --socket=PATH
    #                                                                 RESTORE: the name of this restore, which is done once
    #                                                                 DATABASE: default is all
    #
    # They are loaded beside today's, under names of their own, and take the place of these in one statement, which a server
    # completes or takes back: whatever fails before leaves the cloud as it was.
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    server=("$1" --user=root) folder=$2 restore=$3
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    # On standard input, because the statement that swaps the tables can exceed Linux's 128 KiB for one argument.
    sql() { mariadb "${server[@]}" --batch --skip-column-names <<<"$1"; }
    ending() { sql "SELECT schema_name FROM information_schema.schemata WHERE schema_name REGEXP '$1$'"; }
    drop() { ending "$1" | while read -r name; do sql "DROP DATABASE IF EXISTS \`$name\`"; done; }

    # Galera has no cluster-wide locks. With its own staging databases, a restore cannot swap in what another one is still loading.
    # The suffix leaves 55 of MariaDB's 64 characters for the name.
    printf -v attempt %05x $((SRANDOM >> 12))
    restored=@new$attempt replaced=@old$attempt

    # What an interrupted restore has left. A restore that is still loading fails.
    drop "$staging_suffix"

    sql "CREATE DATABASE IF NOT EXISTS genestack;
      CREATE TABLE IF NOT EXISTS genestack.restores (name VARCHAR(255) PRIMARY KEY, ended DATETIME NOT NULL) ENGINE=InnoDB;
      CREATE TABLE IF NOT EXISTS genestack.findings (
        number SERIAL PRIMARY KEY, restore VARCHAR(255) NOT NULL, db VARCHAR(64) NOT NULL,
        outcome VARCHAR(16), kind VARCHAR(64), id VARCHAR(255), name TEXT, owners MEDIUMTEXT, remedy MEDIUMTEXT
      ) ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin"
    # An earlier attempt may have swapped the tables and failed afterwards.
    ended=$(sql "SELECT ended FROM genestack.restores WHERE name = '$restore'")
    if [ -n "$ended" ]; then
      echo "$restore: the databases were restored at $ended UTC"
      exit
    fi
    # As it was at the end of the log that belongs to it.
    [ ! -e "$folder/log.sql.zst" ] || bash "${0%/*}/scratch-server.sh" "$folder" replay-log.sh

    # A statement is a line of its own in a dump, and line breaks in values are escaped.
    # Older dumps load each table in one transaction, which Galera rejects above wsrep_max_ws_size.
    # shellcheck disable=SC2016
    zstd --decompress --stdout "$folder/databases.sql.zst" |
      LC_ALL=C awk -v chosen="$(printf '`%s`' "${@:4}")" -v count_file="$folder/table-count" '
        /^-- Current Database: / { skip = chosen != "``" && !index(chosen, $4) }
        skip { next }
        /^CREATE TABLE / { tables++ }
        { print }
        END { print tables + 0 >count_file }' |
      LC_ALL=C sed --regexp-extended 's/^(CREATE DATABASE .*|USE )`([^`]+)`/\1`\2'"$restored"'`/
        s/^(SET @OLD_AUTOCOMMIT=@@AUTOCOMMIT, @@AUTOCOMMIT=)0;$/\11;/' |
      mariadb "${server[@]}"

    moves() {
      sql "SELECT CONCAT('\`$1\`.\`', table_name, '\` TO \`$2\`.\`', table_name, '\`') FROM information_schema.tables
        WHERE table_schema = '$1' AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')"
    }
    # A database that was still empty at the time of the backup keeps its tables.
    filled=$(sql "SELECT DISTINCT table_schema FROM information_schema.tables WHERE table_schema REGEXP '$restored$'")
    all=$(for new in $filled; do
      name=${new%"$restored"}
      character="CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci"
      sql "CREATE DATABASE IF NOT EXISTS \`$name\` $character; CREATE DATABASE \`$name$replaced\` $character"
      moves "$name" "$name$replaced"
      moves "$new" "$name"
    done)
    # If a table is dropped after this check, RENAME TABLE fails as a whole.
    if [ "$(grep --count "$restored" <<<"$all")" != "$(<"$folder/table-count")" ]; then
      echo "Loaded tables are missing, probably because another restore started. This restore replaced no data." >&2
      exit 1
    fi

    bash "${0%/*}/advance-counters.sh" "$restored" "${server[@]}"

    # Before the swap, so that the restore never looks finished without its keys. See restore-state.sh.
    sql "DROP TABLE IF EXISTS genestack.pending_restore;
      CREATE TABLE genestack.pending_restore (name VARCHAR(255) PRIMARY KEY) ENGINE=InnoDB;
      INSERT INTO genestack.pending_restore VALUES ('$restore')"

    # Their open transactions would hold up the safeguards and the swap.
    end_other_sessions() {
      mariadb "${server[@]}" --delimiter=// -e "BEGIN NOT ATOMIC
        DECLARE CONTINUE HANDLER FOR 1094 BEGIN END; # it has ended itself
        FOR one IN (SELECT id FROM information_schema.processlist WHERE user NOT IN ('root', 'system user'))
        DO KILL one.id; END FOR;
      END"
    }
    end_other_sessions

    # Of attempts that failed before their swap.
    sql "DELETE FROM genestack.findings WHERE restore NOT IN (SELECT name FROM genestack.restores)"
    names=NULL
    # Keystone's come last, because a password that changes between them and the swap is lost.
    for new in $(grep --invert-match ^keystone@ <<<"$filled") $(grep ^keystone@ <<<"$filled"); do
      names+=",'${new%"$restored"}'"
      bash "${0%/*}/apply-safeguards.sh" "${new%"$restored"}" "$new" "$restore" "${server[@]}" || {
        echo "The safeguards for ${new%"$restored"} failed, so no data was replaced." >&2
        echo "  fix: restore again, or without safeguards: genestack restore --as-is" >&2
        exit 1
      }
    done

    # What was frozen at the time of the backup is frozen again if the backup is taken as it is. Names begin with the backup's time.
    in_backup=FALSE
    [ "${AS_IS:-}" != true ] || in_backup="outcome = 'frozen' AND restore IN (
      SELECT name FROM genestack.restores WHERE DATE_FORMAT(ended, '%Y%m%dT%H%i%sZ') <= '$restore')"

    end_other_sessions
    sql "SET lock_wait_timeout = 60; RENAME TABLE $(paste --serial --delimiters=, <<<"$all");
      INSERT INTO genestack.restores VALUES ('$restore', UTC_TIMESTAMP());
      DELETE FROM genestack.findings WHERE db IN ($names) AND restore <> '$restore' AND NOT ($in_backup)"
    drop "$restored"
    drop "$replaced"
    sql "SELECT CONCAT(outcome, ': ', kind, ': ', COUNT(*)) FROM genestack.findings WHERE restore = '$restore' GROUP BY outcome, kind"
    echo "$restore: done"
  restore_points.py: |
    """Saves and restores backups: all databases of the cloud, and the keys that decrypt their data. See docs/operate/backups.md.

    Usage: restore_points.py save FOLDER WHY            uploads what dump-databases.sh has written to FOLDER
           restore_points.py before FOLDER [RESTORE [SERVICE...]]    the same, before schema migrations or a restore
           restore_points.py follow FOLDER              uploads what follow-databases.sh writes to FOLDER, until it is stopped
           restore_points.py list
           restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, a time within a log, or `latest`
                                                                SERVICE: whose databases to restore, by default all
           restore_points.py reach SERVER...            fails unless memcached accepts a connection at each HOST:PORT
           restore_points.py finish FOLDER SERVER...    restores the fetched keys, and flushes memcached at each HOST:PORT
           restore_points.py flush SERVER...            only flushes them
    """

    import json
    import os
    import pathlib
    import sys

    import backup_fetch
    import backup_follow
    import backup_keys
    import backup_log
    import backup_manifest
    import backup_releases
    import backup_retention
    import backup_retry
    import backup_save
    import backup_store


    def save(folder: str, why: str) -> None:
        keep_points, keep_days = int(os.environ.get("KEEP_POINTS", "0")), int(os.environ.get("KEEP_DAYS", "0"))
        while True:
            try:
                point = backup_save.save(pathlib.Path(folder), why)
                break
            except backup_save.StoreFull:
                # Otherwise no backup would succeed until an older one has expired.
                if not (keep_points and backup_retention.make_room(keep_points)):
                    raise
        if point and keep_points:
            backup_retention.prune(keep_points, keep_days)


    def before(folder: str, restore: str = "", *services: str) -> None:
        work = pathlib.Path(folder)
        is_next = restore and restore not in (work / "restores").read_text().splitlines()
        # `genestack restore --undo` reads the services from the reason.
        scope = f" ({', '.join(services)})" if services else ""
        backup_save.save(work, f"{backup_manifest.BEFORE_RESTORE} of {restore}{scope}" if is_next else "before an update")
        backup_releases.write(work, backup_releases.until_restored() if is_next else backup_store.configuration()["releases"])


    def show() -> None:
        """Prints a line of JSON per backup, newest first."""
        for point, manifest in reversed(backup_manifest.read_all().items()):
            if isinstance(manifest, backup_manifest.Unreadable):
                print(json.dumps({"name": point, "unreadable": str(manifest)}))
                continue
            if not backup_manifest.is_own(manifest):
                print(json.dumps({"name": point, "unreadable": f"it belongs to the cloud {manifest['cloud']}"}))
                continue
            log = backup_log.parts(point) if manifest["why"] == backup_manifest.FOLLOWED else []
            print(json.dumps({"name": point, **manifest, **({"until": backup_log.time_of(log[-1])} if log else {})}))


    def reach(*servers: str) -> None:
        for server in servers:
            backup_retry.memcached(server).close()


    def finish(folder: str, *servers: str) -> None:
        backup_keys.restore(json.loads(pathlib.Path(folder, "keys.json").read_text()))
        releases = backup_store.configuration()["releases"]
        if backup_releases.read() != releases:
            backup_releases.write(pathlib.Path(folder), releases)
        flush(*servers)


    def flush(*servers: str) -> None:
        for server in servers:
            with backup_retry.memcached(server) as connection:
                connection.sendall(b"flush_all\r\n")
                print(f"{server}: {connection.recv(64).decode().strip()}")


    def main(action: str, *arguments: str) -> None:
        actions = {
            "save": save,
            "before": before,
            "follow": backup_follow.follow,
            "list": show,
            "fetch": backup_fetch.fetch,
            "reach": reach,
            "finish": finish,
            "flush": flush,
        }
        try:
            actions[action](*arguments)
        except Exception as error:
            remedy = error.remedy if isinstance(error, backup_manifest.Unreadable) else backup_store.remedy_for(error)
            if not remedy:
                raise
            sys.exit(f"{error}\n  fix: {remedy}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
  safeguard-procedures.sql: |
    -- What the safeguards of the services share. apply-safeguards.sh creates it in each staging database, and sets @name to the name
    -- of the service's database and @live to the one with its current tables. Arguments other than `kind` are SQL. In them, the row
    -- of the backup is `restored`, and the current one `live`.
    SET SESSION group_concat_max_len = 16777216, sql_mode = 'STRICT_TRANS_TABLES';

    CREATE TEMPORARY TABLE findings (
      outcome ENUM('kept', 'frozen', 'revived', 'reopened', 'unverified') NOT NULL,
      kind VARCHAR(64) NOT NULL,
      id VARCHAR(255) NOT NULL,
      name TEXT,
      -- IDs of its project, user or other owners, separated by spaces. `genestack unfreeze` selects by them too.
      owners MEDIUMTEXT,
      -- The statement that unfreezes it.
      remedy MEDIUMTEXT,
      PRIMARY KEY (id, outcome, kind)
    ) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

    -- What an earlier restore has frozen.
    CREATE TEMPORARY TABLE earlier LIKE findings;
    INSERT IGNORE earlier SELECT outcome, kind, id, name, owners, remedy FROM genestack.findings
    WHERE db = @name AND outcome = 'frozen' AND restore IN (SELECT name FROM genestack.restores);

    DELIMITER //

    -- Columns of a table in the backup, but only those that the current release has too.
    CREATE PROCEDURE common_columns(tab TEXT, OUT list TEXT)
    BEGIN
      SELECT GROUP_CONCAT('`', column_name, '`') INTO list FROM information_schema.columns
      WHERE table_schema = DATABASE() AND table_name = tab
        AND column_name IN (SELECT column_name FROM information_schema.columns WHERE table_schema = @live AND table_name = tab);
    END //

    -- The condition that no current row has the same values in these columns.
    CREATE PROCEDURE absence(tab TEXT, matching TEXT, OUT test TEXT)
    SET test = CONCAT('NOT EXISTS (SELECT * FROM `', @live, '`.`', tab, '` AS live WHERE ',
      REPLACE(REGEXP_REPLACE(matching, '\\w+', 'live.\\0 <=> restored.\\0'), ',', ' AND'), ')') //

    -- Gives rows the current values of some columns. They are listed as kept, unless `kind` is NULL.
    CREATE PROCEDURE keep(kind TEXT, tab TEXT, id TEXT, name TEXT, kept TEXT)
    BEGIN
      DECLARE pairs TEXT DEFAULT CONCAT('`', tab, '` AS restored JOIN `', @live, '`.`', tab, '` AS live USING (', id, ')');
      DECLARE differ TEXT DEFAULT CONCAT(' WHERE ',
        REPLACE(REGEXP_REPLACE(kept, '\\w+', 'NOT BINARY restored.\\0 <=> BINARY live.\\0'), ',', ' OR'));
      IF kind IS NOT NULL THEN
        EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings (outcome, kind, id, name) SELECT "kept", ', QUOTE(kind), ', restored.', id,
          ', ', name, ' FROM ', pairs, differ);
      END IF;
      EXECUTE IMMEDIATE CONCAT('UPDATE ', pairs, ' SET ', REGEXP_REPLACE(kept, '\\w+', 'restored.\\0 = live.\\0'), differ);
    END //

    -- Adds current rows. Those that the backup has, and those whose parent it lacks, are skipped.
    CREATE PROCEDURE copy(tab TEXT, selected TEXT)
    BEGIN
      DECLARE list TEXT;
      CALL common_columns(tab, list);
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE `', tab, '` (', list, ') SELECT ', list, ' FROM `', @live, '`.`', tab, '` AS live WHERE ',
        selected);
    END //

    -- Replaces the rows that meet a condition with the current ones that meet it.
    CREATE PROCEDURE mirror(tab TEXT, selected TEXT)
    BEGIN
      EXECUTE IMMEDIATE CONCAT('DELETE FROM `', tab, '` WHERE ', selected);
      CALL copy(tab, selected);
    END //

    -- Lists rows that no current row matches, and leaves them as they are.
    CREATE PROCEDURE report(outcome TEXT, kind TEXT, tab TEXT, matching TEXT, id TEXT, name TEXT, selected TEXT)
    BEGIN
      DECLARE absent TEXT;
      CALL absence(tab, matching, absent);
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings (outcome, kind, id, name) SELECT ', QUOTE(outcome), ', ', QUOTE(kind), ', ', id,
        ', ', name, ' FROM `', tab, '` AS restored WHERE ', absent, ' AND ', selected);
    END //

    -- Freezes rows that grant access and that no current row matches: they are removed, and unfreezing inserts them.
    CREATE PROCEDURE withhold(kind TEXT, tab TEXT, matching TEXT, name TEXT, owners TEXT, selected TEXT)
    BEGIN
      DECLARE list, absent, source TEXT;
      CALL common_columns(tab, list);
      CALL absence(tab, matching, absent);
      SET source = CONCAT(' FROM `', tab, '` AS restored WHERE ', absent, ' AND ', selected);
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT "frozen", ', QUOTE(kind), ', CONCAT_WS(":", ', matching, '), ', name,
        ', CONCAT_WS(" ", ', owners, '), CONCAT(', QUOTE(CONCAT('INSERT IGNORE ', @name, '.`', tab, '` (', list, ') VALUES (')),
        ', CONCAT_WS(",", ', REGEXP_REPLACE(list, '`\\w+`', 'QUOTE(\\0)'), '), ")")', source);
      EXECUTE IMMEDIATE CONCAT('DELETE restored', source);
    END //

    -- Freezes rows that have no current row, by assignments such as "a = 1, b = 2". Rows that an earlier restore has frozen have
    -- one, but are no more verified than they were then.
    CREATE PROCEDURE freeze(kind TEXT, tab TEXT, id TEXT, name TEXT, owners TEXT, assignments TEXT, selected TEXT)
    BEGIN
      DECLARE frozen TEXT DEFAULT REPLACE(REPLACE(assignments, ' = ', ' <=> '), ', ', ' AND ');
      DECLARE before_freezing TEXT DEFAULT REGEXP_REPLACE(assignments, '(\\w+) = [^,]+', '", "\\1 = ", QUOTE(\\1), "');
      DECLARE absent TEXT DEFAULT CONCAT(id, ' NOT IN (SELECT ', id, ' FROM `', @live, '`.`', tab, '` WHERE ', id, ' IS NOT NULL)');
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT earlier.* FROM (SELECT ', id, ' AS id FROM `', @live, '`.`', tab, '` WHERE ',
        frozen, ' AND ', id, ' IN (SELECT ', id, ' FROM `', tab, '`)) AS still JOIN earlier USING (id) WHERE kind = ', QUOTE(kind));
      EXECUTE IMMEDIATE CONCAT('INSERT IGNORE findings SELECT "frozen", ', QUOTE(kind), ', ', id, ', ', name,
        ', CONCAT_WS(" ", ', owners, '), CONCAT("UPDATE ', @name, '.`', tab, '` SET ', before_freezing, ' WHERE ', id, ' = ", QUOTE(', id,
        '), ', QUOTE(CONCAT(' AND ', frozen)), ') FROM `', tab, '` AS restored WHERE ', absent, ' AND NOT (', frozen, ') AND ', selected);
      EXECUTE IMMEDIATE CONCAT('UPDATE `', tab, '` SET ', assignments, ' WHERE ', id,
        ' IN (SELECT findings.id FROM findings WHERE outcome = "frozen" AND kind = ', QUOTE(kind), ')');
    END //

    DELIMITER ;
  schema-versions.sh: |
    #!/bin/bash
    # Prints each database with tables, a tab, and a checksum of its Alembic revisions, columns, indexes and constraints. The revisions
    # alone would miss a migration that was killed, because MariaDB commits each schema change at once.
    #
    #   schema-versions.sh OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    source "${0%/*}/restore-common.sh"
    server=("$@")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }

    # Found by their column, because some services rename the table alembic_version or have several.
    revisions=$(sql "SELECT CONCAT('UNION ALL SELECT ''', table_schema, ''', CRC32(version_num) FROM \`', table_schema, '\`.\`', table_name, '\`')
      FROM information_schema.columns WHERE $backed_up AND column_name = 'version_num'")
    sql "SELECT table_schema, SUM(checksum) FROM (
        SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, column_name, column_type, is_nullable, column_default)) AS checksum
          FROM information_schema.columns WHERE $backed_up
        UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, index_name, seq_in_index, column_name, non_unique))
          FROM information_schema.statistics WHERE $backed_up
        UNION ALL SELECT table_schema, CRC32(CONCAT_WS(' ', table_name, constraint_name, column_name))
          FROM information_schema.key_column_usage WHERE $backed_up
        $revisions
      ) AS parts GROUP BY table_schema ORDER BY table_schema"
  scratch-server.sh: |
    #!/bin/bash
    # Runs another script of this folder against an empty MariaDB server without networking, and deletes the server afterwards.
    #
    #   scratch-server.sh FOLDER SCRIPT      runs SCRIPT FOLDER --socket=PATH; root has no password
    set -euo pipefail
    folder=$1 script=$2
    home=$(mktemp --directory "$folder/server-XXXXXX")
    socket=--socket=$home/socket
    # It is the password for the cloud's server.
    unset MYSQL_PWD

    mariadb-install-db --no-defaults --datadir="$home/data" --auth-root-authentication-method=normal --skip-test-db >/dev/null
    # Nothing has to survive a crash.
    mariadbd --no-defaults "$socket" --datadir="$home/data" --pid-file="$home/pid" --skip-networking \
      --innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite --max-allowed-packet=1G 2>"$home/log" &
    server=$!
    trap 'kill "$server"; wait "$server" || true; rm --recursive "$home"' EXIT
    until mariadb-admin "$socket" --user=root ping >/dev/null 2>&1; do
      kill -0 "$server" || { cat "$home/log"; exit 1; }
      sleep 1
    done
    bash "${0%/*}/$script" "$folder" "$socket"
  test-restore.sh: |
    #!/bin/bash
    # Restores a fetched backup with the script of a real restore, then checks every table and foreign key. Runs under
    # scratch-server.sh.
    #
    #   test-restore.sh FOLDER --socket=PATH
    set -euo pipefail
    folder=$1 socket=$2
    server=("$socket" --user=root)
    bash "${0%/*}/restore-databases.sh" "$socket" "$folder" "restore test" >/dev/null

    # It says what is wrong, and ends well nevertheless.
    wrong=$(mariadb-check "${server[@]}" --all-databases --check --extended --silent)
    [ -z "$wrong" ] || { echo "$wrong"; exit 1; }

    sql() { mariadb "${server[@]}" --batch --skip-column-names; }
    # A dump is loaded without a look at foreign keys. A column that is NULL names no row.
    keys=$(sql <<<"SELECT CONCAT('SELECT ''', table_schema, '.', table_name, ' references rows of ', referenced_table_name,
        ' that are missing: ', constraint_name, ''' FROM \`', table_schema, '\`.\`', table_name, '\` child LEFT JOIN \`',
        referenced_table_schema, '\`.\`', referenced_table_name, '\` parent ON ',
        GROUP_CONCAT('child.\`', column_name, '\` = parent.\`', referenced_column_name, '\`' SEPARATOR ' AND '),
        ' WHERE parent.\`', MIN(referenced_column_name), '\` IS NULL AND ',
        GROUP_CONCAT('child.\`', column_name, '\` IS NOT NULL' SEPARATOR ' AND '), ' LIMIT 1;')
      FROM information_schema.key_column_usage WHERE referenced_table_name IS NOT NULL
      GROUP BY table_schema, table_name, constraint_name")
    wrong=$(sql <<<"$keys")
    [ -z "$wrong" ] || { echo "$wrong"; exit 1; }

    sql <<<"
      SELECT CONCAT(COUNT(DISTINCT table_schema), ' databases with ', COUNT(*), ' tables: loaded and checked')
      FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')"
  wait-for-database.sh: |
    #!/bin/bash
    # Waits until MariaDB accepts a connection. Where NetworkPolicies are enforced, a new pod's connections are refused until the
    # network plugin has learned its address. Prints nothing on success, because the CLI parses the logs of these pods.
    #
    #   wait-for-database.sh OPTION...      OPTION: of the MariaDB client; CONNECT_DEADLINE_SECONDS defaults to 120
    set -euo pipefail
    deadline=${CONNECT_DEADLINE_SECONDS:-120}
    # Unreachable or unknown host, connection closed by the proxy (also during the TLS handshake), too many connections, Galera node
    # not ready, shutdown in progress. https://mariadb.com/kb/en/mariadb-error-code-reference/
    transient='ERROR (2002|2003|2005|2006|2013|2026|1040|1047|1053)\b'

    address=localhost
    for option in "$@"; do
      [[ $option != --host=* ]] || address=${option#--host=}:3306
    done

    until error=$(mariadb "$@" --connect-timeout=5 -e "SELECT 1" 2>&1 >/dev/null </dev/null); do
      if [[ ! $error =~ $transient ]]; then
        echo "Cannot log in to MariaDB at $address: $error" >&2
        exit 1
      fi
      if ((SECONDS >= deadline)); then
        echo "Cannot connect to MariaDB at $address after $deadline s: $error" >&2
        echo "  fix: check that the database pods are ready and that no NetworkPolicy blocks the connection" >&2
        exit 1
      fi
      sleep 1
    done
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-drill-programs-ff1bca1f98b4
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-json-e8a292885f3b
apiVersion: v1
data:
  backup.json: |
    {
      "cloud": "cloud.example.org",
      "releases": {
        "keystone": "2026.1",
        "glance": "2026.1",
        "placement": "2026.1",
        "barbican": "2026.1",
        "cinder": "2026.1",
        "neutron": "2026.1",
        "nova": "2026.1",
        "heat": "2026.1",
        "horizon": "2026.1",
        "skyline": "2024.1"
      },
      "keys": [
        "keystone-fernet-keys",
        "keystone-credential-keys",
        "barbican-kek",
        "heat-encryption"
      ],
      "keySecret": "backup-key",
      "target": {
        "path": "/var/lib/restore-points"
      }
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-json-e8a292885f3b
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-key-programs-f1d052aadaeb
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
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key-programs-f1d052aadaeb
  namespace: openstack
---
# kubernetes:core/v1:PersistentVolumeClaim backups-chart/PersistentVolumeClaim/openstack/backup-points
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    helm.sh/resource-policy: keep
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: points
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-points
  namespace: openstack
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 50Gi
---
# kubernetes:core/v1:ServiceAccount backups-chart/ServiceAccount/openstack/backup
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount backups-chart/ServiceAccount/openstack/backup-before
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: before
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-before
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount backups-chart/ServiceAccount/openstack/backup-direct-restore
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: direct-restore
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-direct-restore
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount backups-chart/ServiceAccount/openstack/backup-key
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: key
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount backups-chart/ServiceAccount/openstack/backup-points
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: points
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-points
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup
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
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: backup
      app.kubernetes.io/name: backup
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup-before-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: before
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-before-kubernetes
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
      app.kubernetes.io/component: before
      app.kubernetes.io/instance: backup
      app.kubernetes.io/name: backup
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-cache
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - restore
                  - direct-restore
            matchLabels:
              app.kubernetes.io/name: backup
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup-direct-restore-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: direct-restore
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-direct-restore-kubernetes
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
      app.kubernetes.io/component: direct-restore
      app.kubernetes.io/instance: backup
      app.kubernetes.io/name: backup
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup-key-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: key
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key-kubernetes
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
      app.kubernetes.io/component: key
      app.kubernetes.io/instance: backup
      app.kubernetes.io/name: backup
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup-points-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: points
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-points-kubernetes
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
      app.kubernetes.io/component: points
      app.kubernetes.io/instance: backup
      app.kubernetes.io/name: backup
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy backups-chart/NetworkPolicy/openstack/backup-token-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: token-cache
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-token-cache
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - restore
                  - direct-restore
            matchLabels:
              app.kubernetes.io/name: backup
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: token-cache
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget backups-chart/PodDisruptionBudget/openstack/backup-jobs
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: jobs
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-jobs
  namespace: openstack
spec:
  minAvailable: 2
  selector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
          - before
          - key
    matchLabels:
      app.kubernetes.io/instance: backup
      app.kubernetes.io/name: backup
---
# kubernetes:rbac.authorization.k8s.io/v1:Role backups-chart/Role/openstack/backup-before
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: before
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-before
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-fernet-keys
      - keystone-credential-keys
      - barbican-kek
      - heat-encryption
    resources:
      - secrets
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:Role backups-chart/Role/openstack/backup-direct-restore
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: direct-restore
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-direct-restore
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-fernet-keys
      - keystone-credential-keys
      - barbican-kek
      - heat-encryption
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role backups-chart/Role/openstack/backup-key
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: key
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - backup-key
    resources:
      - secrets
    verbs:
      - get
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role backups-chart/Role/openstack/backup-points
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: points
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-points
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resourceNames:
      - keystone-fernet-keys
      - keystone-credential-keys
      - barbican-kek
      - heat-encryption
    resources:
      - secrets
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding backups-chart/RoleBinding/openstack/backup-before
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: before
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-before
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: backup-before
subjects:
  - kind: ServiceAccount
    name: backup-before
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding backups-chart/RoleBinding/openstack/backup-direct-restore
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: direct-restore
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-direct-restore
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: backup-direct-restore
subjects:
  - kind: ServiceAccount
    name: backup-direct-restore
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding backups-chart/RoleBinding/openstack/backup-key
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: key
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: backup-key
subjects:
  - kind: ServiceAccount
    name: backup-key
    namespace: openstack
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding backups-chart/RoleBinding/openstack/backup-points
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: points
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-points
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: backup-points
subjects:
  - kind: ServiceAccount
    name: backup-points
    namespace: openstack
---
# kubernetes:core/v1:Secret database-backup-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: backup-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant database-backup-grant-backup-all
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-all
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: "*"
  grantOption: false
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT
    - SHOW VIEW
    - TRIGGER
  table: "*"
  username: backup
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-backup-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: backup
  passwordSecretKeyRef:
    key: password
    name: backup-database
---
# random:index/randomPassword:RandomPassword database-backup-password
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
# kubernetes:core/v1:Secret backup-key
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: key
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-key
  namespace: openstack
type: Opaque
