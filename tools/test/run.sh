# shellcheck shell=bash
# ./dev test: builds once, then runs the chosen layers side by side; docs/decisions/0022 says why.
# Expects $root and the functions of build.sh, heat/lab.sh and the other scripts in this folder.

all_layers=(static unit conformance scenarios store acceptance console)

# Checks the scripts that people start, and all that those source.
shellcheck_all=(shellcheck -a -x covey dev .ci/run tools/{gates,site}
    "$root"/node/src/main/package/bin/*
    node/src/main/resources/dev/covey/node/{bundle/install,upgrade/unpack}.sh
    tools/package/{try-package,debian/{activate,launcher,postinst,prerm,postrm}}
    e2e/src/test/resources/dev/covey/e2e/acceptance/{guests/block-storage,clients/table-data}.sh
    e2e/src/test/resources/dev/covey/e2e/acceptance/every-kind.sh
    tools/test/{storage-guest,guest/build} "$root"/tools/test/guest/tiny/*.sh)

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

# job_slots EXTRA: how many jobs may run at once, at most EXTRA more than there are processors.
# A job waits some of its time, and needs up to 3 GB of memory.
job_slots() {
    awk -v most=$(($(nproc) + $1)) '$1 == "MemAvailable:" { fit = int($2 / 3e6) }
        END { print (fit < 1 ? 1 : fit > most ? most : fit) }' /proc/meminfo
}

# junit_job JOB MODULE CLASS...
junit_job() {
    local job=$1 module=$2 share=() compiler=() system=() jit=$root/node/src/main/package/share/jit
    shift 2
    # Their four and more members need most of a core just to poll each other, and the nodes of
    # ElasticTest compete with its busy containers. So their sessions get the weight of 2.5 jobs.
    [[ $job != @(store/store|acceptance/@(Availability|Elastic|MasterChurn)Test) ]] ||
        share=(sh -c '{ echo -4 >/proc/self/autogroup; } 2>/dev/null; exec "$@"' -)
    # These spend much of their time on handshakes, signatures and password hashes.
    [[ $job != @(unit/@(agent|cli|master|node|pki|wire)|*/store) ]] ||
        compiler=("@$jit.options" "-XX:CompilerDirectivesFile=$jit.json")
    # The journeys run on what users install today. The other tests keep this machine's programs.
    [ ! -e "${COVEY_GUEST_IMAGES:-}/debian13.ext4" ] || ! journeys | grep -qx "${job#*/}" ||
        system=(-Dcovey.system=debian13)
    # Thousands of random stories run long enough to gain from the optimizing compiler.
    [[ $job != scenarios/* || $long = no ]] || compiler=(-XX:TieredStopAtLevel=4)
    run_tests "$job" "$module" "${share[@]}" \
        "$JAVA_HOME/bin/java" "@$root/tools/test/jvm.options" "${compiler[@]}" -ea \
        -Dcovey.root="$root" -Dcovey.etcd="$etcd" "${system[@]}" "${properties[@]}" \
        -cp "$root/$module/target/test-classes:$root/$module/target/classes:$(
            cat "$module/target/test.classpath"
        )" org.junit.platform.console.ConsoleLauncher execute --disable-banner \
        --disable-ansi-colors --details=summary --exclude-tag="${excluded_tags/|journey/}" \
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
    node=$(find_node || get_node) || { fail_job build/console "Node.js is missing." && return 1; }
    export PATH="$node:$PATH"
    run_job build/console console bash -c "$(declare -f npm_install); npm_install && npm run build"
}

# Runs a command in a network of its own. Chromium aborts its requests whenever an address of its
# machine changes, as other tests make happen. It needs one besides loopback to count as online.
private_network=(unshare --net sh -ec 'ip link set lo up; ip link add name one type veth peer two
    ip address add 192.0.2.1/32 dev one; ip link set one up; ip link set two up; exec "$@"' -)

# console_tests NAME SCRIPT [WRAPPER...]: runs a script of package.json that writes target/NAME.xml.
console_tests() {
    # shellcheck disable=SC2016
    run_tests "console/$1" console "${@:3}" bash -c \
        'rm -f "$2"; npm run -s "$1" -- "${@:4}"; status=$?; mv "$2" "$3" && exit $status' \
        - "$2" "target/$1.xml" "$results/console/$1"
}

run_console() {
    local script
    plan_jobs console/e2e
    for script in typecheck lint size; do run_job "console/$script" console npm run -s $script; done
    console_tests unit test
    if [ -n "${CHROMIUM:-}" ] || have chromium-headless-shell || have chromium; then
        "${private_network[@]}" true 2>/dev/null || private_network=()
        E2E_PORT=$(node -e 'const s = require("net").createServer().listen(0, "127.0.0.1", () => {
            console.log(s.address().port); s.close(); })') \
            console_tests e2e e2e "${private_network[@]}"
    else
        skip_job console/e2e "needs chromium"
    fi
}

run_checks() {
    local file sources=()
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
    run_job static/site . tools/site node/target/app
    run_job static/format . "$maven" -B -ntp -q spotless:check
}

run_java() {
    local affected queue
    run_job build/java . "$maven" -B -ntp -q "${build_for_tests[@]}" || return
    ! is_chosen console || [ "$page_built" = no ] || in_background run_console
    [ -n "$classes" ] || return 0
    ln -sf "$etcd" node/target/app/bin/covey-etcd
    ln -sf "$fs" node/target/app/bin/covey-fs
    if [ ${#changed[@]} != 0 ]; then
        affected=$("$JAVA_HOME/bin/java" tools/test/Affected.java . "${changed[@]}") ||
            fail_job build/affected "Cannot find the affected tests."
        mapfile -t -O ${#chosen[@]} chosen <<<"$affected"
        affected=$(test_classes bench | only "${chosen[@]}" |
            grep -vxFf <(test_classes "$excluded_tags") | sed 's/.*\.//' | paste -sd' ')
        [ -z "$affected" ] || say "also affected, but only run by --long or --heat: $affected"
    fi
    queue=$(test_classes "$excluded_tags" | only "${chosen[@]}" | as_jobs |
        slowest_first "$(cache_dir)/test-results")
    # shellcheck disable=SC2046
    plan_jobs $(cut -d' ' -f1 <<<"$queue")
    ! is_chosen static || in_background run_checks
    run_queue "$(grep -vE "$run_alone" <<<"$queue")"
    wait
    slots=1 most_slots=1 run_queue "$(grep -E "$run_alone" <<<"$queue")"
}

run_layers() {
    local page_built=no
    # The program serves the console, so acceptance tests need its build, too.
    # The OpenID provider for tests is one of its packages.
    if is_chosen console || [ ${#changed[@]} != 0 ] ||
        grep -qE '^acceptance/|\.OidcLoginTest$' <<<"$classes"; then
        build_page && page_built=yes
    fi
    # The console's tests run against the simulation, so they need the Java build.
    if [ -n "$classes" ] || [ $page_built = yes ]; then run_java; fi
    wait
}

# Runs Heat until this shell ends. Where it cannot be installed its tests are left out; that it does
# not start is a failure.
need_heat() {
    trap stop_heat EXIT
    install_heat_packages || { skip_job acceptance/heat "needs Keystone and Heat" && return 1; }
    start_heat || { fail_job build/heat "Heat did not start: see build/heat/run." && return 1; }
}

# Sets $part, $long, $heat, $since, $properties and $chosen, the names of layers and classes.
parse_test_arguments() {
    local word
    for word; do
        case "$word" in
            --e2e | --all) part=${word#--} ;;
            --long) long=yes ;;
            --heat) heat=yes ;;
            --changed) since=origin/main ;;
            --changed=?*) since=${word#*=} ;;
            -D?*) properties+=("$word") ;;
            -*) die "Unknown option $word. Run ./dev to see the options." ;;
            *) chosen+=("$word") ;;
        esac
    done
    if [ "$part" = e2e ]; then
        excluded_tags+='|journey'
        [ ${#chosen[@]} != 0 ] || chosen=(acceptance)
    elif [[ -z $part$since${chosen[*]} && $long = no && $heat = no ]]; then
        excluded_tags+='|e2e'
    fi
    [ $long = yes ] || excluded_tags+='|long'
    [ $heat = yes ] || excluded_tags+='|heat'
    for word in "${chosen[@]}"; do
        [ "$word" != console ] || continue
        [ -z "$(test_classes "$excluded_tags" | only "$word")" ] || continue
        [ -z "$(test_classes bench | only "$word")" ] || die "$word needs --long or --heat."
        die "$word is neither a test class nor a layer (${all_layers[*]})."
    done
}

# dev_test [--e2e|--all] [--long] [--heat] [--changed[=REVISION]] [-Dname=value...] [LAYER|CLASS...]
dev_test() {
    local part='' long=no heat=no since='' excluded_tags=bench properties=() chosen=() changed=()
    local files classes etcd fs slots=${COVEY_TEST_SLOTS:-$(job_slots 1)}
    local most_slots=${COVEY_TEST_SLOTS:-$(job_slots 2)}
    [[ $slots =~ ^[1-9][0-9]*$ ]] || die "COVEY_TEST_SLOTS must be 1 or more, not $slots."
    parse_test_arguments "$@"
    # The tests' commands must never reach the developer's own cluster.
    unset COVEY_DATA_DIR COVEY_SERVER COVEY_TOKEN COVEY_CLUSTER
    if [ -n "$since" ]; then
        files=$(changed_files "$since") || exit 1
        [ -z "$files" ] || mapfile -t changed <<<"$files"
        mapfile -t -O ${#chosen[@]} chosen < <(affected_by_path "${changed[@]}" | sort -u)
    fi
    [ ${#chosen[@]} != 0 ] || chosen=("${all_layers[@]}")
    classes=$(test_classes "$excluded_tags" | only "${chosen[@]}")
    [ -z "$part" ] || slow_seconds=2700
    # A thousand kills alone take most of an hour.
    [ $long = no ] || job_limit_seconds=14400 slow_seconds=14400
    mkdir -p build && exec 8>build/test.lock
    flock -n 8 || die "Tests are already running in this checkout. Wait, or use a worktree."
    rm -rf "$results" && mkdir -p "$results" "$(cache_dir)" || exit 1
    trap stop_jobs INT TERM HUP
    install_test_packages
    need_java
    # Building the images keeps only one processor busy, so the Go programs are built meanwhile.
    [ -z "$classes" ] || in_background export_go_programs
    export_client_generator
    export_cloud_init
    export_guest_images
    wait
    [ -z "$classes" ] || export_go_programs
    export_previous_release
    [ $heat = no ] || need_heat || excluded_tags+='|heat'
    in_background run_layers
    wait $!
    [[ -n $* && $* != @(--e2e|--all) ]] || remember_results "$(cache_dir)/test-results"
    summary $SECONDS
}
