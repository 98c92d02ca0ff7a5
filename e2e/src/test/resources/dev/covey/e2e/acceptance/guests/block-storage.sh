#!/usr/bin/env bash
# Runs a node inside tools/test/storage-guest, with virtual machines on LVM thin and on ZFS.
# usage: block-storage.sh COVEY
set -euxo pipefail
program=$1
export HOME=/run/home COVEY_DATA_DIR=/run/covey

covey() { "$program" "$@" </dev/null; }

await() {
    for _ in {1..100}; do "$@" && return || sleep 3; done
    return 1
}

# Linux does not boot in time under emulation within emulation. This boot sector counts its boots
# in the disk's second sector, and prints the count on the serial port.
build_image() {
    as -o counter.o <<'END'
    .code16
    xor %ax, %ax; mov %ax, %ds; mov %ax, %es
    mov $0x7e00, %bx; mov $2, %cx; mov $0, %dh
    mov $0x0201, %ax; int $0x13     # read
    incb (%bx)
    mov $0x0301, %ax; int $0x13     # write
    mov $0x3f8, %dx
    mov $'#', %al; out %al, %dx
    mov (%bx), %al; add $'0', %al; out %al, %dx
1:  hlt; jmp 1b
    .org 510; .word 0xaa55
END
    objcopy -O binary -j .text counter.o counter.raw
}

has_qemu() { covey node show one -o json | grep accelerator; }
has_counted() { [ "$(covey instance logs "$1" | grep -ao '#[0-9]' | tr -d '#\n')" = "$2" ]; }
are_pools_empty() { ! { lvs && zfs list -t volume,snapshot; } | grep covey; }

mkdir "$HOME" && cd "$HOME"
build_image
ip link set lo up
mount -t cgroup2 none /sys/fs/cgroup
vgcreate --autobackup=n pve /dev/vda
lvcreate --autobackup=n --thin --size=512M pve/data
truncate -s 512M /run/tank
zpool create -m none -o cachefile=none tank /run/tank

covey create lab --node-name one --listen 127.0.0.1 &
await test -e "$COVEY_DATA_DIR/run/ready"
await has_qemu
covey image import counter counter.raw
covey pool create fast --driver lvm-thin --source pve/data
covey pool create tank --driver zfs --source tank

covey instance create lvm --image counter --memory 64M --disk 8M --pool fast --shutdown-timeout 1s
await has_counted lvm 1
covey instance clone lvm zfs --pool tank
await has_counted zfs 2

# roll_back INSTANCE COUNT: the snapshot has the last count, so the next one comes twice.
roll_back() {
    covey volume snapshot "$1-root" good
    covey volume update "$1-root" --size 16M
    covey instance stop "$1"
    covey instance start "$1"
    await has_counted "$1" "$2$(($2 + 1))"
    covey instance stop "$1"
    covey volume rollback "$1-root" good --yes
    covey instance start "$1"
    await has_counted "$1" "$2$(($2 + 1))$(($2 + 1))"
    covey instance delete "$1" --yes
}
roll_back lvm 1
roll_back zfs 2
covey trash empty --forever
await are_pools_empty
