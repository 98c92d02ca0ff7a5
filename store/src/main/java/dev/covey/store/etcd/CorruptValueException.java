package dev.covey.store.etcd;

import dev.covey.runtime.keyspace.Bytes;
import java.io.Serial;

/** A stored value does not match its checksum, or this master lacks its key. */
public final class CorruptValueException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    CorruptValueException(Bytes key, String fault) {
        super("the row '" + key + "' " + fault);
    }
}
