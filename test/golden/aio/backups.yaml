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
                - /programs/load-restore-point.sh
                - /var/lib/backup
                - check-databases.sh
              env:
                - name: BACKUP_KEY
                  valueFrom:
                    secretKeyRef:
                      key: key
                      name: backup-key
              image: genestack.local/mariadb:11.8
              imagePullPolicy: IfNotPresent
              name: drill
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
              image: genestack.local/openstack:2024.1
              imagePullPolicy: IfNotPresent
              name: fetch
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
                      name: backup-json-bfc394062ca4
            - name: points
              persistentVolumeClaim:
                claimName: backup-points
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: backup-drill-programs-57bc8a96f427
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
              image: genestack.local/openstack:2024.1
              imagePullPolicy: IfNotPresent
              name: points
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
                - --host=database.openstack.svc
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
              image: genestack.local/mariadb:11.8
              imagePullPolicy: IfNotPresent
              name: dump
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
                      name: backup-json-bfc394062ca4
            - name: points
              persistentVolumeClaim:
                claimName: backup-points
            - name: programs
              projected:
                sources:
                  - configMap:
                      name: backup-before-programs-671bf08c995b
            - emptyDir: {}
              name: work
  schedule: 15 1 * * *
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  timeZone: Etc/UTC
---
# kubernetes:batch/v1:Job backups-chart/Job/openstack/backup-before-f3534f6c2af6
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
  name: backup-before-f3534f6c2af6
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
          image: genestack.local/openstack:2024.1
          imagePullPolicy: IfNotPresent
          name: before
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
            - --host=database.openstack.svc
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
          image: genestack.local/mariadb:11.8
          imagePullPolicy: IfNotPresent
          name: dump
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
                  name: backup-json-bfc394062ca4
        - name: points
          persistentVolumeClaim:
            claimName: backup-points
        - name: programs
          projected:
            sources:
              - configMap:
                  name: backup-before-programs-671bf08c995b
        - emptyDir: {}
          name: work
