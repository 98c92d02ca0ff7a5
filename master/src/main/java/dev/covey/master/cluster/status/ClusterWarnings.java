package dev.covey.master.cluster.status;

import dev.covey.master.cluster.backups.BackupHistory;
import dev.covey.master.cluster.certificates.acme.PublicOrderHistory;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the warnings in the cluster's status. */
final class ClusterWarnings {
    private static final String SLOW = " slow; 'covey events' says why.";
    private static final String CLOCK = "The active master's clock ";

    /** Returns the clock and quorum warnings. An existing clock warning keeps its text. */
    static List<String> of(
            List<Resource<NodeSpec, NodeStatus>> nodes, LeaderHealth health, Optional<ClusterStatus> before) {
        List<String> warnings = new ArrayList<>();
        health.jump().ifPresent(jump -> warnings.add(clock(jump, before)));
        QuorumView quorum = health.quorum();
        int voters = quorum.voters().size();
        if (voters == 1 && nodes.stream().filter(ClusterWarnings::awaitsVote).count() == 2) {
            warnings.add(singleVoterWarning(nodes));
        } else if (voters > 1 && voters % 2 == 0) {
            warnings.add("There are %d votes, which is an even number: one fewer would tolerate as many failures."
                    .formatted(voters));
        }
        FaultTolerance tolerance = tolerance(nodes, quorum);
        tolerance.warning().ifPresent(warnings::add);
        tolerance.fatalZones().forEach(zone -> warnings.add(zone(tolerance, zone)));
        slowNodes(nodes).ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<String> slowNodes(List<Resource<NodeSpec, NodeStatus>> nodes) {
        List<String> slow = nodes.stream()
                .filter(node -> node.status().flatMap(NodeStatus::slowness).isPresent())
                .map(Resource::name)
                .toList();
        return slow.stream()
                .findFirst()
                .map(first -> (slow.size() == 1 ? "Node '" + first + "' is" : slow.size() + " nodes are") + SLOW);
    }

    /** Returns a warning if all nodes are upgraded and the new features are still off. */
    static Optional<String> notFinalized(List<Resource<NodeSpec, NodeStatus>> nodes, StoreView view) {
        FeatureLevel latest = FeatureLevel.latest();
        boolean upgraded = nodes.stream()
                .filter(node -> node.status()
                        .filter(status -> status.state() == NodeStatus.State.REMOVED)
                        .isEmpty())
                .allMatch(node -> node.status()
                        .map(NodeStatus::version)
                        .flatMap(ReleaseVersion::parse)
                        .filter(version -> !version.isBefore(latest.minVersion()))
                        .isPresent());
        return !nodes.isEmpty() && upgraded && FeatureLevel.of(view).number() < latest.number()
                ? Optional.of(
                        "The upgrade is not finalized. Until you run 'covey upgrade finalize', the cluster is without %s."
                                .formatted(latest.features()))
                : Optional.empty();
    }

    /** Returns whether this warning needs no event, for example because another one announces it. */
    static boolean needsNoEvent(String warning) {
        return warning.endsWith(SLOW)
                || warning.endsWith(BackupSchedule.ADVICE)
                || LinkMonitor.link(warning).isPresent();
    }

    private static boolean awaitsVote(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().mayVote() && !node.spec().observer();
    }

    private static String singleVoterWarning(List<Resource<NodeSpec, NodeStatus>> nodes) {
        return nodes.stream().anyMatch(n -> n.spec().witness())
                ? "The witness has no vote yet: add a second master, so that the cluster survives" + " the loss of one."
                : "The second master stands by without a vote: add a third master or a witness,"
                        + " so that the cluster survives the loss of one.";
    }

    /** Whether this is the warning about a clock. */
    static boolean isClock(String warning) {
        return warning.startsWith(CLOCK);
    }

    /** Returns warnings about failed or overdue backups, worded the same until the cause changes. */
    static List<String> of(BackupHistory saved, Instant now) {
        List<String> warnings = new ArrayList<>();
        saved.failure().ifPresent(why -> warnings.add("The last backup failed. " + why));
        saved.overdue(now)
                .ifPresent(since -> warnings.add(
                        "No backup has succeeded since %s.".formatted(since.truncatedTo(ChronoUnit.SECONDS))));
        return warnings;
    }

    /** Returns a warning if the last public certificate order failed. */
    static List<String> of(PublicOrderHistory orders) {
        return orders.settings().flatMap(_ -> orders.attempts().failure()).stream()
                .map(why -> "The last order of a public certificate failed. " + why)
                .toList();
    }

    private static String clock(ClockJump jump, Optional<ClusterStatus> before) {
        String cause = CLOCK + jump.why().replaceFirst("[0-9].*", "");
        return before.stream()
                .flatMap(s -> s.warnings().stream())
                .filter(warning -> warning.startsWith(cause))
                .findFirst()
                .orElse(CLOCK
                        + jump.why()
                        + ". Cluster time does not follow it. If the clock is right, run"
                        + " 'covey time set'.");
    }

    private static FaultTolerance tolerance(List<Resource<NodeSpec, NodeStatus>> nodes, QuorumView quorum) {
        Map<String, String> zones = nodes.stream()
                .collect(Collectors.toMap(Resource::id, node -> node.spec().zone()));
        return quorum.tolerance(node -> zones.getOrDefault(node, ""));
    }

    private static String zone(FaultTolerance tolerance, String zone) {
        return "%d of %d votes are in zone '%s': losing that zone loses quorum."
                .formatted(tolerance.in(zone), tolerance.votes().size(), zone);
    }

    private ClusterWarnings() {}
}
