package dev.covey.master.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.control.EngineFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FailureHistoryControllerTest {
    private final EngineFixture bench = new EngineFixture(new FailureHistoryController());

    private void crash(String id) {
        bench.seed.create(
                id,
                new WorkerInstanceSpec(
                        "i",
                        "f",
                        true,
                        List.of(),
                        Map.of(),
                        List.of(),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.KEEP,
                        LaunchSettings.NONE));
        bench.seed.status(GuestKinds.INSTANCE, id, new InstanceStatus(InstanceStatus.State.FAILED, "w", "Code 1."));
    }

    private List<InstanceFailure> failures() {
        return InstanceFailure.list(bench.store.view());
    }

    @Test
    void aFailureOutlivesItsInstanceByADay() {
        crash("a");
        bench.pass(Duration.ofSeconds(1));
        bench.seed.delete(GuestKinds.INSTANCE, "a");
        bench.pass(Duration.ofHours(23));
        assertThat(failures()).extracting(InstanceFailure::reason).containsExactly("Code 1.");
        bench.pass(Duration.ofHours(2));
        assertThat(failures()).isEmpty();
    }

    @Test
    void failuresBeyondTheLimitCauseNoEndlessWrites() {
        for (int i = 0; i < FailureHistoryController.MAX_FAILURES + 20; i++) {
            crash("a" + i);
        }
        bench.pass(Duration.ofSeconds(20));
        List<InstanceFailure> kept = failures();
        bench.pass(Duration.ofMinutes(1));
        assertThat(failures()).hasSize(FailureHistoryController.MAX_FAILURES).isEqualTo(kept);
    }
}
