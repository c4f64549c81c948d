"""Makes identity providers in Keystone as the settings have them, with their domains, mappings and protocols.

Those that the settings no longer have are disabled: deleting them would delete their people. What somebody else has made
stays as it is.

Usage: identity_providers.py FILE   see identity-providers.ts; AUTH_URL, ADMIN_PASSWORD and PROOF in the environment
"""

import json
import os
import sys

import register
from administrator import connect, log

# Tells the providers of the settings from others.
DESCRIPTION = "From genestack:keystone.identityProviders"
PROVIDERS = "/OS-FEDERATION/identity_providers"


def ensure(identity, path, kind, values, **fixed):
    """What is there with these values, and with `fixed` ones, which can only be given when it is made."""
    if identity.get(path):
        identity.patch(path, {kind: values})
    else:
        identity.put(path, {kind: {**values, **fixed}})
        log(f"created {kind} {path.removeprefix('/OS-FEDERATION/')}")


def check(identity, provider, found):
    """Ends the program where a provider of that name is not one of ours, or has its people elsewhere."""
    name = provider["name"]
    if found["description"] != DESCRIPTION:
        sys.exit(
            f"Keystone has an identity provider {name} that this stack did not create\n"
            "  fix: rename the one in the settings, or let the stack adopt the existing one:\n"
            f"  openstack identity provider set --description '{DESCRIPTION}' {name}"
        )
    domain = identity.get(f"/domains/{found['domain_id']}")["domain"]["name"]
    if domain.lower() != provider["domain"].lower():
        sys.exit(
            f"the users of the identity provider {name} are in the domain {domain}, and cannot be moved\n"
            f"  fix: set domain to {domain} instead of {provider['domain']}, or rename the provider"
        )


def ensure_provider(identity, provider):
    name = provider["name"]
    path = f"{PROVIDERS}/{name}"
    found = identity.get(path)
    if found:
        check(identity, provider, found["identity_provider"])
    domain = register.ensure(identity, "domain", provider["domain"])
    mapping = f"genestack-{name}"
    ensure(identity, f"/OS-FEDERATION/mappings/{mapping}", "mapping", {"rules": provider["rules"]})
    # Keystone lets nobody in whose claims lack the proof.
    values = {"enabled": True, "description": DESCRIPTION, "remote_ids": [f"{name} {os.environ['PROOF']}"]}
    ensure(identity, path, "identity_provider", values, domain_id=domain["id"])
    protocol = {"mapping_id": mapping, "remote_id_attribute": "HTTP_OIDC_PROOF"}
    ensure(identity, f"{path}/protocols/openid", "protocol", protocol)


def disable_others(identity, names):
    for found in identity.get(PROVIDERS)["identity_providers"]:
        if found["description"] == DESCRIPTION and found["enabled"] and found["id"] not in names:
            identity.patch(f"{PROVIDERS}/{found['id']}", {"identity_provider": {"enabled": False}})
            log(f"disabled identity provider {found['id']}")


def main(file):
    with open(file) as opened:
        wanted = json.load(opened)
    identity = connect()
    for provider in wanted:
        ensure_provider(identity, provider)
    disable_others(identity, [provider["name"] for provider in wanted])


if __name__ == "__main__":
    main(*sys.argv[1:])
