package dev.covey.master.guests.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the scheduled backups and checks of a repository start. */
final class RepositoryControllerTest {

    private static final String BACKUP = RepositoryJob.Action.SAVE.type;
    private static final String CHECK = RepositoryJob.Action.VERIFY.type;

    private final EngineFixture engine = new EngineFixture(new OperationScheduler(new ScheduledRepositoryJobs()));

    private void schedule(int everyHours, int verifyEveryHours) {
        var repository = new RepositorySpec(
                "/mnt/backups",
                "",
                ResourceSeeder.sealed("passphrase"),
                Optional.empty(),
                new RepositorySchedule(everyHours, verifyEveryHours, List.of(), 1, 0, 0, 0, 0),
                Map.of(),
                engine.clock.instant());
        engine.seed.create("local", repository);
        engine.settle();
    }

    /** Ends each operation as soon as it starts, and returns their types with their hours. */
    private List<String> run(int hours, OperationStatus.State outcome) {
        List<String> started = new ArrayList<>();
        for (int hour = 0; hour <= hours; hour++) {
            for (var operation = unfinished(); operation.isPresent(); operation = unfinished()) {
                OperationSpec spec = operation.get().spec();
                started.add(hour + " " + spec.type());
                engine.seed.status(
                        CoreKinds.OPERATION,
                        operation.get().id(),
                        new OperationStatus(outcome, spec.attempt(), List.of(), List.of(), ""));
                engine.settle();
                assertThat(started).hasSizeLessThan(100);
            }
            engine.clock.advance(Duration.ofHours(1).plusSeconds(1));
            engine.settle();
        }
        return started;
    }

    private Optional<Resource<OperationSpec, OperationStatus>> unfinished() {
        var all = engine.resources().list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.status().isEmpty())
                .toList();
        assertThat(all).as("restic checks a repository only while it is alone").hasSizeLessThan(2);
        return all.stream().findFirst();
    }

    @Test
    void backupsAndChecksKeepTheirOwnIntervalsAndTakeTurns() {
        schedule(4, 6);
        assertThat(run(8, OperationStatus.State.SUCCEEDED))
                .containsExactly("0 " + BACKUP, "0 " + CHECK, "4 " + BACKUP, "6 " + CHECK, "8 " + BACKUP);
    }

    @Test
    void aBackupWaitsForAWorkerThatIsRestarting() {
        var ready = new NodeStatus(NodeStatus.State.READY, engine.clock.instant(), "", "1", List.of());
        var restarting = new NodeStatus(
                NodeStatus.State.RESTARTING,
                ready.since(),
                "",
                "1",
                List.of(),
                Optional.of(PlannedAbsence.AGENT_RESTART));
        engine.seed.node("w", NodeRole.WORKER).status(CoreKinds.NODE, "w", restarting);
        schedule(24, 0);
        assertThat(unfinished()).isEmpty();

        engine.seed.status(CoreKinds.NODE, "w", ready);
        engine.settle();

        assertThat(unfinished()).isPresent();
    }

    @Test
    void aFailedBackupIsRepeatedAfterAnHour() {
        schedule(24, 0);
        assertThat(run(2, OperationStatus.State.FAILED)).containsExactly("0 " + BACKUP, "1 " + BACKUP, "2 " + BACKUP);
    }

    @Test
    void aFailedCheckIsRepeatedAfterADay() {
        schedule(0, 168);
        assertThat(run(30, OperationStatus.State.FAILED)).containsExactly("0 " + CHECK, "24 " + CHECK);
    }
}
