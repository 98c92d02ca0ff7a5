package dev.covey.runtime.store;

import static dev.covey.runtime.store.StoreTestDsl.change;
import static dev.covey.runtime.store.StoreTestDsl.delete;
import static dev.covey.runtime.store.StoreTestDsl.done;
import static dev.covey.runtime.store.StoreTestDsl.get;
import static dev.covey.runtime.store.StoreTestDsl.keys;
import static dev.covey.runtime.store.StoreTestDsl.put;
import static dev.covey.runtime.store.StoreTestDsl.refused;
import static dev.covey.runtime.store.StoreTestDsl.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a store keeps. Each test begins with an active store that has no rows. */
public abstract class StoreConformance {

    private final String requestId = UUID.randomUUID().toString();

    /** The store of an active leader over an empty database. The same one within a test. */
    protected abstract Store store();

    /** The stores of the other members, if there are any. */
    protected List<Store> others() {
        return List.of();
    }

    @Test
    void aRowIsReadAsItWasWritten() {
        long first = done(store(), put("node/a", "1"));
        long second = done(store(), put("node/a", "2"));
        StoreRow row = store().view().get("node/a").orElseThrow();
        assertThat(second).isEqualTo(first + 1);
        assertThat(text(store().view(), "node/a")).isEqualTo("2");
        assertThat(row.createRevision()).isEqualTo(first);
        assertThat(row.modRevision()).isEqualTo(second);
        assertThat(row.version()).isEqualTo(2);
        assertThat(store().view().get("node/b")).isEmpty();
    }

    @Test
    void rowsAreListedInTheOrderOfTheirKeys() {
        done(store(), put("r/node/b", ""), put("r/node/a", ""), put("r/nodes", ""), put("r/m", ""));
        assertThat(keys(store().view(), "r/node/")).containsExactly("r/node/a", "r/node/b");
        assertThat(keys(store().view(), "r/")).containsExactly("r/m", "r/node/a", "r/node/b", "r/nodes");
    }

    @Test
    void aViewIsImmutable() {
        done(store(), put("a", "1"));
        StoreView before = store().view();
        done(store(), put("a", "2"), put("b", "1"));
        done(store(), delete("a"));

        assertThat(text(before, "a")).isEqualTo("1");
        assertThat(keys(before, "")).containsExactly("a");
        assertThat(keys(store().view(), "")).containsExactly("b");
    }

    @Test
    void aPrefixIsListedInPages() {
        done(store(), put("a/1", "1"), put("a/2", "1"), put("a/3", "1"), put("b", "1"));
        done(store(), delete("a/2"), put("a/11", "1"));
        StoreView view = store().view();
        assertThat(view.list("a/", "", 2)).extracting(StoreRow::key).containsExactly("a/1", "a/11");
        assertThat(view.list("a/", "a/11", 2)).extracting(StoreRow::key).containsExactly("a/3");
        assertThat(view.list("a/", "a/2", 2)).extracting(StoreRow::key).containsExactly("a/3");
        assertThat(view.list("a/", "a/3", 2)).isEmpty();
    }

    @Test
    void theChangesOfATransactionHappenAllAtOneRevisionOrNotAtAll() {
        long revision = done(store(), put("a", "1"), put("b", "1"));
        assertThat(store().view().list("")).extracting(StoreRow::modRevision).containsOnly(revision);
        CommitCondition stale = new CommitCondition.RowAt("a", revision - 1);
        assertThat(refused(store(), change(stale, put("a", "2"), delete("b"))))
                .isEqualTo(new StoreRefusal.Conflict(Optional.of(stale)));
        assertThat(store().view().revision()).isEqualTo(revision);
        assertThat(text(store().view(), "a") + text(store().view(), "b")).isEqualTo("11");
    }

    @Test
    void aTransactionAssertsTheRowsThatItRead() {
        CommitCondition absent = new CommitCondition.RowAt("a", 0);
        long first = done(store(), change(absent, put("a", "1")));
        assertThat(refused(store(), change(absent, put("a", "2")))).isInstanceOf(StoreRefusal.Conflict.class);
        done(store(), change(new CommitCondition.RowAt("a", first), put("a", "2")));
        assertThat(refused(store(), change(new CommitCondition.RowAt("a", first), delete("a"))))
                .isInstanceOf(StoreRefusal.Conflict.class);
        done(store(), delete("a"));
        done(store(), change(absent, put("a", "3")));
    }

