# kubernetes:apps/v1:Deployment monitoring-exporters/Deployment/openstack/exporters-api
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-api
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: api
        app.kubernetes.io/instance: exporters
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: exporters
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/blackbox_exporter
            - --config.file=/etc/exporter/blackbox.yaml
          image: quay.io/prometheus/blackbox-exporter:v0.26.0
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: server
            timeoutSeconds: 10
          name: api
          ports:
            - containerPort: 9115
              name: server
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /-/healthy
              port: server
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /-/healthy
              port: server
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/authority
              name: authority
              readOnly: true
            - mountPath: /etc/exporter
              name: configuration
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
      serviceAccountName: exporters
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
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: api
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: authority
          secret:
            defaultMode: 288
            secretName: internal-client
        - name: configuration
          projected:
            sources:
              - configMap:
                  name: exporters-blackbox-yaml-07d747102c37
---
# kubernetes:apps/v1:Deployment monitoring-exporters/Deployment/openstack/exporters-database
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-database
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-monitoring-database: [unknown]
      labels:
        app.kubernetes.io/component: database
        app.kubernetes.io/instance: exporters
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: exporters
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/mysqld_exporter
            - --config.my-cnf=/etc/exporter/my.cnf
            - --no-collect.slave_status
            - --no-collect.info_schema.innodb_cmp
            - --no-collect.info_schema.innodb_cmpmem
            - --no-collect.info_schema.query_response_time
          env:
            - name: MYSQLD_EXPORTER_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: monitoring-database
          image: quay.io/prometheus/mysqld-exporter:v0.17.2
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: server
            timeoutSeconds: 10
          name: database
          ports:
            - containerPort: 9104
              name: server
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 10
            tcpSocket:
              port: server
            timeoutSeconds: 10
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            periodSeconds: 2
            tcpSocket:
              port: server
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/authority
              name: authority
              readOnly: true
            - mountPath: /etc/exporter
              name: configuration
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
      serviceAccountName: exporters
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
              app.kubernetes.io/component: database
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: database
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: authority
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: configuration
          projected:
            sources:
              - configMap:
                  name: exporters-my-cnf-0f88c1aaebea
---
# kubernetes:apps/v1:Deployment monitoring-exporters/Deployment/openstack/exporters-kubernetes
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-kubernetes
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: kubernetes
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: kubernetes
        app.kubernetes.io/instance: exporters
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: exporters
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /kube-state-metrics
            - --resources=nodes,pods,daemonsets,deployments,statefulsets,horizontalpodautoscalers,cronjobs
            - --namespaces=openstack,operators,openstack-monitoring
          image: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: server
            timeoutSeconds: 10
          name: kubernetes
          ports:
            - containerPort: 8080
              name: server
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /healthz
              port: server
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /healthz
              port: server
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: exporters-kubernetes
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
              app.kubernetes.io/component: kubernetes
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: kubernetes
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
---
# kubernetes:apps/v1:Deployment monitoring-exporters/Deployment/openstack/exporters-openstack
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: openstack
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-openstack
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: openstack
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-monitoring-database: [unknown]
      labels:
        app.kubernetes.io/component: openstack
        app.kubernetes.io/instance: exporters
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: exporters
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/openstack_exporter.py
            - /etc/exporter/queries.json
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: monitoring-database
          image: quay.io/airshipit/keystone:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: server
            timeoutSeconds: 10
          name: openstack
          ports:
            - containerPort: 9180
              name: server
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 10
            tcpSocket:
              port: server
            timeoutSeconds: 10
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            periodSeconds: 2
            tcpSocket:
              port: server
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ca
              name: ca
              readOnly: true
            - mountPath: /etc/exporter
              name: configuration
              readOnly: true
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
      serviceAccountName: exporters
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
              app.kubernetes.io/component: openstack
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: openstack
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: ca
          secret:
            defaultMode: 288
            secretName: database-ca-bundle
        - name: configuration
          projected:
            sources:
              - configMap:
                  name: exporters-queries-json-5862e2ed3eac
        - name: programs
          projected:
            sources:
              - configMap:
                  name: exporters-openstack-exporter-py-fbdcaf9ddc23
---
# kubernetes:apps/v1:Deployment monitoring-exporters/Deployment/openstack/exporters-ovn
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: ovn
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-ovn
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: ovn
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: ovn
        app.kubernetes.io/instance: exporters
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: exporters
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/python
            - /programs/ovn_exporter.py
            - "9476"
            - /etc/ovn-tls/identity.pem
          image: quay.io/airshipit/neutron:2026.1-ubuntu_noble
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: server
            timeoutSeconds: 10
          name: ovn
          ports:
            - containerPort: 9476
              name: server
          readinessProbe:
            failureThreshold: 3
            periodSeconds: 10
            tcpSocket:
              port: server
            timeoutSeconds: 10
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            periodSeconds: 2
            tcpSocket:
              port: server
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/ovn-tls
              name: identity
              readOnly: true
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
      serviceAccountName: exporters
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
              app.kubernetes.io/component: ovn
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: ovn
              app.kubernetes.io/instance: exporters
              app.kubernetes.io/name: exporters
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
        - name: identity
          secret:
            defaultMode: 288
            secretName: ovn-tls
        - name: programs
          projected:
            sources:
              - configMap:
                  name: exporters-ovn-exporter-py-f84107bd5a1f
