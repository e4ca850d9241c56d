#!/bin/sh
# Installs the locked npm packages of tests/npm/SET into build/npm/SET, unless they are there.
#
#   tests/support/npm_install.sh SET [FOLDER]
#
# FOLDER gets the link node_modules. Several tests may run this at once.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
locked=$root/tests/npm/$1
installed=$root/build/npm/$1

mkdir -p "$installed"
exec 9>"$installed/lock"
flock 9
if ! cat "$locked"/package*.json | cmp -s - "$installed/installed"; then
  rm -f "$installed/installed"
  cp "$locked"/package*.json "$installed"
  (cd "$installed" && npm ci --engine-strict --no-audit --no-fund --ignore-scripts --loglevel=error)
  cat "$locked"/package*.json >"$installed/installed"
fi

if [ $# -lt 2 ] || [ "$(readlink "$2/node_modules")" = "$installed/node_modules" ]; then
  exit 0
fi
mkdir -p "$2"
rm -rf "$2/node_modules"
ln -s "$installed/node_modules" "$2/node_modules"
