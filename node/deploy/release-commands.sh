# shellcheck shell=bash
# shellcheck disable=SC2119,SC2120,SC2154  # ./run passes the arguments, and sets the variables.
# The commands of ./run that make files to ship: package, image and release.

# shellcheck source=node/deploy/product.sh
source node/deploy/product.sh

package() {
  at_most 0 "./run package" "$@"
  need "$package_packages"
  build release "${shipped_programs[@]}" package_files
  rm -f build/release/muster_*.deb  # Packages of earlier versions.
  (cd build/release && cpack -G DEB 1>&2) || die "cpack could not make the package; see above."
  say "To install it: sudo apt install ./$(ls build/release/muster_*.deb)"
}

image() {
  local usage="./run image [--check] [DEB]" check=no debs=() word
  for word in "$@"; do
    case $word in
      --check) check=yes ;;
      -*) die "unknown option '$word'." "Usage: $usage" ;;
      /*) debs+=("$word") ;;
      *) debs+=("$invoked_from/$word") ;;
    esac
  done
  at_most 1 "$usage" "${debs[@]}"
  if [[ ${#debs[@]} -eq 0 ]]; then
    package
    debs=(build/release/muster_*.deb)
  fi
  [[ -f ${debs[0]} ]] || die "there is no package at ${debs[0]}." "Usage: $usage"
  need "$image_packages"
  node/deploy/build-image.sh "${debs[0]}" build/image ||
    die "the image could not be built; see above."
  [[ $check == yes ]] || return 0
  need "$container_packages" "$test_packages"
  need_node
  tests/node/deploy/image.sh build/image || die "the check of the image did not pass; see above."
}

# Prints the packages that a cross build needs for the other architecture.
sysroot_packages() {
  local patterns
  while read -r patterns; do
    dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' |
      first_match "$patterns"
  done < <(sed -En 's/^([^:]*-dev|libjs[^:]*|capnproto): .*/\1/p' <<<"$build_packages")
}

# cross_build ARCH TARGET...: the release build for another architecture, in build/ARCH.
cross_build() {
  local arch=$1 machine=x86_64 libraries sysroot=$root/build/roots/$1
  shift
  [[ $arch != arm64 ]] || machine=aarch64
  need "$build_packages" "${cross_packages/MACHINE/${machine/_/-}}"
  mapfile -t libraries < <(sysroot_packages)
  node/deploy/archive/sysroot.sh "$arch" "$sysroot" "${libraries[@]}" ||
    die "the libraries for $arch could not be fetched; see above."
  configure release "build/$arch" --toolchain "$root/node/deploy/archive/toolchain.cmake" \
    "-DMUSTER_MACHINE=$machine" "-DCMAKE_SYSROOT=$sysroot"
  compile "build/$arch" "./run release $arch" "$@"
}

# archive ARCH FOLDER
archive() {
  local arch=$1 words=(build/release "$2")
  need "$archive_packages"
  if [[ $arch == "$(dpkg --print-architecture)" ]]; then
    build release "${shipped_programs[@]}"
  else
    cross_build "$arch" "${shipped_programs[@]}"
    words=("build/$arch" "$2" "$root/build/roots/$arch")
  fi
  node/deploy/archive/bundle.sh "${words[@]}" >&2 ||
    die "the archive for $arch could not be made; see above."
}

release() {
  local all=(amd64 arm64 package image chart) part version folder
  for part in "$@"; do
    [[ " ${all[*]} " == *" $part "* && $part != *" "* ]] ||
      die "a release has no part '$part'." "Parts: ${all[*]}."
  done
  command -v dpkg >/dev/null || die "a release bundles Debian's libraries, so make it on Debian."
  version=$(product_version .)
  folder=build/dist/$version
  [[ $# -gt 0 ]] || { rm -rf "$folder" && set -- "${all[@]}"; }
  mkdir -p "$folder"
  rm -f "$folder/SHA256SUMS"
  [[ " $* " != *" package "* && " $* " != *" image "* ]] || package
  for part in "$@"; do
    case $part in
      amd64 | arm64) archive "$part" "$folder" ;;
      package) cp build/release/muster_*.deb "$folder" ;;
      image)
        image "$root"/build/release/muster_*.deb
        gzip -n <build/image/muster.tar \
          >"$folder/muster-$version-image-$(dpkg --print-architecture).tar.gz"
        ;;
      chart)
        tar -C node/deploy -czf "$folder/muster-$version-chart.tgz" --sort=name --owner=0 \
          --group=0 --transform 's/^chart/muster/' chart
        ;;
    esac
  done
  (cd "$folder" && sha256sum muster* >SHA256SUMS)
  say "The release is in $folder:"
  (cd "$folder" && du -h -- *) >&2
}
