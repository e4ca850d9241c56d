#!/usr/bin/env bash
# Collects the licenses of what the archive bundles. Fails for a library whose source package is not
# in allowed-licenses.txt.
#
# Usage: licenses.sh SYSROOT FOLDER LIBRARY...
# An empty SYSROOT means this machine. A LIBRARY looks like x86_64-linux-gnu/libz.so.1.
set -euo pipefail

sysroot=$1 folder=$2
shift 2
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
query() { dpkg-query --admindir="$sysroot/var/lib/dpkg" "$@"; }
# One file of each library that is compiled into the programs.
compiled_in=(/usr/include/{boost/version.hpp,nlohmann/json.hpp,CLI/CLI.hpp,xxhash.h})

packages=$(query --search "${@/#/*/lib/}" "${compiled_in[@]}" | sed 's/[:,] .*//' | sort -u)
mkdir -p "$folder"
cat >"$folder/README.txt" <<'TEXT'
The libraries in /opt/muster/lib are unchanged files of the Debian packages below. You may replace
them. Each package's notices are in this folder, and the texts that they refer to are in
common-licenses. The exception is libstdc++, whose license and source are named in muster.txt.

The source code of those under the LGPL or the GPL is in the file of the same release whose name
ends in library-sources.tar. On Debian, `apt-get source SOURCE` fetches the current source of any.

TEXT
row() { printf '%-38s %-44s %s\n' "$@" >>"$folder/README.txt"; }
row PACKAGE SOURCE=VERSION "LICENSE OF THE LIBRARY"

# shellcheck disable=SC2016,SC2086  # dpkg-query expands the fields. Names have no spaces.
query --show -f '${Package} ${source:Package} ${source:Version}\n' $packages |
  while read -r package source version; do
    license=$(awk -v name="$source" '/^[^#]/ && name ~ "^" $1 "$" {sub(/^[^ ]+ +/, ""); print}' \
      "$here/allowed-licenses.txt")
    if [[ -z $license ]]; then
      echo "bundle: the programs need $package, and its source package $source is not in" \
        "$here/allowed-licenses.txt. Add it only if the library is not under the GPL." >&2
      exit 2
    fi
    cp "$sysroot/usr/share/doc/$package/copyright" "$folder/$package.txt"
    row "$package" "$source=$version" "$license"
  done
cp "$here/../debian/copyright" "$folder/muster.txt"
cp -RL /usr/share/common-licenses "$folder"
