# shellcheck shell=bash
# Builds two systems from Debian 13, whose packages all keep their default settings. Expects the
# functions of build.
#
#   debian13.ext4      the files of a test host that is made of namespaces
#   debian13-vm.qcow2  a bare server, with debian13-vm.kernel and debian13-vm.initrd to boot it
#
# Tests reach no package registry, so apt's only source in both is the directory /srv/archive.

# What a server has before anybody prepares it for Covey.
debian13_bare=systemd-sysv,udev,dbus,libpam-systemd,apparmor,openssh-server,nftables,iproute2
debian13_bare+=,kmod,procps,curl,netbase,e2fsprogs

# What Covey installs for a worker.
debian13_archive=(podman netavark iptables uidmap wireguard-tools wireguard-go xfsprogs
    dnsmasq-base conntrack haproxy keepalived fuse3 nftables catatonit)

# What tests use besides, and the programs that Covey has to share a server with. crun refuses the
# mixed control groups that a test host may inherit from its machine.
debian13_tools=(runc busybox-static docker-registry openssl socat iputils-ping nginx
    ufw firewalld docker.io docker-cli)

# bootstrap_debian13 PACKAGES HOOK: in a mount namespace, so that an interrupted build leaves no
# mount behind. The hook runs in the new system.
bootstrap_debian13() {
    local download="apt-get install -qq --download-only --reinstall --no-install-recommends"
    download+=" -o Dir::Cache::archives=/srv/archive ${debian13_archive[*]}"
    need_packages apt-utils e2fsprogs mmdebstrap qemu-utils
    nice -n 15 unshare --mount mmdebstrap --quiet --mode=root --variant=apt --include="$1" \
        --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*' \
        --chrooted-customize-hook="mkdir -p /srv/archive/partial && $download && $2" trixie system
    (cd system/srv/archive && apt-ftparchive packages . >Packages)
    rm -f system/etc/apt/sources.list.d/* system/etc/ssh/ssh_host_*
    echo 'deb [trusted=yes] file:/srv/archive ./' >system/etc/apt/sources.list
    : >system/etc/machine-id
}

build_debian13() {
    local directory
    bootstrap_debian13 "$debian13_bare" "apt-get install -qq --no-install-recommends \
        ${debian13_archive[*]} ${debian13_tools[*]} >/dev/null"
    # A host lays these files over those of its machine. It must see the checkout there, and none
    # of the machine's own programs.
    need_packages attr
    for directory in etc usr var; do
        setfattr -n trusted.overlay.opaque -v y "system/$directory"
    done
    nice -n 15 mkfs.ext4 -q -O ^has_journal -d system out/debian13.ext4 2G >/dev/null
}

build_debian13-vm() {
    bootstrap_debian13 "$debian13_bare,systemd-resolved,linux-image-cloud-amd64" \
        "systemctl enable --quiet systemd-networkd"
    cp -L system/vmlinuz out/debian13-vm.kernel
    cp -L system/initrd.img out/debian13-vm.initrd
    echo '/dev/vda / ext4 defaults 0 1' >system/etc/fstab
    nice -n 15 mkfs.ext4 -q -d system disk.raw 8G >/dev/null
    nice -n 15 qemu-img convert -f raw -O qcow2 disk.raw out/debian13-vm.qcow2
}
