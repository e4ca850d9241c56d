#!/bin/sh
# Runs a script of this folder, which tries real software against Muster on loopback. Exit code 77
# means skipped.
#
#   tests/interop/run.sh NAME MUSTER
#
# `./run interop` installs the Debian packages. The others are installed once, beside MUSTER.
set -eu

here=$(dirname "$0")
name=$1
MUSTER=$(realpath "$2")
build=$(realpath "$here/../../build")
tools=$(dirname "$MUSTER")/tests/interop_$name
script=$here/${name}_test.mjs
INTEROP_TOOLS=$tools MUSTER_MODULES=$tools PATH=$PATH:/usr/sbin
export MUSTER INTEROP_TOOLS MUSTER_MODULES
export MUSTER_STOP_ON_BUG=1

skip() {
  echo "skipped: $1"
  exit 77
}
need_root() {
  [ "$(id -u)" -eq 0 ] || skip "it needs root"
  unshare --net --mount true || skip "this machine does not allow namespaces"
}
npm_install() { "$here/../support/npm_install.sh" interop "$tools"; }
conda_install() { "$here/../support/conda_install.sh" "$tools" "$@"; }

# Runs the script with no route to any network. Its mounts, processes and files end with it.
run_isolated() {
  TMPDIR=$(mktemp -d)
  export TMPDIR
  chmod 755 "$TMPDIR"  # Some servers run as another user.
  trap 'rm -rf "$TMPDIR"' EXIT
  # shellcheck disable=SC2016  # The inner shell expands $0.
  unshare --net --mount --pid --kill-child --mount-proc sh -ec '
    mount -t tmpfs tmpfs /run
    ip link set lo up
    node "$0"' "$script"
  exit
}

# Builds the package, and a system of this Debian release that has its dependencies and can boot.
prepare_package() {
  npm_install
  rm -rf "$tools/package"
  (cd "$(dirname "$MUSTER")" &&
    cpack -G DEB -B "$tools/package" -D CPACK_DEBIAN_COMPRESSION_TYPE=zstd)
  rm -r "$tools/package/_CPack_Packages"
  # shellcheck disable=SC2046  # One word for each package.
  "$here/debian_root.sh" "$build/roots/host" \
    "$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" \
    caddy haproxy iproute2 kmod sudo systemd-sysv tiny-initramfs linux-image-cloud-amd64 \
    '?exact-name(tzdata-legacy)' \
    $(dpkg-deb --field "$tools"/package/*.deb Depends | tr , '\n' | awk '!/legacy/ {print $1}')
}

case $name in
  archive)
    need_root
    conda_install sysroot_linux-64=2.28
    "$here/debian_root.sh" "$build/roots/debian13" trixie tzdata passwd
    run_isolated
    ;;
  arm64)
    need_root
    [ -x "$build/arm64/muster" ] || skip "there is no build/arm64; run ./run interop arm64"
    run_isolated
    ;;
  docker)
    need_root
    conda_install docker-compose=5.5.1
    prepare_package
    run_isolated
    ;;
  systemd)
    need_root
    prepare_package
    run_isolated
    ;;
  monitors | sites)
    need_root
    run_isolated
    ;;
  gitea)
    "$here/../support/conda_install.sh" "$build/gitea" gitea=1.25.5
    PATH=$build/gitea/env/bin:$PATH
    ;;
  kubernetes)
    conda_install kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16
    "$here/../node/deploy/install_checkers.sh"
    PATH=$tools/env/bin:$build/checkers/env/bin:$PATH
    ;;
  rehearsal)
    "$here/../support/install_servers.sh"
    PATH=$build/servers/env/bin:$PATH
    ;;
  openapi)
    npm_install
    ;;
  webkit)
    npm_install
    exec xvfb-run --auto-servernum node "$script"
    ;;
esac
exec node "$script"
