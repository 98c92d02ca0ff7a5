# Makes a draft release from a tag such as v0.1.0. See docs/releasing.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - run: ./dev advisories
      - run: ./dev release --twice
      - name: The tag names the version that was built
        run: test "v$(cat build/release/VERSION)" = "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v5
        with:
          name: release
          path: build/release
          compression-level: 0

  # A job of its own, so that no dependency's build script runs beside the signing key.
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v6
        with:
          name: release
          path: build/release
      - name: Sign
        env:
          PRIVATE_KEY: ${{ secrets.RELEASE_PRIVATE_KEY }}
          COVEY_SIGNING_KEY: ${{ vars.RELEASE_KEY_FINGERPRINT }}
        run: |
          printenv PRIVATE_KEY | gpg --batch --import
          ./dev release --sign
      - name: Draft the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mv build/release/NOTES.md build
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file build/NOTES.md build/release/*
