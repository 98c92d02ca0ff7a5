package dev.covey.master.command.fleet;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.model.JoinRequest;
import dev.covey.model.JoinStringStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds a machine as a node and consumes one use of its join string in the same transaction. A
 * machine that joined with the same key but never reported rejoins as the same node.
 *
 * @param secretId id of the join string
 */
public record JoinNode(String secretId, JoinAttempt attempt, Joiner joiner) implements Command {

    /** The message for a machine that awaits approval. */
    public static final String AWAITED =
            "Expected an administrator to approve this machine, but the request is still pending."
                    + " The machine retries automatically.";

    private static final int MOST_NODES = 5000;
    private static final int MOST_NAMES_TRIED = 100;

    @Override
    public Kind kind() {
        return Kind.NODE;
    }

    @Override
    public String verb() {
        return "join";
    }

    /** Joins run one at a time, because each reads and changes the node list. */
    @Override
    public Optional<String> lane() {
        return Optional.of("join");
    }

    /** Returns all obstacles to the join. A caller without a valid join string learns only that. */
    public List<Problem> faults(Moment moment) {
        Resources resources = moment.resources();
        List<Problem> faults = new ArrayList<>();
        note(faults, () -> invitation(moment));
        if (faults.isEmpty()) {
            Invitation invitation = invitation(moment);
            note(faults, () -> invitation.mustWait(joiner, moment.now()));
            note(faults, () -> Expect.unlocked(resources));
            note(faults, () -> checkPlace(resources, invitation));
            note(faults, () -> checkName(resources, invitation));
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

    private Invitation invitation(Moment moment) {
        return Invitation.of(moment, secretId, attempt, joiner);
    }

    /** Throws unless the join string is valid for this machine. */
    public void checkInvited(Moment moment) {
        var _ = invitation(moment);
    }

    /** Returns whether approval is needed, and any existing request. Throws if it was rejected. */
    public Waiting waiting(Moment moment) {
        Invitation invitation = invitation(moment);
        return new Waiting(
                invitation.mustWait(joiner, moment.now()),
                invitation.request(joiner, moment.now()));
    }

    /** The approval state of a joining machine. */
    public record Waiting(boolean required, Optional<JoinRequest> request) {}

    @Override
    public Drafted draft(Moment moment) {
        Resources resources = moment.resources();
        Invitation invitation = invitation(moment);
        if (invitation.mustWait(joiner, moment.now())) {
            throw Expect.conflict("approval_awaited", AWAITED);
        }
        Expect.unlocked(resources);
        checkPlace(resources, invitation);
        checkName(resources, invitation);
        TransactionBuilder builder = moment.draft();
        ResourceMeta meta = node(moment, invitation, builder);
        JoinStringStatus status = invitation.status().with(meta.id());
        builder.status(
                invitation.string().key(),
                status.withRequests(
                        status.requests().stream()
                                .filter(r -> !r.keyPin().equals(joiner.keyPin()))
                                .toList()));
        builder.expectUnchanged(Key.specPrefix(Kind.NODE));
        return Drafted.of(
                builder,
                new Key(Kind.NODE, meta.id()),
                "name " + meta.name() + ", join string " + invitation.string().name());
    }

    private ResourceMeta node(Moment moment, Invitation invitation, TransactionBuilder builder) {
        Optional<Resource<NodeSpec, NodeStatus>> earlier = invitation.earlier();
        if (earlier.isEmpty()) {
            ResourceMeta meta = ResourceMeta.first(joiner.id(), freeName(moment.resources()), moment.now());
            builder.create(meta, joiner.spec());
            return meta;
        }
        Resource<NodeSpec, NodeStatus> node = earlier.get();
        ResourceMeta meta =
                joiner.name().isEmpty()
                        ? node.meta().next()
                        : node.meta().next().named(joiner.name());
        builder.update(node, meta, joiner.spec());
        // Restarts the ten-minute join timeout.
        node.status()
                .ifPresent(
                        s ->
                                builder.status(
                                        node.key(),
                                        new NodeStatus(
                                                s.state(),
                                                moment.now(),
                                                s.why(),
                                                s.version(),
                                                s.warnings())));
        return meta;
    }

    /** Refuses an address that another node has, unless the machines are told apart by ports. */
    private void checkPlace(Resources resources, Invitation invitation) {
        List<Resource<NodeSpec, NodeStatus>> nodes = resources.list(Type.NODE);
        String self = invitation.nodeId(joiner);
        if (nodes.size() >= MOST_NODES) {
            throw Expect.conflict(
                    "too_many_nodes", "Expected fewer than " + MOST_NODES + " nodes.");
        }
        for (Resource<NodeSpec, NodeStatus> node : nodes) {
            if (node.spec().keyPin().equals(joiner.keyPin()) && !node.id().equals(self)) {
                throw Expect.conflict(
                        "key_taken",
                        "Expected a machine that is not a node yet, but node '%s' has the same key."
                                        .formatted(node.name())
                                + " Remove its data directory, or that node.");
            }
        }
        Place.mustBeFree(resources, self, joiner.spec());
    }

    private void checkName(Resources resources, Invitation invitation) {
        boolean taken =
                resources
                        .named(Type.NODE, joiner.name())
                        .filter(node -> !node.id().equals(invitation.nodeId(joiner)))
                        .isPresent();
        if (taken) {
            throw new ProblemException(new Problem.AlreadyExists(Kind.NODE, joiner.name()));
        }
    }

    /** Returns the requested name, or generates an unused one. */
    private String freeName(Resources resources) {
        String made = "node-" + joiner.id().substring(0, 8);
        String name = joiner.name().isEmpty() ? made : joiner.name();
        for (int i = 2; joiner.name().isEmpty() && i < MOST_NAMES_TRIED; i++) {
            if (resources.named(Type.NODE, name).isEmpty()) {
                return name;
            }
            name = made + "-" + i;
        }
        return name;
    }
}
