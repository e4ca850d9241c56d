#!/usr/bin/env bash
# Packs built programs with their libraries and the loader, so that they need no library of the
# machine that runs them. Prints the path of the archive. `./run release` calls this.
#
# Usage: bundle.sh PROGRAMS FOLDER [SYSROOT]
# PROGRAMS is a build folder. SYSROOT, from sysroot.sh, has the libraries of a cross build.
# MUSTER_GZIP_LEVEL=1 packs faster.
set -euo pipefail
export LC_ALL=C
umask 022

fail() {
  echo "bundle: $1" >&2
  exit 2
}

[[ $# -eq 2 || $# -eq 3 ]] || fail "usage: bundle.sh PROGRAMS FOLDER [SYSROOT]"
built=$1 folder=$2 sysroot=${3:-}
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
repository=$here/../../..
# shellcheck source=node/deploy/product.sh
source "$here/../product.sh"
# The kernel takes only a fixed path for the loader. A script that ran the loader would not do:
# workers start through /proc/self/exe, which would then be the loader.
prefix=/opt/muster

for program in "${shipped_programs[@]}"; do
  [[ -x $built/$program ]] || fail "there is no program $built/$program"
done
loader=$(basename "$(patchelf --print-interpreter "$built/muster")")
case $loader in
  ld-linux-x86-64.*) arch=amd64 machine=x86_64 ;;
  ld-linux-aarch64.*) arch=arm64 machine=aarch64 ;;
  *) fail "$built/muster is not a program for amd64 or arm64" ;;
esac
triplet=$machine-linux-gnu
version=$(product_version "$repository")
name=muster-$version-linux-$arch

mkdir -p -- "$folder"
work=$(mktemp -d "$folder/bundle.XXXXXX")
trap 'rm -rf "$work"' EXIT
top=$work/$name
tree=$top$prefix
mkdir -p "$tree"/{bin,lib,share/doc/muster,share/systemd,share/man/man1}

# Copies the libraries that the file $1 needs, and theirs. Unlike ldd, this runs no program of the
# other architecture.
copy_libraries() {
  local library path
  for library in $(patchelf --print-needed "$1"); do
    [[ ! -e $tree/lib/$library ]] || continue
    path=$sysroot/usr/lib/$triplet/$library
    [[ -e $path ]] || path=$sysroot/lib/$triplet/$library
    [[ -e $path ]] || fail "$1 needs $library, which is not in $sysroot/usr/lib/$triplet"
    install -m 755 "$path" "$tree/lib"
    libraries+=("$triplet/$library")
    copy_libraries "$path"
  done
}

libraries=()
install -m 755 "$built/lib/libstdc++.so.6" "$tree/lib"  # That of the compiler, and not Debian's.
copy_libraries "$built/lib/libstdc++.so.6"
for program in "${shipped_programs[@]}"; do
  copy_libraries "$built/$program"
  "$triplet-strip" -o "$tree/bin/$program" "$built/$program"
  # Unlike a RUNPATH, an RPATH also applies to the libraries' own libraries.
  patchelf --set-interpreter "$prefix/lib/$loader" --force-rpath --set-rpath "$prefix/lib" \
    "$tree/bin/$program"
done
cp -R "$sysroot/usr/lib/$triplet/gconv" "$tree/lib"  # The character sets of alerts by e-mail.
"$here/licenses.sh" "$sysroot" "$tree/share/licenses" "${libraries[@]}"

grep -v '^#' "$here/../shipped-files.txt" |
  tar -C "$repository" -c --exclude='.terraform*' --exclude='*.tfstate*' --files-from - |
  tar -C "$tree/share/doc/muster" -x
cp "$here/../muster.1" "$tree/share/man/man1"
cp "$here/../muster.sysusers" "$tree/share/systemd"
sed "s|/usr/|$prefix/|" "$here/../muster.service" >"$tree/share/systemd/muster.service"
echo "$machine" >"$tree/share/machine"
cp "$here"/{install.sh,README.txt} "$repository/LICENSE" "$top"
(cd "$top" && find . -type f -print0 | sort -z | xargs -0 sha256sum) >"$work/SHA256SUMS"
mv "$work/SHA256SUMS" "$top"

tar -C "$work" -c --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go=rX "$name" |
  gzip -n "-${MUSTER_GZIP_LEVEL:-9}" >"$work/archive"
mv "$work/archive" "$folder/$name.tar.gz"
echo "$folder/$name.tar.gz"
