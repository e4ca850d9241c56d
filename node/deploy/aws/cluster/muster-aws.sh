#!/bin/bash
# Sets up a peer on an instance of the cluster module, which installs this file as muster-aws.
#
#   muster-aws install   As root: installs or upgrades the package, and starts the peer.
#   muster-aws reload    As muster: fetches the settings and secrets, and rewrites config.json.
#   muster-aws start     The same, but keeps the existing configuration if that fails.
set -euo pipefail

# shellcheck source=/dev/null
. /etc/muster-aws/variables
export AWS_CONFIG_FILE=/etc/muster-aws/config
readonly dir=/var/lib/muster
readonly start_seconds_max=45 # Leaves most of the unit's TimeoutStartSec to the peer.

# The AWS CLI caches its session under HOME.
HOME=$(mktemp -d)
export HOME
trap 'rm -rf "$HOME"' EXIT

fail() {
  echo "muster-aws: $1" >&2
  exit 1
}

download() {
  aws s3 cp --only-show-errors --profile read-only "$DEPLOY_URL/$1" "$2"
}

secret() {
  aws secretsmanager get-secret-value --secret-id "$1" --query SecretString --output text ||
    fail "cannot read the secret $1; for a new cluster, run the module's bootstrap_commands"
}

install_package() {
  export DEBIAN_FRONTEND=noninteractive
  apt-get update
  apt-get install --yes awscli jq
  download muster.deb "$HOME/muster.deb"
  # An upgrade restarts the peer.
  apt-get install --yes --reinstall "$HOME/muster.deb"
  systemctl enable --now --no-block muster
}

# Writes the JSON object $1 as files in the folder $2. Replaces each file by renaming, because the
# running peer reads them once a second.
write_secrets() {
  local name path
  mkdir -p "$2"
  for name in $(jq -r 'keys[]' <<<"$1"); do
    jq -r --arg name "$name" '.[$name]' <<<"$1" >"$2/.new"
    mv "$2/.new" "$2/$name"
  done
  for path in "$2"/*; do
    jq -e --arg name "${path##*/}" 'has($name)' <<<"$1" >/dev/null || rm -f "$path"
  done
}

# Changes nothing until it has fetched and checked everything.
reload() {
  local bootstrap files settings
  umask 077
  bootstrap=$(secret "$BOOTSTRAP_SECRET")
  files=$(secret "$FILES_SECRET")
  files=${files#$'\xef\xbb\xbf'}
  # jq's error message could quote a secret.
  jq -e 'type == "object" and length > 0 and
         all(to_entries[]; (.key | test("^\\w[\\w.-]*\\z")) and (.value | type == "string"))' \
    <<<"$files" >/dev/null 2>&1 ||
    fail "$FILES_SECRET must be a JSON object of file names and strings: {\"bot-token\": \"...\"}"
  settings=$(download settings.json - | jq '.[0] * .[1]')
  # A trial in another folder also finds a setting that names a missing secret.
  write_secrets "$files" "$HOME/trial/secrets"
  muster bootstrap peer --file - --dir "$HOME/trial" --name "$PEER" --settings "$settings" \
    --strict <<<"$bootstrap" >/dev/null
  muster bootstrap peer --file - --dir "$dir" --name "$PEER" --settings "$settings" <<<"$bootstrap"
  write_secrets "$files" "$dir/secrets"
}

# A peer that has run before must start during an outage of AWS's APIs, or with invalid settings.
start() {
  timeout "$start_seconds_max" "$0" reload && return
  [[ -f $dir/config.json ]] || exit 1
  echo "muster-aws: WARNING: starting with the previous settings and secrets" >&2
}

case ${1:-} in
  install) install_package ;;
  reload | start) "$1" ;;
  *) fail "usage: muster-aws install | reload | start" ;;
esac
