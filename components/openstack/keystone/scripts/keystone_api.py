"""Keystone 2024.1 for uWSGI, where only services and administrators may call /v3/ec2tokens and /v3/s3tokens.

Otherwise anybody who holds a signed request, such as a presigned S3 URL, can exchange it for the signer's token. Later releases
require the same roles: https://security.openstack.org/ossa/OSSA-2025-002.html
"""

from typing import Any

import flask
import keystone_totp
from keystone import exception
from keystone.common.context import REQUEST_CONTEXT_ENV

application = keystone_totp.load()

# After the application, which loads the configuration that the API's modules read.
from keystone.api._shared.EC2_S3_Resource import ResourceBase

verify_signature = ResourceBase.handle_authenticate


def verify_for_services(resource: ResourceBase) -> Any:
    context = flask.request.environ[REQUEST_CONTEXT_ENV]
    if not context.authenticated:
        raise exception.Unauthorized()
    if not {"admin", "service"} & {role.lower() for role in context.roles}:
        raise exception.Forbidden()
    return verify_signature(resource)


ResourceBase.handle_authenticate = verify_for_services
