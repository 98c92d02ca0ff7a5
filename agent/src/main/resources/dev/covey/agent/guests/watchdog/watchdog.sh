#!/bin/sh
# Ends the containers of singletons whose time is over, whatever becomes of the agent.
#
# sh watchdog.sh DIRECTORY HOME [PROC]
#
# It ends when there is nothing to hold any more, or the node's data directory, HOME, is gone.
# DIRECTORY/feed: a number that rises with each change; then a line for each container: when it is
# asked to end, when it is killed, its id, its instance. Both in hundredths of a second since the
# machine was started, as /proc/uptime counts them: suspended and frozen machines count on. Each
# look is written down in DIRECTORY/seen: the number that was read, and when.
#
# When the process in DIRECTORY/agent has died, it runs DIRECTORY/stand-in once. That program
# writes later deadlines to DIRECTORY/renewed, in the format of the feed.

directory=$1
home=$2
proc=${3:-/proc}
asked=''
replaced=''

# When memory runs out, others go first.
echo -1000 2>/dev/null >"/proc/$$/oom_score_adj"

# Whether it is an id: of anything shorter there could be a part in the names of others.
is_id() {
    [ ${#1} = 64 ]
}

# SIGNAL CONTAINER: to all its processes; not to conmon, which tells Podman of its end.
signal() {
    grep -lsE "([^n]-|/)$2" "$proc"/[0-9]*/cgroup | while read -r each; do
        each=${each%/cgroup}
        kill -s "$1" "${each##*/}"
    done
}

# STOP KILL CONTAINER: what has a right to run is left alone.
judge() {
    is_id "$3" || return
    if [ "$now" -ge "$2" ]; then
        signal KILL "$3"
    elif [ "$now" -ge "$1" ]; then
        case $asked in *"$1-$3"*) return ;; esac
        asked="$asked $1-$3"
        signal TERM "$3"
    fi
}

# Takes the stand-in's deadlines if they are later, unless an agent has given the lease up.
extend() {
    [ -e renewed ] && [ "$stop" != 0 ] || return
    while read -r later_stop later_kill other _; do
        if [ "$other" = "$container" ] && [ "$later_stop" -gt "$stop" ]; then
            stop=$later_stop kill=$later_kill
        fi
    done <renewed
}

# An agent that has announced its restart has long leases, and needs no stand-in.
stand_in() {
    [ -e agent ] && [ "$stop" -gt "$now" ] && [ "$stop" -lt $((now + 2000)) ] || return
    read -r pid <agent
    [ -n "$pid" ] && [ "$pid" != "$replaced" ] || return
    state=Z
    read -r _ _ state _ <"$proc/$pid/stat"
    [ "$state" = Z ] || return
    replaced=$pid
    nice -n -10 sh stand-in </dev/null >/dev/null &
}

look() {
    read -r now _ <"$proc/uptime"
    now=${now%.*}${now#*.}
    {
        read -r number
        while read -r stop kill container _; do
            extend
            judge "$stop" "$kill" "$container"
            stand_in
        done
    } <feed
    echo "$number $now" >seen
}

# Without any other process: it may be that none can be started.
end_all() {
    while read -r _ _ container _; do
        is_id "$container" || continue
        for process in "$proc"/[0-9]*; do
            while read -r group; do
                case $group in
                    *[!n]-"$container"* | */"$container"*) kill -s KILL "${process##*/}" ;;
                esac
            done <"$process/cgroup"
        done
    done <feed
}

cd "$directory" || exit 1

# Who ends the watchdog ends what it holds.
trap 'end_all 2>/dev/null' EXIT
trap 'exit 1' HUP INT TERM
while [ -e feed ] && [ -e "$home" ]; do
    look
    sleep 0.2
done 2>/dev/null
[ -e feed ] && end_all 2>/dev/null
trap - EXIT
rm -f feed feed.next renewed renewed.next agent stand-in seen watchdog.sh
cd / && rmdir "$directory" "${directory%/*}" 2>/dev/null
