# shellcheck shell=bash
# ./dev test: builds once, then runs the chosen layers side by side; docs/decisions/0022 says why.
# Expects $root and the functions of build.sh, heat/lab.sh and the other scripts in this folder.

# The layers of the first tier need neither root nor a system package; docs/decisions/0113.
first_tier=(rules unit go console scenarios journey)
second_tier=(static integration store browser acceptance)
progress_seconds=20

# Checks the scripts that people start, and all that those source.
shellcheck_all=(shellcheck -a -x covey dev mvnw .ci/run tools/{gates,site}
    "$root"/node/src/main/package/bin/*
    node/src/main/resources/dev/covey/node/{bundle/install,upgrade/unpack}.sh
    tools/package/{try-package,debian/{activate,launcher,postinst,prerm,postrm}}
    e2e/src/test/resources/dev/covey/e2e/acceptance/{guests/block-storage,clients/table-data}.sh
    e2e/src/test/resources/dev/covey/e2e/acceptance/every-kind.sh
    tools/test/{storage-guest,with-suite,guest/build} "$root"/tools/test/guest/tiny/*.sh)

# Maven's arguments to compile the program and its tests and to write down their class paths.
build_for_tests=(-T1C -DskipTests package dependency:build-classpath
    -Dmdep.outputFile=target/test.classpath)

# Other jobs would starve the chaos test's nodes, which is a fault that its timeline does not have.
# The services of the upgrade have a session each, so they would starve the other jobs.
# The installers give up the class caches after three minutes, and their tests expect those caches.
# The emulated machines of the last two need both processors.
run_alone='^acceptance/(Chaos|UpgradeUnderLoad|Packaged|PastedLine'
run_alone+='|Debian13|GuestsOnBlockStorage)Test '

is_chosen() { [[ " ${chosen[*]} " == *" $1 "* ]]; }

# runs LAYER: whether it is chosen and belongs to this run's tiers.
runs() { is_chosen "$1" && [[ " ${layers[*]} " == *" $1 "* ]]; }

chosen_classes() { test_classes "$excluded_tags" | only "${chosen[@]}" | only "${layers[@]}"; }

# job_slots EXTRA: how many jobs may run at once, at most EXTRA more than there are processors.
# A job waits some of its time, and needs up to 3 GB of memory.
job_slots() {
    awk -v most=$(($(nproc) + $1)) '$1 == "MemAvailable:" { fit = int($2 / 3e6) }
        END { print (fit < 1 ? 1 : fit > most ? most : fit) }' /proc/meminfo
}

# junit_job JOB MODULE CLASS...
junit_job() {
    local job=$1 module=$2 job_niceness=0 compiler=() system=()
    local jit=$root/node/src/main/package/share/jit tags=--exclude-tag=integration
    shift 2
    [[ $job != integration/* ]] || tags=--include-tag=integration
    # Their four and more members need most of a core just to poll each other, and the nodes of
    # ElasticTest compete with its busy containers. So their sessions get the weight of 2.5 jobs.
    [[ $job != @(store/store|acceptance/@(Availability|Elastic|MasterChurn)Test) ]] ||
        job_niceness=-4
    # These spend much of their time on handshakes, signatures and password hashes.
    [[ $job != @(@(unit|integration)/@(agent|cli|master|node|pki|wire)|*/store) ]] ||
        compiler=("@$jit.options" "-XX:CompilerDirectivesFile=$jit.json")
    # Some classes run on what users install today. The other tests keep this machine's programs.
    [ ! -e "${COVEY_GUEST_IMAGES:-}/debian13.ext4" ] ||
        ! debian13_classes | grep -qx "${job#*/}" || system=(-Dcovey.system=debian13)
    # The simulator computes for minutes. With little inlining, optimizing pays within that time.
    [[ $job != scenarios/* ]] || compiler=(-XX:TieredStopAtLevel=4 "@$jit-master.options")
    # Thousands of random stories run long enough to gain from the optimizing compiler.
    [[ $job != scenarios/* || $long = no ]] || compiler=(-XX:TieredStopAtLevel=4)
    run_tests "$job" "$module" ${suite:+"$root/tools/test/with-suite" "$suite"} \
        "$JAVA_HOME/bin/java" "@$root/tools/test/jvm.options" "${compiler[@]}" -ea \
        -Dcovey.root="$root" -Dcovey.etcd="$etcd" "${system[@]}" "${properties[@]}" \
        -Dcovey.cache="$(cache_dir)" -Dcovey.logs="$results/$job/nodes" \
        -cp "$root/$module/target/test-classes:$root/$module/target/classes:$(
            cat "$module/target/test.classpath"
        )" org.junit.platform.console.ConsoleLauncher execute --disable-banner \
        --disable-ansi-colors --details=summary --exclude-tag="$excluded_tags" $tags \
        --reports-dir="$results/$job" "${@/#/--select-class=}"
}

# run_queue JOBS: runs jobs as as_jobs prints them, in order. What this shell already runs in the
# background takes slots too.
run_queue() {
    local job
    while read -r -a job; do
        [ ${#job[@]} != 0 ] || continue
        await_slot "$slots" "$most_slots"
        in_background junit_job "${job[@]}"
    done <<<"$1"
}

build_page() {
    local node
    node=$(find_node || get_node) && export PATH="$node:$PATH" && build_console &&
        (cd console && npm_install >/dev/null) && return 0
    fail_job build/console "Cannot build the console."
    return 1
}

# Runs a command in a network of its own. Chromium aborts its requests whenever an address of its
# machine changes, as other tests make happen. It needs one besides loopback to count as online.
private_network=(unshare --net sh -ec 'ip link set lo up; ip link add name one type veth peer two
    ip address add 192.0.2.1/32 dev one; ip link set one up; ip link set two up; exec "$@"' -)

# console_tests JOB SCRIPT [WRAPPER...]: runs a script of package.json, which writes the report
# target/NAME.xml for the job LAYER/NAME.
console_tests() {
    # shellcheck disable=SC2016
    run_tests "$1" console "${@:3}" bash -c \
        'rm -f "$2"; npm run -s "$1" -- "${@:4}"; status=$?; mv "$2" "$3" && exit $status' \
        - "$2" "target/${1#*/}.xml" "$results/$1"
}

