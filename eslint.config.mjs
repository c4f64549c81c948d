import { defineConfig } from "eslint/config";
import tseslint from "typescript-eslint";

// `make lint` runs it on the files that are newer than the linters (local/lint.ts).
export default defineConfig(
  tseslint.configs.recommended,
  {
    files: ["test/**"],
    // Tests read Kubernetes' objects as they come.
    rules: { "@typescript-eslint/no-explicit-any": "off" },
  },
  { files: ["**/*.cjs"], rules: { "@typescript-eslint/no-require-imports": "off" } },
);
