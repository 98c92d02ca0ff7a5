package dev.covey.master.cluster.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Storage for backups: a directory or an S3 bucket. Blocks; safe from any thread. */
public interface BackupTarget {

    /** A stored file. */
    record Stored(String name, long bytes) {}

    /** Lists the top-level files in any order, up to a limit of 10,000 or more. */
    List<Stored> list() throws IOException, InterruptedException;

    /** Throws if files would not stay there, as in a directory whose disk is not mounted. */
    default void requireUsable() throws IOException {}

    /** Stores a file atomically under a name. */
    void put(String name, Path file) throws IOException, InterruptedException;

    /** Downloads a stored file into an existing local file. */
    void get(String name, Path into) throws IOException, InterruptedException;

    /** Deletes a file. */
    void delete(String name) throws IOException, InterruptedException;
}