---
# kubernetes:core/v1:ConfigMap monitoring-exporters/ConfigMap/openstack/exporters-blackbox-yaml-07d747102c37
apiVersion: v1
data:
  blackbox.yaml: |
    modules:
      public:
        prober: http
        http:
          valid_status_codes:
            - 300
          preferred_ip_protocol: ip4
          tls_config:
            insecure_skip_verify: true
      http_2xx:
        prober: http
        http:
          valid_status_codes:
            - 200
            - 300
            - 301
            - 302
            - 400
            - 401
            - 404
          follow_redirects: false
          preferred_ip_protocol: ip4
          tls_config:
            ca_file: /etc/authority/ca.crt
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-blackbox-yaml-07d747102c37
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap monitoring-exporters/ConfigMap/openstack/exporters-my-cnf-0f88c1aaebea
apiVersion: v1
data:
  my.cnf: |
    [client]
    user = monitoring
    ssl-ca = /etc/authority/ca.crt
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-my-cnf-0f88c1aaebea
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap monitoring-exporters/ConfigMap/openstack/exporters-openstack-exporter-py-fbdcaf9ddc23
apiVersion: v1
data:
  openstack_exporter.py: |
    """Serves the results of SQL queries as metrics. They run on a timer, so scrapes put no load on the database.

    Usage: openstack_exporter.py FILE    see openstack-exporter.ts; DATABASE_PASSWORD is set
    """

    import json
    import os
    import pathlib
    import signal
    import sys
    import time
    from typing import Any

    import prometheus_client
    import pymysql
    from prometheus_client.core import Metric

    INTERVAL = 20
    QUERY_SECONDS = 5
    MAX_ROWS = 5000


    class Snapshot:
        """The samples of one round of queries."""

        def __init__(self) -> None:
            self.metrics: dict[str, Metric] = {}

        def add(self, name: str, value: float, **labels: Any) -> None:
            name = f"openstack_{name}"
            metric = self.metrics.setdefault(name, Metric(name, "See docs/operate/monitoring.md.", "gauge"))
            metric.add_sample(name, {label: str(text) for label, text in labels.items()}, float(value))

        def collect(self) -> list[Metric]:
            return list(self.metrics.values())


    def connect(database: dict[str, Any]) -> pymysql.Connection:
        return pymysql.connect(
            **database,
            password=os.environ["DATABASE_PASSWORD"],
            # An open transaction would block schema migrations.
            autocommit=True,
            init_command=f"SET max_statement_time = {QUERY_SECONDS}, sql_select_limit = {MAX_ROWS}",
            connect_timeout=QUERY_SECONDS,
            read_timeout=2 * QUERY_SECONDS,
            cursorclass=pymysql.cursors.DictCursor,
        )


    def read(settings: dict[str, Any]) -> Snapshot:
        snapshot = Snapshot()
        for service, queries in settings["queries"].items():
            try:
                with connect(settings["database"]) as connection, connection.cursor() as cursor:
                    for name, query in queries.items():
                        cursor.execute(query)
                        for row in cursor:
                            snapshot.add(name, service=service, **row)
                snapshot.add("query_success", True, service=service)
            except pymysql.Error as error:
                print(f"cannot query the database of {service}: {error}", flush=True)
                snapshot.add("query_success", False, service=service)
        return snapshot


    def main(file: str) -> None:
        # The first process of a container has no default action.
        signal.signal(signal.SIGTERM, lambda *_: sys.exit())
        settings = json.loads(pathlib.Path(file).read_text())
        served = Snapshot()
        prometheus_client.REGISTRY.register(served)
        prometheus_client.start_http_server(settings["port"])
        while True:
            served.metrics = read(settings).metrics
            time.sleep(INTERVAL)


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-openstack-exporter-py-fbdcaf9ddc23
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap monitoring-exporters/ConfigMap/openstack/exporters-ovn-exporter-py-f84107bd5a1f
apiVersion: v1
data:
  ovn_exporter.py: |
    """Metrics of one server of OVN's databases, for Prometheus: GET /probe?target=HOST:PORT

    ovn_exporter.py PORT IDENTITY      IDENTITY: file with OVN's key and certificate
    """

    import http.server
    import json
    import signal
    import socket
    import subprocess
    import sys
    import time
    import typing
    import urllib.parse

    # Not ports and flows: OVSDB counts rows by sending them all.
    COUNTED = {"OVN_Northbound": ["Logical_Switch", "Logical_Router", "Load_Balancer"], "OVN_Southbound": ["Chassis"]}

    # Each heartbeat costs two writes per node. A list of Neutron's agents requests one at about this rate.
    HEARTBEAT_SECONDS = 30
    METADATA_HEARTBEAT = "neutron:ovn-metadata-sb-cfg"


    def call(verb: str, target: str, database: str, operations: list[dict[str, typing.Any]]) -> typing.Any:
        host, port = target.split(":")
        # ovsdb-client does not complete names.
        server = f"ssl:{socket.gethostbyname(host)}:{port}"
        tls = [f"--{option}={sys.argv[2]}" for option in ("private-key", "certificate", "ca-cert")]
        command = ["ovsdb-client", *tls, "--timeout=4", "--no-leader-only", verb, server]
        return json.loads(subprocess.check_output([*command, json.dumps([database, *operations])]))


    def select(target: str, database: str, tables: list[str], columns: list[str]) -> list[list[dict[str, typing.Any]]]:
        """The rows of each table."""
        query = [{"op": "select", "table": table, "where": [], "columns": columns} for table in tables]
        return [result["rows"] for result in call("query", target, database, query)]


    def request_heartbeat(northbound: str) -> None:
        """Increments the counter that every agent copies. ovn-northd then sets its timestamp."""
        is_due = ["nb_cfg_timestamp", "<", int(time.time() - HEARTBEAT_SECONDS) * 1000]
        increment = {"op": "mutate", "table": "NB_Global", "where": [is_due], "mutations": [["nb_cfg", "+=", 1]]}
        call("transact", northbound, "OVN_Northbound", [increment])


    def northd_lag(northbound: str) -> int:
        """Heartbeats that have not reached the southbound database. Agents cannot miss these, so they look up."""
        [[counters]] = select(northbound, "OVN_Northbound", ["NB_Global"], ["nb_cfg", "sb_cfg"])
        return counters["nb_cfg"] - counters["sb_cfg"]


    def agents(southbound: str) -> dict[str, int]:
        """As in Neutron, an agent may be one heartbeat behind."""
        [[current]] = select(southbound, "OVN_Southbound", ["SB_Global"], ["nb_cfg"])
        [chassis] = select(southbound, "OVN_Southbound", ["Chassis_Private"], ["name", "nb_cfg", "external_ids"])
        found = {}
        for row in chassis:
            metadata = dict(row["external_ids"][1]).get(METADATA_HEARTBEAT)
            for binary, seen in {"ovn-controller": row["nb_cfg"], "neutron-ovn-metadata-agent": metadata}.items():
                if seen is not None:
                    labels = f'binary="{binary}",host={json.dumps(row["name"])}'
                    found[f"ovn_agent_up{{{labels}}}"] = current["nb_cfg"] - int(seen) <= 1
        return found


    def metrics(target: str) -> dict[str, int]:
        try:
            [databases] = select(target, "_Server", ["Database"], ["name", "connected", "leader"])
            [state] = [row for row in databases if row["name"] in COUNTED]
            found = {"ovn_database_up": state["connected"], "ovn_database_leader": state["leader"]}
            if state["leader"]:
                tables = COUNTED[state["name"]]
                for table, rows in zip(tables, select(target, state["name"], tables, ["_uuid"]), strict=True):
                    found[f'ovn_table_rows{{table="{table}"}}'] = len(rows)
                if state["name"] == "OVN_Northbound":
                    found["ovn_northd_lag"] = northd_lag(target)
                    request_heartbeat(target)
                else:
                    found |= agents(target)
            return found
        except (OSError, ValueError, subprocess.CalledProcessError):
            return {"ovn_database_up": 0}


    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            target = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(self.path).query)).get("target", "")
            text = "".join(f"{name} {value:d}\n" for name, value in metrics(target).items())
            # Without a line in the log.
            self.send_response_only(200)
            self.send_header("Content-Type", "text/plain; version=0.0.4")
            self.end_headers()
            self.wfile.write(text.encode())


    if __name__ == "__main__":
        # The first process of a container has no default action.
        signal.signal(signal.SIGTERM, lambda *_: sys.exit())
        http.server.ThreadingHTTPServer(("", int(sys.argv[1])), Handler).serve_forever()
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-ovn-exporter-py-f84107bd5a1f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap monitoring-exporters/ConfigMap/openstack/exporters-queries-json-5862e2ed3eac
apiVersion: v1
data:
  queries.json: |-
    {
     "port": 9180,
     "database": {
      "host": "database-proxy.openstack.svc",
      "port": 3307,
      "user": "monitoring",
      "ssl": {
       "ca": "/etc/ca/ca.crt",
       "check_hostname": false
      }
     },
     "queries": {
      "cinder": {
       "service_up": "SELECT host, `binary`, IF(MAX(disabled), 'disabled', 'enabled') AS status, MAX(COALESCE(updated_at, created_at) >= UTC_TIMESTAMP() - INTERVAL 60 SECOND) AS value\n  FROM cinder.services WHERE deleted = 0 AND `binary` NOT RLIKE 'api|metadata' GROUP BY host, `binary`",
       "resources": "SELECT status, 'volume' AS kind, COUNT(*) AS value FROM (SELECT status, created_at, updated_at FROM cinder.volumes WHERE deleted = 0) AS resources GROUP BY status",
       "resources_failed": "SELECT 'volume' AS kind, COUNT(*) AS value FROM (SELECT status, created_at, updated_at FROM cinder.volumes WHERE deleted = 0) AS resources WHERE (status LIKE 'error%') AND COALESCE(updated_at, created_at) > UTC_TIMESTAMP() - INTERVAL 1 HOUR",
       "resources_stuck": "SELECT 'volume' AS kind, COUNT(*) AS value FROM (SELECT status, created_at, updated_at FROM cinder.volumes WHERE deleted = 0) AS resources WHERE (status IN ('creating', 'attaching', 'detaching', 'extending', 'deleting')) AND NOT (COALESCE(updated_at, created_at) > UTC_TIMESTAMP() - INTERVAL 1 HOUR)"
      },
      "neutron": {
       "network_ips": "SELECT networks.id AS id, networks.name AS network, SUM(INET_ATON(last_ip) - INET_ATON(first_ip) + 1) AS value\n  FROM neutron.networks\n  JOIN neutron.subnets ON subnets.network_id = networks.id AND ip_version = 4\n  JOIN neutron.ipallocationpools AS pools ON pools.subnet_id = subnets.id \n  WHERE networks.id IN (SELECT object_id FROM neutron.networkrbacs WHERE target_project = '*')\n  GROUP BY networks.id, networks.name",
       "network_ips_used": "SELECT networks.id AS id, networks.name AS network, COUNT(ip_address) AS value\n  FROM neutron.networks\n  JOIN neutron.subnets ON subnets.network_id = networks.id AND ip_version = 4\n  JOIN neutron.ipallocationpools AS pools ON pools.subnet_id = subnets.id LEFT JOIN neutron.ipallocations AS used ON used.subnet_id = subnets.id\n      AND INET_ATON(ip_address) BETWEEN INET_ATON(first_ip) AND INET_ATON(last_ip)\n  WHERE networks.id IN (SELECT object_id FROM neutron.networkrbacs WHERE target_project = '*')\n  GROUP BY networks.id, networks.name"
      },
      "nova": {
       "capacity": "SELECT classes.name AS resource, COALESCE(SUM((total - reserved) * allocation_ratio), 0) AS value\n  FROM placement.resource_classes AS classes\n  LEFT JOIN placement.inventories ON resource_class_id = classes.id AND resource_provider_id NOT IN (SELECT providers.id FROM placement.resource_providers AS providers\n  JOIN nova.compute_nodes AS nodes ON nodes.uuid = providers.uuid AND nodes.deleted = 0\n  JOIN nova.services ON services.host = nodes.host AND services.deleted = 0\n  WHERE services.`binary` = 'nova-compute' AND services.disabled)\n  WHERE classes.name IN ('VCPU', 'PCPU', 'MEMORY_MB', 'DISK_GB') GROUP BY classes.name",
       "capacity_used": "SELECT classes.name AS resource, COALESCE(SUM(used), 0) AS value\n  FROM placement.resource_classes AS classes\n  LEFT JOIN placement.allocations ON resource_class_id = classes.id AND resource_provider_id NOT IN (SELECT providers.id FROM placement.resource_providers AS providers\n  JOIN nova.compute_nodes AS nodes ON nodes.uuid = providers.uuid AND nodes.deleted = 0\n  JOIN nova.services ON services.host = nodes.host AND services.deleted = 0\n  WHERE services.`binary` = 'nova-compute' AND services.disabled)\n  WHERE classes.name IN ('VCPU', 'PCPU', 'MEMORY_MB', 'DISK_GB') GROUP BY classes.name",
       "service_up": "SELECT host, `binary`, IF(MAX(disabled), 'disabled', 'enabled') AS status, MAX(forced_down IS NOT TRUE AND COALESCE(last_seen_up, created_at) >= UTC_TIMESTAMP() - INTERVAL 60 SECOND) AS value\n  FROM nova.services WHERE deleted = 0 AND `binary` NOT RLIKE 'api|metadata' GROUP BY host, `binary`",
       "resources": "SELECT status, 'instance' AS kind, COUNT(*) AS value FROM (SELECT vm_state AS status, task_state, created_at, updated_at FROM nova.instances WHERE deleted = 0 UNION ALL SELECT vm_state AS status, task_state, created_at, updated_at FROM nova_cell0.instances WHERE deleted = 0) AS resources GROUP BY status",
       "resources_failed": "SELECT 'instance' AS kind, COUNT(*) AS value FROM (SELECT vm_state AS status, task_state, created_at, updated_at FROM nova.instances WHERE deleted = 0 UNION ALL SELECT vm_state AS status, task_state, created_at, updated_at FROM nova_cell0.instances WHERE deleted = 0) AS resources WHERE (status = 'error') AND COALESCE(updated_at, created_at) > UTC_TIMESTAMP() - INTERVAL 1 HOUR",
       "resources_stuck": "SELECT 'instance' AS kind, COUNT(*) AS value FROM (SELECT vm_state AS status, task_state, created_at, updated_at FROM nova.instances WHERE deleted = 0 UNION ALL SELECT vm_state AS status, task_state, created_at, updated_at FROM nova_cell0.instances WHERE deleted = 0) AS resources WHERE (status = 'building' OR task_state IS NOT NULL) AND NOT (COALESCE(updated_at, created_at) > UTC_TIMESTAMP() - INTERVAL 1 HOUR)"
      }
     }
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-queries-json-5862e2ed3eac
  namespace: openstack
---
# kubernetes:core/v1:Service monitoring-exporters/Service/openstack/exporters-api
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-api
  namespace: openstack
spec:
  ports:
    - name: server
      port: 9115
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/name: exporters
  type: ClusterIP
---
# kubernetes:core/v1:Service monitoring-exporters/Service/openstack/exporters-database
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-database
  namespace: openstack
spec:
  ports:
    - name: server
      port: 9104
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/name: exporters
  type: ClusterIP
---
# kubernetes:core/v1:Service monitoring-exporters/Service/openstack/exporters-kubernetes
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-kubernetes
  namespace: openstack
spec:
  ports:
    - name: server
      port: 8080
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/name: exporters
  type: ClusterIP
---
# kubernetes:core/v1:Service monitoring-exporters/Service/openstack/exporters-openstack
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: openstack
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-openstack
  namespace: openstack
spec:
  ports:
    - name: server
      port: 9180
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: openstack
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/name: exporters
  type: ClusterIP
---
# kubernetes:core/v1:Service monitoring-exporters/Service/openstack/exporters-ovn
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: ovn
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-ovn
  namespace: openstack
spec:
  ports:
    - name: server
      port: 9476
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: ovn
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/name: exporters
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount monitoring-exporters/ServiceAccount/openstack/exporters
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters
  namespace: openstack
---
# kubernetes:core/v1:ServiceAccount monitoring-exporters/ServiceAccount/openstack/exporters-kubernetes
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-kubernetes
  namespace: openstack
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters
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
        - port: 8080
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
    - ports:
        - port: 3307
          protocol: TCP
      to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack
    - ports:
        - port: 443
          protocol: TCP
    - ports:
        - port: 10443
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters-api
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-api
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
      ports:
        - port: 9115
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters-database
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-database
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
      ports:
        - port: 9104
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-kubernetes
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
      ports:
        - port: 8080
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: kubernetes
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters-kubernetes-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-kubernetes-kubernetes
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
      app.kubernetes.io/component: kubernetes
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters-openstack
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: openstack
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-openstack
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
      ports:
        - port: 9180
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: openstack
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-exporters/NetworkPolicy/openstack/exporters-ovn
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: ovn
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-ovn
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: exporters
      ports:
        - port: 9476
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: ovn
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget monitoring-exporters/PodDisruptionBudget/openstack/exporters-api
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-api
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget monitoring-exporters/PodDisruptionBudget/openstack/exporters-database
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-database
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget monitoring-exporters/PodDisruptionBudget/openstack/exporters-kubernetes
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-kubernetes
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: kubernetes
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget monitoring-exporters/PodDisruptionBudget/openstack/exporters-openstack
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: openstack
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-openstack
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: openstack
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget monitoring-exporters/PodDisruptionBudget/openstack/exporters-ovn
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: ovn
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: exporters-ovn
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: ovn
      app.kubernetes.io/instance: exporters
      app.kubernetes.io/name: exporters
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole monitoring-exporters/ClusterRole/openstack-exporters-kubernetes
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: openstack-exporters-kubernetes
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
      - pods
    verbs:
      - list
      - watch
  - apiGroups:
      - apps
    resources:
      - daemonsets
      - deployments
      - statefulsets
    verbs:
      - list
      - watch
  - apiGroups:
      - autoscaling
    resources:
      - horizontalpodautoscalers
    verbs:
      - list
      - watch
  - apiGroups:
      - batch
    resources:
      - cronjobs
    verbs:
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding monitoring-exporters/ClusterRoleBinding/openstack-exporters-kubernetes
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: exporters
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: exporters
    app.kubernetes.io/part-of: genestack
  name: openstack-exporters-kubernetes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: openstack-exporters-kubernetes
subjects:
  - kind: ServiceAccount
    name: exporters-kubernetes
    namespace: openstack
---
# kubernetes:core/v1:Secret database-monitoring-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    k8s.mariadb.com/watch: ""
  name: monitoring-database
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# kubernetes:k8s.mariadb.com/v1alpha1:User database-monitoring-user
apiVersion: k8s.mariadb.com/v1alpha1
kind: User
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring
  namespace: openstack
spec:
  cleanupPolicy: Delete
  host: "%"
  mariaDbRef:
    name: database
  maxUserConnections: 0
  name: monitoring
  passwordSecretKeyRef:
    key: password
    name: monitoring-database
---
# random:index/randomPassword:RandomPassword database-monitoring-password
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
# kubernetes:core/v1:ConfigMap monitoring-configmap-dashboards
apiVersion: v1
data:
  dashboards.json: |-
    {
      "Services": {
        "Probe success ratio": "min by (service) (avg_over_time(probe_success[$window]))",
        "Probe duration, seconds": "max by (service) (max_over_time(probe_duration_seconds[$window]))",
        "Requests per second": "sum by (service) (rate(envoy_cluster_upstream_rq[$window]))",
        "Failed requests per second": "sum by (service) (rate(envoy_cluster_upstream_rq{envoy_response_code=~\"429|50[0234]\"}[$window])) or 0 * sum by (service) (rate(envoy_cluster_upstream_rq[$window]))",
        "Milliseconds per request, 95th percentile": "histogram_quantile(0.95, sum by (service, le) (rate(envoy_cluster_upstream_rq_time_bucket[$window])))"
      },
      "OpenStack": {
        "Services and agents down": "sum by (binary) (1 - max by (binary, host) (openstack_service_up or ovn_agent_up))",
        "Capacity usage ratio": "max by (resource) (openstack_capacity_used / (openstack_capacity > 0))",
        "IPv4 address usage ratio": "max by (network, id) (openstack_network_ips_used / openstack_network_ips)",
        "Resources by status": "max by (kind, status) (openstack_resources) or on () vector(0)",
        "Resources that failed in the last hour": "max by (kind) (openstack_resources_failed)",
        "Resources stuck": "max by (kind) (openstack_resources_stuck)"
      },
      "Database": {
        "Answers": "min by (server) (min_over_time(mysql_up[$window]))",
        "Connection usage ratio": "max by (server) (mysql_global_status_threads_connected / mysql_global_variables_max_connections)",
        "Queries per second": "max by (server) (rate(mysql_global_status_queries[$window]))",
        "Row lock waits per second": "max by (server) (rate(mysql_global_status_innodb_row_lock_waits[$window]))"
      },
      "Queue": {
        "Messages waiting": "sum by (pod) (rabbitmq_queue_messages_ready)",
        "Messages per second": "sum by (pod) (rate(rabbitmq_global_messages_received_total[$window]))",
        "Memory usage ratio": "max by (pod) (rabbitmq_process_resident_memory_bytes / rabbitmq_resident_memory_limit_bytes)",
        "Free disk, GiB": "min by (pod) (rabbitmq_disk_space_available_bytes) / 2^30"
      },
      "OVN": {
        "Answers": "min by (server) (min_over_time(ovn_database_up[$window]))",
        "Leads": "max by (server) (ovn_database_leader)",
        "Rows": "max by (table) (ovn_table_rows)"
      },
      "Backups": {
        "Hours since the last success": "(time() - max by (cronjob) (kube_cronjob_status_last_successful_time{cronjob=~\"backup-(points|drill)\"} or kube_cronjob_created{cronjob=~\"backup-(points|drill)\"})) / 3600",
        "Hours until the next run": "(max by (cronjob) (kube_cronjob_next_schedule_time{cronjob=~\"backup-(points|drill)\"}) - time()) / 3600"
      },
      "Kubernetes": {
        "Nodes ready": "min by (node) (kube_node_status_condition{condition=\"Ready\", status=\"true\"})",
        "Replicas as a share of the autoscaler's maximum": "max by (horizontalpodautoscaler) (kube_horizontalpodautoscaler_status_current_replicas / kube_horizontalpodautoscaler_spec_max_replicas)",
        "Volume usage ratio": "max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes\n  / (kubelet_volume_stats_used_bytes + kubelet_volume_stats_available_bytes))",
        "Container restarts": "sum by (namespace) (max without (instance) (increase(kube_pod_container_status_restarts_total[$window])))"
      }
    }
  index.html: |
    <!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width" />
        <meta http-equiv="refresh" content="60" />
        <title>Genestack</title>
        <link rel="stylesheet" href="uPlot.min.css" />
        <style>
          body {
            margin: 1.5rem;
            font-family: system-ui, sans-serif;
          }
          nav {
            display: flex;
            flex-wrap: wrap;
            gap: 1rem;
            margin-bottom: 0.5rem;
          }
          [aria-current] {
            font-weight: bold;
            text-decoration: none;
          }
          main {
            display: grid;
            grid-template-columns: repeat(auto-fill, minmax(min(32rem, 100%), 1fr));
            gap: 1.5rem;
          }
          h2 {
            font-size: 1rem;
          }
          #alerts p {
            color: #b00020;
          }
        </style>
        <script src="uPlot.iife.min.js"></script>
        <script src="page.js" type="module"></script>
      </head>
      <body>
        <nav id="dashboard"></nav>
        <nav id="range"></nav>
        <section id="alerts"></section>
        <main></main>
      </body>
    </html>
  page.js: |
    /* Shows the alerts that fire, and one dashboard of dashboards.json: https://prometheus.io/docs/prometheus/latest/querying/api/ */

    const ranges = { hour: 3600, day: 86_400, week: 604_800 };
    const points = 240;

    /** @type {(parent: Element, tag: string, text?: string) => HTMLElement} */
    const add = (parent, tag, text = "") =>
      parent.appendChild(Object.assign(document.createElement(tag), { textContent: text }));

    /** @type {(path: string, parameters?: object) => Promise<any>} */
    async function ask(path, parameters) {
      const { data, error } = await (await fetch(`../api/v1/${path}?${new URLSearchParams(parameters)}`)).json();
      if (error) throw new Error(error);
      return data;
    }

    /**
     * Links to all choices of a parameter of the URL, and gives the one that is chosen.
     * @type {<Choice>(parameter: string, choices: Record<string, Choice>) => Choice}
     */
    function choose(parameter, choices) {
      const search = new URLSearchParams(location.search);
      const names = Object.keys(choices);
      const chosen = names.find((name) => name === search.get(parameter)) ?? names[0];
      for (const name of names) {
        search.set(parameter, name);
        const link = add(document.getElementById(parameter), "a", name);
        link.href = `?${search}`;
        if (name === chosen) link.ariaCurrent = "page";
      }
      return choices[chosen];
    }

    /** @type {(section: HTMLElement) => Promise<void>} */
    async function showAlerts(section) {
      const firing = (await ask("alerts")).alerts.filter(
        ({ state, labels }) => state === "firing" && labels.severity !== "none",
      );
      add(section, "h2", `Alerts: ${firing.length || "none"}`);
      for (const { labels, annotations } of firing)
        add(add(section, "p", `${annotations.summary ?? labels.alertname}. `), "code", annotations.remedy);
    }

    /** @type {(section: HTMLElement, expression: string, seconds: number) => Promise<unknown>} */
    async function showGraph(section, expression, seconds) {
      const step = seconds / points;
      const end = Math.floor(Date.now() / 1000);
      const start = end - seconds;
      const query = expression.replaceAll("$window", `${Math.max(step, 60)}s`);
      const { result } = await ask("query_range", { query, start, end, step });
      if (result.length === 0) return add(section, "p", "No data");
      const times = Array.from({ length: points + 1 }, (_, index) => start + index * step);
      const lines = result.map(({ values }) => {
        const byTime = new Map(values);
        return times
          .map((time) => Number(byTime.get(time)))
          .map((value) => (Number.isFinite(value) ? value : null));
      });
      const series = result.map(({ metric }, index) => ({
        label: Object.values(metric).join(" "),
        stroke: `hsl(${210 + (360 * index) / result.length} 70% 40%)`,
      }));
      const scales = { y: { range: (_plot, min, max) => [Math.min(min, 0), max * 1.1 || 1] } };
      const options = { width: section.clientWidth, height: 200, scales, series: [{}, ...series] };
      return new uPlot(options, [times, ...lines], section);
    }

    const graphs = choose("dashboard", await (await fetch("dashboards.json")).json());
    const seconds = choose("range", ranges);
    for (const [title, expression] of Object.entries(graphs)) {
      const section = add(document.querySelector("main"), "section");
      add(section, "h2", title).title = expression;
      showGraph(section, expression, seconds).catch((error) => add(section, "p", error.message));
    }
    await showAlerts(document.getElementById("alerts"));
  uPlot.iife.min.js: |
    /*! https://github.com/leeoniya/uPlot (v1.6.32) */
    var uPlot=function(){"use strict";const l="u-off",e="u-label",t="width",n="height",i="top",o="bottom",s="left",r="right",u="#000",a=u+"0",f="mousemove",c="mousedown",h="mouseup",d="mouseenter",p="mouseleave",m="dblclick",g="change",x="dppxchange",w="--",_="undefined"!=typeof window,b=_?document:null,v=_?window:null,k=_?navigator:null;let y,M;function S(l,e){if(null!=e){let t=l.classList;!t.contains(e)&&t.add(e)}}function T(l,e){let t=l.classList;t.contains(e)&&t.remove(e)}function E(l,e,t){l.style[e]=t+"px"}function z(l,e,t,n){let i=b.createElement(l);return null!=e&&S(i,e),null!=t&&t.insertBefore(i,n),i}function D(l,e){return z("div",l,e)}const P=new WeakMap;function A(e,t,n,i,o){let s="translate("+t+"px,"+n+"px)";s!=P.get(e)&&(e.style.transform=s,P.set(e,s),0>t||0>n||t>i||n>o?S(e,l):T(e,l))}const W=new WeakMap;function Y(l,e,t){let n=e+t;n!=W.get(l)&&(W.set(l,n),l.style.background=e,l.style.borderColor=t)}const C=new WeakMap;function H(l,e,t,n){let i=e+""+t;i!=C.get(l)&&(C.set(l,i),l.style.height=t+"px",l.style.width=e+"px",l.style.marginLeft=n?-e/2+"px":0,l.style.marginTop=n?-t/2+"px":0)}const F={passive:!0},R={...F,capture:!0};function G(l,e,t,n){e.addEventListener(l,t,n?R:F)}function I(l,e,t){e.removeEventListener(l,t,F)}function L(l,e,t,n){let i;t=t||0;let o=2147483647>=(n=n||e.length-1);for(;n-t>1;)i=o?t+n>>1:sl((t+n)/2),l>e[i]?t=i:n=i;return l-e[t]>e[n]-l?n:t}function O(l){return(e,t,n)=>{let i=-1,o=-1;for(let o=t;n>=o;o++)if(l(e[o])){i=o;break}for(let i=n;i>=t;i--)if(l(e[i])){o=i;break}return[i,o]}}_&&function l(){let e=devicePixelRatio;y!=e&&(y=e,M&&I(g,M,l),M=matchMedia(`(min-resolution: ${y-.001}dppx) and (max-resolution: ${y+.001}dppx)`),G(g,M,l),v.dispatchEvent(new CustomEvent(x)))}();const N=l=>null!=l,j=l=>null!=l&&l>0,U=O(N),V=O(j);function B(l,e,t,n){let i=hl(l),o=hl(e);l==e&&(-1==i?(l*=t,e/=t):(l/=t,e*=t));let s=10==t?dl:pl,r=1==o?ul:sl,u=(1==i?sl:ul)(s(ol(l))),a=r(s(ol(e))),f=cl(t,u),c=cl(t,a);return 10==t&&(0>u&&(f=Al(f,-u)),0>a&&(c=Al(c,-a))),n||2==t?(l=f*i,e=c*o):(l=Pl(l,f),e=Dl(e,c)),[l,e]}function $(l,e,t,n){let i=B(l,e,t,n);return 0==l&&(i[0]=0),0==e&&(i[1]=0),i}const J=.1,q={mode:3,pad:J},K={pad:0,soft:null,mode:0},X={min:K,max:K};function Z(l,e,t,n){return Ol(t)?ll(l,e,t):(K.pad=t,K.soft=n?0:null,K.mode=n?3:0,ll(l,e,X))}function Q(l,e){return null==l?e:l}function ll(l,e,t){let n=t.min,i=t.max,o=Q(n.pad,0),s=Q(i.pad,0),r=Q(n.hard,-gl),u=Q(i.hard,gl),a=Q(n.soft,gl),f=Q(i.soft,-gl),c=Q(n.mode,0),h=Q(i.mode,0),d=e-l,p=dl(d),m=fl(ol(l),ol(e)),g=dl(m),x=ol(g-p);(1e-24>d||x>10)&&(d=0,0!=l&&0!=e||(d=1e-24,2==c&&a!=gl&&(o=0),2==h&&f!=-gl&&(s=0)));let w=d||m||1e3,_=dl(w),b=cl(10,sl(_)),v=Al(Pl(l-w*(0==d?0==l?.1:1:o),b/10),24),k=a>l||1!=c&&(3!=c||v>a)&&(2!=c||a>v)?gl:a,y=fl(r,k>v&&l>=k?k:al(k,v)),M=Al(Dl(e+w*(0==d?0==e?.1:1:s),b/10),24),S=e>f||1!=h&&(3!=h||f>M)&&(2!=h||M>f)?-gl:f,T=al(u,M>S&&S>=e?S:fl(S,M));return y==T&&0==y&&(T=100),[y,T]}const el=new Intl.NumberFormat(_?k.language:"en-US"),tl=l=>el.format(l),nl=Math,il=nl.PI,ol=nl.abs,sl=nl.floor,rl=nl.round,ul=nl.ceil,al=nl.min,fl=nl.max,cl=nl.pow,hl=nl.sign,dl=nl.log10,pl=nl.log2,ml=(l,e=1)=>nl.asinh(l/e),gl=1/0;function xl(l){return 1+(0|dl((l^l>>31)-(l>>31)))}function wl(l,e,t){return al(fl(l,e),t)}function _l(l){return"function"==typeof l}function bl(l){return _l(l)?l:()=>l}const vl=l=>l,kl=(l,e)=>e,yl=()=>null,Ml=()=>!0,Sl=(l,e)=>l==e,Tl=/\.\d*?(?=9{6,}|0{6,})/gm,El=l=>{if(Il(l)||Wl.has(l))return l;const e=""+l,t=e.match(Tl);if(null==t)return l;let n=t[0].length-1;if(-1!=e.indexOf("e-")){let[l,t]=e.split("e");return+`${El(l)}e${t}`}return Al(l,n)};function zl(l,e){return El(Al(El(l/e))*e)}function Dl(l,e){return El(ul(El(l/e))*e)}function Pl(l,e){return El(sl(El(l/e))*e)}function Al(l,e=0){if(Il(l))return l;let t=10**e;return rl(l*t*(1+Number.EPSILON))/t}const Wl=new Map;function Yl(l){return((""+l).split(".")[1]||"").length}function Cl(l,e,t,n){let i=[],o=n.map(Yl);for(let s=e;t>s;s++){let e=ol(s),t=Al(cl(l,s),e);for(let r=0;n.length>r;r++){let u=10==l?+`${n[r]}e${s}`:n[r]*t,a=(0>s?e:0)+(o[r]>s?o[r]:0),f=10==l?u:Al(u,a);i.push(f),Wl.set(f,a)}}return i}const Hl={},Fl=[],Rl=[null,null],Gl=Array.isArray,Il=Number.isInteger;function Ll(l){return"string"==typeof l}function Ol(l){let e=!1;if(null!=l){let t=l.constructor;e=null==t||t==Object}return e}function Nl(l){return null!=l&&"object"==typeof l}const jl=Object.getPrototypeOf(Uint8Array),Ul="__proto__";function Vl(l,e=Ol){let t;if(Gl(l)){let n=l.find((l=>null!=l));if(Gl(n)||e(n)){t=Array(l.length);for(let n=0;l.length>n;n++)t[n]=Vl(l[n],e)}else t=l.slice()}else if(l instanceof jl)t=l.slice();else if(e(l)){t={};for(let n in l)n!=Ul&&(t[n]=Vl(l[n],e))}else t=l;return t}function Bl(l){let e=arguments;for(let t=1;e.length>t;t++){let n=e[t];for(let e in n)e!=Ul&&(Ol(l[e])?Bl(l[e],Vl(n[e])):l[e]=Vl(n[e]))}return l}function $l(l,e,t){for(let n,i=0,o=-1;e.length>i;i++){let s=e[i];if(s>o){for(n=s-1;n>=0&&null==l[n];)l[n--]=null;for(n=s+1;t>n&&null==l[n];)l[o=n++]=null}}}const Jl="undefined"==typeof queueMicrotask?l=>Promise.resolve().then(l):queueMicrotask,ql=["January","February","March","April","May","June","July","August","September","October","November","December"],Kl=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Xl(l){return l.slice(0,3)}const Zl=Kl.map(Xl),Ql=ql.map(Xl),le={MMMM:ql,MMM:Ql,WWWW:Kl,WWW:Zl};function ee(l){return(10>l?"0":"")+l}const te={YYYY:l=>l.getFullYear(),YY:l=>(l.getFullYear()+"").slice(2),MMMM:(l,e)=>e.MMMM[l.getMonth()],MMM:(l,e)=>e.MMM[l.getMonth()],MM:l=>ee(l.getMonth()+1),M:l=>l.getMonth()+1,DD:l=>ee(l.getDate()),D:l=>l.getDate(),WWWW:(l,e)=>e.WWWW[l.getDay()],WWW:(l,e)=>e.WWW[l.getDay()],HH:l=>ee(l.getHours()),H:l=>l.getHours(),h:l=>{let e=l.getHours();return 0==e?12:e>12?e-12:e},AA:l=>12>l.getHours()?"AM":"PM",aa:l=>12>l.getHours()?"am":"pm",a:l=>12>l.getHours()?"a":"p",mm:l=>ee(l.getMinutes()),m:l=>l.getMinutes(),ss:l=>ee(l.getSeconds()),s:l=>l.getSeconds(),fff:l=>function(l){return(10>l?"00":100>l?"0":"")+l}(l.getMilliseconds())};function ne(l,e){e=e||le;let t,n=[],i=/\{([a-z]+)\}|[^{]+/gi;for(;t=i.exec(l);)n.push("{"==t[0][0]?te[t[1]]:t[0]);return l=>{let t="";for(let i=0;n.length>i;i++)t+="string"==typeof n[i]?n[i]:n[i](l,e);return t}}const ie=(new Intl.DateTimeFormat).resolvedOptions().timeZone,oe=l=>l%1==0,se=[1,2,2.5,5],re=Cl(10,-32,0,se),ue=Cl(10,0,32,se),ae=ue.filter(oe),fe=re.concat(ue),ce="{YYYY}",he="\n"+ce,de="{M}/{D}",pe="\n"+de,me=pe+"/{YY}",ge="{aa}",xe="{h}:{mm}"+ge,we="\n"+xe,_e=":{ss}",be=null;function ve(l){let e=1e3*l,t=60*e,n=60*t,i=24*n,o=30*i,s=365*i;return[(1==l?Cl(10,0,3,se).filter(oe):Cl(10,-3,0,se)).concat([e,5*e,10*e,15*e,30*e,t,5*t,10*t,15*t,30*t,n,2*n,3*n,4*n,6*n,8*n,12*n,i,2*i,3*i,4*i,5*i,6*i,7*i,8*i,9*i,10*i,15*i,o,2*o,3*o,4*o,6*o,s,2*s,5*s,10*s,25*s,50*s,100*s]),[[s,ce,be,be,be,be,be,be,1],[28*i,"{MMM}",he,be,be,be,be,be,1],[i,de,he,be,be,be,be,be,1],[n,"{h}"+ge,me,be,pe,be,be,be,1],[t,xe,me,be,pe,be,be,be,1],[e,_e,me+" "+xe,be,pe+" "+xe,be,we,be,1],[l,_e+".{fff}",me+" "+xe,be,pe+" "+xe,be,we,be,1]],function(e){return(r,u,a,f,c,h)=>{let d=[],p=c>=s,m=c>=o&&s>c,g=e(a),x=Al(g*l,3),w=Pe(g.getFullYear(),p?0:g.getMonth(),m||p?1:g.getDate()),_=Al(w*l,3);if(m||p){let t=m?c/o:0,n=p?c/s:0,i=x==_?x:Al(Pe(w.getFullYear()+n,w.getMonth()+t,1)*l,3),r=new Date(rl(i/l)),u=r.getFullYear(),a=r.getMonth();for(let o=0;f>=i;o++){let s=Pe(u+n*o,a+t*o,1),r=s-e(Al(s*l,3));i=Al((+s+r)*l,3),i>f||d.push(i)}}else{let o=i>c?c:i,s=_+(sl(a)-sl(x))+Dl(x-_,o);d.push(s);let p=e(s),m=p.getHours()+p.getMinutes()/t+p.getSeconds()/n,g=c/n,w=h/r.axes[u]._space;for(;s=Al(s+c,1==l?0:3),f>=s;)if(g>1){let l=sl(Al(m+g,6))%24,t=e(s).getHours()-l;t>1&&(t=-1),s-=t*n,m=(m+g)%24,.7>Al((s-d[d.length-1])/c,3)*w||d.push(s)}else d.push(s)}return d}}]}const[ke,ye,Me]=ve(1),[Se,Te,Ee]=ve(.001);function ze(l,e){return l.map((l=>l.map(((t,n)=>0==n||8==n||null==t?t:e(1==n||0==l[8]?t:l[1]+t)))))}function De(l,e){return(t,n,i,o,s)=>{let r,u,a,f,c,h,d=e.find((l=>s>=l[0]))||e[e.length-1];return n.map((e=>{let t=l(e),n=t.getFullYear(),i=t.getMonth(),o=t.getDate(),s=t.getHours(),p=t.getMinutes(),m=t.getSeconds(),g=n!=r&&d[2]||i!=u&&d[3]||o!=a&&d[4]||s!=f&&d[5]||p!=c&&d[6]||m!=h&&d[7]||d[1];return r=n,u=i,a=o,f=s,c=p,h=m,g(t)}))}}function Pe(l,e,t){return new Date(l,e,t)}function Ae(l,e){return e(l)}function We(l,e){return(t,n,i,o)=>null==o?w:e(l(n))}Cl(2,-53,53,[1]);const Ye={show:!0,live:!0,isolate:!1,mount:()=>{},markers:{show:!0,width:2,stroke:function(l,e){let t=l.series[e];return t.width?t.stroke(l,e):t.points.width?t.points.stroke(l,e):null},fill:function(l,e){return l.series[e].fill(l,e)},dash:"solid"},idx:null,idxs:null,values:[]},Ce=[0,0];function He(l,e,t,n=!0){return l=>{0==l.button&&(!n||l.target==e)&&t(l)}}function Fe(l,e,t,n=!0){return l=>{(!n||l.target==e)&&t(l)}}const Re={show:!0,x:!0,y:!0,lock:!1,move:function(l,e,t){return Ce[0]=e,Ce[1]=t,Ce},points:{one:!1,show:function(l,e){let i=l.cursor.points,o=D(),s=i.size(l,e);E(o,t,s),E(o,n,s);let r=s/-2;E(o,"marginLeft",r),E(o,"marginTop",r);let u=i.width(l,e,s);return u&&E(o,"borderWidth",u),o},size:function(l,e){return l.series[e].points.size},width:0,stroke:function(l,e){let t=l.series[e].points;return t._stroke||t._fill},fill:function(l,e){let t=l.series[e].points;return t._fill||t._stroke}},bind:{mousedown:He,mouseup:He,click:He,dblclick:He,mousemove:Fe,mouseleave:Fe,mouseenter:Fe},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(l,e)=>{e.stopPropagation(),e.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(l,e,t,n,i)=>n-i,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Ge={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Ie=Bl({},Ge,{filter:kl}),Le=Bl({},Ie,{size:10}),Oe=Bl({},Ge,{show:!1}),Ne='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',je="bold "+Ne,Ue={show:!0,scale:"x",stroke:u,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:je,side:2,grid:Ie,ticks:Le,border:Oe,font:Ne,lineGap:1.5,rotate:0},Ve={show:!0,scale:"x",auto:!1,sorted:1,min:gl,max:-gl,idxs:[]};function Be(l,e){return e.map((l=>null==l?"":tl(l)))}function $e(l,e,t,n,i,o,s){let r=[],u=Wl.get(i)||0;for(let l=t=s?t:Al(Dl(t,i),u);n>=l;l=Al(l+i,u))r.push(Object.is(l,-0)?0:l);return r}function Je(l,e,t,n,i){const o=[],s=l.scales[l.axes[e].scale].log,r=sl((10==s?dl:pl)(t));i=cl(s,r),10==s&&(i=fe[L(i,fe)]);let u=t,a=i*s;10==s&&(a=fe[L(a,fe)]);do{o.push(u),u+=i,10!=s||Wl.has(u)||(u=Al(u,Wl.get(i))),a>u||(a=(i=u)*s,10==s&&(a=fe[L(a,fe)]))}while(n>=u);return o}function qe(l,e,t,n,i){let o=l.scales[l.axes[e].scale].asinh,s=n>o?Je(l,e,fl(o,t),n,i):[o],r=0>n||t>0?[]:[0];return(-o>t?Je(l,e,fl(o,-n),-t,i):[o]).reverse().map((l=>-l)).concat(r,s)}const Ke=/./,Xe=/[12357]/,Ze=/[125]/,Qe=/1/,lt=(l,e,t,n)=>l.map(((l,i)=>4==e&&0==l||i%n==0&&t.test(l.toExponential()[0>l?1:0])?l:null));function et(l,e,t){let n=l.axes[t],i=n.scale,o=l.scales[i],s=l.valToPos,r=n._space,u=s(10,i),a=s(9,i)-u<r?s(7,i)-u<r?s(5,i)-u<r?Qe:Ze:Xe:Ke;if(a==Qe){let l=ol(s(1,i)-u);if(r>l)return lt(e.slice().reverse(),o.distr,a,ul(r/l)).reverse()}return lt(e,o.distr,a,1)}function tt(l,e,t){let n=l.axes[t],i=n.scale,o=n._space,s=l.valToPos,r=ol(s(1,i)-s(2,i));return o>r?lt(e.slice().reverse(),3,Ke,ul(o/r)).reverse():e}function nt(l,e,t,n){return null==n?w:null==e?"":tl(e)}const it={show:!0,scale:"y",stroke:u,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:je,side:3,grid:Ie,ticks:Le,border:Oe,font:Ne,lineGap:1.5,rotate:0},ot={scale:null,auto:!0,sorted:0,min:gl,max:-gl},st=(l,e,t,n,i)=>i,rt={show:!0,auto:!0,sorted:0,gaps:st,alpha:1,facets:[Bl({},ot,{scale:"x"}),Bl({},ot,{scale:"y"})]},ut={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:st,alpha:1,points:{show:function(l,e){let{scale:t,idxs:n}=l.series[0],i=l._data[0],o=l.valToPos(i[n[0]],t,!0),s=l.valToPos(i[n[1]],t,!0);return ol(s-o)/(l.series[e].points.space*y)>=n[1]-n[0]},filter:null},values:null,min:gl,max:-gl,idxs:[],path:null,clip:null};function at(l,e,t){return t/10}const ft={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},ct=Bl({},ft,{time:!1,ori:1}),ht={};function dt(l){let e=ht[l];return e||(e={key:l,plots:[],sub(l){e.plots.push(l)},unsub(l){e.plots=e.plots.filter((e=>e!=l))},pub(l,t,n,i,o,s,r){for(let u=0;e.plots.length>u;u++)e.plots[u]!=t&&e.plots[u].pub(l,t,n,i,o,s,r)}},null!=l&&(ht[l]=e)),e}function pt(l,e,t){const n=l.mode,i=l.series[e],o=2==n?l._data[e]:l._data,s=l.scales,r=l.bbox;let u=o[0],a=2==n?o[1]:o[e],f=2==n?s[i.facets[0].scale]:s[l.series[0].scale],c=2==n?s[i.facets[1].scale]:s[i.scale],h=r.left,d=r.top,p=r.width,m=r.height,g=l.valToPosH,x=l.valToPosV;return 0==f.ori?t(i,u,a,f,c,g,x,h,d,p,m,kt,Mt,Tt,zt,Pt):t(i,u,a,f,c,x,g,d,h,m,p,yt,St,Et,Dt,At)}function mt(l,e){let t=0,n=0,i=Q(l.bands,Fl);for(let l=0;i.length>l;l++){let o=i[l];o.series[0]==e?t=o.dir:o.series[1]==e&&(n|=1==o.dir?1:2)}return[t,1==n?-1:2==n?1:3==n?2:0]}function gt(l,e,t,n,i){let o=l.series[e],s=l.scales[2==l.mode?o.facets[1].scale:o.scale];return-1==i?s.min:1==i?s.max:3==s.distr?1==s.dir?s.min:s.max:0}function xt(l,e,t,n,i,o){return pt(l,e,((l,e,s,r,u,a,f,c,h,d,p)=>{let m=l.pxRound;const g=0==r.ori?Mt:St;let x,w;1==r.dir*(0==r.ori?1:-1)?(x=t,w=n):(x=n,w=t);let _=m(a(e[x],r,d,c)),b=m(f(s[x],u,p,h)),v=m(a(e[w],r,d,c)),k=m(f(1==o?u.max:u.min,u,p,h)),y=new Path2D(i);return g(y,v,k),g(y,_,k),g(y,_,b),y}))}function wt(l,e,t,n,i,o){let s=null;if(l.length>0){s=new Path2D;const r=0==e?Tt:Et;let u=t;for(let e=0;l.length>e;e++){let t=l[e];if(t[1]>t[0]){let l=t[0]-u;l>0&&r(s,u,n,l,n+o),u=t[1]}}let a=t+i-u,f=10;a>0&&r(s,u,n-f/2,a,n+o+f)}return s}function _t(l,e,t,n,i,o,s){let r=[],u=l.length;for(let a=1==i?t:n;a>=t&&n>=a;a+=i)if(null===e[a]){let f=a,c=a;if(1==i)for(;++a<=n&&null===e[a];)c=a;else for(;--a>=t&&null===e[a];)c=a;let h=o(l[f]),d=c==f?h:o(l[c]),p=f-i;h=s>0||0>p||p>=u?h:o(l[p]);let m=c+i;d=0>s||0>m||m>=u?d:o(l[m]),h>d||r.push([h,d])}return r}function bt(l){return 0==l?vl:1==l?rl:e=>zl(e,l)}function vt(l){let e=0==l?kt:yt,t=0==l?(l,e,t,n,i,o)=>{l.arcTo(e,t,n,i,o)}:(l,e,t,n,i,o)=>{l.arcTo(t,e,i,n,o)},n=0==l?(l,e,t,n,i)=>{l.rect(e,t,n,i)}:(l,e,t,n,i)=>{l.rect(t,e,i,n)};return(l,i,o,s,r,u=0,a=0)=>{0==u&&0==a?n(l,i,o,s,r):(u=al(u,s/2,r/2),a=al(a,s/2,r/2),e(l,i+u,o),t(l,i+s,o,i+s,o+r,u),t(l,i+s,o+r,i,o+r,a),t(l,i,o+r,i,o,a),t(l,i,o,i+s,o,u),l.closePath())}}const kt=(l,e,t)=>{l.moveTo(e,t)},yt=(l,e,t)=>{l.moveTo(t,e)},Mt=(l,e,t)=>{l.lineTo(e,t)},St=(l,e,t)=>{l.lineTo(t,e)},Tt=vt(0),Et=vt(1),zt=(l,e,t,n,i,o)=>{l.arc(e,t,n,i,o)},Dt=(l,e,t,n,i,o)=>{l.arc(t,e,n,i,o)},Pt=(l,e,t,n,i,o,s)=>{l.bezierCurveTo(e,t,n,i,o,s)},At=(l,e,t,n,i,o,s)=>{l.bezierCurveTo(t,e,i,n,s,o)};function Wt(){return(l,e,t,n,i)=>pt(l,e,((e,o,s,r,u,a,f,c,h,d,p)=>{let m,g,{pxRound:x,points:w}=e;0==r.ori?(m=kt,g=zt):(m=yt,g=Dt);const _=Al(w.width*y,3);let b=(w.size-w.width)/2*y,v=Al(2*b,3),k=new Path2D,M=new Path2D,{left:S,top:T,width:E,height:z}=l.bbox;Tt(M,S-v,T-v,E+2*v,z+2*v);const D=l=>{if(null!=s[l]){let e=x(a(o[l],r,d,c)),t=x(f(s[l],u,p,h));m(k,e+b,t),g(k,e,t,b,0,2*il)}};if(i)i.forEach(D);else for(let l=t;n>=l;l++)D(l);return{stroke:_>0?k:null,fill:k,clip:M,flags:3}}))}function Yt(l){return(e,t,n,i,o,s)=>{n!=i&&(o!=n&&s!=n&&l(e,t,n),o!=i&&s!=i&&l(e,t,i),l(e,t,s))}}const Ct=Yt(Mt),Ht=Yt(St);function Ft(l){const e=Q(l?.alignGaps,0);return(l,t,n,i)=>pt(l,t,((o,s,r,u,a,f,c,h,d,p,m)=>{[n,i]=U(r,n,i);let g,x,w=o.pxRound,_=l=>w(f(l,u,p,h)),b=l=>w(c(l,a,m,d));0==u.ori?(g=Mt,x=Ct):(g=St,x=Ht);const v=u.dir*(0==u.ori?1:-1),k={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:1},y=k.stroke;let M=!1;if(i-n<4*p)for(let l=1==v?n:i;l>=n&&i>=l;l+=v){let e=r[l];null===e?M=!0:null!=e&&g(y,_(s[l]),b(e))}else{let e,t,o,a=e=>l.posToVal(e,u.key,!0),f=null,c=null,h=_(s[1==v?n:i]),d=_(s[n]),p=_(s[i]),m=a(1==v?d+1:p-1);for(let l=1==v?n:i;l>=n&&i>=l;l+=v){let n=s[l],i=(1==v?m>n:n>m)?h:_(n),o=r[l];i==h?null!=o?(t=o,null==f?(g(y,i,b(t)),e=f=c=t):f>t?f=t:t>c&&(c=t)):null===o&&(M=!0):(null!=f&&x(y,h,b(f),b(c),b(e),b(t)),null!=o?(t=o,g(y,i,b(t)),f=c=e=t):(f=c=null,null===o&&(M=!0)),h=i,m=a(h+v))}null!=f&&f!=c&&o!=h&&x(y,h,b(f),b(c),b(e),b(t))}let[S,T]=mt(l,t);if(null!=o.fill||0!=S){let e=k.fill=new Path2D(y),r=b(o.fillTo(l,t,o.min,o.max,S)),u=_(s[n]),a=_(s[i]);-1==v&&([a,u]=[u,a]),g(e,a,r),g(e,u,r)}if(!o.spanGaps){let a=[];M&&a.push(..._t(s,r,n,i,v,_,e)),k.gaps=a=o.gaps(l,t,n,i,a),k.clip=wt(a,u.ori,h,d,p,m)}return 0!=T&&(k.band=2==T?[xt(l,t,n,i,y,-1),xt(l,t,n,i,y,1)]:xt(l,t,n,i,y,T)),k}))}function Rt(l,e,t,n,i,o,s=gl){if(l.length>1){let r=null;for(let u=0,a=1/0;l.length>u;u++)if(void 0!==e[u]){if(null!=r){let e=ol(l[u]-l[r]);a>e&&(a=e,s=ol(t(l[u],n,i,o)-t(l[r],n,i,o)))}r=u}}return s}function Gt(l,e,t,n,i){const o=l.length;if(2>o)return null;const s=new Path2D;if(t(s,l[0],e[0]),2==o)n(s,l[1],e[1]);else{let t=Array(o),n=Array(o-1),r=Array(o-1),u=Array(o-1);for(let t=0;o-1>t;t++)r[t]=e[t+1]-e[t],u[t]=l[t+1]-l[t],n[t]=r[t]/u[t];t[0]=n[0];for(let l=1;o-1>l;l++)0===n[l]||0===n[l-1]||n[l-1]>0!=n[l]>0?t[l]=0:(t[l]=3*(u[l-1]+u[l])/((2*u[l]+u[l-1])/n[l-1]+(u[l]+2*u[l-1])/n[l]),isFinite(t[l])||(t[l]=0));t[o-1]=n[o-2];for(let n=0;o-1>n;n++)i(s,l[n]+u[n]/3,e[n]+t[n]*u[n]/3,l[n+1]-u[n]/3,e[n+1]-t[n+1]*u[n]/3,l[n+1],e[n+1])}return s}const It=new Set;function Lt(){for(let l of It)l.syncRect(!0)}_&&(G("resize",v,Lt),G("scroll",v,Lt,!0),G(x,v,(()=>{en.pxRatio=y})));const Ot=Ft(),Nt=Wt();function jt(l,e,t,n){return(n?[l[0],l[1]].concat(l.slice(2)):[l[0]].concat(l.slice(1))).map(((l,n)=>Ut(l,n,e,t)))}function Ut(l,e,t,n){return Bl({},0==e?t:n,l)}function Vt(l,e,t){return null==e?Rl:[e,t]}const Bt=Vt;function $t(l,e,t){return null==e?Rl:Z(e,t,J,!0)}function Jt(l,e,t,n){return null==e?Rl:B(e,t,l.scales[n].log,!1)}const qt=Jt;function Kt(l,e,t,n){return null==e?Rl:$(e,t,l.scales[n].log,!1)}const Xt=Kt;function Zt(l,e,t,n,i){let o=fl(xl(l),xl(e)),s=e-l,r=L(i/n*s,t);do{let l=t[r],e=n*l/s;if(e>=i&&17>=o+(5>l?Wl.get(l):0))return[l,e]}while(++r<t.length);return[0,0]}function Qt(l){let e,t;return[l=l.replace(/(\d+)px/,((l,n)=>(e=rl((t=+n)*y))+"px")),e,t]}function ln(l){l.show&&[l.font,l.labelFont].forEach((l=>{let e=Al(l[2]*y,1);l[0]=l[0].replace(/[0-9.]+px/,e+"px"),l[1]=e}))}function en(u,g,_){const k={mode:Q(u.mode,1)},M=k.mode;function P(l,e,t,n){let i=e.valToPct(l);return n+t*(-1==e.dir?1-i:i)}function W(l,e,t,n){let i=e.valToPct(l);return n+t*(-1==e.dir?i:1-i)}function C(l,e,t,n){return 0==e.ori?P(l,e,t,n):W(l,e,t,n)}k.valToPosH=P,k.valToPosV=W;let F=!1;k.status=0;const R=k.root=D("uplot");null!=u.id&&(R.id=u.id),S(R,u.class),u.title&&(D("u-title",R).textContent=u.title);const O=z("canvas"),K=k.ctx=O.getContext("2d"),X=D("u-wrap",R);G("click",X,(l=>{l.target===el&&(Nn!=Gn||jn!=In)&&Zn.click(k,l)}),!0);const ll=k.under=D("u-under",X);X.appendChild(O);const el=k.over=D("u-over",X),tl=+Q((u=Vl(u)).pxAlign,1),sl=bt(tl);(u.plugins||[]).forEach((l=>{l.opts&&(u=l.opts(k,u)||u)}));const hl=u.ms||.001,pl=k.series=1==M?jt(u.series||[],Ve,ut,!1):function(l,e){return l.map(((l,t)=>0==t?{}:Bl({},e,l)))}(u.series||[null],rt),xl=k.axes=jt(u.axes||[],Ue,it,!0),vl=k.scales={},Tl=k.bands=u.bands||[];Tl.forEach((l=>{l.fill=bl(l.fill||null),l.dir=Q(l.dir,-1)}));const El=2==M?pl[1].facets[0].scale:pl[0].scale,Dl={axes:function(){for(let l=0;xl.length>l;l++){let e=xl[l];if(!e.show||!e._show)continue;let t,n,u=e.side,a=u%2,f=e.stroke(k,l),c=0==u||3==u?-1:1,[h,d]=e._found;if(null!=e.label){let s=rl((e._lpos+e.labelGap*c)*y);_n(e.labelFont[0],f,"center",2==u?i:o),K.save(),1==a?(t=n=0,K.translate(s,rl(lt+st/2)),K.rotate((3==u?-il:il)/2)):(t=rl(Qe+ot/2),n=s);let r=_l(e.label)?e.label(k,l,h,d):e.label;K.fillText(r,t,n),K.restore()}if(0==d)continue;let p=vl[e.scale],m=0==a?ot:st,g=0==a?Qe:lt,x=e._splits,w=2==p.distr?x.map((l=>pn[l])):x,_=2==p.distr?pn[x[1]]-pn[x[0]]:h,b=e.ticks,v=e.border,M=b.show?b.size:0,S=rl(M*y),T=rl((2==e.alignTo?e._size-M-e.gap:e.gap)*y),E=e._rotate*-il/180,z=sl(e._pos*y),D=z+(S+T)*c;n=0==a?D:0,t=1==a?D:0,_n(e.font[0],f,1==e.align?s:2==e.align?r:E>0?s:0>E?r:0==a?"center":3==u?r:s,E||1==a?"middle":2==u?i:o);let P=e.font[1]*e.lineGap,A=x.map((l=>sl(C(l,p,m,g)))),W=e._values;for(let l=0;W.length>l;l++){let e=W[l];if(null!=e){0==a?t=A[l]:n=A[l],e=""+e;let i=-1==e.indexOf("\n")?[e]:e.split(/\n/gm);for(let l=0;i.length>l;l++){let e=i[l];E?(K.save(),K.translate(t,n+l*P),K.rotate(E),K.fillText(e,0,0),K.restore()):K.fillText(e,t,n+l*P)}}}b.show&&zn(A,b.filter(k,w,l,d,_),a,u,z,S,Al(b.width*y,3),b.stroke(k,l),b.dash,b.cap);let Y=e.grid;Y.show&&zn(A,Y.filter(k,w,l,d,_),a,0==a?2:1,0==a?lt:Qe,0==a?st:ot,Al(Y.width*y,3),Y.stroke(k,l),Y.dash,Y.cap),v.show&&zn([z],[1],0==a?1:0,0==a?1:2,1==a?lt:Qe,1==a?st:ot,Al(v.width*y,3),v.stroke(k,l),v.dash,v.cap)}Ci("drawAxes")},series:function(){if(Gt>0){let l=pl.some((l=>l._focus))&&dn!=Tt.alpha;l&&(K.globalAlpha=dn=Tt.alpha),pl.forEach(((l,e)=>{if(e>0&&l.show&&(kn(e,!1),kn(e,!0),null==l._paths)){let t=dn;dn!=l.alpha&&(K.globalAlpha=dn=l.alpha);let n=2==M?[0,g[e][0].length-1]:function(l){let e=wl(Lt-1,0,Gt-1),t=wl(en+1,0,Gt-1);for(;null==l[e]&&e>0;)e--;for(;null==l[t]&&Gt-1>t;)t++;return[e,t]}(g[e]);l._paths=l.paths(k,e,n[0],n[1]),dn!=t&&(K.globalAlpha=dn=t)}})),pl.forEach(((l,e)=>{if(e>0&&l.show){let t=dn;dn!=l.alpha&&(K.globalAlpha=dn=l.alpha),null!=l._paths&&yn(e,!1);{let t=null!=l._paths?l._paths.gaps:null,n=l.points.show(k,e,Lt,en,t),i=l.points.filter(k,e,n,t);(n||i)&&(l.points._paths=l.points.paths(k,e,Lt,en,i),yn(e,!0))}dn!=t&&(K.globalAlpha=dn=t),Ci("drawSeries",e)}})),l&&(K.globalAlpha=dn=1)}}},Pl=(u.drawOrder||["axes","series"]).map((l=>Dl[l]));function Cl(l){const e=3==l.distr?e=>dl(e>0?e:l.clamp(k,e,l.min,l.max,l.key)):4==l.distr?e=>ml(e,l.asinh):100==l.distr?e=>l.fwd(e):l=>l;return t=>{let n=e(t),{_min:i,_max:o}=l;return(n-i)/(o-i)}}function Il(l){let e=vl[l];if(null==e){let t=(u.scales||Hl)[l]||Hl;if(null!=t.from){Il(t.from);let e=Bl({},vl[t.from],t,{key:l});e.valToPct=Cl(e),vl[l]=e}else{e=vl[l]=Bl({},l==El?ft:ct,t),e.key=l;let n=e.time,i=e.range,o=Gl(i);if((l!=El||2==M&&!n)&&(!o||null!=i[0]&&null!=i[1]||(i={min:null==i[0]?q:{mode:1,hard:i[0],soft:i[0]},max:null==i[1]?q:{mode:1,hard:i[1],soft:i[1]}},o=!1),!o&&Ol(i))){let l=i;i=(e,t,n)=>null==t?Rl:Z(t,n,l)}e.range=bl(i||(n?Bt:l==El?3==e.distr?qt:4==e.distr?Xt:Vt:3==e.distr?Jt:4==e.distr?Kt:$t)),e.auto=bl(!o&&e.auto),e.clamp=bl(e.clamp||at),e._min=e._max=null,e.valToPct=Cl(e)}}}Il("x"),Il("y"),1==M&&pl.forEach((l=>{Il(l.scale)})),xl.forEach((l=>{Il(l.scale)}));for(let l in u.scales)Il(l);const jl=vl[El],Ul=jl.distr;let $l,ql;0==jl.ori?(S(R,"u-hz"),$l=P,ql=W):(S(R,"u-vt"),$l=W,ql=P);const Kl={};for(let l in vl){let e=vl[l];null==e.min&&null==e.max||(Kl[l]={min:e.min,max:e.max},e.min=e.max=null)}const Xl=u.tzDate||(l=>new Date(rl(l/hl))),Zl=u.fmtDate||ne,Ql=1==hl?Me(Xl):Ee(Xl),le=De(Xl,ze(1==hl?ye:Te,Zl)),ee=We(Xl,Ae("{YYYY}-{MM}-{DD} {h}:{mm}{aa}",Zl)),te=[],ie=k.legend=Bl({},Ye,u.legend),oe=k.cursor=Bl({},Re,{drag:{y:2==M}},u.cursor),se=ie.show,re=oe.show,ue=ie.markers;let ce,he,de;ie.idxs=te,ue.width=bl(ue.width),ue.dash=bl(ue.dash),ue.stroke=bl(ue.stroke),ue.fill=bl(ue.fill);let pe,me=[],ge=[],xe=!1,we={};if(ie.live){const l=pl[1]?pl[1].values:null;xe=null!=l,pe=xe?l(k,1,0):{_:0};for(let l in pe)we[l]=w}if(se)if(ce=z("table","u-legend",R),de=z("tbody",null,ce),ie.mount(k,ce),xe){he=z("thead",null,ce,de);let l=z("tr",null,he);for(var _e in z("th",null,l),pe)z("th",e,l).textContent=_e}else S(ce,"u-inline"),ie.live&&S(ce,"u-live");const be={show:!0},ve={show:!1},Pe=new Map;function Ce(l,e,t,n=!0){const i=Pe.get(e)||{},o=oe.bind[l](k,e,t,n);o&&(G(l,e,i[l]=o),Pe.set(e,i))}function He(l,e){const t=Pe.get(e)||{};for(let n in t)null!=l&&n!=l||(I(n,e,t[n]),delete t[n]);null==l&&Pe.delete(e)}let Fe=0,Ge=0,Ie=0,Le=0,Oe=0,Ne=0,je=Oe,Ke=Ne,Xe=Ie,Ze=Le,Qe=0,lt=0,ot=0,st=0;k.bbox={};let ht=!1,pt=!1,mt=!1,xt=!1,wt=!1,_t=!1;function vt(l,e,t){(t||l!=k.width||e!=k.height)&&kt(l,e),An(!1),mt=!0,pt=!0,Jn()}function kt(l,e){k.width=Fe=Ie=l,k.height=Ge=Le=e,Oe=Ne=0,function(){let l=!1,e=!1,t=!1,n=!1;xl.forEach((i=>{if(i.show&&i._show){let{side:o,_size:s}=i,r=s+(null!=i.label?i.labelSize:0);r>0&&(o%2?(Ie-=r,3==o?(Oe+=r,n=!0):t=!0):(Le-=r,0==o?(Ne+=r,l=!0):e=!0))}})),Ct[0]=l,Ct[1]=t,Ct[2]=e,Ct[3]=n,Ie-=Rt[1]+Rt[3],Oe+=Rt[3],Le-=Rt[2]+Rt[0],Ne+=Rt[0]}(),function(){let l=Oe+Ie,e=Ne+Le,t=Oe,n=Ne;function i(i,o){switch(i){case 1:return l+=o,l-o;case 2:return e+=o,e-o;case 3:return t-=o,t+o;case 0:return n-=o,n+o}}xl.forEach((l=>{if(l.show&&l._show){let e=l.side;l._pos=i(e,l._size),null!=l.label&&(l._lpos=i(e,l.labelSize))}}))}();let t=k.bbox;Qe=t.left=zl(Oe*y,.5),lt=t.top=zl(Ne*y,.5),ot=t.width=zl(Ie*y,.5),st=t.height=zl(Le*y,.5)}const yt=3;if(k.setSize=function({width:l,height:e}){vt(l,e)},null==oe.dataIdx){let l=oe.hover,e=l.skip=new Set(l.skip??[]);e.add(void 0);let t=l.prox=bl(l.prox),n=l.bias??=0;oe.dataIdx=(l,i,o,s)=>{if(0==i)return o;let r=o,u=t(l,i,o,s)??gl,a=u>=0&&gl>u,f=0==jl.ori?Ie:Le,c=oe.left,h=g[0],d=g[i];if(e.has(d[o])){r=null;let l,t=null,i=null;if(0==n||-1==n)for(l=o;null==t&&l-- >0;)e.has(d[l])||(t=l);if(0==n||1==n)for(l=o;null==i&&l++<d.length;)e.has(d[l])||(i=l);if(null!=t||null!=i)if(a){let l=c-(null==t?-1/0:$l(h[t],jl,f,0)),e=(null==i?1/0:$l(h[i],jl,f,0))-c;l>e?e>u||(r=i):l>u||(r=t)}else r=null==i?t:null==t||o-t>i-o?i:t}else a&&ol(c-$l(h[o],jl,f,0))>u&&(r=null);return r}}const Mt=l=>{oe.event=l};oe.idxs=te,oe._lock=!1;let St=oe.points;St.show=bl(St.show),St.size=bl(St.size),St.stroke=bl(St.stroke),St.width=bl(St.width),St.fill=bl(St.fill);const Tt=k.focus=Bl({},u.focus||{alpha:.3},oe.focus),Et=Tt.prox>=0,zt=Et&&St.one;let Dt=[],Pt=[],At=[];function Wt(l,e){let t=St.show(k,e);if(t instanceof HTMLElement)return S(t,"u-cursor-pt"),S(t,l.class),A(t,-10,-10,Ie,Le),el.insertBefore(t,Dt[e]),t}function Yt(t,n){if(1==M||n>0){let l=1==M&&vl[t.scale].time,e=t.value;t.value=l?Ll(e)?We(Xl,Ae(e,Zl)):e||ee:e||nt,t.label=t.label||(l?"Time":"Value")}if(zt||n>0){t.width=null==t.width?1:t.width,t.paths=t.paths||Ot||yl,t.fillTo=bl(t.fillTo||gt),t.pxAlign=+Q(t.pxAlign,tl),t.pxRound=bt(t.pxAlign),t.stroke=bl(t.stroke||null),t.fill=bl(t.fill||null),t._stroke=t._fill=t._paths=t._focus=null;let l=function(l){return Al(1*(3+2*(l||1)),3)}(fl(1,t.width)),e=t.points=Bl({},{size:l,width:fl(1,.2*l),stroke:t.stroke,space:2*l,paths:Nt,_stroke:null,_fill:null},t.points);e.show=bl(e.show),e.filter=bl(e.filter),e.fill=bl(e.fill),e.stroke=bl(e.stroke),e.paths=bl(e.paths),e.pxAlign=t.pxAlign}if(se){let i=function(t,n){if(0==n&&(xe||!ie.live||2==M))return Rl;let i=[],o=z("tr","u-series",de,de.childNodes[n]);S(o,t.class),t.show||S(o,l);let s=z("th",null,o);if(ue.show){let l=D("u-marker",s);if(n>0){let e=ue.width(k,n);e&&(l.style.border=e+"px "+ue.dash(k,n)+" "+ue.stroke(k,n)),l.style.background=ue.fill(k,n)}}let r=D(e,s);for(var u in t.label instanceof HTMLElement?r.appendChild(t.label):r.textContent=t.label,n>0&&(ue.show||(r.style.color=t.width>0?ue.stroke(k,n):ue.fill(k,n)),Ce("click",s,(l=>{if(oe._lock)return;Mt(l);let e=pl.indexOf(t);if((l.ctrlKey||l.metaKey)!=ie.isolate){let l=pl.some(((l,t)=>t>0&&t!=e&&l.show));pl.forEach(((t,n)=>{n>0&&oi(n,l?n==e?be:ve:be,!0,Fi.setSeries)}))}else oi(e,{show:!t.show},!0,Fi.setSeries)}),!1),Et&&Ce(d,s,(l=>{oe._lock||(Mt(l),oi(pl.indexOf(t),ai,!0,Fi.setSeries))}),!1)),pe){let l=z("td","u-value",o);l.textContent="--",i.push(l)}return[o,i]}(t,n);me.splice(n,0,i[0]),ge.splice(n,0,i[1]),ie.values.push(null)}if(re){te.splice(n,0,null);let l=null;zt?0==n&&(l=Wt(t,n)):n>0&&(l=Wt(t,n)),Dt.splice(n,0,l),Pt.splice(n,0,0),At.splice(n,0,0)}Ci("addSeries",n)}k.addSeries=function(l,e){e=null==e?pl.length:e,l=1==M?Ut(l,e,Ve,ut):Ut(l,e,{},rt),pl.splice(e,0,l),Yt(pl[e],e)},k.delSeries=function(l){if(pl.splice(l,1),se){ie.values.splice(l,1),ge.splice(l,1);let e=me.splice(l,1)[0];He(null,e.firstChild),e.remove()}re&&(te.splice(l,1),Dt.splice(l,1)[0].remove(),Pt.splice(l,1),At.splice(l,1)),Ci("delSeries",l)};const Ct=[!1,!1,!1,!1];function Ht(l,e,t){let[n,i,o,s]=t,r=e%2,u=0;return 0==r&&(s||i)&&(u=0==e&&!n||2==e&&!o?rl(Ue.size/3):0),1==r&&(n||o)&&(u=1==e&&!i||3==e&&!s?rl(it.size/2):0),u}const Ft=k.padding=(u.padding||[Ht,Ht,Ht,Ht]).map((l=>bl(Q(l,Ht)))),Rt=k._padding=Ft.map(((l,e)=>l(k,e,Ct,0)));let Gt,Lt=null,en=null;const tn=1==M?pl[0].idxs:null;let nn,on,sn,rn,un,an,fn,cn,hn,dn,pn=null,mn=!1;function gn(l,e){if(k.data=k._data=g=null==l?[]:l,2==M){Gt=0;for(let l=1;pl.length>l;l++)Gt+=g[l][0].length}else{0==g.length&&(k.data=k._data=g=[[]]),pn=g[0],Gt=pn.length;let l=g;if(2==Ul){l=g.slice();let e=l[0]=Array(Gt);for(let l=0;Gt>l;l++)e[l]=l}k._data=g=l}if(An(!0),Ci("setData"),2==Ul&&(mt=!0),!1!==e){let l=jl;l.auto(k,mn)?xn():ii(El,l.min,l.max),xt=xt||oe.left>=0,_t=!0,Jn()}}function xn(){let l,e;mn=!0,1==M&&(Gt>0?(Lt=tn[0]=0,en=tn[1]=Gt-1,l=g[0][Lt],e=g[0][en],2==Ul?(l=Lt,e=en):l==e&&(3==Ul?[l,e]=B(l,l,jl.log,!1):4==Ul?[l,e]=$(l,l,jl.log,!1):jl.time?e=l+rl(86400/hl):[l,e]=Z(l,e,J,!0))):(Lt=tn[0]=l=null,en=tn[1]=e=null)),ii(El,l,e)}function wn(l,e,t,n,i,o){l??=a,t??=Fl,n??="butt",i??=a,o??="round",l!=nn&&(K.strokeStyle=nn=l),i!=on&&(K.fillStyle=on=i),e!=sn&&(K.lineWidth=sn=e),o!=un&&(K.lineJoin=un=o),n!=an&&(K.lineCap=an=n),t!=rn&&K.setLineDash(rn=t)}function _n(l,e,t,n){e!=on&&(K.fillStyle=on=e),l!=fn&&(K.font=fn=l),t!=cn&&(K.textAlign=cn=t),n!=hn&&(K.textBaseline=hn=n)}function bn(l,e,t,n,i=0){if(n.length>0&&l.auto(k,mn)&&(null==e||null==e.min)){let e=Q(Lt,0),o=Q(en,n.length-1),s=null==t.min?function(l,e,t,n=0,i=!1){let o=i?V:U,s=i?j:N;[e,t]=o(l,e,t);let r=l[e],u=l[e];if(e>-1)if(1==n)r=l[e],u=l[t];else if(-1==n)r=l[t],u=l[e];else for(let n=e;t>=n;n++){let e=l[n];s(e)&&(r>e?r=e:e>u&&(u=e))}return[r??gl,u??-gl]}(n,e,o,i,3==l.distr):[t.min,t.max];l.min=al(l.min,t.min=s[0]),l.max=fl(l.max,t.max=s[1])}}k.setData=gn;const vn={min:null,max:null};function kn(l,e){let t=e?pl[l].points:pl[l];t._stroke=t.stroke(k,l),t._fill=t.fill(k,l)}function yn(l,e){let t=e?pl[l].points:pl[l],{stroke:n,fill:i,clip:o,flags:s,_stroke:r=t._stroke,_fill:u=t._fill,_width:a=t.width}=t._paths;a=Al(a*y,3);let f=null,c=a%2/2;e&&null==u&&(u=a>0?"#fff":r);let h=1==t.pxAlign&&c>0;if(h&&K.translate(c,c),!e){let l=Qe-a/2,e=lt-a/2,t=ot+a,n=st+a;f=new Path2D,f.rect(l,e,t,n)}e?Sn(r,a,t.dash,t.cap,u,n,i,s,o):function(l,e,t,n,i,o,s,r,u,a,f){let c=!1;0!=u&&Tl.forEach(((h,d)=>{if(h.series[0]==l){let l,p=pl[h.series[1]],m=g[h.series[1]],x=(p._paths||Hl).band;Gl(x)&&(x=1==h.dir?x[0]:x[1]);let w=null;p.show&&x&&function(l,e,t){for(e=Q(e,0),t=Q(t,l.length-1);t>=e;){if(null!=l[e])return!0;e++}return!1}(m,Lt,en)?(w=h.fill(k,d)||o,l=p._paths.clip):x=null,Sn(e,t,n,i,w,s,r,u,a,f,l,x),c=!0}})),c||Sn(e,t,n,i,o,s,r,u,a,f)}(l,r,a,t.dash,t.cap,u,n,i,s,f,o),h&&K.translate(-c,-c)}const Mn=3;function Sn(l,e,t,n,i,o,s,r,u,a,f,c){wn(l,e,t,n,i),(u||a||c)&&(K.save(),u&&K.clip(u),a&&K.clip(a)),c?(r&Mn)==Mn?(K.clip(c),f&&K.clip(f),En(i,s),Tn(l,o,e)):2&r?(En(i,s),K.clip(c),Tn(l,o,e)):1&r&&(K.save(),K.clip(c),f&&K.clip(f),En(i,s),K.restore(),Tn(l,o,e)):(En(i,s),Tn(l,o,e)),(u||a||c)&&K.restore()}function Tn(l,e,t){t>0&&(e instanceof Map?e.forEach(((l,e)=>{K.strokeStyle=nn=e,K.stroke(l)})):null!=e&&l&&K.stroke(e))}function En(l,e){e instanceof Map?e.forEach(((l,e)=>{K.fillStyle=on=e,K.fill(l)})):null!=e&&l&&K.fill(e)}function zn(l,e,t,n,i,o,s,r,u,a){let f=s%2/2;1==tl&&K.translate(f,f),wn(r,s,u,a,r),K.beginPath();let c,h,d,p,m=i+(0==n||3==n?-o:o);0==t?(h=i,p=m):(c=i,d=m);for(let n=0;l.length>n;n++)null!=e[n]&&(0==t?c=d=l[n]:h=p=l[n],K.moveTo(c,h),K.lineTo(d,p));K.stroke(),1==tl&&K.translate(-f,-f)}function Dn(l){let e=!0;return xl.forEach(((t,n)=>{if(!t.show)return;let i=vl[t.scale];if(null==i.min)return void(t._show&&(e=!1,t._show=!1,An(!1)));t._show||(e=!1,t._show=!0,An(!1));let o=t.side,s=o%2,{min:r,max:u}=i,[a,f]=function(l,e,t,n){let i,o=xl[l];if(n>0){let s=o._space=o.space(k,l,e,t,n);i=Zt(e,t,o._incrs=o.incrs(k,l,e,t,n,s),n,s)}else i=[0,0];return o._found=i}(n,r,u,0==s?Ie:Le);if(0==f)return;let c=t._splits=t.splits(k,n,r,u,a,f,2==i.distr),h=2==i.distr?c.map((l=>pn[l])):c,d=2==i.distr?pn[c[1]]-pn[c[0]]:a,p=t._values=t.values(k,t.filter(k,h,n,f,d),n,f,d);t._rotate=2==o?t.rotate(k,p,n,f):0;let m=t._size;t._size=ul(t.size(k,p,n,l)),null!=m&&t._size!=m&&(e=!1)})),e}function Pn(l){let e=!0;return Ft.forEach(((t,n)=>{let i=t(k,n,Ct,l);i!=Rt[n]&&(e=!1),Rt[n]=i})),e}function An(l){pl.forEach(((e,t)=>{t>0&&(e._paths=null,l&&(1==M?(e.min=null,e.max=null):e.facets.forEach((l=>{l.min=null,l.max=null}))))}))}let Wn,Yn,Cn,Hn,Fn,Rn,Gn,In,Ln,On,Nn,jn,Un=!1,Vn=!1,Bn=[];function $n(){Vn=!1;for(let l=0;Bn.length>l;l++)Ci(...Bn[l]);Bn.length=0}function Jn(){Un||(Jl(qn),Un=!0)}function qn(){if(ht&&(function(){for(let l in vl){let e=vl[l];null==Kl[l]&&(null==e.min||null!=Kl[El]&&e.auto(k,mn))&&(Kl[l]=vn)}for(let l in vl){let e=vl[l];null==Kl[l]&&null!=e.from&&null!=Kl[e.from]&&(Kl[l]=vn)}null!=Kl[El]&&An(!0);let l={};for(let e in Kl){let t=Kl[e];if(null!=t){let n=l[e]=Vl(vl[e],Nl);if(null!=t.min)Bl(n,t);else if(e!=El||2==M)if(0==Gt&&null==n.from){let l=n.range(k,null,null,e);n.min=l[0],n.max=l[1]}else n.min=gl,n.max=-gl}}if(Gt>0){pl.forEach(((e,t)=>{if(1==M){let n=e.scale,i=Kl[n];if(null==i)return;let o=l[n];if(0==t){let l=o.range(k,o.min,o.max,n);o.min=l[0],o.max=l[1],Lt=L(o.min,g[0]),en=L(o.max,g[0]),en-Lt>1&&(o.min>g[0][Lt]&&Lt++,g[0][en]>o.max&&en--),e.min=pn[Lt],e.max=pn[en]}else e.show&&e.auto&&bn(o,i,e,g[t],e.sorted);e.idxs[0]=Lt,e.idxs[1]=en}else if(t>0&&e.show&&e.auto){let[n,i]=e.facets,o=n.scale,s=i.scale,[r,u]=g[t],a=l[o],f=l[s];null!=a&&bn(a,Kl[o],n,r,n.sorted),null!=f&&bn(f,Kl[s],i,u,i.sorted),e.min=i.min,e.max=i.max}}));for(let e in l){let t=l[e],n=Kl[e];if(null==t.from&&(null==n||null==n.min)){let l=t.range(k,t.min==gl?null:t.min,t.max==-gl?null:t.max,e);t.min=l[0],t.max=l[1]}}}for(let e in l){let t=l[e];if(null!=t.from){let n=l[t.from];if(null==n.min)t.min=t.max=null;else{let l=t.range(k,n.min,n.max,e);t.min=l[0],t.max=l[1]}}}let e={},t=!1;for(let n in l){let i=l[n],o=vl[n];if(o.min!=i.min||o.max!=i.max){o.min=i.min,o.max=i.max;let l=o.distr;o._min=3==l?dl(o.min):4==l?ml(o.min,o.asinh):100==l?o.fwd(o.min):o.min,o._max=3==l?dl(o.max):4==l?ml(o.max,o.asinh):100==l?o.fwd(o.max):o.max,e[n]=t=!0}}if(t){pl.forEach(((l,t)=>{2==M?t>0&&e.y&&(l._paths=null):e[l.scale]&&(l._paths=null)}));for(let l in e)mt=!0,Ci("setScale",l);re&&oe.left>=0&&(xt=_t=!0)}for(let l in Kl)Kl[l]=null}(),ht=!1),mt&&(function(){let l=!1,e=0;for(;!l;){e++;let t=Dn(e),n=Pn(e);l=e==yt||t&&n,l||(kt(k.width,k.height),pt=!0)}}(),mt=!1),pt){if(E(ll,s,Oe),E(ll,i,Ne),E(ll,t,Ie),E(ll,n,Le),E(el,s,Oe),E(el,i,Ne),E(el,t,Ie),E(el,n,Le),E(X,t,Fe),E(X,n,Ge),O.width=rl(Fe*y),O.height=rl(Ge*y),xl.forEach((({_el:e,_show:t,_size:n,_pos:i,side:o})=>{if(null!=e)if(t){let t=o%2==1;E(e,t?"left":"top",i-(3===o||0===o?n:0)),E(e,t?"width":"height",n),E(e,t?"top":"left",t?Ne:Oe),E(e,t?"height":"width",t?Le:Ie),T(e,l)}else S(e,l)})),nn=on=sn=un=an=fn=cn=hn=rn=null,dn=1,_i(!0),Oe!=je||Ne!=Ke||Ie!=Xe||Le!=Ze){An(!1);let l=Ie/Xe,e=Le/Ze;if(re&&!xt&&oe.left>=0){oe.left*=l,oe.top*=e,Cn&&A(Cn,rl(oe.left),0,Ie,Le),Hn&&A(Hn,0,rl(oe.top),Ie,Le);for(let t=0;Dt.length>t;t++){let n=Dt[t];null!=n&&(Pt[t]*=l,At[t]*=e,A(n,ul(Pt[t]),ul(At[t]),Ie,Le))}}if(ei.show&&!wt&&ei.left>=0&&ei.width>0){ei.left*=l,ei.width*=l,ei.top*=e,ei.height*=e;for(let l in ki)E(ti,l,ei[l])}je=Oe,Ke=Ne,Xe=Ie,Ze=Le}Ci("setSize"),pt=!1}Fe>0&&Ge>0&&(K.clearRect(0,0,O.width,O.height),Ci("drawClear"),Pl.forEach((l=>l())),Ci("draw")),ei.show&&wt&&(ni(ei),wt=!1),re&&xt&&(xi(null,!0,!1),xt=!1),ie.show&&ie.live&&_t&&(mi(),_t=!1),F||(F=!0,k.status=1,Ci("ready")),mn=!1,Un=!1}function Kn(l,e){let t=vl[l];if(null==t.from){if(0==Gt){let n=t.range(k,e.min,e.max,l);e.min=n[0],e.max=n[1]}if(e.min>e.max){let l=e.min;e.min=e.max,e.max=l}if(Gt>1&&null!=e.min&&null!=e.max&&1e-16>e.max-e.min)return;l==El&&2==t.distr&&Gt>0&&(e.min=L(e.min,g[0]),e.max=L(e.max,g[0]),e.min==e.max&&e.max++),Kl[l]=e,ht=!0,Jn()}}k.batch=function(l,e=!1){Un=!0,Vn=e,l(k),qn(),e&&Bn.length>0&&queueMicrotask($n)},k.redraw=(l,e)=>{mt=e||!1,!1!==l?ii(El,jl.min,jl.max):Jn()},k.setScale=Kn;let Xn=!1;const Zn=oe.drag;let Qn=Zn.x,li=Zn.y;re&&(oe.x&&(Wn=D("u-cursor-x",el)),oe.y&&(Yn=D("u-cursor-y",el)),0==jl.ori?(Cn=Wn,Hn=Yn):(Cn=Yn,Hn=Wn),Nn=oe.left,jn=oe.top);const ei=k.select=Bl({show:!0,over:!0,left:0,width:0,top:0,height:0},u.select),ti=ei.show?D("u-select",ei.over?el:ll):null;function ni(l,e){if(ei.show){for(let e in l)ei[e]=l[e],e in ki&&E(ti,e,l[e]);!1!==e&&Ci("setSelect")}}function ii(l,e,t){Kn(l,{min:e,max:t})}function oi(e,t,n,i){null!=t.focus&&function(l){if(l!=ui){let e=null==l,t=1!=Tt.alpha;pl.forEach(((n,i)=>{if(1==M||i>0){let o=e||0==i||i==l;n._focus=e?null:o,t&&function(l,e){pl[l].alpha=e,re&&null!=Dt[l]&&(Dt[l].style.opacity=e),se&&me[l]&&(me[l].style.opacity=e)}(i,o?1:Tt.alpha)}})),ui=l,t&&Jn()}}(e),null!=t.show&&pl.forEach(((n,i)=>{0>=i||e!=i&&null!=e||(n.show=t.show,function(e){if(pl[e].show)se&&T(me[e],l);else if(se&&S(me[e],l),re){let l=zt?Dt[0]:Dt[e];null!=l&&A(l,-10,-10,Ie,Le)}}(i),2==M?(ii(n.facets[0].scale,null,null),ii(n.facets[1].scale,null,null)):ii(n.scale,null,null),Jn())})),!1!==n&&Ci("setSeries",e,t),i&&Ii("setSeries",k,e,t)}let si,ri,ui;k.setSelect=ni,k.setSeries=oi,k.addBand=function(l,e){l.fill=bl(l.fill||null),l.dir=Q(l.dir,-1),Tl.splice(e=null==e?Tl.length:e,0,l)},k.setBand=function(l,e){Bl(Tl[l],e)},k.delBand=function(l){null==l?Tl.length=0:Tl.splice(l,1)};const ai={focus:!0};function fi(l,e,t){let n=vl[e];t&&(l=l/y-(1==n.ori?Ne:Oe));let i=Ie;1==n.ori&&(i=Le,l=i-l),-1==n.dir&&(l=i-l);let o=n._min,s=o+l/i*(n._max-o),r=n.distr;return 3==r?cl(10,s):4==r?((l,e=1)=>nl.sinh(l)*e)(s,n.asinh):100==r?n.bwd(s):s}function ci(l,e){E(ti,s,ei.left=l),E(ti,t,ei.width=e)}function hi(l,e){E(ti,i,ei.top=l),E(ti,n,ei.height=e)}se&&Et&&Ce(p,ce,(l=>{oe._lock||(Mt(l),null!=ui&&oi(null,ai,!0,Fi.setSeries))})),k.valToIdx=l=>L(l,g[0]),k.posToIdx=function(l,e){return L(fi(l,El,e),g[0],Lt,en)},k.posToVal=fi,k.valToPos=(l,e,t)=>0==vl[e].ori?P(l,vl[e],t?ot:Ie,t?Qe:0):W(l,vl[e],t?st:Le,t?lt:0),k.setCursor=(l,e,t)=>{Nn=l.left,jn=l.top,xi(null,e,t)};let di=0==jl.ori?ci:hi,pi=1==jl.ori?ci:hi;function mi(l,e){if(null!=l&&(l.idxs?l.idxs.forEach(((l,e)=>{te[e]=l})):(l=>void 0===l)(l.idx)||te.fill(l.idx),ie.idx=te[0]),se&&ie.live){for(let l=0;pl.length>l;l++)(l>0||1==M&&!xe)&&gi(l,te[l]);!function(){if(se&&ie.live)for(let l=2==M?1:0;pl.length>l;l++){if(0==l&&xe)continue;let e=ie.values[l],t=0;for(let n in e)ge[l][t++].firstChild.nodeValue=e[n]}}()}_t=!1,!1!==e&&Ci("setLegend")}function gi(l,e){let t,n=pl[l],i=0==l&&2==Ul?pn:g[l];xe?t=n.values(k,l,e)??we:(t=n.value(k,null==e?null:i[e],l,e),t=null==t?we:{_:t}),ie.values[l]=t}function xi(l,e,t){let n;Ln=Nn,On=jn,[Nn,jn]=oe.move(k,Nn,jn),oe.left=Nn,oe.top=jn,re&&(Cn&&A(Cn,rl(Nn),0,Ie,Le),Hn&&A(Hn,0,rl(jn),Ie,Le)),si=gl,ri=null;let i=0==jl.ori?Ie:Le,o=1==jl.ori?Ie:Le;if(0>Nn||0==Gt||Lt>en){n=oe.idx=null;for(let l=0;pl.length>l;l++){let e=Dt[l];null!=e&&A(e,-10,-10,Ie,Le)}Et&&oi(null,ai,!0,null==l&&Fi.setSeries),ie.live&&(te.fill(n),_t=!0)}else{let l,e,t;1==M&&(l=0==jl.ori?Nn:jn,e=fi(l,El),n=oe.idx=L(e,g[0],Lt,en),t=$l(g[0][n],jl,i,0));let s=-10,r=-10,u=0,a=0,f=!0,c="",h="";for(let l=2==M?1:0;pl.length>l;l++){let d=pl[l],p=te[l],m=null==p?null:1==M?g[l][p]:g[l][1][p],x=oe.dataIdx(k,l,n,e),w=null==x?null:1==M?g[l][x]:g[l][1][x];if(_t=_t||w!=m||x!=p,te[l]=x,l>0&&d.show){let e=null==x?-10:x==n?t:$l(1==M?g[0][x]:g[l][0][x],jl,i,0),p=null==w?-10:ql(w,1==M?vl[d.scale]:vl[d.facets[1].scale],o,0);if(Et&&null!=w){let e=1==jl.ori?Nn:jn,t=ol(Tt.dist(k,l,x,p,e));if(si>t){let n=Tt.bias;if(0!=n){let i=fi(e,d.scale),o=0>i?-1:1;o!=(0>w?-1:1)||(1==o?1==n?i>w:w>i:1==n?w>i:i>w)||(si=t,ri=l)}else si=t,ri=l}}if(_t||zt){let t,n;0==jl.ori?(t=e,n=p):(t=p,n=e);let i,o,d,m,g,x,w=!0,_=St.bbox;if(null!=_){w=!1;let e=_(k,l);d=e.left,m=e.top,i=e.width,o=e.height}else d=t,m=n,i=o=St.size(k,l);if(x=St.fill(k,l),g=St.stroke(k,l),zt)l!=ri||si>Tt.prox||(s=d,r=m,u=i,a=o,f=w,c=x,h=g);else{let e=Dt[l];null!=e&&(Pt[l]=d,At[l]=m,H(e,i,o,w),Y(e,x,g),A(e,ul(d),ul(m),Ie,Le))}}}}if(zt){let l=Tt.prox;if(_t||(null==ui?l>=si:si>l||ri!=ui)){let l=Dt[0];null!=l&&(Pt[0]=s,At[0]=r,H(l,u,a,f),Y(l,c,h),A(l,ul(s),ul(r),Ie,Le))}}}if(ei.show&&Xn)if(null!=l){let[e,t]=Fi.scales,[n,s]=Fi.match,[r,u]=l.cursor.sync.scales,a=l.cursor.drag;if(Qn=a._x,li=a._y,Qn||li){let a,f,c,h,d,{left:p,top:m,width:g,height:x}=l.select,w=l.scales[r].ori,_=l.posToVal,b=null!=e&&n(e,r),v=null!=t&&s(t,u);b&&Qn?(0==w?(a=p,f=g):(a=m,f=x),c=vl[e],h=$l(_(a,r),c,i,0),d=$l(_(a+f,r),c,i,0),di(al(h,d),ol(d-h))):di(0,i),v&&li?(1==w?(a=p,f=g):(a=m,f=x),c=vl[t],h=ql(_(a,u),c,o,0),d=ql(_(a+f,u),c,o,0),pi(al(h,d),ol(d-h))):pi(0,o)}else yi()}else{let l=ol(Ln-Fn),e=ol(On-Rn);if(1==jl.ori){let t=l;l=e,e=t}Qn=Zn.x&&l>=Zn.dist,li=Zn.y&&e>=Zn.dist;let t,n,s=Zn.uni;null!=s?Qn&&li&&(Qn=l>=s,li=e>=s,Qn||li||(e>l?li=!0:Qn=!0)):Zn.x&&Zn.y&&(Qn||li)&&(Qn=li=!0),Qn&&(0==jl.ori?(t=Gn,n=Nn):(t=In,n=jn),di(al(t,n),ol(n-t)),li||pi(0,o)),li&&(1==jl.ori?(t=Gn,n=Nn):(t=In,n=jn),pi(al(t,n),ol(n-t)),Qn||di(0,i)),Qn||li||(di(0,0),pi(0,0))}if(Zn._x=Qn,Zn._y=li,null==l){if(t){if(null!=Ri){let[l,e]=Fi.scales;Fi.values[0]=null!=l?fi(0==jl.ori?Nn:jn,l):null,Fi.values[1]=null!=e?fi(1==jl.ori?Nn:jn,e):null}Ii(f,k,Nn,jn,Ie,Le,n)}if(Et){let l=t&&Fi.setSeries,e=Tt.prox;null==ui?si>e||oi(ri,ai,!0,l):si>e?oi(null,ai,!0,l):ri!=ui&&oi(ri,ai,!0,l)}}_t&&(ie.idx=n,mi()),!1!==e&&Ci("setCursor")}k.setLegend=mi;let wi=null;function _i(l=!1){l?wi=null:(wi=el.getBoundingClientRect(),Ci("syncRect",wi))}function bi(l,e,t,n,i,o){oe._lock||Xn&&null!=l&&0==l.movementX&&0==l.movementY||(vi(l,e,t,n,i,o,0,!1,null!=l),null!=l?xi(null,!0,!0):xi(e,!0,!1))}function vi(l,e,t,n,i,o,s,r,u){if(null==wi&&_i(!1),Mt(l),null!=l)t=l.clientX-wi.left,n=l.clientY-wi.top;else{if(0>t||0>n)return Nn=-10,void(jn=-10);let[l,s]=Fi.scales,r=e.cursor.sync,[u,a]=r.values,[f,c]=r.scales,[h,d]=Fi.match,p=e.axes[0].side%2==1,m=0==jl.ori?Ie:Le,g=1==jl.ori?Ie:Le,x=p?o:i,w=p?i:o,_=p?n:t,b=p?t:n;if(t=null!=f?h(l,f)?C(u,vl[l],m,0):-10:m*(_/x),n=null!=c?d(s,c)?C(a,vl[s],g,0):-10:g*(b/w),1==jl.ori){let l=t;t=n,n=l}}!u||null!=e&&e.cursor.event.type!=f||(t>1&&Ie-1>t||(t=zl(t,Ie)),n>1&&Le-1>n||(n=zl(n,Le))),r?(Fn=t,Rn=n,[Gn,In]=oe.move(k,t,n)):(Nn=t,jn=n)}Object.defineProperty(k,"rect",{get:()=>(null==wi&&_i(!1),wi)});const ki={width:0,height:0,left:0,top:0};function yi(){ni(ki,!1)}let Mi,Si,Ti,Ei;function zi(l,e,t,n,i,o){Xn=!0,Qn=li=Zn._x=Zn._y=!1,vi(l,e,t,n,i,o,0,!0,!1),null!=l&&(Ce(h,b,Di,!1),Ii(c,k,Gn,In,Ie,Le,null));let{left:s,top:r,width:u,height:a}=ei;Mi=s,Si=r,Ti=u,Ei=a}function Di(l,e,t,n,i,o){Xn=Zn._x=Zn._y=!1,vi(l,e,t,n,i,o,0,!1,!0);let{left:s,top:r,width:u,height:a}=ei,f=u>0||a>0,c=Mi!=s||Si!=r||Ti!=u||Ei!=a;if(f&&c&&ni(ei),Zn.setScale&&f&&c){let l=s,e=u,t=r,n=a;if(1==jl.ori&&(l=r,e=a,t=s,n=u),Qn&&ii(El,fi(l,El),fi(l+e,El)),li)for(let l in vl){let e=vl[l];l!=El&&null==e.from&&e.min!=gl&&ii(l,fi(t+n,l),fi(t,l))}yi()}else oe.lock&&(oe._lock=!oe._lock,xi(e,!0,null!=l));null!=l&&(He(h,b),Ii(h,k,Nn,jn,Ie,Le,null))}function Pi(l){oe._lock||(Mt(l),xn(),yi(),null!=l&&Ii(m,k,Nn,jn,Ie,Le,null))}function Ai(){xl.forEach(ln),vt(k.width,k.height,!0)}G(x,v,Ai);const Wi={};Wi.mousedown=zi,Wi.mousemove=bi,Wi.mouseup=Di,Wi.dblclick=Pi,Wi.setSeries=(l,e,t,n)=>{-1!=(t=(0,Fi.match[2])(k,e,t))&&oi(t,n,!0,!1)},re&&(Ce(c,el,zi),Ce(f,el,bi),Ce(d,el,(l=>{Mt(l),_i(!1)})),Ce(p,el,(function(l){if(oe._lock)return;Mt(l);let e=Xn;if(Xn){let l,e,t=!0,n=!0,i=10;0==jl.ori?(l=Qn,e=li):(l=li,e=Qn),l&&e&&(t=i>=Nn||Nn>=Ie-i,n=i>=jn||jn>=Le-i),l&&t&&(Nn=Gn>Nn?0:Ie),e&&n&&(jn=In>jn?0:Le),xi(null,!0,!0),Xn=!1}Nn=-10,jn=-10,te.fill(null),xi(null,!0,!0),e&&(Xn=e)})),Ce(m,el,Pi),It.add(k),k.syncRect=_i);const Yi=k.hooks=u.hooks||{};function Ci(l,e,t){Vn?Bn.push([l,e,t]):l in Yi&&Yi[l].forEach((l=>{l.call(null,k,e,t)}))}(u.plugins||[]).forEach((l=>{for(let e in l.hooks)Yi[e]=(Yi[e]||[]).concat(l.hooks[e])}));const Hi=(l,e,t)=>t,Fi=Bl({key:null,setSeries:!1,filters:{pub:Ml,sub:Ml},scales:[El,pl[1]?pl[1].scale:null],match:[Sl,Sl,Hi],values:[null,null]},oe.sync);2==Fi.match.length&&Fi.match.push(Hi),oe.sync=Fi;const Ri=Fi.key,Gi=dt(Ri);function Ii(l,e,t,n,i,o,s){Fi.filters.pub(l,e,t,n,i,o,s)&&Gi.pub(l,e,t,n,i,o,s)}function Li(){Ci("init",u,g),gn(g||u.data,!1),Kl[El]?Kn(El,Kl[El]):xn(),wt=ei.show&&(ei.width>0||ei.height>0),xt=_t=!0,vt(u.width,u.height)}return Gi.sub(k),k.pub=function(l,e,t,n,i,o,s){Fi.filters.sub(l,e,t,n,i,o,s)&&Wi[l](null,e,t,n,i,o,s)},k.destroy=function(){Gi.unsub(k),It.delete(k),Pe.clear(),I(x,v,Ai),R.remove(),ce?.remove(),Ci("destroy")},pl.forEach(Yt),xl.forEach((function(l,e){if(l._show=l.show,l.show){let t=vl[l.scale];null==t&&(l.scale=l.side%2?pl[1].scale:El,t=vl[l.scale]);let n=t.time;l.size=bl(l.size),l.space=bl(l.space),l.rotate=bl(l.rotate),Gl(l.incrs)&&l.incrs.forEach((l=>{!Wl.has(l)&&Wl.set(l,Yl(l))})),l.incrs=bl(l.incrs||(2==t.distr?ae:n?1==hl?ke:Se:fe)),l.splits=bl(l.splits||(n&&1==t.distr?Ql:3==t.distr?Je:4==t.distr?qe:$e)),l.stroke=bl(l.stroke),l.grid.stroke=bl(l.grid.stroke),l.ticks.stroke=bl(l.ticks.stroke),l.border.stroke=bl(l.border.stroke);let i=l.values;l.values=Gl(i)&&!Gl(i[0])?bl(i):n?Gl(i)?De(Xl,ze(i,Zl)):Ll(i)?function(l,e){let t=ne(e);return(e,n)=>n.map((e=>t(l(e))))}(Xl,i):i||le:i||Be,l.filter=bl(l.filter||(3>t.distr||10!=t.log?3==t.distr&&2==t.log?tt:kl:et)),l.font=Qt(l.font),l.labelFont=Qt(l.labelFont),l._size=l.size(k,null,e,0),l._space=l._rotate=l._incrs=l._found=l._splits=l._values=null,l._size>0&&(Ct[e]=!0,l._el=D("u-axis",X))}})),_?_ instanceof HTMLElement?(_.appendChild(R),Li()):_(k,Li):Li(),k}en.assign=Bl,en.fmtNum=tl,en.rangeNum=Z,en.rangeLog=B,en.rangeAsinh=$,en.orient=pt,en.pxRatio=y,en.join=function(l,e){if(function(l){let e=l[0][0],t=e.length;for(let n=1;l.length>n;n++){let i=l[n][0];if(i.length!=t)return!1;if(i!=e)for(let l=0;t>l;l++)if(i[l]!=e[l])return!1}return!0}(l)){let e=l[0].slice();for(let t=1;l.length>t;t++)e.push(...l[t].slice(1));return function(l,e=100){const t=l.length;if(1>=t)return!0;let n=0,i=t-1;for(;i>=n&&null==l[n];)n++;for(;i>=n&&null==l[i];)i--;if(n>=i)return!0;const o=fl(1,sl((i-n+1)/e));for(let e=l[n],t=n+o;i>=t;t+=o){const n=l[t];if(null!=n){if(e>=n)return!1;e=n}}return!0}(e[0])||(e=function(l){let e=l[0],t=e.length,n=Array(t);for(let l=0;n.length>l;l++)n[l]=l;n.sort(((l,t)=>e[l]-e[t]));let i=[];for(let e=0;l.length>e;e++){let o=l[e],s=Array(t);for(let l=0;t>l;l++)s[l]=o[n[l]];i.push(s)}return i}(e)),e}let t=new Set;for(let e=0;l.length>e;e++){let n=l[e][0],i=n.length;for(let l=0;i>l;l++)t.add(n[l])}let n=[Array.from(t).sort(((l,e)=>l-e))],i=n[0].length,o=new Map;for(let l=0;i>l;l++)o.set(n[0][l],l);for(let t=0;l.length>t;t++){let s=l[t],r=s[0];for(let l=1;s.length>l;l++){let u=s[l],a=Array(i).fill(void 0),f=e?e[t][l]:1,c=[];for(let l=0;u.length>l;l++){let e=u[l],t=o.get(r[l]);null===e?0!=f&&(a[t]=e,2==f&&c.push(t)):a[t]=e}$l(a,c,i),n.push(a)}}return n},en.fmtDate=ne,en.tzDate=function(l,e){let t;return"UTC"==e||"Etc/UTC"==e?t=new Date(+l+6e4*l.getTimezoneOffset()):e==ie?t=l:(t=new Date(l.toLocaleString("en-US",{timeZone:e})),t.setMilliseconds(l.getMilliseconds())),t},en.sync=dt;{en.addGap=function(l,e,t){let n=l[l.length-1];n&&n[0]==e?n[1]=t:l.push([e,t])},en.clipGaps=wt;let l=en.paths={points:Wt};l.linear=Ft,l.stepped=function(l){const e=Q(l.align,1),t=Q(l.ascDesc,!1),n=Q(l.alignGaps,0),i=Q(l.extend,!1);return(l,o,s,r)=>pt(l,o,((u,a,f,c,h,d,p,m,g,x,w)=>{[s,r]=U(f,s,r);let _=u.pxRound,{left:b,width:v}=l.bbox,k=l=>_(d(l,c,x,m)),M=l=>_(p(l,h,w,g)),S=0==c.ori?Mt:St;const T={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:1},E=T.stroke,z=c.dir*(0==c.ori?1:-1);let D=M(f[1==z?s:r]),P=k(a[1==z?s:r]),A=P,W=P;i&&-1==e&&(W=b,S(E,W,D)),S(E,P,D);for(let l=1==z?s:r;l>=s&&r>=l;l+=z){let t=f[l];if(null==t)continue;let n=k(a[l]),i=M(t);1==e?S(E,n,D):S(E,A,i),S(E,n,i),D=i,A=n}let Y=A;i&&1==e&&(Y=b+v,S(E,Y,D));let[C,H]=mt(l,o);if(null!=u.fill||0!=C){let e=T.fill=new Path2D(E),t=M(u.fillTo(l,o,u.min,u.max,C));S(e,Y,t),S(e,W,t)}if(!u.spanGaps){let i=[];i.push(..._t(a,f,s,r,z,k,n));let h=u.width*y/2,d=t||1==e?h:-h,p=t||-1==e?-h:h;i.forEach((l=>{l[0]+=d,l[1]+=p})),T.gaps=i=u.gaps(l,o,s,r,i),T.clip=wt(i,c.ori,m,g,x,w)}return 0!=H&&(T.band=2==H?[xt(l,o,s,r,E,-1),xt(l,o,s,r,E,1)]:xt(l,o,s,r,E,H)),T}))},l.bars=function(l){const e=Q((l=l||Hl).size,[.6,gl,1]),t=l.align||0,n=l.gap||0;let i=l.radius;i=null==i?[0,0]:"number"==typeof i?[i,0]:i;const o=bl(i),s=1-e[0],r=Q(e[1],gl),u=Q(e[2],1),a=Q(l.disp,Hl),f=Q(l.each,(()=>{})),{fill:c,stroke:h}=a;return(l,e,i,d)=>pt(l,e,((p,m,g,x,w,_,b,v,k,M,S)=>{let T,E,z=p.pxRound,D=t,P=n*y,A=r*y,W=u*y;0==x.ori?[T,E]=o(l,e):[E,T]=o(l,e);const Y=x.dir*(0==x.ori?1:-1);let C,H,F,R=0==x.ori?Tt:Et,G=0==x.ori?f:(l,e,t,n,i,o,s)=>{f(l,e,t,i,n,s,o)},I=Q(l.bands,Fl).find((l=>l.series[0]==e)),L=p.fillTo(l,e,p.min,p.max,null!=I?I.dir:0),O=z(b(L,w,S,k)),N=M,j=z(p.width*y),U=!1,V=null,B=null,$=null,J=null;null==c||0!=j&&null==h||(U=!0,V=c.values(l,e,i,d),B=new Map,new Set(V).forEach((l=>{null!=l&&B.set(l,new Path2D)})),j>0&&($=h.values(l,e,i,d),J=new Map,new Set($).forEach((l=>{null!=l&&J.set(l,new Path2D)}))));let{x0:q,size:K}=a;if(null!=q&&null!=K){D=1,m=q.values(l,e,i,d),2==q.unit&&(m=m.map((e=>l.posToVal(v+e*M,x.key,!0))));let t=K.values(l,e,i,d);H=2==K.unit?t[0]*M:_(t[0],x,M,v)-_(0,x,M,v),N=Rt(m,g,_,x,M,v,N),F=N-H+P}else N=Rt(m,g,_,x,M,v,N),F=N*s+P,H=N-F;1>F&&(F=0),H/2>j||(j=0),5>F&&(z=vl);let X=F>0;H=z(wl(N-F-(X?j:0),W,A)),C=(0==D?H/2:D==Y?0:H)-D*Y*((0==D?P/2:0)+(X?j/2:0));const Z={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},ll=U?null:new Path2D;let el=null;if(null!=I)el=l.data[I.series[1]];else{let{y0:t,y1:n}=a;null!=t&&null!=n&&(g=n.values(l,e,i,d),el=t.values(l,e,i,d))}let tl=T*H,nl=E*H;for(let t=1==Y?i:d;t>=i&&d>=t;t+=Y){let n=g[t];if(null==n)continue;if(null!=el){let l=el[t]??0;if(n-l==0)continue;O=b(l,w,S,k)}let i=_(2!=x.distr||null!=a?m[t]:t,x,M,v),o=b(Q(n,L),w,S,k),s=z(i-C),r=z(fl(o,O)),u=z(al(o,O)),f=r-u;if(null!=n){let i=0>n?nl:tl,o=0>n?tl:nl;U?(j>0&&null!=$[t]&&R(J.get($[t]),s,u+sl(j/2),H,fl(0,f-j),i,o),null!=V[t]&&R(B.get(V[t]),s,u+sl(j/2),H,fl(0,f-j),i,o)):R(ll,s,u+sl(j/2),H,fl(0,f-j),i,o),G(l,e,t,s-j/2,u,H+j,f)}}return j>0?Z.stroke=U?J:ll:U||(Z._fill=0==p.width?p._fill:p._stroke??p._fill,Z.width=0),Z.fill=U?B:ll,Z}))},l.spline=function(l){return function(l,e){const t=Q(e?.alignGaps,0);return(e,n,i,o)=>pt(e,n,((s,r,u,a,f,c,h,d,p,m,g)=>{[i,o]=U(u,i,o);let x,w,_,b=s.pxRound,v=l=>b(c(l,a,m,d)),k=l=>b(h(l,f,g,p));0==a.ori?(x=kt,_=Mt,w=Pt):(x=yt,_=St,w=At);const y=a.dir*(0==a.ori?1:-1);let M=v(r[1==y?i:o]),S=M,T=[],E=[];for(let l=1==y?i:o;l>=i&&o>=l;l+=y)if(null!=u[l]){let e=v(r[l]);T.push(S=e),E.push(k(u[l]))}const z={stroke:l(T,E,x,_,w,b),fill:null,clip:null,band:null,gaps:null,flags:1},D=z.stroke;let[P,A]=mt(e,n);if(null!=s.fill||0!=P){let l=z.fill=new Path2D(D),t=k(s.fillTo(e,n,s.min,s.max,P));_(l,S,t),_(l,M,t)}if(!s.spanGaps){let l=[];l.push(..._t(r,u,i,o,y,v,t)),z.gaps=l=s.gaps(e,n,i,o,l),z.clip=wt(l,a.ori,d,p,m,g)}return 0!=A&&(z.band=2==A?[xt(e,n,i,o,D,-1),xt(e,n,i,o,D,1)]:xt(e,n,i,o,D,A)),z}))}(Gt,l)}}return en}();
  uPlot.min.css: '.uplot, .uplot *, .uplot *::before, .uplot *::after {box-sizing: border-box;}.uplot {font-family: system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji";line-height: 1.5;width: min-content;}.u-title {text-align: center;font-size: 18px;font-weight: bold;}.u-wrap {position: relative;user-select: none;}.u-over, .u-under {position: absolute;}.u-under {overflow: hidden;}.uplot canvas {display: block;position: relative;width: 100%;height: 100%;}.u-axis {position: absolute;}.u-legend {font-size: 14px;margin: auto;text-align: center;}.u-inline {display: block;}.u-inline * {display: inline-block;}.u-inline tr {margin-right: 16px;}.u-legend th {font-weight: 600;}.u-legend th > * {vertical-align: middle;display: inline-block;}.u-legend .u-marker {width: 1em;height: 1em;margin-right: 4px;background-clip: padding-box !important;}.u-inline.u-live th::after {content: ":";vertical-align: middle;}.u-inline:not(.u-live) .u-value {display: none;}.u-series > * {padding: 4px;}.u-series th {cursor: pointer;}.u-legend .u-off > * {opacity: 0.3;}.u-select {background: rgba(0,0,0,0.07);position: absolute;pointer-events: none;}.u-cursor-x, .u-cursor-y {position: absolute;left: 0;top: 0;pointer-events: none;will-change: transform;}.u-hz .u-cursor-x, .u-vt .u-cursor-y {height: 100%;border-right: 1px dashed #607D8B;}.u-hz .u-cursor-y, .u-vt .u-cursor-x {width: 100%;border-bottom: 1px dashed #607D8B;}.u-cursor-pt {position: absolute;top: 0;left: 0;border-radius: 50%;border: 0 solid;pointer-events: none;will-change: transform;/*this has to be !important since we set inline "background" shorthand */background-clip: padding-box !important;}.u-axis.u-off, .u-select.u-off, .u-cursor-x.u-off, .u-cursor-y.u-off, .u-cursor-pt.u-off {display: none;}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: dashboards
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: dashboards
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-backups
apiVersion: v1
data:
  genestack-backups.json: '{"uid":"genestack-backups","title":"Genestack: Backups","tags":["openstack"],"schemaVersion":39,"time":{"from":"now-6h","to":"now"},"templating":{"list":[{"name":"datasource","type":"datasource","query":"prometheus"}]},"panels":[{"id":1,"type":"timeseries","title":"Hours since the last success","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":0},"targets":[{"refId":"A","expr":"(time() - max by (cronjob) (kube_cronjob_status_last_successful_time{cronjob=~\"backup-(points|drill)\"} or kube_cronjob_created{cronjob=~\"backup-(points|drill)\"})) / 3600","legendFormat":"__auto"}]},{"id":2,"type":"timeseries","title":"Hours until the next run","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":0},"targets":[{"refId":"A","expr":"(max by (cronjob) (kube_cronjob_next_schedule_time{cronjob=~\"backup-(points|drill)\"}) - time()) / 3600","legendFormat":"__auto"}]}]}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-backups
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-backups
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-database
apiVersion: v1
data:
  genestack-database.json: '{"uid":"genestack-database","title":"Genestack: Database","tags":["openstack"],"schemaVersion":39,"time":{"from":"now-6h","to":"now"},"templating":{"list":[{"name":"datasource","type":"datasource","query":"prometheus"}]},"panels":[{"id":1,"type":"timeseries","title":"Answers","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":0},"targets":[{"refId":"A","expr":"min by (server) (min_over_time(mysql_up[$__rate_interval]))","legendFormat":"__auto"}]},{"id":2,"type":"timeseries","title":"Connection usage ratio","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":0},"targets":[{"refId":"A","expr":"max by (server) (mysql_global_status_threads_connected / mysql_global_variables_max_connections)","legendFormat":"__auto"}]},{"id":3,"type":"timeseries","title":"Queries per second","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":8},"targets":[{"refId":"A","expr":"max by (server) (rate(mysql_global_status_queries[$__rate_interval]))","legendFormat":"__auto"}]},{"id":4,"type":"timeseries","title":"Row lock waits per second","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":8},"targets":[{"refId":"A","expr":"max by (server) (rate(mysql_global_status_innodb_row_lock_waits[$__rate_interval]))","legendFormat":"__auto"}]}]}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-database
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-kubernetes
apiVersion: v1
data:
  genestack-kubernetes.json: "{\"uid\":\"genestack-kubernetes\",\"title\":\"Genestack: Kubernetes\",\"tags\":[\"openstack\"],\"schemaVersion\":39,\"time\":{\"from\":\"now-6h\",\"to\":\"now\"},\"templating\":{\"list\":[{\"name\":\"datasource\",\"type\":\"datasource\",\"query\":\"prometheus\"}]},\"panels\":[{\"id\":1,\"type\":\"timeseries\",\"title\":\"Nodes ready\",\"datasource\":{\"type\":\"prometheus\",\"uid\":\"${datasource}\"},\"gridPos\":{\"w\":12,\"h\":8,\"x\":0,\"y\":0},\"targets\":[{\"refId\":\"A\",\"expr\":\"min by (node) (kube_node_status_condition{condition=\\\"Ready\\\", status=\\\"true\\\"})\",\"legendFormat\":\"__auto\"}]},{\"id\":2,\"type\":\"timeseries\",\"title\":\"Replicas as a share of the autoscaler's maximum\",\"datasource\":{\"type\":\"prometheus\",\"uid\":\"${datasource}\"},\"gridPos\":{\"w\":12,\"h\":8,\"x\":12,\"y\":0},\"targets\":[{\"refId\":\"A\",\"expr\":\"max by (horizontalpodautoscaler) (kube_horizontalpodautoscaler_status_current_replicas / kube_horizontalpodautoscaler_spec_max_replicas)\",\"legendFormat\":\"__auto\"}]},{\"id\":3,\"type\":\"timeseries\",\"title\":\"Volume usage ratio\",\"datasource\":{\"type\":\"prometheus\",\"uid\":\"${datasource}\"},\"gridPos\":{\"w\":12,\"h\":8,\"x\":0,\"y\":8},\"targets\":[{\"refId\":\"A\",\"expr\":\"max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes\\n  / (kubelet_volume_stats_used_bytes + kubelet_volume_stats_available_bytes))\",\"legendFormat\":\"__auto\"}]},{\"id\":4,\"type\":\"timeseries\",\"title\":\"Container restarts\",\"datasource\":{\"type\":\"prometheus\",\"uid\":\"${datasource}\"},\"gridPos\":{\"w\":12,\"h\":8,\"x\":12,\"y\":8},\"targets\":[{\"refId\":\"A\",\"expr\":\"sum by (namespace) (max without (instance) (increase(kube_pod_container_status_restarts_total[$__rate_interval])))\",\"legendFormat\":\"__auto\"}]}]}"
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-kubernetes
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-kubernetes
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-openstack
apiVersion: v1
data:
  genestack-openstack.json: '{"uid":"genestack-openstack","title":"Genestack: OpenStack","tags":["openstack"],"schemaVersion":39,"time":{"from":"now-6h","to":"now"},"templating":{"list":[{"name":"datasource","type":"datasource","query":"prometheus"}]},"panels":[{"id":1,"type":"timeseries","title":"Services and agents down","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":0},"targets":[{"refId":"A","expr":"sum by (binary) (1 - max by (binary, host) (openstack_service_up or ovn_agent_up))","legendFormat":"__auto"}]},{"id":2,"type":"timeseries","title":"Capacity usage ratio","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":0},"targets":[{"refId":"A","expr":"max by (resource) (openstack_capacity_used / (openstack_capacity > 0))","legendFormat":"__auto"}]},{"id":3,"type":"timeseries","title":"IPv4 address usage ratio","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":8},"targets":[{"refId":"A","expr":"max by (network, id) (openstack_network_ips_used / openstack_network_ips)","legendFormat":"__auto"}]},{"id":4,"type":"timeseries","title":"Resources by status","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":8},"targets":[{"refId":"A","expr":"max by (kind, status) (openstack_resources) or on () vector(0)","legendFormat":"__auto"}]},{"id":5,"type":"timeseries","title":"Resources that failed in the last hour","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":16},"targets":[{"refId":"A","expr":"max by (kind) (openstack_resources_failed)","legendFormat":"__auto"}]},{"id":6,"type":"timeseries","title":"Resources stuck","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":16},"targets":[{"refId":"A","expr":"max by (kind) (openstack_resources_stuck)","legendFormat":"__auto"}]}]}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-openstack
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-openstack
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-ovn
apiVersion: v1
data:
  genestack-ovn.json: '{"uid":"genestack-ovn","title":"Genestack: OVN","tags":["openstack"],"schemaVersion":39,"time":{"from":"now-6h","to":"now"},"templating":{"list":[{"name":"datasource","type":"datasource","query":"prometheus"}]},"panels":[{"id":1,"type":"timeseries","title":"Answers","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":0},"targets":[{"refId":"A","expr":"min by (server) (min_over_time(ovn_database_up[$__rate_interval]))","legendFormat":"__auto"}]},{"id":2,"type":"timeseries","title":"Leads","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":0},"targets":[{"refId":"A","expr":"max by (server) (ovn_database_leader)","legendFormat":"__auto"}]},{"id":3,"type":"timeseries","title":"Rows","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":8},"targets":[{"refId":"A","expr":"max by (table) (ovn_table_rows)","legendFormat":"__auto"}]}]}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-ovn
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-ovn
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-queue
apiVersion: v1
data:
  genestack-queue.json: '{"uid":"genestack-queue","title":"Genestack: Queue","tags":["openstack"],"schemaVersion":39,"time":{"from":"now-6h","to":"now"},"templating":{"list":[{"name":"datasource","type":"datasource","query":"prometheus"}]},"panels":[{"id":1,"type":"timeseries","title":"Messages waiting","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":0},"targets":[{"refId":"A","expr":"sum by (pod) (rabbitmq_queue_messages_ready)","legendFormat":"__auto"}]},{"id":2,"type":"timeseries","title":"Messages per second","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":0},"targets":[{"refId":"A","expr":"sum by (pod) (rate(rabbitmq_global_messages_received_total[$__rate_interval]))","legendFormat":"__auto"}]},{"id":3,"type":"timeseries","title":"Memory usage ratio","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":8},"targets":[{"refId":"A","expr":"max by (pod) (rabbitmq_process_resident_memory_bytes / rabbitmq_resident_memory_limit_bytes)","legendFormat":"__auto"}]},{"id":4,"type":"timeseries","title":"Free disk, GiB","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":8},"targets":[{"refId":"A","expr":"min by (pod) (rabbitmq_disk_space_available_bytes) / 2^30","legendFormat":"__auto"}]}]}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-queue
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-queue
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ConfigMap monitoring-configmap-grafana-services
apiVersion: v1
data:
  genestack-services.json: '{"uid":"genestack-services","title":"Genestack: Services","tags":["openstack"],"schemaVersion":39,"time":{"from":"now-6h","to":"now"},"templating":{"list":[{"name":"datasource","type":"datasource","query":"prometheus"}]},"panels":[{"id":1,"type":"timeseries","title":"Probe success ratio","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":0},"targets":[{"refId":"A","expr":"min by (service) (avg_over_time(probe_success[$__rate_interval]))","legendFormat":"__auto"}]},{"id":2,"type":"timeseries","title":"Probe duration, seconds","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":0},"targets":[{"refId":"A","expr":"max by (service) (max_over_time(probe_duration_seconds[$__rate_interval]))","legendFormat":"__auto"}]},{"id":3,"type":"timeseries","title":"Requests per second","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":8},"targets":[{"refId":"A","expr":"sum by (service) (rate(envoy_cluster_upstream_rq[$__rate_interval]))","legendFormat":"__auto"}]},{"id":4,"type":"timeseries","title":"Failed requests per second","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":12,"y":8},"targets":[{"refId":"A","expr":"sum by (service) (rate(envoy_cluster_upstream_rq{envoy_response_code=~\"429|50[0234]\"}[$__rate_interval])) or 0 * sum by (service) (rate(envoy_cluster_upstream_rq[$__rate_interval]))","legendFormat":"__auto"}]},{"id":5,"type":"timeseries","title":"Milliseconds per request, 95th percentile","datasource":{"type":"prometheus","uid":"${datasource}"},"gridPos":{"w":12,"h":8,"x":0,"y":16},"targets":[{"refId":"A","expr":"histogram_quantile(0.95, sum by (service, le) (rate(envoy_cluster_upstream_rq_time_bucket[$__rate_interval])))","legendFormat":"__auto"}]}]}'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: grafana-services
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
    grafana_dashboard: "1"
  name: grafana-services
  namespace: openstack-monitoring
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-prometheus-cloud-0
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-prometheus-cloud-0
  namespace: openstack-monitoring
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 20Gi
---
# kubernetes:core/v1:PersistentVolumeClaimPatch data-prometheus-cloud-1
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    pulumi.com/patchForce: "true"
    pulumi.com/skipAwait: "true"
  name: data-prometheus-cloud-1
  namespace: openstack-monitoring
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 20Gi
---
# kubernetes:core/v1:ServiceAccount monitoring-serviceaccount-prometheus
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: prometheus
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: prometheus
  namespace: openstack-monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-cinder.services
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-cinder-services
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: cinder
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`host`)
    - SELECT (`binary`)
    - SELECT (`disabled`)
    - SELECT (`deleted`)
    - SELECT (`created_at`)
    - SELECT (`updated_at`)
  table: services
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-cinder.volumes
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-cinder-volumes
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: cinder
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`status`)
    - SELECT (`deleted`)
    - SELECT (`created_at`)
    - SELECT (`updated_at`)
  table: volumes
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-neutron.ipallocationpools
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-neutron-ipallocationpools
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: neutron
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`subnet_id`)
    - SELECT (`first_ip`)
    - SELECT (`last_ip`)
  table: ipallocationpools
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-neutron.ipallocations
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-neutron-ipallocations
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: neutron
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`subnet_id`)
    - SELECT (`ip_address`)
  table: ipallocations
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-neutron.networkrbacs
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-neutron-networkrbacs
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: neutron
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`object_id`)
    - SELECT (`target_project`)
  table: networkrbacs
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-neutron.networks
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-neutron-networks
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: neutron
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`id`)
    - SELECT (`name`)
  table: networks
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-neutron.subnets
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-neutron-subnets
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: neutron
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`id`)
    - SELECT (`network_id`)
    - SELECT (`ip_version`)
  table: subnets
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-nova.compute_nodes
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-nova-compute-nodes
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`uuid`)
    - SELECT (`host`)
    - SELECT (`deleted`)
  table: compute_nodes
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-nova.instances
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-nova-instances
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`vm_state`)
    - SELECT (`task_state`)
    - SELECT (`deleted`)
    - SELECT (`created_at`)
    - SELECT (`updated_at`)
  table: instances
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-nova.services
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-nova-services
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`host`)
    - SELECT (`binary`)
    - SELECT (`disabled`)
    - SELECT (`deleted`)
    - SELECT (`created_at`)
    - SELECT (`last_seen_up`)
    - SELECT (`forced_down`)
  table: services
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-nova_cell0.instances
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-nova-cell0-instances
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: nova_cell0
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`vm_state`)
    - SELECT (`task_state`)
    - SELECT (`deleted`)
    - SELECT (`created_at`)
    - SELECT (`updated_at`)
  table: instances
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-placement.allocations
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-placement-allocations
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: placement
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`resource_provider_id`)
    - SELECT (`resource_class_id`)
    - SELECT (`used`)
  table: allocations
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-placement.inventories
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-placement-inventories
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: placement
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`resource_provider_id`)
    - SELECT (`resource_class_id`)
    - SELECT (`total`)
    - SELECT (`reserved`)
    - SELECT (`allocation_ratio`)
  table: inventories
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-placement.resource_classes
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-placement-resource-classes
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: placement
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`id`)
    - SELECT (`name`)
  table: resource_classes
  username: monitoring
