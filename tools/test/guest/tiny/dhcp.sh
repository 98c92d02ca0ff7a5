#!/bin/sh
# Applies a lease. udhcpc passes the event as the argument and the lease in the environment.

# add_routes NETWORK GATEWAY...: classless static routes (RFC 3442).
add_routes() {
    while [ $# -ge 2 ]; do
        ip route replace "$1" via "$2" dev "$interface"
        shift 2
    done
}

interface=${interface:?}
case $1 in bound | renew) ;; *) exit 0 ;; esac
address=${ip:?}/${mask:-32}
[ ! -e /run/leased ] || read -r previous </run/leased
if [ "$address" != "${previous:-}" ]; then
    [ -z "${previous:-}" ] || ip addr del "$previous" dev "$interface"
    ip addr add "$address" dev "$interface"
fi
[ -z "${mtu:-}" ] || ip link set "$interface" mtu "$mtu"
# With onlink, the router may be outside the subnet.
[ -z "${router:-}" ] || ip route replace default via "${router%% *}" dev "$interface" onlink
# shellcheck disable=SC2086
add_routes ${staticroutes:-}
{
    [ -z "${search:-${domain:-}}" ] || echo "search ${search:-$domain}"
    for server in ${dns:-}; do echo "nameserver $server"; done
} >/etc/resolv.conf
echo "$address" >/run/leased
