# shellcheck shell=bash
# Builds tiny.qcow2 and tiny.iso: Debian's cloud kernel, and BusyBox in an initramfs whose scripts
# are in tiny/. Expects $scripts and the functions of build.

tiny_modules=(virtio_pci virtio_scsi virtio_net virtio_console sd_mod sr_mod isofs button evdev xfs
    efivarfs)

# Parts of the kernel that no test uses and that are slow to set up under emulation: tracing, and
# all that parses the kernel's type information for BPF. TCP then uses Reno.
tiny_skipped_initcalls=(
    init_kprobes init_kprobe_trace init_blk_tracer trace_eval_init tracer_init_tracefs
    ftrace_check_for_weak_functions slab_sysfs_init load_system_certificate_list
    cubictcp_register kfunc_init bpf_{rstat_kfunc,key_sig_kfuncs,prog_test_run,tcp_ca_kfunc}_init
)

tiny_kernel_arguments=(
    console=ttyS0 quiet panic=-1 scsi_mod.scan=sync
    # Each of these saves processor time under emulation.
    mitigations=off cryptomgr.notests nokaslr init_on_alloc=0 audit=0 lsm=capability nowatchdog
    noreplace-smp edd=off "initcall_blacklist=$(IFS=, && echo "${tiny_skipped_initcalls[*]}")"
    # The check fails when a busy host delays the emulated timer.
    no_timer_check
    # Memory slots above 4 GiB make the kernel reserve 64 MiB of bounce buffers; virtio needs none.
    swiotlb=noforce
    # Hot-plugged memory comes online by itself, and as movable while the kernel has enough.
    memhp_default_state=online memory_hotplug.online_policy=auto-movable
)

download_tiny_packages() {
    local kernel
    kernel=$(apt-cache depends linux-image-cloud-amd64 | awk '$1 == "Depends:" { print $2 }') &&
        apt-get -qq -o APT::Sandbox::User=root download "$kernel" busybox-static \
            qemu-guest-agent systemd-boot-efi isolinux syslinux-common
}

unpack_tiny_packages() {
    local package
    download_tiny_packages || { apt-get -qq update && download_tiny_packages; } ||
        die "apt-get could not download the guest's packages."
    mkdir -p packages/usr/{bin,lib} && ln -s usr/bin usr/lib packages
    for package in ./*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C packages
    done
}

# The kernel would verify each module's signature and parse its type information, which is slow
# under emulation. objcopy drops both.
add_modules() {
    local version module target
    version=$(basename packages/lib/modules/*)
    target=initramfs/lib/modules/$version
    mkdir -p "$target" && cp "packages/lib/modules/$version"/modules.* "$target"
    depmod -b packages "$version"
    modprobe -C /dev/null -d "$PWD/packages" -S "$version" -a --show-depends "${tiny_modules[@]}" |
        awk '$1 == "insmod" { print $2 }' | sort -u | while read -r module; do
        [[ $module != *.xz ]] || { unxz "$module" && module=${module%.xz}; }
        objcopy --strip-debug --remove-section=.BTF "$module" "$target/${module##*/}"
    done
    depmod -b initramfs "$version"
    rm "$target"/modules.{*.bin,symbols,order,builtin.modinfo}
}

# The agent's libraries come from this machine, where QEMU's packages have installed them.
add_guest_agent() {
    local libraries
    cp packages/usr/sbin/qemu-ga initramfs/bin
    libraries=$(ldd initramfs/bin/qemu-ga)
    [[ $libraries != *'not found'* ]] || die "Libraries of qemu-ga are missing: $libraries"
    grep -o '/[^ ]*' <<<"$libraries" | xargs cp -L --parents -t initramfs
}

