package dev.covey.agent.guests.docker;

import java.io.IOException;
import java.io.InputStream;

/**
 * Passes a tar archive on, and throws if it has no entry or lacks its end. An engine that fails after its answer has
 * begun simply ends that answer, which a reader of archives takes for a container without those files. For one thread.
 */
final class CompleteArchive extends InputStream {

    /** An archive ends with two blocks of zeros. */
    private static final int END_BYTES = 1024;

    private final InputStream archive;
    private boolean begun;
    private long trailingZeros;

    CompleteArchive(InputStream archive) {
        this.archive = archive;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = archive.read(bytes, offset, length);
        if (!begun && count != 0 && (count < 0 || bytes[offset] == 0)) {
            throw new IOException("their archive is empty");
        }
        if (count < 0 && trailingZeros < END_BYTES) {
            throw new IOException("their archive is cut short");
        }
        if (count > 0) {
            begun = true;
            int zeros = 0;
            while (zeros < count && bytes[offset + count - 1 - zeros] == 0) {
                zeros++;
            }
            trailingZeros = zeros == count ? trailingZeros + zeros : zeros;
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        archive.close();
    }
}
