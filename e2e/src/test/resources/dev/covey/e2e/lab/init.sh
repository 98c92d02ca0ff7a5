#!/usr/bin/env bash
# The first process of a host: lays the host's own files over the machine's, starts what cron would
# start at boot, of the host's own files only, then reaps and waits.
# usage: init.sh DIRECTORY HOSTNAME NAME_IN_ETC_HOSTS LAYERS JAVA_HOME [HIDDEN_DIRECTORY…]
set -eu
dir=$1 name=$2 listed=$3 layers=$4 java=$5
shift 5
mount --make-rprivate /
mkdir -p "$dir/upper" "$dir/work" "$dir/merged"
mount -t overlay overlay -o "lowerdir=$layers,upperdir=$dir/upper,workdir=$dir/work" "$dir/merged"
cd "$dir/merged"
# A cluster that the developer runs on the machine must not show through.
for own in var/lib/covey etc/cron.d/covey* etc/systemd/system/{,*.wants/}covey*.service; do
    [ -e "$dir/upper/$own" ] || [ -L "$dir/upper/$own" ] || rm -rf "./$own"
done
# Another distribution hides the machine's /usr, where the JDK may be.
[ -x ".$java/bin/java" ] || mount --mkdir -o bind,ro "$java" ".$java"
mount -t proc proc proc
mount --rbind /dev dev
mount --rbind /sys sys
mount -t tmpfs tmpfs run
mkdir -p run/sshd etc/cron.d
for hidden in "$@"; do
    [ -d ".$hidden" ] && mount -t tmpfs tmpfs ".$hidden"
done
hostname "$name"
printf '127.0.0.1 localhost %s\n' "$listed" > etc/hosts
ip link set lo up
boot=$(cat "$dir"/upper/etc/cron.d/* 2>/dev/null | sed -n 's/^@reboot root //p') || true
# What enters a container's mounts comes out at the root of the host's: that must be the host's own.
pivot_root . .
umount -l .
cd /
[ -z "$boot" ] || /usr/bin/env -i HOME=/root PATH=/usr/bin:/bin setsid -f /bin/sh -c "$boot" \
    </dev/null >/dev/null 2>&1
# What the test holds ends with it, however it does, and with this all that the host runs.
exec /bin/bash -c 'echo ready; read -r _ || :'
