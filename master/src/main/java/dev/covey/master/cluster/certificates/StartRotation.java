package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * Starts a rotation of node keys and certificates, of the CA, or of the database's key. Only one runs at a time.
 *
 * @param id the new operation's id
 * @param type the operation type
 * @param node id or name of a single node; empty for all
 * @param from hex SHA-256 of the current CA, used to detect that it has been replaced
 */
public record StartRotation(String id, String type, Optional<String> node, String from) implements Command {

    /** The type of operation that replaces keys and certificates of nodes. */
    public static final String KEYS = "key-rotation";

    /** The type of operation that replaces the cluster's authority. */
    public static final String AUTHORITY = "authority-rotation";

    /** The type of operation that replaces the key that encrypts the database. */
    public static final String DATABASE = "database-key-rotation";

    /** The digest of the authority that is to be replaced, and the id of the only node to rotate. */
    @StoredAt("parameters/rotation")
    record Parameters(String from, Optional<String> node) {}

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        resources.list(CoreKinds.OPERATION).stream()
                .filter(o -> isRotation(o.spec()))
                .filter(o -> o.status().map(s -> !s.state().ended()).orElse(true))
                .findFirst()
                .ifPresent(other -> {
                    throw CommandPreconditions.conflict(
                            "rotation_under_way",
                            "Rotation '%s' is still under way. Wait until it has ended, or cancel it."
                                    .formatted(other.name()));
                });
        Optional<Resource<NodeSpec, NodeStatus>> only = node.map(each -> resources.find(CoreKinds.NODE, each));
        only.ifPresent(StartRotation::mustBeReady);
        CommandPlan started =
                new StartOperation(id, type, subject(only), new Parameters(from, only.map(Resource::id))).plan(context);
        started.builder().expectUnchanged(Key.specPrefix(CoreKinds.OPERATION));
        return started;
    }

    private String subject(Optional<Resource<NodeSpec, NodeStatus>> only) {
        return switch (type) {
            case AUTHORITY -> "the cluster's authority";
            case DATABASE -> "the database's key";
            default -> only.map(Resource::name).orElse("all nodes");
        };
    }

    private static boolean isRotation(OperationSpec operation) {
        return List.of(KEYS, AUTHORITY, DATABASE).contains(operation.type());
    }

    private static void mustBeReady(Resource<NodeSpec, NodeStatus> node) {
        if (node.status().filter(s -> s.state() == NodeStatus.State.READY).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "node_not_ready",
                    "Node '%s' is not Ready: its agent is not reporting. Bring it back first; see 'covey nodes'."
                            .formatted(node.name()));
        }
    }
}