    @Test
    void aTransactionAssertsThePrefixesThatItRead() {
        done(store(), put("p/a", "1"), put("p/b", "1"), put("q", "1"));
        CommitCondition unchanged =
                new CommitCondition.PrefixUnchanged("p/", store().view().revision());
        done(store(), change(unchanged, put("q", "2")));
        done(store(), delete("p/a"));
        assertThat(refused(store(), change(unchanged, put("q", "3"))))
                .isEqualTo(new StoreRefusal.Conflict(Optional.of(unchanged)));
        CommitCondition afterDelete =
                new CommitCondition.PrefixUnchanged("p/", store().view().revision());
        done(store(), put("p/c", "1"));
        assertThat(refused(store(), change(afterDelete, put("q", "3")))).isInstanceOf(StoreRefusal.Conflict.class);
    }

    @Test
    void aConditionOnAPrefixOfAnyDepthSeesPutsAndDeletions() {
        for (String prefix : List.of("", "r", "r/", "r/us", "r/user/", "r/user/x", "r/user/x/")) {
            for (RowMutation mutation : List.of(put("r/user/x/y", "1"), delete("r/user/x/y"))) {
                CommitCondition unchanged = new CommitCondition.PrefixUnchanged(
                        prefix, store().view().revision());
                done(store(), change(unchanged, mutation));
                assertThat(refused(store(), change(unchanged, put("q", "1"))))
                        .isEqualTo(new StoreRefusal.Conflict(Optional.of(unchanged)));
            }
        }
    }

    @Test
    void aRequestIdIsAppliedOnce() {
        RequestId id = RequestId.of(
                "test", requestId, StoreTestDsl.bytes(3), store().view().revision());
        assertThat(store().view().outcomeOf(id)).isEmpty();
        long revision = done(store(), change(put("a", "1")).withId(id));
        done(store(), put("a", "2"));
        assertThat(get(store().commit(change(put("a", "1")).withId(id))))
                .isEqualTo(new CommitOutcome.Done(revision, true));
        assertThat(text(store().view(), "a")).isEqualTo("2");
        assertThat(store().view().outcomeOf(id)).contains(new CommitOutcome.Done(revision, true));
    }

    @Test
    void aRequestIdCannotBeReusedForAnotherRequest() {
        long position = store().view().revision();
        RequestId id = RequestId.of("test", requestId, StoreTestDsl.bytes(3), position);
        RequestId other = RequestId.of("test", requestId, StoreTestDsl.bytes(4), position);
        RequestId stranger = RequestId.of("another", requestId, StoreTestDsl.bytes(4), position);
        done(store(), change(put("a", "1")).withId(id));
        assertThat(refused(store(), change(put("a", "2")).withId(other)))
                .isEqualTo(new StoreRefusal.RequestIdReused(other));
        done(store(), change(put("b", "1")).withId(stranger));
        assertThat(text(store().view(), "a")).isEqualTo("1");
    }

    @Test
    void aRefusedTransactionMayBeRebuiltUnderTheSameId() {
        RequestId id = RequestId.of(
                "test", requestId, StoreTestDsl.bytes(3), store().view().revision());
        CommitCondition absent = new CommitCondition.RowAt("a", 0);
        done(store(), put("a", "1"));
        assertThat(refused(store(), change(absent, put("a", "2")).withId(id)))
                .isInstanceOf(StoreRefusal.Conflict.class);
        assertThat(store().view().outcomeOf(id)).isEmpty();
        CommitCondition seen = new CommitCondition.RowAt("a", store().view().revision());
        done(store(), change(seen, put("a", "2")).withId(id));
        assertThat(get(store().commit(change(absent, put("a", "3")).withId(id))))
                .isEqualTo(new CommitOutcome.Done(store().view().revision(), true));
        assertThat(text(store().view(), "a")).isEqualTo("2");
    }

