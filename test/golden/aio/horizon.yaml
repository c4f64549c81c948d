# kubernetes:apps/v1:Deployment horizon-chart/Deployment/openstack/horizon-dashboard
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard
  namespace: openstack
spec:
  progressDeadlineSeconds: 900
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: dashboard
      app.kubernetes.io/instance: horizon
      app.kubernetes.io/name: horizon
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        genestack.io/secret-horizon-secret-key: [unknown]
        genestack.io/secret-token-cache-login: [unknown]
      labels:
        app.kubernetes.io/component: dashboard
        app.kubernetes.io/instance: horizon
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: horizon
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - /var/lib/openstack/bin/uwsgi
            - --http-socket=0.0.0.0:18080
            - --wsgi-file=/programs/wsgi_loader.py
            - --processes=1
            - --threads=8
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
            - --static-map=/static=/var/lib/horizon/static
            - --offload-threads=1
            - --harakiri=3600
            - --route-if=ishigher:${CONTENT_LENGTH};17179869184 return:413
            - --socket-timeout=60
            - --set=application=horizon_wsgi:load
          env:
            - name: DJANGO_SETTINGS_MODULE
              value: openstack_dashboard.settings
            - name: PYTHONPATH
              value: /programs
            - name: OS_SETTINGS__SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: horizon-secret-key
            - name: UNUSED_PLUGINS
              value: designatedashboard octavia_dashboard masakaridashboard magnum_ui ironic_ui
            - name: TOKEN_CACHE
              value: token-cache.openstack.svc
            - name: TOKEN_CACHE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: token-cache-login
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /programs/no-clients.sh
                  - "8080"
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: program
            timeoutSeconds: 10
          name: dashboard
          ports:
            - containerPort: 18080
              name: program
          readinessProbe:
            failureThreshold: 3
            httpGet:
              httpHeaders:
                - name: Host
                  value: dashboard.genestack.test
              path: /auth/login/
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
              httpHeaders:
                - name: Host
                  value: dashboard.genestack.test
              path: /auth/login/
              port: program
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
            - mountPath: /etc/horizon
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/horizon
              name: state
            - mountPath: /var/lib/uploads
              name: uploads
        - command:
            - haproxy
            - -db
            - -f
            - /programs/proxy.cfg
          env:
            - name: PORT
              value: "8080"
            - name: PROGRAM_PORT
              value: "18080"
            - name: REQUESTS
              value: "7"
            - name: RESERVE
              value: "true"
            - name: UPLOADS
              value: "{ req.hdr_val(Content-Length) gt 1048576 }"
            - name: UPLOAD_REQUESTS
              value: "4"
          image: genestack.local/haproxy:3.0
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sh /programs/no-clients.sh 8080; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8080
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
      initContainers:
        - command:
            - /bin/sh
            - -euc
            - if [ -e /var/lib/horizon/static.built ]; then exit; fi; rm -rf /var/lib/horizon/static; /var/lib/openstack/bin/django-admin collectstatic --noinput --verbosity=0; find /var/lib/horizon/static -name container-infra.scss -exec sed -i '1i @import "/{{ THEME_DIR }}/{{ THEME }}/variables";' {} +; /var/lib/openstack/bin/python /programs/horizon_compress.py; sync -f /var/lib/horizon/static; touch /var/lib/horizon/static.built
          env:
            - name: DJANGO_SETTINGS_MODULE
              value: openstack_dashboard.settings
            - name: PYTHONPATH
              value: /programs
            - name: OS_SETTINGS__SECRET_KEY
              valueFrom:
                secretKeyRef:
                  key: password
                  name: horizon-secret-key
            - name: UNUSED_PLUGINS
              value: designatedashboard octavia_dashboard masakaridashboard magnum_ui ironic_ui
            - name: TOKEN_CACHE
              value: token-cache.openstack.svc
            - name: TOKEN_CACHE_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: token-cache-login
          image: genestack.local/openstack:2026.1
          imagePullPolicy: IfNotPresent
          name: files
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
            - mountPath: /etc/horizon
              name: config
              readOnly: true
            - mountPath: /programs
              name: programs
              readOnly: true
            - mountPath: /var/lib/horizon
              name: state
            - mountPath: /var/lib/uploads
              name: uploads
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: horizon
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
              app.kubernetes.io/component: dashboard
              app.kubernetes.io/instance: horizon
              app.kubernetes.io/name: horizon
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: dashboard
              app.kubernetes.io/instance: horizon
              app.kubernetes.io/name: horizon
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
                  name: horizon-local-settings-py-8d91f44cb038
              - configMap:
                  name: horizon-barbican-policy-yaml-9427d81068b2
              - configMap:
                  name: horizon-neutron-policy-yaml-7a199496375d
              - configMap:
                  name: horizon-nova-policy-yaml-a649f1fc721c
              - configMap:
                  name: horizon-heat-policy-yaml-7f8da5524c4f
        - name: programs
          projected:
            sources:
              - configMap:
                  name: horizon-dashboard-programs-46a9f9d96064
        - emptyDir: {}
          name: state
        - emptyDir:
            sizeLimit: 65536Mi
          name: uploads
