package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.guests.instances.DeleteInstance;
import dev.covey.master.guests.instances.InstanceFailure;
import dev.covey.model.cluster.ClusterStatus.State;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.GuestKinds;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The deadlines of instances, the release command, and settings that hold for one roll-out. */
final class ElasticLifecycleTest {

    private static final String ROLL_OUT = "{'image': 'two', 'rolloutOverride': {'mode': 'rolling'}}";
    private static final String MIGRATE = "{'releaseCommand': 'manage migrate'}";

    private final ElasticFixture web = new ElasticFixture(2).with(2, 2, "one", RolloutPolicy.LAZY);

    private List<String> events() {
        return web.bench.resources().list(CoreKinds.EVENT).stream()
                .map(event -> event.spec().toString())
                .toList();
    }

    @Test
    void aSlowApplicationIsToldItsDeadlineAndStartsOnceThatIsRaised() {
        web.startupSeconds = 150;
        web.pass(60);
        assertThat(web.state().status().why()).contains("is starting", "deadline of 120 s (--startup-timeout)");
        web.pass(80);
        assertThat(events()).anyMatch(text -> text.contains("not healthy within the start-up deadline of 120 s"));
        web.patch("{'startupTimeoutSeconds': 200}");
        assertThat(web.pass(160).state().healthy()).isEqualTo(2);
    }

    @Test
    void aSlowStartIsNoFailureButAHangAfterItIs() {
        web.startupSeconds = 150;
        web.patch("{'startupTimeoutSeconds': 300, 'unhealthyTimeoutSeconds': 20}");
        web.pass(160, () -> assertThat(web.state().status().state()).isNotEqualTo(State.DEGRADED));
        assertThat(InstanceFailure.list(web.bench.store.view())).isEmpty();
        assertThat(web.placement()).containsOnlyKeys("web-1", "web-2");
        web.hanging.add(web.instances().getFirst().id());
        assertThat(web.pass(30).placement()).containsKey("web-3");
        assertThat(events()).anyMatch(text -> text.contains("unhealthy for 20 s (--unhealthy-timeout)"));
    }

    @Test
    void theSettingsOfARolloutDoNotOutliveIt() {
        web.pass(5).patch("{'image': 'two', 'rolloutOverride': {'mode': 'rolling', 'canary': 1, 'maxSurge': 2}}");
        web.pass(30).patch("{'drainSeconds': 5}");
        assertThat(web.pass(30).running("two")).isEqualTo(1);
        assertThat(web.wanted().defaultRollout()).isEqualTo(RolloutPolicy.LAZY);
        web.patch(ROLL_OUT);
        assertThat(web.pass(40).running("two")).isEqualTo(2);
        assertThat(web.patch(ROLL_OUT).kind()).as("nothing is left to replace").isEqualTo(CoreKinds.CLUSTER);
        web.patch("{'image': 'one'}");
        assertThat(web.pass(40).running("two")).isEqualTo(2);
        assertThat(web.wanted().rollout()).isEqualTo(RolloutPolicy.LAZY);
    }

    @Test
    void aLazyRolloutLeavesARollingClusterRolling() {
        web.pass(5).patch("{'rollout': {'mode': 'rolling'}}");
        web.patch("{'image': 'two', 'rolloutOverride': {'mode': 'lazy'}}");
        assertThat(web.pass(40).running("two")).isZero();
        web.patch("{'image': 'two', 'maxProcesses': 77}");
        assertThat(web.pass(60).running("two")).isEqualTo(2);
        assertThatThrownBy(() -> web.patch("{'rolloutOverride': {'surge': 1}}")).hasMessageContaining("surge");
        assertThatThrownBy(() -> web.patch("{'rolloutOverride': 1}")).hasMessageContaining("rolloutOverride");
    }

