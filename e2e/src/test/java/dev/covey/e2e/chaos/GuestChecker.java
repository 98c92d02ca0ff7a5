package dev.covey.e2e.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Checks the consecutive lives of a guest for second copies, interruptions and lost data. */
final class GuestChecker {

    private GuestChecker() {}

    /**
     * A singleton never runs twice. It stops only to move, in the trash, after a fault on its worker, or without a
     * quorum. It loses data only in a failover after such a fault, and then at most {@code lossLimitSeconds} of it.
     */
    static List<ChaosFinding> singleton(List<GuestRun> runs, double lossLimitSeconds, ChaosTimeline timeline) {
        List<ChaosFinding> findings = new ArrayList<>();
        for (int i = 1; i < runs.size(); i++) {
            GuestRun before = runs.get(i - 1);
            GuestRun after = runs.get(i);
            Consumer<String> report = text -> findings.add(new ChaosFinding(after.started(), "singleton", text));
            if (after.started() < before.syncedUpTo()) {
                report.accept("It ran on %s and on %s at once.".formatted(before.node(), after.node()));
                continue;
            }
            List<TimelineEntry> causes = causes(before, after, timeline);
            boolean fault = causes.stream().anyMatch(cause -> cause.kind().isFault() && !cause.is(StepKind.BLACKOUT));
            boolean planned = causes.stream()
                    .anyMatch(cause -> cause.is(
                            StepKind.EVACUATION, StepKind.SHUTDOWN, StepKind.REMOVAL, StepKind.SINGLETON_IN_TRASH));
            if (!fault && !planned && !timeline.mayLackQuorum(before.syncedUpTo(), after.started())) {
                report.accept(interruption(before, after));
            }
            double lostSeconds = before.syncedUpTo() - after.foundUpTo();
            boolean failover = fault && !after.node().equals(before.node());
            if ((lostSeconds > 0 || after.foundLines() < before.syncedLines())
                    && (!failover || lostSeconds > lossLimitSeconds)) {
                report.accept(loss(before, after) + " Its data was %.0f s old.".formatted(lostSeconds));
            }
        }
        return findings;
    }

    /** A virtual machine of the class {@code keep} boots again only with its worker, and never loses data. */
    static List<ChaosFinding> virtualMachine(List<GuestRun> runs, ChaosTimeline timeline) {
        List<ChaosFinding> findings = new ArrayList<>();
        for (int i = 1; i < runs.size(); i++) {
            GuestRun before = runs.get(i - 1);
            GuestRun after = runs.get(i);
            if (causes(before, after, timeline).stream()
                    .noneMatch(cause -> cause.is(StepKind.POWER_CUT, StepKind.SHUTDOWN))) {
                findings.add(new ChaosFinding(after.started(), "virtual machine", interruption(before, after)));
            }
            if (after.foundLines() < before.syncedLines()) {
                findings.add(new ChaosFinding(after.started(), "virtual machine", loss(before, after)));
            }
        }
        return findings;
    }

    private static List<TimelineEntry> causes(GuestRun before, GuestRun after, ChaosTimeline timeline) {
        return timeline.during(before.syncedUpTo(), after.started())
                .filter(entry -> entry.node().equals(before.node()))
                .toList();
    }

    private static String interruption(GuestRun before, GuestRun after) {
        return "It was stopped on %s, and started %.0f s later on %s."
                .formatted(before.node(), after.started() - before.syncedUpTo(), after.node());
    }

    private static String loss(GuestRun before, GuestRun after) {
        return "Synced lines were lost: it had synced %d on %s, and found %d on %s."
                .formatted(before.syncedLines(), before.node(), after.foundLines(), after.node());
    }
}
