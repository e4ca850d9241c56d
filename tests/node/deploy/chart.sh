#!/usr/bin/env bash
# Checks the Helm chart without a cluster, and that kubernetes.yaml has been generated from it.
# MUSTER_REWRITE=1 generates that file again.
#
# Usage: chart.sh MUSTER
set -euo pipefail

muster=$(realpath -- "$1")
cd -- "$(dirname -- "$0")/../../.."
tests/node/deploy/install_checkers.sh
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
export PATH=$PWD/build/checkers/env/bin:$PATH KUBECONFIG=$work/none
cd node/deploy

fail() {
  echo "$1"
  exit 1
}
render() { helm template muster chart --set "image.repository=muster,$1"; }
refuses() {
  ! render "$1" >"$work/output" 2>&1 || fail "the chart accepts $1"
  grep -qF "$2" "$work/output" || fail "the refusal of $1 lacks '$2': $(cat "$work/output")"
}

helm lint --strict --quiet chart --set image.repository=muster,ingress.host=muster.example.com
./render-manifest.sh >"$work/manifest"
[[ -z ${MUSTER_REWRITE:-} ]] || cp "$work/manifest" kubernetes.yaml
diff kubernetes.yaml "$work/manifest" ||
  fail "kubernetes.yaml differs from the chart. Run: MUSTER_REWRITE=1 ./run test deploy.chart"

version=$("$muster" --version | cut -d' ' -f2)
for key in version appVersion; do
  grep -qxF "$key: $version" chart/Chart.yaml || fail "the chart's $key is not $version"
done
grep -qF "muster:$version}" compose.yaml || fail "the image in compose.yaml is not $version"

refuses image.repository= "set image.repository"
refuses image.repository=example.com:5000/muster:1 "put that in image.tag"
refuses replicas=5 replicas
refuses initialPeers=27 initialPeers
refuses slack.mode=on socket
refuses ingress.host=https://muster.example.com host

# Muster accepts the settings of each mode, with the user's merged into them.
"$muster" bootstrap init --cluster test --file "$work/keys" --operator-dir "$work/operator"
for expected in 'none:"enabled": false' http:signing-secret socket:app-token; do
  mode=${expected%%:*}
  settings=$(render "slack.mode=$mode,settings.slack.listen=0.0.0.0:99" |
    sed -n '/^ \{16\}{$/,/^ \{16\}}$/p')
  "$muster" bootstrap peer --file "$work/keys" --name muster-0 --dir "$work/$mode" \
    --settings "$settings"
  for text in "${expected#*:}" 0.0.0.0:99; do
    grep -qF "$text" "$work/$mode/config.json" || fail "the settings for $mode lack $text"
  done
done
