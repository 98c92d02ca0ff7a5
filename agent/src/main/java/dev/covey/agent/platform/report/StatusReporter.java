package dev.covey.agent.platform.report;

import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.wire.v1.AbsenceKind;
import dev.covey.wire.v1.Alert;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.HostUsageReport;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.StatusReport;
import dev.covey.wire.v1.VolumeCopies;
import dev.covey.wire.v1.VolumeCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the item statuses, warnings and alerts that the agent reports to the active master. Thread-safe. */
public final class StatusReporter {

    private static final int MAX_WARNINGS = 20;

    private final Map<String, Map<String, ItemStatus>> items = new TreeMap<>();
    private final Map<String, List<String>> warnings = new TreeMap<>();
    private final Map<String, List<HostAlert>> alerts = new TreeMap<>();
    private final Map<String, Map<String, Boolean>> disks = new TreeMap<>();
    private @Nullable Capacity capacity;
    private @Nullable HostUsageReport usage;
    private @Nullable List<VolumeCopy> copies;
    private AbsenceKind absence = AbsenceKind.NO_ABSENCE;
    private Optional<String> whyNotLeave = Optional.empty();
    private String rebootReason = "";
    private long seq;
    private long acknowledged;
    private Runnable listener = () -> {};

    /** Registers a listener that runs after each change, on the thread that made it. */
    public synchronized void onChange(Runnable wake) {
        listener = wake;
    }

    /** Replaces the item statuses of one source, by their keys. */
    public void items(String source, Map<String, ItemStatus> now) {
        synchronized (this) {
            if (now.equals(items.getOrDefault(source, Map.of()))) {
                return;
            }
            items.put(source, new TreeMap<>(now));
            seq++;
        }
        listener.run();
    }

    /** Sets the resources that the node offers to instances. */
    public void capacity(Capacity now) {
        synchronized (this) {
            if (now.equals(capacity)) {
                return;
            }
            capacity = now;
            seq++;
        }
        listener.run();
    }

    /** Sets what others use on the machine. */
    public void usage(HostUsageReport now) {
        synchronized (this) {
            if (now.equals(usage)) {
                return;
            }
            usage = now;
            seq++;
        }
        listener.run();
    }

    /** Sets why the machine needs a reboot, if it does. */
    public void rebootReason(Optional<String> now) {
        synchronized (this) {
            if (now.orElse("").equals(rebootReason)) {
                return;
            }
            rebootReason = now.orElse("");
            seq++;
        }
        listener.run();
    }

    /** Sets the copies of volumes that the node has. */
    public void copies(List<VolumeCopy> now) {
        synchronized (this) {
            if (now.equals(copies)) {
                return;
            }
            copies = List.copyOf(now);
            seq++;
        }
        listener.run();
    }

    /** Replaces what one source knows for a restored cluster: by the ids of instances, whether their disks are here. */
    public void disks(String source, Map<String, Boolean> now) {
        synchronized (this) {
            if (now.equals(disks.getOrDefault(source, Map.of()))) {
                return;
            }
            disks.put(source, new TreeMap<>(now));
            seq++;
        }
        listener.run();
    }

    /** Replaces the warnings of one source. */
    public void warnings(String source, List<String> now) {
        synchronized (this) {
            List<String> bounded = now.isEmpty()
                    ? List.of()
                    : now.stream().distinct().limit(MAX_WARNINGS).toList();
            if (bounded.equals(warnings.getOrDefault(source, List.of()))) {
                return;
            }
            warnings.put(source, bounded);
            seq++;
        }
        listener.run();
    }

    /** Replaces the alerts of one source. */
    public void alerts(String source, List<HostAlert> now) {
        synchronized (this) {
            if (now.equals(alerts.getOrDefault(source, List.of()))) {
                return;
            }
            alerts.put(source, List.copyOf(now));
            seq++;
        }
        listener.run();
    }

    /** Announces a planned absence. It holds for the rest of this agent's life, unless another one replaces it. */
    public void announce(AbsenceKind kind) {
        synchronized (this) {
            absence = kind;
            whyNotLeave = Optional.of("the masters to record its absence");
            seq++;
        }
        listener.run();
    }

    /** Takes a master's answer to a heartbeat: the absence that it knows of, and what the node should wait for. */
    public synchronized void absenceAnswered(AbsenceKind recorded, List<String> leaveAfter) {
        if (absence != AbsenceKind.NO_ABSENCE && recorded == absence) {
            whyNotLeave = leaveAfter.stream().findFirst();
        }
    }

    /** Returns what a node that has announced its absence still waits for; empty if it may leave. */
    public synchronized Optional<String> whyNotLeave() {
        return whyNotLeave;
    }

    /** Returns whether this node has announced that its machine reboots or powers off. */
    public synchronized boolean isMachineStopping() {
        return absence == AbsenceKind.EVACUATION || absence == AbsenceKind.SHUTDOWN;
    }

    /** Returns whether any source has an alert with this cause. */
    public synchronized boolean hasAlert(HostAlert.Cause cause) {
        return !alerts.isEmpty()
                && alerts.values().stream().flatMap(List::stream).anyMatch(alert -> alert.cause() == cause);
    }

    /** Returns the current report. */
    public synchronized StatusReport current() {
        StatusReport.Builder report =
                StatusReport.newBuilder().setSeq(seq).setAbsence(absence).setRebootReason(rebootReason);
        items.values().forEach(statuses -> report.addAllItems(statuses.values()));
        warnings.values().forEach(report::addAllWarnings);
        alerts.values().stream()
                .flatMap(List::stream)
                .forEach(alert -> report.addAlerts(
                        Alert.newBuilder().setKind(alert.cause().code()).setText(alert.text())));
        disks.values()
                .forEach(each -> each.forEach((instance, found) -> {
                    if (found) {
                        report.addFoundDisks(instance);
                    } else {
                        report.addMissingDisks(instance);
                    }
                }));
        if (capacity != null) {
            report.setCapacity(capacity);
        }
        if (usage != null) {
            report.setUsage(usage);
        }
        if (copies != null) {
            report.setCopies(VolumeCopies.newBuilder().addAllCopies(copies));
        }
        return report.build();
    }

    /** Returns the current report unless a master has acknowledged it. */
    public synchronized Optional<StatusReport> unacknowledged() {
        return seq > acknowledged ? Optional.of(current()) : Optional.empty();
    }

    /** Marks the report as unacknowledged, for a new session. */
    public synchronized void resetAcknowledgement() {
        seq++;
        acknowledged = seq - 1;
    }

    /** Records that a master has acknowledged a report. */
    public synchronized void acknowledged(long seenSeq) {
        acknowledged = Math.max(acknowledged, Math.min(seenSeq, seq));
    }
}
