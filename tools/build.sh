# shellcheck shell=bash
# Builds the program from a checkout and knows whether it has to. Expects $root; sets nothing else.
# build/state holds what the last build found out: digest, jdk, app. Its time is the build's.

state=$root/build/state

# What the program is made of. Test code is not: a change there rebuilds nothing.
sources() (
    cd "$root" || return
    find pom.xml .mvn [a-z]*/pom.xml [a-z]*/src/main go docs/openapi.json console \
        tools/ApiViews.java \
        \( -name node_modules -o -path console/dist -o -path console/target \
        -o -path go/xray/vendor \) -prune \
        -o ! -name '*_test.go' "$@" 2>/dev/null
)

# What the documentation's site is made of, besides the program.
site_sources() (
    cd "$root" || return
    find ./*.md docs examples site \( -name node_modules -o -name target \) -prune \
        -o -type f "$@" 2>/dev/null
)

digest() (
    cd "$root" && sources -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
)

# Fast: no file or folder of the sources is newer than the last build.
is_fresh() {
    [ -r "$state" ] || return 1
    # shellcheck disable=SC1090
    . "$state"
    [ -x "$jdk/bin/java" ] && [ -x "$app/bin/covey" ] && [ -x "$app/bin/covey-etcd" ] &&
        [ -z "$(sources -newer "$state" -print -quit)" ]
}

available_megabytes() { awk '$1 == "MemAvailable:" { print int($2 / 1024) }' /proc/meminfo; }

check_machine() {
    local memory disk
    # Java's options and the sandboxes of daemons take paths as words.
    [[ $root$(cache_dir) != *[[:space:]:,]* ]] || die "The paths '$root' and '$(cache_dir)' must" \
        "have no space, colon or comma. Move the checkout, or set COVEY_CACHE."
    memory=$(awk '/^(MemAvailable|SwapFree):/ { sum += $2 } END { print int(sum / 1024) }' \
        /proc/meminfo)
    [ "$memory" -ge 1000 ] ||
        die "The build needs 1000 MB of memory, and $memory MB are free. Free some, or add" \
            "swap: fallocate -l 2G /swap && chmod 600 /swap && mkswap /swap && swapon /swap"
    mkdir -p "$root/build" "$(cache_dir)" ||
        die "Cannot write to $root/build and $(cache_dir)."
    for folder in "$root/build" "$(cache_dir)"; do
        disk=$(df -Pm "$folder" | awk 'NR == 2 { print $4 }')
        [ "$disk" -ge 2000 ] || die "The build needs 2000 MB of disk under $folder," \
            "and $disk MB are free. Free some, or set COVEY_CACHE to a folder on another disk."
    done
}

# What every build needs: exports JAVA_HOME and sets $maven.
need_java() {
    JAVA_HOME=$(find_jdk || get_jdk) || exit 1
    export JAVA_HOME
    maven=$(find_maven || get_maven) || exit 1
}

# Builds console/dist, which goes into the program's jar, unless it is up to date.
build_console() {
    local node log=$root/build/console.log began=$root/build/console.began
    # Only what the page is made of counts; a changed test or comment builds once too often.
    [ -z "$(cd "$root" && find console/* \( -name node_modules -o -name dist -o -name target \) \
        -prune -o -newer console/dist/index.html -print -quit 2>&1)" ] && return 0
    node=$(find_node || get_node) || return 1
    (
        cd "$root/console" && export PATH="$node:$PATH"
        # The page gets the time of the build's start, so an edit during the build is newer.
        npm_install && touch "$began" && npm run build && touch -r "$began" dist/index.html
    ) >"$log" 2>&1 </dev/null && return 0
    tail -n 20 "$log" >&2
    say "The console failed to build. The log is $log."
    return 1
}

# Installs what package-lock.json says, unless that is what is there.
npm_install() {
    [ node_modules/.package-lock.json -nt package-lock.json ] && return 0
    # `ci` refuses a lock file without the builds of some tools for other systems, which a registry
    # may not have; `install --no-save` takes the same versions with the same digests.
    npm ci --no-audit --no-fund --prefer-offline ||
        npm install --no-save --no-audit --no-fund --prefer-offline
}

# A build ends before Java's optimizing compiler would pay for the processor time that it takes.
export MAVEN_OPTS="-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m \
-Xms384m -XX:+UseTransparentHugePages ${MAVEN_OPTS:-}"

run_maven() (
    cd "$root" && "$maven" -B -ntp "$@" </dev/null
)

# Copies what Maven made to a folder of its own: a running program keeps the files that it opened.
# build/app/current is the newest, and starts without this checkout's scripts: as a service, say.
publish() {
    local made=$root/node/target/app all=$root/build/app old
    app=$all/$(date +%Y%m%d-%H%M%S)-$$
    mkdir -p "$app" && cp -a "$made"/{bin,lib,share} "$app" && ln -s "$jdk" "$app/runtime" &&
        ln -s "$(portable_runtime "$jdk")" "$app/portable" &&
        ln -s "$app" "$all/new" && mv -T "$all/new" "$all/current" ||
        die "Cannot copy the program to $app."
    for old in "$all"/*; do
        [ "$old" = "$app" ] || [ "$old" = "$all/current" ] && continue
        grep -qsaF "$old/" /proc/[0-9]*/cmdline || rm -rf "$old"
    done
}

# step NUMBER TEXT
step() { say "[$1/4] $2 (at $SECONDS s)"; }

