#!/bin/sh
# Installs Helm and actionlint into build/checkers/env/bin. Exits as conda_install.sh does.
set -eu
root=$(cd "$(dirname "$0")/../../.." && pwd)
exec "$root/tests/support/conda_install.sh" "$root/build/checkers" \
  kubernetes-helm=4.2.0 actionlint=1.7.12
