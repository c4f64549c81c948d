"""Refuses a request with two spellings of one attribute, such as `user_id` and `user-id`.

Keystone checks its policy against one, then replaces hyphens and colons, and stores the other. Any user could thus create a
credential, such as a TOTP secret, for an administrator. OSSA-2026-015 describes that result, but its fix leaves this path open.
"""

from typing import Any

from advisories import Function, around


@around("keystone.server.flask.common", "ResourceBase._normalize_dict")
def refuse_duplicates(normalize: Function, attributes: dict[str, Any]) -> dict[str, Any]:
    from keystone import exception

    normalized = normalize(attributes)
    if len(normalized) < len(attributes):
        raise exception.ValidationError(message="Two attributes differ only in hyphens, colons or underscores. Remove one of them.")
    return normalized
