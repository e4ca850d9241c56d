#!/bin/sh
# Installs the conda-forge packages $2... into $1/env unless they are already there. Exits with 77
# if that needs micromamba and there is none, except in CI. Several tests may run this at once.
set -eu

folder=$1
shift

mkdir -p "$folder"
exec 9>"$folder/lock"
flock 9
if [ -d "$folder/env/bin" ] && grep -qsxF "$*" "$folder/installed"; then
  exit 0
fi
if ! command -v micromamba >/dev/null; then
  echo "$* is not in $folder, and micromamba, which installs it, is not on the PATH"
  [ -n "${CI:-}" ] || exit 77
  exit 1
fi
rm -rf "$folder/env"
micromamba create --yes --quiet --prefix "$folder/env" --override-channels -c conda-forge "$@"
echo "$*" >"$folder/installed"
