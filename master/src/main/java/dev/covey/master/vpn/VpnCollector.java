package dev.covey.master.vpn;

import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.cluster.monitoring.MetricsSource;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.vpn.inbounds.InboundView;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.Map;

/**
 * Adds the VPN's users, inbounds and routes to a page of Prometheus metrics. No time series describes a single user.
 */
record VpnCollector(MetricsPage page, ViewContext views, UserStateCounts users) {
    void collect() {
        Resources resources = views.resources();
        users(resources.view());
        resources.list(VpnKinds.INBOUND).forEach(this::inbound);
        for (var node : resources.list(CoreKinds.NODE)) {
            if (node.spec().worker()) {
                page.add(
                        "covey_vpn_traffic_bytes_total",
                        "Users' traffic that the cluster has counted for a node.",
                        UsageMark.of(resources.view(), node.id()).bytes(),
                        "node",
                        node.name());
            }
        }
        for (var route : resources.list(VpnKinds.ROUTE)) {
            route.status().ifPresent(status -> {
                String[] name = {"route", route.name()};
                page.add("covey_route_inbounds", "Inbounds of a route.", status.inbounds(), name);
                page.add(
                        "covey_route_live_inbounds",
                        "Inbounds of a route that users are offered.",
                        status.live(),
                        name);
            });
        }
        for (var list : resources.list(VpnKinds.SPLIT_LIST)) {
            page.flag(
                    "covey_split_list_download_failed",
                    "Whether the last download of a split list failed.",
                    list.status().filter(status -> !status.error().isEmpty()).isPresent(),
                    "name",
                    list.name());
        }
    }

    private void users(StoreView view) {
        Map<UserStatus.State, Long> counts = users.at(views.resources());
        long withoutStatus = MetricsSource.count(view, VpnKinds.USER)
                - counts.values().stream().mapToLong(Long::longValue).sum();
        for (UserStatus.State state : UserStatus.State.values()) {
            long count = counts.getOrDefault(state, 0L) + (state == UserStatus.State.ACTIVE ? withoutStatus : 0);
            page.add("covey_vpn_users", "VPN users.", count, "state", EnumNames.of(state));
        }
        page.add(
                "covey_vpn_online_users",
                "VPN users seen within the last minute.",
                views.onlineUsers().size());
    }

    private void inbound(Resource<InboundSpec, InboundStatus> inbound) {
        InboundView.of(inbound, inbound.spec(), views)
                .certificateExpiresAt()
                .ifPresent(end -> MetricsSource.addExpiry(page, "inbound", inbound.name(), end));
        String node = inbound.spec().node();
        String[] labels = {"inbound", inbound.name(), "node", views.name(CoreKinds.NODE, node)};
        var state = inbound.status().map(InboundStatus::state).orElse(InboundStatus.State.PENDING);
        page.state("covey_inbound_state", "State of an inbound.", state, labels);
        page.add(
                "covey_inbound_online_users",
                "Users seen at an inbound within the last minute.",
                views.metrics()
                        .inbound(inbound.id())
                        .map(NodeMetrics.InboundMetrics::online)
                        .orElse(0),
                labels);
        page.add(
                "covey_inbound_traffic_bytes_total",
                "Traffic of an inbound in both directions.",
                views.metrics().totals(node).inboundBytes().getOrDefault(inbound.id(), 0.0),
                labels);
    }
}
