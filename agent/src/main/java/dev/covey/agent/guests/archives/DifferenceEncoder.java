package dev.covey.agent.guests.archives;

import dev.covey.model.Sha256Digests;
import dev.covey.model.disk.DurableFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Replaces the chunks of an archive that the last backup has too with references to that backup. It knows them from an
 * index of hashes, so the instance's worker needs no access to the repository. For one thread.
 *
 * <p>The stream begins with the id of the last backup, as {@link DataOutputStream#writeUTF} writes it. Each chunk is
 * its length and its data. A reference is the negated length, the offset in the last backup, and the SHA-256 of the
 * data there. The offsets rise. A length of 0 ends the stream.
 */
final class DifferenceEncoder extends ChunkedInput {
    static final int HASH_BYTES = 32;

    private final ArchiveSource archive;
    private final Path index;
    private final Path nextIndex;
    private final DataInputStream known;
    private final DataOutputStream written;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(output);

    /** The chunk of the last backup that was read from its index last. */
    private IndexEntry base = new IndexEntry(-1, 0, ByteBuffer.allocate(0));

    private long offset;
    private boolean ended;

    private record IndexEntry(long place, long offset, ByteBuffer hash) {}

    /**
     * Creates an encoder that replaces the index once it has read all of the archive.
     *
     * @param index may be missing or damaged
     * @param scratch a directory on the same file system
     * @param backup the id that this backup will have
     */
    DifferenceEncoder(ArchiveSource archive, Path index, Path scratch, String backup) throws IOException {
        this.archive = archive;
        this.index = index;
        nextIndex = scratch.resolve("index");
        written = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(nextIndex)));
        written.writeUTF(backup);
        known = new DataInputStream(new BufferedInputStream(
                Files.exists(index) ? Files.newInputStream(index) : InputStream.nullInputStream()));
        try {
            out.writeUTF(known.readUTF());
        } catch (IOException e) {
            out.writeUTF("");
        }
    }

    @Override
    Optional<ByteBuffer> nextChunk() throws IOException {
        if (ended) {
            return Optional.empty();
        }
        Optional<ByteBuffer> chunk = archive.nextChunk();
        if (chunk.isPresent()) {
            encode(chunk.get());
        } else {
            out.writeInt(0);
            ended = true;
            written.close();
            DurableFiles.move(nextIndex, index);
        }
        ByteBuffer encoded = ByteBuffer.wrap(output.toByteArray());
        output.reset();
        return Optional.of(encoded);
    }

    private void encode(ByteBuffer chunk) throws IOException {
        int length = chunk.remaining();
        MessageDigest digest = Sha256Digests.newDigest();
        digest.update(chunk.duplicate());
        byte[] hash = digest.digest();
        written.writeLong(archive.place());
        written.writeLong(offset);
        written.write(hash);
        offset += length;
        while (base.place() < archive.place()) {
            base = nextKnown();
        }
        if (base.place() == archive.place() && base.hash().equals(ByteBuffer.wrap(hash))) {
            out.writeInt(-length);
            out.writeLong(base.offset());
            out.write(hash);
            base = nextKnown();
        } else {
            out.writeInt(length);
            out.write(chunk.array(), chunk.arrayOffset() + chunk.position(), length);
        }
    }

    private IndexEntry nextKnown() throws IOException {
        try {
            return new IndexEntry(known.readLong(), known.readLong(), ByteBuffer.wrap(known.readNBytes(HASH_BYTES)));
        } catch (EOFException e) {
            return new IndexEntry(Long.MAX_VALUE, 0, ByteBuffer.allocate(0));
        }
    }

    @Override
    public void close() throws IOException {
        try (archive;
                known) {
            written.close();
        }
    }
}
