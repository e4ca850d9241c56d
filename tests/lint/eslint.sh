#!/bin/sh
# Lints the JavaScript in tests/. Installs ESLint into the folder $1 unless it is already there.
set -eu

version=9.39.1
mkdir -p "$1"
folder=$(cd "$1" && pwd)
cd "$(dirname "$0")/../.."

if [ ! -f "$folder/installed-$version" ]; then
  rm -f "$folder"/installed-*
  npm install --prefix "$folder" --no-audit --no-fund --ignore-scripts --loglevel=error \
    "eslint@$version" "@eslint/js@$version"
  touch "$folder/installed-$version"
fi
# Node resolves the configuration's imports from the folder that holds it.
cp tests/lint/eslint.config.mjs "$folder"
"$folder/node_modules/.bin/eslint" --config "$folder/eslint.config.mjs" --max-warnings 0 tests
