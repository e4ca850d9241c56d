#!/usr/bin/env bash
# Checks the GitHub workflow with actionlint, and runs its last step with a fake gh and docker.
set -euo pipefail

cd -- "$(dirname -- "$0")/../../.."
tests/node/deploy/install_checkers.sh
workflow=$PWD/.github/workflows/release.yaml
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
fail() {
  echo "$1"
  exit 1
}

build/checkers/env/bin/actionlint .github/workflows/*.yaml node/deploy/github-workflow.yaml
grep -qx '  pull_request:' "$workflow" || fail "the workflow skips pull requests"
# No test can run a workflow, so its logic belongs in scripts.
! grep -E ' run: *[|>]' .github/workflows/*.yaml || fail "the steps above have several lines"

cp --parents CMakeLists.txt node/deploy/{product,publish}.sh "$work"
cd "$work"
# shellcheck source=node/deploy/product.sh
source node/deploy/product.sh
version=$(product_version .)
image=muster-$version-image-amd64.tar.gz archive=muster-$version-linux-arm64.tar.gz
mkdir -p bin "build/dist/$version"
(cd "build/dist/$version" && touch "$image" "$archive" && sha256sum muster* >SHA256SUMS)
for program in docker gh; do
  printf '#!/bin/sh\necho %s "$@" >>%s/calls\n' "$program" "$work" >"bin/$program"
done
chmod +x bin/*
publish() {
  : >calls
  PATH=$work/bin:$PATH GITHUB_REF_NAME=$1 GH_REPO=Acme/Muster \
    bash -c "$(sed -n 's/.* run: \(.*publish\.sh.*\)/\1/p' "$workflow")" >output 2>&1
}
refuses() {
  if publish "$1" || [[ -s calls ]]; then fail "it publishes $1: $(cat calls)"; fi
  grep -qF "$2" output || fail "the refusal lacks '$2': $(cat output)"
}

publish "v$version" || fail "it does not publish: $(cat output)"
for call in "docker load --input $image" "docker push .*/acme/muster:$version" \
  "gh release create v$version .*/$image .*/$archive.*" "gh .*/SHA256SUMS.*"; do
  grep -qx "$call" calls || fail "it does not run '$call': $(cat calls)"
done
refuses v0.0.1 "this source is version $version"
echo damage >>"build/dist/$version/$archive"
refuses "v$version" damaged
