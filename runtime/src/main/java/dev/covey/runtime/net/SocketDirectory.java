package dev.covey.runtime.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/**
 * Provides addresses for the Unix sockets in a private directory, however long the directory's path is. A socket
 * address has at most 107 bytes (unix(7)), so the address refers to the directory through an open file descriptor.
 * Thread-safe.
 */
public final class SocketDirectory implements AutoCloseable {

    private final FileChannel handle;
    private final Path alias;

    /** Creates the directory if necessary, and opens it. */
    public SocketDirectory(Path directory) {

        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            handle = FileChannel.open(directory);
            alias = descriptors.filter(fd -> isSame(fd, directory)).findFirst().orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a symlink leads to a file; false if either is missing. */
    public static boolean isSame(Path link, Path directory) {
        try {
            return Files.isSameFile(link, directory);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the address of a socket; it is valid in this process until {@link #close}. */
    public UnixDomainSocketAddress address(String name) {
        return UnixDomainSocketAddress.of(alias.resolve(name));
    }

    @Override
    public void close() {
        try {
            handle.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
