#!/bin/sh
# Manages the file system of one container. Each action can be repeated. See the class OwnDisks.
#
# own-disk.sh IMAGE MOUNT_POINT GROUP RESERVE ACTION [ARGUMENT...]
#
# The file system has the container's directories "root" and "volumes/NAME", and four files that
# it cannot see. "limit" has the bytes that it may write, and "base" those that came from its image.
# "filler" takes up the rest, because XFS has a least size and cannot shrink. "missing" has the
# bytes by which the image could not grow, because RESERVE bytes of the disk below it stay free.
#
# All blocks of the image are allocated, and it is mounted without "discard". Otherwise a full disk
# below it would fail writes that the container has been promised.
set -eu
image=$1 disk=$2 group=$3 reserve=$4
shift 4

create() {
    if [ ! -e "$image" ]; then
        (umask 077 && : >"$image.new")
        truncate -s "$(gross "$1")" "$image.new"
        mkfs.xfs -qfK -m reflink=0,rmapbt=0 -l size=64m -i maxpct=50 "$image.new"
        fallocate -l "$(gross "$1")" "$image.new"
        sync "$image.new" && mv "$image.new" "$image" && sync "${image%/*}"
    fi
    attach
}

# Prints the size of a file system with room for so many bytes.
gross() {
    megabytes=$((($1 + $1 / 50) / 1048576 + 100))
    echo $(((megabytes < 320 ? 320 : megabytes) * 1048576))
}

attach() {
    # XFS shuts down after an error of the disk below it.
    if grep -qF " $disk " /proc/mounts; then
        ! stat "$disk" >/dev/null 2>&1 || return 0
        umount "$disk" && rmdir "$disk"
    fi
    install -d -m 710 "${disk%/*}"
    chgrp "$group" "${disk%/*}" 2>/dev/null || :
    mkdir -p "$disk"
    mount -t xfs -o loop,nodev "$image" "$disk"
    mkdir -p "$disk/volumes"
}

grow() {
    missing=$(($(gross "$1") - $(stat -c %s "$image")))
    if [ $missing -le 0 ]; then
        missing=0
    elif [ $((missing + reserve)) -le $(($(stat -fc '%a * %S' "$image"))) ]; then
        fallocate -l "$(gross "$1")" "$image"
        sync "$image"
        missing=0
    fi
    record missing $missing
    losetup --set-capacity "$(findmnt -fno SOURCE "$disk")"
    xfs_growfs -d "$disk" >/dev/null
}

bytes_in() { du -scxB1 "$@" 2>/dev/null | tail -n 1 | cut -f1; }

base() { echo $(($(cat "$disk/base" 2>/dev/null) + 0)); }

# limit BYTES
limit() {
    allowed=$(($1 + $(base)))
    grow $allowed
    record limit "$1"
    # This waits until XFS has freed the blocks of deleted files.
    xfs_spaceman -c 'prealloc -s' "$disk" 2>/dev/null || :
    free=$(($(stat -fc '%a * %S' "$disk")))
    wanted=$((allowed - $(bytes_in "$disk/root" "$disk/volumes")))
    # XFS needs some room even for the allocation that fills it.
    [ $wanted -ge 262144 ] || wanted=262144
    if [ $free -gt $wanted ]; then
        fallocate -o "$(stat -c %s "$disk/filler")" -l $((free - wanted)) "$disk/filler" ||
            record limit 0 # the container has written meanwhile, so this is repeated
    else
        truncate -s "-$((wanted - free))" "$disk/filler"
    fi
    sync -f "$disk"
}

# Writes in place, which also works on a full disk.
record() { printf '%20s\n' "$2" 1<>"$disk/$1"; }

# The engine cannot start a container on a full disk. The next "limit" takes this room back.
lend() {
    truncate -s -1M "$disk/filler"
    record limit 0
}

# adopt BYTES SEEDED_BYTES ROOT [VOLUME...]: replaces a new container's directories with links.
adopt() {
    bytes=$1 new=$(($2 + $(bytes_in "$3"))) old=$(base)
    rm -rf "$disk/root"
    : >"$disk/filler"
    # The image's files must fit, even if the rest of the size does not.
    grow $((new + $(bytes_in "$disk/volumes")))
    [ $missing = 0 ] || { echo "the worker's disk has no room for its files" >&2 && exit 1; }
    echo $((new > old ? new : old)) >"$disk/base"
    move "$3" "$disk/root"
    shift 3
    for volume in "$@"; do move "$volume" "$disk/volumes/${volume##*/}"; done
    limit "$bytes"
}

move() {
    cp -aT "$1" "$2"
    sync -f "$disk"
    mv -T "$1" "$1.moved"
    ln -s "$2" "$1"
    sync "${1%/*}"
    rm -rf --one-file-system "$1.moved"
}

# Removing the mount point also detaches its copies in other mount namespaces.
delete() {
    ! grep -qF " $disk " /proc/mounts || umount --lazy "$disk"
    [ ! -d "$disk" ] || rmdir "$disk"
    rm -f "$image" "$image.new"
}

"$@"
