"""Tests a cloud as a member of a temporary project.

Usage: verify.py FILE    see index.ts; ADMIN_PASSWORD is set
"""

import functools
import json
import pathlib
import sys

from cloud_apis import Api, Json
from verify_project import Project
from verify_report import Report
from verify_scenario import Scenario


def call(project: Project, target: Json) -> None:
    cloud = project.admin if target.get("asAdmin") else project.member
    path = target["path"].replace("PROJECT", cloud.project_id)
    if "type" in target:
        Api(cloud, target["type"]).request("GET", path, target.get("headers"))
    else:
        cloud.session.get(target["url"] + path, authenticated=False)


def main(file: str) -> None:
    settings = json.loads(pathlib.Path(file).read_text())
    report = Report(settings["timeout"])
    project = Project(settings, report)
    try:
        if report.step("create a project", project.create) and report.step("log in", project.log_in):
            for target in settings["targets"]:
                report.step(f"call {target['service']}", functools.partial(call, project, target))
            Scenario(project, report).run()
    finally:
        report.clean_up(project.delete)
    sys.exit(report.has_failed)


if __name__ == "__main__":
    main(*sys.argv[1:])
