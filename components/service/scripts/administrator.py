"""The cloud as its administrator sees it, for the programs that prepare it."""

import os
import sys
import time

import keystoneauth1.exceptions
import keystoneauth1.identity
import keystoneauth1.session

from identity import Identity


def log(text):
    print(text, flush=True)


def connect():
    """Keystone's API as user admin; waits for a Keystone that does not answer yet."""
    url = os.environ["AUTH_URL"]
    auth = keystoneauth1.identity.v3.Password(
        auth_url=url,
        username="admin",
        password=os.environ["ADMIN_PASSWORD"],
        project_name="admin",
        user_domain_name="Default",
        project_domain_name="Default",
    )
    session = keystoneauth1.session.Session(auth=auth)
    for _ in range(30):
        try:
            session.get_token()
            return Identity(session, url)
        except keystoneauth1.exceptions.Unauthorized as error:
            remedy = "set admin's password to the one in its Secret"
            sys.exit(f"Keystone refuses user admin: {error}\n  fix: {remedy}")
        except keystoneauth1.exceptions.ClientException as error:
            log(f"waiting for Keystone: {error}")
            time.sleep(5)
    sys.exit("Keystone did not respond")
