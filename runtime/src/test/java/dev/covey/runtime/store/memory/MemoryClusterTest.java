package dev.covey.runtime.store.memory;

import static dev.covey.runtime.store.StoreTestDsl.change;
import static dev.covey.runtime.store.StoreTestDsl.done;
import static dev.covey.runtime.store.StoreTestDsl.get;
import static dev.covey.runtime.store.StoreTestDsl.put;
import static dev.covey.runtime.store.StoreTestDsl.refused;
import static dev.covey.runtime.store.StoreTestDsl.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.Epoch;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.RecordingWatcher;
import dev.covey.runtime.store.RequestId;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.UnavailableException;
import dev.covey.runtime.store.WatchBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What happens to leaders, answers and watches when members are cut off and others elected. */
class MemoryClusterTest {

    private final MemoryCluster cluster = MemoryCluster.of("a", "b", "c");
    private final Store a = cluster.store("a");
    private final Store b = cluster.store("b");
    private final Store c = cluster.store("c");

    private static CompletableFuture<CommitOutcome> commit(Store store, StoreTransaction transaction) {
        return store.commit(transaction).toCompletableFuture();
    }

    @Test
    void nobodyLeadsUntilSomebodyIsElected() {
        assertThat(a.leadership().leadershipState()).isEqualTo(LeadershipState.NONE);
        assertThat(get(a.commit(change(put("k", "1"))))).isEqualTo(new CommitOutcome.NotLeader(Optional.empty()));
        assertThatThrownBy(() -> get(a.confirmedView())).isInstanceOf(UnavailableException.class);
        cluster.elect("a");
        assertThat(a.leadership().leadershipState())
                .isEqualTo(new LeadershipState(
                        LeadershipState.Role.LEADER, Optional.of(new Epoch(1, 1)), Optional.of("a")));
        assertThat(b.leadership().leadershipState())
                .isEqualTo(new LeadershipState(LeadershipState.Role.FOLLOWER, Optional.empty(), Optional.of("a")));
        done(a, put("k", "1"));
    }

    @Test
    void aLeaderIsNotActiveBeforeItsClaimIsApplied() {
        cluster.hold();
        cluster.elect("a");
        assertThat(a.leadership().leadershipState().role()).isEqualTo(LeadershipState.Role.LEADER);
        assertThat(a.leadership().leadershipState().isActive()).isFalse();
        assertThatThrownBy(() -> get(a.leadership().confirm())).isInstanceOf(UnavailableException.class);
        cluster.commitNext();
        assertThat(a.leadership().leadershipState().epoch()).contains(new Epoch(1, 1));
        get(a.leadership().confirm());
    }

    @Test
    void anOldLeaderThatWasCutOffCommitsNothingAndLearnsIt() {
        cluster.elect("a");
        Epoch old = a.leadership().leadershipState().epoch().orElseThrow();
        cluster.cut("a");
        CompletableFuture<CommitOutcome> lost =
                commit(a, change(put("k", "old")).under(old));
        assertThat(lost).isNotDone();
        assertThatThrownBy(() -> get(a.confirmedView())).isInstanceOf(UnavailableException.class);
        cluster.elect("b");
        done(b, put("k", "new"));
        assertThat(a.leadership().leadershipState().epoch()).contains(old);
        assertThat(text(a.view(), "k")).isEmpty();
        cluster.heal("a");
        assertThat(lost).isCompletedWithValue(new CommitOutcome.Unknown());
        assertThat(a.leadership().leadershipState().role()).isEqualTo(LeadershipState.Role.FOLLOWER);
        assertThat(text(a.view(), "k")).isEqualTo("new");
        assertThat(refused(b, change(put("k", "late")).under(old)))
                .isEqualTo(new StoreRefusal.StaleEpoch(Optional.of(new Epoch(1, 2))));
    }

    @Test
    void aRestartedMemberKnowsNoLeaderUntilItHearsFromTheOthers() {
        cluster.elect("a");
        cluster.cut("a");
        cluster.restart("a");
        assertThat(a.leadership().leadershipState()).isEqualTo(LeadershipState.NONE);
        cluster.heal("a");
        assertThat(a.leadership().leadershipState()).isEqualTo(LeadershipState.NONE);
        assertThatThrownBy(() -> get(b.confirmedView())).isInstanceOf(UnavailableException.class);
        cluster.elect("a");
        assertThat(a.leadership().leadershipState().epoch()).contains(new Epoch(1, 3));
        cluster.restart("b");
        assertThat(b.leadership().leadershipState()).isEqualTo(LeadershipState.NONE);
        done(a, put("k", "1"));
        assertThat(b.leadership().leadershipState().leader()).contains("a");
    }

    @Test
    void aReachableLeadersPendingWriteSurvivesALeaderChange() {
        cluster.elect("a");
        Epoch old = a.leadership().leadershipState().epoch().orElseThrow();
        cluster.hold();
        CompletableFuture<CommitOutcome> first = commit(a, change(put("k", "1")).under(old));
        cluster.elect("b");
        cluster.release();
        assertThat(first.join()).isInstanceOf(CommitOutcome.Done.class);
        assertThat(text(b.view(), "k")).isEqualTo("1");
    }

