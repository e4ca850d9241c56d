#!/bin/sh
# Checks the requests and responses that the API tests have recorded in the folder $1 against
# docs/openapi.yaml. It works in the folder $2.
set -eu

here=$(dirname "$0")
folder=$2
"$here/../../../support/npm_install.sh" suite "$folder"
cat "$1"/* >"$folder/exchanges.jsonl"
rm "$1"/*
# Node resolves imports from the folder that holds the script.
cp "$here/openapi.mjs" "$folder"
node "$folder/openapi.mjs" "$here/../../../../docs/openapi.yaml" "$folder/exchanges.jsonl"
