#!/bin/sh
# Runs FREEZE, and runs THAW unless the agent reports that it has thawed the guest itself.
#
# sh freeze-guard.sh SECONDS FREEZE THAW
#
# The agent writes a line to standard input twice a second, and "done" at the end. The input ends
# when the agent dies, and is silent for SECONDS when the agent is stopped or hangs.
# Exits with 0 only if the freeze has lasted until "done".

trap '' PIPE HUP INT TERM
echo -1000 2>/dev/null >"/proc/$$/oom_score_adj"

if eval "$2" </dev/null; then
    echo frozen
    # Only some shells have "read -t".
    # shellcheck disable=SC2016
    while line=$(timeout -s KILL "$1" sh -c 'read -r line && echo "$line"'); do
        [ "$line" != 'done' ] || exit 0
    done
fi
eval "$3" </dev/null >/dev/null 2>&1
exit 1
