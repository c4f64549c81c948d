"""Refuses ciphers and redirect URLs that would add directives to an amphora's HAProxy configuration.

https://security.openstack.org/ossa/OSSA-2026-039.html
"""

import re
from typing import Any

from advisories import Function, around


@around("octavia.common.validate", "check_cipher_prohibit_list")
def check_ciphers(check: Function, ciphers: str) -> list[str]:
    from octavia.common import exceptions

    if not re.fullmatch(r"[\w:+!@=.,-]*", ciphers, re.ASCII):
        raise exceptions.ValidationException(detail="tls_ciphers must be OpenSSL cipher names, separated by colons.")
    return check(ciphers)


@around("octavia.common.validate", "url")
def check_url(check: Function, url: str, *arguments: Any, **options: Any) -> bool:
    from octavia.common import exceptions

    # Octavia validates a percent-encoded copy, but stores the original.
    if re.search(r"[\x00-\x20\x7f]", url):
        raise exceptions.InvalidURL(url=url)
    return check(url, *arguments, **options)
