# shellcheck shell=bash
# Prints what a test run ends with. Expects the functions of jobs.sh.

# A run that takes longer ends with a warning.
slow_seconds=1200

# Prints "JOB STATUS SECONDS" for each job. One that left no result was killed, and has failed.
job_results() {
    local out
    for out in "$results"/*/*; do
        [ ! -d "$out" ] || echo "${out#"$results"/} $(cat "$out/result" 2>/dev/null || echo 1 0)"
    done
}

# remember_results FILE: puts this run's results into the file, and keeps those of other jobs.
remember_results() {
    local merged
    merged=$({ job_results && cat "$1" 2>/dev/null; } | awk '!seen[$1]++')
    echo "$merged" >"$1"
}

# A job that failed without a failed test, by a crash or its time limit, counts as one failure.
failed_jobs() {
    local job status
    job_results | while read -r job status _; do
        [ "$status" = 0 ] || read_reports "$results/$job" | grep '^failed' >/dev/null ||
            printf 'failed\t%s: see build/test/%s/log\n' "$job" "$job"
    done
}

# summary SECONDS: succeeds if tests ran and nothing failed.
summary() {
    local tests passed failed skipped rule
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
    if [ "$1" -gt $slow_seconds ]; then
        rule=$(printf '!%.0s' {1..80})
        printf '%s\n' "$rule" \
            "!! WARNING: this run took more than $((slow_seconds / 60)) minutes." \
            "!! Find out what has become slow: see \"Keep the run short\" in docs/testing.md." \
            "$rule"
    fi
    passed=$(grep -c '^passed' <<<"$tests")
    failed=$(grep -c '^failed' <<<"$tests")
    skipped=$(grep -c '^skipped' <<<"$tests")
    echo "$passed passed, $failed failed, $skipped skipped"
    [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
