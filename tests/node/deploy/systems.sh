#!/usr/bin/env bash
# Runs a copy of ./run on made-up systems, on which no package is installed.
set -euo pipefail

cd -- "$(dirname -- "$0")/../../.."
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cp --parents run node/deploy/*.sh tests/support/conda_install.sh "$work"
cd "$work"
sed -i "s|/etc/os-release|$work/os-release|" node/deploy/build-packages.sh
fail() {
  echo "$1"
  exit 1
}

mkdir bin
for tool in bash cat chmod dirname env flock grep head id ln mkdir rm sed sort tail tr uname; do
  ln -s "$(command -v "$tool")" bin
done
fake() { printf '#!/bin/sh\n%s\n' "$2" >"bin/$1" && chmod +x "bin/$1"; }
fake sudo 'exec "$@"'

# run_on OS_RELEASE COMMAND...: the file's lines are separated by commas.
run_on() {
  tr , '\n' <<<"$1" >os-release
  shift
  : >calls
  ! PATH=$work/bin TMPDIR=$work MUSTER_INSTALL=yes ./run "$@" >output 2>&1 || fail "./run $* passes"
}
# refuses REASON OS_RELEASE COMMAND...
refuses() {
  run_on "${@:2}"
  [[ $(head -n 1 output) == "run: this system is not supported: $1"* && ! -s calls ]] ||
    fail "./run ${*:3} on $2 does not begin with the refusal: $(cat output calls)"
  grep -qF "docker compose" output || fail "the refusal does not point to Docker: $(cat output)"
}

fedora='ID=fedora,PRETTY_NAME="Fedora Linux 42"'
for command in demo build test "test --all" "test Name" package image release upgrade-test; do
  # shellcheck disable=SC2086  # The command has several words.
  refuses "Fedora Linux 42" "$fedora" $command
done
refuses Linux "" demo

# This apt stops ./run at the installation.
fake dpkg-query ""
fake apt-get "echo \"\$*\" >>$work/calls; case \$* in *install*) exit 100; esac"
fake apt-cache "echo libboost1.83-dev"
refuses "Fedora Linux 42" "$fedora" demo
refuses Rocky 'ID="rocky",ID_LIKE="rhel centos fedora",PRETTY_NAME=Rocky' demo
refuses "Ubuntu 22.04 is too old" 'ID=ubuntu,VERSION_CODENAME=jammy,PRETTY_NAME="Ubuntu 22.04"' demo
refuses "Mint is too old" VERSION_CODENAME=vera,UBUNTU_CODENAME=jammy,PRETTY_NAME=Mint demo
refuses "Debian is too old" ID=debian,VERSION_CODENAME=bullseye,PRETTY_NAME=Debian demo

for system in ID=debian,VERSION_CODENAME={bookworm,trixie} ID=debian ID=deepin \
  ID=ubuntu,ID_LIKE=debian,VERSION_CODENAME=noble ID=linuxmint,UBUNTU_CODENAME=noble; do
  run_on "$system" demo
  grep -q 'install .*libboost1.83-dev' calls || fail "./run refuses $system: $(cat output)"
done

fake apt-cache "echo libboost1.74-dev"
run_on ID=unknown demo
grep -q 'not supported: apt offers no Boost' output || fail "an old Boost passes: $(cat output)"
! grep install calls || fail "./run installs packages that cannot build Muster"

# Debian's packages are installed, and its compiler is too old.
fake dpkg-query "printf 'installed %s\\n' libboost1.83-dev \"\$@\""
fake g++ "echo 12.2.0"
fake cmake "echo cmake version 4.10.1; echo \"cmake \$*\" >>$work/calls; [ \"\$1\" = --version ]"
run_on ID=debian demo
grep -q 'GCC 16 or later is not on the PATH' output || fail "an old GCC passes: $(cat output)"

fake micromamba "echo \"micromamba \$*\" >>$work/calls"
run_on ID=debian demo
grep -q 'micromamba .*gxx_impl_linux-.*=16' calls || fail "GCC is not installed: $(cat output)"
! grep cmake= calls || fail "./run replaces a CMake that is recent enough"
grep -q 'cmake --preset' calls || fail "the build does not begin: $(cat output)"

fake node "echo v22.11.0"
fake clang-format-22 ""
fake shellcheck ""
ln -s "$(command -v xargs)" "$(command -v find)" bin
run_on ID=debian lint
grep -q 'micromamba .*nodejs=26' calls || fail "an old Node.js passes: $(cat output)"
