"""Instances whose keys Barbican gives only to their own project, and not to the administrator who migrates them."""

from cloud_apis import Api, ApiError, Cloud, Json


def needs_owner(cloud: Cloud, server: Json) -> bool:
    """Whether it belongs to another project, and has an encrypted volume or a vTPM."""
    if server["tenant_id"] == cloud.project_id:
        return False
    attached = server["os-extended-volumes:volumes_attached"]
    volumes = [_read(cloud.volume, f"/volumes/{one['id']}").get("volume", {}) for one in attached]
    images = (
        [_read(cloud.image, f"/images/{server['image']['id']}")]
        if server["image"]
        else [volume.get("volume_image_metadata", {}) for volume in volumes]
    )
    return (
        any(volume.get("encrypted") for volume in volumes)
        or "hw:tpm_version" in server["flavor"]["extra_specs"]
        or any("hw_tpm_version" in image for image in images)
    )


def _read(api: Api, path: str) -> Json:
    """Empty if it was deleted."""
    try:
        return api.get(path)
    except ApiError as error:
        if error.status == 404:
            return {}
        raise
