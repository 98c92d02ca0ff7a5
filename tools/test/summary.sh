# shellcheck shell=bash
# Prints what a test run ends with. Expects the functions of jobs.sh.

# Prints "JOB STATUS SECONDS" for each job. One that left no result was killed, and has failed.
job_results() {
    local out
    for out in "$results"/*/*; do
        [ ! -d "$out" ] || echo "${out#"$results"/} $(cat "$out/result" 2>/dev/null || echo 1 0)"
    done
}

# A job that failed without a failed test, by a crash or its time limit, counts as one failure.
failed_jobs() {
    local job status
    job_results | while read -r job status _; do
        [ "$status" = 0 ] || read_reports "$results/$job" | grep '^failed' >/dev/null ||
            printf 'failed\t%s: see build/test/%s/log\n' "$job" "$job"
    done
}

# forbid_skips LAYER...: fails each job of these layers that has skipped a test.
forbid_skips() {
    local job
    job_results | while read -r job _; do
        [[ " $* " == *" ${job%/*} "* ]] &&
            grep -q '^skipped' <<<"$(read_reports "$results/$job")" &&
            fail_job "$job" "$job skipped a test. A test that can skip needs the tag 'integration'."
    done
}

# summary SECONDS [HINT]: succeeds if tests ran and nothing failed.
summary() {
    local tests passed failed skipped
    tests=$(read_reports "$results" && failed_jobs)
    echo "Slowest classes, in seconds:"
    grep '^seconds' <<<"$tests" | sort -k2,2rn |
        awk -F'\t' 'NR <= 10 { printf "%7d  %s\n", $2, $3 }'
    echo "Seconds of each layer, summed over jobs that ran side by side:"
    job_results | awk -F'[/ ]' '{ sum[$1] += $4 }
        END { for (layer in sum) printf "%7d  %s\n", sum[layer], layer }' | sort -rn
    echo "The run took $(($1 / 60)) min $(($1 % 60)) s."
    cat "$results"/*/*/flaky 2>/dev/null
    find "$results" -name first-failure -printf 'repeated: see build/test/%P\n' 2>/dev/null
    sed -n 's/^skipped\t/skipped: /p' <<<"$tests"
    sed -n 's/^failed\t/failed: /p' <<<"$tests"
    [ -z "${2:-}" ] || echo "$2"
    passed=$(grep -c '^passed' <<<"$tests")
    failed=$(grep -c '^failed' <<<"$tests")
    skipped=$(grep -c '^skipped' <<<"$tests")
    echo "$passed passed, $failed failed, $skipped skipped"
    [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
