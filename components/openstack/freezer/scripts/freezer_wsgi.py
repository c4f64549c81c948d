"""Freezer's API for uWSGI.

By itself it returns its version document as a string, which WSGI servers cannot send. Before 2026.2 it also accepts any project
in a URL, whatever the token's project is.
"""

import falcon
from freezer_api import policy
from freezer_api.api.versions import Resource
from freezer_api.cmd import api
from freezer_api.service import initialize_app
from oslo_utils.encodeutils import to_utf8

__all__ = ["initialize_app"]

build_versions = Resource._build_versions
build_app = api.build_app_v2


def build_encoded_versions(resource: Resource, host_url: str) -> bytes:
    return to_utf8(build_versions(resource, host_url))


class ProjectCheck:
    def process_resource(self, request: falcon.Request, _response: falcon.Response, _resource: object, params: dict) -> None:
        if "project_id" in params and params["project_id"] != request.get_header("X-Project-Id"):
            policy.can("admin_or_service", request.env["freezer.context"])


def build_checking_app() -> falcon.App:
    app = build_app()
    app.add_middleware(ProjectCheck())
    return app


Resource._build_versions = build_encoded_versions
api.build_app_v2 = build_checking_app
