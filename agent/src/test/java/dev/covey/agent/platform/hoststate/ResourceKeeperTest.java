package dev.covey.agent.platform.hoststate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks are called by hand, with a time that the test chooses. */
final class ResourceKeeperTest {
    private final TaskRunner tasks = new TaskRunner("test");
    private final HostState host = new HostState(new HostPrograms(""), tasks, Clock.system());
    private final ResourceKeeper keeper = host.keeper();
    private final FakeResource resource = new FakeResource();
    private long now;

    private static final class FakeResource implements HostResource {
        long counter;
        boolean present;
        String failure = "";
        boolean ineffective;
        int comparisons;
        int applications;
        CompletableFuture<Boolean> comparing = new CompletableFuture<>();
        CompletableFuture<Boolean> answer = CompletableFuture.completedFuture(true);

        void delete() {
            present = false;
            counter++;
        }

        @Override
        public long changeCounter(long now) {
            return counter;
        }

        @Override
        public Optional<String> drift() {
            comparisons++;
            comparing.complete(true);
            answer.join();
            return present ? Optional.empty() : Optional.of("It was deleted.");
        }

        @Override
        public void apply() throws IOException {
            applications++;
            if (!failure.isEmpty()) {
                throw new IOException(failure);
            }
            present = !ineffective;
        }

        @Override
        public boolean isFilter() {
            return true;
        }

        @Override
        public String remedy() {
            return "Run 'repair'.";
        }
    }

    /** A closed runner drops the timer's tasks. */
    @BeforeEach
    void stopTheTimer() {
        tasks.close();
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            now += HostState.INTERVAL.toNanos();
            keeper.check(now);
        }
    }

    private List<HostAlert.Cause> causes() {
        return host.alerts().stream().map(HostAlert::cause).toList();
    }

    @Test
    void nothingIsComparedWhileTheCounterStays() throws IOException {
        keeper.apply(resource);
        keeper.apply(resource);
        check(10);

        assertThat(resource.applications).isOne();
        assertThat(resource.comparisons).isOne();
        assertThat(host.alerts()).isEmpty();
    }

    @Test
    void aChangeIsRepairedAtTheNextCheckAndReported() throws IOException {
        keeper.apply(resource);
        resource.delete();
        check(1);

        assertThat(resource.present).isTrue();
        assertThat(causes()).containsExactly(HostAlert.Cause.HOST_REPAIRED);
    }

    @Test
    void theFirstApplicationOfAWatchedResourceIsNoRepair() {
        keeper.watch(resource);
        check(1);

        assertThat(resource.present).isTrue();
        assertThat(host.alerts()).isEmpty();
    }

    @Test
    void aRepairThatFailsTwiceDegradesTheNodeUntilItWorks() throws IOException {
        keeper.apply(resource);
        resource.failure = "x".repeat(1000);
        resource.delete();
        check(1);
        assertThat(host.alerts()).isEmpty();

        check(1);
        assertThat(causes()).containsExactly(HostAlert.Cause.DEGRADED);
        assertThat(host.alerts().getFirst().text())
                .startsWith("It was deleted.")
                .endsWith("Run 'repair'.")
                .hasSizeLessThanOrEqualTo(300);

        check(100);
        assertThat(resource.applications).as("with pauses").isLessThan(35);
        resource.failure = "";
        check(5);
        assertThat(causes()).containsExactly(HostAlert.Cause.HOST_REPAIRED);
    }

    @Test
    void aRepairWithoutEffectIsAFailure() {
        resource.ineffective = true;
        keeper.watch(resource);
        check(2);

        assertThat(keeper.isBroken()).isTrue();
        keeper.release();
        assertThat(host.alerts()).isEmpty();
    }

    @Test
    void aFailedReplacementLeavesTheOldResourceKept() throws IOException {
        keeper.apply(resource);
        FakeResource next = new FakeResource();
        next.failure = "No.";

        assertThatThrownBy(() -> keeper.apply(next)).hasMessage("No.");
        resource.delete();
        check(1);

        assertThat(resource.present).isTrue();
    }

    @Test
    void aClosedStateRepairsNothing() throws IOException {
        keeper.apply(resource);
        host.close();
        resource.delete();
        check(1);

        assertThat(resource.present).isFalse();
    }

    @Test
    void aCheckThatIsOverdueHasFailed() throws Exception {
        keeper.apply(resource);
        resource.answer = new CompletableFuture<>();
        Thread hanging = Thread.startVirtualThread(() -> keeper.check(0));
        resource.comparing.join();
        check(5);
        assertThat(causes()).isEmpty();
        check(6);
        assertThat(causes()).containsExactly(HostAlert.Cause.DEGRADED);
        assertThatThrownBy(host::requireFilters).hasMessageContaining("cannot be verified");

        resource.answer.complete(true);
        hanging.join();
        assertThat(causes()).isEmpty();
    }

    @Test
    void aStartDoesNotRelyOnTheLastCheck() throws IOException {
        keeper.apply(resource);
        check(1);
        resource.delete();
        host.requireFilters();
        assertThat(resource.present).isTrue();

        resource.failure = "No.";
        resource.delete();
        assertThatThrownBy(host::requireFilters).hasMessageContaining("cannot be restored");
    }
}
