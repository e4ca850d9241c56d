// ESLint's recommended rules for all JavaScript. Run it with tests/lint/javascript.sh.
import js from "@eslint/js";
import globals from "globals";

const markupSinks = ["innerHTML", "outerHTML", "insertAdjacentHTML"].map((property) => ({
  property,
  message: "Build DOM nodes instead, so that text stays text.",
}));

export default [
  { ignores: ["tests/node/deploy/kubernetes.mjs"] },
  js.configs.recommended,
  {
    files: ["node/**", "simulation/**"],
    languageOptions: { globals: globals.browser },
    rules: { eqeqeq: ["error", "smart"], "no-restricted-properties": ["error", ...markupSinks] },
  },
  // Browser tests also hold functions that run in the page.
  { files: ["tests/**"], languageOptions: { globals: globals.node } },
  { files: ["tests/browser/**", "tests/bench/**"], languageOptions: { globals: globals.browser } },
];
