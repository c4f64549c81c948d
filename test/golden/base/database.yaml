# kubernetes:apps/v1:DaemonSet database-proxy-chart/DaemonSet/openstack/database-proxy
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-proxy
  namespace: openstack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: database-proxy
      app.kubernetes.io/name: database-proxy
  template:
    metadata:
      annotations:
        checksum/configuration: 08ce3aed2c21e3adec41a940a076102f4b7408a77435f1196167dd34afcc50e1
      labels:
        app.kubernetes.io/component: proxy
        app.kubernetes.io/instance: database-proxy
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: database-proxy
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - haproxy
            - -db
            - -f
            - /etc/database-proxy/haproxy.cfg
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sleep 5; kill -USR1 1; while kill -0 1; do sleep 1; done
          livenessProbe:
            periodSeconds: 20
            tcpSocket:
              port: mariadb
            timeoutSeconds: 5
          name: haproxy
          ports:
            - containerPort: 3306
              name: mariadb
            - containerPort: 3307
              name: readers
          readinessProbe:
            periodSeconds: 10
            tcpSocket:
              port: mariadb
          resources:
            limits:
              memory: 192Mi
            requests:
              cpu: 100m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 30
            periodSeconds: 1
            tcpSocket:
              port: mariadb
          volumeMounts:
            - mountPath: /etc/database-proxy
              name: configuration
              readOnly: true
      enableServiceLinks: true
      priorityClassName: system-node-critical
      securityContext:
        runAsGroup: 99
        runAsNonRoot: true
        runAsUser: 99
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 120
      volumes:
        - configMap:
            name: database-proxy
          name: configuration
  updateStrategy:
    rollingUpdate:
      maxSurge: 10%
      maxUnavailable: 0
---
# kubernetes:core/v1:ConfigMap database-proxy-chart/ConfigMap/openstack/database-proxy
apiVersion: v1
data:
  haproxy.cfg: |
    global
      maxconn 4096
      # The default, a thread per CPU of the node, would eat into the memory limit.
      nbthread 2
      log stdout format raw daemon notice
      # Whoever is connected to a proxy that stops goes on with it until it renews its connection.
      hard-stop-after 90s
      default-path config
    .if feature(LUA)
      lua-load idle.lua
    .endif

    defaults
      mode tcp
      log global
      timeout check 2s
      timeout connect 2s
      # A migration's statement can be silent for hours. MariaDB itself closes idle sessions.
      timeout client 24h
      timeout server 24h
      timeout client-fin 1h
      # A client waits while one server is given up for the next.
      retries 10
      option redispatch 1
      option clitcpka
      # With IPVS, a Service forgets a connection that has been silent for 15 min.
      clitcpka-idle 60s
      option srvtcpka
      srvtcpka-idle 5s
      srvtcpka-intvl 2s
      srvtcpka-cnt 3
      # A server that is away is noticed by a check, or by the first connection that it refuses.
      default-server inter 1s fastinter 500ms downinter 1s fall 2 rise 2

    listen database
      bind :3306
      # Where the operator says that writes go, so all proxies lead to one server. Only while it cannot be reached do they
      # choose for themselves, and as the operator will: the first server that takes part in the cluster.
      # One that stops keeps its sessions; those of a node that is gone end when nothing has been answered for some seconds.
      # Addresses: of servers that are given by name, haproxy 3.0 forgets tcp-ut.
      server primary "${DATABASE_PRIMARY_SERVICE_HOST}:3306" check observe layer4 error-limit 1 on-error mark-down tcp-ut 6s
      server database-0 "${DATABASE_0_SERVICE_HOST}:3306" backup track servers/database-0 tcp-ut 6s
      server database-1 "${DATABASE_1_SERVICE_HOST}:3306" backup track servers/database-1 tcp-ut 6s
      server database-2 "${DATABASE_2_SERVICE_HOST}:3306" backup track servers/database-2 tcp-ut 6s

    listen readers
      bind :3307
      balance leastconn
      # Only the Service knows which node is the writer, but it keeps a lost node for up to a minute. So while any node fails
      # its check, reads go to all that pass, the writer included.
      use-server secondary if { nbsrv(servers) eq 3 }
      server secondary "${DATABASE_SECONDARY_SERVICE_HOST}:3306" weight 0 tcp-ut 6s
      server database-0 "${DATABASE_0_SERVICE_HOST}:3306" track servers/database-0 tcp-ut 6s
      server database-1 "${DATABASE_1_SERVICE_HOST}:3306" track servers/database-1 tcp-ut 6s
      server database-2 "${DATABASE_2_SERVICE_HOST}:3306" track servers/database-2 tcp-ut 6s
      # The checks depend on the Kubernetes API, and all fail while that is down.
      server primary "${DATABASE_PRIMARY_SERVICE_HOST}:3306" backup tcp-ut 6s

    backend servers
      option httpchk GET /readiness
      server database-0 "${DATABASE_0_SERVICE_HOST}:3306" check port 5566 inter 1s
      server database-1 "${DATABASE_1_SERVICE_HOST}:3306" check port 5566 inter 1s
      server database-2 "${DATABASE_2_SERVICE_HOST}:3306" check port 5566 inter 1s
  idle.lua: |
    -- Pauses the health checks while the node has no client, as on most compute nodes. Each check of a Galera node costs a request to the
    -- Kubernetes API and a login to MariaDB.

    local seconds_after_start = 5
    local seconds_after_client = 300

    local function traffic()
      local sessions, bytes = 0, 0
      for _, frontend in pairs(core.frontends) do
        local stats = frontend:get_stats()
        sessions, bytes = sessions + stats.scur, bytes + stats.bin
      end
      return sessions, bytes
    end

    local function set_checks(server, is_enabled)
      if is_enabled then
        server:check_enable()
      else
        server:check_disable()
      end
    end

    core.register_task(function()
      local seconds_left, last_sessions, last_bytes = seconds_after_start, 0, 0
      local database = core.backends.database
      while true do
        core.sleep(1)
        local sessions, bytes = traffic()
        -- The kubelet's probes send nothing and close at once. A client also sends nothing until MariaDB has greeted it.
        local has_client = bytes > last_bytes or (sessions > 0 and last_sessions > 0)
        last_sessions, last_bytes = sessions, bytes
        seconds_left = has_client and seconds_after_client or seconds_left - 1
        -- Only a check brings a server back. With none available, clients are closed at once, and look like probes.
        local is_enabled = seconds_left > 0 or database:get_srv_act() == 0
        for _, server in pairs(core.backends.servers.servers) do
          set_checks(server, is_enabled)
        end
        set_checks(database.servers.primary, is_enabled)
      end
    end)
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-proxy
  namespace: openstack
