"""Keystone's API for the programs that prepare the cloud.

By keystoneauth1, which the images of all services have; openstacksdk is in some only.
"""

from typing import Any

import keystoneauth1.adapter
import keystoneauth1.exceptions
import keystoneauth1.session

# As Keystone tells it: {"id": ..., "name": ...}
Entity = dict[str, Any]


class Identity:
    def __init__(self, session: keystoneauth1.session.Session, url: str) -> None:
        self.session = session
        # A pod of Keystone's that is just replaced is no reason to fail.
        self._api = keystoneauth1.adapter.Adapter(
            session, endpoint_override=url, connect_retries=5, status_code_retries=5
        )

    def list(self, kind: str, **wanted: str) -> list[Entity]:
        """All users, services or the like that have these values."""
        return self._api.get(f"/{kind}s", params=wanted).json()[f"{kind}s"]

    def find(self, kind: str, name: str, **wanted: str) -> Entity | None:
        """The one of this name. Keystone makes no difference between capitals and small letters."""
        return next(iter(self.list(kind, name=name, **wanted)), None)

    def create(self, kind: str, **values: Any) -> Entity:
        return self._api.post(f"/{kind}s", json={kind: values}).json()[kind]

    def update(self, kind: str, one: Entity, **values: Any) -> None:
        self.patch(f"/{kind}s/{one['id']}", {kind: values})

    def delete(self, kind: str, one: Entity) -> None:
        self.remove(f"/{kind}s/{one['id']}")

    def remove(self, path: str) -> None:
        self._api.delete(path)

    def get(self, path: str) -> Any:
        """What is there, or None."""
        try:
            return self._api.get(path).json()
        except keystoneauth1.exceptions.NotFound:
            return None

    def put(self, path: str, content: Any = None) -> None:
        self._api.put(path, json=content)

    def patch(self, path: str, content: Any) -> None:
        self._api.patch(path, json=content)
