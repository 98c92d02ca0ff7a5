# Runs what takes too long for each push. See docs/testing.md.
name: Long tests

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ./dev ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        command:
          - test --long --heat acceptance
          - test --long unit conformance scenarios store
          # Each run has a new seed, and prints it.
          - chaos --minutes 120
    # The tests need root on Debian, and make servers out of namespaces.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # upgrade tests build the previous release
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache-dependency-path: go/*/go.sum
      - run: git config --global --add safe.directory "$PWD"
      - run: ./dev ${{ matrix.command }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v5
        with:
          name: logs-${{ strategy.job-index }}
          path: build/test
          retention-days: 14
