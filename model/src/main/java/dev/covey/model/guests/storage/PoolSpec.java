package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import java.util.List;

/**
 * A storage pool in which workers keep volumes. Every worker also has a default pool, a directory in its data
 * directory, which is no resource.
 *
 * @param source an absolute path, {@code VG/THINPOOL} for LVM, or a ZFS dataset
 * @param nodes ids of the workers that were able to use it
 */
public record PoolSpec(Driver driver, String source, List<String> nodes) implements ResourceSpec {

    /** How a pool stores volumes. */
    public enum Driver {
        DIRECTORY,
        BTRFS,
        LVM_THIN,
        ZFS,
        /** A directory that all its workers mount from one server, such as NFS or CephFS. */
        SHARED
    }

    private static final String WORD = "[A-Za-z0-9_][A-Za-z0-9_.+-]*";

    public PoolSpec {
        FieldChecks.text("source", source, 1, 200);
        switch (driver) {
            case DIRECTORY, BTRFS, SHARED ->
                FieldChecks.that(
                        source.matches("(/" + WORD + ")+"), "source", "an absolute path such as /srv/volumes", source);
            case LVM_THIN ->
                FieldChecks.that(
                        source.matches(WORD + "/" + WORD),
                        "source",
                        "a volume group and a thin pool, such as pve/data",
                        source);
            case ZFS ->
                FieldChecks.that(
                        source.matches(WORD + "(/" + WORD + ")*"), "source", "a dataset such as tank/covey", source);
        }
        nodes = nodes.stream().distinct().sorted().toList();
    }

    /** Returns whether all its workers see the same volumes. */
    public boolean isShared() {
        return driver == Driver.SHARED;
    }
}
