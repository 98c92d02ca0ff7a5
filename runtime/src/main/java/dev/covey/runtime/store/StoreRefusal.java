package dev.covey.runtime.store;

import dev.covey.model.Epoch;
import java.util.Optional;

/** The reason why the store rejected a transaction. */
public sealed interface StoreRefusal {

    /** What was expected, what was found, and what to do. */
    String message();

    /**
     * Something that the transaction read has changed: read again and retry.
     *
     * @param failed the first failed condition; empty if all hold again by now
     */
    record Conflict(Optional<CommitCondition> failed) implements StoreRefusal {
        /** Returns the row or prefix that changed. */
        public String key() {
            return failed.map(condition -> switch (condition) {
                        case CommitCondition.RowAt row -> row.key();
                        case CommitCondition.PrefixUnchanged rows -> rows.prefix();
                    })
                    .orElse("");
        }

        @Override
        public String message() {
            return "'" + key() + "' has changed since it was read. Read it again.";
        }
    }

    /** The transaction's epoch is no longer current. */
    record StaleEpoch(Optional<Epoch> current) implements StoreRefusal {
        @Override
        public String message() {
            return "This master's epoch has ended; the current one is "
                    + current.map(Epoch::toString).orElse("not claimed")
                    + ". Stop acting as the active master.";
        }
    }

    /** The transaction exceeds the size limit. */
    record TooLarge(long bytes) implements StoreRefusal {
        @Override
        public String message() {
            return "The change is too large: the limit is %d bytes, and it has %d. Split it."
                    .formatted(StoreTransaction.MAX_BYTES, bytes);
        }
    }

    /** The transaction has too many conditions or changes. */
    record TooMany(int found) implements StoreRefusal {
        @Override
        public String message() {
            return "Too many conditions and changes: the limit is %d, and there are %d. Split them."
                    .formatted(StoreTransaction.MAX_CHANGES, found);
        }
    }

    /** The store has reached its quota. */
    record NoSpace(long used, long quota) implements StoreRefusal {
        @Override
        public String message() {
            return "The store is full: %d of %d bytes are used. Delete unused resources.".formatted(used, quota);
        }
    }

    /** The request id was used for something else before. */
    record RequestIdReused(RequestId id) implements StoreRefusal {
        @Override
        public String message() {
            return "Request id '%s' was already used for another request.".formatted(id.id()) + " Choose a new one.";
        }
    }

    /** The transaction is invalid, for example because it changes a row twice. This is a bug in the caller. */
    record Malformed(String key) implements StoreRefusal {
        @Override
        public String message() {
            return "The change is malformed: '" + key + "' is empty, reserved or repeated.";
        }
    }
}
