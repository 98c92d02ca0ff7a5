package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;

/**
 * Files that a container gets from a tar archive. If the container has a volume at the same path, the files are the
 * first content of that volume. Otherwise they are mounted read-only.
 *
 * @param path The absolute path in the container.
 * @param image The id of the image that is the tar archive.
 * @param entry The name of the one file in the archive that is mounted; empty to mount all of it as a directory.
 */
public record FileMount(
        String path,
        String image,
        @Setting(byDefault = "\"\"") String entry) {

    /** How many of them a container may have. */
    public static final int MAX_MOUNTS = 64;

    public FileMount {
        FieldChecks.that(VolumeMount.isInContainer(path), "files.path", "an absolute path such as /etc/app", path);
        FieldChecks.id("files.image", image);
        FieldChecks.that(entry.matches("([A-Za-z0-9_][\\w.-]{0,99})?"), "files.entry", "the name of a file", entry);
    }
}
