#!/bin/sh
# Installs or upgrades Muster from the unpacked archive that holds this script.
set -eu
umask 022

here=$(cd -- "$(dirname -- "$0")" && pwd)
prefix=/opt/muster
unit=/etc/systemd/system/muster.service

fail() {
  echo "install.sh: $*" >&2
  exit 2
}
has() { command -v "$1" >/dev/null; }
has_systemd() { [ -d /run/systemd/system ]; }

check() {
  [ "$(id -u)" -eq 0 ] || fail "this needs root; run it with sudo"
  [ "$here" != / ] || fail "unpack the archive somewhere else than /"
  (cd "$here" && sha256sum -c SHA256SUMS >/dev/null) ||
    fail "files are missing or damaged; unpack the archive again"
  machine=$(cat "$here$prefix/share/machine")
  [ "$machine" = "$(uname -m)" ] ||
    fail "this archive is for $machine, and this machine is $(uname -m)"
  for program in /usr/bin/muster /usr/local/bin/muster; do
    [ ! -e $program ] || [ "$(readlink $program)" = $prefix/bin/muster ] ||
      fail "$program is another installation; remove it first. Removing the package keeps the data"
  done
  # An interrupted installation has left the folder .new.
  [ -z "$(ls -A $prefix 2>/dev/null)" ] || [ -f $prefix/share/machine ] || [ -d $prefix/.new ] ||
    fail "$prefix holds something else than an installed archive; move it away"
}

add_user() {
  if id muster >/dev/null 2>&1; then
    return
  elif has systemd-sysusers; then
    systemd-sysusers "$here$prefix/share/systemd/muster.sysusers"
  elif has useradd; then
    useradd --system --user-group --home-dir /var/lib/muster --shell /bin/false muster
  else
    fail "there is no useradd; create the user and the group muster, and run this again"
  fi
}

# The copy is complete before it replaces anything, so a full disk leaves the old version intact.
copy_files() {
  mkdir -p $prefix
  rm -rf $prefix/.new
  cp -R "$here$prefix" $prefix/.new || {
    rm -rf $prefix/.new
    rmdir $prefix 2>/dev/null || true
    fail "could not copy the files to $prefix"
  }
  chmod -R go=rX $prefix/.new
  for folder in share lib bin; do
    rm -rf "${prefix:?}/$folder"
    mv $prefix/.new/$folder $prefix
  done
  rmdir $prefix/.new
  ! has restorecon || restorecon -R $prefix
}

link_programs() {
  case :$PATH: in
    *:/usr/local/bin:*) links=/usr/local/bin ;;
    *) links=/usr/bin ;; # sudo on RHEL does not search /usr/local/bin.
  esac
  mkdir -p $links /usr/local/share/man/man1
  ln -sf $prefix/bin/muster $prefix/bin/muster-sim $links
  ln -sf $prefix/share/man/man1/muster.1 /usr/local/share/man/man1
}

case ${1:-} in
  "" | setup | join) ;;
  -h | --help) exec cat "$here/README.txt" ;;
  *) fail "unknown argument '$1'. Usage: install.sh [setup [OPTION...] | join [OPTION...]]" ;;
esac

PATH=$PATH:/usr/sbin:/sbin
check
add_user
copy_files
link_programs
[ -d /var/lib/muster ] || install -d -o muster -g muster -m 750 /var/lib/muster
install -D -m 644 $prefix/share/systemd/muster.service $unit
sync
version=$($prefix/bin/muster --version)
echo "Installed $version in $prefix."
[ -d /usr/share/zoneinfo ] ||
  echo "This machine has no time zones, which schedules need. Install its package tzdata." >&2
if has_systemd; then
  systemctl daemon-reload
  systemctl try-restart muster
elif [ -f /var/lib/muster/config.json ]; then
  echo "If the peer is running, restart it to use this version."
fi

if [ $# -eq 0 ]; then
  [ -f /var/lib/muster/config.json ] || echo "Next, run: sudo muster setup --no-slack"
  exit 0
fi
$prefix/bin/muster "$@"
[ -f /var/lib/muster/config.json ] || exit 0 # After --help or --dir, the unit has no peer to run.
if has_systemd; then
  systemctl enable --quiet muster
  systemctl restart muster
  printf '\nThe peer has been started, and will start with this machine.\n'
else
  printf '\nThis machine does not run systemd. To start the peer: sudo -u muster muster serve\n'
fi
