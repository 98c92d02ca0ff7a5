package dev.covey.runtime.blob;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A directory of files whose names are the SHA-256 of their content. What is still arriving lies
 * beside them and goes on where it ended, also after a restart. Nothing stands under its name that
 * was not verified. Safe from any thread; blocks for the disk.
 */
public final class Blobs {

    private static final String PART = ".part";

    private final Path directory;
    private final Map<String, Part> parts = new HashMap<>();

    /** What of a part was digested so far. */
    private record Part(MessageDigest digest, long length) {}

    /** A directory that need not exist yet. */
    public Blobs(Path directory) {
        this.directory = directory;
    }

    /** The file of a content that is here as a whole. */
    public Optional<Path> find(String digest) {
        return Optional.of(directory.resolve(digest)).filter(Files::exists);
    }

    /** How much of a content is here, in bytes. */
    public synchronized long arrived(String digest) throws IOException {
        Path whole = directory.resolve(digest);
        return Files.exists(whole) ? Files.size(whole) : part(digest).length();
    }

    /**
     * Adds what follows. What is here already is passed over, so repeating a call does no harm.
     *
     * @param total the length of the whole
     * @param offset where the content belongs
     * @return how much is here now; the total if all is, verified
     * @throws IOException if something is missing before it, or the whole is not what its digest
     *     says, in which case all of it must come again
     */
    public synchronized long append(String digest, long total, long offset, ByteBuffer content)
            throws IOException {
        if (find(digest).isPresent()) {
            return total;
        }
        Part part = part(digest);
        long ahead = offset - part.length();
        if (ahead > 0 || offset + content.remaining() > total) {
            throw new IOException(
                    "expected the chunk after byte %d of %d".formatted(part.length(), total));
        }
        ByteBuffer news = content.duplicate();
        news.position(news.position() + (int) Math.min(news.remaining(), -ahead));
        long length = write(digest, part, news);
        if (length == total) {
            finish(digest);
        }
        return length;
    }

    private long write(String digest, Part part, ByteBuffer news) throws IOException {
        Files.createDirectories(directory);
        part.digest().update(news.duplicate());
        long length = part.length();
        try (FileChannel file =
                FileChannel.open(
                        path(digest), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (news.hasRemaining()) {
                length += file.write(news, length);
            }
        } catch (IOException e) {
            parts.remove(digest); // digested, perhaps not written: read it again
            throw e;
        }
        parts.put(digest, new Part(part.digest(), length));
        return length;
    }

    private void finish(String digest) throws IOException {
        Part part = part(digest);
        parts.remove(digest);
        if (!HexFormat.of().formatHex(part.digest().digest()).equals(digest)) {
            Files.deleteIfExists(path(digest));
            throw new IOException("the content does not match its digest");
        }
        try (RandomAccessFile file = new RandomAccessFile(path(digest).toFile(), "rw")) {
            file.getFD().sync();
        }
        Files.move(path(digest), directory.resolve(digest), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path path(String digest) {
        return directory.resolve(digest + PART);
    }

    private Part part(String digest) throws IOException {
        Part known = parts.get(digest);
        if (known == null) {
            known = read(path(digest));
            parts.put(digest, known);
        }
        return known;
    }

    private static Part read(Path file) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            long length = 0;
            if (Files.exists(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    byte[] buffer = new byte[1 << 16];
                    for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                        digest.update(buffer, 0, n);
                        length += n;
                    }
                }
            }
            return new Part(digest, length);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Deletes all others. */
    public synchronized void keepOnly(Set<String> digests) throws IOException {
        for (Path file : all()) {
            String name = String.valueOf(file.getFileName());
            String digest = name.endsWith(PART) ? name.substring(0, name.length() - 5) : name;
            if (!digests.contains(digest)) {
                parts.remove(digest);
                Files.deleteIfExists(file);
            }
        }
    }

    private List<Path> all() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