---
# kubernetes:core/v1:Service database-proxy-chart/Service/openstack/database-0
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-0
  namespace: openstack
spec:
  ports:
    - name: mariadb
      port: 3306
    - name: check
      port: 5566
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: database-0
---
# kubernetes:core/v1:Service database-proxy-chart/Service/openstack/database-1
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-1
  namespace: openstack
spec:
  ports:
    - name: mariadb
      port: 3306
    - name: check
      port: 5566
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: database-1
---
# kubernetes:core/v1:Service database-proxy-chart/Service/openstack/database-2
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-2
  namespace: openstack
spec:
  ports:
    - name: mariadb
      port: 3306
    - name: check
      port: 5566
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: database-2
---
# kubernetes:core/v1:Service database-proxy-chart/Service/openstack/database-proxy
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-proxy
  namespace: openstack
spec:
  internalTrafficPolicy: Local
  ports:
    - name: mariadb
      port: 3306
      targetPort: mariadb
    - name: readers
      port: 3307
      targetPort: readers
  selector:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/name: database-proxy
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy database-proxy-chart/NetworkPolicy/openstack/database-proxy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: database-proxy
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: database-proxy
    app.kubernetes.io/part-of: genestack
  name: database-proxy
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 3306
        - port: 5566
      to:
        - podSelector: {}
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 3306
        - port: 3307
  podSelector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: database-proxy
      app.kubernetes.io/name: database-proxy
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:k8s.mariadb.com/v1alpha1:MariaDB database-mariadb
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: database
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: mariadb
    app.kubernetes.io/part-of: genestack
  name: database
  namespace: openstack
