# shellcheck shell=bash
# Runs jobs side by side. A job is one command with a time limit, named LAYER/NAME. It leaves its
# log, its JUnit reports and its result ("STATUS SECONDS") in build/test/LAYER/NAME. Expects $root.

results=$root/build/test
job_limit_seconds=1200
job_niceness=0
failure_lines=200
repeatable=${BASH_SOURCE[0]%/*}/repeatable.txt

# in_background COMMAND...: runs a function beside this shell. TERM or a closed terminal stops it
# and all that it runs.
in_background() {
    (
        trap stop_jobs TERM HUP
        "$@"
    ) &
}

stop_jobs() {
    trap '' INT TERM HUP
    # shellcheck disable=SC2046
    kill $(jobs -p) 2>/dev/null
    wait
    kill_leftovers
    exit 130
}

# Kills what the current job has left in its process group, such as the nodes of a crashed JVM.
kill_leftovers() {
    [ -z "${job_group:-}" ] || kill -KILL -- "-$job_group" 2>/dev/null
}

# plan_jobs JOB...: from now on each of them counts as failed until it has a result.
plan_jobs() { mkdir -p "$results" "${@/#/$results/}"; }

# await_slot USUAL MOST: waits until this shell has fewer than USUAL commands in the background, or
# fewer than MOST that leave the processors idle.
await_slot() {
    local running
    while running=$(jobs -rp | wc -l) && [ "$running" -ge "$1" ]; do
        if [ "$running" -ge "$2" ]; then
            wait -n
        elif [ "$(idle_percent)" -ge 15 ]; then
            break
        fi
    done
}

# Prints how idle the processors are in the next two seconds (proc_stat(5)).
idle_percent() {
    { head -n 1 /proc/stat && sleep 2 && head -n 1 /proc/stat; } | awk '
        { idle = $5 + $6 - idle; all = $2 + $3 + $4 + $5 + $6 + $7 + $8 + $9 - all }
        END { print int(100 * idle / (all + 1)) }'
}

# show_progress SECONDS: names the running jobs at this interval, for as long as the run lasts.
show_progress() {
    local log running
    while { sleep "$1" >/dev/null 2>&1 & wait $!; } && kill -0 $$ 2>/dev/null; do
        running=''
        for log in "$results"/*/*/log; do
            [[ ! -e $log || -e ${log%log}result ]] || running+=" ${log#"$results"/}"
        done
        running=${running//\/log/}
        printf '     %d:%02d, running:%s\n' $((SECONDS / 60)) $((SECONDS % 60)) \
            "${running:- builds}"
    done
} 8>&-

# Takes a niceness for the session, and a command. A positive one also holds without autogroups.
# shellcheck disable=SC2016
with_niceness=(sh -c '{ echo "$0" >/proc/self/autogroup; } 2>/dev/null
    exec nice -n $(($0 > 0 ? $0 : 0)) "$@"')

# run_job JOB FOLDER COMMAND...: runs the command in a folder of the checkout; returns its status.
run_job() {
    local job=$1 folder=$2 out=$results/$1 began=$SECONDS job_group status verdict=ok
    shift 2
    mkdir -p "$out"
    # Linux divides the processors among sessions first (autogroups). Without a session of its own,
    # a job would starve beside another job's daemons. timeout passes signals on to the whole group.
    env -C "$root/$folder" setsid timeout -v -k 30 "$job_limit_seconds" \
        "${with_niceness[@]}" "$job_niceness" "$@" >"$out/log" 2>&1 </dev/null 8>&- &
    job_group=$!
    wait $job_group
    status=$?
    kill_leftovers
    echo "$status $((SECONDS - began))" >"$out/result"
    if [ $status != 0 ]; then
        verdict=FAIL
        tail -n "$failure_lines" "$out/log" | cut -c1-400
        [ ! -d "$out/nodes" ] || tail -v -n 15 "$out"/nodes/* | cut -c1-400
    fi
    printf '%-4s %4d s  %s\n' $verdict $((SECONDS - began)) "$job"
    return $status
}

# run_tests JOB FOLDER COMMAND... [--select-class=CLASS...]: a job that writes JUnit reports. CI
# runs the classes with failed tests once more if repeatable.txt allows that for every failure. The
# summary calls them flaky, and the folder first-failure keeps the log and the reports. A command
# that selects no classes gets their files as arguments.
run_tests() {
    local out=$results/$1 failures again others='' status=0
    if ! run_job "$@"; then
        failures=$(read_reports "$out" | sed -n 's/^failed\t/flaky: /p')
        [ "${CI:-}" = true ] && [ -n "$failures" ] || return 1
        ! grep -q '^final' <<<"$(read_reports "$out")" || return 1
        mapfile -t again < <(read_reports "$out" | sed -n 's/^repeat\t//p')
        others=$(read_reports "$out" "${again[*]}")
        mkdir "$out/first-failure" && mv "$out/log" "$out"/*.xml "$out/first-failure"
        [ ! -d "$out/nodes" ] || mv "$out/nodes" "$out/first-failure"
        [[ ${!#} != --select-class=* ]] || again=("${again[@]/#/--select-class=}")
        while [[ ${!#} == --select-class=* ]]; do set -- "${@:1:$#-1}"; done
        run_job "$@" "${again[@]}" && echo "$failures" >"$out/flaky" || status=1
    fi
    [ $status != 0 ] || [ -n "$(read_reports "$out")" ] || fail_job "$1" "$1 ran no test."
    [ -z "$others" ] || echo "$others" >"$out/not-repeated"
    return $status
}

# read_reports FOLDER [LEFT_OUT]: what the JUnit reports below the folder say, as reports.awk prints
# it, and what a first run said of the classes that were not repeated.
read_reports() {
    find "$1" -name first-failure -prune -o -name '*.xml' -print0 | LC_ALL=C sort -z |
        xargs -0 -r awk -v left_out=" ${2:-} " -v repeatable="$repeatable" \
            -f "${BASH_SOURCE[0]%/*}/reports.awk"
    find "$1" -name not-repeated -exec cat {} +
}

# fail_job JOB REASON: records the failure of something that could not run as a job.
fail_job() {
    mkdir -p "$results/$1"
    echo "$2" | tee -a "$results/$1/log"
    echo 1 0 >"$results/$1/result"
}

# skip_job JOB REASON: records a job that this machine cannot run as one skipped test.
skip_job() {
    mkdir -p "$results/$1"
    printf '<testcase classname="%s" name="all">\n<skipped message="%s"/>\n</testcase>\n' \
        "$1" "$2" >"$results/$1/skipped.xml"
    echo 0 0 >"$results/$1/result"
}
