package dev.covey.e2e.chaos;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.lab.LabHost;
import java.util.List;

/** A client that writes numbers through the masters in turn, and tries the next master when a write fails. */
abstract class WriterWorkload implements ChaosWorkload {
    final ChaosCluster cluster;
    final WriteHistory history;
    private long next;

    WriterWorkload(ChaosCluster cluster, String source) {
        this.cluster = cluster;
        history = new WriteHistory(source);
    }

    /** Adds a number to the set, or throws. The exit code {@code UNAVAILABLE} means that nothing was written. */
    abstract void write(LabHost master, long value);

    @Override
    public final void tick() {
        double first = cluster.clock.now();
        StringBuilder errors = new StringBuilder();
        for (int i = 0; i < cluster.masters.size(); i++) {
            long value = next++;
            LabHost master = cluster.masters.get((int) (value % cluster.masters.size()));
            double start = cluster.clock.now();
            try {
                write(master, value);
                history.add(
                        new WriteHistory.Write(value, start, cluster.clock.now(), WriteHistory.Outcome.ACKNOWLEDGED));
                return;
            } catch (CliException e) {
                WriteHistory.Outcome outcome =
                        e.exit() == ExitCode.UNAVAILABLE ? WriteHistory.Outcome.REFUSED : WriteHistory.Outcome.UNKNOWN;
                history.add(new WriteHistory.Write(value, start, cluster.clock.now(), outcome));
                errors.append(" %s: %s".formatted(master.name(), e.getMessage()));
            }
        }
        history.addOutage(first, cluster.clock.now(), errors.toString());
    }

    @Override
    public final List<ChaosFinding> findings(ChaosTimeline timeline) {
        return history.findings(timeline);
    }
}
