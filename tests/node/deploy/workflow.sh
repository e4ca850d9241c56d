#!/bin/sh
# Checks the GitHub workflows with actionlint. No test can run them, so they may only call ./run.
set -eu

cd "$(dirname "$0")/../../.."
tests/node/deploy/install_checkers.sh
build/checkers/env/bin/actionlint .github/workflows/*.yaml
if grep -h ' run:' .github/workflows/*.yaml | grep -v 'run: \./run [a-z0-9 -]*$'; then
  echo "the steps above do more than call ./run"
  exit 1
fi
