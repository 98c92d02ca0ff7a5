package dev.covey.master.platform.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.RequestLog;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRunnerTest {

    private final MemoryCluster cluster = MemoryCluster.of("a", "b", "c");
    private final Store store = cluster.store("a");
    private final FakeClock clock = new FakeClock();
    private final ResourceCache cache = new ResourceCache();
    private final CommandRunner runner = new CommandRunner(store, clock, new SeededIdGenerator(1), cache);
    private int requests;

    private record TestCommand(Function<CommandContext, CommandPlan> planner) implements Command {
        @Override
        public Kind kind() {
            return VpnKinds.ROUTE;
        }

        @Override
        public String verb() {
            return "test";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            return planner.apply(context);
        }
    }

    @BeforeEach
    void elect() {
        cluster.elect("a");
        run(create("first")).join();
    }

    private CompletableFuture<CommandResult> run(Command command) {
        return run("request " + requests++, command);
    }

    private CompletableFuture<CommandResult> run(String id, Command command) {
        return runner.run(new CommandActor("ada", AccessRole.ADMIN), new IdempotencyKey(id, new byte[0], true), command)
                .toCompletableFuture();
    }

    /** Creates a route that has the next number as a label. */
    private static Command create(String name) {
        return new TestCommand(context -> {
            TransactionBuilder builder = context.newTransaction();
            ResourceMeta meta = context.newMeta(name).labelled(Map.of("n", "" + builder.nextNumber("test", 1)));
            builder.create(meta, new RouteSpec(RouteSpec.Algorithm.ROUND_ROBIN));
            return CommandPlan.of(builder, new Key(VpnKinds.ROUTE, meta.id()), "");
        });
    }

    private static Command label(String name, String value) {
        return new TestCommand(context -> {
            var route = context.resources().find(VpnKinds.ROUTE, name);
            TransactionBuilder builder = context.newTransaction();
            if (!value.equals(route.meta().labels().get("n"))) {
                builder.update(route, route.meta().labelled(Map.of("n", value)), route.spec());
            }
            return CommandPlan.of(builder, route.key(), "");
        });
    }

    private static Command changing(UnaryOperator<TransactionBuilder> change) {
        return new TestCommand(
                context -> CommandPlan.of(change.apply(context.newTransaction()), new Key(VpnKinds.ROUTE, "none"), ""));
    }

    /** Starts a commit that waits, so that the following commands queue up behind it. */
    private void holdOneCommit() {
        cluster.hold();
        assertThat(run(create("held"))).isNotDone();
    }

    private String labelOf(String name) {
        return new Resources(store.view(), cache)
                .find(VpnKinds.ROUTE, name)
                .meta()
                .labels()
                .getOrDefault("n", "");
    }

    private static Problem problem(CompletableFuture<?> result) {
        return ((ProblemException) result.exceptionNow()).problem();
    }

    @Test
    void waitingCommandsShareOneCommitAndGetTheirOwnNumbersAndAuditEntries() {
        holdOneCommit();
        var results = IntStream.range(0, 50).mapToObj(i -> run(create("r" + i))).toList();
        cluster.release();

        assertThat(results.stream().map(result -> result.resultNow().revision()))
                .containsOnly(store.view().revision());
        IntStream.range(0, 50).forEach(i -> assertThat(labelOf("r" + i)).isEqualTo("" + (i + 3)));
        assertThat(store.view().ids(CoreKinds.AUDIT)).hasSize(52);
    }

    @Test
    void eachVersionOfAResourceHasItsOwnRevision() {
        holdOneCommit();
        var results = List.of(run(create("r")), run(label("r", "x")), run(label("r", "y")));
        cluster.release();

        assertThat(results.stream().map(result -> result.resultNow().revision()))
                .doesNotHaveDuplicates()
                .isSorted();
        assertThat(labelOf("r")).isEqualTo("y");
    }

    @Test
    void aRefusalNeverRestsOnAWriteThatIsLost() {
        holdOneCommit();
        var lost = run(create("twice"));
        var second = run(create("twice"));
        cluster.commitNext();
        assertThat(second).isNotDone();
        cluster.dropPending();
        cluster.release();

        assertThat(problem(lost)).isInstanceOf(Problem.Unknown.class);
        assertThat(second.resultNow().repeated()).isFalse();
    }

    @Test
    void aRefusedCommandDoesNotStopTheOthers() {
        holdOneCommit();
        var results = List.of(run(create("twice")), run(create("twice")), run(create("other")));
        cluster.release();

        assertThat(problem(results.get(1))).isInstanceOf(Problem.AlreadyExists.class);
        assertThat(results.get(2).resultNow().revision())
                .isEqualTo(results.get(0).resultNow().revision());
    }

    @Test
    void aDeposedMasterNeitherRefusesNorReportsThatNothingChanges() {
        cluster.cut("a");
        cluster.elect("b");

        assertThat(List.of(run(create("first")), run(label("first", "1")), run(label("missing", "1"))))
                .allSatisfy(result -> assertThat(problem(result)).isInstanceOf(Problem.Unavailable.class));
    }

    @Test
    void anIdleMasterWithoutQuorumAnswersThatNothingWasDone() {
        clock.advance(Duration.ofSeconds(1));
        cluster.cut("a");

        assertThat(problem(run(create("r")))).isInstanceOf(Problem.Unavailable.class);
        assertThat(cluster.pendingCount()).isZero();
    }

    @Test
    void aRepeatedRequestFindsItsOwnResourceInASharedCommit() {
        holdOneCommit();
        var one = run("one", create("r1"));
        var two = run("two", create("r2"));
        cluster.release();

        assertThat(run("two", create("r2")).resultNow())
                .isEqualTo(new CommandResult(
                        two.resultNow().subject(), one.resultNow().revision(), Optional.empty(), true));
    }

    @Test
    void aRequestThatWaitsTwiceIsAppliedOnce() {
        Command count = changing(builder -> builder.put("x/copy/" + builder.nextNumber("copies", 1), new byte[0]));
        holdOneCommit();
        var results = List.of(run("same", count), run("same", count));
        cluster.release();

        assertThat(results.stream().map(result -> result.resultNow().repeated()))
                .containsExactly(false, true);
        assertThat(store.view().list("x/copy/")).hasSize(1);
    }

    @Test
    void aDelayedCopyOfARequestThatChangedNothingDoesNotUndoALaterChange() {
        run("delayed", label("first", "1")).join();
        run(label("first", "later")).join();

        assertThat(run("delayed", label("first", "1")).resultNow().repeated()).isTrue();
        assertThat(labelOf("first")).isEqualTo("later");
    }

    @Test
    void requestsThatChangeNothingShareOneCommitAndAreNotAudited() {
        holdOneCommit();
        var results =
                IntStream.range(0, 5).mapToObj(_ -> run(label("first", "1"))).toList();
        cluster.release();

        assertThat(results.stream().map(result -> result.resultNow().revision()))
                .containsOnly(store.view().revision());
        assertThat(store.view().ids(CoreKinds.AUDIT)).hasSize(2);
    }

    @Test
    void aCommandThatCanNeverCommitFailsAlone() {
        holdOneCommit();
        var before = run(create("before"));
        var conflicting = run(changing(builder -> builder.expect("x/absent", 7).put("x/a", new byte[0])));
        var after = run(create("after"));
        var malformed = run(changing(builder -> builder.put("~reserved", new byte[0])));
        var huge = run(changing(builder -> builder.put("x/b", new byte[StoreTransaction.MAX_BYTES])));
        cluster.release();

        assertThat(List.of(before, after)).allMatch(result -> result.state() == Future.State.SUCCESS);
        assertThat(problem(conflicting)).isInstanceOf(Problem.Unavailable.class);
        assertThat(malformed.exceptionNow()).isInstanceOf(IllegalStateException.class);
        assertThat(problem(huge)).isInstanceOf(Problem.LimitReached.class);
    }

    @Test
    void aConditionThatAnEarlierCommandOfTheGroupBreaksIsStillChecked() {
        holdOneCommit();
        var first = run(changing(builder -> builder.put("x/lock", new byte[0])));
        var second = run(changing(builder -> builder.expectAbsent("x/lock").put("x/work", new byte[0])));
        cluster.release();

        assertThat(first.resultNow().repeated()).isFalse();
        assertThat(problem(second)).isInstanceOf(Problem.Unavailable.class);
        assertThat(store.view().get("x/work")).isEmpty();
    }

    @Test
    void theCacheNeverLearnsARowThatWasNotCommitted() {
        holdOneCommit();
        var lost = run(label("first", "lost"));
        var reader = run(label("first", "lost"));
        cluster.commitNext();
        cluster.dropPending();
        cluster.dropPending();
        cluster.release();
        run(label("first", "kept")).join();

        assertThat(List.of(lost, reader)).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(labelOf("first")).isEqualTo("kept");
    }

    /** Commits one part, and then meets the fault while it plans the second. */
    private static Command twoParts(Runnable fault) {
        return new TestCommand(context -> {
            boolean first = context.resources().view().get("x/part/1").isEmpty();
            if (!first) {
                fault.run();
            }
            TransactionBuilder builder = context.newTransaction().put(first ? "x/part/1" : "x/part/2", new byte[0]);
            CommandPlan plan = CommandPlan.of(builder, new Key(VpnKinds.ROUTE, "none"), "");
            return first ? plan.partial() : plan;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"deposed", "refused"})
    void aCommandThatFailsAfterItsFirstPartSaysSoAndCanBeFinished(String fault) {
        var result = run("parts", twoParts(() -> {
            if (fault.equals("refused")) {
                throw new ProblemException(new Problem.LimitReached("quota", "It is full. Nothing was done."));
            }
            cluster.elect("b");
        }));

        assertThat(store.view().list("x/part/")).hasSize(1);
        assertThat(problem(result).message()).doesNotContain("Nothing was done");
        assertThat(problem(result).code()).isEqualTo("partly_applied");
        cluster.elect("a");
        run("parts", twoParts(() -> {})).join();
        assertThat(store.view().list("x/part/")).hasSize(2);
    }

    /** Offers a request to a master with these keys, and returns whether the master would apply it. */
    private static CommandAttempt attempt(String id) {
        return new CommandAttempt(
                new CommandActor("ada", AccessRole.ADMIN),
                new IdempotencyKey(id, new byte[0], true),
                create("again"),
                DataLossGuard.NONE);
    }

    @Test
    void aRetryAfterARestoreIsToldThatItWasApplied() {
        run("paid", label("first", "x")).join();
        var restored = new KeySpaceView(StoreIncarnation.next(store.view().keys(), 2));
        CommandAttempt retry = attempt("paid");

        new GroupCommit(restored, cache, clock.instant(), new SeededIdGenerator(2)).offer(retry);

        assertThat(problem(retry.result).code()).isEqualTo("already_applied");
    }

    private boolean wouldApply(KeySpace keys, String id) {
        CommandAttempt attempt = attempt(id);
        GroupCommit group = new GroupCommit(new KeySpaceView(keys), cache, clock.instant(), new SeededIdGenerator(2));
        group.offer(attempt);
        return group.contains(attempt);
    }

    @Test
    void aRetryIsNotAppliedAfterItsIdHasLeftTheLog() {
        run("old", label("first", "x")).join();
        KeySpace keys = store.view().keys();
        KeySpace pruned = RequestLog.prune(keys, 0, 2).flatMap(keys::execute).orElseThrow();

        for (KeySpace later : List.of(pruned, StoreIncarnation.next(keys, 2), StoreIncarnation.next(pruned, 2))) {
            assertThat(wouldApply(later, "old")).isFalse();
            assertThat(wouldApply(later, "new")).isTrue();
        }
    }

    @Test
    void anIdWithARevisionIsNotAppliedAgainEvenAfterItsDigestIsGone() {
        String old = "rev-%d:a".formatted(store.view().revision());
        run(old, label("first", "x")).join();
        IntStream.range(0, 140).forEach(i -> run(label("first", "v" + i)).join());
        KeySpace keys = store.view().keys();
        for (int i = 0; i < 140; i++) {
            keys = RequestLog.prune(keys, 0, 1).flatMap(keys::execute).orElseThrow();
        }

        assertThat(keys.list(KeyRange.prefix(Bytes.of("~request-digests/")))).hasSize(128);
        assertThat(wouldApply(keys, old)).isFalse();
        assertThat(wouldApply(
                        keys, new IdempotencyKey(old, new byte[0]).part("1").id()))
                .isFalse();
        assertThat(wouldApply(keys, "rev-%d:b".formatted(keys.revision()))).isTrue();
    }
}
