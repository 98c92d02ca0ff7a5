#!/usr/bin/env bash
# Runs systemd as the first process of a new PID namespace on a host. It gets a control group of its
# own as its root and none of the machine's units, so it touches nothing outside the host.
# usage: systemd.sh GROUP [DIRECTORY_THAT_NODES_NEED…]
set -eu
controllers=(cpu cpuacct cpuset memory devices freezer blkio pids systemd)

mount_groups() {
    mount -t tmpfs cgroup /sys/fs/cgroup
    for each in "${controllers[@]}"; do
        mkdir "/sys/fs/cgroup/$each"
        mount -t cgroup -o "${each/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$each"
    done
}

if [ $$ = 1 ]; then
    umount -R /sys/fs/cgroup
    mount_groups
    mount -o remount,bind,ro /sys
    # Containers with a user namespace need a /proc that nothing covers.
    mkdir -p /.proc && mount -t proc proc /.proc
    mount -o bind,ro /proc/sys /proc/sys
    mount --bind /proc/sys/net /proc/sys/net && mount -o remount,bind,rw /proc/sys/net
    [ ! -e /dev/console ] || mount --bind /dev/null /dev/console
    mount --make-rshared /
    # From version 256 on, systemd must be told to accept this machine's control groups.
    exec env -i container=lab SYSTEMD_PROC_CMDLINE=SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1 \
        /lib/systemd/systemd --log-target=null
fi

# The units that the host has installed outlast a boot. multi-user.target starts the enabled ones.
mkdir -p /var/lib/lab-units
mount --bind /var/lib/lab-units /etc/systemd/system
for units in /lib/systemd/system /lib/systemd/system-generators; do
    mount -t tmpfs units "$units"
done
for target in default sysinit basic multi-user; do
    echo '[Unit]' >"/etc/systemd/system/$target.target"
done
printf '[Unit]\nDefaultDependencies=no\n' >/etc/systemd/system/shutdown.target
printf '[Unit]\nDefaultDependencies=no\nRequires=shutdown.target\nAfter=shutdown.target\n' \
    >/etc/systemd/system/poweroff.target
cp /etc/systemd/system/{poweroff,reboot}.target
printf '[Manager]\nDefaultEnvironment="%s" "%s" "%s"\n' "JAVA_HOME=$JAVA_HOME" \
    "COVEY_JAVA_OPTS=$COVEY_JAVA_OPTS" "COVEY_XRAY=$COVEY_XRAY" >/etc/systemd/system.conf
mkdir -p /etc/systemd/system/service.d
printf '[Service]\nStandardOutput=append:/var/log/units.log\n' \
    >/etc/systemd/system/service.d/log.conf
# Covey's unit has a private /tmp, which would hide a checkout or a cache that lies there.
mkdir -p /run/systemd/system/covey.service.d
for needed in "${@:2}"; do
    [[ ! $needed =~ ^(/var)?/tmp/ ]] || printf '[Service]\nBindPaths=%s\n' "$needed"
done >/run/systemd/system/covey.service.d/checkout.conf

mount_groups
for each in "${controllers[@]}"; do
    group=/sys/fs/cgroup/$each$(sed -n "s/.*[:=]$each://p" /proc/self/cgroup)/$1
    mkdir -p "$group"
    if [ "$each" = cpuset ]; then
        cp "$group"/../cpuset.{cpus,mems} "$group"
    fi
    echo $$ >"$group/cgroup.procs"
done
# systemd also uses the unified hierarchy. It does not set up a group that it finds there already.
mkdir /sys/fs/cgroup/unified
if mount -t cgroup2 cgroup /sys/fs/cgroup/unified; then
    group=/sys/fs/cgroup/unified$(sed -n 's/^0:://p' /proc/self/cgroup)/$1/$(date +%s%N)
    mkdir -p "$group" && echo $$ >"$group/cgroup.procs"
fi
exec unshare --cgroup --pid --fork --mount-proc bash "$0"
