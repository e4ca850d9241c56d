#!/bin/sh
# Checks the output of `$1 manifest` against the Manifest type of Slack's Node SDK, which lists the
# valid fields, scopes and events. It works in the folder $2.
set -eu

muster=$1
folder=$2
"$(dirname "$0")/../../support/npm_install.sh" suite "$folder"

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