---
# kubernetes:k8s.mariadb.com/v1alpha1:Grant monitoring-grant-placement.resource_providers
apiVersion: k8s.mariadb.com/v1alpha1
kind: Grant
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-placement-resource-providers
  namespace: openstack
spec:
  cleanupPolicy: Delete
  database: placement
  host: "%"
  mariaDbRef:
    name: database
  privileges:
    - SELECT (`id`)
    - SELECT (`uuid`)
  table: resource_providers
  username: monitoring
---
# kubernetes:monitoring.coreos.com/v1:Alertmanager monitoring-alertmanager-cloud
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Available
  labels:
    app.kubernetes.io/component: cloud
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: cloud
  namespace: openstack-monitoring
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: alertmanager
          topologyKey: kubernetes.io/hostname
  automountServiceAccountToken: false
  image: quay.io/prometheus/alertmanager:v0.28.1
  replicas: 2
  resources:
    limits:
      memory: 256Mi
    requests:
      cpu: 10m
      memory: 32Mi
  securityContext:
    fsGroup: 65534
    runAsGroup: 65534
    runAsNonRoot: true
    runAsUser: 65534
    seccompProfile:
      type: RuntimeDefault
  storage:
    volumeClaimTemplate:
      metadata:
        name: data
      spec:
        resources:
          requests:
            storage: 1Gi
  version: v0.28.1
