"""Generates the key that encrypts backups, unless the Secret already has one.

Usage: backup_key.py SECRET KEY
"""

import sys

import backup_retry
import keys


def main(secret: str, key: str) -> None:
    backup_retry.kubernetes(lambda: keys.fill(secret, key, "{hex}"))


if __name__ == "__main__":
    main(*sys.argv[1:])
