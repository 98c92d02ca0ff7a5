package dev.covey.node.doctor;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.cli.api.Api;
import dev.covey.model.Epoch;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.node.contact.EpochClient;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.program.XrayLocator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs the checks of {@code covey doctor}: the status diagnosis plus checks of the clock, the certificate and what a
 * worker needs. Blocks; not thread-safe.
 */
public final class DoctorChecks {

    private final DataDirectory directory;
    private final Clock clock;
    private final Duration timeout;

    /** Looks at the node of a data directory, and waits for each master up to the time-out. */
    public DoctorChecks(DataDirectory directory, Clock clock, Duration timeout) {
        this.directory = directory;
        this.clock = clock;
        this.timeout = timeout;
    }

    /** Runs the checks that change nothing on this machine, and returns their findings. */
    public List<CheckResult> examine() {
        return examine(false);
    }

    /**
     * Like {@link #examine()}. With {@code trial}, a worker for instances also tries containers, which takes seconds.
     */
    public List<CheckResult> examine(boolean trial) {
        Optional<NodeFile> node = directory.node();
        if (directory.isRetired()) {
            return List.of(CheckResult.bad(
                    "node",
                    "is no longer part of a cluster",
                    "See 'covey status'. Join again with 'covey join', or run 'covey uninstall'."));
        }
        if (node.isEmpty()) {
            return List.of(CheckResult.bad(
                    "node",
                    "there is none in " + directory.root(),
                    "Create one with 'covey up' or 'covey join', or set --data-dir."));
        }
        ClusterObservation seen = new PathExaminer(new KnownMasters(directory, clock), clock)
                .findLoss(ClusterObserver.observe(directory, node.get(), clock, timeout));
        List<CheckResult> findings = new ArrayList<>(new ClusterDiagnosis(seen).findings());
        if (seen.hasQuorum()) {
            findings.addAll(cluster(seen.best().cluster().status()));
        }
        if (node.get().master()) {
            leftOutside(seen).ifPresent(findings::add);
        }
        seen.self().health().ifPresent(health -> findings.addAll(stalls(health)));
        clock(seen).ifPresent(findings::add);
        clusterTime(seen).ifPresent(findings::add);
        findings.add(certificate());
        if (directory.purposes().map(all -> !all.isEmpty()).orElse(node.get().worker())) {
            findings.add(core());
            findings.addAll(worker(node.get(), seen, trial));
        }
        return List.copyOf(findings);
    }

    /** Without a master's answer the purposes are unknown, and only a worker that has had containers tries them. */
    private List<CheckResult> worker(NodeFile node, ClusterObservation seen, boolean trial) {
        Optional<List<NodePurpose>> purposes =
                WorkerChecks.purposes(seen.best().nodes().items(), node.nodeId());
        List<CheckResult> findings =
                new ArrayList<>(new WorkerChecks(node, HostPrograms.system(), clock).findings(purposes));
        boolean forInstances = purposes.map(known -> known.contains(NodePurpose.INSTANCES))
                .orElseGet(() -> Files.exists(directory.guests().resolve(DockerEngine.ENGINE_RECORD)));
        if (trial && forInstances && HostPrograms.isRoot()) {
            try (TaskRunner tasks = new TaskRunner("doctor")) {
                new ContainerTrial(directory, node, tasks, clock).run().ifPresent(findings::add);
            }
        }
        return findings;
    }

    /** Asks only masters that refused this node; an unresponsive master would delay the result. */
    private Optional<CheckResult> leftOutside(ClusterObservation seen) {
        KnownMasters masters = new KnownMasters(directory, clock);
        List<EpochClient.MasterAddress> refusing = masters.all().stream()
                .filter(master -> seen.replies().get(master.id()) instanceof MasterReply.Rejected)
                .map(EpochClient.MasterAddress::of)
                .toList();
        if (refusing.isEmpty()) {
            return Optional.empty();
        }
        return new EpochClient(masters.identity())
                .ask(refusing).stream()
                        .flatMap(epochReply -> epochReply instanceof EpochClient.EpochReply.Answer answer
                                ? answer.reach().recoveryExcluding(seen.self().id()).stream()
                                : Stream.empty())
                        .findFirst()
                        .map(recovery -> CheckResult.bad(
                                "epoch",
                                "the cluster was recovered without this master: epoch %s, at %s"
                                        .formatted(
                                                Epoch.name(recovery.incarnation()),
                                                recovery.at().truncatedTo(SECONDS)),
                                "'covey quorum diverged' lists the changes that"
                                        + " exist only here. Then run 'covey leave"
                                        + " --yes' and join again."));
    }