# The programs are compiled in turn, because they share libraries. Xray's are downloaded meanwhile.
build_go() {
    need_go || die "Cannot find or download Go $go_min or newer. Install it."
    vendor_xray 2>/dev/null | need_etcd && need_xray && need_fs
} >/dev/null

build_java() {
    local log=$root/build/build.log
    step 2 "building the console"
    build_console || return 1
    step 3 "building the Java program; with step 1 beside it, this takes up to three minutes"
    # Maven only adds to this folder, so the jars of earlier versions would stay in the program.
    rm -rf "$root/node/target/app/lib"
    run_maven -q -T2 -Dquick -pl node -am package >"$log" 2>&1 &&
        "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$root/tools/Lift.java" \
            "$root"/node/target/app/lib/{picocli,bc*-jdk18on}-*.jar && return 0
    [ $? != 130 ] || return 130 # Ctrl-C
    grep -E 'ERROR|BUILD' "$log" | head -n 30 >&2
    say "The program failed to build. The log is $log."
    return 1
}

# Builds what a start needs. ensure_extras adds the rest.
build_all() {
    local now
    check_machine
    need_java
    now=$(digest)
    step 1 "building the database and the VPN core; the first build takes minutes"
    if [ "$(available_megabytes)" -ge 2500 ]; then
        # The pipe carries nothing: it runs both at once, and unlike "&" it lets Ctrl-C end both.
        (set -o pipefail && build_go | build_java)
    else
        build_go && build_java
    fi || die "The build did not finish."
    step 4 "installing the program in build/app"
    jdk=$JAVA_HOME
    ln -sf "$(need_etcd)" "$root/node/target/app/bin/covey-etcd"
    ln -sf "$(need_fs)" "$root/node/target/app/bin/covey-fs"
    publish
    ln -sf "$(need_xray)" "$app/bin/xray"
    printf 'digest=%q\njdk=%q\napp=%q\n' "$now" "$jdk" "$app" >"$state.new.text"
    touch -r "$state.new" "$state.new.text" && mv "$state.new.text" "$state"
}

# ensure_built: returns at once when nothing changed; one builds while others wait.
ensure_built() {
    is_fresh && return 0
    mkdir -p "$root/build"
    exec 9>"$root/build/lock"
    flock 9
    if ! is_fresh; then
        local digest=''
        # From here on a change belongs to the next build.
        touch "$state.new"
        # shellcheck disable=SC1090
        [ -r "$state" ] && . "$state"
        if [ -n "$digest" ] && [ -x "${app:-}/bin/covey" ] && [ -x "${jdk:-}/bin/java" ] &&
            [ "$digest" = "$(digest)" ]; then
            touch -r "$state.new" "$state"
        else
            build_all
        fi
    fi
    exec 9>&-
    # Who edits while we build gets what was built; the next start builds again.
    is_fresh || [ -x "${app:-}/bin/covey" ] || die "There is no built program in $root/build."
}

# add_site: puts the documentation beside the program, compressed as masters serve it. Covey runs
# without it, so only ./dev minds a failure.
add_site() {
    local log=$root/build/site.log new=$app/docs.new
    say "building the documentation"
    # covey-bundle waits for the lock on share, so that new servers get the documentation too.
    {
        flock 5 && flock 6 && JAVA_HOME=$jdk "$root/tools/site" "$app" && rm -rf "$new" &&
            cp -r "$root/site/target/dist" "$new" && gzip -rn "$new" &&
            rm -rf "$app/share/docs" && mv "$new" "$app/share/docs"
    } >"$log" 2>&1 </dev/null 5<"$app/share" 6>"$root/build/site.lock" && return 0
    say "The documentation failed to build; Covey runs without it. The log is $log," \
        "and ./dev site tries again."
    return 1
}

has_extras() { [ -e "$app/extras" ] && [ -z "$(site_sources -newer "$app/extras" -print -quit)" ]; }

# Whether a newer build exists, so that this one will not start again.
is_replaced() { [ -e "$root/build/app/current" ] && [ ! "$app" -ef "$root/build/app/current" ]; }

# ensure_extras [--nonblock]: adds the documentation and the class caches to the built program. What
# was interrupted is repeated at the next start, and what failed is repeated after the next change.
ensure_extras() {
    flock "$@" 7 && ! has_extras || return 0
    touch "$app/extras.new"
    add_site
    # Only the next start needs the class caches, so in the background a test run goes first.
    [ -t 2 ] || flock -w 900 "$root/build/test.lock" true
    # The class caches halve a master's start. The one for workers would take as long again.
    [ -e "$app/cache/server.aot" ] || is_replaced ||
        "$app/bin/covey-warm" server >/dev/null 2>&1 </dev/null 7>&-
    mv "$app/extras.new" "$app/extras"
} 7>"$app/extras.lock"

# Runs ensure_extras in the background, unless that could take the node's memory.
start_extras() {
    # Nobody saw the messages of an earlier run in the background.
    ! grep -s 'failed to build' "$app/extras.log" >&2 || rm -f "$app/extras.log"
    ! has_extras && [ -w "$app" ] || return 0
    if [ "$(available_megabytes)" -lt 2500 ]; then
        ensure_extras --nonblock
        return
    fi
    flock -n "$app/extras.lock" true || return 0
    say "the documentation and the class caches follow in the background; that takes a few" \
        "minutes, and goes on if this command ends"
    # In a process group of its own, it does not end with the command's Ctrl-C.
    (
        set -m
        { renice -n 19 -p $BASHPID; ensure_extras --nonblock; } &
    ) >"$app/extras.log" 2>&1 </dev/null
}