run_console() {
    local script
    plan_jobs console/size
    console_tests console/unit test
    for script in typecheck lint size; do run_job "console/$script" console npm run -s $script; done
}

run_browser() {
    if [ -n "${CHROMIUM:-}" ] || have chromium-headless-shell || have chromium; then
        "${private_network[@]}" true 2>/dev/null || private_network=()
        E2E_PORT=$(node -e 'const s = require("net").createServer().listen(0, "127.0.0.1", () => {
            console.log(s.address().port); s.close(); })') \
            console_tests browser/e2e e2e "${private_network[@]}"
    else
        skip_job browser/e2e "needs chromium"
    fi
}

# These checks never wait, and no delay can fail them. So they get only the processor time that the
# tests leave unused.
run_checks() {
    local file sources=() job_niceness=19 job_limit_seconds=$((job_limit_seconds * 5))
    for file in "${changed[@]}"; do
        [[ $file == */src/*.java && -f $file ]] && sources+=("$file")
    done
    plan_jobs static/format
    if have shellcheck; then
        run_job static/shellcheck . "${shellcheck_all[@]}"
    else
        skip_job static/shellcheck "needs shellcheck"
    fi
    if [ -z "$since" ] || is_chosen static/compiler; then
        run_job static/compiler . tools/gates "$maven"
    elif [ ${#sources[@]} != 0 ]; then
        run_job static/compiler . tools/gates "$maven" "${sources[@]}"
    fi
    vendor_xray
    with_go_settings run_job static/go . "${lint_go[@]}" "$(need_go)"
    [ -n "$since" ] && ! is_chosen go || with_go_settings run_go_race
    run_job static/site . flock build/site.lock tools/site node/target/app
    run_job static/format . "$maven" -B -ntp -q spotless:check
}

# Adds the classes that refer to the changed files to $chosen and $classes.
choose_affected() {
    local affected
    affected=$("$JAVA_HOME/bin/java" tools/test/Affected.java . "${changed[@]}") ||
        fail_job build/affected "Cannot find the affected tests."
    mapfile -t -O ${#chosen[@]} chosen <<<"$affected"
    classes=$(chosen_classes)
    affected=$(test_classes bench | only "${chosen[@]}" | grep -vxF "$classes" | sed 's/.*\.//')
    [ -z "$affected" ] || say "also affected, but in a higher tier: ${affected//$'\n'/ }"
}

# Builds the program and the tests. Sets $etcd.
build_everything() {
    local compiling status
    in_background build_go && compiling=$!
    build_page && run_job build/java . "$maven" -B -ntp -q "${build_for_tests[@]}"
    status=$?
    wait "$compiling" && [ $status = 0 ] || return 1
    etcd=$(need_etcd) COVEY_XRAY=$(need_xray)
    export COVEY_XRAY
    ln -sf "$etcd" "$(need_fs)" node/target/app/bin
}

# Gets what the second tier's classes run, besides system packages and images.
export_helpers() {
    export_go_programs
    export_previous_release
    export_client_generator
    export_cloud_init
}

# run_side_by_side JOBS: the second tier's helpers are built while the first tier runs.
run_side_by_side() {
    local later builds=()
    later=$(only "${second_tier[@]}" <<<"$1")
    if [ -n "$later" ]; then
        in_background export_helpers && builds+=($!)
        in_background export_guest_images && builds+=($!)
    fi
    ! runs console || in_background run_console
    ! runs go || in_background run_go
    run_queue "$(only "${first_tier[@]}" <<<"$1")"
    ! runs browser || { await_slot "$slots" "$most_slots"; in_background run_browser; }
    if [ -n "$later" ]; then
        wait "${builds[@]}" 2>/dev/null
        export_helpers && export_guest_images
    fi
    run_queue "$(grep -vE "$run_alone" <<<"$later")"
    wait
    slots=1 most_slots=1 run_queue "$(grep -E "$run_alone" <<<"$later")"
    wait
}

run_layers() {
    local etcd queue
    build_everything || { fail_job build/all "The build failed, so no test ran." && return; }
    [ ${#changed[@]} = 0 ] || choose_affected
    queue=$(grep . <<<"$classes" | as_jobs | slowest_first tools/test/durations.txt)
    # shellcheck disable=SC2046
    plan_jobs $(cut -d' ' -f1 <<<"$queue")
    ! runs browser || plan_jobs browser/e2e
    ! runs static || in_background run_checks
    in_background run_side_by_side "$queue"
    wait
}

# Runs Heat until this shell ends. Where it cannot be installed its tests are left out; that it does
# not start is a failure.
need_heat() {
    trap stop_heat EXIT
    install_heat_packages || { skip_job acceptance/heat "needs Keystone and Heat" && return 1; }
    start_heat || { fail_job build/heat "Heat did not start: see build/heat/run." && return 1; }
}

# Sets $all, $long, $heat, $coverage, $since, $suite, $properties and $chosen, the names of layers
# and classes.
parse_test_arguments() {
    local word words
    for word; do
        case "$word" in
            --all) all=yes ;;
            --long) all=yes long=yes ;;
            --heat) all=yes heat=yes ;;
            --shard*)
                mapfile -t words < <(shard "${word#--shard=}")
                [ ${#words[@]} != 0 ] || die "Write --shard=N with an N from tools/test/shards.txt."
                parse_test_arguments --long "${words[@]}"
                ;;
            --suite=?*) suite=${word#*=} ;;
            --coverage) coverage=yes ;;
            --changed) since=origin/main ;;
            --changed=?*) since=${word#*=} ;;
            -h | --help) usage && exit ;;
            go/*) if [ -d "$word" ]; then chosen+=(go); else die "$word is no Go module."; fi ;;
            console/* | browser/* | static/*) chosen+=("${word%%/*}") ;;
            -D?*) properties+=("$word") ;;
            -*) die "Unknown option $word. Run ./dev to see the options." ;;
            *) chosen+=("$word") ;;
        esac
    done
}

# Sets $excluded_tags and $layers. A name that only the second tier has turns that tier on.
choose_tiers() {
    local word found
    [ $long = yes ] || excluded_tags+='|long'
    [ $heat = yes ] || excluded_tags+='|heat'
    for word in "${chosen[@]}"; do
        found=$({ test_classes "$excluded_tags"; printf '%s\n' go console static browser; } |
            only "$word")
        if [ -z "$found" ]; then
            [ -z "$(test_classes bench | only "$word")" ] || die "$word needs --long or --heat."
            die "$word is neither a test class nor a layer (${first_tier[*]} ${second_tier[*]})."
        fi
        [ -n "$(only "${first_tier[@]}" <<<"$found")" ] || all=yes
    done
    layers=("${first_tier[@]}")
    [ $all = no ] || layers+=("${second_tier[@]}")
}

next_tier() {
    if [ $all = no ]; then
        echo "Next tier: './dev test --all' adds the compiler gates, the browser, and the tests" \
            "that need root or system packages."
    elif [ $long = no ]; then
        echo "Next tier: './dev test --long --shard=N' adds the slow tests; see docs/testing.md."
    fi
}

# dev_test [OPTION...] [LAYER|CLASS...]
dev_test() {
    local all=no long=no heat=no coverage=no since='' properties=() chosen=() changed=() layers=()
    local excluded_tags=bench files classes progress slots=${COVEY_TEST_SLOTS:-$(job_slots 1)}
    local suite='' most_slots=${COVEY_TEST_SLOTS:-$(job_slots 2)}
    [[ $slots =~ ^[1-9][0-9]*$ ]] || die "COVEY_TEST_SLOTS must be 1 or more, not $slots."
    parse_test_arguments "$@"
    choose_tiers
    # The tests' commands must never reach the developer's own cluster.
    unset COVEY_DATA_DIR COVEY_SERVER COVEY_TOKEN COVEY_CLUSTER
    if [ -n "$since" ]; then
        files=$(changed_files "$since") || exit 1
        [ -z "$files" ] || mapfile -t changed <<<"$files"
        mapfile -t -O ${#chosen[@]} chosen < <(affected_by_path "${changed[@]}" | sort -u)
    fi
    [ ${#chosen[@]} != 0 ] || chosen=("${layers[@]}")
    classes=$(chosen_classes)
    # A thousand kills alone take most of an hour.
    [ $long = no ] || job_limit_seconds=14400
    check_machine
    exec 8>build/test.lock
    flock -w 1 8 || die "Tests are already running in this checkout. Wait, or use a worktree."
    rm -rf "$results" && mkdir -p "$results" || exit 1
    trap stop_jobs INT TERM HUP
    if [ $all = yes ]; then
        install_test_packages
        [ $heat = no ] || need_heat || excluded_tags+='|heat' classes=$(chosen_classes)
    else
        # Class caches would cost more than they save the journey's three nodes.
        export COVEY_INSTALL=no COVEY_WARM=no
    fi
    in_background show_progress $progress_seconds && progress=$!
    need_java
    [ $coverage = no ] || properties+=("$(coverage_agent)") || exit 1
    in_background run_layers
    wait $!
    kill "$progress"
    [ $coverage = no ] || report_coverage || fail_job build/coverage "Cannot write the report."
    forbid_skips "${first_tier[@]}"
    summary $SECONDS "$(next_tier)"
}
