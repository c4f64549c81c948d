"""The lock that nova-safeguard.sql puts on an instance that Nova has on one node while it runs on another."""

SECTION = "docs/recover/orphans.md#moved-instances"


def has_moved(locked_reason: str | None) -> bool:
    return (locked_reason or "").startswith("Moved since the restored backup")
