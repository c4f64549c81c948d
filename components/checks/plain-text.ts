import type { Spec } from "../../settings/footprints";
import { defineCheck, warning } from "../live/check";

export const plainText = defineCheck({
  id: "plain-text",
  ensures: "A production cloud encrypts its internal traffic",
  isAdvice: true,
  applies: ({ settings }: Spec) => settings.footprint === "base" && !settings.internalTls,
  needs: [],
  run: () => [
    warning(
      "passwords and tokens cross the cluster's network unencrypted",
      "set genestack:internalTls, unless the network plugin encrypts; see docs/configure/tls.md#internal-tls",
    ),
  ],
});
