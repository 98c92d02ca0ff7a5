package dev.covey.master.cluster.deletion;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * Starts the operation that deletes this cluster once its code is confirmed.
 *
 * @param id the id that the operation will have
 * @param force whether to proceed although some nodes or clouds are unreachable
 */
record StartClusterDeletion(String id, boolean force, StoreSealer seals) implements Command {

    @StoredAt("parameters/cluster-deletion")
    record Parameters(boolean force) {}

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "delete-cluster";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        check(context.resources(), force);
        String name = context.resources().needOwnCluster().name();
        return new StartOperation(id, OperationSpec.CLUSTER_DELETE, name, new Parameters(force))
                .planWithCode(context, seals, "cluster_delete", "The deletion of this cluster was requested.");
    }

    /** Throws if the deletion must not start. */
    static void check(Resources resources, boolean force) {
        CommandPreconditions.unlocked(resources);
        pending(resources).ifPresent(other -> {
            throw CommandPreconditions.conflict(
                    "deletion_pending",
                    "The deletion was already requested. Confirm or cancel operation '%s'.".formatted(other.name()));
        });
        if (resources.needOwnCluster().spec().backups().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "no_backup_place",
                    "The final backup needs a destination and a passphrase. Run 'covey backup"
                            + " schedule --to ...' first.");
        }
        checkNodesReady(resources, force);
    }

    /** Throws if a node would miss the deletion and keep serving users. */
    static void checkNodesReady(Resources resources, boolean force) {
        List<String> names = unreadyNodes(resources);
        if (!force && !names.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "nodes_unreachable",
                    "These nodes are not Ready and would keep running: %s. Bring them back, or go ahead anyway (--force) and run 'covey uninstall' on them later."
                            .formatted(String.join(", ", names)));
        }
    }

    private static List<String> unreadyNodes(Resources resources) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.status()
                        .filter(s -> s.state() == NodeStatus.State.READY)
                        .isEmpty())
                .map(Resource::name)
                .sorted()
                .toList();
    }

    /** Returns the deletion that is running or waiting for its code. */
    static Optional<Resource<OperationSpec, OperationStatus>> pending(Resources resources) {
        return OperationHistory.unfinished(resources, OperationSpec.CLUSTER_DELETE);
    }
}
