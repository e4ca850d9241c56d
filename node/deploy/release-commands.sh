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

machine_of() { if [[ $1 == arm64 ]]; then echo aarch64; else echo x86_64; fi; }

# Installs clang and the tools for the architecture $1, and its libraries into build/roots/$1.
need_sysroot() {
  local libraries
  need_build_tools "$clang_packages" "${cross_packages/MACHINE/$(machine_of "$1" | tr _ -)}"
  mapfile -t libraries < <(sysroot_packages)
  node/deploy/archive/sysroot.sh "$1" "$root/build/roots/$1" "${libraries[@]}" libatomic1 ||
    die "the libraries for $1 could not be fetched; see above."
}

# cross_build ARCH TARGET...: the release build for another architecture, in build/ARCH.
cross_build() {
  local arch=$1 machine gcc=$root/build/tools/gcc-$1
  shift
  machine=$(machine_of "$arch")
  need_sysroot "$arch"
  install_tool "gcc-$arch" lib{gcc,stdcxx}-devel_"$(conda_platform "$machine")"=16
  gcc=$(echo "$gcc"/env/lib/gcc/*/16*)
  # Cap'n Proto's package file looks for it.
  ln -sf "$root/build/roots/$arch/usr/lib/$machine-linux-gnu/libatomic.so.1" "$gcc/libatomic.so"
  configure release "build/$arch" --toolchain "$root/node/deploy/archive/toolchain.cmake" \
    "-DMUSTER_MACHINE=$machine" "-DCMAKE_SYSROOT=$root/build/roots/$arch" \
    "-DMUSTER_GCC=$gcc"
  compile "build/$arch" "./run release $arch" "$@"
}

# An outdated library lacks security fixes, and Debian stops offering its source.
refuse_outdated_libraries() {
  local arch=$1 sysroot="" list lines remedy
  if [[ $arch == "$(dpkg --print-architecture)" ]]; then
    need_build_tools
  else
    need_sysroot "$arch"
    sysroot=$root/build/roots/$arch
  fi
  list=$(node/deploy/archive/outdated.sh build/apt "$arch" "$sysroot") ||
    die "apt could not tell whether the libraries for $arch are current; see above."
  [[ -n $list ]] || return 0
  mapfile -t lines <<<"$list"
  remedy="sudo apt-get update && sudo apt-get install --only-upgrade ${lines[*]%% *}"
  [[ -z $sysroot ]] || remedy="rm -r build/roots/$arch"
  die "the archive for $arch would bundle outdated libraries:" "${lines[@]/#/  }" \
      "Run this, and then repeat the command:" "  $remedy"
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
  local all=(amd64 arm64 package image chart) parts part version folder
  for part in "$@"; do
    [[ " ${all[*]} " == *" $part "* && $part != *" "* ]] ||
      die "a release has no part '$part'." "Parts: ${all[*]}."
  done
  refuse_unsupported_system
  parts=("$@")
  [[ $# -gt 0 ]] || parts=("${all[@]}")
  for part in "${parts[@]}"; do
    [[ $part != a??64 ]] || refuse_outdated_libraries "$part"
  done
  version=$(product_version .)
  folder=build/dist/$version
  [[ $# -gt 0 ]] || rm -rf "$folder"
  set -- "${parts[@]}"
  mkdir -p "$folder"
  rm -f "$folder/SHA256SUMS"
  [[ " $* " != *" package "* && " $* " != *" image "* ]] || package
  for part in "$@"; do
    case $part in
      amd64 | arm64) archive "$part" "$folder" ;;
      package) cp build/release/muster_*.deb "$folder" ;;
      image)
        rm -f build/image/base.tar  # Its libraries may be outdated.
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
  if [[ $* == *a??64* ]]; then
    node/deploy/archive/sources.sh build/apt "$folder/muster-$version-library-sources.tar" \
      "$folder/muster-$version"-linux-*.tar.gz >&2 ||
      die "the sources of the bundled libraries could not be fetched; see above."
  fi
  (cd "$folder" && sha256sum muster* >SHA256SUMS)
  say "The release is in $folder:"
  (cd "$folder" && du -h -- *) >&2
}
