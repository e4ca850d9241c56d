#!/bin/sh
# Checks the requests and responses that the API tests have recorded in the folder $1 against
# docs/openapi.yaml. Packages are installed once into $2. Exit code 77 means skipped.
set -eu

here=$(dirname "$0")
folder=$2
if ! "$here/../../../support/npm_install.sh" "$folder" \
  @seriousme/openapi-schema-validator@2.4.1 ajv@8.17.1 ajv-formats@3.0.1; then
  echo "skipped: npm cannot install the OpenAPI validator"
  exit 77
fi
cat "$1"/* >"$folder/exchanges.jsonl"
rm "$1"/*
# Node resolves imports from the folder that holds the script.
cp "$here/openapi.mjs" "$folder"
node "$folder/openapi.mjs" "$here/../../../../docs/openapi.yaml" "$folder/exchanges.jsonl"
