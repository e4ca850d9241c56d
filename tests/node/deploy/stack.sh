#!/bin/sh
# Runs stack.mjs in private namespaces. Exits with 77 if this machine does not allow them.
#
# Usage: stack.sh MODULES MUSTER | stack.sh MODULES ROOT CONFIG
# npm packages are installed once into the folder MODULES.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
PATH=$PATH:/usr/sbin:/sbin
skip() {
  echo "skipped: $1"
  exit 77
}

for tool in node npm haproxy ip unshare nsenter; do
  command -v "$tool" >/dev/null || skip "$tool is not installed"
done
case $2 in
  /var/lib/* | /run/*) [ $# -gt 2 ] || skip "the containers' mounts would hide $2" ;;
esac
private="unshare --net --mount --pid --kill-child --mount-proc"
# An image needs more than one user id, so its caller is root already.
[ $# -gt 2 ] || private="$private --map-root-user"
$private ip link add one type veth 2>/dev/null || skip "this user cannot create namespaces"
"$here/../../support/npm_install.sh" "$1" js-yaml@4.1.0 || skip "npm cannot fetch js-yaml"
MUSTER_MODULES=$(cd "$1" && pwd)
export MUSTER_MODULES
shift

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
$private node "$here/stack.mjs" "$work" "$@"
