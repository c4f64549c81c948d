"""Runs `keystone-manage bootstrap`, with what Jobs and domains need beside it.

User admin, as whom Jobs log in, is exempt from rules for people's passwords. Keystone's own command fails where such a
rule has locked the user out, and Keystone's API lets nobody in then who could mend it.

Domains whose people are in LDAP are made here, before Keystone starts: it reads their files once, and passes over
those of domains that it does not have.

Usage: bootstrap.py USER_OPTIONS [DOMAIN...]   options of user admin, as JSON; OS_BOOTSTRAP_PASSWORD and the like in the
                                               environment, as for keystone-manage
"""

import importlib
import json
import sys
import uuid

import keystone.conf
from keystone import exception
from keystone.cmd import bootstrap, cli
from keystone.common.provider_api import ProviderAPIs


class Bootstrapper(bootstrap.Bootstrapper):
    """Keystone's own, with a frame around it."""

    options: dict[str, bool]
    domains: list[str]

    def bootstrap(self) -> None:
        self.exempt_admin()
        # The service catalog is the last step of Keystone's bootstrap.
        if any(service["type"] == "identity" for service in ProviderAPIs.catalog_api.list_services()):
            self.update()
        else:
            super().bootstrap()
        # At first there was no such user before.
        self.exempt_admin()
        for domain in self.domains:
            ensure_domain(domain)

    def update(self) -> None:
        """Keystone's steps, without those that would reset the default roles and what they imply."""
        self._bootstrap_default_domain()
        self._bootstrap_project()
        self._bootstrap_admin_user()
        self.admin_role_id = self._ensure_role_exists(self.admin_role_name)["id"]
        self._bootstrap_project_role_assignment()
        self._bootstrap_system_role_assignment()
        self._bootstrap_region()
        self._bootstrap_catalog()

    def exempt_admin(self) -> None:
        users = ProviderAPIs.identity_api
        domain = keystone.conf.CONF.identity.default_domain_id
        try:
            user = users.get_user_by_name(self.admin_username, domain)
        except exception.UserNotFound:
            return
        if not user["enabled"] or not self.options.items() <= user["options"].items():
            users.update_user(user["id"], {"enabled": True, "options": self.options})


def ensure_domain(name: str) -> None:
    domains = ProviderAPIs.resource_api
    try:
        domains.get_domain_by_name(name)
    except exception.DomainNotFound:
        made = {"id": uuid.uuid4().hex, "name": name, "enabled": True}
        domains.create_domain(made["id"], made)


def check_ldap() -> None:
    """Without this module a Keystone with such domains answers nobody, of whatever domain."""
    try:
        importlib.import_module("keystone.identity.backends.ldap")
    except ImportError as error:
        sys.exit(
            f"Keystone's image has no LDAP: {error}\n"
            "  fix: set genestack:keystone.image to one with python-ldap and ldappool"
        )


if __name__ == "__main__":
    Bootstrapper.options = json.loads(sys.argv[1])
    Bootstrapper.domains = sys.argv[2:]
    if Bootstrapper.domains:
        check_ldap()
    # Where the command looks for it.
    bootstrap.Bootstrapper = Bootstrapper
    cli.main(["keystone-manage", "bootstrap"])
