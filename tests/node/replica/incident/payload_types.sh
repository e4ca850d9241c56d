#!/bin/sh
# Checks every message and view that the incident tests have recorded in the folder $1 against
# Slack's TypeScript types. It works in the folder $2.
set -eu

recorded=$1
folder=$2
"$(dirname "$0")/../../../support/npm_install.sh" suite "$folder"

# The compiler fails unless it finds the error in the section without text.
cat >"$folder/payloads.ts" <<'END'
import type { HomeView, KnownBlock, MessageMetadata, ModalView } from '@slack/types';
type Known<View> = Omit<View, 'blocks'> & { blocks: KnownBlock[] };
declare function message(
  body: { blocks?: KnownBlock[]; metadata?: MessageMetadata; [argument: string]: unknown }): void;
declare function modal(view: Known<ModalView>): void;
declare function home(view: Known<HomeView>): void;
// @ts-expect-error
message({ blocks: [{ type: 'section', text: { type: 'mrkdwn' } }] });
END
cat "$recorded"/* >>"$folder/payloads.ts"
rm "$recorded"/*
cat >"$folder/tsconfig.json" <<END
{"files": ["payloads.ts"],
 "compilerOptions": {"strict": true, "noEmit": true, "types": [], "lib": ["es2020"]}}
END
"$folder/node_modules/.bin/tsc" --project "$folder"
for kind in message modal home; do
  count=$(grep -c "^$kind({\"" "$folder/payloads.ts")
  echo "$count of type $kind match Slack's types"
done