    @Test
    void onlyTheCurrentEpochMayAct() {
        Epoch epoch = store().leadership().leadershipState().epoch().orElseThrow();
        done(store(), change(put("a", "1")).under(epoch));
        for (Epoch stale : List.of(
                new Epoch(epoch.incarnation(), epoch.term() - 1),
                new Epoch(epoch.incarnation(), epoch.term() + 1),
                new Epoch(epoch.incarnation() + 1, epoch.term()))) {
            assertThat(refused(store(), change(put("a", "2")).under(stale)))
                    .isEqualTo(new StoreRefusal.StaleEpoch(Optional.of(epoch)));
        }
        assertThat(text(store().view(), "a")).isEqualTo("1");
    }

    @Test
    void limitsAreEnforcedAtTheirBoundaries() {
        done(store(), puts(StoreTransaction.MAX_CHANGES));
        assertThat(refused(store(), change(puts(StoreTransaction.MAX_CHANGES + 1))))
                .isEqualTo(new StoreRefusal.TooMany(StoreTransaction.MAX_CHANGES + 1));
        int most = StoreTransaction.MAX_BYTES - 100;
        done(store(), new RowMutation.Put("big", StoreTestDsl.bytes(most)));
        assertThat(refused(store(), change(new RowMutation.Put("big", StoreTestDsl.bytes(most + 100)))))
                .isInstanceOf(StoreRefusal.TooLarge.class);
        assertThat(refused(store(), change(put("a", "1"), put("a", "2")))).isEqualTo(new StoreRefusal.Malformed("a"));
        assertThat(refused(store(), change(put("", "1")))).isEqualTo(new StoreRefusal.Malformed(""));
        assertThat(refused(store(), change(put("~claim", "1")))).isEqualTo(new StoreRefusal.Malformed("~claim"));
        assertThat(store().view().get("big").orElseThrow().version()).isEqualTo(1);
    }

    private static RowMutation[] puts(int count) {
        return IntStream.range(0, count).mapToObj(i -> put("k" + i, "")).toArray(RowMutation[]::new);
    }

    @Test
    void concurrentIncrementsLoseNothing() throws InterruptedException {
        int writers = 8;
        int each = 25;
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            threads.add(Thread.startVirtualThread(() -> increment(each)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(text(get(store().confirmedView()), "counter")).isEqualTo(Integer.toString(writers * each));
    }

    private void increment(int times) {
        int left = times;
        while (left > 0) {
            StoreView view = store().view();
            long seen = view.get("counter").map(StoreRow::modRevision).orElse(0L);
            String old = text(view, "counter");
            int next = old.isEmpty() ? 1 : Integer.parseInt(old) + 1;
            CommitCondition unchanged = new CommitCondition.RowAt("counter", seen);
            RowMutation write = put("counter", Integer.toString(next));
            if (get(store().commit(change(unchanged, write))) instanceof CommitOutcome.Done) {
                left--;
            }
        }
    }

    @Test
    void aConfirmedViewOnAnyMemberHasEveryAcknowledgedWrite() {
        for (int i = 0; i < 20; i++) {
            String value = Integer.toString(i);
            long revision = done(store(), put("a", value));
            for (Store member : members()) {
                StoreView view = get(member.confirmedView());
                assertThat(view.revision()).isGreaterThanOrEqualTo(revision);
                assertThat(text(view, "a")).isEqualTo(value);
            }
        }
        get(store().leadership().confirm());
    }

    private List<Store> members() {
        List<Store> members = new ArrayList<>(others());
        members.add(store());
        return members;
    }

    @Test
    void aFollowerRefusesWritesAndNamesTheLeader() {
        Optional<String> leader = store().leadership().leadershipState().leader();
        for (Store other : others()) {
            assertThat(get(other.commit(change(put("a", "1"))))).isEqualTo(new CommitOutcome.NotLeader(leader));
            assertThat(other.leadership().leadershipState().isActive()).isFalse();
            assertThatThrownBy(() -> get(other.leadership().confirm())).isInstanceOf(UnavailableException.class);
        }
        assertThat(get(store().confirmedView()).get("a")).isEmpty();
    }
}
