"""The cloud's APIs through keystoneauth1, which every image has."""

import urllib.parse
from typing import Any

import keystoneauth1.session

Json = dict[str, Any]

# Every supported release has them.
MICROVERSIONS = {"compute": "compute 2.88", "block-storage": "volume 3.60"}


class ApiError(Exception):
    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


def quote(segment: str) -> str:
    return urllib.parse.quote(segment, safe="")


class Api:
    """One entry of the service catalog."""

    def __init__(self, cloud: "Cloud", service_type: str, prefix: str = "") -> None:
        self._cloud = cloud
        self._type = service_type
        self._prefix = prefix

    def request(self, method: str, path: str, headers: dict[str, str] | None = None, **options: Any) -> Any:
        url = self._cloud.url_of(self._type) + self._prefix + path
        version = {"OpenStack-API-Version": MICROVERSIONS[self._type]} if self._type in MICROVERSIONS else {}
        # A repeated write could create a resource twice.
        retries = self._cloud.retries if method == "GET" else 0
        response = self._cloud.session.request(
            url,
            method,
            headers={"Accept": "application/json", **version, **(headers or {})},
            raise_exc=False,
            connect_retries=retries,
            status_code_retries=retries,
            **options,
        )
        if not response.ok:
            reason = " ".join(response.text.split())[:400]
            raise ApiError(response.status_code, f"{method} {url}: HTTP {response.status_code}: {reason}")
        return response

    def get(self, path: str, **query: Any) -> Json:
        return self.request("GET", path, params=query).json()

    def list(self, path: str, key: str, **query: Any) -> list[Json]:
        """All pages of a collection."""
        items: list[Json] = []
        while True:
            page = self.get(path, **query)
            items += page[key]
            has_next = page.get("next") or any(link["rel"] == "next" for link in page.get(f"{key}_links", []))
            if not has_next or not page[key]:
                return items
            query["marker"] = items[-1]["id"]

    def post(self, path: str, body: Json) -> Any:
        return self.request("POST", path, json=body)

    def create(self, path: str, key: str, fields: Json) -> Json:
        return self.post(path, {key: fields}).json()[key]

    def put(self, path: str, body: Json | None = None) -> None:
        self.request("PUT", path, json=body)

    def delete(self, path: str) -> None:
        """Succeeds if the resource is already gone."""
        try:
            self.request("DELETE", path)
        except ApiError as error:
            if error.status != 404:
                raise


class Cloud:
    """The APIs as one user sees them."""

    def __init__(self, session: keystoneauth1.session.Session, region: str, interface: str, retries: int) -> None:
        self.session = session
        self.retries = retries
        self._endpoint = {"region_name": region, "interface": interface}
        self.project_id = session.get_project_id()
        self.identity = Api(self, "identity")
        self.compute = Api(self, "compute")
        self.image = Api(self, "image", "/v2")
        self.network = Api(self, "network", "/v2.0")
        self.volume = Api(self, "block-storage")

    def _urls(self, service_type: str) -> tuple[str, ...]:
        catalog = self.session.auth.get_access(self.session).service_catalog
        return catalog.get_urls(service_type=service_type, **self._endpoint)

    def has(self, service_type: str) -> bool:
        return bool(self._urls(service_type))

    def url_of(self, service_type: str) -> str:
        if not self.has(service_type):
            raise LookupError(f"the service catalog has no {self._endpoint['interface']} endpoint of type {service_type}")
        return self._urls(service_type)[0].rstrip("/")
