package dev.covey.master.guests;

import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.firewall.rules.IpProtocols;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes instances to the firewall. */
record GuestFirewall() implements FirewallSource {
    @Override
    public List<FilteredWorkload> workloads(Resources resources) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .map(GuestFirewall::describe)
                .toList();
    }

    private static FilteredWorkload describe(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        WorkerInstanceSpec spec = instance.spec();
        boolean member = spec.owner().filter(InstanceSpec.Owner::isMember).isPresent();
        return new FilteredWorkload(
                instance.id(),
                instance.name(),
                spec.owner().map(InstanceSpec.Owner::cluster).orElse(""),
                instance.status().map(InstanceStatus::node).orElse(""),
                spec.setting().address(),
                Stream.concat(
                                spec.ports().stream()
                                        .filter(port -> !port.isOnLoopback())
                                        .map(port -> forwarded(port, member)),
                                spec.options().hostPorts().stream()
                                        .filter(port -> !port.isOnLoopback())
                                        .map(port -> forwarded(port, false)))
                        .toList(),
                spec.options()
                        .machine()
                        .filter(machine -> !machine.bridgedCards().isEmpty())
                        .isPresent());
    }

    private static ForwardedPort forwarded(PublishedPort port, boolean balanced) {
        return new ForwardedPort(
                port.usesUdp() ? IpProtocols.UDP : IpProtocols.TCP, port.outside(), port.inside(), balanced);
    }

    @Override
    public Optional<RuleTarget> target(ResourceSpec spec) {
        return spec instanceof WorkerInstanceSpec instance
                ? Optional.of(new RuleTarget(
                        false, true, !instance.setting().network().isEmpty()))
                : Optional.empty();
    }
}
