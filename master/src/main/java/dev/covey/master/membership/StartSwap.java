package dev.covey.master.membership;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.ConfirmationCode;
import dev.covey.model.EventSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.OperationSpec;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.pki.RandomText;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * Starts an operation that replaces the active master with a worker, once its code is confirmed.
 *
 * @param id that the operation will have
 * @param node id or name of the worker
 * @param from id of the active master
 */
public record StartSwap(String id, String node, String from, StoreSealer seals) implements Command {

    /** How long the confirmation code is valid. */
    public static final Duration CODE_LIVES = Duration.ofMinutes(10);

    private static final String DIGITS = "0123456789";
    private static final int CODE_LENGTH = 8;

    @Override
    public Kind kind() {
        return Kind.OPERATION;
    }

    @Override
    public String verb() {
        return "swap";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        CommandPreconditions.unlocked(resources);
        Resource<NodeSpec, NodeStatus> to = resources.find(Type.NODE, node);
        Resource<NodeSpec, NodeStatus> old = resources.require(Type.NODE, from);
        check(to);
        ResourceMeta meta =
                ResourceMeta.first(
                        id, OperationSpec.MASTER_SWAP + "-" + id.substring(0, 8), context.now());
        Key key = new Key(Kind.OPERATION, id);
        String code = RandomText.of(context.ids()::secret, DIGITS, CODE_LENGTH);
        ConfirmationCode confirmation =
                ConfirmationCode.of(
                        seals.seal(key.specRow(), code), context.now().plus(CODE_LIVES));
        OperationSpec spec =
                new OperationSpec(
                        OperationSpec.MASTER_SWAP,
                        "%s to %s".formatted(old.name(), to.name()),
                        context.actor().name(),
                        OperationSpec.swap(to.id(), old.id()),
                        1,
                        false,
                        Optional.of(confirmation));
        TransactionBuilder builder = context.newTransaction().create(meta, spec);
        builder.expectUnchanged(Key.specPrefix(Kind.OPERATION));
        String text =
                "A master swap from '%s' to '%s' was requested. Operation '%s' waits for its code."
                        .formatted(old.name(), to.name(), meta.name());
        builder.event(
                TimeOrderedIds.id(context.now(), context.ids()),
                context.now(),
                new EventSpec(EventSpec.Severity.WARNING, "master_swap", key.toString(), text));
        return CommandPlan.of(builder, key, spec.subject());
    }

    private static void check(Resource<NodeSpec, NodeStatus> to) {
        if (to.spec().witness()) {
            throw CommandPreconditions.conflict(
                    "not_a_worker",
                    "Expected a worker to take over, but '%s' is a witness: it only votes. Choose another."
                            .formatted(to.name()));
        }
        if (to.spec().master() && !to.spec().observer()) {
            throw CommandPreconditions.conflict(
                    "not_a_worker",
                    "Expected a worker to take over, but '%s' is a master. For a voting standby, use"
                                    .formatted(to.name())
                            + " 'covey master transfer'.");
        }
        if (to.status().filter(s -> s.state() == NodeStatus.State.READY).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "node_not_ready",
                    "Expected node '%s' to be Ready, but its agent is not reporting. Bring it back"
                                    .formatted(to.name())
                            + " first; see 'covey nodes'.");
        }
    }
}
