package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;

/**
 * One file of an image on the masters' disks.
 *
 * @param digest SHA-256 of the file, hexadecimal
 * @param bytes its size, at least 1
 */
public record ImageBlob(String digest, long bytes) {
    public ImageBlob {
        FieldChecks.that(digest.matches("[0-9a-f]{64}"), "digest", "64 hexadecimal digits", digest);
        FieldChecks.range("bytes", bytes, 1, ImageSpec.MAX_BYTES);
    }
}
