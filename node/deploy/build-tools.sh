# shellcheck shell=bash disable=SC2154  # ./run sets $root, and defines say and die.
# The tools that are newer than Debian's: GCC, CMake and Node.js. Those on the PATH are used if they
# are recent enough. Otherwise they are installed from conda-forge into build/tools.

# has_version PROGRAM VERSION: whether it is on the PATH, in that version or a later one.
has_version() {
  local option=--version found
  [[ $1 != g++ ]] || option=-dumpfullversion
  found=$("$1" "$option" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1) || return 1
  printf '%s\n' "$2" "$found" | sort -C -V
}

# install_tool NAME PACKAGE=VERSION...: installs them into build/tools/NAME/env, unless they are
# there. Each tool has its own folder, so that the compiler does not find the libraries of the others.
install_tool() {
  local folder=$root/build/tools/$1 wanted="$1 ${2#*=}"
  shift
  ! grep -qsxF "$*" "$folder/installed" || return 0
  [[ ${MUSTER_INSTALL:-yes} != no ]] ||
    die "$wanted or later is not on the PATH. MUSTER_INSTALL=no, so nothing was installed."
  command -v micromamba >/dev/null ||
    die "$wanted or later is not on the PATH, and Debian does not have it." \
        "Install it, or install micromamba, with which ./run fetches it from conda-forge." \
        "Docker needs neither: see docs/guides/containers.md."
  say "Installing $wanted from conda-forge into build/tools."
  tests/support/conda_install.sh "$folder" "$@" >&2 || die "$wanted could not be installed."
}

# link_tools NAME PROGRAM...: puts those programs of the tool on the PATH, and none of its others.
link_tools() {
  local folder=$root/build/tools/$1 program
  mkdir -p "$folder/bin"
  for program in "${@:2}"; do
    [[ -e $folder/bin/$program ]] || ln -s "../env/bin/$program" "$folder/bin"
  done
  PATH=$folder/bin:$PATH
}

# Prints conda's name of the platform for a machine such as x86_64.
conda_platform() { echo "linux-${1/x86_64/64}"; }

# conda-forge's GCC builds for its own C library, so scripts point it at this system's.
need_gcc() {
  ! has_version g++ 16 || return 0
  local machine folder=$root/build/tools/GCC program
  machine=$(uname -m)
  install_tool GCC "gxx_impl_$(conda_platform "$machine")=16"
  rm -f "$folder"/env/lib/gcc/*/*/specs  # It would write this folder into each program's RPATH.
  mkdir -p "$folder/bin"
  for program in gcc g++ cc c++; do
    [[ ! -x $folder/bin/$program ]] || continue
    printf '#!/bin/sh\nexec "%s" --sysroot=/ -idirafter /usr/include/%s -B/usr/lib/%s "$@"\n' \
      "$folder/env/bin/$machine-conda-linux-gnu-$program" "$machine-linux-gnu" \
      "$machine-linux-gnu" >"$folder/bin/$program"
    chmod +x "$folder/bin/$program"
  done
  PATH=$folder/bin:$PATH
}

need_cmake() {
  ! has_version cmake 4.4 || return 0
  install_tool CMake cmake=4.4
  link_tools CMake cmake cpack ctest
}

need_node() {
  ! has_version node 26 || return 0
  install_tool Node.js nodejs=26
  link_tools Node.js node npm
}

# Installs what every build needs, and the packages of the further lists.
need_build_tools() {
  need "$build_packages" "$@"
  need_gcc
  need_cmake
}
