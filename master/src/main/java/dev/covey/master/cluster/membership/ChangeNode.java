package dev.covey.master.cluster.membership;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Changes a node.
 *
 * @param node id or name
 */
public record ChangeNode(String node, NodeInput input, NodeWorkloads workloads) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<NodeSpec, NodeStatus> old = context.resources().find(CoreKinds.NODE, node);
        CommandPreconditions.unlocked(context.resources());
        List<String> observed = ObservedAddresses.of(context.resources().view(), old.id());
        NodeSpec spec = translated(old.spec(), input.of(old.spec()), observed);
        // A node that reports an address may take it, so that nodes can exchange theirs.
        boolean holds = spec.links().stream().allMatch(link -> has(observed, link.address()));
        NodeAddressCheck.mustNotMoveToLoopback(context.resources(), old, spec);
        if (!spec.links().equals(old.spec().links()) && !holds) {
            NodeAddressCheck.mustBeFree(context.resources(), old.id(), spec);
        }
        ResourceMeta next = input.labels().of(old.meta().named(input.name().orElse(old.name())));
        TransactionBuilder builder = context.newTransaction();
        new PurposeRemovalCheck(context.resources(), old, workloads).check(spec.purposes(), builder);
        if (!spec.equals(old.spec()) || !next.equals(old.meta())) {
            builder.update(old, next.next(), spec);
        }
        if (!spec.links().equals(old.spec().links())) {
            builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        }
        String purposes = input.purposes()
                .map(set -> ", purposes " + NodeInputParser.purposeNames(set))
                .orElse("");
        return CommandPlan.of(
                builder,
                old.key(),
                "name " + next.name() + ", availability " + EnumNames.of(spec.availability()) + purposes);
    }

    /**
     * Keeps the private address of a node whose new address is not on its interfaces. That is a new address of its NAT,
     * or the first public address of a node that had only a private one.
     */
    private NodeSpec translated(NodeSpec was, NodeSpec spec, List<String> observed) {
        NodeLink before = was.bestLink();
        NodeLink link = spec.bestLink();
        if (spec.links().size() > 1 || link.local().isPresent() || !has(observed, before.interfaceAddress())) {
            return spec;
        }
        boolean firstPublic = link.address().equals(was.publicAddress()) && HostLiterals.isPrivate(link.address());
        boolean relinked = input.links().isPresent();
        String outside = relinked ? link.address() : spec.publicAddress();
        return (relinked ? before.local().isPresent() : firstPublic)
                        && HostLiterals.parse(outside).isPresent()
                        && !has(observed, outside)
                ? spec.withLinks(
                        List.of(link.onInterface(before.interfaceAddress()).behindNat(outside)))
                : spec;
    }

    private static boolean has(List<String> observed, String host) {
        return observed.stream().anyMatch(own -> HostLiterals.same(own, host));
    }
}
