#!/bin/sh
# Replaces the root of a new mount namespace with a minimal read-only one, then runs a command.
# usage: sandbox.sh DIRECTORY PROGRAM COMMAND...
set -eu
directory=$1 program=$2
shift 2
root=$directory/root
mkdir -p "$root"
umask 022
command -v pivot_root >/dev/null || {
    echo "pivot_root is missing. Install util-linux-extra, as 'covey node prepare' does." >&2
    exit 1
}

# expose PATH MODE: mounts a file or directory at the same path in the new root.
expose() {
    if [ -d "$1" ]; then
        mkdir -p "$root$1"
    elif [ ! -e "$root$1" ]; then
        mkdir -p "$root${1%/*}" && : >"$root$1"
    fi
    mount -n -o "bind,nosuid,$2" "$1" "$root$1"
}

mount -n -t tmpfs -o mode=755,size=1m sandbox "$root"
for path in /usr /etc /bin /sbin /lib /lib64; do
    if [ -L "$path" ]; then
        cp -P "$path" "$root$path"
    elif [ -d "$path" ]; then
        expose "$path" ro
    fi
done
# Container runtimes mount over these files. systemd-resolved links to a file that it replaces.
for path in /etc/hosts /etc/resolv.conf; do
    if [ -L "$path" ] && target=$(readlink -e "$path"); then
        expose "${target%/*}" ro
    elif mountpoint -q "$path"; then
        expose "$path" ro
    fi
done
expose /dev/null rw
expose /dev/urandom ro
# New device files, because the machine's own may be for root or a group only.
for device in ${SANDBOX_DEVICES:-}; do
    mkdir -p "$root${device%/*}" && cp -a "$device" "$root$device" && chmod 666 "$root$device"
done
expose "$program" ro
expose "$directory" ro
expose "$directory/run" rw,noexec,nodev
mkdir "$root/proc"
mount -n --rbind /proc "$root/proc"

cd "$root"
pivot_root . .
umount -n -l .
mount -n -o remount,bind,ro /
cd "$directory/run"
umask 077
exec "$@"
