package dev.covey.node.program;

import java.nio.file.Path;
import java.util.Optional;

/** Finds the directory that Covey is installed in. */
public final class InstallDirectory {

    private InstallDirectory() {}

    /** The folder with {@code bin}, {@code lib} and {@code share}. */
    public static Path find() {
        return Optional.ofNullable(System.getProperty("covey.home"))
                .map(Path::of)
                .orElseGet(() -> Path.of("").toAbsolutePath());
    }

    /** Returns the etcd executable; tests without a launcher set the property {@code covey.etcd}. */
    public static Path etcd() {
        return find().resolve(System.getProperty("covey.etcd", "bin/covey-etcd"));
    }

    /** Returns the folder of the documentation's site, which a build may have left out. */
    public static Path documentation() {
        return find().resolve("share/docs");
    }

    /** Returns the program that mounts the configuration files. */
    public static Path fileSystem() {
        return find().resolve("bin/covey-fs");
    }
}
