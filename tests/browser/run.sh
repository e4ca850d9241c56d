#!/bin/sh
# Runs a script in Node, with Playwright and axe-core. Exit code 77 means skipped.
#
#   tests/browser/run.sh SCRIPT MUSTER [ARGUMENT...]
#
# SCRIPT is a path from this folder, without ".mjs". MUSTER is the program under test.
set -eu

if [ $# -lt 2 ]; then
  echo "Usage: $0 SCRIPT MUSTER [ARGUMENT...]" >&2
  exit 2
fi
here=$(dirname "$0")
script=$here/$1.mjs
MUSTER=$(realpath "$2")
MUSTER_PACKAGES=$(dirname "$MUSTER")/tests/browser_packages
shift 2

if ! CHROMIUM=$(command -v chromium); then
  echo "skipped: chromium is not installed"
  exit 77
fi
case $script in
  */story_test.mjs | */setup_test.mjs | */paging*.mjs | */alert_intake.mjs)
    if ! command -v prometheus-alertmanager >/dev/null; then
      echo "skipped: prometheus-alertmanager is not installed"
      exit 77
    fi
    ;;
esac
case $script in
  */setup_test.mjs | */programs_test.mjs)
    if ! command -v caddy >/dev/null; then
      echo "skipped: caddy is not installed"
      exit 77
    fi
    ;;
esac
case $script in
  */paging_test.mjs | */outage_test.mjs | */setup_test.mjs | */status_test.mjs | */on_call_*.mjs | \
    */changes_test.mjs | */declare_test.mjs | */team_test.mjs | */away_test.mjs | \
    */start_test.mjs)
    "$here/../support/install_servers.sh"
    PATH=$(realpath "$here/../../build/servers/env/bin"):$PATH
    ;;
esac
if [ "$script" = "$here/declare_test.mjs" ]; then
  "$here/../support/conda_install.sh" "$here/../../build/gitea" gitea=1.25.5
  PATH=$(realpath "$here/../../build/gitea/env/bin"):$PATH
fi
"$here/../support/npm_install.sh" suite "$MUSTER_PACKAGES"
export MUSTER MUSTER_PACKAGES CHROMIUM
export MUSTER_STOP_ON_BUG=1
exec node "$script" "$@"
