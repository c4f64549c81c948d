"""Validates the path of a file:// image before its checksum is computed, which for /dev/zero would never end.

https://security.openstack.org/ossa/OSSA-2026-013.html
"""

from typing import Any

from advisories import Function, around


@around("ironic.common.checksum_utils", "get_checksum_and_algo")
def validate_path(get_checksum: Function, instance_info: dict[str, Any]) -> Any:
    from ironic.common.image_service import FileImageService

    source = instance_info.get("image_source") or ""
    if source.startswith("file:"):
        FileImageService().validate_href(source)
    return get_checksum(instance_info)
