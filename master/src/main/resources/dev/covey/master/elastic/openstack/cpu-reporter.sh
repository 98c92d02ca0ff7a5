#!/bin/sh
# Writes "covey-cpu TICKS PERCENT%" to the serial console, where Covey reads it through Nova.
# Steal time counts as busy. cloud-init runs this without arguments at every boot.
#
# cpu-reporter.sh [OUTPUT SECONDS STAT]

if [ $# = 0 ]; then
    console=$(grep -oE '(tty[A-Za-z]+|hvc)[0-9]+' /sys/class/tty/console/active | head -n 1)
    set -- /bin/sh "$0" "/dev/${console:-console}" 30 /proc/stat
    if [ -d /run/systemd/system ]; then
        exec systemd-run --quiet --no-block --unit=covey-cpu --property=Restart=always "$@"
    fi
    setsid "$@" </dev/null >/dev/null 2>&1 &
    exit
fi

last_busy=0
last_total=0
while read -r _ user nice system idle iowait irq softirq steal _ <"$3"; do
    busy=$((user + nice + system + irq + softirq + steal))
    total=$((busy + idle + iowait))
    if [ "$last_total" -gt 0 ] && [ "$total" -gt "$last_total" ]; then
        echo "covey-cpu $total $((100 * (busy - last_busy) / (total - last_total)))%" >>"$1"
    fi
    last_busy=$busy
    last_total=$total
    sleep "$2"
done
