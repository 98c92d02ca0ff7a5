package dev.covey.runtime.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.control.ScriptedStore.ScriptedOutcome;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class ControllerEngineTest {
    private static final Epoch EPOCH = new Epoch(1, 3);

    private final ScriptedStore store = new ScriptedStore(EPOCH);
    private final FakeClock clock = new FakeClock();
    private final List<CommittedPlan> journal = new ArrayList<>();
    private final List<Started> started = new ArrayList<>();

    private record Started(Effect effect, EffectScope scope, CompletableFuture<String> end) {}

    private record Call(String id, String row) implements Effect {}

    /** Copies the rows {@code in/KEY} to {@code out/KEY}. */
    private record Copier(String name, BiFunction<String, ReconcileContext, ReconcilePlan> check)
            implements Controller {
        @Override
        public Set<String> inputs() {
            return Set.of("in/");
        }

        @Override
        public Set<ControllerOutput> outputs() {
            return Set.of(ControllerOutput.rows("out/"));
        }

        @Override
        public Collection<String> keys(Resources resources) {
            return resources.view().list("in/").stream()
                    .map(r -> r.key().substring(3))
                    .toList();
        }

        @Override
        public Collection<String> touched(RowChange change, Resources resources) {
            return List.of(change.key().substring(3));
        }

        @Override
        public ReconcilePlan reconcile(String key, ReconcileContext context) {
            return check.apply(key, context);
        }
    }

    private static String text(StoreView view, String row) {
        return view.get(row).map(r -> Bytes.wrap(r.value()).utf8()).orElse("");
    }

    private static ReconcilePlan copy(String key, ReconcileContext context) {
        String wanted = text(context.view(), "in/" + key);
        if (wanted.equals(text(context.view(), "out/" + key))) {
            return ReconcilePlan.NOTHING;
        }
        byte[] value = Bytes.of(wanted).toArray();
        return ReconcilePlan.of(context.newTransaction().put("out/" + key, value), "copy " + wanted);
    }

    private ControllerEngine engine(BiFunction<String, ReconcileContext, ReconcilePlan> check) {
        return start(new Copier("copier", check));
    }

    private ControllerEngine start(Controller controller) {
        EffectExecutor executor = (effect, scope) -> {
            CompletableFuture<String> end = new CompletableFuture<>();
            started.add(new Started(effect, scope, end));
            return end;
        };
        ControllerEngine.Dependencies dependencies = new ControllerEngine.Dependencies(
                store, new ResourceCache(), new ClusterTime(clock), new SeededIdGenerator(1), executor);
        ControllerRegistry registry = new ControllerRegistry(List.of(controller));
        return new ControllerEngine(EPOCH, registry, dependencies, () -> {}, journal::add).start();
    }

    private Duration settle(ControllerEngine engine) {
        Duration wait = engine.step(clock.nanos());
        for (int i = 0; i < 100 && wait.compareTo(Duration.ofSeconds(1)) < 0; i++) {
            clock.advance(wait);
            wait = engine.step(clock.nanos());
        }
        return wait;
    }

    @Test
    void existingRowsAreReconciledAtStart() {
        store.put("in/a", "1");

        settle(engine(ControllerEngineTest::copy));

        assertThat(store.text("out/a")).isEqualTo("1");
        assertThat(journal).extracting(CommittedPlan::why).containsExactly("copy 1");
    }

    @Test
    void aChangeWakesItsKeyAndOnlyWhatDiffersIsWritten() {
        ControllerEngine engine = engine(ControllerEngineTest::copy);
        settle(engine);
        store.put("in/a", "1");
        settle(engine);
        store.put("in/a", "2");
        settle(engine);
        settle(engine);

        assertThat(store.text("out/a")).isEqualTo("2");
        assertThat(store.transactions).hasSize(2);
    }

    @Test
    void aControllerThatNeedsEveryKeyListsThemOnceForAllWaitingChanges() {
        AtomicInteger listings = new AtomicInteger();
        Copier copier = new Copier("copier", ControllerEngineTest::copy);
        ControllerEngine engine = start(new Controller() {
            @Override
            public String name() {
                return copier.name();
            }

            @Override
            public Set<String> inputs() {
                return copier.inputs();
            }

            @Override
            public Set<ControllerOutput> outputs() {
                return copier.outputs();
            }

            @Override
            public Collection<String> keys(Resources resources) {
                listings.incrementAndGet();
                return copier.keys(resources);
            }

            @Override
            public ReconcilePlan reconcile(String key, ReconcileContext context) {
                return copier.reconcile(key, context);
            }
        });
        settle(engine);
        listings.set(0);
        for (int i = 0; i < 20; i++) {
            store.put("in/" + i, "1");
        }
        settle(engine);

        assertThat(store.view().list("out/")).hasSize(20);
        assertThat(listings).hasValue(1);
    }

    @Test
    void eachTransactionCarriesTheEpochAndAssertsWhatWasRead() {
        store.put("in/a", "1");

        settle(engine(ControllerEngineTest::copy));

        var transaction = store.transactions.getFirst();
        assertThat(transaction.epoch()).isEqualTo(EPOCH);
        assertThat(transaction.conditions().toString()).contains("in/a").contains("out/a");
        assertThat(transaction.actor()).isEqualTo("controller:copier");
    }

    @Test
    void aConflictIsReplannedOnAFreshView() {
        ControllerEngine engine = engine(ControllerEngineTest::copy);
        store.nextOutcomes(ScriptedOutcome.HELD);
        store.put("in/a", "1");
        engine.step(clock.nanos());
        store.put("in/a", "2");
        store.release();
        settle(engine);

        assertThat(store.text("out/a")).isEqualTo("2");
        assertThat(journal).extracting(CommittedPlan::why).containsExactly("copy 2");
    }

    @Test
    void aPlanOfUnknownOutcomeIsNotAppliedTwice() {
        store.put("in/a", "1");
        store.nextOutcomes(ScriptedOutcome.APPLIED_BUT_UNKNOWN);
        settle(engine(ControllerEngineTest::copy));

        assertThat(store.text("out/a")).isEqualTo("1");
        assertThat(store.transactions).hasSize(1);
    }

    @Test
    void aLostPlanOfUnknownOutcomeIsRetried() {
        store.put("in/a", "1");
        store.nextOutcomes(ScriptedOutcome.LOST_AND_UNKNOWN, ScriptedOutcome.LOST_AND_UNKNOWN);
        settle(engine(ControllerEngineTest::copy));

        assertThat(store.text("out/a")).isEqualTo("1");
        assertThat(store.transactions).hasSize(3);
    }

    @Test
    void theEngineStopsPermanentlyWhenAnotherMemberLeads() {
        ControllerEngine engine = engine(ControllerEngineTest::copy);
        settle(engine);
        store.claim(new Epoch(1, 4));
        store.put("in/a", "1");
        settle(engine);
        store.claim(EPOCH);
        store.put("in/b", "1");
        settle(engine);

        assertThat(engine.isOver()).isTrue();
        assertThat(store.text("out/a")).isEmpty();
        assertThat(store.text("out/b")).isEmpty();
    }

    @Test
    void theEngineStopsPermanentlyWhenThisMemberDoesNotLead() {
        store.put("in/a", "1");
        store.nextOutcomes(ScriptedOutcome.NOT_LEADER);
        ControllerEngine engine = engine(ControllerEngineTest::copy);
        settle(engine);

        assertThat(engine.isOver()).isTrue();
        assertThat(store.transactions).hasSize(1);
    }

    @Test
    void aKeyIsRequeuedAfterTheRequestedDelay() {
        store.put("in/a", "1");
        List<Long> polls = new ArrayList<>();
        ControllerEngine engine = engine((key, context) -> {
            polls.add(Duration.ofNanos(context.nanos()).toSeconds());
            return ReconcilePlan.later(Duration.ofSeconds(30));
        });
        for (int i = 0; i < 61; i++) {
            engine.step(clock.nanos());
            clock.advance(Duration.ofSeconds(1));
        }

        assertThat(polls).containsExactly(0L, 30L, 60L);
    }

    @Test
    void anExceptionForOneKeyDoesNotBlockOtherKeys() {
        store.put("in/a", "1");
        store.put("in/b", "1");
        settle(engine((key, context) -> {
            if (key.equals("a")) {
                throw new IllegalStateException("on purpose");
            }
            return copy(key, context);
        }));

        assertThat(store.text("out/b")).isEqualTo("1");
    }

    @Test
    void allKeysAreReconciledAfterTheWatchIsCutOff() {
        ControllerEngine engine = engine(ControllerEngineTest::copy);
        settle(engine);
        store.notifyWatchers(new WatchBatch.CutOff(1));
        store.put("in/a", "1");
        settle(engine);

        assertThat(store.text("out/a")).isEqualTo("1");
    }

    @Test
    void anEffectStartsOnceAndOnlyAfterItsRowIsCommitted() {
        store.put("in/a", "1");
        store.nextOutcomes(ScriptedOutcome.HELD);
        ControllerEngine engine = engine(ControllerEngineTest::copyAndCall);
        settle(engine);
        assertThat(started).isEmpty();

        store.release();
        settle(engine);
        engine.requeue("copier", "a");
        settle(engine);

        assertThat(started).hasSize(1);
        assertThat(started.getFirst().scope().epoch()).isEqualTo(EPOCH);
    }

    private static ReconcilePlan copyAndCall(String key, ReconcileContext context) {
        for (EffectUpdate update : context.news()) {
            if (!(update instanceof EffectUpdate.Progress)) {
                byte[] value = Bytes.of(update.getClass().getSimpleName()).toArray();
                return ReconcilePlan.of(context.newTransaction().put("out/" + key + "/end", value), "ended")
                        .with(new Call("never", "in/" + key));
            }
        }
        boolean ended = context.view().get("out/" + key + "/end").isPresent();
        ReconcilePlan plan = copy(key, context);
        return ended ? plan : plan.with(new Call("call " + key, "out/" + key));
    }

    @Test
    void anEffectsResultIsRedeliveredUntilItIsHandled() {
        store.put("in/a", "1");
        ControllerEngine engine = engine(ControllerEngineTest::reading);
        settle(engine);
        store.nextOutcomes(ScriptedOutcome.LOST_AND_UNKNOWN, ScriptedOutcome.DONE);
        started.getFirst().end().completeExceptionally(refusal());
        settle(engine);

        assertThat(store.text("out/a/end")).isEqualTo("Failed");
        assertThat(started).hasSize(1);
    }

    private static ReconcilePlan reading(String key, ReconcileContext context) {
        context.view().get("out/" + key + "/end");
        return copyAndCall(key, context);
    }

    private static ProblemException refusal() {
        return new ProblemException(new Problem.Failed("on_purpose", "failed on purpose"));
    }

    @Test
    void anEffectWhoseRowIsFromAnEarlierTermDoesNotStart() {
        store.put("in/a", "1");
        store.put("out/a", "1");
        settle(engine((key, context) -> ReconcilePlan.NOTHING.with(new Call("call " + key, "out/" + key))));

        assertThat(started).isEmpty();
    }

    @Test
    void aRunningEffectCannotConfirmLeadershipAfterItsTermEnds() {
        store.put("in/a", "1");
        ControllerEngine engine = engine(ControllerEngineTest::copyAndCall);
        settle(engine);
        EffectScope scope = started.getFirst().scope();
        assertThat(scope.confirm().toCompletableFuture()).isCompleted();

        store.claim(new Epoch(1, 4));

        assertThat(scope.confirm().toCompletableFuture()).isCompletedExceptionally();
        assertThat(scope.stopped()).isFalse();
        engine.stop();
        assertThat(scope.stopped()).isTrue();
    }

    @Test
    void aPlanThatWritesRowsItDoesNotOwnIsNotCommitted() {
        store.put("in/a", "1");
        settle(engine((key, context) -> {
            context.view().get("r/node/x");
            return ReconcilePlan.of(context.newTransaction().put("r/node/x", new byte[0]), "trespass");
        }));

        assertThat(store.transactions).isEmpty();
    }

    @Test
    void aPlanWithoutConditionsOnItsChangesIsNotCommitted() {
        store.put("in/a", "1");
        settle(engine(
                (key, context) -> ReconcilePlan.of(context.newTransaction().put("out/x", new byte[0]), "blind")));

        assertThat(store.transactions).isEmpty();
    }

    @Test
    void aSecondWriterIsRefusedAtRegistration() {
        Copier one = new Copier("one", ControllerEngineTest::copy);
        Copier two = new Copier("two", ControllerEngineTest::copy);

        assertThatThrownBy(() -> new ControllerRegistry(List.of(one, two)))
                .hasMessageContaining("'out/' must have one writer")
                .hasMessageContaining("'one'")
                .hasMessageContaining("'two'");
    }
}
