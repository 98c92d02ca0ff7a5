package dev.covey.model.guests.storage;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import java.util.Optional;

/**
 * A volume that is attached to an instance.
 *
 * @param volume its id
 * @param path the mount point in a container; for a virtual machine {@link #ROOT} or empty
 * @param serial by which a virtual machine knows the disk, if that is not the volume's name
 * @param readOnly whether a container can only read it
 * @param bus of a virtual machine's disk, if that is not the machine's usual one
 * @param automatic whether Covey keeps it at a {@code VOLUME} of the image, although no setting names it
 */
@OmitsAbsentFields
public record VolumeMount(
        String volume,
        String path,
        String serial,
        @Setting(byDefault = "false") boolean readOnly,
        Optional<DiskBus> bus,
        @SinceLevel(3) @Setting(byDefault = "false") boolean automatic) {

    /** The path of a virtual machine's root disk. */
    public static final String ROOT = "/";

    public VolumeMount {
        FieldChecks.id("volume", volume);
        FieldChecks.text("serial", serial, 0, DisplayNames.MAX_LENGTH);
        FieldChecks.that(isPlain(path), "path", "an absolute path such as /var/lib/data", path);
    }

    /** Returns whether a mount can have this path. */
    public static boolean isPlain(String path) {
        return path.length() <= 255
                && path.matches("/?|(/[A-Za-z0-9_.@+-]+)+")
                && !(path + "/").matches(".*/\\.\\.?/.*");
    }

    /** Returns whether files or memory can be mounted at this path of a container. */
    public static boolean isInContainer(String path) {
        return path.length() > 1 && isPlain(path) && !(path + "/").matches("/(proc|sys)/.*|/dev/");
    }

    /** Creates a mount that a user has asked for. */
    public VolumeMount(String volume, String path, String serial, boolean readOnly, Optional<DiskBus> bus) {
        this(volume, path, serial, readOnly, bus, false);
    }

    /** Returns the mount of a volume that Covey keeps at a {@code VOLUME}. */
    public static VolumeMount automatic(String volume, String path) {
        return new VolumeMount(volume, path, "", false, Optional.empty(), true);
    }

    /** Returns whether a path is this directory, or is below it. */
    public static boolean isWithin(String path, String directory) {
        return (path + "/").startsWith(directory + "/");
    }

    /** Creates a mount whose disk is known by the volume's name. */
    public VolumeMount(String volume, String path) {
        this(volume, path, "", false, Optional.empty());
    }

    /** Returns by which serial number a virtual machine knows the disk, for example in its fstab. */
    public String serialOr(String volumeName) {
        if (!serial.isEmpty()) {
            return serial;
        }
        return isRoot() ? "root" : volumeName;
    }

    /** Returns whether this is the disk that a virtual machine boots from. */
    public boolean isRoot() {
        return path.equals(ROOT);
    }
}
