package dev.covey.agent.cluster.firewall;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.FirewallItem;
import dev.covey.wire.v1.FirewallReport;
import dev.covey.wire.v1.FirewallRuleset;
import dev.covey.wire.v1.FirewallTrial;
import dev.covey.wire.v1.InspectFirewall;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the firewall rules in the kernel equal to the rules assigned to this node, and reports their state.
 * Thread-safe.
 */
public final class FirewallReconciler implements StepLoop.Step, AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofHours(1);
    private static final Duration MAX_TRIAL = Duration.ofSeconds(60);

    private final DesiredState desired;
    private final HostFirewall host;
    private final NftablesTable table;
    private final StatusReporter reporter;
    private final Clock clock;
    private final LongSupplier clusterMillis;
    private final FirewallPacketLog log;
    private final ClosingPorts closingPorts = new ClosingPorts();

    private FirewallItem attempted = FirewallItem.getDefaultInstance();
    private @Nullable FirewallItem loaded;
    private @Nullable FirewallRuleset saved;
    private boolean guardsSavedRules;
    private long nextCheck;
    private FirewallReport.State state = FirewallReport.State.DISABLED;
    private List<String> warnings = List.of();

    private String trialId = "";
    private long trialDeadline;
    private long trialLoadedAt;

    /** Creates a reconciler, which runs no program until the node is assigned rules. */
    public FirewallReconciler(
            DesiredState desired,
            HostFirewall host,
            HostState machine,
            StatusReporter reporter,
            Clock clock,
            LongSupplier clusterMillis,
            TaskRunner tasks) {
        this.desired = desired;
        this.host = host;
        this.table = new NftablesTable(machine, host.table());
        this.reporter = reporter;
        this.clock = clock;
        this.clusterMillis = clusterMillis;
        this.log = new FirewallPacketLog(host.logGroup(), clusterMillis, tasks);
        this.nextCheck = clock.nanos();
    }

    @Override
    public synchronized Duration step(long now) {
        FirewallItem item = assigned();
        if (item.equals(attempted) && now - nextCheck < 0) {
            return Duration.ofNanos(nextCheck - now);
        }
        attempted = item;
        nextCheck = now + CHECK_INTERVAL.toNanos();
        try {
            reconcile(item);
        } catch (ProblemException e) {
            if (host.isSupported()) {
                report(
                        FirewallReport.State.FAILED,
                        List.of("Cannot update the firewall: " + e.problem().message()));
            } else {
                report(
                        FirewallReport.State.UNSUPPORTED,
                        List.of("The firewall is not enforced. Run Covey as root with nftables" + " installed."));
            }
        }
        return state == FirewallReport.State.DISABLED ? IDLE : CHECK_INTERVAL;
    }

    /** A lost copy of the desired state must not open the node; only a master can do that. */
    private FirewallItem assigned() {
        DesiredState.Section section = desired.withPrefix("firewall/");
        return section.items().values().stream()
                .findFirst()
                .map(Item::getFirewall)
                .orElseGet(() -> FirewallItem.newBuilder()
                        .setError(
                                section.incarnation() == 0 && host.hasSavedRules()
                                        ? "no master has sent rules yet."
                                        : "")
                        .build());
    }

    private void reconcile(FirewallItem item) {
        if (!item.getError().isEmpty()) {
            if (host.isStopped()) {
                unload();
            } else if (loaded == null && !guardsSavedRules) {
                host.savedScript().ifPresent(script -> load(() -> script));
                guardsSavedRules = true;
            }
            throw new ProblemException(new Problem.Failed("firewall_failed", item.getError()));
        }
        FirewallItem wanted =
                isTrialRunning(item) ? item : item.toBuilder().clearTrial().build();
        if (!wanted.hasTrial() && wanted.getConfirmed().getRulesCount() == 0) {
            unload();
            save(wanted.getConfirmed());
            report(FirewallReport.State.DISABLED, List.of());
        } else if (host.isStopped()) {
            unload();
            save(wanted.getConfirmed());
            report(
                    FirewallReport.State.STOPPED,
                    List.of("The firewall is stopped. Run 'covey firewall start' on this node."));
        } else {
            load(wanted);
            save(wanted.getConfirmed());
            host.enableAtBoot();
            report(FirewallReport.State.ACTIVE, KernelFilterChecks.warnings(Path.of("/proc/sys/net"), inForce(wanted)));
        }
    }

    /** A restart ends a trial, because the estimate of cluster time may then be behind. */
    private boolean isTrialRunning(FirewallItem item) {
        FirewallTrial trial = item.getTrial();
        if (item.hasTrial() && !trial.getId().equals(trialId)) {
            long remaining = host.claimTrial(trial.getId())
                    ? Math.clamp(trial.getExpiresAtMillis() - clusterMillis.getAsLong(), 0, MAX_TRIAL.toMillis())
                    : 0;
            trialId = trial.getId();
            trialDeadline = clock.nanos() + Duration.ofMillis(remaining).toNanos();
        }
        return item.hasTrial() && trialRemaining().isPositive();
    }

    private Duration trialRemaining() {
        return Duration.ofNanos(trialDeadline - clock.nanos());
    }

    private void load(FirewallItem wanted) {
        if (wanted.equals(loaded) && !table.isBroken()) {
            return;
        }
        long now = clock.nanos();
        Map<Integer, Duration> closing = closingPorts.update(inForce(wanted), now);
        long deadline = trialDeadline;
        load(() -> {
            // A repair must prolong neither a trial nor the closing of a port.
            Map<Integer, Duration> stillClosing = new TreeMap<>(closing);
            stillClosing.replaceAll((_, time) -> time.minus(clock.since(now)));
            stillClosing.values().removeIf(Duration::isNegative);
            NftablesScript script = host.newScript(host.packets()).closing(stillClosing);
            Duration remaining = Duration.ofNanos(deadline - clock.nanos());
            return wanted.hasTrial() && remaining.isPositive()
                    ? script.render(wanted.getConfirmed(), wanted.getTrial().getRuleset(), remaining)
                    : script.render(wanted.getConfirmed());
        });
        if (loaded == null || !loaded.getTrial().getId().equals(trialId)) {
            trialLoadedAt = clock.nanos();
        }
        loaded = wanted;

        log.follow(inForce(wanted));
    }

    /** 'covey firewall stop' deletes the table from another process, and no repair may bring it back. */
    private void load(Supplier<String> script) {
        try {
            table.load(() -> host.isStopped() ? NftablesTable.deletion(host.table()) : script.get());
        } catch (IOException e) {
            throw HostFirewall.failed(e);
        }
    }

    private void unload() {
        // An earlier process may have left a table.
        if (loaded != null || guardsSavedRules || (saved == null && host.wasUsed())) {
            table.delete();
            host.unload(); // throws if the table is still there
        }
        loaded = null;
        guardsSavedRules = false;
        log.stop();
    }

    private void save(FirewallRuleset confirmed) {
        if (!confirmed.equals(saved)) {
            host.save(confirmed);
            saved = confirmed;
        }
    }

    private static FirewallRuleset inForce(FirewallItem item) {
        return item.hasTrial() ? item.getTrial().getRuleset() : item.getConfirmed();
    }

    private void report(FirewallReport.State newState, List<String> newWarnings) {
        state = newState;
        warnings = newWarnings;
        reporter.warnings("firewall", warnings);
    }

    /** Brings the kernel up to date and describes the result. Blocks. */
    public synchronized FirewallReport inspect(InspectFirewall request) {
        nextCheck = clock.nanos();
        var _ = step(nextCheck);
        FirewallReport.Builder report =
                FirewallReport.newBuilder().setState(state).setMessage(String.join(" ", warnings));
        if (loaded != null && warnings.isEmpty() && !UnconfinedCommand.hasSystemd()) {
            report.setMessage("No systemd: after a reboot, the rules load when Covey starts.");
        }
        if (loaded != null && request.getDetails()) {
            report.putAllPackets(host.packets()).addAllLog(log.entries());
        }
        if (loaded != null && loaded.hasTrial() && trialRemaining().isPositive()) {
            report.setTrial(loaded.getTrial().getId())
                    .setTrialAgeMillis(clock.since(trialLoadedAt).toMillis());
        }
        return report.build();
    }

    /** Stops reading the log. The rules stay in the kernel. */
    @Override
    public void close() {
        log.stop();
    }
}