spec:
  affinity:
    antiAffinityEnabled: true
  command:
    - bash
    - -c
    - |
      # Runs a server of a cluster, and stops it without an error for its clients: when it is told to stop, proxies and
      # operator send new connections elsewhere, for the agent beside it is gone; each old one is ended when it is idle, which
      # clients mend by connecting again; only then the server stops. All of it is done within the 30 s that Kubernetes waits.

      data=/var/lib/mysql
      # Without room for what it lacks, a server would fetch it again and again, at the cost of the one that gives it.
      room() { df --output=avail "$data" | tail -n 1; } # KiB
      until [ "$(room)" -gt 65536 ]; do sleep 2; done

      # How far a server has come that did not end by itself, as mariadbd-safe finds out. Servers that were all lost, and do not
      # know it of each other, take each other for equal: what only one of them has would be lost.
      [ -e "$data/ibdata1" ] && position=$(mariadbd --wsrep-recover 2>&1 | sed -n 's/.*WSREP: Recovered position: *//p')
      docker-entrypoint.sh mariadbd "$@" ${position:+"--wsrep-start-position=$position"} &
      server=$!

      # Seconds that clients have to leave; the server needs some as well.
      patience=22
      # In one statement: between a list and an end of its own, a connection may have begun a transaction. Pauses between two
      # statements of a call are longer on a busy machine: the less time is left, the shorter one may be that ends a connection.
      end_idle() {
        query "BEGIN NOT ATOMIC
          DECLARE CONTINUE HANDLER FOR 1094 BEGIN END; # it has ended itself
          FOR one IN (SELECT id FROM information_schema.processlist
            WHERE command = 'Sleep' AND time_ms > 100 * ($patience - $SECONDS) AND user NOT IN ('root', 'system user')
            AND id NOT IN (SELECT trx_mysql_thread_id FROM information_schema.innodb_trx)) DO KILL one.id; END FOR;
        END"
      }
      count="SELECT COUNT(*) FROM information_schema.processlist WHERE user NOT IN ('root', 'system user')"
      # Its status would be told once there is room for the log of changes.
      size="SELECT COUNT(*) FROM mysql.wsrep_cluster_members"
      # Options of the client may come after the statement.
      query() {
        MYSQL_PWD=$MARIADB_ROOT_PASSWORD mariadb --user=root --connect-timeout=1 --skip-column-names --delimiter=// -e "$@"
      }

      # The operator has pointed the Service of the primary to another server, if it led here.
      handed_over() {
        primary=$(query "SELECT @@hostname" --host="${HOSTNAME%-*}-primary") && [ "$primary" != "$HOSTNAME" ]
      }

      # Without room a server answers each write with an error, and stays the primary all the same: it ends, as in a crash, for
      # an end in order needs room. As disks may all be full, they end one by one, as long as the others are a majority.
      watch_room() {
        while sleep 2; do
          [ "$(room)" -lt 32768 ] || continue
          sleep $((10 * ${HOSTNAME##*-}))
          [ "0$(query "$size")" -gt 2 ] && kill -KILL "$server"
        done
      }

      leave() {
        SECONDS=0
        sleep 4
        until handed_over || [ $SECONDS -ge 15 ]; do sleep 1; done
        until end_idle && [ "$(query "$count")" = 0 ] || [ $SECONDS -ge $patience ]; do sleep 1; done
        kill -TERM "$server"
      }
      trap leave TERM
      watch_room &

      # A signal ends `wait` as well.
      while kill -0 "$server" 2>/dev/null; do
        wait "$server"
        code=$?
      done
      exit "$code"
    - mariadb
  galera:
    agent:
      image: ghcr.io/mariadb-operator/mariadb-operator:25.10.4
      resources:
        requests:
          cpu: 100m
    availableWhenDonor: true
    config:
      reuseStorageVolume: true
    enabled: true
    initContainer:
      image: ghcr.io/mariadb-operator/mariadb-operator:25.10.4
    primary:
      autoFailover: true
    recovery:
      clusterBootstrapTimeout: 1h
      clusterHealthyTimeout: 2m
      enabled: true
      podSyncTimeout: 30m
    sst: mariabackup
  image: docker.io/library/mariadb:11.8.6
  imagePullPolicy: IfNotPresent
  livenessProbe:
    failureThreshold: 6
    periodSeconds: 10
    timeoutSeconds: 5
  metrics:
    enabled: false
  myCnf: |
    [mariadb]
    bind-address=*
    skip-name-resolve
    default_storage_engine=InnoDB
    character-set-server=utf8mb4
    collation-server=utf8mb4_general_ci
    loose_character_set_collations=utf8mb3=utf8mb3_general_ci,utf8mb4=utf8mb4_general_ci
    loose_innodb_snapshot_isolation=OFF
    max_connections=2400
    max_allowed_packet=256M
    wait_timeout=3600
    innodb_buffer_pool_size=2048M
    innodb_flush_log_at_trx_commit=1
    tcp_keepalive_time=10
    tcp_keepalive_interval=5
    tcp_keepalive_probes=3
    idle_write_transaction_timeout=300
  podDisruptionBudget:
    maxUnavailable: 1
  podSecurityContext:
    fsGroup: 999
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
    seccompProfile:
      type: RuntimeDefault
  port: 3306
  primaryService:
    type: ClusterIP
  priorityClassName: openstack-infrastructure
  readinessProbe:
    failureThreshold: 2
    periodSeconds: 2
    timeoutSeconds: 2
  replicas: 3
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: 100m
      memory: 4Gi
  rootPasswordSecretKeyRef:
    generate: true
    key: password
    name: database-root
  secondaryService:
    type: ClusterIP
  securityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop:
        - ALL
  service:
    type: ClusterIP
  startupProbe:
    failureThreshold: 720
    periodSeconds: 5
    timeoutSeconds: 5
  storage:
    pvcRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    resizeInUseVolumes: true
    size: 50Gi
    waitForVolumeResize: true
  tls:
    enabled: true
  topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          app.kubernetes.io/instance: database
          app.kubernetes.io/name: mariadb
      maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
  updateStrategy:
    autoUpdateDataPlane: false
    type: ReplicasFirstPrimaryLast
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy database-networkpolicy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: database
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: mariadb
    app.kubernetes.io/part-of: genestack
  name: database
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 3306
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: database-proxy
      ports:
        - port: 5566
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: database
              app.kubernetes.io/name: mariadb
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: operators
      ports:
        - port: 3306
        - port: 5555
        - port: 5566
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: database
      app.kubernetes.io/name: mariadb
  policyTypes:
    - Ingress
