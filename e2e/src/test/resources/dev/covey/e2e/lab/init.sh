#!/usr/bin/env bash
# The first process of a host: lays the host's own files over the machine's, starts what cron would
# start at boot, of the host's own files only, then reaps and waits.
# usage: init.sh DIRECTORY HOSTNAME NAME_IN_ETC_HOSTS LAYERS NEEDED [HIDDEN_DIRECTORY…]
# NEEDED lists the directories of the machine that the host must see, with colons between them.
set -eu
dir=$1 name=$2 listed=$3 layers=$4
IFS=: read -r -a needed <<<"$5"
shift 5
mount --make-rprivate /
mkdir -p "$dir/upper" "$dir/work" "$dir/merged"
# The developer's own cluster and containers must not show through. A device 0/0 is a whiteout.
(umask 022 && mkdir -p "$dir"/upper/{var/lib,etc/containers})
for own in var/lib/{covey,containers,containerd,docker,cni} etc/containers/networks; do
    [ -e "$dir/upper/$own" ] || [ -L "$dir/upper/$own" ] || [ ! -e "/$own" ] ||
        mknod "$dir/upper/$own" c 0 0
done
mount -t overlay overlay -o "lowerdir=$layers,upperdir=$dir/upper,workdir=$dir/work" "$dir/merged"
cd "$dir/merged"
for own in etc/cron.d/covey* etc/systemd/system/{,*.wants/}covey*.service; do
    [ -e "$dir/upper/$own" ] || [ -L "$dir/upper/$own" ] || rm -rf "./$own"
done
mount -t proc proc proc
mount --rbind /dev dev
# Podman keeps its locks here, and libfaketime has files that are named after process ids.
mount -t tmpfs shm dev/shm
mount --mkdir --bind /dev/shm dev/shm/machine # stands in for shared storage
mount --rbind /sys sys
mount -t tmpfs tmpfs run
# The overlay leaves out other file systems, and another distribution hides /usr and /var.
for i in "${!needed[@]}"; do
    path=${needed[i]} own=$dir/needed/$i
    [ -e "$own" ] || [ ! -e ".$path" ] || [ "$(stat -c %m "$path")" != / ] || continue
    mkdir -p "$own"/{upper,work} ".$path" && chmod --reference="$path" "$own/upper"
    mount -t overlay overlay -o "lowerdir=$path,upperdir=$own/upper,workdir=$own/work" ".$path"
done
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
