#!/bin/sh
# Installs the Slack emulator, its three dependencies and the Node that it needs into the folder $1.
exec "$(dirname "$0")/../../support/npm_install.sh" "$1" node@24.24.0 emulate@0.12.2 \
  commander@14.0.3 picocolors@1.1.1 yaml@2.9.1
