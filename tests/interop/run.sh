#!/bin/sh
# Runs a script of this folder, which tries real software against Muster on loopback. Exit code 77
# means skipped.
#
#   tests/interop/run.sh NAME MUSTER
#
# `./run interop` installs the Debian packages. The others are installed once, beside MUSTER.
set -eu

here=$(dirname "$0")
name=$1
MUSTER=$(realpath "$2")
tools=$(dirname "$MUSTER")/tests/interop_$name

case $name in
  kubernetes)
    "$here/../support/conda_install.sh" "$tools" \
      kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16
    PATH=$tools/env/bin:$PATH
    ;;
  openapi)
    "$here/../support/npm_install.sh" interop "$tools"
    ;;
esac
INTEROP_TOOLS=$tools PATH=$PATH:/usr/sbin
export MUSTER INTEROP_TOOLS
exec node "$here/${name}_test.mjs"
