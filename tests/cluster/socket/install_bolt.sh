#!/bin/sh
# Installs Bolt and the Node that it needs into the folder $1.
exec "$(dirname "$0")/../../support/npm_install.sh" "$1" node@24.24.0 @slack/bolt@5.1.0 \
  @slack/socket-mode@3.1.0 @slack/web-api@8.2.0 undici@7.30.5
