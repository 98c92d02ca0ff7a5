package dev.covey.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class RequestLogTest {

    private final MemoryStore store = MemoryStore.single();

    private RequestId applied(String name) {
        RequestId id = new RequestId("test", name, 0, store.view().revision());
        StoreTestDsl.done(
                store, StoreTestDsl.change(StoreTestDsl.put("a", name)).withId(id));
        return id;
    }

    @Test
    void aForgottenRequestIsUnknownAndNotAppliedAgain() {
        KeySpace before = store.view().keys();
        RequestId old = applied("old");
        RequestId kept = applied("kept");
        KeySpace keys = store.view().keys();
        assertThat(RequestLog.prune(keys, 2, 1)).isEmpty();

        KeySpace pruned = RequestLog.prune(keys, 1, 1).flatMap(keys::execute).orElseThrow();

        assertThat(RequestLog.outcome(pruned, kept)).containsInstanceOf(CommitOutcome.Done.class);
        assertThat(RequestLog.outcome(pruned, new RequestId("test", "new", 0, pruned.revision())))
                .isEmpty();
        var delayed = new PreparedTransaction(
                StoreTestDsl.change(StoreTestDsl.put("a", "again")).withId(old),
                LeaderClaim.of(before).orElseThrow(),
                before);
        assertThat(pruned.execute(delayed.txn())).isEmpty();
        assertThat(delayed.explainFailure(pruned)).isEqualTo(new CommitOutcome.Unknown());
    }

    @Test
    void aRestoreForgetsRequestsAndTheClaim() {
        RequestId old = applied("old");
        KeySpace next = StoreIncarnation.next(store.view().keys(), 2);
        assertThat(RequestLog.outcome(next, old)).contains(new CommitOutcome.Unknown());
        assertThat(LeaderClaim.of(next)).isEmpty();
        assertThat(StoreIncarnation.of(next)).isEqualTo(2);
    }
}
