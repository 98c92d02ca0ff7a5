# Runs what a developer runs. The scripts get the JDK, Maven, Node.js and the tests' programs.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # Shows that the first tier needs neither root nor the tests' packages.
  newcomer:
    name: ./dev test, as an ordinary user
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: debian:12
      options: --init
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: useradd -m anna && chown -R anna . && runuser -u anna ./dev test

  test:
    name: ./dev ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        command: [lint, test --all]
    # The tests need root on Debian, and make servers out of namespaces.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git shellcheck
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
      # Also after a green run, which may have the first failure of a repeated test.
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v5
        with:
          name: logs-${{ strategy.job-index }}
          path: build/test
          retention-days: 14
