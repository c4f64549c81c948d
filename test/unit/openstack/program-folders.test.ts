import assert from "node:assert/strict";
import { test } from "node:test";
import { withProgramFolders } from "../../../components/service/program-folders";

const programs = (...files: string[]) => ({ programs: { path: "/programs", files } });
const command = ["true"];
const requests = { requests: {} };

const { files, workloads, jobs, cronJobs } = withProgramFolders({
  service: "nova",
  image: "nova",
  files: { "nova.conf": "conf", "a.py": "a", "b.py": "b", "c.py": "c", "d.py": "d" },
  defaultResources: {},
  egress: [],
  workloads: {
    api: {
      command,
      volumes: { config: { path: "/etc/nova", files: ["nova.conf"] }, ...programs("b.py", "a.py") },
      sidecars: {
        apache: { command, image: "apache", resources: requests, volumes: programs("a.py", "d.py") },
      },
    },
  },
  jobs: {
    flavors: { command, volumes: programs("a.py", "b.py") },
    cells: { command, volumes: programs("c.py") },
  },
  cronJobs: { clean: { command, schedule: "0 * * * *", volumes: programs("b.py", "c.py") } },
});

test("programs that are mounted together are one folder, which pods with the same ones share", () => {
  assert.deepEqual(files, {
    "nova.conf": "conf",
    "c.py": "c",
    "api-programs": { "a.py": "a", "b.py": "b" },
    "apache-programs": { "a.py": "a", "d.py": "d" },
    "clean-programs": { "b.py": "b", "c.py": "c" },
  });
  assert.deepEqual(workloads.api!.volumes!.programs!.files, ["api-programs"]);
  assert.deepEqual(workloads.api!.sidecars!.apache!.volumes!.programs!.files, ["apache-programs"]);
  assert.deepEqual(jobs!.flavors!.volumes!.programs!.files, ["api-programs"]);
  assert.deepEqual(cronJobs!.clean!.volumes!.programs!.files, ["clean-programs"]);
});

test("a single program and configuration files stay by themselves, each with a hash of its own", () => {
  assert.deepEqual(jobs!.cells!.volumes!.programs!.files, ["c.py"]);
  assert.deepEqual(workloads.api!.volumes!.config!.files, ["nova.conf"]);
});
