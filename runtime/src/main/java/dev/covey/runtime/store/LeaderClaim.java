package dev.covey.runtime.store;

import dev.covey.model.Epoch;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import java.util.List;
import java.util.Optional;

/**
 * The row that names the active master. Each of that master's writes compares the row's revision, so a deposed master
 * cannot write.
 *
 * @param revision the revision that wrote the row
 */
public record LeaderClaim(String node, Epoch epoch, long revision) {

    /** The key of the row; its value is {@code NODE NUMBER}. */
    public static final Bytes KEY = Bytes.of("~claim");

    /** Returns the current claim; empty until the first master of an incarnation takes over. */
    public static Optional<LeaderClaim> of(KeySpace keys) {
        KeyValue row = keys.get(KEY);
        if (row == null) {
            return Optional.empty();
        }
        String[] fields = row.value().utf8().split(" ");
        Epoch epoch = new Epoch(StoreIncarnation.of(keys), Long.parseLong(fields[1]));
        return Optional.of(new LeaderClaim(fields[0], epoch, row.modRevision()));
    }

    /**
     * Returns the transaction that replaces the claim in {@code keys} with a higher one. The new epoch takes the Raft
     * term as its number where it can, so that operators can relate the two.
     */
    public static KvTransaction takeOver(KeySpace keys, String node, long term) {
        long number = Math.max(term, of(keys).map(old -> old.epoch().term() + 1).orElse(1L));
        return new KvTransaction(
                List.of(new KvTransaction.ModifiedAt(KEY, keys.modRevision(KEY))),
                List.of(new KvTransaction.Write(KEY, Bytes.of(node + " " + number))));
    }
}
