#!/bin/sh
# Runs ESLint on all JavaScript, and checks the JSDoc types of the JavaScript below node/ and
# simulation/. Packages are installed once into the folder $1.
set -eu

mkdir -p "$1/examples"
folder=$(cd "$1" && pwd)
cd "$(dirname "$0")/../.."

# Only the types of chart.js are used. Its version is that of Debian's libjs-chart.js.
tests/support/npm_install.sh lint "$folder"
# openapi-typescript needs TypeScript 5, which therefore has the usual name.
tsc=$folder/node_modules/typescript-7/bin/tsc

# Node resolves the configuration's imports from the folder that holds it.
cp tests/lint/eslint.config.mjs "$folder"
"$folder/node_modules/.bin/eslint" --config "$folder/eslint.config.mjs" --max-warnings 0 \
  node simulation tests

"$folder/node_modules/.bin/openapi-typescript" docs/openapi.yaml --root-types \
  --root-types-no-schema-prefix --output "$folder/openapi.d.ts" >/dev/null

cat >"$folder/tsconfig.json" <<END
{"include": ["$PWD/node/**/*.js", "$PWD/node/**/*.d.ts", "$PWD/simulation/**/*.js"],
 "compilerOptions": {
   "allowJs": true, "checkJs": true, "strict": true, "noEmit": true, "types": [],
   "target": "es2023", "module": "es2022", "moduleResolution": "bundler",
   "moduleDetection": "force",
   "paths": {"chart.js": ["./node_modules/chart.js"], "openapi": ["./openapi.d.ts"]}}}
END
"$tsc" --project "$folder"

# The examples for operators run in Node.
cp node/deploy/*.mjs "$folder/examples"
"$tsc" --allowJs --checkJs --strict --noEmit --skipLibCheck --types node \
  --typeRoots "$folder/node_modules/@types" --target esnext --module nodenext "$folder"/examples/*.mjs
