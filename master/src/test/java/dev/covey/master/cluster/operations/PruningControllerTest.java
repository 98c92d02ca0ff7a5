package dev.covey.master.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.administrators.CloseSession;
import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Key;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.SessionSpec;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.cluster.access.TokenSpec;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreTransaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PruningControllerTest {
    private final EngineFixture bench = new EngineFixture(new PruningController());
    private final SeededIdGenerator ids = new SeededIdGenerator(3);

    private void event(Instant at) {
        EventSpec event = new EventSpec(EventSpec.Severity.NOTICE, "test", "", "a test");
        bench.seed.commit(new TransactionBuilder(bench.store.view()).event(TimeOrderedIds.id(at, ids), at, event));
    }

    @Test
    void eventsArePrunedByAgeAndCount() {
        Instant now = bench.clock.instant();
        for (int i = 0; i < 40; i++) {
            event(now.minus(Duration.ofDays(31)).plusSeconds(i));
        }
        for (int i = 0; i < 2_010; i++) {
            event(now.minusSeconds(3000 - i));
        }
        bench.pass(Duration.ofMinutes(2));

        assertThat(bench.store.view().list("r/event/")).hasSize(2_000);
    }

    @Test
    void oldAuditLinesArePrunedDespiteConcurrentWrites() {
        Instant now = bench.clock.instant();
        for (int i = 0; i < 90; i++) {
            bench.seed.commit(audit(now.minus(Duration.ofDays(401)).plusSeconds(i)));
        }
        for (int i = 0; i < 5; i++) {
            bench.cluster.hold();
            TransactionBuilder line = audit(bench.clock.instant());
            var written = bench.store.commit(StoreTransaction.of(line.conditions(), line.changes(), "ada", "a test"));
            bench.pass(Duration.ofMinutes(1));
            bench.cluster.release();
            assertThat(written).isDone();
        }
        bench.settle();

        assertThat(bench.store.view().list("r/audit/")).hasSize(5);
    }

    @Test
    void theAuditLogStaysBoundedBetweenTwoPeriodicRuns() {
        bench.settle();
        for (int i = 0; i < 14; i++) {
            TransactionBuilder lines = new TransactionBuilder(bench.store.view());
            IntStream.range(0, 1_000)
                    .forEach(_ ->
                            lines.addAll(List.of(), audit(bench.clock.instant()).changes()));
            bench.seed.commit(lines);
            bench.settle();
        }

        assertThat(bench.store.view().list("r/audit/")).hasSize(10_000);
    }

    @Test
    void failedLoginsDisplaceOnlyEachOther() {
        Instant now = bench.clock.instant();
        bench.seed.commit(audit(now.minusSeconds(1)));
        AuditSpec line = new AuditSpec("network:192.0.2.1", "session.fail", "", "");
        for (int i = 0; i < 2_010; i++) {
            String id = TimeOrderedIds.id(now, ids) + AuditSpec.ANONYMOUS_ID_SUFFIX;
            bench.seed.commit(new TransactionBuilder(bench.store.view()).audit(id, now, line));
        }
        bench.pass(Duration.ofMinutes(2));

        assertThat(bench.resources().list(CoreKinds.AUDIT))
                .hasSize(2_001)
                .anyMatch(kept -> kept.spec().actor().equals("ada"));
    }

    @Test
    void aFloodOfOneActionDisplacesNoRarerEntries() {
        Instant now = bench.clock.instant();
        CommandContext mallory =
                new CommandContext(bench.resources(), now, ids, new CommandActor("mallory", AccessRole.ADMIN));
        bench.seed.commit(audited(mallory, new KindCommand(CoreKinds.TOKEN, "create", _ -> nothing(mallory))));
        bench.seed.commit(audit(now.minusSeconds(1)));
        for (int i = 0; i < 11; i++) {
            TransactionBuilder lines = mallory.newTransaction();
            for (int n = 0; n < 1_000; n++) {
                var actor = new CommandActor("mallory for " + i + "." + n, AccessRole.ADMIN);
                var context = new CommandContext(mallory.resources(), now.plusSeconds(1), ids, actor);
                lines.addAll(List.of(), audited(context, new CloseSession("s")).changes());
            }
            bench.seed.commit(lines);
        }
        bench.pass(Duration.ofMinutes(2));

        assertThat(bench.resources().list(CoreKinds.AUDIT))
                .hasSize(10_000)
                .extracting(entry -> entry.spec().action())
                .contains("token.create", "user.create");
    }

    private static CommandPlan nothing(CommandContext context) {
        return CommandPlan.of(context.newTransaction(), new Key(CoreKinds.TOKEN, "t"), "");
    }

    private static TransactionBuilder audited(CommandContext context, Command command) {
        CommandPlan plan = command.plan(context);
        context.audit(command, plan);
        return plan.builder();
    }

    private TransactionBuilder audit(Instant at) {
        AuditSpec line = new AuditSpec("ada", "user.create", "user/1", "");
        return new TransactionBuilder(bench.store.view()).audit(TimeOrderedIds.id(at, ids), at, line);
    }

    @Test
    void sessionsArePrunedAtExpiryAndTokensAndJoinStringsADayLater() {
        Instant soon = bench.clock.instant().plusSeconds(60);
        bench.seed.create("s", new SessionSpec("a", "hash", soon));
        bench.seed.create("t", new TokenSpec(AccessRole.ADMIN, "hash", "a", "", TokenScope.ALL, Optional.of(soon)));
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put(SecretIndex.TOKEN.put("hash", "t")));
        bench.seed.create("ever", new TokenSpec(AccessRole.ADMIN, "hash2", "a", "", TokenScope.ALL, Optional.empty()));
        bench.seed.create("j", JoinStringSpec.withoutApproval(Set.of(NodeRole.WORKER), "hash", soon, 1, ""));
        bench.pass(Duration.ofMinutes(3));
        assertThat(bench.resources().get(CoreKinds.SESSION, "s")).isEmpty();
        assertThat(bench.resources().get(CoreKinds.TOKEN, "t")).isPresent();

        bench.clock.advance(Duration.ofDays(1));
        bench.pass(Duration.ofMinutes(7));

        assertThat(bench.resources().list(CoreKinds.TOKEN))
                .extracting(t -> t.id())
                .containsExactly("ever");
        assertThat(bench.store.view().list("x/token/")).isEmpty();
        assertThat(bench.resources().list(CoreKinds.JOIN_STRING)).isEmpty();
    }

    @Test
    void finishedOperationsArePrunedAfterAMonthAndRunningOnesAreKept() {
        operation("old", OperationStatus.State.FAILED);
        operation("running", OperationStatus.State.RUNNING);
        bench.clock.advance(Duration.ofDays(31));
        bench.pass(Duration.ofMinutes(7));

        assertThat(bench.resources().list(CoreKinds.OPERATION))
                .extracting(o -> o.id())
                .containsExactly("running");
        assertThat(bench.store.view().get("s/operation/old")).isEmpty();
        assertThat(bench.store.view().get("n/operation/old")).isEmpty();
    }

    private void operation(String id, OperationStatus.State state) {
        bench.seed.create(id, OperationSpec.of("t", "", "a", Map.of()));
        bench.seed.status(CoreKinds.OPERATION, id, new OperationStatus(state, 1, List.of(), List.of(), ""));
    }

    @Test
    void nothingIsWrittenIfThereIsNothingToPrune() {
        event(bench.clock.instant());
        long before = bench.store.view().revision();
        bench.pass(Duration.ofMinutes(30));

        assertThat(bench.store.view().revision()).isEqualTo(before);
    }
}
