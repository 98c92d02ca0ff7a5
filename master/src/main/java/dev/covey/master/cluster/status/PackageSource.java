package dev.covey.master.cluster.status;

import dev.covey.master.cluster.upgrade.ReleaseRepository;
import java.nio.file.Path;

/** Provides Covey's installation package to new servers. Thread-safe; the first call may be slow. */
public interface PackageSource {

    /**
     * An installation archive.
     *
     * @param sha256 of the file, hex
     */
    record Archive(Path file, String sha256) {}

    /**
     * Returns the package for an architecture.
     *
     * @param architecture its Debian name
     * @throws dev.covey.model.ProblemException if it cannot be built here
     */
    Archive archive(String architecture);

    /**
     * The script that installs it.
     *
     * @param folderUrl where the machine will find the packages
     */
    String installScript(String folderUrl);

    /** Returns access to the packages of other versions, for upgrades. */
    ReleaseRepository releases();
}
