package dev.covey.master.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.notifications.MailEffect;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ConfirmationCode;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperationsControllerTest {
    private record Described(String type, boolean resumable) implements OperationJob {
        @Override
        public List<String> stages() {
            return List.of("reach", "install", "join");
        }

        @Override
        public String run(JobContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private final EngineFixture bench = new EngineFixture(new OperationsController(
            new JobRegistry(List.of(new Described("resumable", true), new Described("single", false)))));

    private void start(String type) {
        bench.seed.create("o", OperationSpec.of(type, "x", "admin:a", Map.of()));
        bench.settle();
    }

    private void change(int attempt, boolean cancelled) {
        bench.seed.change(
                CoreKinds.OPERATION,
                "o",
                s -> new OperationSpec(
                        s.type(), s.subject(), s.actor(), s.parameters(), attempt, cancelled, s.confirmation()));
        bench.settle();
    }

    private OperationStatus status() {
        return bench.resources().require(CoreKinds.OPERATION, "o").status().orElseThrow();
    }

    private List<State> stages() {
        return status().stages().stream().map(OperationStatus.Stage::state).toList();
    }

    private EngineFixture.Started last() {
        return bench.started.getLast();
    }

    private void fail(String why) {
        last().end().completeExceptionally(new ProblemException(new Problem.Failed("on_purpose", why)));
        bench.settle();
    }

    @Test
    void anOperationRunsThroughItsStagesAndSucceeds() {
        start("single");
        assertThat(status().state()).isEqualTo(State.RUNNING);
        assertThat(stages()).containsOnly(State.PENDING);

        last().scope().reportProgress("reach", "");
        last().scope().reportProgress("install", "copying");
        bench.settle();
        assertThat(stages()).containsExactly(State.SUCCEEDED, State.RUNNING, State.PENDING);
        assertThat(status().log()).containsExactly("copying");

        last().end().complete("node-7");
        bench.settle();
        assertThat(status().state()).isEqualTo(State.SUCCEEDED);
        assertThat(stages()).containsOnly(State.SUCCEEDED);
        assertThat(status().result()).isEqualTo("node-7");
        assertThat(bench.started).hasSize(1);
        assertThat(bench.store.view().list("e/")).isEmpty();
    }

    @Test
    void anOperationFailsAtTheRunningStageAndCanBeRetried() {
        start("single");
        last().scope().reportProgress("reach", "");
        bench.settle();
        fail("no route to host");
        assertThat(status().state()).isEqualTo(State.FAILED);
        assertThat(stages()).containsExactly(State.FAILED, State.PENDING, State.PENDING);
        assertThat(status().stages().getFirst().message()).isEqualTo("no route to host");
        assertThat(status().result()).isEqualTo("no route to host");

        change(2, false);
        assertThat(status().attempt()).isEqualTo(2);
        assertThat(bench.started).hasSize(2);

        last().end().complete("");
        bench.settle();
        assertThat(status().state()).isEqualTo(State.SUCCEEDED);
    }

    @Test
    void progressOfAnEarlierAttemptIsIgnored() {
        start("single");
        EngineFixture.Started first = last();
        fail("once");
        change(2, false);
        first.scope().reportProgress("join", "a ghost");
        bench.settle();

        assertThat(status().log()).doesNotContain("a ghost");
        assertThat(stages()).containsOnly(State.PENDING);
    }

    @Test
    void aCancelledOperationEndsWhenItsJobStops() {
        start("single");
        change(1, true);
        assertThat(status().state()).isEqualTo(State.RUNNING);
        fail("The operation was cancelled.");

        assertThat(status().state()).isEqualTo(State.CANCELLED);
    }

    @Test
    void theNextLeaderResumesResumableOperationsAndFailsOthers() {
        start("resumable");
        bench.newTerm();
        assertThat(bench.started).hasSize(2);
        assertThat(status().state()).isEqualTo(State.RUNNING);
        assertThat(status().log()).contains("It is taken over by the new active master.");

        bench.seed.create("p", OperationSpec.of("single", "x", "a", Map.of()));
        bench.settle();
        bench.newTerm();
        OperationStatus other =
                bench.resources().require(CoreKinds.OPERATION, "p").status().orElseThrow();
        assertThat(other.state()).isEqualTo(State.FAILED);
        assertThat(other.log().getLast()).contains("active master changed");
        assertThat(bench.started).hasSize(4);
    }

    @Test
    void aResumableOperationRestartsIfLeadershipCouldNotBeConfirmed() {
        start("resumable");
        last().scope().reportProgress("install", "");
        doubt();
        assertThat(status().state()).isEqualTo(State.RUNNING);
        assertThat(bench.started).hasSize(2);
        last().end().complete("");
        bench.settle();
        assertThat(status().state()).isEqualTo(State.SUCCEEDED);

        bench.seed.delete(CoreKinds.OPERATION, "o");
        start("single");
        doubt();
        assertThat(status().state()).isEqualTo(State.FAILED);
    }

    private void doubt() {
        Problem doubt = new Problem.Conflict(EffectScope.UNCONFIRMED, "not confirmed");
        last().end().completeExceptionally(new ProblemException(doubt));
        bench.settle();
    }

    private void startWithCode() {
        startWithCode(0);
        bench.pass(Duration.ofSeconds(500));
        assertThat(bench.started).isEmpty();
    }

    private void startWithCode(int letters) {
        ConfirmationCode code =
                ConfirmationCode.of(ResourceSeeder.sealed("1"), bench.time.now().plusSeconds(600));
        OperationSpec spec = OperationSpec.of("resumable", "x", "admin:a", Map.of());
        bench.seed.create("o", spec.with(code));
        bench.settle();
        assertThat(status().state()).isEqualTo(State.AWAITING_CODE);
        assertThat(bench.started).hasSize(letters);
    }

    private void tried(boolean right) {
        bench.seed.change(
                CoreKinds.OPERATION,
                "o",
                s -> s.with(s.confirmation().orElseThrow().tried(right)));
        bench.settle();
    }

    @Test
    void anOperationThatNeedsACodeStartsOnceItIsEntered() {
        startWithCode();
        bench.newTerm();
        tried(false);
        assertThat(status().state()).isEqualTo(State.AWAITING_CODE);
        tried(true);
        assertThat(status().state()).isEqualTo(State.RUNNING);
        assertThat(bench.started).hasSize(1);
    }

    @Test
    void anExpiredCodeOrTooManyWrongOnesCancelTheOperation() {
        startWithCode();
        bench.pass(Duration.ofSeconds(101));
        assertThat(status().state()).isEqualTo(State.CANCELLED);
        assertThat(status().result()).contains("not entered in time");

        bench.seed.delete(CoreKinds.OPERATION, "o");
        startWithCode();
        for (int i = 0; i < ConfirmationCode.TRIES; i++) {
            tried(false);
        }
        assertThat(status().result()).contains("Too many wrong codes");
        assertThat(bench.started).isEmpty();
    }

    private static String mailed(EngineFixture.Started started) {
        return ((MailEffect) started.effect()).letter().id();
    }

    @Test
    void aCodeIsMailedAgainOnlyIfTheOutcomeIsUnknown() {
        bench.seed.cluster("c").mail("c", "ops@example.org");
        ConfirmationCode code =
                ConfirmationCode.of(ResourceSeeder.sealed("1"), bench.time.now().plusSeconds(600));
        OperationSpec spec = OperationSpec.of("resumable", "a to b", "admin:a", Map.of());
        bench.seed.create("o", spec.with(code));
        bench.settle();
        bench.pass(Duration.ofSeconds(10));
        assertThat(bench.started).hasSize(1);

        bench.newTerm();
        assertThat(bench.started).hasSize(2);
        assertThat(mailed(last())).isEqualTo(mailed(bench.started.getFirst()));
        last().end().complete("250 queued");
        bench.settle();
        assertThat(status().log().getLast()).isEqualTo("the code was mailed to ops@example.org");

        tried(false);
        bench.newTerm();
        assertThat(bench.started).hasSize(2);
        tried(true);
        last().end().complete("moved");
        bench.settle();
        assertThat(status().state()).isEqualTo(State.SUCCEEDED);
        assertThat(bench.store.view().list("e/")).isEmpty();
    }

    @Test
    void aCodeThatCannotBeMailedStaysValidAndTheLogSaysHowToReadIt() {
        bench.seed.cluster("c").mail("c", "ops@example.org");
        startWithCode(1);
        fail("no route to host");
        assertThat(status().state()).isEqualTo(State.AWAITING_CODE);
        assertThat(status().log().getLast()).contains("covey operation show --code o", "no route to host");

        bench.pass(Duration.ofSeconds(30));
        assertThat(bench.started).hasSize(1);
        tried(true);
        assertThat(status().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void anUnknownOperationTypeFailsAtOnce() {
        start("from-the-future");

        assertThat(status().state()).isEqualTo(State.FAILED);
        assertThat(bench.started).isEmpty();
    }
}
