#!/usr/bin/env bash
# Builds the Containerfile without a container engine or a registry. `./run image` calls this.
#
# Usage: build-image.sh PACKAGE FOLDER
# Writes FOLDER/muster.tar, which `docker load` and `podman load` accept. The Debian base system is
# cached in FOLDER/base.tar; delete that file to pick up security updates.
set -euo pipefail

package=$(realpath -- "$1")
mkdir -p -- "$2"
folder=$(realpath -- "$2")
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
tag=muster:$(dpkg-deb --field "$package" Version)

if [[ ! -f $folder/base.tar ]]; then
  # The package needs the libraries of the release that it was built on.
  release=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  echo "Creating a base system from $release. Later runs reuse it." >&2
  # mmdebstrap copies this machine's host name and resolver settings. The hook empties them.
  # shellcheck disable=SC2016  # mmdebstrap expands $1.
  mmdebstrap --variant=apt --format=tar \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/info/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' \
    --customize-hook='for f in hostname resolv.conf; do rm -f "$1/etc/$f"; : >"$1/etc/$f"; done' \
    "$release" - >"$folder/base.tar.partial"
  mv "$folder/base.tar.partial" "$folder/base.tar"
fi

# A private image store, so that the user's own images are untouched.
work=$(mktemp -d "$folder/work.XXXXXX")
builder() { buildah --root "$work/store" --runroot "$work/run" --storage-driver vfs "$@"; }
clean_up() {
  builder rm --all >/dev/null || true
  builder rmi --all --force >/dev/null || true
  rm -rf "$work"
}
trap clean_up EXIT

base=$(builder from scratch)
builder add --quiet "$base" "$folder/base.tar" /
builder config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$base"
builder commit --quiet --rm "$base" muster-base >/dev/null

mkdir "$work/context"
cp "$package" "$work/context/muster_package.deb"
builder build --isolation chroot --pull-never --build-arg BASE_IMAGE=localhost/muster-base \
  --build-arg MICROMAMBA_IMAGE=localhost/muster-base \
  --file "$here/Containerfile" --tag "$tag" "$work/context" >&2
builder push --quiet "$tag" "docker-archive:$work/muster.tar:$tag"
mv "$work/muster.tar" "$folder/muster.tar"
echo "Built $tag. To use it: docker load --input $folder/muster.tar" >&2