---
# kubernetes:autoscaling/v2:HorizontalPodAutoscaler horizon-chart/HorizontalPodAutoscaler/openstack/horizon-dashboard
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard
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
    name: horizon-dashboard
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-barbican-policy-yaml-9427d81068b2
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
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-barbican-policy-yaml-9427d81068b2
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-dashboard-programs-46a9f9d96064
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
  horizon_actions.py: |
    """Makes Horizon offer only what can succeed, and report success only for what has."""

    import os
    from typing import Any

    from django.core.files.uploadedfile import UploadedFile
    from django.http import HttpRequest


    def await_image_uploads() -> None:
        """Horizon answers first, and uploads in a thread whose failure nobody sees."""
        from openstack_dashboard.api import glance

        create = glance.image_create

        def create_and_upload(request: HttpRequest, data: Any = None, **properties: Any) -> Any:
            if not isinstance(data, UploadedFile):
                return create(request, data=data, **properties)
            image = create(request, **properties)
            images = glance.glanceclient(request).images
            try:
                images.upload(image.id, data)
            except Exception:
                # Horizon has no form that could fill the empty image.
                images.update(image.id, protected=False)
                images.delete(image.id)
                raise
            return glance.image_get(request, image.id)

        glance.image_create = create_and_upload


    def drop_legacy_policies() -> None:
        """Unlike the services, Horizon still grants what the legacy defaults did, such as writes to a reader."""
        from openstack_auth import policy

        options_for = policy._get_policy_conf

        def with_new_defaults(policy_file: str, *arguments: Any) -> Any:
            options = options_for(policy_file, *arguments)
            # The new rules of Glance and Keystone read attributes that Horizon does not pass, so members would lose actions.
            if os.path.basename(policy_file).startswith(("cinder_", "heat_", "neutron_", "nova_")):
                options.set_override("enforce_new_defaults", True, "oslo_policy")
            return options

        policy._get_policy_conf = with_new_defaults


    def hide_groups_without_type() -> None:
        from openstack_dashboard.api import cinder
        from openstack_dashboard.dashboards.project.volume_groups.tables import CreateGroup

        def has_group_type(_action: object, request: HttpRequest, _datum: object = None) -> bool:
            # Cinder keeps this type for migrated consistency groups.
            return any(group_type.name != "default_cgsnapshot_type" for group_type in cinder.group_type_list(request))

        CreateGroup.allowed = has_group_type
  horizon_cache.py: |
    """Django's memcached backend, with connections that log in to the token cache."""

    from typing import Any

    import pymemcache
    from cache_login import log_in
    from django.core.cache.backends.memcached import PyMemcacheCache


    class Client(pymemcache.Client):
        sock: Any

        def _connect(self) -> None:
            super()._connect()
            # After a failed login, the next command must connect again.
            connection, self.sock = self.sock, None
            self.sock = log_in(connection, self.server[0])


    class HashClient(pymemcache.HashClient):
        client_class = Client


    class TokenCache(PyMemcacheCache):
        def __init__(self, server: list[str], params: dict[str, Any]) -> None:
            super().__init__(server, params)
            self._class = HashClient
  horizon_compress.py: |
    """Runs `django-admin compress` with one worker thread.

    django-compressor always starts four, but pyScss is not thread-safe: a thread can read the scanner's token patterns
    while another still compiles them, and then reports a syntax error in a valid style sheet.
    """

    import concurrent.futures

    from django.core.management import execute_from_command_line


    class SerialExecutor(concurrent.futures.ThreadPoolExecutor):
        def __init__(self, *_args: object, **_options: object) -> None:
            super().__init__(max_workers=1)


    concurrent.futures.ThreadPoolExecutor = SerialExecutor  # type: ignore[misc]
    execute_from_command_line(["django-admin", "compress", "--verbosity=0"])
  horizon_login.py: |
    """Horizon's log-in page, with the default domain for those who name none.

    A cloud may have people in several domains. Horizon's own field for theirs (OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT) is empty
    at first, and must not stay so: people who never heard of domains could not log in, nor programs that send no such field.

    One of Horizon's AUTHENTICATION_URLS, ahead of its own.
    """

    from django.conf import settings
    from django.http import HttpRequest, HttpResponse
    from django.urls import re_path
    from openstack_auth import views


    def login(request: HttpRequest) -> HttpResponse:
        default = settings.OPENSTACK_KEYSTONE_DEFAULT_DOMAIN
        # The domain of the last log-in, with which the field is filled.
        request.COOKIES["login_domain"] = request.COOKIES.get("login_domain") or default
        if request.method == "POST" and not request.POST.get("domain"):
            request.POST = request.POST.copy()
            request.POST["domain"] = default
        return views.login(request)


    urlpatterns = [re_path(r"^login/$", login, name="login")]
  horizon_wsgi.py: |
    """Horizon for uWSGI, where only users who are logged in can start an upload.

    The proxy streams a large body, and marks its request. Django would read all of that body before it checks the session, so
    that anybody could hold the threads for uploads.
    """

    from collections.abc import Callable

    import horizon_actions
    from django.conf import settings
    from django.core.wsgi import get_wsgi_application
    from django.http import HttpRequest, HttpResponse

    Handler = Callable[[HttpRequest], HttpResponse]


    def refuse_anonymous_uploads(handle: Handler) -> Handler:
        def middleware(request: HttpRequest) -> HttpResponse:
            if "X-Streamed-Upload" in request.headers and not request.user.is_authenticated:
                return HttpResponse("Log in before you upload a file.\n", content_type="text/plain", status=401)
            return handle(request)

        return middleware


    def load() -> object:
        # The last middleware still runs before the CSRF check, which is the first to read the body.
        settings.MIDDLEWARE = (*settings.MIDDLEWARE, f"{__name__}.refuse_anonymous_uploads")
        application = get_wsgi_application()
        horizon_actions.await_image_uploads()
        horizon_actions.drop_legacy_policies()
        horizon_actions.hide_groups_without_type()
        return application
  local.py: |
    """The package `local`, from which openstack_dashboard.settings takes local_settings.py.

    Ahead of Horizon's own one, which lies in the image, by PYTHONPATH. To what local_settings.py says, it adds what no file
    can say for every image: secrets from the environment, as OS_SETTINGS__<NAME>, and the dashboards of other services that
    are installed, whose files their installation guides tell to copy into Horizon. UNUSED_PLUGINS names those whose
    service the cloud lacks.
    """

    import importlib
    import os
    import pathlib
    import pkgutil

    import openstack_dashboard.local.enabled

    # Where this package's modules are.
    __path__ = ["/etc/horizon"]

    SECRET = "OS_SETTINGS__"
    # Names of the packages with dashboards: heat_dashboard, octavia_dashboard, magnum_ui.
    SUFFIXES = ("dashboard", "_ui")


    def plugins():
        """The packages with dashboards of other services, and their folders."""
        left_out = ["openstack_dashboard", *os.environ.get("UNUSED_PLUGINS", "").split()]
        for module in pkgutil.iter_modules():
            if module.ispkg and module.name.endswith(SUFFIXES) and module.name not in left_out:
                yield module.name, pathlib.Path(importlib.import_module(module.name).__file__).parent


    def snippets(folder):
        """What a plugin sets, from its local_settings.d."""
        found = {}
        for file in sorted(folder.glob("local_settings.d/_*.py")):
            exec(compile(file.read_text(), file, "exec"), found)
        return {name: value for name, value in found.items() if name.isupper()}


    def policy_files(settings, folder):
        """Names of policy files are in Horizon's folder, where a plugin's are not."""
        for name in ("POLICY_FILES", "DEFAULT_POLICY_FILES"):
            files = getattr(settings, name)
            for service, file in files.items():
                if (folder / "conf" / file).exists():
                    files[service] = str(folder / "conf" / file)


    def own_policies(files):
        """Policies that the cloud's services have lie beside the settings, under the names that Horizon has for them."""
        for service, file in files.items():
            copy = pathlib.Path(__path__[0], pathlib.Path(file).name)
            if copy.exists():
                files[service] = str(copy)


    def trust_in_magnum_ui(ca_file):
        """magnum-ui passes the CA as `cacert`, but python-magnumclient reads `ca_file`, and falls back to the system's."""
        from magnumclient.common.httpclient import VerifiedHTTPSConnection

        VerifiedHTTPSConnection.get_system_ca_file = staticmethod(lambda: ca_file)


    def complete(settings):
        from openstack_dashboard import defaults

        for plugin, folder in plugins():
            files = folder / "local" if (folder / "local" / "enabled").is_dir() else folder
            if (files / "enabled").is_dir():
                openstack_dashboard.local.enabled.__path__.append(str(files / "enabled"))
            for name, value in snippets(files).items():
                vars(settings).setdefault(name, value)
            policy_files(defaults, folder)
            if plugin == "magnum_ui" and getattr(settings, "OPENSTACK_SSL_CACERT", None):
                trust_in_magnum_ui(settings.OPENSTACK_SSL_CACERT)
        own_policies(defaults.POLICY_FILES)
        for name, value in os.environ.items():
            if name.startswith(SECRET):
                setattr(settings, name.removeprefix(SECRET), value)
        # Else each pod would make files for the browser at the first request, and the others would not have them.
        settings.COMPRESS_OFFLINE = True


    complete(importlib.import_module("local.local_settings"))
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
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard-programs-46a9f9d96064
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-heat-policy-yaml-7f8da5524c4f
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
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-heat-policy-yaml-7f8da5524c4f
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-local-settings-py-8d91f44cb038
apiVersion: v1
data:
  local_settings.py: |
    ALLOWED_HOSTS = [
        "dashboard.genestack.test",
        "horizon-dashboard.openstack.svc",
    ]
    CSRF_TRUSTED_ORIGINS = [
        "https://dashboard.genestack.test",
    ]
    CSRF_COOKIE_SECURE = True
    SESSION_COOKIE_SECURE = True
    SECURE_PROXY_ADDR_HEADER = "HTTP_X_FORWARDED_FOR"
    SECURE_PROXY_SSL_HEADER = [
        "HTTP_X_FORWARDED_PROTO",
        "https",
    ]
    CACHES = {
        "default": {
            "BACKEND": "horizon_cache.TokenCache",
            "LOCATION": [
                "token-cache-0.token-cache.openstack.svc:11211",
            ],
            "OPTIONS": {
                "ignore_exc": True,
                "connect_timeout": 2,
                "timeout": 2,
                "retry_attempts": 1000000000,
                "retry_timeout": 10,
            },
        },
        "template_fragments": {
            "BACKEND": "django.core.cache.backends.locmem.LocMemCache",
        },
    }
    OPENSTACK_KEYSTONE_URL = "http://keystone-api.openstack.svc:5000/v3"
    OPENSTACK_ENDPOINT_TYPE = "internalURL"
    OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT = True
    AUTHENTICATION_URLS = [
        "horizon_login",
        "openstack_auth.urls",
    ]
    OPENSTACK_KEYSTONE_MFA_TOTP_ENABLED = True
    AUTHENTICATION_PLUGINS = [
        "openstack_auth.plugin.totp.TotpPlugin",
        "openstack_auth.plugin.password.PasswordPlugin",
        "openstack_auth.plugin.token.TokenPlugin",
    ]
    CONSOLE_TYPE = "VNC"
    OPENSTACK_CINDER_FEATURES = {
        "enable_backup": True,
    }
    OPENSTACK_NEUTRON_NETWORK = {
        "supported_provider_types": [
            "geneve",
            "flat",
        ],
        "physical_networks": [
            "physnet1",
        ],
    }
    SECURITY_GROUP_RULES = {
        "all_tcp": {
            "name": "All TCP",
            "ip_protocol": "tcp",
            "from_port": "1",
            "to_port": "65535",
        },
        "all_udp": {
            "name": "All UDP",
            "ip_protocol": "udp",
            "from_port": "1",
            "to_port": "65535",
        },
        "all_icmp": {
            "name": "All ICMP",
            "ip_protocol": "icmp",
            "from_port": "-1",
            "to_port": "-1",
        },
        "ssh": {
            "name": "SSH",
            "ip_protocol": "tcp",
            "from_port": "22",
            "to_port": "22",
        },
        "smtp": {
            "name": "SMTP",
            "ip_protocol": "tcp",
            "from_port": "25",
            "to_port": "25",
        },
        "http": {
            "name": "HTTP",
            "ip_protocol": "tcp",
            "from_port": "80",
            "to_port": "80",
        },
        "https": {
            "name": "HTTPS",
            "ip_protocol": "tcp",
            "from_port": "443",
            "to_port": "443",
        },
        "mysql": {
            "name": "MySQL",
            "ip_protocol": "tcp",
            "from_port": "3306",
            "to_port": "3306",
        },
        "rdp": {
            "name": "RDP",
            "ip_protocol": "tcp",
            "from_port": "3389",
            "to_port": "3389",
        },
        "postgresql": {
            "name": "PostgreSQL",
            "ip_protocol": "tcp",
            "from_port": "5432",
            "to_port": "5432",
        },
    }
    OPENSTACK_HEAT_STACK = {
        "enable_user_pass": False,
    }
    STATIC_ROOT = "/var/lib/horizon/static"
    FILE_UPLOAD_TEMP_DIR = "/var/lib/uploads"
    LOGGING = {
        "version": 1,
        "disable_existing_loggers": False,
        "formatters": {
            "line": {
                "format": "%(asctime)s %(levelname)s %(name)s %(message)s",
            },
        },
        "handlers": {
            "stderr": {
                "class": "logging.StreamHandler",
                "formatter": "line",
            },
        },
        "root": {
            "handlers": [
                "stderr",
            ],
            "level": "INFO",
        },
    }
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-local-settings-py-8d91f44cb038
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-neutron-policy-yaml-7a199496375d
apiVersion: v1
data:
  neutron_policy.yaml: |
    create_qos_policy: rule:create_policy
    delete_qos_policy: rule:delete_policy
    default: rule:context_is_admin or (role:member and rule:owner)
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-neutron-policy-yaml-7a199496375d
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-nova-policy-yaml-a649f1fc721c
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
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-nova-policy-yaml-a649f1fc721c
  namespace: openstack
