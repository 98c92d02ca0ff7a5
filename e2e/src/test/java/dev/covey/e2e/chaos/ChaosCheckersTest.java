package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checkers accept and reject hand-made histories. All steps last from second 100 to second 200. */
final class ChaosCheckersTest {

    /** Reads steps such as {@code POWER_CUT:w1 CHANGE}. The names of masters start with m. */
    private static ChaosTimeline timeline(String steps) {
        ChaosTimeline timeline = new ChaosTimeline();
        for (String step : steps.split(" ", -1)) {
            String[] parts = (step + ":").split(":", -1);
            timeline.add(new TimelineEntry(
                    "step",
                    StepKind.valueOf(parts[0]),
                    parts[1],
                    parts[1].startsWith("m"),
                    100,
                    Double.POSITIVE_INFINITY));
        }
        timeline.recovered(200);
        return timeline;
    }

    private static void assertFound(List<ChaosFinding> findings, @Nullable String expected) {
        if (expected == null) {
            assertThat(findings).isEmpty();
        } else {
            assertThat(findings)
                    .singleElement()
                    .extracting(ChaosFinding::text)
                    .asString()
                    .contains(expected);
        }
    }

    /** A guest that has synced a line a second on w1 until {@code stop}, and starts again. */
    private static List<GuestRun> runs(int stop, String node, int start, int lost) {
        return List.of(
                new GuestRun("w1", 0, 0, 0, stop, stop), new GuestRun(node, start, stop - lost, stop - lost, 999, 999));
    }

