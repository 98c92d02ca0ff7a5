package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reconciles this worker's tunnels and hosts files with its assigned private networks. Not thread-safe. */
public final class NetworkReconciler implements StepLoop.Step {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final DesiredState desired;
    private final TunnelDriver tunnels;
    private final HostsFiles files;
    private final NetworkGuard guard;
    private final StatusReporter report;

    /** Creates a reconciler for the networks of a desired state. */
    public NetworkReconciler(
            DesiredState desired, TunnelDriver tunnels, HostsFiles files, NetworkGuard guard, StatusReporter report) {
        this.guard = guard;
        this.desired = desired;
        this.tunnels = tunnels;
        this.files = files;
        this.report = report;
    }

    @Override
    public Duration step(long now) {
        List<SegmentItem> segments = guard.segments(desired);
        // Tunnels and hosts files are independent: a failure of one must not block the other.
        List<String> warnings = new ArrayList<>();
        Duration next = segments.isEmpty() ? IDLE : POLL_INTERVAL;
        try {
            for (SegmentItem segment : segments) {
                if (guard.isUndone(segment.getRange())) {
                    tunnels.disconnect(segment);
                }
            }
            if (!tunnels.reconcile(segments, now)) {
                next = BUSY_POLL_INTERVAL;
            }
        } catch (IOException e) {
            warnings.add(String.valueOf(e.getMessage()));
        }
        try {
            files.update(segments);
        } catch (IOException e) {
            warnings.add("Cannot update the instances' hosts files: " + e.getMessage());
        }
        report.warnings("networks", warnings);
        return next;
    }
}
