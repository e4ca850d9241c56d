#!/bin/sh
# Runs monitoring.mjs. Exits with 77 if a tool is missing.
#
# Usage: monitoring.sh MODULES MUSTER
# npm packages are installed once into the folder MODULES.
set -eu

here=$(dirname "$0")
for tool in promtool node npm; do
  if ! command -v "$tool" >/dev/null; then
    echo "skipped: $tool is not installed"
    exit 77
  fi
done
promtool test rules "$here/alerts_test.yaml"
"$here/../../support/npm_install.sh" suite "$1"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
MUSTER_MODULES=$(cd "$1" && pwd) node "$here/monitoring.mjs" "$work" "$2"
