# shellcheck shell=bash disable=SC2034  # ./run uses the lists.
# The system packages that ./run needs, and their installation. ./run defines say and die.
#
# Each line is "package: purpose". The purpose is shown before the package is installed. Where
# releases name a package differently, the name is a shell pattern, or several separated by "|".

build_packages='
ninja-build: runs the build
binutils: makes the static libraries
libc6-dev: the C library
ca-certificates: verifies what micromamba downloads
pkgconf|pkg-config: finds libraries
ccache: caches compiler output
mold: links quickly
libboost1.8[1-9]-dev|libboost1.9[0-9]-dev: networking (Asio and Beast)
libabsl-dev: containers for the write buffer, and time zones
tzdata: the rules of time zones
libssl-dev: request signatures and TLS
libcurl4-openssl-dev: outbound HTTP
libxxhash-dev: checksums of stored values
capnproto: compiles the message schemas
libcapnp-dev: messages and stored values
libjemalloc-dev: the memory allocator
liblmdb-dev: the store
nlohmann-json3-dev: JSON
libyaml-dev: YAML in files that people edit
libre2-dev: regular expressions in alert rules
libgmime-3.0-dev: alerts by e-mail
libcmark-gfm-dev: Markdown in postmortems
libcmark-gfm-extensions-dev: tables in Markdown
libutf8proc-dev: Unicode normalization of commands
libsodium-dev: cryptography between peers
libseccomp-dev: restricts system calls of the picture worker and after dropping root privileges
libspng-dev: PNG pictures
zlib1g-dev: compression for libspng
libturbojpeg0-dev: JPEG pictures
libgif-dev: GIF pictures
libwebp-dev: WebP pictures
libheif-dev: HEIC and AVIF pictures
libexif-dev: the orientation of photos
liblcms2-dev: the color profiles of photos
libstb-dev: resizes pictures
libspdlog-dev: the log
libcli11-dev: the command line
libedit-dev: line editing in the demo
libjs-chart.js: the charts of the web console
libgtest-dev: GoogleTest
libgmock-dev: GoogleMock
librapidcheck-dev: property-based tests'

test_packages='
chromium|chromium-browser: opens the web console and the pages that muster-sim draws
curl: follows a watch
faketime: sets the clocks of single processes
haproxy: the load balancer of the rolling restart and of the Compose file
iproute2: sets up private networks
promtool|prometheus: tests the alert rules
prometheus-alertmanager: delivers an alert
caddy: publishes the console
strace: makes the disk of a process fail'

upgrade_packages='
git: extracts the released version from history
clang: compiles it, with the standard library that it was written for'

package_packages='
dpkg-dev: finds what the package depends on
file: tells programs from other files'

image_packages='
mmdebstrap: creates the base system of the image
buildah: builds the image
uidmap: lets both run without root'

archive_packages='
binutils: strips the programs of the archive
patchelf: points them at the bundled libraries'

cross_packages='
binutils-MACHINE-linux-gnu: strips its programs
mmdebstrap: fetches its libraries'

root_packages='
mmdebstrap: creates the systems on which the tests install Muster
openssl: makes the certificate of a webhook'

docker_packages='
docker.io: runs the Compose file
docker-cli|docker.io: its client'

qemu_packages='
qemu-user-static: runs the archive for arm64
qemu-system-x86: runs a machine whose power the test cuts
e2fsprogs: makes its disk'

webkit_packages='
webkit2gtk-driver: opens the console in WebKit
xvfb: its display
xauth: admits it to that display'

container_packages='
podman: runs the containers of the deployment tests
runc: starts containers for podman
netavark: connects the containers
iptables: the firewall of netavark on Debian 12
nftables: the firewall of netavark on Debian 13
aardvark-dns: resolves the names of the containers'

interop_packages='
zabbix-server-pgsql: sends alerts
zabbix-frontend-php: has the API that sets Zabbix up
postgresql: the database of Zabbix
php-cli: serves that API
php-pgsql: connects it to the database
icinga2-bin: sends alerts
monit: sends alerts
nagios4-core: sends alerts
prometheus-alertmanager: sends alerts
curl: submits their mail
iproute2: keeps them off the network
pebble: a certificate authority for Caddy
postfix: delivers alerts by e-mail
dovecot-imapd: has their mailbox
kannel: an SMS gateway
kannel-extras: a carrier for it
glewlwyd: an identity provider
sqlite3: the database of Glewlwyd'

netdata_packages='
netdata-core: sends alerts
netdata-plugins-bash: has its notifications'

clang_packages='
clang-22: compiles the demo and the tests'

sanitizer_packages='
llvm-22: adds function names to sanitizer reports
libclang-rt-22-dev: libFuzzer and the sanitizers'

lint_packages='
clang-format-22: checks formatting
clang-tidy-22: static analysis of C++
shellcheck: static analysis of scripts
git: lists the source files'

# Prints the first of the package names on standard input that matches the patterns $1. An earlier
# pattern wins, and then the lowest version.
first_match() {
  local patterns pattern names name
  IFS='|' read -ra patterns <<<"$1"
  mapfile -t names
  for pattern in "${patterns[@]}"; do
    for name in "${names[@]}"; do
      # shellcheck disable=SC2053  # It is a pattern.
      [[ $name != $pattern ]] || { echo "$name" && return; }
    done
  done
}

# Prints the package that apt offers for the patterns $1, or nothing.
offered_package() {
  local patterns pattern
  IFS='|' read -ra patterns <<<"$1"
  for pattern in "${patterns[@]}"; do apt-cache pkgnames "${pattern%%[[*]*}"; done | sort -V |
    first_match "$1"
}