---
# kubernetes:monitoring.coreos.com/v1:PodMonitor monitoring-podmonitor-gateway
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: gateway
  namespace: openstack-monitoring
spec:
  namespaceSelector:
    matchNames:
      - operators
  podMetricsEndpoints:
    - metricRelabelings:
        - regex: httproute/[^/]+/([a-z]+)-.*
          sourceLabels:
            - envoy_cluster_name
          targetLabel: service
        - regex: xds_cluster
          replacement: envoy-gateway
          sourceLabels:
            - envoy_cluster_name
          targetLabel: service
      params:
        filter:
          - ^cluster\.httproute/[^.]+\.upstream_rq_(\d{3}|time)$|^cluster\.xds_cluster\.ssl\.certificate\.xds_certificate\.
      path: /stats/prometheus
      port: metrics
      relabelings:
        - replacement: gateway
          targetLabel: job
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/name: envoy
---
# kubernetes:monitoring.coreos.com/v1:PodMonitor monitoring-podmonitor-kubernetes
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: kubernetes
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: kubernetes
  namespace: openstack-monitoring
spec:
  namespaceSelector:
    matchNames:
      - openstack
  podMetricsEndpoints:
    - honorLabels: true
      port: server
      relabelings:
        - replacement: kubernetes
          targetLabel: job
  selector:
    matchLabels:
      app.kubernetes.io/component: kubernetes
      app.kubernetes.io/name: exporters
