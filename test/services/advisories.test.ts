import { test } from "node:test";
import { checkAdvisories } from "../support/advisories";

test("The requests that security advisories describe are refused", (context) =>
  checkAdvisories(context, "2026.1"));
