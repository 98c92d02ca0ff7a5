package dev.covey.master.vpn.exits;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.ExitSettings;
import dev.covey.model.vpn.ExitSpec;
import dev.covey.model.vpn.ExitStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.model.vpn.WireGuardProfile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Exits, through which chosen VPN traffic leaves. */
public record ExitKind(StoreSealer seals) {
    private static final int MAX_EXITS = 500;

    /**
     * An exit as the API returns it.
     *
     * @param via What it leaves through, for people.
     */
    public record ExitView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields ExitSettings settings,
            String via,
            String splitListName,
            List<String> routeNames,
            List<String> nodeNames,
            ExitStatus status) {
        /** Builds the view of a stored resource. */
        public static ExitView of(Resource<?, ?> resource, ExitSpec spec, ViewContext context) {
            ExitSettings settings = spec.settings();
            String other = settings.inbound().isEmpty()
                    ? settings.proxy() + settings.sourceAddress()
                    : "inbound " + name(VpnKinds.INBOUND, settings.inbound(), context);
            return new ExitView(
                    ResourceHeader.of(resource, context),
                    settings,
                    other.isEmpty() ? "WireGuard " + spec.wireguardPeer() : other,
                    context.name(VpnKinds.SPLIT_LIST, settings.splitList()),
                    settings.routes().stream()
                            .map(id -> name(VpnKinds.ROUTE, id, context))
                            .toList(),
                    settings.nodes().stream()
                            .map(id -> name(CoreKinds.NODE, id, context))
                            .toList(),
                    resource.status().map(ExitStatus.class::cast).orElse(ExitStatus.UNUSED));
        }

        private static String name(Type<?, ?> type, String id, ViewContext context) {
            return Optional.of(context.name(type, id))
                    .filter(name -> !name.isEmpty())
                    .orElse("(deleted)");
        }
    }

    /** Returns the declaration. Only administrators write it, because an exit sees users' traffic. */
    public ResourceKind<ExitSpec, ExitStatus> declare() {
        return ResourceKind.of(VpnKinds.EXIT, ExitView.class, ExitView::of)
                .writtenBy(AccessLevel.ADMIN)
                .settings(ResourceSettings.within(
                                ExitSettings.class,
                                ExitSpec::settings,
                                ExitSpec::withSettings,
                                (settings, _) -> new ExitSpec(settings, Optional.empty(), ""))
                        .check(ExitKind::check)
                        .completing(this::sealed))
                .refersTo(VpnKinds.SPLIT_LIST, spec -> spec.settings().splitList())
                .refersTo(VpnKinds.INBOUND, spec -> spec.settings().inbound())
                .afterCreation("See whether it works with: covey exit show %s")
                .delete("Deletes an exit. Its traffic leaves at the workers again.")
                .columns(
                        "Manages exits (proxies and tunnels for VPN traffic).",
                        Column.of("Via", "via"),
                        Column.text("Takes", "{allTraffic:all traffic/list}[ {splitListName}]"),
                        Column.of("When down", "whenDown"),
                        Column.of("State", "status.state"),
                        Column.of("Why", "status.why"),
                        Column.of("Only routes", "routeNames").detail(),
                        Column.of("Only nodes", "nodeNames").detail(),
                        Column.of("Probe URL", "probeUrl").detail());
    }

    private static void check(ExitSettings settings, ResourceChange change) {
        CommandPreconditions.unlocked(change.resources());
        var ids = change.resources().view().ids(VpnKinds.EXIT);
        if (ids.size() >= MAX_EXITS && !ids.contains(change.key().id())) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_exits", "A cluster can have %d exits. Delete one first.".formatted(MAX_EXITS)));
        }
        FieldChecks.require(
                settings.inbound().isEmpty()
                        || change.resources().get(VpnKinds.INBOUND, settings.inbound()).stream()
                                .allMatch(inbound -> inbound.spec().hops().isEmpty()),
                "inbound",
                "cannot have hops, because traffic could then go in a circle.");
    }

    /** Moves the request's secret into the specification. A stored secret stays as long as it has a use. */
    private ExitSpec sealed(ExitSpec spec, ResourceChange change) {
        ExitSettings given = spec.settings();
        long others = Stream.of(given.proxy(), given.inbound(), given.sourceAddress())
                .filter(each -> !each.isEmpty())
                .count();
        String peer = given.wireguard()
                .map(text -> WireGuardProfile.parse(text).endpoint().toString())
                .orElse(others == 0 ? spec.wireguardPeer() : "");
        FieldChecks.require(
                others == (peer.isEmpty() ? 1 : 0),
                "proxy",
                "or a WireGuard configuration, an inbound or a source address is required, and only one of them.");
        OutboundPolicy.checkField("wireguard", peer);
        FieldChecks.require(
                peer.isEmpty() || given.nodes().size() == 1,
                "nodes",
                "must name one worker, because a WireGuard key works on one machine at a time.");
        boolean stillUsed = spec.wireguardPeer().isEmpty() ? !given.username().isEmpty() : !peer.isEmpty();
        return new ExitSpec(
                given.withPassword(Optional.empty()).withWireguard(Optional.empty()),
                given.wireguard()
                        .or(given::password)
                        .map(secret -> seals.sealUnlessHeld(change.key().specRow(), secret, spec.secret()))
                        .or(() -> spec.secret().filter(_ -> stillUsed)),
                peer);
    }
}
