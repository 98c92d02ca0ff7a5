package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.wire.v1.AbsenceKind;
import dev.covey.wire.v1.ExitReport;
import dev.covey.wire.v1.Item;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every end of an instance is reported with its true cause. */
final class InstanceExitCauseTest extends ReconcilerFixture {

    private String end(InstanceEngine.Container how) {
        engine.containers.put("a", how);
        assertThat(step()).isEqualTo("failed");
        String why = report.current().getItems(0).getWhy();
        assertThat(step(Duration.ofMinutes(2))).isEqualTo("active");
        ExitReport exit = report.current().getItems(0).getExit();
        assertThat(why).startsWith(exit.getMessage());
        return exit.getReason() + ": " + exit.getMessage();
    }

    @Test
    void anExitIsReportedWithItsReasonAndStaysAfterTheRestart() {
        String id = "c".repeat(64);
        String kill =
                "6,9,8,-;oom-kill:constraint=CONSTRAINT_%1$s,nodemask=(null),cpuset=x,mems_allowed=0,%3$s,task_memcg=/covey1/libpod-%2$s,task=sh,pid=7,uid=0";
        InstanceEngine.Container killed = new InstanceEngine.Container(id, false, 137);
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setMemoryBytes(64 << 20);
        engine.delivered = true;
        want(item.build());
        step();
        assertThat(report.current().getItems(0).hasExit()).isFalse();

        assertThat(end(new InstanceEngine.Container(id, false, 7))).isEqualTo("EXITED: It exited (exit code 7).");
        oomKills.add(kill.formatted("MEMCG", id, "oom_memcg=/covey1/libpod-" + id));
        assertThat(end(killed)).startsWith("OUT_OF_MEMORY").endsWith("limit of 64 MiB (exit code 137).");
        assertThat(end(killed)).isEqualTo("SIGNAL: It was killed by SIGKILL (exit code 137).");
        oomKills.add(kill.formatted("MEMCG", id, "oom_memcg=/covey1"));
        assertThat(end(killed)).contains("its worker ran out of memory");
        oomKills.add(kill.formatted("NONE", id, "global_oom"));
        assertThat(end(killed)).contains("its worker ran out of memory");
        oomKills.add(kill.formatted("MEMCG", id, "oom_memcg=/covey1/libpod-" + id));
        clock.advance(Duration.ofMinutes(1));
        assertThat(end(killed)).as("it had survived that kill").startsWith("SIGNAL");
    }

    @ParameterizedTest
    @CsvSource({
        "139, first-boot, always, false, SIGNAL, active",
        "0, first-boot, always, false, EXITED, active",
        "0, first-boot, onFailure, false, EXITED, stopped",
        "7, first-boot, never, false, EXITED, stopped",
        "0, second-boot, always, false, WORKER_CRASH, active",
        "137, second-boot, never, false, WORKER_CRASH, active",
        "143, second-boot, never, true, '', active"
    })
    void aNewAgentKnowsWhyAnInstanceHasEnded(
            int code, String boot, String policy, boolean shutDown, String reason, String state) {
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setRestartPolicy(policy);
        engine.delivered = true;
        want(item.build());
        step();
        if (shutDown) {
            runs.shutDown("a");
            step(); // it has not ended yet
        }
        engine.containers.put("a", new InstanceEngine.Container("c", false, code));

        startAgent(boot);

        assertThat(step()).isEqualTo(state);
        assertThat(report.current().getItems(0).getExit().getReason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({"always, false, failed", "never, false, stopped", "always, true, active", "never, true, stopped"})
    void aCrashAfterAFailedUpdateIsReportedAndFollowsTheRestartPolicy(String policy, boolean agentDies, String state) {
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setRestartPolicy(policy);
        engine.delivered = true;
        want(item.build());
        step();
        engine.updatesFail = true;
        assertThat(step()).isEqualTo("failed");

        engine.containers.put("a", new InstanceEngine.Container("c", false, 137));
        if (agentDies) {
            startAgent("first-boot");
        }

        assertThat(step()).isEqualTo(state);
        assertThat(report.current().getItems(0).getExit().getReason()).isEqualTo("SIGNAL");
    }

    /** The application handles the watchdog's signal, and exits with code 0 after the masters are back. */
    @ParameterizedTest
    @ValueSource(strings = {"", "onFailure", "never"})
    void aStopByTheWatchdogIsReportedAsSuchAndIsNoExitToTheRestartPolicy(String policy) {
        engine.delivered = true;
        want(singleton().toBuilder()
                .setInstance(singleton().getInstance().toBuilder().setRestartPolicy(policy))
                .build());
        step();
        confirm(LEASE);
        assertThat(step()).isEqualTo("active");

        now += LEASE.toNanos();
        confirm(LEASE);
        engine.stop("a", 0);

        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).getExit().getReason()).isEqualTo("LEASE_EXPIRED");
        assertThat(report.current().getItems(0).getExit().hasCode()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, WORKER_SHUTDOWN", "false, SIGNAL"})
    void nothingStartsAgainOnAMachineThatShutsDown(boolean shutDown, String reason) {
        engine.delivered = true;
        want(item(true));
        assertThat(step()).isEqualTo("active");

        report.announce(AbsenceKind.EVACUATION);
        assertThat(step()).isEqualTo("active");
        if (shutDown) {
            runs.shutDown("a");
        }
        engine.containers.put("a", new InstanceEngine.Container("c", false, 143));

        assertThat(step()).isEqualTo("stopped");
        assertThat(step()).isEqualTo("stopped");
        assertThat(report.current().getItems(0).getExit().getReason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopForAMigrationThatFailsIsNoExitToTheRestartPolicy(boolean agentDies) {
        Item.Builder item = item(true).toBuilder();
        item.getInstanceBuilder().setRestartPolicy("never");
        engine.delivered = true;
        want(item.build());
        step();

        runs.expectEnd("a");
        engine.stop("a", 0);
        if (agentDies) {
            startAgent("first-boot");
        }

        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).hasExit()).isFalse();
    }

    @Test
    void aSingletonThatWasStoppedWithItsAssignmentHasNotCrashed() {
        engine.delivered = true;
        want(singleton());
        step();
        confirm(LEASE);
        assertThat(step()).isEqualTo("active");

        want();
        step();
        engine.containers.put("a", new InstanceEngine.Container("c", false, 137));
        want(singleton());
        step();

        assertThat(report.current().getItems(0).hasExit()).isFalse();
    }

    @Test
    void aCrashBeforeAnUpdateIsNotTheFailureOfTheNewSettings() {
        engine.delivered = true;
        want(item(true));
        step();
        engine.containers.put("a", new InstanceEngine.Container("c", false, 1));
        Item.Builder updated = item(true).toBuilder();
        updated.getInstanceBuilder().setGeneration(2);
        want(updated.build());

        assertThat(step()).isEqualTo("active");
        assertThat(report.current().getItems(0).getExit().getCode()).isOne();
    }
}
