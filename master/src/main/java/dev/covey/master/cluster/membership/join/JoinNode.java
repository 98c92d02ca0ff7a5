package dev.covey.master.cluster.membership.join;

import dev.covey.master.cluster.membership.NodeAddressCheck;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinRequest;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds a machine as a node and consumes one use of its join string in the same transaction. A machine that joined
 * earlier with the same key, but never reported, rejoins as the same node.
 *
 * @param secretId id of the join string
 */
public record JoinNode(String secretId, JoinAttempt attempt, JoinCandidate joiner) implements Command {

    /** The message for a machine that awaits approval. */
    public static final String AWAITED =
            "No administrator has approved this machine yet. The machine retries automatically.";

    /** Five thousand workers, which {@code ./dev bench scale} measures, and room for masters and replacements. */
    private static final int MAX_NODES = 5100;

    /** Leaves room for a suffix up to {@link #MAX_NODES} in 63 characters. */
    private static final int MAX_STEM = 58;

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "join";
    }

    /** Returns all obstacles to the join. A caller without a valid join string learns only that. */
    public List<Problem> faults(CommandContext context) {
        Resources resources = context.resources();
        List<Problem> faults = new ArrayList<>();
        note(faults, () -> invitation(context));
        if (faults.isEmpty()) {
            ValidatedJoinString string = invitation(context);
            note(faults, () -> string.mustWait(joiner, context.now()));
            note(faults, () -> CommandPreconditions.unlocked(resources));
            note(faults, () -> checkPlace(resources, string));
            note(faults, () -> checkName(resources, string));
        }
        return faults;
    }

    private static void note(List<Problem> faults, Runnable check) {
        try {
            check.run();
        } catch (ProblemException e) {
            faults.add(e.problem());
        }
    }

    private ValidatedJoinString invitation(CommandContext context) {
        return ValidatedJoinString.of(context, secretId, attempt, joiner);
    }

    /** Throws unless the join string is valid for this machine. */
    public void checkInvited(CommandContext context) {
        var _ = invitation(context);
    }

    /** Returns whether approval is needed, and any existing request. Throws if it was rejected. */
    public ApprovalState waiting(CommandContext context) {
        ValidatedJoinString string = invitation(context);
        return new ApprovalState(string.mustWait(joiner, context.now()), string.request(joiner, context.now()));
    }

    /** The approval state of a joining machine. */
    public record ApprovalState(boolean required, Optional<JoinRequest> request) {}

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        ValidatedJoinString string = invitation(context);
        if (string.mustWait(joiner, context.now())) {
            throw CommandPreconditions.conflict("approval_awaited", AWAITED);
        }
        CommandPreconditions.unlocked(resources);
        checkPlace(resources, string);
        checkName(resources, string);
        TransactionBuilder builder = context.newTransaction();
        ResourceMeta meta = node(context, string, builder);
        JoinStringStatus status = string.status().with(meta.id());
        builder.status(
                string.string().key(),
                status.withRequests(status.requests().stream()
                        .filter(r -> !r.keyPin().equals(joiner.keyPin()))
                        .toList()));
        builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        return CommandPlan.of(
                builder,
                new Key(CoreKinds.NODE, meta.id()),
                "name " + meta.name() + ", join string " + string.string().name());
    }

    private ResourceMeta node(CommandContext context, ValidatedJoinString string, TransactionBuilder builder) {
        Optional<Resource<NodeSpec, NodeStatus>> earlier = string.earlier();
        if (earlier.isEmpty()) {
            ResourceMeta meta =
                    ResourceMeta.first(joiner.id(), freeName(context.resources(), joiner.id()), context.now());
            builder.create(
                    meta, joiner.spec().withPurposes(string.string().spec().purposes()));
            return meta;
        }
        Resource<NodeSpec, NodeStatus> node = earlier.get();
        if (ValidatedJoinString.isRestoredWorker(context.resources(), node)) {
            return node.meta(); // it keeps the name, addresses and settings from the backup
        }
        ResourceMeta meta = joiner.name().isEmpty()
                ? node.meta().next()
                : node.meta().next().named(freeName(context.resources(), node.id()));
        // Repeating a join must not undo what an administrator has set since.
        Set<NodePurpose> purposes = string.status().usedBy().contains(node.id())
                ? node.spec().purposes()
                : string.string().spec().purposes();
        builder.update(node, meta, joiner.spec().withPurposes(purposes));
        // Restarts the ten-minute join timeout.
        node.status()
                .ifPresent(s -> builder.status(
                        node.key(), new NodeStatus(s.state(), context.now(), s.why(), s.version(), s.warnings())));
        return meta;
    }

    /** Refuses an address that another node has, unless the machines are told apart by ports. */
    private void checkPlace(Resources resources, ValidatedJoinString string) {
        List<Resource<NodeSpec, NodeStatus>> nodes = resources.list(CoreKinds.NODE);
        String self = string.nodeId(joiner);
        if (nodes.size() >= MAX_NODES) {
            throw CommandPreconditions.conflict("too_many_nodes", "The limit of " + MAX_NODES + " nodes is reached.");
        }
        for (Resource<NodeSpec, NodeStatus> node : nodes) {
            if (node.spec().keyPin().equals(joiner.keyPin()) && !node.id().equals(self)) {
                throw CommandPreconditions.conflict(
                        "key_taken",
                        "This machine is already a node: '%s' has the same key.".formatted(node.name())
                                + " Remove its data directory, or that node.");
            }
        }
        NodeAddressCheck.mustBeFree(resources, self, joiner.spec());
        if (joiner.spec().master() && !joiner.spec().observer()) {
            NodeAddressCheck.mustServeAllNodes(resources, joiner.name(), joiner.spec());
        }
    }

    private void checkName(Resources resources, ValidatedJoinString string) {
        boolean fixed = !joiner.defaultName();
        if (fixed && isTaken(resources, joiner.name(), string.nodeId(joiner))) {
            throw new ProblemException(new Problem.AlreadyExists(CoreKinds.NODE, joiner.name()));
        }
    }

    private static boolean isTaken(Resources resources, String name, String self) {
        return resources
                .named(CoreKinds.NODE, name)
                .filter(node -> !node.id().equals(self))
                .isPresent();
    }

    /** Returns the requested or a generated name, with the lowest suffix that makes it unique. */
    private String freeName(Resources resources, String self) {
        String wanted = joiner.name().isEmpty() ? "node-" + joiner.id().substring(0, 8) : joiner.name();
        String stem = wanted.substring(0, Math.min(wanted.length(), MAX_STEM));
        String name = wanted;
        for (int i = 2; isTaken(resources, name, self); i++) {
            name = stem + "-" + i;
        }
        return name;
    }
}
