#!/bin/sh
# Runs kubernetes.mjs with what it needs, fetched once into the folder $1: its packages, and Node
# itself, for that of Debian 12 is years old. Exit code 77: this machine cannot do it.
set -eu

here=$(dirname "$0")
modules=$1
if ! command -v npm >/dev/null; then
  echo "left out: no npm, which fetches the schemas of Kubernetes"
  exit 77
fi
"$here/../../support/npm_install.sh" interop "$modules"
exec node "$here/kubernetes.mjs" "$here/../../../node/deploy/kubernetes.yaml" "$modules"