---
# kubernetes:monitoring.coreos.com/v1:PodMonitor monitoring-podmonitor-openstack
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: openstack
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: openstack
  namespace: openstack-monitoring
spec:
  namespaceSelector:
    matchNames:
      - openstack
  podMetricsEndpoints:
    - port: server
      relabelings:
        - replacement: openstack
          targetLabel: job
  selector:
    matchLabels:
      app.kubernetes.io/component: openstack
      app.kubernetes.io/name: exporters
---
# kubernetes:monitoring.coreos.com/v1:PodMonitor monitoring-podmonitor-queue
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: queue
  namespace: openstack-monitoring
spec:
  namespaceSelector:
    matchNames:
      - openstack
  podMetricsEndpoints:
    - port: prometheus
      relabelings:
        - replacement: queue
          targetLabel: job
  selector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: queue
---
# kubernetes:monitoring.coreos.com/v1:PodMonitor monitoring-podmonitor-volumes
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: volumes
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: volumes
  namespace: openstack-monitoring
spec:
  namespaceSelector:
    matchNames:
      - openstack
      - openstack-monitoring
  podMetricsEndpoints:
    - honorLabels: true
      interval: 30s
      metricRelabelings:
        - action: keep
          regex: kubelet_volume_stats_(used|available)_bytes;(openstack|openstack-monitoring)
          sourceLabels:
            - __name__
            - namespace
      relabelings:
        - action: keep
          regex: StatefulSet|ReplicaSet
          sourceLabels:
            - __meta_kubernetes_pod_controller_kind
        - replacement: $1:10250
          sourceLabels:
            - __meta_kubernetes_pod_host_ip
          targetLabel: __address__
        - regex: (.*:.*):10250
          replacement: "[$1]:10250"
          sourceLabels:
            - __address__
          targetLabel: __address__
        - replacement: volumes
          targetLabel: job
        - action: labeldrop
          regex: namespace|pod|container
      scheme: https
      scrapeTimeout: 30s
      tlsConfig:
        insecureSkipVerify: true
  scrapeClass: kubelet
  selector: {}
