package dev.covey.e2e.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the failed requests of the site's and the VPN's clients, none of which retries. */
final class TrafficChecker {

    /** Each HTTP client has one connection, which ends with the worker that it goes through. */
    private static final int HTTP_CLIENTS = 12;

    private static final double FAILOVER_SECONDS = 3;

    /** Ten seconds for the repair, and five for the health checks to notice it. */
    private static final double REPAIR_SECONDS = 15;

    /** A client notices the end of a silent connection only after its timeout. */
    private static final double NOTICE_SECONDS = 35;

    /** A failed request or download, with times in seconds since the start of the run. */
    record Failure(boolean vpn, double start, double end, String text) {
        double earliestCause() {
            return Math.max(start, end - NOTICE_SECONDS);
        }
    }

    private TrafficChecker() {}

    static List<ChaosFinding> check(List<Failure> failures, String vpnServer, ChaosTimeline timeline) {
        Map<TimelineEntry, Integer> lostWithPower = new HashMap<>();
        List<ChaosFinding> findings = new ArrayList<>();
        for (Failure failure : failures) {
            if (failure.vpn ? !vpnWasAway(failure, vpnServer, timeline) : !excused(failure, lostWithPower, timeline)) {
                findings.add(new ChaosFinding(failure.end, failure.vpn ? "VPN" : "site", failure.text));
            }
        }
        return ChaosFinding.condense(findings.stream(), timeline);
    }

    private static boolean vpnWasAway(Failure failure, String server, ChaosTimeline timeline) {
        return timeline.during(failure.earliestCause(), failure.end)
                .anyMatch(entry -> entry.node().equals(server)
                        && entry.is(StepKind.POWER_CUT, StepKind.SHUTDOWN, StepKind.USERS_IN_TRASH));
    }

    private static boolean excused(Failure failure, Map<TimelineEntry, Integer> lostWithPower, ChaosTimeline timeline) {
        boolean workerIsOff = timeline.during(failure.earliestCause(), failure.end)
                .anyMatch(entry -> !entry.master() && entry.is(StepKind.POWER_CUT, StepKind.SHUTDOWN));
        boolean awaitsRepair = timeline.during(failure.earliestCause(), failure.end)
                .anyMatch(entry -> entry.is(StepKind.RULES_FLUSHED) && failure.start < entry.start() + REPAIR_SECONDS);
        return awaitsRepair
                || timeline.during(failure.earliestCause(), failure.end).anyMatch(entry -> entry.is(StepKind.BLACKOUT))
                || (workerIsOff && timeline.twoAreOut(false, failure.earliestCause(), failure.end))
                || timeline.during(failure.earliestCause(), failure.end)
                        .filter(entry -> entry.is(StepKind.POWER_CUT) && !entry.master())
                        .filter(cut -> failure.start < cut.start() + FAILOVER_SECONDS)
                        .anyMatch(cut -> lostWithPower.merge(cut, 1, Integer::sum) <= HTTP_CLIENTS);
    }
}
