package dev.covey.agent.guests.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy of a guest's disk, for programs that parse it without privileges or a network. The user {@code nobody} cannot
 * enter the data directory, so the disk appears in a private /tmp. Thread-safe.
 *
 * @param file where the agent finds the disk
 */
public record ConfinedDisk(Path file) {

    private static final boolean ROOT = System.getProperty("user.name", "").equals("root");
    private static final String CONFINE =
            "mount --bind \"$0\" /tmp && exec setpriv --no-new-privs --reuid=65534 --regid=65534"
                    + " --clear-groups \"$@\"";

    /** Prepares a place for the disk below a private directory. The caller creates the file and opens it to all. */
    public static ConfinedDisk in(Path directory) throws IOException {
        Path visible = Files.createDirectory(directory.resolve("visible"));
        Files.setPosixFilePermissions(visible, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new ConfinedDisk(visible.resolve("disk"));
    }

    /** Returns where a confined program finds the disk. */
    public String path() {
        return ROOT ? "/tmp/disk" : file.toString();
    }

    /** Returns the command line that runs a program confined. */
    public List<String> command(List<String> program) {
        Stream<String> launcher = ROOT
                ? Stream.of(
                        "unshare",
                        "--mount",
                        "--net",
                        "sh",
                        "-c",
                        CONFINE,
                        file.resolveSibling(".").toString())
                : Stream.of("setpriv", "--no-new-privs");
        return Stream.concat(launcher, program.stream()).toList();
    }
}
