package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.cluster.membership.join.VersionSkewPolicy;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.wire.v1.UpgradeReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which nodes an upgrade changes, in which order, and what prevents it. Pure.
 *
 * @param reports of the nodes that answered, by node id
 * @param release empty if nodes return to the version that they kept
 */
record UpgradePlanner(
        UpgradeRequest request,
        UpgradeState state,
        QuorumView quorum,
        Map<String, UpgradeReport> reports,
        Optional<ReleaseRepository.Release> release,
        NodeWorkloads workloads) {
    UpgradePlanView plan() {
        ReleaseVersion target = release.map(ReleaseRepository.Release::version)
                .or(() -> request.version().flatMap(ReleaseVersion::parse))
                .orElseGet(this::previous);
        Set<String> only = ids(request.nodes());
        Set<String> skipped = ids(request.skip());
        var changing = state.nodes().stream()
                .filter(node -> request.nodes().isEmpty() || only.contains(node.id()))
                .filter(node -> !skipped.contains(node.id()))
                .filter(node -> !state.version(node).equals(target.toString()))
                .sorted(UpgradeRole.order(quorum))
                .toList();
        List<String> obstacles =
                new ArrayList<>(clusterObstacle(target).stream().toList());
        if (obstacles.isEmpty()) {
            changing.forEach(node ->
                    obstacle(node, target).ifPresent(why -> obstacles.add("Node '%s' %s".formatted(node.name(), why))));
        }
        return new UpgradePlanView(
                target.toString(),
                changing.stream().map(this::step).toList(),
                obstacles,
                notes(changing.stream().map(Resource::id).toList()));
    }

    private UpgradePlanView.UpgradeStep step(Resource<NodeSpec, NodeStatus> node) {
        return new UpgradePlanView.UpgradeStep(
                node.id(), node.name(), UpgradeRole.of(node, quorum), state.version(node));
    }

    private Set<String> ids(Optional<List<String>> names) {
        return names.orElse(List.of()).stream()
                .map(name -> state.resources().find(CoreKinds.NODE, name).id())
                .collect(Collectors.toSet());
    }

    private Stream<ReleaseVersion> running() {
        return state.nodes().stream()
                .map(state::version)
                .map(ReleaseVersion::parse)
                .flatMap(Optional::stream);
    }

    /** Returns the version before the newest running one, of those that nodes run or have kept. */
    private ReleaseVersion previous() {
        Optional<ReleaseVersion> newest = running().max(Comparator.naturalOrder());
        Stream<ReleaseVersion> kept =
                reports.values().stream().flatMap(report -> ReleaseVersion.parse(report.getPreviousVersion()).stream());
        return Stream.concat(running(), kept)
                .filter(version -> newest.filter(version::isBefore).isPresent())
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_previous_version",
                        "The nodes have no older version. Name an older release as the source (--from)."));
    }

    private Optional<String> clusterObstacle(ReleaseVersion target) {
        Optional<String> ofLevel = state.level()
                .refusal(target.toString())
                .map(Problem::message)
                .or(() -> state.level().whyFinalizeFirst(target, running()));
        if (ofLevel.isPresent()) {
            return ofLevel;
        }
        return running()
                .filter(version -> VersionSkewPolicy.apart(version.toString(), target.toString()))
                .findFirst()
                .map(version -> "Covey %s cannot run beside %s. Change one minor version at a time."
                        .formatted(target, version));
    }

    private Optional<String> obstacle(Resource<NodeSpec, NodeStatus> node, ReleaseVersion target) {
        UpgradeReport report = reports.get(node.id());
        if (report == null) {
            return Optional.of("does not answer. Repair it, or leave it out (--skip).");
        }
        if (report.getSwitching()) {
            return Optional.of("is still restarting. Try again in a minute.");
        }
        if (!report.getObstacle().isEmpty()) {
            return Optional.of("cannot upgrade itself. " + ObservedNode.cut(report.getObstacle()));
        }
        if (!request.goesBack()
                && ReleaseVersion.parse(report.getVersion())
                        .filter(target::isBefore)
                        .isPresent()) {
            return Optional.of(
                    "runs a newer version than %s. To downgrade, ask for a rollback (--back).".formatted(target));
        }
        if (release.isEmpty() && !report.getPreviousVersion().equals(target.toString())) {
            return Optional.of("has not kept Covey %s. Name its release as the source (--from).".formatted(target));
        }
        if (release.isPresent() && !release.get().packages().containsKey(report.getArchitecture())) {
            return Optional.of("needs a package for %s, but the release has none."
                    .formatted(ObservedNode.cut(report.getArchitecture())));
        }
        return RollingRestart.mayRestart(quorum, node.id())
                ? Optional.empty()
                : Optional.of("cannot restart without losing quorum. Bring the other masters back" + " first.");
    }

    private List<String> notes(List<String> changing) {
        List<String> notes = new ArrayList<>();
        state.unreadableNodes()
                .forEach(name -> notes.add(
                        "Node '%s' is left out, because its row is unreadable. See 'covey repair list', and upgrade it afterwards."
                                .formatted(name)));
        if (quorum.voters().size() < 3) {
            notes.add("With fewer than three votes, the API is unavailable while a master restarts.");
        }
        notes.addAll(workloads.describe(state.resources(), changing, WorkloadOutcomes::agentRestart));
        if (!request.goesBack()) {
            notes.add("You can go back with 'covey upgrade --back' until 'covey upgrade finalize'"
                    + " raises the feature level.");
        }
        return notes;
    }
}
