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