---
# kubernetes:monitoring.coreos.com/v1:Probe monitoring-probe-api
apiVersion: monitoring.coreos.com/v1
kind: Probe
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: api
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: api
  namespace: openstack-monitoring
spec:
  jobName: api
  prober:
    url: exporters-api.openstack.svc:9115
  targets:
    staticConfig:
      relabelingConfigs:
        - regex: https?://([a-z]+)-.*
          sourceLabels:
            - instance
          targetLabel: service
      static:
        - https://keystone-api.openstack.svc:5000
        - https://glance-api.openstack.svc:9292
        - https://placement-api.openstack.svc:8778
        - https://barbican-api.openstack.svc:9311
        - https://cinder-api.openstack.svc:8776
        - https://neutron-api.openstack.svc:9696
        - https://nova-api.openstack.svc:8774
        - https://heat-api.openstack.svc:8004
        - https://horizon-dashboard.openstack.svc:8080
        - https://skyline-console.openstack.svc:9999
---
# kubernetes:monitoring.coreos.com/v1:Probe monitoring-probe-database
apiVersion: monitoring.coreos.com/v1
kind: Probe
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: database
  namespace: openstack-monitoring
spec:
  jobName: database
  prober:
    url: exporters-database.openstack.svc:9104
  targets:
    staticConfig:
      relabelingConfigs:
        - regex: ([^.]+)\..*
          sourceLabels:
            - instance
          targetLabel: server
      static:
        - database-0.database-internal.openstack.svc:3306
        - database-1.database-internal.openstack.svc:3306
        - database-2.database-internal.openstack.svc:3306
