# shellcheck shell=bash
# What the tests compare this build with. Expects $root, $classes, and the functions of build.sh
# and package.sh.

# Prints the newest release in compatibility/ of an earlier minor version than this build's. An
# upgrade from there changes more than one from a patch release, so the upgrade tests start there.
previous_version() {
    local minor
    minor=$(package_version | cut -d. -f1,2)
    (cd "$root/compatibility" && printf '%s\n' "$minor" [0-9]*) | sort -V |
        sed "/^$minor\$/,\$d" | tail -n 1
}

# previous_release VERSION: prints the installation of a release. It is built from its commit with
# that commit's own scripts, once.
previous_release() (
    local commit home source
    commit=$(cat "$root/compatibility/$1/commit") || exit 1
    home=$(cache_dir)/release-$commit source=$root/build/previous-release
    [ -x "$home/runtime/bin/java" ] && echo "$home" && exit 0
    git cat-file -e "$commit" 2>/dev/null ||
        die "The previous release is the commit $commit. Get it with 'git fetch --unshallow'."
    say "building the previous release from the commit ${commit:0:10} (takes two minutes)"
    rm -rf "$source" "$home" && mkdir -p "$source" && trap 'rm -rf "$source"' EXIT
    git archive "$commit" | tar -C "$source" -x || exit 1
    # Upgrades need neither the console, the documentation nor class caches.
    rm -r "$source/console" "$source/tools/site"
    install -D -m 644 /dev/null "$source/console/dist/index.html"
    COVEY_WARM=no with_go_settings "$source/covey" --version >&2 && mkdir "$home" &&
        cp -a "$source"/build/app/current/{bin,lib,share,runtime} "$home" && echo "$home"
)

# buf's makers publish the program on npm. Building it would take minutes.
find_buf() {
    local home node
    home=$(cache_dir)/buf-$buf_version
    if [ ! -e "$home/installed" ]; then
        say "getting buf $buf_version (npm)"
        node=$(find_node || get_node) && PATH=$node:$PATH npm install --prefix "$home" \
            --ignore-scripts --no-audit --no-fund "@bufbuild/buf@$buf_version" >/dev/null &&
            touch "$home/installed" || return 1
    fi
    echo "$home"/node_modules/@bufbuild/buf-linux-*/bin/buf
}

export_previous_release() {
    if [[ $classes == *.BreakingChangesTest* ]]; then
        COVEY_BUF=$(find_buf) &&
            COVEY_OASDIFF=$(go_program oasdiff "$oasdiff_version" github.com/oasdiff/oasdiff) ||
            die "Cannot get buf from npm, or oasdiff from the Go module proxy."
        export COVEY_BUF COVEY_OASDIFF
    fi
    if grep -qE '\.(Upgrade|ImportedUpgrade|UpgradeUnderLoad|Chaos)Test$' <<<"$classes"; then
        COVEY_PREVIOUS_VERSION=$(previous_version)
        COVEY_PREVIOUS_RELEASE=$(previous_release "$COVEY_PREVIOUS_VERSION") ||
            die "Cannot build the previous release."
        export COVEY_PREVIOUS_VERSION COVEY_PREVIOUS_RELEASE
    fi
}
