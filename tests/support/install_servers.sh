#!/bin/sh
# Installs Mailpit, MinIO and ntfy into build/servers/env/bin. Exits as conda_install.sh does.
set -eu
root=$(cd "$(dirname "$0")/../.." && pwd)
exec "$root/tests/support/conda_install.sh" "$root/build/servers" \
  mailpit=1.30.1 minio-server=2025.01.20.14.49.07 ntfy=2.21.0
