#!/bin/sh
# Installs MinIO from conda-forge as $1/env/bin/minio unless it is already there. Exits with 77 if
# that needs micromamba and there is none. Several tests may run this at once.
set -eu

folder=$1
package=minio-server=2025.01.20.14.49.07

mkdir -p "$folder"
exec 9>"$folder/lock"
flock 9
if [ -x "$folder/env/bin/minio" ] && grep -qsxF "$package" "$folder/installed"; then
  exit 0
fi
if ! command -v micromamba >/dev/null; then
  echo "MinIO is not in $folder, and micromamba, which installs it, is not on the PATH"
  exit 77
fi
rm -rf "$folder/env"
micromamba create --yes --quiet --prefix "$folder/env" --override-channels -c conda-forge "$package"
echo "$package" >"$folder/installed"
