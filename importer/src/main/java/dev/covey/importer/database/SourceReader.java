package dev.covey.importer.database;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Reads the databases in a panel's file. */
@FunctionalInterface
public interface SourceReader {

    /**
     * Returns the databases; only a dump can hold several.
     *
     * @param wanted the tables whose rows are kept
     * @throws ProblemException if the file is unreadable, damaged or of another format
     */
    List<SourceDatabase> read(Path file, Set<String> wanted);
}
