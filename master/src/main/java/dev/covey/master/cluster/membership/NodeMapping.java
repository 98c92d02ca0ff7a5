package dev.covey.master.cluster.membership;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.kinds.SettingsMapping;
import dev.covey.master.platform.kinds.SettingsWrite;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.TrafficQuota;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Changes a node through its settings, for requests and for the master's own jobs. Thread-safe. */
public record NodeMapping(NodeWorkloads workloads) implements SettingsMapping<NodeSpec, NodeSettings> {
    /** Returns the rules for updates of nodes. */
    public ResourceSettings<NodeSpec, NodeSettings> rules() {
        return ResourceSettings.mapped(NodeSettings.class, this);
    }

    /** Returns the command that drains a node, puts it into maintenance or resumes it, given its id or name. */
    public Command setAvailability(String node, NodeSpec.Availability availability) {
        return rules().change(CoreKinds.NODE, node, Json.object().put("availability", EnumNames.of(availability)));
    }

    /** Returns the command that changes the labels of a node, given its id or name. */
    public Command label(String node, LabelPatch labels) {
        return rules().change(CoreKinds.NODE, node, Json.tree(Map.of("labels", labels.changes())));
    }

    @Override
    public NodeSettings read(NodeSpec spec, Resources resources) {
        return new NodeSettings(
                spec.zone(),
                spec.links().stream()
                        .map(link -> new NodeInputParser.NodeLinkRequest(
                                Optional.of(link.number()),
                                link.address(),
                                Optional.of(link.priority()),
                                link.local(),
                                link.ipv6()))
                        .toList(),
                spec.publicAddress(),
                spec.coefficientMilli(),
                spec.availability(),
                spec.standInSeconds().orElse(0),
                spec.purposes().stream().sorted().toList(),
                spec.hostFolders(),
                spec.trafficQuota().orElse(TrafficQuota.NONE),
                Optional.empty());
    }

    @Override
    public NodeSpec update(NodeSpec was, NodeSettings before, NodeSettings after, SettingsWrite write) {
        Resources resources = write.resources();
        Resource<NodeSpec, NodeStatus> old =
                resources.require(CoreKinds.NODE, write.meta().id());
        Set<NodeRole> roles =
                after.role().map(names -> checkedRoles(old, names)).orElse(was.roles());
        CommandPreconditions.unlocked(resources);
        List<String> observed = ObservedAddresses.of(resources.view(), old.id());
        NodeSpec spec = translated(was, applied(was, after, write), write.gives("links"), observed)
                .withRoles(roles);
        // A node that reports an address may take it, so that nodes can exchange theirs.
        boolean holds = spec.links().stream().allMatch(link -> has(observed, link.address()));
        NodeAddressCheck.mustNotMoveToLoopback(resources, old, spec);
        if (!spec.links().equals(was.links())) {
            if (!holds) {
                NodeAddressCheck.mustBeFree(resources, old.id(), spec);
            }
            write.builder().expectUnchanged(Key.specPrefix(CoreKinds.NODE));
        }
        new PurposeRemovalCheck(resources, old, workloads)
                .check(was.worker() && !spec.worker() ? Set.of() : spec.purposes(), write.builder());
        return spec;
    }

    /** The plan of a write that takes the node out of service says what happens to its workloads. */
    @Override
    public CommandPlan updated(NodeSpec old, NodeSpec next, CommandPlan plan, SettingsWrite write) {
        return write.gives("availability") && next.availability() != NodeSpec.Availability.ACTIVE
                ? plan.withEffects(workloads.describe(
                        write.resources(), List.of(write.meta().id()), WorkloadOutcomes::drain))
                : plan;
    }

    @Override
    public List<String> auditFacts(NodeSpec spec, Resources resources) {
        return List.of(
                "availability " + EnumNames.of(spec.availability()),
                "purposes " + NodeInputParser.purposeNames(spec.purposes()));
    }

    /** If the public address was that of a removed network link, it moves to the new best link. */
    private static NodeSpec applied(NodeSpec was, NodeSettings settings, SettingsWrite write) {
        NodeSpec spec = was.with()
                .zone(settings.zone())
                .hostFolders(settings.hostFolders())
                .links(NodeInputParser.links(settings.links()))
                .publicAddress(settings.publicAddress())
                .availability(settings.availability())
                .coefficientMilli(settings.coefficientMilli())
                .purposes(NodePurpose.checked(settings.purposes()))
                .trafficQuota(Optional.of(settings.quota()).filter(quota -> !quota.equals(TrafficQuota.NONE)))
                .build()
                .standingIn(settings.standInSeconds());
        boolean moves = !write.gives("publicAddress")
                && dials(was.links(), was.publicAddress())
                && !dials(spec.links(), was.publicAddress());
        return moves ? spec.withPublicAddress(spec.address()) : spec;
    }

    /**
     * A master may become a worker too, or cease to be one. Other changes affect the quorum, and have commands of their
     * own.
     */
    private static Set<NodeRole> checkedRoles(Resource<NodeSpec, NodeStatus> node, String roleNames) {
        Set<NodeRole> from = node.spec().roles();
        Set<NodeRole> to = NodeInputParser.roles(Optional.of(roleNames));
        if (!to.equals(from) && !(node.spec().master() && withoutWorker(to).equals(withoutWorker(from)))) {
            throw CommandPreconditions.conflict(
                    "role_fixed",
                    "Cannot change the role of node '%s' from %s to %s with an update."
                                    .formatted(
                                            node.name(), NodeInputParser.roleNames(from), NodeInputParser.roleNames(to))
                            + roleChangeHint(node.name(), from, to));
        }
        return to;
    }

    private static List<NodeRole> withoutWorker(Set<NodeRole> roles) {
        return roles.stream().filter(role -> role != NodeRole.WORKER).sorted().toList();
    }

    private static String roleChangeHint(String node, Set<NodeRole> from, Set<NodeRole> to) {
        String name = ShellWords.lastArgument(node);
        if (to.equals(Set.of(NodeRole.MASTER, NodeRole.WORKER)) && !from.contains(NodeRole.WITNESS)) {
            return " Use 'covey master add %s'.".formatted(name);
        }
        if (to.equals(Set.of(NodeRole.WORKER)) && from.contains(NodeRole.MASTER)) {
            return " Use 'covey master remove %s'.".formatted(name);
        }
        return " Remove it with 'covey node remove %s', then let its machine join".formatted(name)
                + " again with a join string from 'covey join-info --role %s'."
                        .formatted(NodeInputParser.roleNames(to));
    }

    /**
     * Keeps the private address of a node whose new address is not on its interfaces. That is a new address of its NAT,
     * or the first public address of a node that had only a private one.
     */
    private static NodeSpec translated(NodeSpec was, NodeSpec spec, boolean relinked, List<String> observed) {
        NodeLink before = was.bestLink();
        NodeLink link = spec.bestLink();
        if (spec.links().size() > 1 || link.local().isPresent() || !has(observed, before.interfaceAddress())) {
            return spec;
        }
        boolean firstPublic = link.address().equals(was.publicAddress()) && HostLiterals.isPrivate(link.address());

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

    private static boolean dials(List<NodeLink> links, String address) {
        return links.stream().anyMatch(link -> link.address().equals(address));
    }
}
