package dev.covey.master.cluster.upgrade;

import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.runtime.blob.BlobStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Finds and downloads signed releases of Covey. Thread-safe; blocks; fails with a {@code ProblemException}. */
public interface ReleaseRepository {

    /** The source that stands for the Debian package on this machine, which root has installed and needs no key. */
    String PACKAGE = "package";
    /**
     * A release whose signature has been verified.
     *
     * @param packages by Debian architecture name
     */
    record Release(ReleaseVersion version, Map<String, Artifact> packages) {}

    /**
     * One package of a release.
     *
     * @param location a {@code file}, {@code http} or {@code https} URL
     * @param digest its signed SHA-256, in hexadecimal
     */
    record Artifact(String location, String digest) {}

    /**
     * Returns the given version, or else the newest one, of a source.
     *
     * @param source {@link #PACKAGE}, a directory, a URL, or {@code deb URL SUITE COMPONENT}
     */
    Release find(String source, Optional<ReleaseVersion> version);

    /** Returns the version that the source {@link #PACKAGE} offers, if it offers one. */
    default Optional<ReleaseVersion> packagedVersion() {
        return Optional.empty();
    }

    /** Downloads a package into {@link #downloads}, unless it is there, and verifies its digest. */
    Path download(Artifact artifact);

    /** Returns the downloaded packages. */
    BlobStore downloads();
}
