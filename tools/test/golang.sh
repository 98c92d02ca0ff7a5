# shellcheck shell=bash
# The checks and tests of the modules in go/. Expects the functions of go.sh and jobs.sh.

# go_tests JOB MODULE [FLAG...]
go_tests() {
    local reporter
    vendor_xray || { fail_job "$1" "Cannot prepare go/xray/vendor." && return; }
    reporter=$(go_program go-junit-report "$go_junit_report_version" \
        github.com/jstemmer/go-junit-report/v2) ||
        { fail_job "$1" "Cannot get go-junit-report from the Go module proxy." && return; }
    # shellcheck disable=SC2016
    run_tests "$1" "go/$2" bash -o pipefail -c \
        '"${@:3}" 2>&1 | "$1" -iocopy -out "$2/report.xml"' - "$reporter" "$results/$1" \
        "$(need_go)" test -v -vet=off -count=1 "${@:3}"
}

run_go() {
    local module
    for module in go/*; do with_go_settings go_tests "$module" "${module#go/}"; done
}

# The race detector needs a C compiler, and all libraries are compiled again for it. That is faster
# without optimizations. go/etcd has no test with a second goroutine.
run_go_race() {
    local module
    for module in fs xray; do
        CGO_ENABLED=1 go_tests "static/race-$module" $module -race '-gcflags=all=-N -l -dwarf=false'
    done
}

# The command that checks all modules with gofmt and "go vet". Its argument is the Go compiler.
# shellcheck disable=SC2016
lint_go=(bash -ec 'for module in go/* tools/test/{linearizability,compose-reference}; do
    "$("$0" env GOROOT)/bin/gofmt" -d "$module"/*.go; "$0" vet -C "$module"; done')

# dev_fuzz [TIME]: runs each fuzz target of the VPN core, and lists the panics that were contained.
dev_fuzz() {
    local target
    export COVEY_FUZZ_TRACES=$root/build/fuzz-traces.txt
    vendor_xray && mkdir -p build && : >"$COVEY_FUZZ_TRACES" || return 1
    while read -r target; do
        say "$target"
        with_go_settings "$(need_go)" test -C go/xray -vet=off -run '^$' -fuzz "^$target\$" \
            -fuzztime "${1:-1m}" -fuzzminimizetime 10x </dev/null || return 1
    done < <(grep -oP '^func \KFuzz\w+' go/xray/fuzz_test.go)
    say "Contained panics by place; $COVEY_FUZZ_TRACES has the traces:"
    awk '/^panic\(/ { seen = 1 }
        seen && /^\t[a-z]+\./ && !/common\/buf\// { print $1; seen = 0 }' "$COVEY_FUZZ_TRACES" |
        sort | uniq -c
}

# dev_advisories [OPTION...]: fails if a Go program calls code with a published vulnerability.
dev_advisories() {
    local checker module go status=0
    go=$(need_go) && vendor_xray &&
        checker=$(go_program govulncheck "$govulncheck_version" \
            golang.org/x/vuln/cmd/govulncheck) || die "Cannot get govulncheck."
    for module in go/*; do
        say "$module"
        PATH=${go%/*}:$PATH CGO_ENABLED=0 "$checker" -C "$module" "$@" . || status=1
    done
    return $status
}
