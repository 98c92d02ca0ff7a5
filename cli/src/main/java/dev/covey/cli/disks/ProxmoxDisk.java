package dev.covey.cli.disks;

import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.units.ByteSizes;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A disk of a Proxmox machine that an import copies.
 *
 * @param key its setting, such as {@code scsi0}
 * @param volume Proxmox's id of it, such as {@code local-lvm:vm-100-disk-0}
 * @param serial by which its guest knows it
 * @param bytes its size in the configuration; 0 if that is absent or not exact
 */
public record ProxmoxDisk(String key, String volume, String format, DiskBus bus, String serial, long bytes) {

    private static final Pattern SIZE = Pattern.compile("\\d{1,6}[KMG]|\\d{1,5}T");

    private static final Pattern FORMAT = Pattern.compile("\\.(qcow2|vmdk)$");

    /** Takes the format from the configuration, because the guest of a raw disk can make it look like any other. */
    static ProxmoxDisk of(String key, Map<String, String> properties) {
        String volume = volume(properties);
        Matcher ending = FORMAT.matcher(volume);
        int number = Integer.parseInt(key.replaceAll("\\D", ""));
        DiskBus bus = key.startsWith("scsi") ? DiskBus.SCSI : key.startsWith("virtio") ? DiskBus.VIRTIO : DiskBus.SATA;
        // These are what QEMU gives a disk without a serial number, so that the links in /dev/disk/by-id stay.
        String usual = key.startsWith("sata")
                ? "QM%05d".formatted(2 * number + 5)
                : key.startsWith("ide") ? "QM%05d".formatted(number + 1) : "drive-" + key;
        // The size of the disk with the UEFI variables depends on its storage.
        Matcher size = SIZE.matcher(key.startsWith("efidisk") ? "" : properties.getOrDefault("size", ""));
        return new ProxmoxDisk(
                key,
                volume,
                properties.getOrDefault("format", ending.find() ? ending.group(1) : "raw"),
                bus,
                properties.getOrDefault("serial", usual),
                size.matches() ? ByteSizes.parse(size.group(), ByteSizes.Measure.FOREIGN) : 0);
    }

    static String volume(Map<String, String> properties) {
        return properties.getOrDefault("file", properties.getOrDefault("volume", "none"));
    }

    /** Returns the name of its file or logical volume, without any directory. */
    String fileName() {
        return volume.replaceFirst("^.*[:/]", "");
    }
}
