package dev.covey.model;

/**
 * A volume that is attached to an instance.
 *
 * @param volume its id
 * @param path the mount point in a container; for a virtual machine {@link #ROOT} or empty
 */
public record VolumeMount(String volume, String path) {

    /** The path of a virtual machine's root disk. */
    public static final String ROOT = "/";

    public VolumeMount {
        FieldChecks.id("volume", volume);
        boolean plain =
                path.length() <= 255
                        && path.matches("/?|(/[A-Za-z0-9_.@+-]+)+")
                        && !(path + "/").matches(".*/\\.\\.?/.*");
        FieldChecks.that(plain, "path", "an absolute path such as /var/lib/data", path);
    }

    /** Returns whether this is the disk that a virtual machine boots from. */
    public boolean isRoot() {
        return path.equals(ROOT);
    }
}
