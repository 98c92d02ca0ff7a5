# shellcheck shell=bash
# Builds debian.qcow2: a minimal Debian 12 that cloud-init configures, as Debian's own cloud images
# are. Boots with a BIOS and with UEFI. Expects the functions of build.

debian_packages=linux-image-cloud-amd64,systemd-sysv,udev,dbus,cloud-init,cloud-guest-utils
debian_packages+=,openssh-server,qemu-guest-agent,sudo,ifupdown,isc-dhcp-client,iproute2,netbase
debian_packages+=,e2fsprogs,fdisk,zstd,grub-pc-bin,grub-efi-amd64-bin

# In a mount namespace, so that an interrupted build leaves no mount behind.
bootstrap_debian() {
    nice -n 15 unshare --mount mmdebstrap --quiet --mode=root --variant=apt \
        --include="$debian_packages" --dpkgopt=force-unsafe-io \
        --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*' bookworm system
}

configure_debian() {
    echo 'LABEL=root / ext4 defaults 0 1' >system/etc/fstab
    # The image has no locales, and cloud-init would fail to generate one.
    printf '%s\n' 'datasource_list: [NoCloud, None]' 'locale: false' 'manage_etc_hosts: true' \
        >system/etc/cloud/cloud.cfg.d/90-image.cfg
    echo debian >system/etc/hostname
    echo '127.0.0.1 localhost' >system/etc/hosts
    # Each machine gets its own identity and resolver.
    rm -f system/etc/ssh/ssh_host_* system/var/lib/dbus/machine-id
    truncate -s 0 system/etc/{machine-id,resolv.conf}
    printf '%s\n' 'SUBSYSTEM=="cpu", ACTION=="add", ATTR{online}=="0", ATTR{online}="1"' \
        >system/etc/udev/rules.d/80-hotplug-cpu.rules
}

# grub_image PLATFORM FILE MODULE...: a GRUB that holds all it needs to read the root partition.
grub_image() {
    chroot system grub-mkimage -O "$1" -p '(hd0,msdos2)/boot/grub' -c /boot/grub/early.cfg \
        part_msdos ext2 search linux normal "${@:3}" >"$2"
}

install_grub() {
    local arguments='root=LABEL=root ro console=tty0 console=ttyS0 quiet net.ifnames=0'
    arguments+=' mitigations=off cryptomgr.notests no_timer_check memhp_default_state=online'
    mkdir -p system/boot/grub efi/EFI/BOOT
    # shellcheck disable=SC2016
    printf '%s\n' 'search.fs_label root root' 'set prefix=($root)/boot/grub' \
        >system/boot/grub/early.cfg
    printf '%s\n' "linux /vmlinuz $arguments" 'initrd /initrd.img' boot >system/boot/grub/grub.cfg
    grub_image i386-pc core.img biosdisk
    grub_image x86_64-efi efi/EFI/BOOT/BOOTX64.EFI efi_gop
    dd if=system/usr/lib/grub/i386-pc/boot.img of=disk.raw bs=440 count=1 conv=notrunc status=none
    dd if=core.img of=disk.raw bs=512 seek=1 conv=notrunc status=none
    mkfs.vfat -C -n EFI efi.fat $((15 * 1024)) >/dev/null
    mcopy -s -i efi.fat efi/EFI ::
    put_at 1 efi.fat disk.raw
}

build_debian() {
    need_packages dosfstools e2fsprogs fdisk mmdebstrap mtools qemu-utils
    bootstrap_debian
    configure_debian
    # The root partition is the last one, so that cloud-init can grow it with the disk.
    truncate -s 1G disk.raw
    printf '%s\n' '1MiB,15MiB,ef' '16MiB,,83,*' | sfdisk -q --no-tell-kernel disk.raw
    install_grub
    nice -n 15 mkfs.ext4 -q -L root -d system -E offset=$((16 << 20)),nodiscard disk.raw 1008M
    nice -n 15 qemu-img convert -f raw -O qcow2 disk.raw out/debian.qcow2
}