die_unsupported() {
  die "this system is not supported: $1." \
      "Muster builds on Debian 12 and 13. Anywhere else, Docker can build and run it:" \
      "  cd node/deploy && docker compose run --rm sign-in" \
      "See docs/guides/containers.md. A release's archive also runs here, if this is Linux."
}

# The build uses files that only Debian's packages have, such as stb.pc and the path of Chart.js.
# Any derivative with recent packages will do, so this lists the systems that will not.
refuse_unsupported_system() {
  local name description too_old='stretch|buster|bullseye|xenial|bionic|focal|jammy'
  description=$(cat /etc/os-release 2>/dev/null || true)
  name=$(sed -n 's/^PRETTY_NAME=//p' <<<"$description" | tr -d \")
  name=${name:-$(uname -s)}
  if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null ||
    grep -qE '^ID(_LIKE)?=.*\b(fedora|rhel|suse|arch|alpine|gentoo)\b' <<<"$description"; then
    die_unsupported "$name does not have Debian's packages"
  fi
  if grep -qE "_CODENAME=.?($too_old)" <<<"$description"; then
    die_unsupported "$name is too old, with no Boost 1.81"
  fi
}

# Installs the packages of the lists that this machine lacks. Prints nothing if it lacks none.
need() {
  local lines line patterns installed lacking=()
  if [[ $1 != "$lint_packages" ]]; then
    refuse_unsupported_system
  elif ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
    return 0  # Formatting works on any system that has the tools.
  fi
  mapfile -t lines < <(printf '%s\n' "$@" | grep .)
  IFS='|' read -ra patterns < <(printf '%s|' "${lines[@]%%: *}" && echo)
  installed=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' "${patterns[@]}" 2>/dev/null |
    sed -n 's/^installed //p' || true)
  for line in "${lines[@]}"; do
    [[ -n $(first_match "${line%%: *}" <<<"$installed") ]] || lacking+=("$line")
  done
  [[ ${#lacking[@]} -eq 0 ]] || install_packages "${lacking[@]}"
}

need_test_packages() {
  need "$test_packages"
  need_node
}

# Lists the lines of a package list under the names that apt offers, and sets `chosen` to those names.
choose_packages() {
  local line name
  chosen=()
  say "Missing on this machine:"
  for line in "$@"; do
    name=${line%%: *}
    [[ $name != *[[\|]* ]] || name=$(offered_package "$name")
    chosen+=("${name:-${line%%: *}}")
    printf '  %-20s %s\n' "${chosen[-1]}" "${line#*: }" >&2
  done
}

# when_unlocked LOG COMMAND...: runs apt-get, and repeats it for up to ten minutes while another
# process holds one of its locks. apt's own timeout does not cover the lock of the package lists.
when_unlocked() {
  local log=$1 deadline=$((SECONDS + 600)) waits=no
  shift
  until "$@" >"$log" 2>&1 </dev/null; do
    if ! grep -q 'Could not get lock' "$log" || ((SECONDS >= deadline)); then return 1; fi
    [[ $waits == yes ]] || say "Another process is using apt; waiting for it."
    waits=yes
    sleep 2
  done
}

# Takes the lines of a package list.
install_packages() {
  local as_root=() chosen boost
  [[ ${EUID:-$(id -u)} -eq 0 ]] || as_root=(sudo)
  if [[ ${MUSTER_INSTALL:-yes} == no ]]; then
    choose_packages "$@"
    die "MUSTER_INSTALL=no, so nothing was installed. By hand:" \
        "${as_root[0]:+sudo }apt-get install --no-install-recommends ${chosen[*]}"
  fi
  if [[ ${#as_root[@]} -gt 0 ]] && ! command -v sudo >/dev/null; then
    choose_packages "$@"
    die "installing needs root, and there is no sudo here. As root, run:" \
        "apt-get update && apt-get install --no-install-recommends ${chosen[*]}"
  fi
  say "Installing missing packages with apt-get${as_root[0]:+ through sudo}; this can take some minutes."
  local log=${TMPDIR:-/tmp}/muster-apt.$$.log
  local apt=("${as_root[@]}" env DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8
             apt-get -q -y)
  if ! when_unlocked "$log" "${apt[@]}" update; then
    tail -n 15 "$log" >&2
    die "apt-get update failed (its last lines are above; all of it: $log)." \
        "Is this machine on the network, and are its sources in /etc/apt right?"
  fi
  choose_packages "$@"
  boost=$(printf '%s\n' "${chosen[@]}" | first_match 'libboost*')
  [[ $boost != *[[\|]* ]] || die_unsupported "apt offers no Boost from 1.81 on"
  refuse_other_boost "${as_root[*]}" "$boost"
  if ! when_unlocked "$log" "${apt[@]}" install --no-install-recommends "${chosen[@]}"; then
    tail -n 15 "$log" >&2
    die "apt-get install failed (its last lines are above; all of it: $log)." \
        "Muster builds on Debian 12 and 13. Elsewhere, use Docker: see docs/guides/containers.md." \
        "By hand:" \
        "${as_root[0]:+sudo }apt-get install --no-install-recommends ${chosen[*]}"
  fi
  rm -f "$log"
}

# The headers of two Boost versions conflict, and apt would only say "held broken packages".
refuse_other_boost() {
  local sudo_word=$1 wanted=$2 other
  [[ -n $wanted ]] || return 0
  other=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' 'libboost1*-dev' 2>/dev/null |
    sed -n 's/^installed \(libboost1\.[0-9]*-dev\)$/\1/p' | head -n 1 || true)
  [[ -n $other ]] || return 0
  die "$other is installed; Muster needs $wanted, and apt allows only one of the two." \
      "Remove it (apt lists what leaves with it), then run this again:" \
      "${sudo_word:+$sudo_word }apt-get remove $other"
}
