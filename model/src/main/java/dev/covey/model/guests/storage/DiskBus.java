package dev.covey.model.guests.storage;

/** How a virtual machine sees a disk. */
public enum DiskBus {
    /** The controller virtio-scsi. */
    SCSI,
    /** A virtio-blk device of its own, such as /dev/vda. */
    VIRTIO,
    /** An AHCI controller, for which every system has a driver. Disks come and go only at a restart. */
    SATA;

    /** Returns how many disks a machine can have on it. */
    public int maxDisks() {
        return switch (this) {
            case SCSI -> 16;
            case VIRTIO -> 8;
            case SATA -> 6;
        };
    }
}