    @Test
    void noInstanceOfANewVersionStartsBeforeItsReleaseCommandHasSucceededOnce() {
        web.pass(5).patch(MIGRATE);
        assertThat(web.pass(5).releases).isEmpty();
        web.patch(ROLL_OUT);
        web.pass(5).bench.newTerm();
        web.patch("{'minSize': 3, 'maxSize': 3}");
        web.pass(30, () -> assertThat(web.running("two")).isEqualTo(1));
        assertThat(web.running("one")).as("it grows with the old version").isEqualTo(3);
        assertThat(web.state().status().why()).contains("running in 'web-release-2'");
        var release = web.bench
                .resources()
                .find(GuestKinds.WORKER_INSTANCE, "web-release-2")
                .spec();
        assertThat(release.command()).containsExactly("manage", "migrate");
        web.releaseExit = Optional.of(0);
        web.pass(2).bench.newTerm();
        assertThat(web.pass(90).instances()).hasSize(3);
        assertThat(web.running("two")).isEqualTo(3);
        assertThat(web.releases).hasSize(1);
    }

    @Test
    void aFailedReleaseCommandStopsTheRolloutAndIsRecorded() {
        web.pass(5).patch(MIGRATE);
        web.releaseExit = Optional.of(3);
        web.patch(ROLL_OUT);
        assertThat(web.pass(30).placement()).containsOnlyKeys("web-1", "web-2");
        assertThat(web.wanted().member().image()).isEqualTo("one");
        assertThat(web.state().status().warnings().getFirst()).contains("exit code 3", "logs web-release-2");
        assertThat(InstanceFailure.find(web.bench.store.view(), "web-release-2"))
                .isPresent();
        assertThatThrownBy(() -> web.patch("{'rolloutOverride': {'mode': 'rolling'}}"))
                .hasMessageContainingAll("nothing to roll out", "exit code 3");
        web.releaseExit = Optional.of(0);
        web.patch(ROLL_OUT);
        assertThat(web.pass(60).running("two")).isEqualTo(2);
        assertThat(web.releases).hasSize(2);
    }

    @Test
    void theFirstInstancesWaitForTheReleaseCommandWhichRunsAgainOnlyOnRequest() {
        web.patch("{'releaseCommand': 'sleep 99', 'releaseTimeoutSeconds': 20}");
        assertThat(web.pass(60).instances()).isEmpty();
        assertThat(web.state().status().state()).isEqualTo(State.DEGRADED);
        assertThat(web.state().status().why()).contains("did not finish within 20 s (--release-timeout)");
        web.releaseExit = Optional.of(0);
        web.patch("{'rolloutOverride': {'mode': 'rolling'}}");
        assertThat(web.pass(20).state().healthy()).isEqualTo(2);
        assertThat(web.releases).hasSize(2);
    }

    @Test
    void aReleaseCommandIsNeitherInterruptedByANewerVersionNorMovedFromALostWorker() {
        web.pass(5).patch(MIGRATE);
        web.patch(ROLL_OUT);
        web.pass(5).patch("{'maxProcesses': 77}");
        String worker = Objects.requireNonNull(web.pass(5).placement().get("web-release-2"));
        web.lose(worker);
        assertThat(web.pass(90).placement()).containsEntry("web-release-2", worker);
        assertThat(web.releases).hasSize(1);
        web.run(new DeleteInstance("web-release-2"));
        assertThat(web.pass(15).placement()).containsKey("web-release-3");
    }

    @Test
    void aReleaseCommandGetsAShellOnlyIfItNeedsOne() {
        assertThat(new LifecyclePolicy(9, 9, " /app  migrate --to=3 'b c' ", 9).releaseArguments())
                .containsExactly("/app", "migrate", "--to=3", "b c");
        for (String command : List.of("a && b", "A=1 b", "a $B", "a 'b", "a \"$B\"", "a\nb")) {
            assertThat(new LifecyclePolicy(9, 9, command, 9).releaseArguments())
                    .containsExactly("/bin/sh", "-c", command);
        }
    }
}