---
# kubernetes:core/v1:Service horizon-chart/Service/openstack/horizon-dashboard
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard
  namespace: openstack
spec:
  ports:
    - name: api
      port: 8080
      protocol: TCP
      targetPort: api
  selector:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/name: horizon
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount horizon-chart/ServiceAccount/openstack/horizon
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon
  namespace: openstack
---
# kubernetes:gateway.networking.k8s.io/v1:HTTPRoute horizon-chart/HTTPRoute/openstack/horizon-dashboard
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard
  namespace: openstack
spec:
  hostnames:
    - dashboard.genestack.test
  parentRefs:
    - name: gateway
      namespace: openstack
      sectionName: https
  rules:
    - backendRefs:
        - name: horizon-dashboard
          port: 8080
      timeouts:
        request: 0s
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy horizon-chart/NetworkPolicy/openstack/horizon
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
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
        - port: 8080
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
      app.kubernetes.io/instance: horizon
      app.kubernetes.io/name: horizon
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy horizon-chart/NetworkPolicy/openstack/horizon-dashboard
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard
  namespace: openstack
spec:
  ingress:
    - ports:
        - port: 8080
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: dashboard
      app.kubernetes.io/instance: horizon
      app.kubernetes.io/name: horizon
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy horizon-chart/NetworkPolicy/openstack/horizon-token-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: token-cache
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-token-cache
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values:
                  - dashboard
            matchLabels:
              app.kubernetes.io/name: horizon
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: token-cache
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget horizon-chart/PodDisruptionBudget/openstack/horizon-dashboard
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: dashboard
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: dashboard
      app.kubernetes.io/instance: horizon
      app.kubernetes.io/name: horizon
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:core/v1:Secret horizon-secret-key-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: secret-key
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-secret-key
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword horizon-secret-key-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
