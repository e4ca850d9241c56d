#!/bin/sh
# Runs aws_test.mjs in a network that has only loopback, so that nothing can reach AWS. Exits with
# 77 if a tool is missing, except in CI.
#
# Usage: run.sh TOOLS MUSTER
# The tools are installed once into the folder TOOLS.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
PATH=$PATH:/usr/sbin:/sbin
unavailable() {
  echo "$1"
  [ -n "${CI:-}" ] || exit 77
  exit 1
}

for tool in node npm ip unshare; do
  command -v "$tool" >/dev/null || unavailable "$tool is not installed"
done
private="unshare --map-root-user --net --mount --pid --kill-child --mount-proc"
$private ip link set lo up || unavailable "this user cannot create namespaces"
"$here/../../../support/conda_install.sh" "$1" opentofu=1.11.5 terraform-provider-aws=6.46.0 \
  moto=5.1.22 flask flask-cors awscli=2.36.47 jq
"$here/../../../support/npm_install.sh" interop "$1/npm"
tools=$(cd "$1" && pwd)

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# The caller's AWS settings must not reach the test.
$private env -i HOME="$work" TMPDIR="$work" MUSTER_MODULES="$tools/npm" \
  PATH="$(dirname "$2"):$tools/env/bin:$PATH" node "$here/aws_test.mjs" "$work" "$tools/env"
