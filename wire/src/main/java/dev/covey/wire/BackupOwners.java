package dev.covey.wire;

import dev.covey.wire.v1.StoredBackup;
import java.util.Optional;

/**
 * Names whose backup a {@link StoredBackup} is. An instance's backups have its id as their owner. A project's backup
 * also has parts, whose owner is derived from the project's. These names are stored in repositories.
 */
public final class BackupOwners {
    private static final String PREFIX = "covey:";
    private static final String PROJECT = PREFIX + "project:";
    private static final String PART = PREFIX + "part:";

    private BackupOwners() {}

    /** Returns the owner of the backups of the project with this id. */
    public static String ofProject(String project) {
        return PROJECT + project;
    }

    /** Returns the owner of the parts of an owner's backups; empty if they have none. */
    public static Optional<String> ofParts(String owner) {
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

    /** Returns whether a backup cannot be restored without a part. */
    public static boolean needs(StoredBackup backup, StoredBackup part) {
        return part.getId().startsWith(backup.getId() + "-") || part.getId().equals(backup.getNeeds());
    }
}
