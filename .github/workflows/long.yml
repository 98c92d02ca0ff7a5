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
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        command:
          - test --long --shard=1
          - test --long --shard=2
          - test --long --shard=3
          - test --long --shard=4
          - test --long --shard=5
          - test --long --shard=6
          - test --long --shard=7
          - test --long --shard=8
          - test --long --shard=9
          - test --long --shard=10
          - test --long --shard=11
          - test --long --shard=12
          - test --long --shard=13
          - test --long --shard=14
          - test --long --shard=15
          - test --long --shard=16
          - test --long --shard=17
          - test --long --shard=18
          - test --long --shard=19
          - test --long --shard=20
          # Each run has a new seed, and prints it.
          - chaos --minutes 120
          - fuzz 10m
          - advisories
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
          go-version: "1.27"
          cache-dependency-path: go/*/go.sum
      - run: git config --global --add safe.directory "$PWD"
      - run: ./dev ${{ matrix.command }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v5
        with:
          name: logs-${{ strategy.job-index }}
          path: build/test
          retention-days: 14
