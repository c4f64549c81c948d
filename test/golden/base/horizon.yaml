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
            - --processes=2
            - --threads=4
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
            - --set=application=openstack_dashboard.wsgi:application=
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
          image: quay.io/airshipit/horizon:2024.1-ubuntu_jammy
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
                  value: dashboard.cloud.example.org
              path: /auth/login/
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
              httpHeaders:
                - name: Host
                  value: dashboard.cloud.example.org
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
              value: "8"
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - sleep 5; kill -USR1 1; while kill -0 1; do sleep 1; done
          name: proxy
          ports:
            - containerPort: 8080
              name: api
          readinessProbe:
            tcpSocket:
              port: api
          resources:
            limits:
              memory: 128Mi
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
            - if [ -e /var/lib/horizon/static.built ]; then exit; fi; rm -rf /var/lib/horizon/static; /var/lib/openstack/bin/django-admin collectstatic --noinput --verbosity=0; /var/lib/openstack/bin/python /programs/horizon_compress.py; sync -f /var/lib/horizon/static; touch /var/lib/horizon/static.built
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
          image: quay.io/airshipit/horizon:2024.1-ubuntu_jammy
          imagePullPolicy: IfNotPresent
          name: files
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
                  name: horizon-local-settings-py-5229b161599e
              - configMap:
                  name: horizon-heat-policy-yaml-39d75b590d1b
        - name: programs
          projected:
            sources:
              - configMap:
                  name: horizon-dashboard-programs-48867f515cb8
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
    name: horizon-dashboard
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-dashboard-programs-48867f515cb8
apiVersion: v1
data:
  auth_middleware.py: |
    """Patches keystonemiddleware when an API imports it. Under uWSGI, wsgi_loader.py imports this module.

    Usage: auth_middleware.py SCRIPT OPTION...    runs an API that has its own HTTP server
    """

    import os
    import runpy
    import sys
    from typing import Any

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


    if __name__ == "__main__":
        del sys.argv[0]
        runpy.run_path(sys.argv[0], run_name="__main__")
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
  local.py: |
    """The package `local`, from which openstack_dashboard.settings takes local_settings.py.

    Ahead of Horizon's own one, which lies in the image, by PYTHONPATH. To what local_settings.py says, it adds what no file
    can say for every image: secrets from the environment, as OS_SETTINGS__<NAME>, and the dashboards of other services that
    are installed, whose files their installation guides tell to copy into Horizon. One that keeps these in its folder
    `local` is loaded only where LOCAL_PLUGINS names it.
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
        for module in pkgutil.iter_modules():
            if module.ispkg and module.name.endswith(SUFFIXES) and module.name != "openstack_dashboard":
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
            files = folder / "local" if plugin in os.environ.get("LOCAL_PLUGINS", "").split() else folder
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

    global
      nbthread 1
      # More than the limit on requests below, so that a request over the limit is accepted and gets a response.
      maxconn 600
      log stdout format raw daemon notice
      # Room for a token and many roles in the headers, as uwsgi has.
      tune.bufsize 66560
      # The key of tls.crt is in tls.key.
      ssl-load-extra-del-ext
      # Uploads that have begun are finished.
      hard-stop-after 1h

    defaults
      mode http
      log global
      # A pod that ends would close connections just as clients send the next request on them.
      option httpclose
      option forwardfor if-none
      # A request whose client has given up leaves the queue.
      option abortonclose
      timeout http-request 60s
      timeout connect 5s
      # Long, because most clients retry no status by default: docs/load.md.
      timeout queue 240s
      http-error status 503 content-type text/plain string "There are more requests than can be answered. Please try again.\n" hdr Retry-After 10
      # The program itself ends what hangs. An upload is read for as long as it takes, and then stored.
      timeout client 1h
      timeout server 1h

    listen api
      bind :"${PORT}" "${TLS[*]}"
      # The program writes links as its clients come: to it, all come without TLS.
      http-request set-header X-Forwarded-Proto https if { ssl_fc } !{ req.hdr(X-Forwarded-Proto) -m found }
      .if defined(DIRECT)
      # Only the gateway vets these headers. uWSGI treats - and _ in header names alike.
      http-request del-header ^(forwarded|x[-_]forwarded[-_]for)$ -m reg
      .endif
      # Overload is 429, the only status that gophercloud retries, except for the clients that retry only 503.
      http-request set-var(txn.retries_503) bool(true) if { req.fhdr(User-Agent) -m sub keystoneauth1 python-ironicclient }
      http-request set-var(txn.shed) bool(true) if { fe_conn gt 500 }
      http-request deny deny_status 503 if { var(txn.shed) -m found }
      acl overloaded var(txn.shed) -m found
      # sQ: timed out in the queue. https://docs.haproxy.org/3.0/configuration.html#8.5
      acl overloaded txn.sess_term_state -m str sQ
      http-after-response set-status 429 if overloaded !{ var(txn.retries_503) -m found }
      server program 127.0.0.1:"${PROGRAM_PORT}" maxconn "${REQUESTS}"
  wsgi_loader.py: |
    """Loads an API under uWSGI, and gives it chunked request bodies as if they had a Content-Length.

    uWSGI passes an empty body for `Transfer-Encoding: chunked`. Decoding the stream is not enough: many APIs, such as Nova's,
    Heat's and those built on WSME, ignore a body without CONTENT_LENGTH, so the body is read to its end first.

    Usage: uwsgi --wsgi-file=wsgi_loader.py --set=application=APPLICATION
           APPLICATION is MODULE:FUNCTION (a factory), MODULE:VARIABLE= (the application) or config:FILE (a paste pipeline)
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
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-dashboard-programs-48867f515cb8
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-heat-policy-yaml-39d75b590d1b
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
immutable: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: configuration
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-heat-policy-yaml-39d75b590d1b
  namespace: openstack
---
# kubernetes:core/v1:ConfigMap horizon-chart/ConfigMap/openstack/horizon-local-settings-py-5229b161599e
apiVersion: v1
data:
  local_settings.py: |
    ALLOWED_HOSTS = [
        "dashboard.cloud.example.org",
        "horizon-dashboard.openstack.svc",
    ]
    CSRF_TRUSTED_ORIGINS = [
        "https://dashboard.cloud.example.org",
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
            "BACKEND": "django.core.cache.backends.memcached.PyMemcacheCache",
            "LOCATION": [
                "cache-0.cache.openstack.svc:11211",
                "cache-1.cache.openstack.svc:11211",
                "cache-2.cache.openstack.svc:11211",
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
    CONSOLE_TYPE = "VNC"
    OPENSTACK_CINDER_FEATURES = {
        "enable_backup": False,
    }
    OPENSTACK_NEUTRON_NETWORK = {
        "supported_provider_types": [
            "geneve",
        ],
        "physical_networks": [],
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
  name: horizon-local-settings-py-5229b161599e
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
# kubernetes:networking.k8s.io/v1:NetworkPolicy horizon-chart/NetworkPolicy/openstack/horizon-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: cache
    app.kubernetes.io/instance: horizon
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: horizon
    app.kubernetes.io/part-of: genestack
  name: horizon-cache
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
      app.kubernetes.io/instance: cache
  policyTypes:
    - Ingress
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