    private static List<CheckResult> cluster(Api.Cluster.Status status) {
        String state = status.state();
        String remedy = "See 'covey nodes', and 'covey events' on a master.";
        List<CheckResult> findings = new ArrayList<>();
        findings.add(
                state.equals("Active")
                        ? CheckResult.ok("cluster", state)
                        : CheckResult.warn("cluster", state + ": " + status.why(), remedy));
        status.warnings().forEach(warning -> findings.add(CheckResult.warn("cluster", warning, remedy)));
        return findings;
    }

    private static List<CheckResult> stalls(NodeHealth health) {
        return List.of(
                alert(health, HostAlert.Cause.MACHINE_PAUSED, "pauses", "none reported"),
                alert(health, HostAlert.Cause.CPU_STARVED, "processor", "enough time"),
                alert(health, HostAlert.Cause.DISK_SLOW, "disk sync", "fast enough"),
                alert(health, HostAlert.Cause.DEGRADED, "host state", "rules, routes and limits are in place"));
    }

    private static CheckResult alert(NodeHealth health, HostAlert.Cause cause, String check, String otherwise) {
        return health.alerts().stream()
                .filter(alert -> alert.cause() == cause)
                .findFirst()
                .map(alert -> CheckResult.of(check, alert))
                .orElseGet(() -> CheckResult.ok(check, otherwise));
    }

    /** Compares this machine's clock with that of the master that differs most. */
    private static Optional<CheckResult> clock(ClusterObservation seen) {
        TreeMap<Long, String> offsets = new TreeMap<>();
        for (var reply : seen.replies().entrySet()) {
            if (reply.getValue() instanceof MasterReply.Answered answered
                    && !reply.getKey().equals(seen.self().id())) {
                offsets.put(answered.clockOffset().toSeconds(), seen.name(reply.getKey()));
            }
        }
        return Optional.ofNullable(offsets.lastEntry()).map(worst -> clock(worst.getKey(), worst.getValue()));
    }

    private static CheckResult clock(long seconds, String master) {
        String found = "%d s from that of master '%s'".formatted(seconds, master);
        String remedy = "Synchronize the clocks, for example with chrony or systemd-timesyncd.";
        if (seconds > 60) {
            return CheckResult.bad("clock", found, remedy);
        }
        return seconds > 5 ? CheckResult.warn("clock", found, remedy) : CheckResult.ok("clock", found);
    }

    /** Compares cluster time with the active master's clock. */
    private static Optional<CheckResult> clusterTime(ClusterObservation seen) {
        return seen.replies().values().stream()
                .flatMap(reply ->
                        reply instanceof MasterReply.Answered answered ? Stream.of(answered.status()) : Stream.empty())
                .filter(status -> status.active() && status.masters().hasAt())
                .findFirst()
                .map(DoctorChecks::clusterTime);
    }

    private static CheckResult clusterTime(Api.Status active) {
        Instant time = Instant.parse(active.masters().at()).truncatedTo(SECONDS);
        Instant wall = Instant.ofEpochMilli(active.clockMillis()).truncatedTo(SECONDS);
        return Duration.between(time, wall).abs().toSeconds() <= 60
                ? CheckResult.ok("cluster time", "follows the active master's clock")
                : CheckResult.bad(
                        "cluster time",
                        "%s, but the active master's clock says %s".formatted(time, wall),
                        "If that clock is wrong, correct it. If it is right, run 'covey time" + " set'.");
    }

    private CheckResult certificate() {
        X509Certificate own = new KnownMasters(directory, clock).identity().certificate();
        Instant from = own.getNotBefore().toInstant();
        Instant until = own.getNotAfter().toInstant();
        Instant now = clock.instant();
        String found = "valid until " + until;
        if (now.isAfter(until) || now.isBefore(from)) {
            return CheckResult.bad(
                    "certificate",
                    "valid from %s to %s, but the clock says %s".formatted(from, until, now),
                    "Correct the clock if it is wrong. Otherwise start the node: it renews the"
                            + " certificate once it reaches a master.");
        }
        Duration life = Duration.between(from, until);
        return Duration.between(now, until).compareTo(life.dividedBy(10)) < 0
                ? CheckResult.warn("certificate", found, "It should have been renewed: see 'agent'.")
                : CheckResult.ok("certificate", found);
    }

    private static CheckResult core() {
        return XrayLocator.find()
                .map(file -> CheckResult.ok("core", "Xray at " + file))
                .orElseGet(() -> CheckResult.bad(
                        "core", "there is no Xray", "Install Covey's package again, then start the node again."));
    }
}