    @Test
    void aLostResponseIsFoundByItsRequestId() {
        cluster.elect("a");
        RequestId id = RequestId.of("test", "1", StoreTestDsl.bytes(1), a.view().revision());
        StoreTransaction increment = change(put("k", "1")).withId(id);
        cluster.loseAnswers(1);
        assertThat(get(a.commit(increment))).isEqualTo(new CommitOutcome.Unknown());
        cluster.cut("a");
        cluster.elect("b");
        CommitOutcome found = b.view().outcomeOf(id).orElseThrow();
        assertThat(found).isInstanceOf(CommitOutcome.Done.class);
        assertThat(get(b.commit(increment))).isEqualTo(found);
        assertThat(b.view().get("k").orElseThrow().version()).isEqualTo(1);
    }

    @Test
    void aDroppedWriteHasAnUnknownOutcomeAndCanBeResentUnderTheSameId() {
        cluster.elect("a");
        RequestId id = RequestId.of("test", "1", StoreTestDsl.bytes(1), a.view().revision());
        StoreTransaction transaction = change(put("k", "1")).withId(id);
        cluster.hold();
        CompletableFuture<CommitOutcome> dropped = commit(a, transaction);
        cluster.dropPending();
        assertThat(dropped).isCompletedWithValue(new CommitOutcome.Unknown());
        cluster.release();
        assertThat(get(a.commit(transaction))).isEqualTo(new CommitOutcome.Done(3, false));
    }

    @Test
    void anExpiredProposalMayStillBeCommitted() {
        cluster.elect("a");
        cluster.cut("a");
        CompletableFuture<CommitOutcome> expired = commit(a, change(put("k", "1")));
        cluster.expire("a");
        assertThat(expired).isCompletedWithValue(new CommitOutcome.Unknown());
        cluster.heal("a");
        assertThat(text(c.view(), "k")).isEqualTo("1");
    }

    @Test
    void withoutAMajorityNothingIsWritten() {
        cluster.elect("a");
        cluster.cut("b");
        done(a, put("k", "1"));
        cluster.cut("c");
        CompletableFuture<CommitOutcome> waiting = commit(a, change(put("k", "2")));
        assertThat(waiting).isNotDone();
        assertThatThrownBy(() -> get(a.leadership().confirm())).isInstanceOf(UnavailableException.class);
        assertThatThrownBy(() -> cluster.elect("a")).isInstanceOf(IllegalStateException.class);
        assertThat(text(a.view(), "k")).isEqualTo("1");
        cluster.heal("c");
        assertThat(waiting.join()).isInstanceOf(CommitOutcome.Done.class);
        assertThat(text(c.view(), "k")).isEqualTo("2");
    }

    @Test
    void watchesSurvivePartitions() {
        cluster.elect("a");
        RecordingWatcher watcher = new RecordingWatcher();
        c.watch(0, "", watcher);
        List<Long> revisions = new ArrayList<>();
        revisions.add(done(a, put("k", "1")));
        cluster.cut("c");
        revisions.add(done(a, put("k", "2")));
        cluster.elect("b");
        revisions.add(done(b, put("k", "3")));
        assertThat(watcher.revisions()).hasSize(1);
        cluster.heal("c");
        assertThat(watcher.revisions()).isEqualTo(revisions);
    }

    @Test
    void listenersAreNotifiedOfEachRoleChange() {
        List<LeadershipState.Role> roles = new ArrayList<>();
        var registration = a.leadership().onChange(state -> roles.add(state.role()));
        cluster.elect("a");
        cluster.elect("b");
        cluster.depose();
        assertThat(roles)
                .containsExactly(
                        LeadershipState.Role.NONE,
                        LeadershipState.Role.LEADER,
                        LeadershipState.Role.FOLLOWER,
                        LeadershipState.Role.NONE);
        registration.close();
        cluster.elect("a");
        assertThat(roles).hasSize(4);
    }

    @Test
    void aWatcherMayWriteAndIsNotReentered() {
        cluster.elect("a");
        List<Long> seen = new ArrayList<>();
        a.watch(0, "", batch -> {
            long revision = ((WatchBatch.Changes) batch).revision();
            if (revision < 10) {
                assertThat(commit(a, change(put("k", "" + revision)))).isCompleted();
            }
            seen.add(revision);
        });
        done(a, put("k", "first"));
        assertThat(seen).containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
    }

    @Test
    void aWatcherThatFailsIsClosedWithoutAffectingOthers() {
        cluster.elect("a");
        RecordingWatcher watcher = new RecordingWatcher();
        a.watch(0, "", batch -> {
            watcher.accept(batch);
            if (batch instanceof WatchBatch.Changes) {
                throw new IllegalStateException("broken");
            }
        });
        long revision = done(a, put("k", "1"));
        done(a, put("k", "2"));
        assertThat(watcher.batches()).hasSize(2);
        assertThat(watcher.batches().getLast()).isEqualTo(new WatchBatch.CutOff(revision - 1));
    }
}
