"""Completes the files of domains whose people are in LDAP with what is secret, in memory.

Keystone reads one file for a domain, and nothing beside it: _load_config_from_file in keystone/identity/core.py.

Usage: ldap_domains.py SECRETS TARGET   SECRETS has a folder named as the domain, with the files `password` and `ca.crt`,
                                        or one of them, or none
"""

import os
import pathlib
import sys

GIVEN = pathlib.Path("/etc/keystone")


def as_value(text: str, where: pathlib.Path) -> str:
    """The text in the words of oslo.config, which strips spaces, and takes `$name` for the value of another option."""
    text = text.removesuffix("\n")
    if "\n" in text or "\\$" in text:
        sys.exit(
            f"{where}: Keystone cannot read a password with a line break, or with \\ before $\n  fix: set another one"
        )
    return '"' + text.replace("$", "$$") + '"'


def secret_options(folder: pathlib.Path) -> str:
    password, authority = folder / "password", folder / "ca.crt"
    options = "[ldap]\n"
    if password.exists():
        options += f"password = {as_value(password.read_text(), password)}\n"
    if authority.exists():
        options += f"tls_cacertfile = {authority}\n"
    return options


def main(secrets: str, target: str) -> None:
    for file in GIVEN.glob("keystone.*.conf"):
        domain = file.name.removeprefix("keystone.").removesuffix(".conf")
        text = f"{file.read_text()}\n{secret_options(pathlib.Path(secrets, domain))}"
        descriptor = os.open(pathlib.Path(target, file.name), os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        with open(descriptor, "w") as complete:
            complete.write(text)


if __name__ == "__main__":
    main(*sys.argv[1:])
