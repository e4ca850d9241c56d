#!/usr/bin/env bash
# Runs clang-tidy on one unit, unless the same inputs have passed before in any checkout.
#
# Usage, from the source folder: cached_tidy.sh BUILD_FOLDER UNIT CLANG_TIDY [OPTION...]
#
# An entry of the cache is named after the tool, its options and the unit's compile command. It
# lists the checksums of all files that the last clean run has read.
set -euo pipefail

build=$1 unit=$2
shift 2

relative() {
  local text
  text=$(cat)
  printf '%s\n' "${text//"$PWD"/.}"
}

cache=${XDG_CACHE_HOME:-${HOME:-/nowhere}/.cache}/muster/clang-tidy
mkdir -p "$cache" 2>/dev/null || cache=$build
key=$({ "$1" --version && echo "$@" && grep -F -- "$unit" "$build/compile_commands.json"; } |
  relative | sha256sum)
entry=$cache/${key%% *}
! sha256sum --check --status --strict "$entry" 2>/dev/null || exit 0

sums=$(mktemp "$entry.XXXXXX")
trap 'rm -f "$sums"' EXIT
# clang-tidy drops -MD, so these options go directly to the preprocessor.
"$@" --quiet -p "$build" "--extra-arg=-Wp,-dependency-file,$unit.d,-MT,unit,-sys-header-deps" "$unit"
mapfile -t inputs < <(sed 's/^unit://; s/\\$//' "$unit.d" | xargs printf '%s\n' .clang-tidy | relative)
# A file that was edited during the run may not have been checked.
[[ -z $(find "${inputs[@]}" -newer "$sums") ]] || exit 0
sha256sum "${inputs[@]}" >"$sums"
mv "$sums" "$entry"
