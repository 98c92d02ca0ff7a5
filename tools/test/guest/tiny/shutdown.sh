#!/bin/sh
# Handles the power button and the agent's guest-shutdown. BusyBox's init would sleep for seconds.
[ ! -e /tmp/ignore-shutdown ] || exit 0
sync
# Unlike a remount, this works while processes have files open. It runs in the background.
echo u >/proc/sysrq-trigger
for _ in $(seq 100); do
    grep -q '^/dev/[^ ]* [^ ]* [^ ]* rw' /proc/mounts || break
    usleep 50000
done
case " $* " in
    *' -r '*) reboot -f ;;
    *) poweroff -f ;;
esac
