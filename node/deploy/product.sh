# shellcheck shell=bash disable=SC2034  # The scripts that make a release use the list.
# The programs and the version of a release.

shipped_programs=(muster muster-bench muster-demo muster-sim)

# product_version SOURCE_FOLDER
product_version() {
  sed -n 's/^project(muster VERSION \([0-9.]*\) .*/\1/p' "$1/CMakeLists.txt"
}
