#!/bin/sh
# Unpacks a verified tarball or Debian package beside the running installation.
# usage: unpack.sh PACKAGE FOLDER VERSION RUNNING
set -eu
package=$1 home=$2 version=$3 running=$4
[ ! -e "$home/.complete" ] || exit 0
umask 022
work=${home%/*}/.covey-unpack
trap 'rm -rf "$work"' EXIT
rm -rf "$work" "$home"
mkdir "$work"
if head -c 7 "$package" | grep -qaF '!<arch>'; then
    dpkg-deb --extract "$package" "$work"
    tree=$work/usr/lib/covey
else
    tar -C "$work" --no-same-owner -xzf "$package"
    tree=$work/covey
fi
found=$("$tree/bin/covey" --version)
[ "$found" = "covey $version" ] || { echo "the package is $found, not covey $version" && exit 1; }
mv "$tree" "$home"
# Class caches shorten the restart. An installation without them stays without.
[ ! -e "$running/cache/server.aot" ] ||
    timeout 5m nice "$home/bin/covey-warm" >/dev/null 2>&1 || true
sync -f "$home"
# The marker lists the links that 'covey uninstall' removes.
cp "$running/.complete" "$home/.complete" 2>/dev/null || touch "$home/.complete"
sync "$home/.complete" "$home"
