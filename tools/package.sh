# shellcheck shell=bash
# Makes what people install: a tarball with its own Java runtime, and a .deb of the same files.
# Both are the same bytes whoever builds them from the same sources with the same tools.

# Where releases are published, in the layout of GitHub's: download/vVERSION/FILE, and
# latest/download/FILE for the newest one. It stays empty until that place exists.
release_url=''

# The version in the parent pom, as Debian orders it: a snapshot comes before its release.
package_version() {
    sed -n 's:^  <version>\(.*\)</version>:\1:p' "$root/pom.xml" | sed 's/-SNAPSHOT/~snapshot/'
}

# Every file in a package has this time, as the entries of the jars have (pom.xml).
package_epoch=1767225600

# Fills build/package. docs/releasing.md lists the files.
dev_package() (
    local out=$root/build/package version work go node runtime etcd fs xray
    umask 022
    version=$(package_version)
    need_java
    go=$(need_go) && node=$(find_node || get_node) || die "Packaging needs Go and Node.js."
    export PATH=${go%/*}:$node:$PATH
    ensure_built
    { has_extras && [ -e "$app/share/docs/introduction.html.gz" ]; } || add_site || exit 1
    JAVA_HOME=$jdk
    work=$out/work
    rm -rf "$out" && mkdir -p "$work/app" && cp -a "$app"/{bin,lib,share,runtime} "$work/app" ||
        exit 1
    trap 'rm -rf "$work"' EXIT
    runtime=$(portable_runtime "$jdk") && ln -s "$runtime" "$work/app/portable" || exit 1
    app=$work/app
    add_manuals "$app/share" "$version" && list_libraries "$work" && add_core_source "$out" ||
        exit 1
    add_bill "$out" "$(machine)" "$runtime" "$app"/bin/{covey-etcd,covey-fs,xray} &&
        make_package "$out" "$(machine)" "$version" || exit 1
    if [ "$(machine)" = amd64 ]; then
        if runtime=$(runtime_for arm64) && etcd=$(need_etcd arm64) && fs=$(need_fs arm64) &&
            xray=$(need_xray arm64); then
            set -- "$runtime" "$etcd" "$fs" "$xray"
            add_bill "$out" arm64 "$@" && make_package "$out" arm64 "$version" "$@" || exit 1
        else
            say "Cannot get all of a Java runtime, etcd, covey-fs and Xray for arm64:" \
                "its package is left out. Install pip3, or run ./dev package on an arm64 machine."
        fi
    fi
    [ -z "$release_url" ] || add_install_script "$out" "$version" || exit 1
    index_release "$out" "$version"
)

# add_install_script FOLDER VERSION: the script of install_line, with the digests of the tarballs.
add_install_script() {
    local arch digest script url=$release_url/download/v$2
    [[ $url =~ ^https://[A-Za-z0-9._~:/-]+$ ]] || die "$release_url is no plain https URL."
    script=$(<"$root/node/src/main/resources/dev/covey/node/bundle/install.sh")
    for arch in amd64 arm64; do
        digest=$(sha256sum "$1/covey-linux-$arch.tar.gz" 2>/dev/null | cut -c-64)
        script=${script/@${arch^^}@/$digest}
    done
    printf '%s\n' "${script/@URL@/$url}" >"$1/install.sh"
}

# The line that installs the latest release on a first server; nothing while none is published.
install_line() {
    [ -z "$release_url" ] ||
        echo "curl -fsSL $release_url/latest/download/install.sh | sudo sh -s up --service"
}

# add_manuals SHARE VERSION: manual pages, completions and the licences, as /usr/share has them.
add_manuals() {
    local scripts=$root/cli/src/main/resources/dev/covey/cli/command/completion
    # The help names defaults that come from the environment.
    env -i "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$app/lib/covey.jar" \
        "$root/tools/package/ManPages.java" "$1/man/man1" "$2" \
        "$(date -u -d "@$package_epoch" +%F)" &&
        gzip -9n "$1"/man/man1/*.1 &&
        install -D -m 644 "$scripts.bash" "$1/bash-completion/completions/covey" &&
        install -D -m 644 "$scripts.zsh" "$1/zsh/vendor-completions/_covey" &&
        install -D -m 644 "$scripts.fish" "$1/fish/vendor_completions.d/covey.fish" &&
        install -D -m 644 "$root/LICENSE" "$1/legal/LICENSE" &&
        install -m 644 "$root/tools/package/GPL-3.0.txt" "$1/legal"
}

# add_core_source FOLDER: the complete source of the VPN core, which the GPL asks for. It has every
# module, and builds without a network. Expects $work.
add_core_source() {
    local name=covey-vpn-core-source
    vendor_xray && cp -r "$root/go/xray" "$work/$name" &&
        cp "$root/LICENSE" "$root/tools/package/GPL-3.0.txt" "$work/$name" &&
        cp "$root/tools/package/core-source.txt" "$work/$name/README.txt" &&
        tar -C "$work" -cf "$work/$name.tar" --sort=name --owner=0 --group=0 --numeric-owner \
            --mode=u=rwX,go=rX --mtime="@$package_epoch" "$name" &&
        gzip -9n <"$work/$name.tar" >"$1/$name.tar.gz"
}

# list_libraries FOLDER: what Maven and the console's bundler say of their libraries.
list_libraries() {
    say "listing the libraries"
    run_maven -q -Dquick -pl node -am cyclonedx:makeAggregateBom -DoutputDirectory="$1" >&2 &&
        cp "$root/console/dist/licenses.txt" "$1/console.txt" ||
        die "Cannot list the libraries of the program and the console."
}

# add_bill FOLDER ARCHITECTURE RUNTIME GO_PROGRAM...: writes the bill of materials and the list of
# licences into the folder, and into the program that is packed next. Expects $work and $version.
add_bill() {
    local name=$1/covey-linux-$2
    node "$root/tools/package/sbom.mjs" "$name" "$version" "$2" "$app" "$work" "${@:3}" &&
        cp "$name.cdx.json" "$app/share/legal/sbom.cdx.json" &&
        cp "$name.licenses.txt" "$app/share/legal/third-party.txt"
}

# index_release FOLDER VERSION: writes the files that 'covey upgrade' reads. COVEY_SIGNING_KEY names
# the GnuPG key that signs them.
index_release() (
    cd "$1" && echo "$2" >VERSION || exit 1
    find . -maxdepth 1 \( -name VERSION -o -name install.sh -o -name 'covey[-_]*' \) \
        -printf '%P\n' | LC_ALL=C sort | xargs sha256sum | tee SHA256SUMS
    [ -z "${COVEY_SIGNING_KEY:-}" ] || sign_release .
)

sign_release() {
    gpg --yes --local-user "$COVEY_SIGNING_KEY" --output "$1/SHA256SUMS.gpg" \
        --detach-sign "$1/SHA256SUMS"
}

# make_package FOLDER ARCHITECTURE VERSION [RUNTIME ETCD FS [XRAY]]: tarball and .deb. RUNTIME is
# for another kind of machine than this one; Java can't link one for it without that machine's own
# modules, which the JDK does not ship any more (JEP 493).
make_package() {
    local file=$1/covey-linux-$2.tar.gz
    [ $# -lt 4 ] || { [ -n "$4" ] && [ -x "$4/bin/java" ] && [ -n "$5" ] && [ -n "$6" ]; } ||
        return 1
    say "packing ${file##*/}"
    "$app/bin/covey-bundle" "$file" "${@:4}" || return 1
    if have dpkg-deb; then
        say "packing covey_$3_$2.deb"
        make_deb "$1" "$2" "$3" || return 1
    else
        say "dpkg-deb is not installed: the .deb is left out."
    fi
}

