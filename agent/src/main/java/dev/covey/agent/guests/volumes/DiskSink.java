package dev.covey.agent.guests.volumes;

import java.io.IOException;

/** Takes new content for ranges of a disk. A later range replaces an earlier one. For one thread. */
public interface DiskSink {
    /** Takes the first {@code length} bytes of an array, at most 256 KiB, for an offset of the disk. */
    void write(long offset, byte[] data, int length) throws IOException;

    /** Takes a range that reads as zeros. */
    void zero(long offset, long length) throws IOException;
}
