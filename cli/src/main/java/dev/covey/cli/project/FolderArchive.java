package dev.covey.cli.project;

import dev.covey.compose.ComposeSource;
import dev.covey.model.Sha256Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Packs a file or a directory into a tar archive. The same files give the same bytes, so that an unchanged folder makes
 * no new version. Symlinks are stored and never followed.
 */
final class FolderArchive {

    private static final int PERMISSION_BITS = 01777;

    private final TarArchiveOutputStream tar;
    private final ComposeSource.ArchiveUse use;
    private final Predicate<Path> keepsOwner;

    private FolderArchive(TarArchiveOutputStream tar, ComposeSource.ArchiveUse use, Predicate<Path> keepsOwner) {
        this.keepsOwner = keepsOwner;
        this.tar = tar;
        this.use = use;
    }

    /**
     * Writes the archive of a real path to a file, and returns the archive's SHA-256 in hexadecimal.
     *
     * @param keepsOwner the regular files of a mount that are not for every user of the container
     */
    static String write(Path source, ComposeSource.ArchiveUse use, Predicate<Path> keepsOwner, Path file)
            throws IOException {
        MessageDigest digest = Sha256Digests.newDigest();
        try (var tar = new TarArchiveOutputStream(
                new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(file)), digest), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            new FolderArchive(tar, use, keepsOwner)
                    .add(source, Files.isDirectory(source) ? "." : "./" + ComposeSource.ENTRY);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Sockets, pipes and devices are left out. */
    private void add(Path path, String name) throws IOException {
        if (Files.isSymbolicLink(path)) {
            TarArchiveEntry link = header(path, name, TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(path).toString());
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
        } else if (Files.isDirectory(path)) {
            tar.putArchiveEntry(header(path, name + "/", TarConstants.LF_DIR));
            tar.closeArchiveEntry();
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.sorted().toList()) {
                    add(child, name + "/" + child.getFileName());
                }
            }
        } else if (Files.isRegularFile(path)) {
            TarArchiveEntry entry = header(path, name, TarConstants.LF_NORMAL);
            entry.setSize(Files.size(path));
            tar.putArchiveEntry(entry);
            Files.copy(path, tar);
            tar.closeArchiveEntry();
        }
    }

    private TarArchiveEntry header(Path path, String name, byte type) throws IOException {
        Map<String, Object> attributes = Files.readAttributes(path, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
        int mode = (int) attributes.getOrDefault("mode", 0);
        TarArchiveEntry entry = new TarArchiveEntry(name, type);
        entry.setUserName("");
        switch (use) {
            case SEED -> {
                entry.setMode(mode & PERMISSION_BITS);
                entry.setIds((int) attributes.getOrDefault("uid", 0), (int) attributes.getOrDefault("gid", 0));
                entry.setModTime(Files.getLastModifiedTime(path, LinkOption.NOFOLLOW_LINKS)
                                .toMillis()
                        / 1000
                        * 1000);
            }
            case MOUNT -> {
                entry.setMode((mode & 0100) == 0 ? 0644 : 0755);
                entry.setModTime(0);
                if (type == TarConstants.LF_NORMAL && keepsOwner.test(path)) {
                    entry.setMode(mode & 0770);
                    entry.setIds((int) attributes.getOrDefault("uid", 0), (int) attributes.getOrDefault("gid", 0));
                }
            }
        }
        return entry;
    }
}
