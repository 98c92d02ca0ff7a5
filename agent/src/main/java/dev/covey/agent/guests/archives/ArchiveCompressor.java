package dev.covey.agent.guests.archives;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Writes an archive as gzip. Compressing is several times slower than restic or a network, so it stores what follows a
 * sample that did not get smaller. Only a stream that is closed gets the trailer, by which its reader knows that it is
 * complete.
 */
final class ArchiveCompressor extends GZIPOutputStream {
    private static final long SAMPLE_BYTES = 1 << 20;
    private static final long STORED_BYTES = 15 << 20;

    /** Where the present sample or stored stretch began, in the input and in the output. */
    private long read;

    private long written;
    private boolean sampling = true;

    ArchiveCompressor(OutputStream to) throws IOException {
        super(to, ArchiveFormat.BLOCK_BYTES);
        def.setLevel(Deflater.BEST_SPEED);
    }

    @Override
    public synchronized void write(byte[] data, int offset, int length) throws IOException {
        super.write(data, offset, length);
        long input = def.getBytesRead() - read;
        if (input >= (sampling ? SAMPLE_BYTES : STORED_BYTES)) {
            sampling = !sampling || def.getBytesWritten() - written < input * 9 / 10;
            def.setLevel(sampling ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
            read = def.getBytesRead();
            written = def.getBytesWritten();
        }
    }
}
