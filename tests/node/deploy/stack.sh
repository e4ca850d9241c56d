#!/bin/sh
# Runs stack.mjs with a podman of its own, in namespaces that have no route to any network. Exits
# with 77 if this machine cannot run containers, unless CI=true.
#
# Usage: stack.sh MODULES MUSTER [ARCHIVE]
# npm packages are installed once into the folder MODULES.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
PATH=$PATH:/usr/sbin:/sbin
skip() {
  echo "cannot run: $1"
  [ "${CI:-}" != true ] || exit 1
  exit 77
}

for tool in node npm haproxy ip mount unshare nsenter podman runc /usr/lib/podman/aardvark-dns; do
  command -v "$tool" >/dev/null || skip "$tool is not installed"
done
[ "$(id -u)" -eq 0 ] || skip "it needs root"
grep -qw 4294967295 /proc/self/uid_map || skip "it needs root outside a user namespace"
# The end of the PID namespace stops all containers.
private="unshare --net --mount --pid --kill-child --mount-proc"
$private ip link add one type veth 2>/dev/null || skip "this machine does not allow namespaces"
"$here/../../support/npm_install.sh" interop "$1"
MUSTER_MODULES=$(cd "$1" && pwd)
shift

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
CONTAINERS_CONF=$work/containers.conf
CONTAINERS_STORAGE_CONF=$work/storage.conf
export MUSTER_MODULES CONTAINERS_CONF CONTAINERS_STORAGE_CONF
# crun refuses hosts that mix both versions of cgroups.
cat >"$CONTAINERS_CONF" <<END
[containers]
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
[network]
network_backend = "netavark"
network_config_dir = "$work/networks"
END
driver=overlay
[ "$(stat -f -c %T "$work")" != overlayfs ] || driver=vfs # It copies the image for each container.
cat >"$CONTAINERS_STORAGE_CONF" <<END
[storage]
driver = "$driver"
graphroot = "$work/storage"
runroot = "/run/containers/storage"
END
echo "nameserver 192.0.2.1" >"$work/resolv.conf" # An address that is reserved for examples.

# Podman keeps locks and state in /dev/shm and /run. /etc/resolv.conf can be a link into /run.
# shellcheck disable=SC2016  # The inner shell expands the variables.
$private sh -ec '
  for folder in /dev/shm /run; do mount -t tmpfs tmpfs $folder; done
  [ -e /etc/resolv.conf ] || install -D /dev/null "$(realpath -m /etc/resolv.conf)"
  mount --bind "$1/resolv.conf" /etc/resolv.conf
  ip link set lo up
  node "$0" "$@"' "$here/stack.mjs" "$work" "$@"
