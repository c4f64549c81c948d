"""Matches the paths of access rules without backtracking.

keystonemiddleware turns them into regular expressions, with which a user can hang an API:
https://security.openstack.org/ossa/OSSA-2026-052.html
"""

import re
from functools import lru_cache
from typing import Any

from advisories import Function, around


@lru_cache(maxsize=128)
def positions_of(character: str, path: str) -> int:
    """Bit N is set if the path has the character at index N."""
    return int("0" + "".join("1" if found == character else "0" for found in reversed(path)), 2)


@around("keystonemiddleware.auth_token", "_path_matches")
def matches(_original: Function, path: str, pattern: str, *_budget: Any) -> bool:
    """`*` and `{name}` match one or more characters of a segment, and `**` matches anything."""
    end = 1 << len(path)
    in_segment = (end - 1) & ~positions_of("/", path)
    # Bit N is set if the pattern so far can match the first N characters.
    reached = 1
    for part in re.findall(r"\*\*|\{[^}]*\}|[^{}]", pattern):
        if part == "**":
            # Sets every bit from the lowest one up.
            reached = (reached | -reached) & (2 * end - 1)
        elif part[0] in "*{":
            starts = reached & in_segment
            # The carry of the addition runs from each start to the end of its segment.
            reached = ((((starts + in_segment) ^ in_segment) | starts) & in_segment) << 1
        else:
            reached = (reached & positions_of(part, path)) << 1
    return bool(reached & end)
