# shellcheck shell=bash
# ./dev chaos: runs ChaosTest and follows its output. Expects the functions of test/run.sh.

# dev_chaos [--seed N] [--minutes M | --steps STEP,...]
dev_chaos() {
    local seed=$RANDOM minutes='' steps='' plan log=$results/acceptance/ChaosTest/log
    while [ $# != 0 ]; do
        [[ "$1 ${2:-}" =~ ^--(seed\ [0-9]{1,18}|minutes\ [1-9][0-9]{0,4}|steps\ .+)$ ]] ||
            die "Usage: ./dev chaos [--seed N] [--minutes M | --steps STEP,...]"
        printf -v "${1#--}" %s "$2"
        shift 2
    done
    [[ -z $minutes || -z $steps ]] || die "Give either --minutes or --steps."
    plan=-Dcovey.minutes=${minutes:=10}
    [ -z "$steps" ] || plan=-Dcovey.steps=$steps
    # The last round, the start and the final checks come on top of the minutes.
    job_limit_seconds=$((minutes * 60 + 14400))
    failure_lines=0 progress_seconds=600
    rm -f "$log"
    (tail -F -s 0.1 --pid=$$ "$log" 2>/dev/null &)
    dev_test ChaosTest "-Dcovey.seed=$seed" "$plan"
}
