package dev.covey.store.etcd;

import dev.covey.runtime.keyspace.Bytes;
import java.io.Serial;

/** A stored value does not match its checksum. */
public final class CorruptValueException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    CorruptValueException(Bytes key) {
        super("the row '" + key + "' does not match its checksum");
    }
}
