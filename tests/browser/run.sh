#!/bin/sh
# Runs a script of this folder in Node, with Playwright and axe-core. Exit code 77 means skipped.
#
#   tests/browser/run.sh SCRIPT MUSTER [ARGUMENT...]
#
# MUSTER is the program under test. The npm packages are installed once, beside it.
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
  */story_test.mjs | */setup_test.mjs | */paging_*.mjs | */alert_intake_bench.mjs)
    if ! command -v prometheus-alertmanager >/dev/null; then
      echo "skipped: prometheus-alertmanager is not installed"
      exit 77
    fi
    ;;
esac
if [ "$script" = "$here/setup_test.mjs" ] && ! command -v caddy >/dev/null; then
  echo "skipped: caddy is not installed"
  exit 77
fi
case $script in
  */paging_test.mjs | */outage_test.mjs | */setup_test.mjs | */on_call_screenshots.mjs)
    servers=$(dirname "$MUSTER")/tests/paging_servers
    "$here/../support/conda_install.sh" "$servers" mailpit=1.30.1 ntfy=2.21.0
    PATH=$servers/env/bin:$PATH
    ;;
  */status_test.mjs)
    servers=$(dirname "$MUSTER")/minio
    "$here/../support/conda_install.sh" "$servers" minio-server=2025.01.20.14.49.07
    PATH=$servers/env/bin:$PATH
    ;;
  */oidc_test.mjs)
    export OIDC_PACKAGES
    OIDC_PACKAGES=$(dirname "$MUSTER")/tests/oidc_packages
    if ! "$here/../support/npm_install.sh" "$OIDC_PACKAGES" node@24.24.0 oidc-provider@9.16.1; then
      echo "skipped: npm cannot install oidc-provider"
      exit 77
    fi
    ;;
esac
# Later versions of Playwright may refuse Debian 12's Node.js 18.
if ! "$here/../support/npm_install.sh" "$MUSTER_PACKAGES" \
  playwright-core@1.60.0 axe-core@4.14.1 ical.js@2.2.1 twilio@6.3.1 rss-parser@3.13.0 \
  aws4@1.13.2; then
  echo "skipped: npm cannot install Playwright and the other packages"
  exit 77
fi
export MUSTER MUSTER_PACKAGES CHROMIUM
exec node "$script" "$@"
