#!/bin/sh
# Runs the API tests of the program $1, and checks their requests and responses against
# docs/openapi.yaml. Packages are installed once into $2. Exit code 77 means skipped.
set -eu

here=$(dirname "$0")
folder=$2
if ! "$here/../../../support/npm_install.sh" "$folder" \
  @seriousme/openapi-schema-validator@2.4.1 ajv@8.17.1 ajv-formats@3.0.1; then
  echo "skipped: npm cannot install the OpenAPI validator"
  exit 77
fi
: >"$folder/exchanges.jsonl"
MUSTER_API_LOG=$folder/exchanges.jsonl "$1" --gtest_brief=1 \
  --gtest_filter='Api*:Schedules*:PageContacts*:Corrections*'
# Node resolves imports from the folder that holds the script.
cp "$here/openapi.mjs" "$folder"
node "$folder/openapi.mjs" "$here/../../../../docs/openapi.yaml" "$folder/exchanges.jsonl"
