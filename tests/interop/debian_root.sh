#!/bin/sh
# Installs a small Debian system into FOLDER/root, unless it is there. Several tests may run this at
# once.
#
# Usage: debian_root.sh FOLDER RELEASE PACKAGE...
set -eu

folder=$1 release=$2
shift 2
mkdir -p "$folder"
exec 9>"$folder/lock"
flock 9
! grep -qsxF "$release $*" "$folder/installed" || exit 0
rm -rf --one-file-system "$folder/root" "$folder/installed"
unshare --mount mmdebstrap --quiet --variant=apt --include="$*" \
  --dpkgopt='path-exclude=/usr/share/locale/*' "$release" "$folder/root" </dev/null
echo "$release $*" >"$folder/installed"