# Uncompressed, because reading is faster than decompressing under emulation.
build_initramfs() {
    local applet
    mkdir -p initramfs/{bin,data,dev,etc/acpi/PWRF,mnt,proc,root,run,seed,sys,tmp,usr,var}
    mkdir -p initramfs/www/cgi-bin
    cp packages/bin/busybox initramfs/bin
    for applet in $(initramfs/bin/busybox --list | grep -vx busybox); do
        ln -s busybox "initramfs/bin/$applet"
    done
    ln -s bin initramfs/sbin && ln -s bin/init initramfs/init
    ln -s ../bin initramfs/usr/bin && ln -s ../bin initramfs/usr/sbin
    ln -s ../run initramfs/var/run
    install "$scripts"/tiny/{boot,dhcp,hotplug}.sh initramfs/etc
    install "$scripts/tiny/shutdown.sh" initramfs/bin/shutdown
    install "$scripts/tiny/run.sh" initramfs/www/cgi-bin/run
    ln -s /bin/shutdown initramfs/etc/acpi/PWRF/00000080
    cp "$scripts/tiny/inittab" initramfs/etc
    echo 'root:x:0:0:root:/root:/bin/sh' >initramfs/etc/passwd
    echo 'root:x:0:' >initramfs/etc/group
    add_modules
    add_guest_agent
    (cd initramfs && find . | sort | cpio -o -H newc -R 0:0 --quiet) >initrd
}

# syslinux_config [KERNEL_ARGUMENT...]
syslinux_config() {
    printf '%s\n' 'DEFAULT tiny' 'LABEL tiny' 'LINUX /vmlinuz' 'INITRD /initrd' \
        "APPEND ${tiny_kernel_arguments[*]} $*"
}

# One FAT partition serves both firmwares: SYSLINUX for the BIOS and systemd-boot for UEFI.
build_boot_partition() {
    mkdir -p boot/{EFI/BOOT,loader/entries}
    cp vmlinuz initrd boot
    cp packages/usr/lib/systemd/boot/efi/systemd-bootx64.efi boot/EFI/BOOT/BOOTX64.EFI
    printf '%s\n' 'linux /vmlinuz' 'initrd /initrd' \
        "options ${tiny_kernel_arguments[*]} booted_from=disk" >boot/loader/entries/tiny.conf
    syslinux_config booted_from=disk >boot/syslinux.cfg
    mkfs.vfat -C -F 16 -s 16 -h 2048 -n TINY boot.fat $((43 * 1024)) >/dev/null
    mcopy -s -i boot.fat boot/* ::
    syslinux --install boot.fat
}

build_tiny_disk() {
    build_boot_partition
    mkfs.ext4 -q -L data -m 0 -N 1024 -O ^resize_inode -E lazy_itable_init=0 data.ext4 20M \
        >/dev/null
    truncate -s 64M disk.raw
    printf '%s\n' '1MiB,43MiB,ef,*' '44MiB,20MiB,83' | sfdisk -q --no-tell-kernel disk.raw
    put_at 0 packages/usr/lib/syslinux/mbr/mbr.bin disk.raw
    put_at 1 boot.fat disk.raw
    put_at 44 data.ext4 disk.raw
    qemu-img convert -f raw -O qcow2 disk.raw out/tiny.qcow2
}

build_tiny_iso() {
    mkdir iso
    cp vmlinuz initrd packages/usr/lib/{ISOLINUX/isolinux.bin,syslinux/modules/bios/ldlinux.c32} iso
    syslinux_config booted_from=cd >iso/isolinux.cfg
    genisoimage -quiet -r -V TINY -b isolinux.bin -c boot.cat -no-emul-boot -boot-load-size 4 \
        -boot-info-table -o out/tiny.iso iso
}

build_tiny() {
    need_packages binutils cpio dosfstools e2fsprogs fdisk genisoimage kmod mtools qemu-system-x86 \
        qemu-utils syslinux xz-utils
    unpack_tiny_packages
    cp packages/boot/vmlinuz-* vmlinuz
    build_initramfs
    build_tiny_disk
    build_tiny_iso
}
