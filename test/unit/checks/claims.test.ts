import assert from "node:assert/strict";
import { test } from "node:test";
import { checkClaims } from "../../../components/checks/claims";

const claim = (storageClassName?: string, annotations = {}) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "glance-images", annotations },
  spec: { storageClassName },
});
const live = claim("fast");
const retained = { "helm.sh/resource-policy": "keep" };

for (const [title, before, after, remedy] of [
  ["A default class stays unnamed", claim(), undefined, undefined],
  ["A named class stays named", claim("fast"), "fast", undefined],
  ["Naming the default class is refused", claim(), "fast", "remove that setting again"],
  ["Removing the name is refused", claim("fast"), undefined, "set it to fast again"],
  ["A retained claim's class can be named", claim(undefined, retained), "fast", undefined],
  ["A retained claim's name can be removed", claim("fast", retained), undefined, undefined],
  ["A retained claim cannot get another class", claim("fast", retained), "slow", "set it to fast again"],
] as const)
  test(title, () => {
    const found = checkClaims([{ ...live, __inputs: before }], [live], [claim(after)]);
    assert.deepEqual(
      found.map((one) => one.remedy),
      remedy ? [remedy] : [],
    );
  });

test("A claim that the cluster lacks can have any class", () => {
  assert.deepEqual(checkClaims([{ ...live, __inputs: live }], [], [claim("slow")]), []);
});