---
# kubernetes:monitoring.coreos.com/v1:Probe monitoring-probe-ovn
apiVersion: monitoring.coreos.com/v1
kind: Probe
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: ovn
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: ovn
  namespace: openstack-monitoring
spec:
  jobName: ovn
  prober:
    url: exporters-ovn.openstack.svc:9476
  targets:
    staticConfig:
      relabelingConfigs:
        - regex: ([^.]+)\..*
          sourceLabels:
            - instance
          targetLabel: server
      static:
        - ovn-nb-0.openstack.svc:6641
        - ovn-nb-1.openstack.svc:6641
        - ovn-nb-2.openstack.svc:6641
        - ovn-sb-0.openstack.svc:6642
        - ovn-sb-1.openstack.svc:6642
        - ovn-sb-2.openstack.svc:6642
---
# kubernetes:monitoring.coreos.com/v1:Probe monitoring-probe-public
apiVersion: monitoring.coreos.com/v1
kind: Probe
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: public
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: public
  namespace: openstack-monitoring
spec:
  jobName: public
  module: public
  prober:
    url: exporters-api.openstack.svc:9115
  targets:
    staticConfig:
      relabelingConfigs:
        - regex: https://(.*)
          sourceLabels:
            - instance
          targetLabel: service
      static:
        - https://identity.cloud.example.org
