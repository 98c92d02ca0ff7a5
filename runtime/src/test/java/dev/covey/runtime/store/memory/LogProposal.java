package dev.covey.runtime.store.memory;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.LeaderClaim;
import dev.covey.runtime.store.PreparedTransaction;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One proposal for the simulated log, and the caller who waits for its outcome. */
final class LogProposal {
    final String proposer;
    final long term;

    /** Null if the entry is the proposer's claim. */
    final @Nullable PreparedTransaction write;

    final CompletableFuture<CommitOutcome> answer = new CompletableFuture<>();

    /** Whether the answer is given, or about to be. */
    boolean answered;

    LogProposal(String proposer, long term, @Nullable PreparedTransaction write) {
        this.proposer = proposer;
        this.term = term;
        this.write = write;
        this.answered = write == null;
    }

    KvTransaction txn(KeySpace keys) {
        return write == null ? LeaderClaim.takeOver(keys, proposer, term) : write.txn();
    }
}
