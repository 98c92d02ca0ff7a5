package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.pki.Sha256Digests;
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

    /** The earlier backup is gone, or does not have the data that the sender expects. */
    static final class UnreadableBaseException extends IOException {
        private static final long serialVersionUID = 1;

        UnreadableBaseException(IOException cause) {
            super(cause);
        }
    }

    /** Opens the backups of one instance. */
    @FunctionalInterface
    interface Backups {
        InputStream open(String id) throws IOException;
    }

    DifferenceDecoder(InputStream difference, Backups backups) throws IOException {
        in = new DataInputStream(difference);
        String id = in.readUTF();
        base = new DataInputStream(id.matches("[0-9a-f]{12}") ? backups.open(id) : InputStream.nullInputStream());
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
