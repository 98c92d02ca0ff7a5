package dev.covey.wire;

import dev.covey.wire.v1.StoredBackup;
import java.util.List;
import java.util.Optional;

/**
 * Names whose backup a {@link StoredBackup} is. An instance's backups have its id as their owner. A project's backup
 * also has parts, whose owner is derived from the project's. So has the list of the cluster's images. These names are
 * stored in repositories.
 */
public final class BackupOwners {
    private static final String PREFIX = "covey:";
    private static final String PROJECT = PREFIX + "project:";
    private static final String PART = PREFIX + "part:";

    private static final String VOLUME = PREFIX + "volume:";

    /** The owner of the lists of images. Each image is a part. */
    public static final String IMAGES = PREFIX + "images";

    private BackupOwners() {}

    /** Returns the owner of the backups of the volume with this id, which is in no instance and no project. */
    public static String ofVolume(String volume) {
        return VOLUME + volume;
    }

    public static boolean isOfVolume(StoredBackup backup) {
        return backup.getInstance().startsWith(VOLUME);
    }

    /** Returns the owner of the backups of the project with this id. */
    public static String ofProject(String project) {
        return PROJECT + project;
    }

    /** Returns the owner of the parts of an owner's backups; empty if they have none. */
    public static Optional<String> ofParts(String owner) {
        if (owner.equals(IMAGES)) {
            return Optional.of(PART + "images");
        }
        return owner.startsWith(PROJECT) ? Optional.of(PART + owner.substring(PROJECT.length())) : Optional.empty();
    }

    public static boolean isOfInstance(StoredBackup backup) {
        return !backup.getInstance().startsWith(PREFIX);
    }

    public static boolean isOfProject(StoredBackup backup) {
        return backup.getInstance().startsWith(PROJECT);
    }

    /** Returns the id of a backup's own part. */
    public static String partId(String backup, int number) {
        return backup + "-" + number;
    }

    /** Returns the id of the backup that has an own part with this id, or else the same id. */
    public static String listedId(String id) {
        return id.replaceFirst("-[0-9]+$", "");
    }

    /** Returns whether a backup cannot be restored without a part. */
    public static boolean needs(StoredBackup backup, StoredBackup part) {
        return part.getId().startsWith(backup.getId() + "-")
                || List.of(backup.getNeeds().split("\\+")).contains(part.getId());
    }
}