---
# kubernetes:monitoring.coreos.com/v1:Prometheus monitoring-prometheus-cloud
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Available
  labels:
    app.kubernetes.io/component: cloud
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: cloud
  namespace: openstack-monitoring
spec:
  additionalArgs:
    - name: web.user-assets
      value: /etc/prometheus/configmaps/dashboards
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
          topologyKey: kubernetes.io/hostname
  alerting:
    alertmanagers:
      - name: alertmanager-operated
        port: web
  configMaps:
    - dashboards
  evaluationInterval: 10s
  image: quay.io/prometheus/prometheus:v3.13.7
  podMonitorSelector: {}
  probeSelector: {}
  replicas: 2
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: 20m
      memory: 256Mi
  retention: 15d
  retentionSize: 16384MB
  ruleSelector: {}
  scrapeClasses:
    - authorization:
        credentialsFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      name: kubelet
  scrapeInterval: 10s
  securityContext:
    fsGroup: 65534
    runAsGroup: 65534
    runAsNonRoot: true
    runAsUser: 65534
    seccompProfile:
      type: RuntimeDefault
  serviceAccountName: prometheus
  serviceDiscoveryRole: EndpointSlice
  serviceMonitorSelector: {}
  storage:
    volumeClaimTemplate:
      metadata:
        name: data
      spec:
        resources:
          requests:
            storage: 20Gi
  version: v3.13.7
---
# kubernetes:monitoring.coreos.com/v1:PrometheusRule monitoring-prometheusrule-alerts
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: alerts
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: alerts
  namespace: openstack-monitoring
spec:
  groups:
    - name: cloud
      rules:
        - alert: ApiDown
          annotations:
            remedy: kubectl get pods -n openstack -l app.kubernetes.io/name={{ $labels.service }}
            runbook_url: docs/recover/troubleshooting.md#apidown
            summary: "{{ $labels.service }} does not respond"
          expr: probe_success{job="api"} == 0
          for: 60s
          labels:
            severity: critical
        - alert: ApiErrors
          annotations:
            remedy: kubectl logs -n openstack -l app.kubernetes.io/name={{ $labels.service }}
            runbook_url: docs/recover/troubleshooting.md#apierrors
            summary: "{{ $labels.service }} fails more than a fifth of its requests"
          expr: sum by (service) (increase(envoy_cluster_upstream_rq{envoy_response_code=~"429|50[0234]"}[1m])) > 3 > 0.2 * sum by (service) (increase(envoy_cluster_upstream_rq[1m]))
          for: 60s
          labels:
            severity: critical
        - alert: DatabaseServerDown
          annotations:
            remedy: kubectl logs -n openstack {{ $labels.server }}; docs/operate/database.md
            runbook_url: docs/recover/troubleshooting.md#databaseserverdown
            summary: "{{ $labels.server }} refuses connections, or has left the Galera cluster"
          expr: mysql_up == 0 or (mysql_global_status_wsrep_ready == 0 and mysql_global_variables_wsrep_on == 1)
          for: 60s
          labels:
            severity: critical
        - alert: DatabaseConnectionsHigh
          annotations:
            remedy: raise genestack:database.maxConnections
            runbook_url: docs/recover/troubleshooting.md#databaseconnectionshigh
            summary: "{{ $labels.server }} has more than 85 % of its connections in use"
          expr: mysql_global_status_threads_connected > 0.85 * mysql_global_variables_max_connections
          for: 30s
          labels:
            severity: warning
        - alert: QueueBrokerDown
          annotations:
            remedy: kubectl get pods -n openstack -l app.kubernetes.io/component=rabbitmq
            runbook_url: docs/recover/troubleshooting.md#queuebrokerdown
            summary: A RabbitMQ node does not respond
          expr: (sum(up{job="queue"}) or vector(0)) < 3
          for: 60s
          labels:
            severity: critical
        - alert: QueueBlocksPublishers
          annotations:
            remedy: raise genestack:queue.storage.size or genestack:queue.memory
            runbook_url: docs/recover/troubleshooting.md#queueblockspublishers
            summary: "{{ $labels.pod }} has a disk or memory alarm, and blocks all publishers"
          expr: rabbitmq_alarms_free_disk_space_watermark + rabbitmq_alarms_memory_used_watermark > 0
          for: 20s
          labels:
            severity: critical
        - alert: OvnDatabaseDown
          annotations:
            remedy: kubectl logs -n openstack {{ $labels.server }}
            runbook_url: docs/recover/troubleshooting.md#ovndatabasedown
            summary: "{{ $labels.server }} does not respond, or has left its OVN database cluster"
          expr: ovn_database_up == 0
          for: 60s
          labels:
            severity: critical
        - alert: NodeDown
          annotations:
            remedy: kubectl describe node {{ $labels.node }}
            runbook_url: docs/recover/troubleshooting.md#nodedown
            summary: Node {{ $labels.node }} is not ready
          expr: min by (node) (kube_node_status_condition{condition="Ready", status="true"}) == 0
          for: 10s
          labels:
            severity: critical
        - alert: WorkloadDown
          annotations:
            remedy: kubectl describe pods -n {{ $labels.namespace }} {{ $labels.workload }}
            runbook_url: docs/recover/troubleshooting.md#workloaddown
            summary: No pod of {{ $labels.workload }} is ready
          expr: max by (namespace, workload) (label_replace(kube_deployment_status_replicas_ready == 0 and kube_deployment_spec_replicas > 0 and time() - kube_deployment_created > 600 unless kube_deployment_deletion_timestamp, "workload", "$1", "deployment", "(.*)") or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0 and time() - kube_statefulset_created > 600 unless kube_statefulset_deletion_timestamp, "workload", "$1", "statefulset", "(.*)"))
          for: 60s
          labels:
            severity: critical
        - alert: PodNotReady
          annotations:
            remedy: kubectl describe pod -n {{ $labels.namespace }} {{ $labels.pod }}
            runbook_url: docs/recover/troubleshooting.md#podnotready
            summary: "{{ $labels.pod }} is not ready"
          expr: max by (namespace, pod) (kube_pod_status_ready{condition="true"} or 0 * kube_pod_created) == 0 and on (namespace, pod) time() - kube_pod_created > 600 and on (namespace, pod) kube_pod_status_phase{phase=~"Pending|Running"} == 1 unless on (namespace, pod) (kube_pod_deletion_timestamp or kube_pod_owner{owner_kind="Job"})
          for: 40s
          labels:
            severity: warning
        - alert: CronJobFailed
          annotations:
            remedy: "read the log of its pod; then: kubectl create job -n openstack --from=cronjob/{{ $labels.cronjob }} NAME"
            runbook_url: docs/recover/troubleshooting.md#cronjobfailed
            summary: The last run of {{ $labels.cronjob }} failed, or has not ended in six hours
          expr: max by (cronjob) ( kube_cronjob_status_last_schedule_time > (kube_cronjob_status_last_successful_time or kube_cronjob_created) and kube_cronjob_status_active == 0 or min_over_time(kube_cronjob_status_last_schedule_time[15m]) > (kube_cronjob_status_last_successful_time or kube_cronjob_created) and changes(kube_cronjob_status_last_schedule_time[15m]) > 0 or time() - kube_cronjob_status_last_schedule_time > 6 * 3600 and kube_cronjob_status_active > 0)
          for: 10s
          labels:
            severity: warning
        - alert: RestorePointOverdue
          annotations:
            remedy: kubectl describe cronjob -n openstack backup-points
            runbook_url: docs/recover/troubleshooting.md#restorepointoverdue
            summary: Backups are suspended or more than an hour late
          expr: max(kube_cronjob_spec_suspend{cronjob="backup-points"} == 1 or time() - kube_cronjob_next_schedule_time{cronjob="backup-points"} > 3600)
          for: 60s
          labels:
            severity: warning
        - alert: ExporterDown
          annotations:
            remedy: kubectl logs -n openstack -l app.kubernetes.io/name=exporters --prefix
            runbook_url: docs/recover/troubleshooting.md#exporterdown
            summary: Metrics of {{ $labels.job }} are missing, so its alerts cannot fire
          expr: max by (job) (up{job=~"api|database|gateway|kubernetes|openstack|ovn|volumes"}) == 0 or absent(up{job="kubernetes"}) or max by (job, service) (openstack_query_success) == 0
          for: 60s
          labels:
            severity: warning
        - alert: ServiceDown
          annotations:
            remedy: kubectl get pods -n openstack -o wide -l app.kubernetes.io/name={{ $labels.service }}
            runbook_url: docs/recover/troubleshooting.md#servicedown
            summary: "{{ $labels.binary }} on {{ $labels.host }} is down"
          expr: max by (service, binary, host) (openstack_service_up{status="enabled"}) == 0
          for: 40s
          labels:
            severity: critical
        - alert: NetworkAgentDown
          annotations:
            remedy: openstack network agent list --host {{ $labels.host }}
            runbook_url: docs/recover/troubleshooting.md#networkagentdown
            summary: "{{ $labels.binary }} on {{ $labels.host }} is down"
          expr: max by (binary, host) (ovn_agent_up) == 0 unless on (host) openstack_service_up{binary="nova-compute", status="disabled"}
          for: 40s
          labels:
            severity: critical
        - alert: CapacityLow
          annotations:
            remedy: add compute nodes; docs/configure/compute.md
            runbook_url: docs/recover/troubleshooting.md#capacitylow
            summary: More than 85 % of {{ $labels.resource }} on the enabled compute nodes is allocated
          expr: max by (resource) (openstack_capacity_used / (openstack_capacity > 0)) > 0.85
          for: 60s
          labels:
            severity: warning
        - alert: NetworkAddressesLow
          annotations:
            remedy: openstack ip availability show {{ $labels.id }}
            runbook_url: docs/recover/troubleshooting.md#networkaddresseslow
            summary: More than 85 % of the IPv4 addresses of network {{ $labels.network }} are in use
          expr: max by (network, id) (openstack_network_ips_used / openstack_network_ips) > 0.85
          for: 60s
          labels:
            severity: warning
        - alert: ResourcesInError
          annotations:
            remedy: kubectl logs -n openstack -l app.kubernetes.io/name={{ $labels.service }}
            runbook_url: docs/recover/troubleshooting.md#resourcesinerror
            summary: At least one {{ $labels.kind }} has entered an error state in the last hour
          expr: max by (service, kind) (openstack_resources_failed) > 0
          for: 60s
          labels:
            severity: warning
        - alert: ResourcesStuck
          annotations:
            remedy: kubectl logs -n openstack -l app.kubernetes.io/name={{ $labels.service }}
            runbook_url: docs/recover/troubleshooting.md#resourcesstuck
            summary: At least one {{ $labels.kind }} has been in a transitional state for an hour
          expr: max by (service, kind) (openstack_resources_stuck) > 0
          for: 60s
          labels:
            severity: warning
        - alert: Watchdog
          annotations:
            remedy: route it to a dead man's switch
            runbook_url: docs/recover/troubleshooting.md#watchdog
            summary: Alerting works. This alert always fires
          expr: vector(1)
          for: 0s
          labels:
            severity: none
        - alert: PublicEndpointDown
          annotations:
            remedy: kubectl get gateways,httproutes -n openstack
            runbook_url: docs/recover/troubleshooting.md#publicendpointdown
            summary: https://{{ $labels.service }} does not respond to the cluster's pods
          expr: probe_success{job="public"} == 0
          for: 60s
          labels:
            severity: critical
        - alert: CertificateExpiring
          annotations:
            remedy: kubectl describe certificates -n openstack; docs/configure/tls.md
            runbook_url: docs/recover/troubleshooting.md#certificateexpiring
            summary: The certificate of {{ $labels.service }} expires in less than 14 days
          expr: min by (service) (probe_ssl_earliest_cert_expiry or envoy_cluster_ssl_certificate_expiration_unix_time_seconds) - time() < 14 * 86400
          for: 30s
          labels:
            severity: warning
        - alert: VolumeFillingUp
          annotations:
            remedy: expand it; docs/configure/storage.md
            runbook_url: docs/recover/troubleshooting.md#volumefillingup
            summary: The volume {{ $labels.persistentvolumeclaim }} is more than 85 % full
          expr: max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes / (kubelet_volume_stats_used_bytes + kubelet_volume_stats_available_bytes)) > 0.95 or max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes / (kubelet_volume_stats_used_bytes + kubelet_volume_stats_available_bytes)) > 0.85 unless on (persistentvolumeclaim) kubelet_volume_stats_used_bytes{persistentvolumeclaim=~"data-prometheus-.+"}
          for: 0s
          labels:
            severity: warning
        - alert: DaemonSetWithoutPods
          annotations:
            remedy: kubectl describe daemonset -n {{ $labels.namespace }} {{ $labels.daemonset }}
            runbook_url: docs/recover/troubleshooting.md#daemonsetwithoutpods
            summary: No pod of {{ $labels.daemonset }} is ready, or no node matches its selector
          expr: max by (namespace, daemonset) (kube_daemonset_status_number_ready == 0 and time() - kube_daemonset_created > 600 unless (kube_daemonset_status_desired_number_scheduled{daemonset="nova-compute"} == 0 and on () kube_daemonset_status_number_ready{daemonset=~"nova-compute-.+"} > 0) unless (kube_daemonset_status_desired_number_scheduled{daemonset="ovn-controller"} == 0 and on () kube_daemonset_status_number_ready{daemonset=~"ovn-gateway"} > 0))
          for: 60s
          labels:
            severity: critical
        - alert: OvnNorthdStalled
          annotations:
            remedy: kubectl logs -n openstack deployment/ovn-northd
            runbook_url: docs/recover/troubleshooting.md#ovnnorthdstalled
            summary: ovn-northd does not pass network changes on to the nodes
          expr: max(ovn_northd_lag) > 0
          for: 30s
          labels:
            severity: critical
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-exporters
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-exporters
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-exporters
  namespace: openstack
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack-monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 9115
  podSelector:
    matchLabels:
      app.kubernetes.io/component: api
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-exporters-database
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-exporters-database
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-exporters-database
  namespace: openstack
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack-monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 9104
  podSelector:
    matchLabels:
      app.kubernetes.io/component: database
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-exporters-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-exporters-kubernetes
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-exporters-kubernetes
  namespace: openstack
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack-monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 8080
  podSelector:
    matchLabels:
      app.kubernetes.io/component: kubernetes
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-exporters-openstack
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-exporters-openstack
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-exporters-openstack
  namespace: openstack
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack-monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 9180
  podSelector:
    matchLabels:
      app.kubernetes.io/component: openstack
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-exporters-ovn
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-exporters-ovn
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-exporters-ovn
  namespace: openstack
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack-monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 9476
  podSelector:
    matchLabels:
      app.kubernetes.io/component: ovn
      app.kubernetes.io/name: exporters
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-ovn
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-ovn
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-ovn
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: ovn
              app.kubernetes.io/name: exporters
      ports:
        - port: 6641
  podSelector:
    matchLabels:
      app.kubernetes.io/component: nb
      app.kubernetes.io/name: ovn
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-queue
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-queue
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-queue
  namespace: openstack
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: openstack-monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 15692
  podSelector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: queue
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy monitoring-networkpolicy-monitoring-servers
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: monitoring-servers
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: monitoring-servers
  namespace: openstack-monitoring
spec:
  ingress:
    - from:
        - podSelector: {}
  podSelector: {}
  policyTypes:
    - Ingress
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole monitoring-clusterrole-openstack-monitoring-kubelet
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: openstack-monitoring-kubelet
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: openstack-monitoring-kubelet
rules:
  - apiGroups:
      - ""
    resources:
      - nodes/metrics
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding monitoring-clusterrolebinding-openstack-monitoring-kubelet
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: openstack-monitoring-kubelet
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: openstack-monitoring-kubelet
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: openstack-monitoring-kubelet
subjects:
  - kind: ServiceAccount
    name: prometheus
    namespace: openstack-monitoring
---
# kubernetes:rbac.authorization.k8s.io/v1:Role monitoring-role-discover-openstack
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: discover-openstack
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: discover-openstack
  namespace: openstack
rules:
  - apiGroups:
      - ""
    resources:
      - pods
      - services
    verbs:
      - list
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role monitoring-role-discover-openstack-monitoring
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: discover-openstack-monitoring
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: discover-openstack-monitoring
  namespace: openstack-monitoring
rules:
  - apiGroups:
      - ""
    resources:
      - pods
      - services
    verbs:
      - list
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role monitoring-role-discover-operators
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: discover-operators
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: discover-operators
  namespace: operators
rules:
  - apiGroups:
      - ""
    resources:
      - pods
      - services
    verbs:
      - list
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding monitoring-rolebinding-discover-openstack
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: discover-openstack
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: discover-openstack
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: discover-openstack
subjects:
  - kind: ServiceAccount
    name: prometheus
    namespace: openstack-monitoring
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding monitoring-rolebinding-discover-openstack-monitoring
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: discover-openstack-monitoring
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: discover-openstack-monitoring
  namespace: openstack-monitoring
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: discover-openstack-monitoring
subjects:
  - kind: ServiceAccount
    name: prometheus
    namespace: openstack-monitoring
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding monitoring-rolebinding-discover-operators
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: discover-operators
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: monitoring
    app.kubernetes.io/part-of: genestack
  name: discover-operators
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: discover-operators
subjects:
  - kind: ServiceAccount
    name: prometheus
    namespace: openstack-monitoring
