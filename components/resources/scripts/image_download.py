"""Downloads, verifies and converts a disk image."""

import hashlib
import json
import pathlib
import subprocess
import urllib.request

from declared_kind import Refused


def download(url: str, checksum: str, file: pathlib.Path) -> None:
    algorithm, expected = checksum.split(":")
    digest = hashlib.new(algorithm)
    try:
        with urllib.request.urlopen(url, timeout=60) as response, file.open("wb") as output:
            while chunk := response.read(2**20):
                digest.update(chunk)
                output.write(chunk)
    except OSError as error:
        raise Refused(f"cannot download {url}: {error}; fix: check the URL, and that pods can reach it") from None
    if digest.hexdigest() != expected:
        raise Refused(f"{url} has the checksum {algorithm}:{digest.hexdigest()}; fix: correct the URL or the checksum")


def format_of(file: pathlib.Path) -> str:
    info = json.loads(subprocess.check_output(["qemu-img", "info", "--output=json", file]))
    # A conversion would copy the files that the image refers to into it.
    refers_to_files = "backing-filename" in info or "data-file" in info.get("format-specific", {}).get("data", {})
    if info["format"] not in ("qcow2", "raw") or refers_to_files:
        raise Refused("the file is not a self-contained qcow2, raw or ISO image; fix: convert it with qemu-img")
    with file.open("rb") as opened:
        opened.seek(0x8001)
        return "iso" if info["format"] == "raw" and opened.read(5) == b"CD001" else info["format"]


def fetch(url: str, checksum: str, folder: pathlib.Path, raw: bool) -> tuple[pathlib.Path, str]:
    """Returns the file and its disk format."""
    file = folder / "download"
    download(url, checksum, file)
    disk_format = format_of(file)
    if not raw or disk_format != "qcow2":
        return file, disk_format
    subprocess.run(["qemu-img", "convert", "-f", "qcow2", "-O", "raw", file, folder / "raw"], check=True)
    return folder / "raw", "raw"
