# Tests a tagged commit, and attaches the files of `./run release` to the workflow's run.
# actionlint checks this file. It has never run on GitHub.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --privileged  # mmdebstrap and buildah mount file systems.
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: ./run test
      - run: ./run release
      - uses: actions/upload-artifact@v4
        with:
          name: muster
          path: build/dist/*/*
          if-no-files-found: error
          compression-level: 0
