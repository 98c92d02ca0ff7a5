#!/bin/sh
# Brings new processors and network interfaces up. The kernel handles memory and disks by itself.
case ${ACTION:-}/${SUBSYSTEM:-} in
    add/cpu)
        for online in /sys/devices/system/cpu/cpu*/online; do
            [ ! -e "$online" ] || echo 1 >"$online"
        done
        ;;
    add/net) ip link set "${INTERFACE:?}" up ;;
esac
