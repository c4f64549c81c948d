// @timeout 5400
import { testFiles } from "../support/nested-tests";

/* The safeguards also run on the older releases, and across releases when a rollback restores the data. */

for (const releases of ["2024.1 2024.1", "2024.1 2025.1", "2025.1 2026.1"])
  testFiles(
    ["images/safeguards", "images/safeguards-access"],
    `with the tables of ${releases.replace(" ", " and ")}`,
    {
      SCHEMA_RELEASES: releases,
    },
  );
