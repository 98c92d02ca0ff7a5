package dev.covey.e2e.chaos;

import dev.covey.e2e.lab.LabHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one run of a step works with. For the thread of that step. */
final class StepContext {
    final ChaosCluster cluster;
    private final ChaosTimeline timeline;
    private final String name;
    private final @Nullable LabHost target;
    private final List<ChaosFinding> failures = new ArrayList<>();

    StepContext(ChaosCluster cluster, ChaosTimeline timeline, String name, @Nullable LabHost target) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.name = name;
        this.target = target;
    }

    LabHost target() {
        return Objects.requireNonNull(target, "the step has no target");
    }

    /** Adds the step to the timeline. */
    TimelineEntry begin(StepKind kind) {
        return record(kind, target);
    }

    /** Adds a further part of the step to the timeline, with a target of its own. */
    TimelineEntry record(StepKind kind, @Nullable LabHost node) {
        TimelineEntry entry = new TimelineEntry(
                name,
                kind,
                node == null ? "" : node.name(),
                node != null && cluster.masters.contains(node),
                cluster.clock.now(),
                Double.POSITIVE_INFINITY);
        timeline.add(entry);
        cluster.log("begin " + entry.label());
        return entry;
    }

    /** Runs a part of the step. If it throws, the failure is kept and the step goes on. */
    boolean attempt(Runnable part) {
        try {
            part.run();
            return true;
        } catch (RuntimeException | AssertionError e) {
            failures.add(new ChaosFinding(cluster.clock.now(), "step " + name, ChaosCluster.summary(e)));
            return false;
        }
    }

    /** Returns the failures since the last call. */
    List<ChaosFinding> takeFailures() {
        List<ChaosFinding> taken = List.copyOf(failures);
        failures.clear();
        return taken;
    }
}
