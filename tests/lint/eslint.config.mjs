// ESLint's recommended rules for the JavaScript in tests/. Run it with tests/lint/eslint.sh.
import js from "@eslint/js";

export default [{ ignores: ["tests/node/deploy/kubernetes.mjs"] }, js.configs.recommended];
