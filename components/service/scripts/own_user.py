"""The cloud as a service's own user sees it, for Jobs of the service."""

import keystoneauth1.adapter
import keystoneauth1.loading
import keystoneauth1.session
from oslo_config import cfg

# With whose options every service logs in.
GROUP = "keystone_authtoken"


def login(configuration: str) -> keystoneauth1.session.Session:
    """By its options in a configuration file and the environment."""
    conf = cfg.ConfigOpts()
    keystoneauth1.loading.register_auth_conf_options(conf, GROUP)
    keystoneauth1.loading.register_session_conf_options(conf, GROUP)
    conf(["--config-file", configuration])
    auth = keystoneauth1.loading.load_auth_from_conf_options(conf, GROUP)
    return keystoneauth1.loading.load_session_from_conf_options(conf, GROUP, auth=auth)


def api(
    configuration: str, region: str, service_type: str, microversion: str | None = None
) -> keystoneauth1.adapter.Adapter:
    """The API of a service, by its address inside the cluster. A pod of it that is just replaced is no reason to fail."""
    return keystoneauth1.adapter.Adapter(
        login(configuration),
        service_type=service_type,
        interface="internal",
        region_name=region,
        default_microversion=microversion,
        connect_retries=5,
        status_code_retries=5,
    )
