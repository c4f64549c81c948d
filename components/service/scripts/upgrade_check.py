"""Asks a new release whether the cloud is ready for it, before anything is migrated.

upgrade_check.py RELEASE IMAGE DEPLOYMENT COMMAND...      DEPLOYMENT: the service's API, which says what runs

OBSOLETE_CHECK may name a check whose failure is ignored.
"""

import os
import re
import subprocess
import sys
import urllib.error

import kubernetes_api

# Exit statuses of oslo.upgradecheck. Above them, a check could not be made.
WARNING = 1
FAILURE = 2


def running_image(deployment: str) -> str | None:
    path = f"/apis/apps/v1/namespaces/{kubernetes_api.read('namespace')}/deployments/{deployment}"
    try:
        return kubernetes_api.call(path)["spec"]["template"]["spec"]["containers"][0]["image"]
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return None
        raise


def is_upgrade(running: str | None, release: str, image: str) -> bool:
    """Checks must not stand in the way of an installation, a changed option or a rollback."""
    if running is None or running == image:
        return False
    named = re.search(r":(20\d\d\.[12])(?!\d)", running)
    return named is None or named[1] < release


def passes(command: tuple[str, ...]) -> bool:
    result = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False)
    print(result.stdout, end="", flush=True)
    failed = re.findall(r"Check: (.*?) *\|\n\| Result: Failure", result.stdout)
    if result.returncode == FAILURE and failed == [os.environ.get("OBSOLETE_CHECK")]:
        print(f"The check {failed[0]} is obsolete, and is ignored.")
        return True
    # A program that cannot start has that status as well.
    return result.returncode == 0 or (result.returncode == WARNING and "Result: Warning" in result.stdout)


def main(release: str, image: str, deployment: str, *command: str) -> None:
    if not is_upgrade(running_image(deployment), release, image):
        print("This is not an upgrade: nothing to check.")
    elif not passes(command):
        sys.exit(f"The cloud is not ready for {release}, and nothing was migrated; fix: resolve the failed checks above")


if __name__ == "__main__":
    main(*sys.argv[1:])
