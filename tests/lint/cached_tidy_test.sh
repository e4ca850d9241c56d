#!/usr/bin/env bash
# Checks that cached_tidy.sh reuses a result in another checkout, and never hides a finding.
# Usage: cached_tidy_test.sh CLANG_TIDY
set -euo pipefail

tidy=$1
script=$(realpath "$(dirname "$0")/cached_tidy.sh")
XDG_CACHE_HOME=$(mktemp -d)
export XDG_CACHE_HOME
trap 'rm -r "$XDG_CACHE_HOME"' EXIT

# checkout NAME [COMPILER_OPTION]: creates a small project, and enters it.
checkout() {
  mkdir -p "$XDG_CACHE_HOME/$1/build"
  cd "$XDG_CACHE_HOME/$1"
  echo "{Checks: '-*,misc-definitions-in-headers', WarningsAsErrors: '*', HeaderFilterRegex: .}" \
    >.clang-tidy
  echo 'inline int* pointer = 0;' >pointer.h
  echo '#include "pointer.h"' >build/unit.cc
  printf '[{"directory": "%s", "file": "%s", "arguments": ["c++", "-std=c++23", "-I%s", "%s", "%s"]}]\n' \
    "$PWD" "$PWD/build/unit.cc" "$PWD" "${2:--c}" "$PWD/build/unit.cc" >build/compile_commands.json
}

# expect checked|reused|failed
expect() {
  local result=reused
  rm -f build/unit.cc.d
  "$script" "$PWD/build" "$PWD/build/unit.cc" "$tidy" >build/log 2>&1 || result=failed
  [[ $result == failed || ! -f build/unit.cc.d ]] || result=checked
  [[ $result != "$1" ]] || return 0
  cat build/log
  echo "${PWD##*/}: expected $1, but it was $result"
  exit 1
}

checkout 'first checkout'
expect checked
checkout second
expect reused

checkout edited-header
echo 'int defined_in_header;' >>pointer.h
expect failed
expect failed

checkout further-check
sed -i 's/misc-definitions-in-headers/modernize-use-nullptr/' .clang-tidy
expect failed

checkout other-options -Dinline=
expect failed
