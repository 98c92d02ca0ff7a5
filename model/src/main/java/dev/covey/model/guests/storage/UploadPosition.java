package dev.covey.model.guests.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.model.Sha256Digests;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * How far the upload to a volume has come (decision 129). The client and the worker each compute it, so they notice a
 * lost chunk, a damaged one, and a source that has changed since an earlier attempt.
 *
 * @param position The end of the last chunk, in bytes.
 * @param digest Covers all chunks so far; empty before the first. The next is the SHA-256, in hexadecimal, of this
 *     digest, a space, the next chunk's offset in decimal, a space, and its data.
 */
public record UploadPosition(long position, String digest) {

    /** Nothing has arrived. */
    public static final UploadPosition START = new UploadPosition(0, "");

    /** The most data in one chunk. */
    public static final int CHUNK_BYTES = 2 << 20;

    /** The most zeros that a chunk may leave out before its offset. This bounds the time of a request. */
    public static final long MAX_GAP_BYTES = 1L << 30;

    /** Returns the position after one more chunk. */
    public UploadPosition after(long offset, byte[] data) {
        MessageDigest sha256 = Sha256Digests.newDigest();
        sha256.update((digest + " " + offset + " ").getBytes(UTF_8));
        return new UploadPosition(offset + data.length, HexFormat.of().formatHex(sha256.digest(data)));
    }
}
