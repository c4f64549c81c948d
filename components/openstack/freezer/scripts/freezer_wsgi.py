"""Freezer's API for uWSGI. By itself it returns its version document as a string, which WSGI servers cannot send."""

from freezer_api.api.versions import Resource
from freezer_api.service import initialize_app
from oslo_utils.encodeutils import to_utf8

__all__ = ["initialize_app"]

build_versions = Resource._build_versions


def build_encoded_versions(resource: Resource, host_url: str) -> bytes:
    return to_utf8(build_versions(resource, host_url))


Resource._build_versions = build_encoded_versions
