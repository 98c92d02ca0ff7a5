package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.nodes.AllowedFolders;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A folder of a worker that a container mounts. An administrator must have allowed it on that worker.
 *
 * @param source its absolute path on the worker
 * @param path the mount point in the container
 */
public record HostFolder(String source, String path, boolean readOnly) {
    private static final String FIELD = "hostFolders";
    private static final int MAX_FOLDERS = 32;

    /** Reads the form {@code SOURCE:PATH[:ro]}, or refuses it. */
    public static HostFolder parse(String text) {
        String[] parts = text.split(":", -1);
        FieldChecks.that(
                (parts.length == 2 || (parts.length == 3 && parts[2].equals("ro")))
                        && AllowedFolders.isPlain(parts[0])
                        && VolumeMount.isInContainer(parts[1]),
                FIELD,
                "mounts such as /mnt/media:/media or /mnt/media:/media:ro",
                text);
        return new HostFolder(parts[0], parts[1], parts.length == 3);
    }

    /** Returns a container's mounts as they are stored, or refuses them. */
    public static List<String> checkedMounts(List<String> mounts) {
        FieldChecks.maxCount(FIELD, mounts.size(), MAX_FOLDERS);
        FieldChecks.asOne(() -> FieldChecks.require(
                mounts.stream().map(mount -> parse(mount).path()).distinct().count() == mounts.size(),
                FIELD,
                "cannot have a path twice."));
        return List.copyOf(mounts);
    }

    /**
     * Returns the one of a worker's folders that has a path. It is the outermost, because a container can replace any
     * other with a symlink.
     */
    public static Optional<String> enclosing(Collection<String> allowed, String source) {
        return allowed.stream()
                .filter(folder -> VolumeMount.isWithin(source, folder))
                .min(Comparator.comparingInt(String::length));
    }

    /** Returns the form that {@link #parse} reads. */
    public String text() {
        return source + ":" + path + (readOnly ? ":ro" : "");
    }
}
