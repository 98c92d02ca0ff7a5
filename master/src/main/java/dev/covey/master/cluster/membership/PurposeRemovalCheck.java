package dev.covey.master.cluster.membership;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses to take a purpose from a worker that still has work of that kind, so it never holds more than it may. */
record PurposeRemovalCheck(Resources resources, Resource<NodeSpec, NodeStatus> node) {

    private static final int MAX_NAMED = 5;

    /** The rows with which controllers give work to a worker. Commands take turns with this one. */
    private static final List<String> PLACEMENTS =
            List.of(Key.statusPrefix(GuestKinds.INSTANCE), Key.specPrefix(ElasticKinds.LOAD_BALANCER));

    /** Checks the purposes that the node is to have, and makes the transaction fail if it gets work meanwhile. */
    void check(Set<NodePurpose> wanted, TransactionBuilder builder) {
        if (!wanted.containsAll(node.spec().purposes())) {
            Stream.of(NodePurpose.values())
                    .filter(purpose -> !wanted.contains(purpose))
                    .forEach(this::requireUnused);
            PLACEMENTS.forEach(builder::expectUnchanged);
        }
    }

    private void requireUnused(NodePurpose purpose) {
        List<String> work = work(purpose)
                .map(each -> "%s '%s'".formatted(each.kind().word(), each.name()))
                .distinct()
                .sorted()
                .toList();
        if (!work.isEmpty()) {
            String more = work.size() > MAX_NAMED ? " and %d more".formatted(work.size() - MAX_NAMED) : "";
            throw CommandPreconditions.conflict(
                    "purpose_in_use",
                    "Node '%s' needs the purpose %s for %s%s. %s"
                            .formatted(
                                    node.name(),
                                    purpose.word(),
                                    work.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")),
                                    more,
                                    advice(purpose)));
        }
    }

    private Stream<Resource<?, ?>> work(NodePurpose purpose) {
        List<Resource<?, ?>> work = new ArrayList<>();
        switch (purpose) {
            case VPN ->
                resources.stream(VpnKinds.INBOUND)
                        .filter(inbound -> inbound.spec().passes(node.id()))
                        .forEach(work::add);
            case INSTANCES -> {
                resources.stream(GuestKinds.INSTANCE).filter(this::hasInstance).forEach(work::add);
                resources.stream(GuestKinds.VOLUME).filter(this::hasVolume).forEach(work::add);
                resources.stream(GuestKinds.REPOSITORY)
                        .filter(repository -> repository.spec().node().equals(node.id()))
                        .forEach(work::add);
            }
            case BALANCER -> {
                resources.stream(ElasticKinds.LOAD_BALANCER)
                        .filter(balancer -> balancer.spec().node().equals(node.id())
                                && !balancer.spec().isIn(Phase.STOPPED))
                        .forEach(work::add);
                DeleteNode.inbounds(resources, node.id()).stream()
                        .filter(inbound -> inbound.spec().settings().ownSite())
                        .forEach(work::add);
            }
        }
        return work.stream();
    }

    private boolean hasInstance(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                        .filter(status -> status.node().equals(node.id()))
                        .isPresent()
                || InstanceMigration.active(resources.view(), instance.id())
                        .filter(migration -> migration.standby().equals(node.id()))
                        .isPresent();
    }

    private boolean hasVolume(Resource<VolumeSpec, VolumeStatus> volume) {
        return PlacedVolume.of(resources, volume).involves(node.id());
    }

    private String advice(NodePurpose purpose) {
        String drain = "Run 'covey node drain %s', ".formatted(ShellWords.lastArgument(node.name()));
        return switch (purpose) {
            case VPN -> "Delete its inbounds first.";
            case INSTANCES -> drain + "and migrate or delete what stays.";
            case BALANCER ->
                drain + "and wait until another worker has taken over. An inbound with its own site stays.";
        };
    }
}
