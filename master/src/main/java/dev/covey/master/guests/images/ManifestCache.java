package dev.covey.master.guests.images;

import dev.covey.model.Sha256Digests;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** The manifests that this master has used last, by their digests. Thread-safe. */
public final class ManifestCache {

    private static final int MAX_BYTES = 8 << 20;

    private final SequencedMap<String, byte[]> documents = new LinkedHashMap<>();
    private long bytes;

    synchronized Optional<byte[]> find(String digest) {
        Optional<byte[]> found = Optional.ofNullable(documents.get(digest));
        found.ifPresent(document -> documents.putLast(digest, document));
        return found;
    }

    synchronized void keep(byte[] document) {
        if (documents.putLast("sha256:" + Sha256Digests.hex(document), document) == null) {
            bytes += document.length;
        }
        while (bytes > MAX_BYTES) {
            bytes -= documents.pollFirstEntry().getValue().length;
        }
    }
}
