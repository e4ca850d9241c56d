#!/usr/bin/env bash
# Checks a built image: its contents, and that podman runs compose.yaml and kubernetes.yaml from
# it. This needs root. `./run image --check` calls this.
#
# Usage: image.sh FOLDER, where FOLDER holds muster.tar
set -euo pipefail

here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
folder=$(realpath -- "$1")
work=$(mktemp -d "$folder/check.XXXXXX")
trap 'rm -rf "$work"' EXIT
builder() { buildah --root "$work/store" --runroot "$work/run" --storage-driver vfs "$@"; }
fail() {
  echo "image: $1" >&2
  exit 1
}

[[ $EUID -eq 0 ]] || fail "run this check as root"
container=$(builder from --quiet "docker-archive:$folder/muster.tar")
root=$(builder mount "$container")
builder inspect "$container" >"$work/config.json"

for file in etc/hostname etc/resolv.conf; do
  [[ ! -s $root/$file ]] || fail "/$file holds the settings of the machine that built it"
done
! grep -rqi 'proxy' "$root/etc/apt" "$work/config.json" || fail "it holds proxy settings"
! grep -rhE '^(deb|URIs:) ' "$root/etc/apt" | grep -qvF '.debian.org/' ||
  fail "it names a package source other than Debian's"
[[ -s $root/etc/ssl/certs/ca-certificates.crt ]] || fail "it has no certificate authorities"
[[ -s $root/usr/share/zoneinfo/Europe/Berlin ]] || fail "it has no time zones"
[[ -s $root/usr/share/zoneinfo/US/Eastern ]] || fail "it lacks the older names of time zones"
for program in muster-{bench,demo,sim}; do
  [[ -x $root/usr/bin/$program ]] || fail "it lacks $program"
done
[[ ! -e $root/usr/lib/systemd/systemd ]] || fail "it contains systemd"

"$here/stack.sh" "$folder/modules" "$root/usr/bin/muster" "$folder/muster.tar"