---
# kubernetes:batch/v1:Job backups-chart/Job/openstack/backup-key-0bbf3cbc96a7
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
  name: backup-key-0bbf3cbc96a7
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
          image: genestack.local/openstack:2024.1
          imagePullPolicy: IfNotPresent
          name: key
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
                  name: backup-key-programs-56357d3494f0
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-before-programs-671bf08c995b
apiVersion: v1
data:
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
                    sys.exit(f"Cannot connect to {peer} after {seconds} s: {error}\n  remedy: {remedy}")
            time.sleep(1)


    def is_unreachable(error: Exception) -> bool:
        """An HTTP status or an untrusted certificate is an answer, which waiting does not change."""
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        return isinstance(cause, OSError) and not isinstance(cause, ssl.SSLCertVerificationError)


    def memcached(address: str) -> socket.socket:
        host, port = address.rsplit(":", 1)
        return retry(lambda: socket.create_connection((host, int(port)), timeout=30), f"memcached at {address}", is_unreachable)


    def object_store(endpoint: str, request: Callable[[], Result]) -> Result:
        # Only the image that is used with an object store has botocore.
        from botocore import exceptions

        url = urllib.parse.urlsplit(endpoint)
        address = f"{url.hostname}:{url.port or (80 if url.scheme == 'http' else 443)}"
        transient = (exceptions.EndpointConnectionError, exceptions.ConnectTimeoutError, exceptions.ConnectionClosedError)
        return retry(request, f"the object store at {address}", lambda error: isinstance(error, transient))
  count-rows.sh: |
    #!/bin/bash
    # Says how many rows each database has got since a moment, as far as its tables know when their rows were made.
    #
    #   count-rows.sh MOMENT OPTION...      MOMENT: 20261222T093000Z; OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    moment=${1//[!0-9]/} server=("${@:2}")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names; }

    counts=$(sql <<<"SELECT CONCAT('SELECT ''', table_schema, ''' AS name, COUNT(*) AS number
        FROM \`', table_schema, '\`.\`', table_name, '\` WHERE created_at > ''$moment''')
      FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
      WHERE column_name = 'created_at' AND table_type = 'BASE TABLE' AND table_schema NOT REGEXP '_(restored|replaced)$'" |
      sed 's/\\n/ /g; $!s/$/ UNION ALL/')
    [ -z "$counts" ] ||
      sql <<<"SELECT name, SUM(number) FROM ($counts) AS counts GROUP BY name HAVING SUM(number) > 0 ORDER BY name"
  dump-databases.sh: |
    #!/bin/bash
    # Writes all databases of the cloud into a folder, as they were at one moment, and beside them their names and sizes.
    #
    #   dump-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server
    set -euo pipefail
    folder=$1 server=("${@:2}")
    bash "${0%/*}/wait-for-database.sh" "${server[@]}"
    sql() { mariadb "${server[@]}" --batch --skip-column-names -e "$1"; }
    own="table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'genestack')
      AND table_schema NOT REGEXP '_(restored|replaced)$'"

    # Of all tables, their columns, indexes and constraints.
    tables() {
      sql "SELECT table_schema, table_name, column_name, column_type, is_nullable, column_default
          FROM information_schema.columns WHERE $own ORDER BY table_schema, table_name, ordinal_position;
        SELECT table_schema, table_name, index_name, column_name, non_unique
          FROM information_schema.statistics WHERE $own ORDER BY table_schema, table_name, index_name, seq_in_index;
        SELECT table_schema, table_name, constraint_name, column_name
          FROM information_schema.key_column_usage WHERE $own ORDER BY 1, 2, 3, 4" | cksum
    }

    dump() {
      sql "SELECT table_schema, SUM(data_length + index_length) FROM information_schema.tables
        WHERE $own GROUP BY table_schema" >"$folder/databases.tsv"
      # The restores that have finished (see restore-state.sh). Either table may be missing.
      pending=$(sql "SELECT name FROM genestack.pending_restore" 2>/dev/null) || true
      sql "SELECT name FROM genestack.restores WHERE name <> '$pending'" >"$folder/restores" 2>/dev/null || true
      readarray -t names < <(cut --fields=1 "$folder/databases.tsv")
      [ ${#names[@]} -gt 0 ] || exit 0

      # In one transaction, which holds nobody up. Servers of a cluster refuse locks.
      options=(--single-transaction --skip-add-locks --no-tablespaces)
      # In a comment, where the server's log of changes goes on.
      [ "$(sql "SELECT @@log_bin")" = 0 ] || options+=(--master-data=2)
      mariadb-dump "${server[@]}" "${options[@]}" --databases "${names[@]}" |
        zstd --quiet --force -o "$folder/databases.sql.zst"
    }

    # The transaction keeps rows as they were, and not tables: one that an update changes meanwhile is written as it is later, and the
    # log would change it once more.
    # Such a change can also make the dump fail, so a failure counts only if the schema stayed the same.
    known='' status=0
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


    def call(path: str, patch: dict[str, typing.Any] | None = None) -> typing.Any:
        """Reads what is at a path, or changes it."""
        host = os.environ["KUBERNETES_SERVICE_HOST"]
        if ":" in host:
            host = f"[{host}]"
        request = urllib.request.Request(
            f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}{path}",
            data=None if patch is None else json.dumps(patch).encode(),
            method="GET" if patch is None else "PATCH",
            headers={"Authorization": f"Bearer {read('token')}", "Content-Type": "application/merge-patch+json"},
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
  restore_points.py: |
    """Keeps restore points: all databases of the cloud, and the keys without which they are worth nothing.

    A restore point is a folder, in a volume or in a bucket of an object store. Its files are encrypted, and can be read without
    this program:

        openssl enc -d -aes-256-ctr -pbkdf2 -pass file:KEY -in databases.sql.zst.enc | zstd -d

    point.json comes last, and says what the others must be: without it a restore point was not finished.

    Some have a log of what changed afterwards, in numbered files in a folder of their own: with it they lead to any moment since. A
    file's name ends with what proves that it is the one that was written.

    Usage: restore_points.py save FOLDER WHY       of what dump-databases.sh has put into FOLDER
           restore_points.py before FOLDER [RESTORE]    the same, before services change their tables, or RESTORE all data
           restore_points.py follow FOLDER         saves what follow-databases.sh puts into FOLDER, until it is stopped
           restore_points.py list
           restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, or a moment of a log in the same form, or
                                                                `latest`; SERVICE: whose databases return, all by default
           restore_points.py finish FOLDER SERVER...    puts the keys of a fetched point into their Secrets, and empties the
                                                        servers of the cache, HOST:PORT

    CONFIGURATION says which cloud it is, and where the restore points lie. BACKUP_KEY encrypts them.
    """

    import base64
    import bisect
    import calendar
    import contextlib
    import errno
    import functools
    import hashlib
    import hmac
    import json
    import os
    import pathlib
    import shutil
    import subprocess
    import sys
    import time
    import urllib.error
    from typing import BinaryIO, NoReturn

    import backup_retry
    import keys

    CONFIGURATION = "/etc/backup/backup.json"
    MANIFEST = "point.json"
    # Whose releases the tables are of. The configuration is ahead of them while an update saves them.
    TABLES = "tables/releases.json"
    TIME = "%Y%m%dT%H%M%SZ"
    # Why a restore point was made that has a log.
    FOLLOWED = "to begin the log"
    CHUNK = 1 << 20


    class Volume:
        def __init__(self, path: str) -> None:
            self.path = pathlib.Path(path)

        def files(self, point: str = "") -> list[str]:
            return [str(file.relative_to(self.path)) for file in self.path.glob(f"{point or '*'}/*")]

        def write(self, name: str, source: pathlib.Path) -> None:
            target = self.path / name
            target.parent.mkdir(parents=True, exist_ok=True)
            with source.open("rb") as read, target.open("wb") as written:
                shutil.copyfileobj(read, written, CHUNK)
                written.flush()
                os.fsync(written.fileno())

        def open(self, name: str) -> BinaryIO:
            return (self.path / name).open("rb")

        def delete(self, point: str) -> None:
            # Without it the rest is no restore point any more, whatever comes between.
            (self.path / point / MANIFEST).unlink(missing_ok=True)
            shutil.rmtree(self.path / point, ignore_errors=True)


    class Bucket:
        def __init__(self, endpoint: str, bucket: str, folder: str) -> None:
            import boto3
            import botocore.config

            # A name of its own for each bucket is more than most stores have.
            settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
            self.bucket = boto3.resource("s3", endpoint_url=endpoint, config=settings).Bucket(bucket)
            self.prefix = f"{folder}/"
            backup_retry.object_store(endpoint, lambda: list(self.bucket.objects.filter(Prefix=self.prefix).page_size(1).limit(1)))

        def files(self, point: str = "") -> list[str]:
            found = self.bucket.objects.filter(Prefix=self.prefix + point)
            return [one.key.removeprefix(self.prefix) for one in found]

        def write(self, name: str, source: pathlib.Path) -> None:
            self.bucket.upload_file(str(source), self.prefix + name)

        def open(self, name: str) -> BinaryIO:
            return self.bucket.Object(self.prefix + name).get()["Body"]

        def delete(self, point: str) -> None:
            self.bucket.Object(f"{self.prefix}{point}/{MANIFEST}").delete()
            self.bucket.objects.filter(Prefix=f"{self.prefix}{point}/").delete()


    Store = Volume | Bucket


    @functools.cache
    def configuration() -> dict:
        return json.loads(pathlib.Path(CONFIGURATION).read_text())


    @functools.cache
    def find_store() -> Store:
        target = configuration()["target"]
        if "bucket" in target:
            return Bucket(target["endpoint"], target["bucket"], "restore-points")
        return Volume(target["path"])


    @functools.cache
    def find_logs() -> Store:
        """Apart from the restore points, which are listed more often, and are fewer."""
        target = configuration()["target"]
        if "bucket" in target:
            return Bucket(target["endpoint"], target["bucket"], "restore-logs")
        return Volume(f"{target['path']}/log")


    def openssl(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
        """Encrypts a file, or decrypts it, and deletes the one that it was."""
        command = ["openssl", "enc", *options, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
        subprocess.run([*command, "-in", source, "-out", result], check=True)
        source.unlink()


    def digest(source: BinaryIO) -> str:
        found = hashlib.sha256()
        while chunk := source.read(CHUNK):
            found.update(chunk)
        return found.hexdigest()


    def seal(text: str) -> str:
        """What only those can write who have the key."""
        return hmac.new(os.environb[b"BACKUP_KEY"], text.encode(), "sha256").hexdigest()


    def seal_of(manifest: dict) -> str:
        return seal(json.dumps(manifest, sort_keys=True))


    def name_of_key() -> str:
        return seal("key")[:12]


    def finished(store: Store) -> list[str]:
        """The names of all restore points, the oldest first."""
        return sorted(file.split("/")[0] for file in store.files() if file.endswith(f"/{MANIFEST}"))


    def read_manifest(store: Store, point: str) -> dict:
        """What a restore point says of itself; ends the program where that cannot be right."""
        known = finished(store)
        if point not in known:
            sys.exit(f"there is no restore point {point}\n  remedy: choose one of {', '.join(known) or 'none: there are none'}")
        try:
            with store.open(f"{point}/{MANIFEST}") as file:
                manifest = json.load(file)
            written, key = manifest.pop("seal"), manifest["key"]
        except (ValueError, KeyError, TypeError, AttributeError):
            refuse_damaged(point, MANIFEST)
        if key != name_of_key():
            remedy = f"put the key that it was made with into the Secret {configuration()['keySecret']}"
            sys.exit(f"restore point {point} was encrypted with another key\n  remedy: {remedy}")
        if not hmac.compare_digest(written, seal_of(manifest)):
            refuse_damaged(point, MANIFEST)
        return manifest


    def refuse_damaged(point: str, file: str) -> NoReturn:
        sys.exit(f"restore point {point} is damaged: {file} is not what was written\n  remedy: choose another one")


    def before(folder: str, restore: str = "") -> None:
        work = pathlib.Path(folder)
        is_next = restore and restore not in (work / "restores").read_text().splitlines()
        save(folder, f"before the restore of {restore}" if is_next else "before an update")
        releases = work / "releases.json"
        releases.write_text(json.dumps(configuration()["releases"]))
        find_store().write(TABLES, releases)


    def save(folder: str, why: str) -> str | None:
        """Returns the name of the restore point."""
        work = pathlib.Path(folder)
        databases = dict(line.split("\t") for line in (work / "databases.tsv").read_text().splitlines())
        if not databases:
            print("there are no databases yet, and nothing to save")
            return None
        store = find_store()
        secrets = read_secrets()
        (work / "keys.json").write_text(json.dumps(secrets))
        files = {}
        for name in ["databases.sql.zst", "keys.json"]:
            encrypted = work / f"{name}.enc"
            openssl(work / name, encrypted, "-e")
            with encrypted.open("rb") as file:
                files[encrypted.name] = digest(file)
        manifest = {
            "cloud": configuration()["cloud"],
            "why": why,
            "releases": read_tables(store),
            "databases": {name: int(size) for name, size in databases.items()},
            "files": files,
            "key": name_of_key(),
        }
        point = free_name(store)
        try:
            for name in files:
                store.write(f"{point}/{name}", work / name)
            check_files(store, point, files)
            (work / MANIFEST).write_text(json.dumps({**manifest, "seal": seal_of(manifest)}))
            store.write(f"{point}/{MANIFEST}", work / MANIFEST)
        except BaseException:
            # Where that fails as well, it goes a day later.
            with contextlib.suppress(Exception):
                store.delete(point)
            raise
        size = sum((work / name).stat().st_size for name in files)
        print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
        delete_old(store)
        return point


    def follow(folder: str) -> None:
        while True:
            for copy in sorted(pathlib.Path(folder).glob("*Z")):
                try:
                    save_with_log(copy)
                finally:
                    # Whoever writes it begins anew.
                    shutil.rmtree(copy)
            time.sleep(1)


    def save_with_log(copy: pathlib.Path) -> None:
        """Until another copy takes its place, or other keys are needed to read what comes, or its log is a day long."""
        secrets = read_secrets()
        point = save(str(copy), FOLLOWED)
        for saved in copy.glob("*.enc"):
            saved.unlink()
        while secrets == read_secrets() and not is_older(point, 1):
            parts = sorted(copy.glob("*-*.sql.zst"))
            for part in parts:
                name = f"{point}/{part.name.removesuffix('.sql.zst')}"
                encrypted = part.with_suffix(".enc")
                openssl(part, encrypted, "-e")
                find_logs().write(f"{name}-{seal_of_part(name, encrypted)}", encrypted)
                encrypted.unlink()
            if not parts and len(list(copy.parent.glob("*Z"))) > 1:
                return
            time.sleep(10)


    def seal_of_part(name: str, encrypted: pathlib.Path) -> str:
        with encrypted.open("rb") as file:
            return seal(f"{name} {digest(file)}")[:32]


    def read_tables(store: Store) -> dict:
        if TABLES not in store.files():
            return configuration()["releases"]
        with store.open(TABLES) as file:
            return json.load(file)


    def read_secrets() -> dict[str, dict[str, str]]:
        return {name: data for name in configuration()["keys"] if (data := read_secret(name))}


    def read_secret(name: str) -> dict[str, str]:
        """As Kubernetes encodes it; empty where there is none."""
        try:
            return keys.call(name).get("data") or {}
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
            return {}


    def free_name(store: Store) -> str:
        taken = {file.split("/")[0] for file in store.files()}
        while (name := time.strftime(TIME, time.gmtime())) in taken:
            time.sleep(1)
        return name


    def check_files(store: Store, point: str, files: dict[str, str]) -> None:
        for name, expected in files.items():
            with store.open(f"{point}/{name}") as file:
                if digest(file) != expected:
                    refuse_damaged(point, name)


    def delete_old(store: Store) -> None:
        """What is neither among the newest nor young, and what an interrupted program has left a day ago."""
        if "KEEP_POINTS" not in os.environ:
            return
        points, days = int(os.environ["KEEP_POINTS"]), int(os.environ["KEEP_DAYS"])
        all_finished = finished(store)
        unfinished = {file.split("/")[0] for file in store.files()} - set(all_finished)
        old = [point for point in all_finished[:-points] if is_older(point, days)]
        for point in [*old, *(point for point in unfinished if is_older(point, 1))]:
            store.delete(point)
            find_logs().delete(point)
            print(f"{point}: deleted")


    def is_older(point: str, days: int) -> bool:
        try:
            made = calendar.timegm(time.strptime(point, TIME))
        except ValueError:
            return False  # It is somebody else's.
        return time.time() - made > days * 86400


    def show() -> None:
        """A line of JSON for each, the newest first."""
        store = find_store()
        for point in reversed(finished(store)):
            manifest = read_manifest(store, point)
            log = read_log(point) if manifest["why"] == FOLLOWED else []
            print(json.dumps({"name": point, **manifest, **({"until": time_of(log[-1])} if log else {})}))


    def read_log(point: str) -> list[str]:
        """Its parts, in their order."""
        return sorted(find_logs().files(point))


    def time_of(part: str) -> str:
        """When all was in it that had been written."""
        return part.split("-")[1]


    def fetch(asked: str, folder: str, *services: str) -> None:
        store = find_store()
        point, log = choose(store, asked)
        manifest = read_manifest(store, point)
        check_use(point, manifest, services)
        for name, expected in manifest["files"].items():
            encrypted = pathlib.Path(folder, name)
            with store.open(f"{point}/{name}") as source, encrypted.open("wb") as result:
                shutil.copyfileobj(source, result, CHUNK)
            with encrypted.open("rb") as file:
                if digest(file) != expected:
                    refuse_damaged(point, name)
            openssl(encrypted, encrypted.with_suffix(""), "-d")
        if services:
            forget_others(pathlib.Path(folder, "keys.json"), services)
        if log:
            fetch_log(point, log, pathlib.Path(folder))
            pathlib.Path(folder, "log-end").write_text(asked)
        print(f"{point}: is what was written{f', with its log until {min(asked, time_of(log[-1]))}' if log else ''}")


    def choose(store: Store, asked: str) -> tuple[str, list[str]]:
        """A restore point, and the parts of its log that lead from there to what is asked for."""
        points = finished(store)
        if asked in points:
            return asked, []
        end = asked
        for point in reversed(points):
            if asked != "latest" and point > asked:
                continue
            why = read_manifest(store, point)["why"]
            # What was saved because something was to be restored is not what the cloud had last.
            if why.startswith("before the restore"):
                continue
            if end == "latest":
                end = point
            log = read_log(point) if why == FOLLOWED else []
            if log and time_of(log[-1]) >= end:
                # What comes after it in the last part is left out where that is loaded.
                return point, log if asked == "latest" else log[: bisect.bisect_left([*map(time_of, log)], asked) + 1]
            if log:
                break
        if end == "latest":
            sys.exit("there is no restore point yet\n  remedy: genestack backup")
        return end, []


    def fetch_log(point: str, log: list[str], folder: pathlib.Path) -> None:
        """In one file, for zstd reads several that follow each other."""
        encrypted, part = folder / "part.enc", folder / "part"
        with (folder / "log.sql.zst").open("wb") as result:
            for number, file in enumerate(log, 1):
                with find_logs().open(file) as source, encrypted.open("wb") as copy:
                    shutil.copyfileobj(source, copy, CHUNK)
                name, _, written = file.rpartition("-")
                if not name.startswith(f"{point}/{number:06}-") or seal_of_part(name, encrypted) != written:
                    refuse_damaged(point, f"part {number} of its log")
                openssl(encrypted, part, "-d")
                with part.open("rb") as source:
                    shutil.copyfileobj(source, result, CHUNK)


    def forget_others(keys_file: pathlib.Path, services: tuple[str, ...]) -> None:
        """Leaves only the Secrets of these services, which are named after them."""
        secrets = json.loads(keys_file.read_text())
        kept = {name: data for name, data in secrets.items() if name.startswith(tuple(f"{one}-" for one in services))}
        keys_file.write_text(json.dumps(kept))


    def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
        """Refuses data that this cloud cannot use."""
        cloud, today = configuration()["cloud"], configuration()["releases"]
        if manifest["cloud"] != cloud:
            remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, if this cloud is to be that one"
            sys.exit(f"restore point {point} is of the cloud {manifest['cloud']}, and this is {cloud}\n  remedy: {remedy}")
        missing = [service for service in services if service not in manifest["databases"]]
        if missing:
            sys.exit(f"restore point {point} has no database of {', '.join(missing)}\n  remedy: choose a newer one")
        newer = [
            f"genestack:{service}.release to {then}"
            for service, then in manifest["releases"].items()
            if service in today and (not services or service in services) and then > today[service]
        ]
        if newer:
            sys.exit(f"restore point {point} has tables of newer releases\n  remedy: set {', '.join(newer)}")


    def finish(folder: str, *servers: str) -> None:
        put_keys(folder)
        for server in servers:
            with backup_retry.memcached(server) as connection:
                connection.sendall(b"flush_all\r\n")
                print(f"{server}: {connection.recv(64).decode().strip()}")


    def put_keys(folder: str) -> None:
        secrets = json.loads(pathlib.Path(folder, "keys.json").read_text())
        for name in configuration()["keys"]:
            if name not in secrets:
                continue
            data = {key: base64.b64decode(value) for key, value in secrets[name].items()}
            found, today = wait_for_secret(name)
            if today != data:
                keys.call(name, keys.patch_of(found, data))
            print(f"{name}: has the keys of the restore point")


    def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
        """In a new cluster the Secrets are made meanwhile."""
        for _ in range(300):
            try:
                return keys.read(name)
            except urllib.error.HTTPError as error:
                if error.code != 404:
                    raise
            time.sleep(1)
        sys.exit(f"there is no Secret {name}")


    def main(action: str, *arguments: str) -> None:
        actions = {"save": save, "before": before, "follow": follow, "list": show, "fetch": fetch, "finish": finish}
        try:
            actions[action](*arguments)
        except Exception as error:
            is_of_store = isinstance(error, OSError) or type(error).__module__.startswith("botocore.")
            if not is_of_store or isinstance(error, urllib.error.URLError):
                raise
            remedy = "check genestack:backup.target, and its Secret"
            if getattr(error, "errno", None) == errno.ENOSPC:
                remedy = "set genestack:backup.target to a larger size; or keep fewer, with genestack:backup.keep"
            sys.exit(f"{error}\n  remedy: {remedy}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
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
        echo "  remedy: check that the database pods are ready and that no NetworkPolicy blocks the connection" >&2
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
  name: backup-before-programs-671bf08c995b
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-drill-programs-57bc8a96f427
apiVersion: v1
data:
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
                    sys.exit(f"Cannot connect to {peer} after {seconds} s: {error}\n  remedy: {remedy}")
            time.sleep(1)


    def is_unreachable(error: Exception) -> bool:
        """An HTTP status or an untrusted certificate is an answer, which waiting does not change."""
        cause = error.reason if isinstance(error, urllib.error.URLError) else error
        return isinstance(cause, OSError) and not isinstance(cause, ssl.SSLCertVerificationError)


    def memcached(address: str) -> socket.socket:
        host, port = address.rsplit(":", 1)
        return retry(lambda: socket.create_connection((host, int(port)), timeout=30), f"memcached at {address}", is_unreachable)


    def object_store(endpoint: str, request: Callable[[], Result]) -> Result:
        # Only the image that is used with an object store has botocore.
        from botocore import exceptions

        url = urllib.parse.urlsplit(endpoint)
        address = f"{url.hostname}:{url.port or (80 if url.scheme == 'http' else 443)}"
        transient = (exceptions.EndpointConnectionError, exceptions.ConnectTimeoutError, exceptions.ConnectionClosedError)
        return retry(request, f"the object store at {address}", lambda error: isinstance(error, transient))
  check-databases.sh: |
    #!/bin/bash
    # Has a server check every table, and that the rows are there which others name, and says how many tables there are.
    #
    #   check-databases.sh FOLDER OPTION...      OPTION: of MariaDB's clients, to reach the server; FOLDER is not used
    set -euo pipefail
    server=("${@:2}")

    # It says what is wrong, and ends well nevertheless.
    wrong=$(mariadb-check "${server[@]}" --all-databases --check --extended --silent)
    [ -z "$wrong" ] || { echo "$wrong"; exit 1; }

    sql() { mariadb "${server[@]}" --batch --skip-column-names; }
    # A dump is loaded without a look at foreign keys. A column that is NULL names no row.
    keys=$(sql <<<"SELECT CONCAT('SELECT ''', table_schema, '.', table_name, ' names rows of ', referenced_table_name,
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
      FROM information_schema.tables WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')"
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


    def call(path: str, patch: dict[str, typing.Any] | None = None) -> typing.Any:
        """Reads what is at a path, or changes it."""
        host = os.environ["KUBERNETES_SERVICE_HOST"]
        if ":" in host:
            host = f"[{host}]"
        request = urllib.request.Request(
            f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}{path}",
            data=None if patch is None else json.dumps(patch).encode(),
            method="GET" if patch is None else "PATCH",
            headers={"Authorization": f"Bearer {read('token')}", "Content-Type": "application/merge-patch+json"},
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
  load-restore-point.sh: |
    #!/bin/bash
    # Loads a restore point into a server of its own, which nobody else can reach, takes it on to the end of its log, and runs another
    # script of this folder with it.
    #
    #   load-restore-point.sh FOLDER SCRIPT      runs SCRIPT FOLDER OPTION..., with what MariaDB's clients need to reach the server
    set -euo pipefail
    folder=$1 script=$2
    options=(--no-defaults --socket="$folder/server.sock")
    # It is that of the cloud's server.
    unset MYSQL_PWD

    mariadb-install-db --no-defaults --datadir="$folder/data" --auth-root-authentication-method=normal --skip-test-db >/dev/null
    # It is thrown away: nothing has to outlast a crash.
    mariadbd "${options[@]}" --datadir="$folder/data" --pid-file="$folder/server.pid" --skip-networking \
      --innodb-flush-log-at-trx-commit=0 --skip-innodb-doublewrite --max-allowed-packet=256M 2>"$folder/server.log" &
    server=$!
    trap 'kill "$server"; wait "$server" || true' EXIT
    options+=(--user=root)
    until mariadb-admin "${options[@]}" ping >/dev/null 2>&1; do
      kill -0 "$server" || { cat "$folder/server.log"; exit 1; }
      sleep 1
    done

    zstd --decompress --stdout "$folder/databases.sql.zst" | mariadb "${options[@]}"
    # Up to the moment that is asked for, which `latest` comes after in any case. Each transaction begins with a comment that has its
    # time, such as "#261222  9:30:00 server id 1 ... GTID 0-1-5".
    log() {
      zstd --decompress --stdout "$folder/log.sql.zst" | LC_ALL=C awk -v end="$(cat "$folder/log-end")" '
        /^#[0-9]+ .*\tGTID / {
          time = $2
          gsub(":", "", time)
          if (sprintf("20%sT%06dZ", substr($1, 2), time) > end) exit
        }
        1'
    }
    if [ -e "$folder/log.sql.zst" ]; then
      mariadb "${options[@]}" --force < <(log) 2>"$folder/errors" || [ $? = 1 ]
      # Accounts are no part of a restore point: what changes them finds none.
      if grep '^ERROR ' "$folder/errors" | grep --invert-match --extended-regexp '^ERROR (1133|1141|1396) '; then exit 1; fi
    fi
    bash "${0%/*}/$script" "$folder" "${options[@]}"
  restore_points.py: |
    """Keeps restore points: all databases of the cloud, and the keys without which they are worth nothing.

    A restore point is a folder, in a volume or in a bucket of an object store. Its files are encrypted, and can be read without
    this program:

        openssl enc -d -aes-256-ctr -pbkdf2 -pass file:KEY -in databases.sql.zst.enc | zstd -d

    point.json comes last, and says what the others must be: without it a restore point was not finished.

    Some have a log of what changed afterwards, in numbered files in a folder of their own: with it they lead to any moment since. A
    file's name ends with what proves that it is the one that was written.

    Usage: restore_points.py save FOLDER WHY       of what dump-databases.sh has put into FOLDER
           restore_points.py before FOLDER [RESTORE]    the same, before services change their tables, or RESTORE all data
           restore_points.py follow FOLDER         saves what follow-databases.sh puts into FOLDER, until it is stopped
           restore_points.py list
           restore_points.py fetch POINT FOLDER [SERVICE...]    POINT: a name, or a moment of a log in the same form, or
                                                                `latest`; SERVICE: whose databases return, all by default
           restore_points.py finish FOLDER SERVER...    puts the keys of a fetched point into their Secrets, and empties the
                                                        servers of the cache, HOST:PORT

    CONFIGURATION says which cloud it is, and where the restore points lie. BACKUP_KEY encrypts them.
    """

    import base64
    import bisect
    import calendar
    import contextlib
    import errno
    import functools
    import hashlib
    import hmac
    import json
    import os
    import pathlib
    import shutil
    import subprocess
    import sys
    import time
    import urllib.error
    from typing import BinaryIO, NoReturn

    import backup_retry
    import keys

    CONFIGURATION = "/etc/backup/backup.json"
    MANIFEST = "point.json"
    # Whose releases the tables are of. The configuration is ahead of them while an update saves them.
    TABLES = "tables/releases.json"
    TIME = "%Y%m%dT%H%M%SZ"
    # Why a restore point was made that has a log.
    FOLLOWED = "to begin the log"
    CHUNK = 1 << 20


    class Volume:
        def __init__(self, path: str) -> None:
            self.path = pathlib.Path(path)

        def files(self, point: str = "") -> list[str]:
            return [str(file.relative_to(self.path)) for file in self.path.glob(f"{point or '*'}/*")]

        def write(self, name: str, source: pathlib.Path) -> None:
            target = self.path / name
            target.parent.mkdir(parents=True, exist_ok=True)
            with source.open("rb") as read, target.open("wb") as written:
                shutil.copyfileobj(read, written, CHUNK)
                written.flush()
                os.fsync(written.fileno())

        def open(self, name: str) -> BinaryIO:
            return (self.path / name).open("rb")

        def delete(self, point: str) -> None:
            # Without it the rest is no restore point any more, whatever comes between.
            (self.path / point / MANIFEST).unlink(missing_ok=True)
            shutil.rmtree(self.path / point, ignore_errors=True)


    class Bucket:
        def __init__(self, endpoint: str, bucket: str, folder: str) -> None:
            import boto3
            import botocore.config

            # A name of its own for each bucket is more than most stores have.
            settings = botocore.config.Config(s3={"addressing_style": "path"}, connect_timeout=20)
            self.bucket = boto3.resource("s3", endpoint_url=endpoint, config=settings).Bucket(bucket)
            self.prefix = f"{folder}/"
            backup_retry.object_store(endpoint, lambda: list(self.bucket.objects.filter(Prefix=self.prefix).page_size(1).limit(1)))

        def files(self, point: str = "") -> list[str]:
            found = self.bucket.objects.filter(Prefix=self.prefix + point)
            return [one.key.removeprefix(self.prefix) for one in found]

        def write(self, name: str, source: pathlib.Path) -> None:
            self.bucket.upload_file(str(source), self.prefix + name)

        def open(self, name: str) -> BinaryIO:
            return self.bucket.Object(self.prefix + name).get()["Body"]

        def delete(self, point: str) -> None:
            self.bucket.Object(f"{self.prefix}{point}/{MANIFEST}").delete()
            self.bucket.objects.filter(Prefix=f"{self.prefix}{point}/").delete()


    Store = Volume | Bucket


    @functools.cache
    def configuration() -> dict:
        return json.loads(pathlib.Path(CONFIGURATION).read_text())


    @functools.cache
    def find_store() -> Store:
        target = configuration()["target"]
        if "bucket" in target:
            return Bucket(target["endpoint"], target["bucket"], "restore-points")
        return Volume(target["path"])


    @functools.cache
    def find_logs() -> Store:
        """Apart from the restore points, which are listed more often, and are fewer."""
        target = configuration()["target"]
        if "bucket" in target:
            return Bucket(target["endpoint"], target["bucket"], "restore-logs")
        return Volume(f"{target['path']}/log")


    def openssl(source: pathlib.Path, result: pathlib.Path, *options: str) -> None:
        """Encrypts a file, or decrypts it, and deletes the one that it was."""
        command = ["openssl", "enc", *options, "-aes-256-ctr", "-pbkdf2", "-pass", "env:BACKUP_KEY"]
        subprocess.run([*command, "-in", source, "-out", result], check=True)
        source.unlink()


    def digest(source: BinaryIO) -> str:
        found = hashlib.sha256()
        while chunk := source.read(CHUNK):
            found.update(chunk)
        return found.hexdigest()


    def seal(text: str) -> str:
        """What only those can write who have the key."""
        return hmac.new(os.environb[b"BACKUP_KEY"], text.encode(), "sha256").hexdigest()


    def seal_of(manifest: dict) -> str:
        return seal(json.dumps(manifest, sort_keys=True))


    def name_of_key() -> str:
        return seal("key")[:12]


    def finished(store: Store) -> list[str]:
        """The names of all restore points, the oldest first."""
        return sorted(file.split("/")[0] for file in store.files() if file.endswith(f"/{MANIFEST}"))


    def read_manifest(store: Store, point: str) -> dict:
        """What a restore point says of itself; ends the program where that cannot be right."""
        known = finished(store)
        if point not in known:
            sys.exit(f"there is no restore point {point}\n  remedy: choose one of {', '.join(known) or 'none: there are none'}")
        try:
            with store.open(f"{point}/{MANIFEST}") as file:
                manifest = json.load(file)
            written, key = manifest.pop("seal"), manifest["key"]
        except (ValueError, KeyError, TypeError, AttributeError):
            refuse_damaged(point, MANIFEST)
        if key != name_of_key():
            remedy = f"put the key that it was made with into the Secret {configuration()['keySecret']}"
            sys.exit(f"restore point {point} was encrypted with another key\n  remedy: {remedy}")
        if not hmac.compare_digest(written, seal_of(manifest)):
            refuse_damaged(point, MANIFEST)
        return manifest


    def refuse_damaged(point: str, file: str) -> NoReturn:
        sys.exit(f"restore point {point} is damaged: {file} is not what was written\n  remedy: choose another one")


    def before(folder: str, restore: str = "") -> None:
        work = pathlib.Path(folder)
        is_next = restore and restore not in (work / "restores").read_text().splitlines()
        save(folder, f"before the restore of {restore}" if is_next else "before an update")
        releases = work / "releases.json"
        releases.write_text(json.dumps(configuration()["releases"]))
        find_store().write(TABLES, releases)


    def save(folder: str, why: str) -> str | None:
        """Returns the name of the restore point."""
        work = pathlib.Path(folder)
        databases = dict(line.split("\t") for line in (work / "databases.tsv").read_text().splitlines())
        if not databases:
            print("there are no databases yet, and nothing to save")
            return None
        store = find_store()
        secrets = read_secrets()
        (work / "keys.json").write_text(json.dumps(secrets))
        files = {}
        for name in ["databases.sql.zst", "keys.json"]:
            encrypted = work / f"{name}.enc"
            openssl(work / name, encrypted, "-e")
            with encrypted.open("rb") as file:
                files[encrypted.name] = digest(file)
        manifest = {
            "cloud": configuration()["cloud"],
            "why": why,
            "releases": read_tables(store),
            "databases": {name: int(size) for name, size in databases.items()},
            "files": files,
            "key": name_of_key(),
        }
        point = free_name(store)
        try:
            for name in files:
                store.write(f"{point}/{name}", work / name)
            check_files(store, point, files)
            (work / MANIFEST).write_text(json.dumps({**manifest, "seal": seal_of(manifest)}))
            store.write(f"{point}/{MANIFEST}", work / MANIFEST)
        except BaseException:
            # Where that fails as well, it goes a day later.
            with contextlib.suppress(Exception):
                store.delete(point)
            raise
        size = sum((work / name).stat().st_size for name in files)
        print(f"{point}: {len(databases)} databases and {len(secrets)} Secrets in {size / 1e6:.1f} MB, read back and complete", flush=True)
        delete_old(store)
        return point


    def follow(folder: str) -> None:
        while True:
            for copy in sorted(pathlib.Path(folder).glob("*Z")):
                try:
                    save_with_log(copy)
                finally:
                    # Whoever writes it begins anew.
                    shutil.rmtree(copy)
            time.sleep(1)


    def save_with_log(copy: pathlib.Path) -> None:
        """Until another copy takes its place, or other keys are needed to read what comes, or its log is a day long."""
        secrets = read_secrets()
        point = save(str(copy), FOLLOWED)
        for saved in copy.glob("*.enc"):
            saved.unlink()
        while secrets == read_secrets() and not is_older(point, 1):
            parts = sorted(copy.glob("*-*.sql.zst"))
            for part in parts:
                name = f"{point}/{part.name.removesuffix('.sql.zst')}"
                encrypted = part.with_suffix(".enc")
                openssl(part, encrypted, "-e")
                find_logs().write(f"{name}-{seal_of_part(name, encrypted)}", encrypted)
                encrypted.unlink()
            if not parts and len(list(copy.parent.glob("*Z"))) > 1:
                return
            time.sleep(10)


    def seal_of_part(name: str, encrypted: pathlib.Path) -> str:
        with encrypted.open("rb") as file:
            return seal(f"{name} {digest(file)}")[:32]


    def read_tables(store: Store) -> dict:
        if TABLES not in store.files():
            return configuration()["releases"]
        with store.open(TABLES) as file:
            return json.load(file)


    def read_secrets() -> dict[str, dict[str, str]]:
        return {name: data for name in configuration()["keys"] if (data := read_secret(name))}


    def read_secret(name: str) -> dict[str, str]:
        """As Kubernetes encodes it; empty where there is none."""
        try:
            return keys.call(name).get("data") or {}
        except urllib.error.HTTPError as error:
            if error.code != 404:
                raise
            return {}


    def free_name(store: Store) -> str:
        taken = {file.split("/")[0] for file in store.files()}
        while (name := time.strftime(TIME, time.gmtime())) in taken:
            time.sleep(1)
        return name


    def check_files(store: Store, point: str, files: dict[str, str]) -> None:
        for name, expected in files.items():
            with store.open(f"{point}/{name}") as file:
                if digest(file) != expected:
                    refuse_damaged(point, name)


    def delete_old(store: Store) -> None:
        """What is neither among the newest nor young, and what an interrupted program has left a day ago."""
        if "KEEP_POINTS" not in os.environ:
            return
        points, days = int(os.environ["KEEP_POINTS"]), int(os.environ["KEEP_DAYS"])
        all_finished = finished(store)
        unfinished = {file.split("/")[0] for file in store.files()} - set(all_finished)
        old = [point for point in all_finished[:-points] if is_older(point, days)]
        for point in [*old, *(point for point in unfinished if is_older(point, 1))]:
            store.delete(point)
            find_logs().delete(point)
            print(f"{point}: deleted")


    def is_older(point: str, days: int) -> bool:
        try:
            made = calendar.timegm(time.strptime(point, TIME))
        except ValueError:
            return False  # It is somebody else's.
        return time.time() - made > days * 86400


    def show() -> None:
        """A line of JSON for each, the newest first."""
        store = find_store()
        for point in reversed(finished(store)):
            manifest = read_manifest(store, point)
            log = read_log(point) if manifest["why"] == FOLLOWED else []
            print(json.dumps({"name": point, **manifest, **({"until": time_of(log[-1])} if log else {})}))


    def read_log(point: str) -> list[str]:
        """Its parts, in their order."""
        return sorted(find_logs().files(point))


    def time_of(part: str) -> str:
        """When all was in it that had been written."""
        return part.split("-")[1]


    def fetch(asked: str, folder: str, *services: str) -> None:
        store = find_store()
        point, log = choose(store, asked)
        manifest = read_manifest(store, point)
        check_use(point, manifest, services)
        for name, expected in manifest["files"].items():
            encrypted = pathlib.Path(folder, name)
            with store.open(f"{point}/{name}") as source, encrypted.open("wb") as result:
                shutil.copyfileobj(source, result, CHUNK)
            with encrypted.open("rb") as file:
                if digest(file) != expected:
                    refuse_damaged(point, name)
            openssl(encrypted, encrypted.with_suffix(""), "-d")
        if services:
            forget_others(pathlib.Path(folder, "keys.json"), services)
        if log:
            fetch_log(point, log, pathlib.Path(folder))
            pathlib.Path(folder, "log-end").write_text(asked)
        print(f"{point}: is what was written{f', with its log until {min(asked, time_of(log[-1]))}' if log else ''}")


    def choose(store: Store, asked: str) -> tuple[str, list[str]]:
        """A restore point, and the parts of its log that lead from there to what is asked for."""
        points = finished(store)
        if asked in points:
            return asked, []
        end = asked
        for point in reversed(points):
            if asked != "latest" and point > asked:
                continue
            why = read_manifest(store, point)["why"]
            # What was saved because something was to be restored is not what the cloud had last.
            if why.startswith("before the restore"):
                continue
            if end == "latest":
                end = point
            log = read_log(point) if why == FOLLOWED else []
            if log and time_of(log[-1]) >= end:
                # What comes after it in the last part is left out where that is loaded.
                return point, log if asked == "latest" else log[: bisect.bisect_left([*map(time_of, log)], asked) + 1]
            if log:
                break
        if end == "latest":
            sys.exit("there is no restore point yet\n  remedy: genestack backup")
        return end, []


    def fetch_log(point: str, log: list[str], folder: pathlib.Path) -> None:
        """In one file, for zstd reads several that follow each other."""
        encrypted, part = folder / "part.enc", folder / "part"
        with (folder / "log.sql.zst").open("wb") as result:
            for number, file in enumerate(log, 1):
                with find_logs().open(file) as source, encrypted.open("wb") as copy:
                    shutil.copyfileobj(source, copy, CHUNK)
                name, _, written = file.rpartition("-")
                if not name.startswith(f"{point}/{number:06}-") or seal_of_part(name, encrypted) != written:
                    refuse_damaged(point, f"part {number} of its log")
                openssl(encrypted, part, "-d")
                with part.open("rb") as source:
                    shutil.copyfileobj(source, result, CHUNK)


    def forget_others(keys_file: pathlib.Path, services: tuple[str, ...]) -> None:
        """Leaves only the Secrets of these services, which are named after them."""
        secrets = json.loads(keys_file.read_text())
        kept = {name: data for name, data in secrets.items() if name.startswith(tuple(f"{one}-" for one in services))}
        keys_file.write_text(json.dumps(kept))


    def check_use(point: str, manifest: dict, services: tuple[str, ...]) -> None:
        """Refuses data that this cloud cannot use."""
        cloud, today = configuration()["cloud"], configuration()["releases"]
        if manifest["cloud"] != cloud:
            remedy = f"choose another one; or set genestack:domain to {manifest['cloud']}, if this cloud is to be that one"
            sys.exit(f"restore point {point} is of the cloud {manifest['cloud']}, and this is {cloud}\n  remedy: {remedy}")
        missing = [service for service in services if service not in manifest["databases"]]
        if missing:
            sys.exit(f"restore point {point} has no database of {', '.join(missing)}\n  remedy: choose a newer one")
        newer = [
            f"genestack:{service}.release to {then}"
            for service, then in manifest["releases"].items()
            if service in today and (not services or service in services) and then > today[service]
        ]
        if newer:
            sys.exit(f"restore point {point} has tables of newer releases\n  remedy: set {', '.join(newer)}")


    def finish(folder: str, *servers: str) -> None:
        put_keys(folder)
        for server in servers:
            with backup_retry.memcached(server) as connection:
                connection.sendall(b"flush_all\r\n")
                print(f"{server}: {connection.recv(64).decode().strip()}")


    def put_keys(folder: str) -> None:
        secrets = json.loads(pathlib.Path(folder, "keys.json").read_text())
        for name in configuration()["keys"]:
            if name not in secrets:
                continue
            data = {key: base64.b64decode(value) for key, value in secrets[name].items()}
            found, today = wait_for_secret(name)
            if today != data:
                keys.call(name, keys.patch_of(found, data))
            print(f"{name}: has the keys of the restore point")


    def wait_for_secret(name: str) -> tuple[dict, dict[str, bytes]]:
        """In a new cluster the Secrets are made meanwhile."""
        for _ in range(300):
            try:
                return keys.read(name)
            except urllib.error.HTTPError as error:
                if error.code != 404:
                    raise
            time.sleep(1)
        sys.exit(f"there is no Secret {name}")


    def main(action: str, *arguments: str) -> None:
        actions = {"save": save, "before": before, "follow": follow, "list": show, "fetch": fetch, "finish": finish}
        try:
            actions[action](*arguments)
        except Exception as error:
            is_of_store = isinstance(error, OSError) or type(error).__module__.startswith("botocore.")
            if not is_of_store or isinstance(error, urllib.error.URLError):
                raise
            remedy = "check genestack:backup.target, and its Secret"
            if getattr(error, "errno", None) == errno.ENOSPC:
                remedy = "set genestack:backup.target to a larger size; or keep fewer, with genestack:backup.keep"
            sys.exit(f"{error}\n  remedy: {remedy}")


    if __name__ == "__main__":
        main(*sys.argv[1:])
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: backup
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: backup
    app.kubernetes.io/part-of: genestack
  name: backup-drill-programs-57bc8a96f427
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-json-bfc394062ca4
apiVersion: v1
data:
  backup.json: |
    {
      "cloud": "genestack.test",
      "releases": {
        "keystone": "2024.1",
        "glance": "2024.1",
        "placement": "2024.1",
        "barbican": "2024.1",
        "cinder": "2024.1",
        "neutron": "2024.1",
        "nova": "2024.1",
        "heat": "2024.1",
        "horizon": "2024.1",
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
  name: backup-json-bfc394062ca4
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap backups-chart/ConfigMap/openstack/backup-key-programs-56357d3494f0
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


    def call(path: str, patch: dict[str, typing.Any] | None = None) -> typing.Any:
        """Reads what is at a path, or changes it."""
        host = os.environ["KUBERNETES_SERVICE_HOST"]
        if ":" in host:
            host = f"[{host}]"
        request = urllib.request.Request(
            f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}{path}",
            data=None if patch is None else json.dumps(patch).encode(),
            method="GET" if patch is None else "PATCH",
            headers={"Authorization": f"Bearer {read('token')}", "Content-Type": "application/merge-patch+json"},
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
  name: backup-key-programs-56357d3494f0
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
      storage: 5Gi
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
