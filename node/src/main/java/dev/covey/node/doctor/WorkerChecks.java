package dev.covey.node.doctor;

import dev.covey.agent.guests.network.wireguard.WireGuardDriver;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.packages.SystemPackages;
import dev.covey.cli.api.Api;
import dev.covey.model.PluralForms;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that this machine has what a worker needs for its purposes. Blocks. */
public record WorkerChecks(NodeFile node, HostPrograms programs, Clock clock) {
    /** WireGuard renews a session with traffic every two minutes, and Covey's tunnels always have some. */
    private static final Duration SILENT_PEER = Duration.ofMinutes(5);

    /**
     * Returns a node's purposes.
     *
     * @param nodes as the masters' status lists them
     * @return empty if the node is not among them
     */
    public static Optional<List<NodePurpose>> purposes(List<Api.Node> nodes, String id) {
        return nodes.stream()
                .filter(each -> each.id().equals(id) && each.hasPurposes())
                .findFirst()
                .map(own -> Stream.of(NodePurpose.values())
                        .filter(purpose -> own.purposes().contains(purpose.word()))
                        .toList());
    }

    List<CheckResult> findings(Optional<List<NodePurpose>> purposes) {
        List<CheckResult> findings = new ArrayList<>();
        purposes.map(this::required).ifPresent(findings::add);
        if (purposes.orElse(List.of()).contains(NodePurpose.INSTANCES)) {
            if (System.getProperty("os.arch", "").equals("amd64")) {
                findings.add(optional(ProgramSet.MACHINES, "virtual machines"));
            }
            findings.add(optional(ProgramSet.BACKUPS, "backups of instances"));
        }
        purposes.flatMap(this::versions).ifPresent(findings::add);
        tunnel().ifPresent(findings::add);
        selinux().ifPresent(findings::add);
        return findings;
    }

    private String prepare(String options) {
        return "'covey node prepare %s%s' on a master".formatted(options, ShellWords.lastArgument(node.name()));
    }

    private CheckResult required(Collection<NodePurpose> purposes) {
        List<ProgramSet> sets = ProgramSet.forPurposes(purposes);
        var missing = SystemPackages.missing(programs, sets);
        List<String> outdated = SystemPackages.outdated(programs, sets);
        if (missing.isEmpty() && !outdated.isEmpty()) {
            return CheckResult.warn("programs", "one is not used", String.join(" ", outdated));
        }
        return missing.isEmpty()
                ? CheckResult.ok(
                        "programs",
                        "installed for " + sets.stream().map(ProgramSet::word).collect(Collectors.joining(", ")))
                : CheckResult.warn("programs", "missing: " + SystemPackages.names(missing), "Run " + prepare("") + ".");
    }

    private Optional<CheckResult> versions(List<NodePurpose> purposes) {
        List<ProgramSet> sets = new ArrayList<>(ProgramSet.forPurposes(purposes));
        if (purposes.contains(NodePurpose.INSTANCES)) {
            sets.addAll(List.of(ProgramSet.MACHINES, ProgramSet.BACKUPS));
        }
        return SystemPackages.versioned(programs, sets).stream()
                .filter(program -> program.objection().isEmpty())
                .flatMap(program -> program.description().stream())
                .reduce((one, other) -> one + ", " + other)
                .map(usable -> CheckResult.ok("versions", usable));
    }

    /** Many workers never need these. */
    private CheckResult optional(ProgramSet set, String work) {
        List<String> outdated = SystemPackages.outdated(programs, List.of(set));
        if (!outdated.isEmpty()) {
            return CheckResult.warn(work, "not possible", String.join(" ", outdated));
        }
        var missing = SystemPackages.missing(programs, List.of(set));
        return missing.isEmpty()
                ? CheckResult.ok(work, "can run here")
                : new CheckResult(
                        work,
                        CheckResult.Verdict.OK,
                        "not possible without " + SystemPackages.names(missing),
                        "If you need them, run " + prepare("--for " + set.word() + " ") + ".");
    }

    /** Only a handshake shows that another worker's packets arrive. */
    private Optional<CheckResult> tunnel() {
        return WireGuardDriver.handshakes(programs, node.nodeId())
                .filter(peers -> !peers.isEmpty())
                .map(peers -> {
                    List<String> silent = peers.entrySet().stream()
                            .filter(peer -> peer.getValue().plus(SILENT_PEER).isBefore(clock.instant()))
                            .map(Map.Entry::getKey)
                            .toList();
                    return silent.isEmpty()
                            ? CheckResult.ok("tunnel", "reaches " + PluralForms.count(peers.size(), "other worker"))
                            : CheckResult.warn(
                                    "tunnel",
                                    "no answer from " + String.join(", ", silent),
                                    "Private networks need that UDP port open there, and UDP port %d open here."
                                            .formatted(NodePorts.tunnels(node.ports())));
                });
    }

    /** Covey has no policy of its own, and has not run under one that is enforced. */
    private static Optional<CheckResult> selinux() {
        return Optional.of(CheckResult.warn(
                        "SELinux",
                        "is enforcing, which Covey is not tested with",
                        "If a workload fails here, 'ausearch -m avc -ts recent' shows what was denied."))
                .filter(_ ->
                        KernelFiles.read(Path.of("/sys/fs/selinux/enforce")).startsWith("1"));
    }
}
