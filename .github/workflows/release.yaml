# Tests pull requests and the main branch. For a tag, it also publishes the files of `./run release`
# and the image. Started by hand, it only attaches those files to its run.
# actionlint checks this file. It has never run on GitHub.
name: Test and release

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2  # For GCC and CMake.
        with:
          init-shell: none
      - run: ./run test

  release:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    needs: test
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --privileged  # mmdebstrap and buildah mount file systems.
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The base image can be older than Debian's updates, and a release refuses outdated libraries.
      - run: apt-get update && apt-get dist-upgrade --yes
      - uses: mamba-org/setup-micromamba@v2  # For GCC and CMake.
        with:
          init-shell: none
      - run: ./run release
      - uses: actions/upload-artifact@v4
        with:
          name: muster
          path: build/dist
          if-no-files-found: error
          compression-level: 0

  # Only this job may write, and it compiles nothing.
  publish:
    if: github.ref_type == 'tag' && github.event_name == 'push'
    needs: release
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      GH_REPO: ${{ github.repository }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: muster
          path: build/dist
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
      - run: node/deploy/publish.sh "$GITHUB_REF_NAME" "ghcr.io/$GH_REPO"
