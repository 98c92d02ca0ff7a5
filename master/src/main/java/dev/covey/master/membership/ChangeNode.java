package dev.covey.master.membership;

import java.util.List;
import dev.covey.model.NodeLink;
import dev.covey.model.HostLiterals;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Changes a node.
 *
 * @param node id or name
 * @param revision the expected revision, if any
 */
public record ChangeNode(String node, OptionalLong revision, NodeInput input) implements Command {

    @Override
    public Kind kind() {
        return Kind.NODE;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<NodeSpec, NodeStatus> old = context.resources().find(Type.NODE, node);
        CommandPreconditions.revision(old, revision);
        CommandPreconditions.unlocked(context.resources());
        NodeSpec spec = translated(context, old, input.of(old.spec()));
        if (!spec.links().equals(old.spec().links())) {
            NodeAddressCheck.mustBeFree(context.resources(), old.id(), spec);
        }
        ResourceMeta next = input.labels().of(old.meta().named(input.name().orElse(old.name())));
        TransactionBuilder builder = context.newTransaction();
        if (!spec.equals(old.spec()) || !next.equals(old.meta())) {
            builder.update(old, next.next(), spec);
        }
        if (!spec.links().equals(old.spec().links())) {
            builder.expectUnchanged(Key.specPrefix(Kind.NODE));
        }
        return CommandPlan.of(
                builder,
                old.key(),
                "name " + next.name() + ", availability " + EnumNames.of(spec.availability()));
    }

    /**
     * A node that had only a private address and gets a public one that is not on its interfaces is
     * behind NAT. Its link then advertises the public address, and keeps the private one.
     */
    private NodeSpec translated(
            CommandContext context, Resource<NodeSpec, NodeStatus> old, NodeSpec spec) {
        NodeLink link = spec.bestLink();
        List<String> observed = ObservedAddresses.of(context.resources().view(), old.id());
        boolean behindNat =
                input.links().isEmpty()
                        && spec.links().size() == 1
                        && link.local().isEmpty()
                        && link.address().equals(old.spec().publicAddress())
                        && HostLiterals.isPrivate(link.address())
                        && HostLiterals.parse(spec.publicAddress()).isPresent()
                        && !spec.publicAddress().equals(link.address())
                        && !observed.isEmpty()
                        && observed.stream()
                                .noneMatch(own -> HostLiterals.same(own, spec.publicAddress()));
        return behindNat ? spec.withLinks(List.of(link.behindNat(spec.publicAddress()))) : spec;
    }
}
