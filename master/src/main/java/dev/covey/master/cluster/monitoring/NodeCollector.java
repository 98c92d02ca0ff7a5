package dev.covey.master.cluster.monitoring;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.metrics.MachineUsage;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.TrafficTotals;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.EnumNames;
import java.util.List;
import java.util.stream.Collectors;

/** Adds the state, load and network links of every node to a Prometheus metrics page. */
record NodeCollector(MetricsPage page, ViewContext views) {
    void collect() {
        for (var node : views.resources().list(CoreKinds.NODE)) {
            state(node);
            views.metrics().latest(node.id()).ifPresent(sample -> load(node.name(), sample));
            views.quorum()
                    .view()
                    .member(node.id())
                    .ifPresent(member -> member.lag()
                            .ifPresent(lag -> page.add(
                                    "covey_store_member_lag_entries",
                                    "Log entries that a master or witness is behind.",
                                    lag,
                                    "node",
                                    node.name())));
        }
    }

    private void state(Resource<NodeSpec, NodeStatus> node) {
        String[] name = {"node", node.name()};
        NodeSpec spec = node.spec();
        String[] facts = {
            "node", node.name(),
            "zone", spec.zone(),
            "roles", spec.roles().stream().sorted().map(EnumNames::of).collect(Collectors.joining(",")),
            "version", node.status().map(NodeStatus::version).orElse("")
        };
        page.add("covey_node_info", "Zone, roles and version of a node.", 1, facts);
        var state = node.status().map(NodeStatus::state).orElse(NodeStatus.State.JOINING);
        page.state("covey_node_state", "State of a node.", state, name);
        page.state("covey_node_availability", "Whether a node takes users and instances.", spec.availability(), name);
        List<HostAlert> alerts =
                ObservedNode.of(views.resources().view(), node.id()).alerts();
        for (HostAlert.Cause cause : HostAlert.Cause.values()) {
            page.flag(
                    "covey_node_problem",
                    "Whether a node has measured this problem on its machine.",
                    alerts.stream().anyMatch(alert -> alert.cause() == cause),
                    "node",
                    node.name(),
                    "cause",
                    cause.code());
        }
    }

    private void load(String name, NodeMetrics sample) {
        String[] node = {"node", name};
        MachineUsage.of(sample).addTo(page, name);
        TrafficTotals totals = views.metrics().totals(sample.node());
        page.add(
                "covey_node_network_receive_bytes_total",
                "Bytes that a machine received.",
                totals.receivedBytes(),
                node);
        page.add("covey_node_network_transmit_bytes_total", "Bytes that a machine sent.", totals.sentBytes(), node);
        sample.clockAheadMillis()
                .ifPresent(millis -> page.add(
                        "covey_node_clock_offset_seconds",
                        "How far a node's clock is ahead of cluster time.",
                        millis / 1000.0,
                        node));
        sample.links().forEach(report -> link(name, report));
    }

    /** Takes the labels from the stored network links, so that a node cannot make any up. */
    private void link(String node, NodeMetrics.LinkMetrics report) {
        views.resources().get(CoreKinds.NODE, report.master()).ifPresent(master -> {
            for (NodeLink link : master.spec().links()) {
                if (link.address().equals(report.address())) {
                    String[] labels = {"node", node, "master", master.name(), "link", String.valueOf(link.number())};
                    page.flag(
                            "covey_node_link_up",
                            "Whether a node reaches a master that has several links over this one.",
                            report.reachable(),
                            labels);
                }
            }
        });
    }
}
