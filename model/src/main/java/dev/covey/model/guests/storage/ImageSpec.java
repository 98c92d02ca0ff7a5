package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An image from which instances are created. Its content is stored on the masters' disks, not in the database.
 *
 * @param digest SHA-256 of the content, hexadecimal
 * @param bytes size of the content
 * @param layout the file format
 * @param complete whether the upload is complete
 * @param snapshotOf the name of the instance whose disk it was made from; absent for other images
 * @param pulled present for an image from a registry
 * @param hasVolumes whether an archive has a VOLUME; absent for other layouts, and for an archive that is not read yet
 */
@OmitsAbsentFields
public record ImageSpec(
        String digest,
        long bytes,
        Layout layout,
        boolean complete,
        Optional<String> snapshotOf,
        Optional<PulledImage> pulled,
        Optional<Boolean> hasVolumes)
        implements ResourceSpec {

    /** Maximum image size: 64 GiB. */
    public static final long MAX_BYTES = 64L << 30;

    /** The label of an image that holds the restored files of a container. */
    public static final String RESTORED_LABEL = "covey-restored";

    /** The supported file formats. */
    public enum Layout {
        /** A tar of the kind that {@code docker save} and {@code podman save} write. */
        ARCHIVE,
        /** The configuration of a pulled image. Its layers are separate files, which images share. */
        LAYERS,
        /** A tar of a root file system. */
        ROOT,
        /** The disk of a virtual machine, in QEMU's format. */
        QCOW2,
        /** The disk of a virtual machine, byte for byte. */
        RAW,
        /** An installation medium for a virtual machine. */
        ISO;

        /** Returns whether instances of such an image are virtual machines. */
        public boolean isMachine() {
            return isDisk() || this == ISO;
        }

        /** Returns whether such an image can fill a volume. */
        public boolean isDisk() {
            return this == QCOW2 || this == RAW;
        }
    }

    public ImageSpec {
        FieldChecks.that(digest.matches("[0-9a-f]{64}"), "digest", "64 hexadecimal digits", digest);
        FieldChecks.range("bytes", bytes, 1, MAX_BYTES);
        FieldChecks.require(
                pulled.isPresent() == (layout == Layout.LAYERS), "layout", "can be layers only for a pulled image.");
    }

    /** Creates an image; as an archive, it has no VOLUME. */
    public ImageSpec(
            String digest,
            long bytes,
            Layout layout,
            boolean complete,
            Optional<String> snapshotOf,
            Optional<PulledImage> pulled) {
        this(
                digest,
                bytes,
                layout,
                complete,
                snapshotOf,
                pulled,
                Optional.of(false).filter(_ -> layout == Layout.ARCHIVE));
    }

    /** Creates an image that is one file. */
    public ImageSpec(String digest, long bytes, Layout layout, boolean complete, Optional<String> snapshotOf) {
        this(digest, bytes, layout, complete, snapshotOf, Optional.empty());
    }

    /** Creates an image that is no snapshot. */
    public ImageSpec(String digest, long bytes, Layout layout, boolean complete) {
        this(digest, bytes, layout, complete, Optional.empty());
    }

    /** Returns a copy marked as completely uploaded. */
    public ImageSpec asUploaded() {
        return new ImageSpec(digest, bytes, layout, true, snapshotOf, pulled, hasVolumes);
    }

    /** Returns a copy of an archive that has been read. */
    public ImageSpec withVolumes(boolean found) {
        return new ImageSpec(digest, bytes, layout, complete, snapshotOf, pulled, Optional.of(found));
    }

    /** Returns a copy with another record of its pull. */
    public ImageSpec with(PulledImage other) {
        return new ImageSpec(digest, bytes, layout, complete, snapshotOf, Optional.of(other));
    }

    /** Returns its layers, lowest first; none unless it was pulled. */
    public List<ImageBlob> layers() {
        return pulled.map(PulledImage::layers).orElse(List.of());
    }

    /** Returns the files that it consists of: its content, and then its layers. */
    public List<ImageBlob> blobs() {
        return Stream.concat(Stream.of(new ImageBlob(digest, bytes)), layers().stream())
                .toList();
    }

    /** Returns what its configuration says. Only a pulled image's health check counts. */
    public PulledImage.ImageDeclarations declares() {
        return pulled.map(PulledImage::declares)
                .orElseGet(() -> new PulledImage.ImageDeclarations(hasVolumes.orElse(false), List.of()));
    }
}
