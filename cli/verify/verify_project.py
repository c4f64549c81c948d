"""The temporary project, its member, and the removal of both."""

import os
import pathlib
import secrets

import keystoneauth1.exceptions
import keystoneauth1.identity
import keystoneauth1.session
import requests.certs
from cloud_apis import Api, ApiError, Cloud, Json
from verify_report import Failed, Report

# Of the project, the user and every resource. What one run cannot delete, the next one finds by it.
NAME = "genestack-verify"
DESCRIPTION = "Temporary, created by genestack verify"

USER_OPTIONS = {"ignore_change_password_upon_first_use": True}


class Project:
    admin: Cloud
    member: Cloud

    def __init__(self, settings: Json, report: Report) -> None:
        self.settings = settings
        self.report = report
        self.id: str | None = None
        self.user_id: str | None = None
        self.password = f"aA1!{secrets.token_urlsafe(24)}"
        self.bundle = pathlib.Path("/tmp/cas.crt")
        self.bundle.write_text("\n".join([pathlib.Path(requests.certs.where()).read_text(), *settings["cas"]]))

    def session(self, url: str, name: str, password: str) -> keystoneauth1.session.Session:
        auth = keystoneauth1.identity.v3.Password(
            url, username=name, password=password, project_name=name, user_domain_id="default", project_domain_id="default"
        )
        # Network plugins admit a new pod only after a delay.
        return keystoneauth1.session.Session(auth, verify=str(self.bundle), connect_retries=5)

    def create(self) -> None:
        url = self.settings["authUrl"]
        session = self.session(url, "admin", os.environ["ADMIN_PASSWORD"])
        endpoints = session.auth.get_access(session).service_catalog.get_endpoints("identity")["identity"]
        self.region = next(one["region_id"] for one in endpoints if one["url"].rstrip("/") == url)
        self.admin = Cloud(session, self.region, "internal", retries=1)
        identity = self.admin.identity
        project, user = self.leftover("projects"), self.leftover("users")
        if user:
            identity.delete(f"/users/{user['id']}")
        fields = {"name": NAME, "description": DESCRIPTION, "domain_id": "default"}
        self.id = (project or identity.create("/projects", "project", fields))["id"]
        self.user_id = identity.create("/users", "user", fields | {"password": self.password, "options": USER_OPTIONS})["id"]
        [role] = identity.get("/roles", name="member")["roles"]
        identity.put(f"/projects/{self.id}/users/{self.user_id}/roles/{role['id']}")

    def leftover(self, kind: str) -> Json | None:
        found = next(iter(self.admin.identity.get(f"/{kind}", name=NAME, domain_id="default")[kind]), None)
        if found and found.get("description") != DESCRIPTION:
            raise Failed(f"one of the {kind} is named {NAME}, but this command did not create it; fix: rename it")
        return found

    def as_member(self, interface: str) -> Cloud:
        url = Cloud(self.admin.session, self.region, interface, retries=0).url_of("identity")
        return Cloud(self.session(url, NAME, self.password), self.region, interface, retries=1)

    def log_in(self) -> None:
        try:
            self.member = self.as_member("internal" if self.settings["internal"] else "public")
        except keystoneauth1.exceptions.ConnectionError as error:
            remedy = "pass --cacert for a private CA, or --internal if pods cannot reach the public endpoints"
            raise Failed(f"{error}; fix: {remedy}") from None

    def delete(self) -> None:
        """Keeps the project while it owns anything."""
        if self.user_id:
            try:
                self.empty()
            finally:
                self.admin.identity.delete(f"/users/{self.user_id}")
            self.admin.identity.delete(f"/projects/{self.id}")

    def empty(self) -> None:
        # As the member, who cannot delete anything in another project.
        cloud = self.as_member("internal")
        if cloud.has("compute"):
            self.admin.compute.delete(f"/flavors/{NAME}")
            self.delete_all(cloud.compute, "servers")
        if cloud.has("network"):
            self.delete_all(cloud.network, "networks", project_id=self.id)
            # Only an administrator may delete the default group, and listing the groups would recreate it.
            for group in cloud.network.list("/security-groups", "security_groups", project_id=self.id):
                if group["project_id"] == self.id:
                    self.admin.network.delete(f"/security-groups/{group['id']}")
        if cloud.has("block-storage"):
            self.delete_all(cloud.volume, "volumes")
        if cloud.has("image"):
            self.delete_all(cloud.image, "images", owner=self.id)
        if cloud.has("object-store"):
            for path in (f"/{NAME}/{NAME}", f"/{NAME}"):
                Api(cloud, "object-store").delete(path)

    def delete_all(self, api: Api, kind: str, **filters: str | None) -> None:
        accepted: set[str] = set()

        def pending() -> str | None:
            left = {one["id"] for one in api.list(f"/{kind}", kind, **filters)}
            for one in left - accepted:
                try:
                    api.delete(f"/{kind}/{one}")
                    accepted.add(one)
                except ApiError as error:
                    # It is still being created or detached.
                    if error.status not in (400, 409):
                        raise
            return f"The project {NAME} still has the {kind} {', '.join(left)}" if left else None

        self.report.wait(pending)