    @ParameterizedTest
    @CsvSource({
        "SHUTDOWN:w1, 110, w2, 130, 0,",
        "SHUTDOWN:w1, 110, w2, 130, 26, 'synced 110 on w1, and found 84 on w2'",
        "EVACUATION:w1, 110, w2, 130, 1, lines were lost",
        "EVACUATION:w2, 110, w1, 130, 0, It was stopped",
        "SINGLETON_IN_TRASH:w1, 110, w1, 130, 0,",
        "SINGLETON_IN_TRASH:w1, 110, w1, 130, 1, lines were lost",
        "USERS_IN_TRASH:w1, 110, w1, 130, 0, It was stopped",
        "MAINTENANCE:w1, 110, w1, 130, 0, It was stopped",
        "MAINTENANCE, 110, w1, 130, 0, It was stopped",
        "POWER_CUT:w1, 110, w2, 130, 60,",
        "POWER_CUT:w1, 110, w2, 130, 61, lines were lost",
        "POWER_CUT:w1, 110, w1, 130, 1, lines were lost",
        "POWER_CUT:w1, 210, w2, 230, 0, It was stopped",
        "POWER_CUT:m1, 110, w1, 130, 0, It was stopped",
        "POWER_CUT:m1 CHANGE, 110, w1, 130, 0, It was stopped",
        "POWER_CUT:m1 SHUTDOWN:w2, 110, w1, 130, 0, It was stopped",
        "POWER_CUT:m1 SHUTDOWN:m2, 110, w1, 130, 0,",
        "POWER_CUT:m1 MAINTENANCE, 110, w1, 130, 0,",
        "PARTITION:w1, 130, w2, 129, 0, at once",
        "RESTORE, 110, w1, 130, 0,",
        "RESTORE PARTITION:w2, 110, w2, 130, 30, lines were lost"
    })
    void aSingletonStopsAndLosesDataOnlyAsPromised(
            String steps, int stop, String node, int start, int lost, @Nullable String expected) {
        assertFound(GuestChecker.singleton(runs(stop, node, start, lost), 60, timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource({
        "SHUTDOWN:w1, 0,",
        "POWER_CUT:w1, 0,",
        "POWER_CUT:w1, 1, lines were lost",
        "EVACUATION:w1, 0, It was stopped",
        "AGENT_FAULT:w1, 0, It was stopped",
        "RESTORE, 0, It was stopped"
    })
    void aVirtualMachineStopsOnlyWithItsWorker(String steps, int lost, @Nullable String expected) {
        assertFound(GuestChecker.virtualMachine(runs(110, "w1", 130, lost), timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource({
        "POWER_CUT:w2, false, 102, 12,",
        "POWER_CUT:w2, false, 102, 13, failed",
        "POWER_CUT:w2, false, 104, 1, failed",
        "POWER_CUT:w2, false, 90, 1, failed",
        "POWER_CUT:m1, false, 101, 1, failed",
        "POWER_CUT:w2 EVACUATION:w1, false, 150, 99,",
        "SHUTDOWN:w2, false, 101, 3, failed (and 2 more)",
        "AGENT_FAULT:w1 AGENT_FAULT:w2, false, 101, 1, failed",
        "POWER_CUT:w1, true, 150, 9,",
        "SHUTDOWN:w1, true, 150, 9,",
        "USERS_IN_TRASH:w1, true, 150, 9,",
        "USERS_IN_TRASH:w1, false, 150, 1, failed",
        "SINGLETON_IN_TRASH:w1, true, 150, 1, failed",
        "POWER_CUT:w2, true, 101, 1, failed",
        "MAINTENANCE:w1, true, 101, 1, failed"
    })
    void requestsFailOnlyWithTheirServer(String steps, boolean vpn, int start, int count, @Nullable String expected) {
        var failures = Collections.nCopies(count, new TrafficChecker.Failure(vpn, start, start + 1, "failed"));

        assertFound(TrafficChecker.check(failures, "w1", timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource({
        "POWER_CUT:m1, ACKNOWLEDGED, 1,",
        "POWER_CUT:m1, ACKNOWLEDGED, 0, has it 0 times",
        "POWER_CUT:m1, ACKNOWLEDGED, 2, has it 2 times",
        "POWER_CUT:m1, UNKNOWN, 0,",
        "POWER_CUT:m1, UNKNOWN, 1,",
        "POWER_CUT:m1, UNKNOWN, 2, has it 2 times",
        "POWER_CUT:m1, REFUSED, 1, has it 1 times",
        "RESTORE, ACKNOWLEDGED, 0,"
    })
    void aWriteIsAppliedAsItsAnswerSaid(
            String steps, WriteHistory.Outcome outcome, int count, @Nullable String expected) {
        WriteHistory history = new WriteHistory("API");
        history.add(new WriteHistory.Write(5, 110, 111, outcome));
        history.add(new WriteHistory.Write(6, 299, 301, WriteHistory.Outcome.ACKNOWLEDGED));

        history.verify("m2", 300, Collections.nCopies(count, 5L), timeline(steps));

        assertFound(history.findings(timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource({"PARTITION:m1,", "RESTORE,", "PARTITION:w1, No master", "SHUTDOWN:m1, No master", "SWAP:w1, No master"})
    void onlyAFaultOnAMasterStopsWrites(String steps, @Nullable String expected) {
        WriteHistory history = new WriteHistory("API");
        history.addOutage(110, 112, "");

        assertFound(history.findings(timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POWER_CUT:w1 | alarm   | node_lost       | Node 'w1' is lost.       |
            POWER_CUT:w2 | alarm   | node_lost       | Node 'w1' is lost.       | node_lost
            SHUTDOWN:w1  | alarm   | node_lost       | Node 'w1' is lost.       | node_lost
            SHUTDOWN:w1  | warning | volume_failover | It failed over.          | volume_failover
            MAINTENANCE  | alarm   | service_down    | It is down.              | service_down
            PARTITION:m1 | alarm   | vote_missing    | A vote is missing.       |
            PARTITION:w1 | notice  | instance_exited | It exited (exit code 0). | instance_exited
            CHANGE       | notice  | node_ready      | Node 'w1' is ready.      |
            """)
    void anEventNeedsItsCause(String steps, String severity, String reason, String text, @Nullable String expected) {
        List<ClusterEvent> events = List.of(new ClusterEvent(120, severity, reason, text));

        assertFound(StatusChecker.check(events, List.of(), timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource({"PARTITION:w1, 120,", "PARTITION:w1, 210, lost", "PARTITION:m1, 120, lost", "SHUTDOWN:w1, 120, lost"})
    void aNodeIsLostOnlyAfterItsOwnFault(String steps, int time, @Nullable String expected) {
        List<StatusChecker.LostNode> lost = List.of(new StatusChecker.LostNode(time, "w1"));

        assertFound(StatusChecker.check(List.of(), lost, timeline(steps)), expected);
    }

    @ParameterizedTest
    @CsvSource({"110 140 175, 172, Active", "110 140 175, 165,", "110 140 ok 175, 172,", "110 140 175, 180,"})
    void theClusterIsNotGreenAfterAMinuteOfFailures(String requests, double green, @Nullable String expected) {
        List<SilenceChecker.ProbeResult> results = Stream.of(requests.split(" "))
                .map(end -> new SilenceChecker.ProbeResult(
                        "close",
                        end.equals("ok") ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(end))))
                .toList();

        assertFound(SilenceChecker.check(results, List.of(green), timeline("POWER_CUT:w1")), expected);
    }
}