# make_deb FOLDER ARCHITECTURE VERSION: from the tarball that is there.
make_deb() (
    local tree=$1/deb from=$root/tools/package/debian part size
    local shared=$tree/usr/lib/covey/share doc=$tree/usr/share/doc/covey
    umask 022
    trap 'rm -rf "$tree"' EXIT
    mkdir -p "$tree"/{DEBIAN,usr/lib,usr/bin} "$doc" &&
        tar -C "$tree/usr/lib" --no-same-owner -xzf "$1/covey-linux-$2.tar.gz" || exit 1
    sha256sum <"$1/covey-linux-$2.tar.gz" | cut -c-64 >"$tree/usr/lib/covey/digest"
    install -m 755 "$from/launcher" "$tree/usr/bin/covey"
    install -D -m 755 "$from/activate" "$tree/usr/libexec/covey/activate"
    # Copies: a master packs its own folder for new servers, which then get the same tarball.
    for part in man bash-completion zsh fish; do
        [ ! -d "$shared/$part" ] || cp -r "$shared/$part" "$tree/usr/share"
    done
    install -m 644 "$from/copyright" "$doc"
    install -D -m 644 "$from/lintian-overrides" "$tree/usr/share/lintian/overrides/covey"
    gzip -9n <"$root/CHANGELOG.md" >"$doc/NEWS.gz"
    printf '%s (%s) stable; urgency=medium\n\n  * %s\n\n -- %s  %s\n' covey "$3" \
        "NEWS.gz lists the changes." "$(sed -n 's/^Maintainer: //p' "$from/control")" \
        "$(date -u -R -d "@$package_epoch")" | gzip -9n >"$doc/changelog.gz"
    # Not du, which counts directories as large as this machine's file system makes them.
    size=$(find "$tree/usr" -type f -printf '%s\n' |
        awk '{ kb += int(($1 + 1023) / 1024) } END { print kb }')
    sed "s/@VERSION@/$3/; s/@ARCHITECTURE@/$2/; s/@SIZE@/$size/" "$from/control" \
        >"$tree/DEBIAN/control"
    install -m 755 "$from"/{postinst,prerm,postrm} "$tree/DEBIAN"
    (cd "$tree" && find usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum >DEBIAN/md5sums)
    find "$tree" -exec touch -h -d "@$package_epoch" {} +
    SOURCE_DATE_EPOCH=$package_epoch dpkg-deb --root-owner-group -Zgzip -z6 --build "$tree" \
        "$1/covey_$3_$2.deb" >/dev/null
)
