"""Gnocchi's API for uWSGI. By itself it lets users write measures that CloudKitty bills to another project.

It accepts any project_id for a resource, and a batch with create_metrics adds metrics to any resource.
"""

from collections.abc import Callable
from typing import Any

import pecan
from gnocchi.indexer.sqlalchemy import SQLAlchemyIndexer
from gnocchi.rest.api import enforce
from gnocchi.rest.wsgi import application

__all__ = ["application"]

create_metric = SQLAlchemyIndexer.create_metric


def create_metric_if_allowed(self: SQLAlchemyIndexer, *args: Any, resource_id: Any = None, **fields: Any) -> Any:
    resource = self.get_resource("generic", resource_id) if resource_id else None
    if resource:
        enforce("update resource", resource)
    return create_metric(self, *args, resource_id=resource_id, **fields)


def checking_project(write: Callable) -> Callable:
    def write_if_allowed(*args: Any, **fields: Any) -> Any:
        if fields.get("project_id") not in (None, pecan.request.headers.get("X-Project-Id")):
            # Without a target, only those pass who may update every resource.
            enforce("update resource", {})
        return write(*args, **fields)

    return write_if_allowed


SQLAlchemyIndexer.create_metric = create_metric_if_allowed
SQLAlchemyIndexer.create_resource = checking_project(SQLAlchemyIndexer.create_resource)
SQLAlchemyIndexer.update_resource = checking_project(SQLAlchemyIndexer.update_resource)
