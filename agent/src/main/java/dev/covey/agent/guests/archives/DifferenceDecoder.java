package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.model.Sha256Digests;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Makes a complete archive from the output of a {@link DifferenceEncoder} and the backup that it refers to. The new
 * backup therefore does not depend on the old one. For one thread.
 */
final class DifferenceDecoder extends ChunkedInput {
    private final DataInputStream in;
    private final DataInputStream base;
    private final byte[] chunk = new byte[DiskFiles.BLOCK_BYTES];
    private long baseOffset;
    private boolean ended;

    /** Opens the last archive of one instance that has all its data. */
    @FunctionalInterface
    interface Base {
        InputStream open() throws IOException;
    }

    /** Ignores which backup the sender names, because the data of that one may have passed on to a later one. */
    DifferenceDecoder(InputStream difference, Base earlier) throws IOException {
        in = new DataInputStream(difference);
        base = new DataInputStream(in.readUTF().isEmpty() ? InputStream.nullInputStream() : open(earlier));
    }

    private static InputStream open(Base earlier) throws UnreadableBaseException {
        try {
            return earlier.open();
        } catch (IOException e) {
            throw new UnreadableBaseException(e);
        }
    }

    @Override
    Optional<ByteBuffer> nextChunk() throws IOException {
        int length = ended ? 0 : in.readInt();
        if (length < -chunk.length || length > chunk.length) {
            throw new EOFException();
        }
        if (length == 0) {
            ended = true;
            in.transferTo(OutputStream.nullOutputStream()); // the checksum is at the end
            return Optional.empty();
        }
        if (length > 0) {
            in.readFully(chunk, 0, length);
        } else {
            readBase(in.readLong(), -length, in.readNBytes(DifferenceEncoder.HASH_BYTES));
        }
        return Optional.of(ByteBuffer.wrap(chunk, 0, Math.abs(length)));
    }

    private void readBase(long offset, int length, byte[] hash) throws UnreadableBaseException {
        try {
            base.skipNBytes(offset - baseOffset);
            base.readFully(chunk, 0, length);
            baseOffset = offset + length;
            MessageDigest digest = Sha256Digests.newDigest();
            digest.update(chunk, 0, length);
            if (!MessageDigest.isEqual(digest.digest(), hash)) {
                throw new IOException("It has other data.");
            }
        } catch (IOException e) {
            throw new UnreadableBaseException(e);
        }
    }

    @Override
    public void close() throws IOException {
        base.close();
    }
}
