#!/bin/sh
# Checks the output of `$1 manifest` against the Manifest type of Slack's Node SDK, which lists the
# valid fields, scopes and events. Packages are installed once into $2. Exit code 77 means skipped.
set -eu

muster=$1
folder=$2
if ! "$(dirname "$0")/../../support/npm_install.sh" "$folder" \
  @slack/web-api@8.2.0 typescript@5.6.3; then
  echo "skipped: npm cannot install Slack's manifest types"
  exit 77
fi

plain=$("$muster" manifest --url https://muster.example.com)
full=$("$muster" manifest --url https://example.com/muster --name "Ops bot" \
  --incident-command /incident --token-rotation --organization)
socket=$("$muster" manifest --socket-mode)

# The last manifest has an unknown scope. The compiler fails unless it finds that error.
cat >"$folder/manifest.ts" <<END
import type { Manifest } from './node_modules/@slack/web-api/dist/types/request/manifest';
const plain: Manifest = $plain;
const full: Manifest = $full;
const socket: Manifest = $socket;
// @ts-expect-error
const broken: Manifest = $(printf %s "$plain" | sed 's/chat:write/chat:wirte/' | tr -d '\n');
END
cat >"$folder/tsconfig.json" <<END
{"files": ["manifest.ts"],
 "compilerOptions": {"strict": true, "noEmit": true, "types": [], "lib": ["es5"]}}
END
"$folder/node_modules/.bin/tsc" --project "$folder"
echo "all manifests match Slack's types"
