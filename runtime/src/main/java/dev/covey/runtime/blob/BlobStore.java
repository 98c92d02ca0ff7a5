package dev.covey.runtime.blob;

import dev.covey.model.Sha256Digests;
import dev.covey.model.disk.DurableFiles;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A content-addressed directory for large files such as images, named by SHA-256. Partial transfers are resumable, even
 * after a restart, and a file gets its final name only after verification. Thread-safe; blocks on disk I/O.
 */
public final class BlobStore {

    private static final String PART = ".part";
    private static final int CHUNK_BYTES = 1 << 20;

    private final Path directory;
    private final Map<String, Part> parts = new HashMap<>();

    /** Names that {@link #keepOnly} spares although its caller cannot know them yet. */
    private final Set<String> spared = new HashSet<>();

    /** The running digest and length of a partial file. */
    private record Part(MessageDigest digest, long length) {}

    /** Creates a store in a directory that need not exist yet. */
    public BlobStore(Path directory) {
        this.directory = directory;
    }

    /** Returns a blob's file if it is complete. */
    public Optional<Path> find(String digest) {
        return Optional.of(directory.resolve(digest)).filter(Files::exists);
    }

    /** Returns how many bytes of a blob have been received. */
    public synchronized long receivedBytes(String digest) throws IOException {
        Path completeFile = directory.resolve(digest);
        return Files.exists(completeFile)
                ? Files.size(completeFile)
                : part(digest).length();
    }

    /**
     * Appends a chunk, skipping bytes already received, so retries are safe.
     *
     * @param total the blob's full size
     * @param offset the chunk's position
     * @return the bytes received so far; the total once complete and verified
     * @throws IOException if the blob would enter the {@link DiskReserve}, if the chunk leaves a gap, or if the digest
     *     does not match, in which case the transfer must restart
     */
    public synchronized long append(String digest, long total, long offset, ByteBuffer content) throws IOException {
        if (find(digest).isPresent()) {
            return total;
        }
        Part part = part(digest);
        long ahead = offset - part.length();
        if (ahead > 0 || offset + content.remaining() > total) {
            throw new IOException("expected the chunk after byte %d of %d".formatted(part.length(), total));
        }
        DiskReserve.require(DurableFiles.createDirectories(directory), total - part.length());
        ByteBuffer news = content.duplicate();
        news.position(news.position() + (int) Math.min(news.remaining(), -ahead));
        long length = write(digest, part, news);
        if (length == total) {
            finish(digest);
        }
        return length;
    }

    /** Appends a complete blob from a stream, of which it reads exactly {@code total} bytes. */
    public void append(String digest, long total, InputStream content) throws IOException {
        for (long offset = 0; offset < total; offset += CHUNK_BYTES) {
            byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, total - offset)];
            new DataInputStream(content).readFully(chunk);
            var _ = append(digest, total, offset, ByteBuffer.wrap(chunk));
        }
    }

    /** Writes a complete blob to a stream. */
    public void copyTo(String digest, OutputStream out) throws IOException {
        Files.copy(find(digest).orElseThrow(() -> new IOException("the active master lacks a file of an image")), out);
    }

    private long write(String digest, Part part, ByteBuffer news) throws IOException {
        part.digest().update(news.duplicate());
        long length = part.length();
        try (FileChannel file = FileChannel.open(path(digest), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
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
        DurableFiles.move(path(digest), directory.resolve(digest));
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
        MessageDigest digest = Sha256Digests.newDigest();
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
    }

    /**
     * Returns a file for content whose digest is not known yet. The caller must {@link #discard} it; what a crash
     * leaves, the next {@link #keepOnly} deletes.
     *
     * @param name unique, and not a digest
     */
    public synchronized Path stage(String name) throws IOException {
        DurableFiles.createDirectories(directory);
        spared.add(name);
        return directory.resolve(name);
    }

    /**
     * Turns a staged file into the blob with this digest. It stays at least until {@link #keepOnly} has named it once.
     */
    public synchronized void adopt(String name, String digest) throws IOException {
        DurableFiles.move(directory.resolve(name), directory.resolve(digest));
        spared.add(digest);
        parts.remove(digest);
        Files.deleteIfExists(path(digest));
    }

    /** Deletes a staged file, unless it was adopted. */
    public synchronized void discard(String name) throws IOException {
        spared.remove(name);
        Files.deleteIfExists(directory.resolve(name));
    }

    /** Deletes every blob except the given ones. */
    public synchronized void keepOnly(Set<String> digests) throws IOException {
        spared.removeAll(digests);
        for (Path file : all()) {
            String name = String.valueOf(file.getFileName());
            String digest = name.endsWith(PART) ? name.substring(0, name.length() - 5) : name;
            if (!digests.contains(digest) && !spared.contains(name)) {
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
