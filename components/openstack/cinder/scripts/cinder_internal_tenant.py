"""Tells Cinder the ids of the user and project whose volumes the copies of images are, as options in a Secret.

How many copies there are is the backends' to say (image_volume_cache_max_count), and not the quota's, which is 10.

Usage: cinder_internal_tenant.py SECRET NAME DOMAIN    AUTH_URL and the user's PASSWORD in the environment
"""

import os
import sys

import cinder_database
import keys
from cinder import context, exception
from cinder.db import api as db
from keystoneauth1.identity import v3
from keystoneauth1.session import Session

UNLIMITED = -1


def set_quota(admin: context.RequestContext, project: str, resource: str, limit: int) -> None:
    try:
        db.quota_update(admin, project, resource, limit)
    except exception.ProjectQuotaNotFound:
        db.quota_create(admin, project, resource, limit)


def main(secret: str, name: str, domain: str) -> None:
    login = v3.Password(
        auth_url=os.environ["AUTH_URL"],
        username=name,
        password=os.environ["PASSWORD"],
        user_domain_name=domain,
        project_name=name,
        project_domain_name=domain,
    )
    access = login.get_access(Session())
    admin = cinder_database.connect()
    for resource in ("volumes", "gigabytes"):
        set_quota(admin, access.project_id, resource, UNLIMITED)
    text = (
        "[DEFAULT]\n"
        f"cinder_internal_tenant_project_id = {access.project_id}\n"
        f"cinder_internal_tenant_user_id = {access.user_id}\n"
    )
    found, data = keys.read(secret)
    keys.call(secret, keys.patch_of(found, {**data, "internal-tenant.conf": text.encode()}))
    print(f"{secret}: project {access.project_id}, user {access.user_id}")


if __name__ == "__main__":
    main(*sys.argv[1:])
