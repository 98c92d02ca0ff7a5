# shellcheck shell=bash
# ./dev release: runs ./dev package on a fresh copy of the last commit, then checks and signs the
# result. docs/releasing.md is the guide. Expects $root and the functions of package.sh.

# What the checks need, on Debian and Ubuntu.
release_packages=(gpg gpg-agent gpgv iproute2 lintian qemu-user-static libc6-arm64-cross)

dev_release() {
    local out=$root/build/release version arch
    case "$*" in
        '' | --twice) ;;
        --sign) sign_again "$out" && return 0 || exit 1 ;;
        --samples) write_samples && return 0 || exit 1 ;;
        *) die "Unknown option $*. Run ./dev to see the options." ;;
    esac
    check_release_machine
    [ -z "$(git status --porcelain)" ] || say "Changes that are not committed are left out."
    rm -rf "$out" && mkdir -p "$root/build"
    build_release "$out" || die "The release failed to build."
    if [ "$*" = --twice ]; then
        build_release "$out.again" || die "The second build failed."
        diff "$out/SHA256SUMS" "$out.again/SHA256SUMS" >&2 ||
            die "Two builds differ. Compare $out with $out.again."
        rm -r "$out.again"
        say "two builds gave the same bytes"
    fi
    version=$(<"$out/VERSION")
    for arch in amd64 arm64; do
        check_package "$out/covey_${version}_$arch.deb" "$arch" "$version" || exit 1
    done
    if [ -n "${COVEY_SIGNING_KEY:-}" ]; then sign_again "$out"; else sign_for_trial "$out"; fi ||
        die "Cannot sign the release."
    # A commit that has its tag is only being built again.
    is_unreleased || [[ ${COVEY_SAMPLES:-} == no || -n $(git tag --points-at) ]] ||
        write_samples || exit 1
    say "Covey $version is in $out."
}

is_unreleased() { grep -qx '## Unreleased' CHANGELOG.md; }

# Writes what later builds must stay compatible with.
write_samples() (
    local version new=$root/build/samples
    # Samples of a development build would hide what breaks the last release.
    ! is_unreleased || die "Only a release has samples. Start at step 1 of docs/releasing.md."
    version=$(package_version | sed 's/~snapshot//')
    [ ! -d "compatibility/$version" ] || die "compatibility/$version exists, and must never change."
    [ -z "$(git status --porcelain)" ] || die "Commit your changes first: samples name a commit."
    say "writing the samples of $version"
    rm -rf "$new" && mkdir -p "$new" && cp -r compatibility/development/. "$new" &&
        git rev-parse HEAD >"$new/commit" && gzip -9n <docs/openapi.json >"$new/openapi.json.gz" &&
        "$(find_buf)" build --exclude-source-info -o "$new/protocol.binpb" &&
        ./dev test ClusterSamplesTest "-Dcovey.newSamples=$new" && [ -s "$new/node.tar.gz" ] ||
        die "Cannot write the samples. That needs root, for a cluster with containers."
    mv "$new" "compatibility/$version" && say "Commit the folder compatibility/$version."
)

check_release_machine() {
    [ "$(machine)" = amd64 ] && have dpkg-query ||
        die "A release is made on Debian or Ubuntu for amd64. ./dev package works here."
    apt_install "${release_packages[@]}" && { have pip3 || apt_install python3-pip; } ||
        die "A release needs these packages. Install them."
    in_sandbox true || die "The packages are started in a user namespace with a binfmt_misc of" \
        "its own. That needs Linux 6.7 or later, and root on Ubuntu."
    need_java
}

# build_release FOLDER: nothing of the checkout, the locale or the time zone may show in the result.
build_release() (
    local source runtime
    umask 022
    source=$(mktemp -d "$root/build/source.XXXXXX") && runtime=$(runtime_for arm64) || exit 1
    trap 'rm -rf "$source"' EXIT
    export TZ=UTC LC_ALL=C.UTF-8 COVEY_WARM=no COVEY_CACERTS=$runtime/lib/security/cacerts
    unset COVEY_SIGNING_KEY COVEY_XRAY
    git -c tar.umask=022 archive HEAD | tar -C "$source" -x && "$source/dev" package || exit 1
    release_notes "$(<"$source/build/package/VERSION")" <"$source/CHANGELOG.md" \
        >"$source/build/package/NOTES.md" || die "CHANGELOG.md has no section for this version."
    rm -rf "$1" && mv "$source/build/package" "$1"
)

# release_notes VERSION: prints its section of a changelog, which for a snapshot is "Unreleased".
release_notes() {
    awk -v title="${1/*~snapshot/Unreleased}" '/^## / { inside = $2 == title; next }
        inside { print; found = 1 } END { exit !found }'
}

# check_package DEB ARCHITECTURE VERSION: lintian has no complaint, and a cluster runs from it.
check_package() (
    local tree
    say "checking ${1##*/}"
    lintian --allow-root --fail-on error,warning --tag-display-limit 0 "$1" >&2 ||
        die "lintian refuses $1."
    tree=$(mktemp -d) || exit 1
    trap 'rm -rf "$tree"' EXIT
    dpkg-deb --extract "$1" "$tree" &&
        in_sandbox "$root/tools/package/try-package" "$tree" "$2" "${3%~snapshot}" \
            "$xray_version" >&2 ||
        die "The package for $2 does not run."
)

# in_sandbox COMMAND...: with only loopback, and with QEMU for arm64. Its processes end with it.
in_sandbox() {
    # shellcheck disable=SC2016
    QEMU_LD_PREFIX=/usr/aarch64-linux-gnu timeout 20m \
        unshare --map-root-user --net --pid --mount-proc --kill-child sh -ec '
            ip link set lo up
            mount -t binfmt_misc none /proc/sys/fs/binfmt_misc
            grep -v "^#" /usr/lib/binfmt.d/qemu-aarch64.conf >/proc/sys/fs/binfmt_misc/register
            "$@"' - "$@"
}

# sign_again FOLDER: signs a finished release, and adds the public key.
sign_again() (
    [ -n "${COVEY_SIGNING_KEY:-}" ] || die "Set COVEY_SIGNING_KEY to the name of a GnuPG key."
    cd "$1" && sha256sum --quiet --check SHA256SUMS || die "$1 holds no intact release."
    sign_release . && gpg --export "$COVEY_SIGNING_KEY" >release-keys.gpg &&
        gpgv --keyring ./release-keys.gpg SHA256SUMS.gpg SHA256SUMS
)

# sign_for_trial FOLDER: 'covey upgrade' takes no release without a signature.
sign_for_trial() (
    say "COVEY_SIGNING_KEY is not set, so a throwaway key signs. Do not publish this signature."
    GNUPGHOME=$(mktemp -d) || exit 1
    export GNUPGHOME COVEY_SIGNING_KEY='Covey trial key'
    trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
    gpg --quiet --batch --passphrase '' --quick-generate-key "$COVEY_SIGNING_KEY" ed25519 sign &&
        sign_again "$1"
)

lint_workflows() {
    local program
    program=$(go_program actionlint "$actionlint_version" \
        github.com/rhysd/actionlint/cmd/actionlint) ||
        die "Cannot get actionlint. Check that this machine reaches the Go module proxy."
    "$program" "$root"/.github/workflows/*.yml
}
