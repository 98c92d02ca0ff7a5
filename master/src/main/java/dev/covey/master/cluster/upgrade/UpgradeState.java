package dev.covey.master.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the nodes' versions and the running upgrade from one revision of the store. */
record UpgradeState(Resources resources) {
    /** Holds the source of the last upgrade. */
    static final String SOURCE_ROW = "upgrade/source";

    List<Resource<NodeSpec, NodeStatus>> nodes() {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> state(node) != NodeStatus.State.REMOVED)
                .toList();
    }

    /** Returns the names of the nodes that {@link #nodes} lacks. They block no upgrade, which may be their cure. */
    Stream<String> unreadableNodes() {
        return resources.view().ids(CoreKinds.NODE).stream()
                .filter(id -> resources.getIfReadable(CoreKinds.NODE, id).isEmpty())
                .map(id -> resources.indexedName(new Key(CoreKinds.NODE, id)).orElse(id));
    }

    static NodeStatus.State state(Resource<NodeSpec, NodeStatus> node) {
        return node.status().map(NodeStatus::state).orElse(NodeStatus.State.JOINING);
    }

    /** Returns the version that a node last reported; empty if it never did. */
    String version(Resource<NodeSpec, NodeStatus> node) {
        return ObservedNode.of(resources.view(), node.id()).version();
    }

    FeatureLevel level() {
        return FeatureLevel.of(resources.view());
    }

    Optional<String> source() {
        return resources.view().get(SOURCE_ROW).map(row -> new String(row.value(), UTF_8));
    }

    /** Returns the ids of the upgrades that have not ended. */
    Stream<String> running() {
        return running(UpgradeJob.TYPE);
    }

    private Stream<String> running(String type) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().type().equals(type))
                .filter(operation -> !hasEnded(operation))
                .map(Resource::id);
    }

    private static boolean hasEnded(Resource<OperationSpec, OperationStatus> operation) {
        return operation
                .status()
                .filter(status -> status.attempt() == operation.spec().attempt()
                        && status.state().ended())
                .isPresent();
    }

    /** Throws while masters are being swapped, or an upgrade or a rolling reboot other than {@code own} runs. */
    void requireIdle(String own) {
        CommandPreconditions.unlocked(resources);
        Optional<String> other = Stream.concat(running(), running(RebootJob.TYPE))
                .filter(id -> !id.equals(own))
                .findFirst();
        if (other.isPresent()) {
            throw new ProblemException(new Problem.Locked(
                    other.get(),
                    "An upgrade or a reboot is running. Wait for it, or run 'covey operation cancel %s'."
                            .formatted(other.get())));
        }
    }

    /** Returns the names of the nodes that are not known to support the latest feature level. */
    List<String> outdated() {
        return nodes().stream()
                .filter(node -> version(node).isEmpty()
                        || FeatureLevel.latest().refusal(version(node)).isPresent())
                .map(Resource::name)
                .sorted()
                .toList();
    }
}
