#!/bin/sh
# Starts the tiny guest. Every process costs time under emulation, so built-ins do what they can.

mount_data() {
    # By address, not by label: another disk may be a copy of this one.
    for partition in /sys/bus/scsi/devices/*:0:0:0/block/sd*/sd*2; do
        mount -t ext4 -o noatime "/dev/${partition##*/}" /data
    done
}

# Copies the NoCloud seed to /seed and releases the drive, so that the host can eject it.
read_seed() {
    for drive in /dev/sr*; do
        mount -t iso9660 -o ro "$drive" /mnt 2>/dev/null || continue
        [ ! -e /mnt/meta-data ] || cp /mnt/* /seed
        umount /mnt
    done
}

# Reads YAML and JSON.
set_hostname() {
    name=$(sed -n "s/.*local-hostname\"\? *: *[\"']\?\([A-Za-z0-9._-]*\).*/\1/p" /seed/meta-data)
    name=${name:-tiny}
    echo "$name" >/proc/sys/kernel/hostname
    echo "$name" >/www/index.html
    echo "127.0.0.1 localhost $name" >/etc/hosts
}

# Without a lease after 5 seconds, the boot goes on and udhcpc keeps asking in the background.
start_network() {
    ip link set lo up
    ip link set eth0 up && udhcpc -i eth0 -s /etc/dhcp.sh -b -t 5 -T 1 -A 1 >/tmp/udhcpc.log 2>&1
}

# There is no udev to give the port its name.
start_agent() {
    for port in /sys/class/virtio-ports/*; do
        read -r label <"$port/name" && [ "$label" = org.qemu.guest_agent.0 ] &&
            qemu-ga --daemonize --path "/dev/${port##*/}" --statedir /run
    done
}

run_user_data() {
    read -r first </seed/user-data
    case $first in '#!'*) ;; *) return ;; esac
    chmod +x /seed/user-data
    # The script must see the network, however late the lease comes.
    while [ -e /sys/class/net/eth0 ] && [ ! -e /run/leased ]; do sleep 1; done
    exec setsid /seed/user-data >/tmp/user-data.log 2>&1
}

mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs devtmpfs /dev
# The order matters: loading sd_mod and sr_mod waits for the devices that the scan has found.
modprobe -a virtio_pci virtio_console virtio_net virtio_scsi sd_mod sr_mod isofs button evdev
setsid uevent /etc/hotplug.sh &
setsid acpid -f -l /dev/null &
ACTION=add SUBSYSTEM=cpu /etc/hotplug.sh
# The kernel passes the arguments that it does not know as environment variables.
[ "${booted_from:-}" != disk ] || mount_data
touch /seed/meta-data /seed/user-data
read_seed
set_hostname
start_agent 2>/dev/null
setsid nc -ll -p 7 -e cat &
httpd -p 80 -h /www
start_network
run_user_data &
printf '\033[2J\033[HCovey test guest %s\nGUEST READY\n' "$name" >/dev/tty1
echo 'GUEST READY'
