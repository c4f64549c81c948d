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
