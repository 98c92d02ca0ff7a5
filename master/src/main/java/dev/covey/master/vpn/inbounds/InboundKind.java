package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.FieldChecks;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.ValueFormat;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundHop;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Inbounds, the ports at which VPN users connect. */
public record InboundKind(StoreSealer seals, SiteProbe probe) {

    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Skips the Reality handshake that checks the masquerade site.");

    private static final String OPENED =
            "Warning: every user of this inbound can now reach {allowedNetworks} on all ports, from behind your firewall.";
    private static final String REFRESH =
            "The VPN core keeps running and open connections stay, except with gRPC, XHTTP and Hysteria2. After this change,"
                    + " apps must refresh their subscription to open new ones.";

    private static final String BLOCKING_RESTARTS =
            "With XHTTP and Hysteria2, users reconnect when an inbound starts or stops blocking. Hysteria2 apps take up to 30 s.";
    private static final String HOP_PORTS =
            "Open the hops' ports on {hops} in the providers' firewalls; 'covey inbound show' lists them.";

    /** Parts of a request that are read before the rest. */
    private record WorkerField(String node, Optional<Boolean> ownSite, Optional<ProtocolStack.Protocol> protocol) {}

    private record SiteField(
            Optional<String> masquerade,
            Optional<Boolean> ownSite,
            Optional<Integer> localPort,
            Optional<List<String>> hopMasquerades) {}

    /** Returns the declaration for callers inside the master, which accept any masquerade site. */
    public static ResourceKind<InboundSpec, InboundStatus> withoutProbe(StoreSealer seals) {
        return new InboundKind(seals, _ -> SiteProbe.Finding.GOOD).declare();
    }

    /** Returns the declaration. */
    public ResourceKind<InboundSpec, InboundStatus> declare() {
        return ResourceKind.of(VpnKinds.INBOUND, InboundView.class, InboundView::of)
                .live()
                .settings(
                        ResourceSettings.within(
                                        InboundSettings.class,
                                        InboundSpec::settings,
                                        InboundSpec::withSettings,
                                        this::create)
                                .computing("port", InboundKind::freePort)
                                .computing(
                                        "security",
                                        (request, _) ->
                                                ProtocolDefaults.of(request).usualSecurity())
                                .computing(
                                        "cipher",
                                        (request, _) ->
                                                ProtocolDefaults.of(request).usualCipher())
                                .computing(
                                        "transport",
                                        (request, _) ->
                                                ProtocolDefaults.of(request).usualTransport())
                                .computing("path", ProtocolDefaults::path)
                                .completing(new InboundKeys(seals)::complete)
                                .completing(new HopPlanner(seals)::complete)
                                .check(InboundKind::check)
                                .precheck(this::checkSite),
                        FORCE)
                .refersTo(VpnKinds.SPLIT_LIST, spec -> spec.settings().splitList())
                .delete("Deletes an inbound.", (inbound, change) -> {
                    CommandPreconditions.unlocked(change.resources());
                    PortSharingCheck.mayLeave(inbound, change.resources());
                    return change.delete(inbound);
                })
                .deletionPlan(
                        (inbound, views) -> new VpnDeletionPlanner(views.resources(), views.metrics()).inbound(inbound))
                .afterCreation("It is on node '{nodeName}', port {port}.")
                .note("create", OPENED, "allowedNetworks")
                .note("update", OPENED, "allowedNetworks")
                .note("update", REFRESH, "port", "masquerade", "path", "serverNames", "xhttpExtra", "salamander")
                .note("update", "An advertised address that names a fingerprint of its own keeps that.", "fingerprint")
                .note("update", BLOCKING_RESTARTS, "blockedDomains", "blockTorrents")
                .note("create", HOP_PORTS, "hops")
                .note("update", HOP_PORTS, "hops")
                .labelSwitch("probes", "Have workers probe it (the default), or offer it unchecked.")
                .columns("Manages inbounds (VPN entry points on workers).", columns());
    }

    private static Column[] columns() {
        return new Column[] {
            Column.of("Node", "nodeName"),
            Column.of("Hops", "hopNames"),
            Column.of("Port", "port"),
            Column.of("Route", "routeName"),
            Column.of("Protocol", "stack"),
            Column.of("Masquerade", "masquerade"),
            Column.of("State", "status.state"),
            Column.of("Online", "online"),
            Column.of("Why", "status.why"),
            Column.text("Traffic", "{bytesPerSecond:traffic}/s").detail(),
            Column.text("BitTorrent", "{blockTorrents:blocked/allowed}").detail(),
            Column.of("Allowed networks", "allowedNetworks").detail(),
            Column.of("Ports of hops", "hopPorts").detail(),
            Column.text("Split", "{split}[ {splitListName}]").detail(),
            Column.text("Port 25", "{allowSmtp:allowed/blocked}").detail(),
            Column.of("Idle time-out", "idleTimeoutSeconds", ValueFormat.SECONDS)
                    .detail(),
            Column.of("Connection log", "connectionLogSeconds", ValueFormat.SECONDS)
                    .detail(),
            Column.of("Display name", "displayName").detail(),
            Column.of("Listed", "listed").detail(),
            Column.of("Advertised", "advertise").detail(),
            Column.of("TLS fingerprint", "fingerprint").detail(),
            Column.of("Own site", "ownSite").detail(),
            Column.of("Local port", "localPort").detail(),
            Column.of("Certificate expires", "certificateExpiresAt", ValueFormat.DATE)
                    .detail(),
            Column.of("Probes", "labels.probes").detail(),
            Column.of("Public key", "publicKey").detail()
        };
    }

    private InboundSpec create(InboundSettings settings, ResourceChange change) {
        IdGenerator ids = change.context().ids();
        RealityKeys keys = RealityKeys.generate(ids::secret);
        SealedSecret sealed = seals.seal(change.key().specRow(), keys.privateKey());
        if (settings.stack().security() == ProtocolStack.Security.REALITY) {
            return new InboundSpec(settings, sealed, keys.publicKey(), List.of(RealityKeys.shortId(ids::secret)));
        }
        int keyBytes = settings.stack().keyBytes();
        String serverKey = keyBytes == 0 ? "" : Base64.getEncoder().encodeToString(ids.secret(keyBytes));
        return new InboundSpec(settings, sealed, serverKey, List.of());
    }

    private static int freePort(ObjectNode request, Resources resources) {
        WorkerField given = RequestBinder.readPart(request, WorkerField.class);
        return given.ownSite().orElse(false)
                ? SharedPorts.TLS
                : InboundPorts.next(
                        resources,
                        resources.find(CoreKinds.NODE, given.node()),
                        given.protocol()
                                .filter(
                                        Set.of(ProtocolStack.Protocol.SHADOWSOCKS, ProtocolStack.Protocol.HYSTERIA2)
                                                ::contains)
                                .isPresent());
    }

    private static void check(InboundSettings settings, ResourceChange change) {
        Resources resources = change.resources();
        CommandPreconditions.unlocked(resources);
        var old = resources.get(VpnKinds.INBOUND, change.key().id());
        Optional<InboundSettings> before = old.map(each -> each.spec().settings());
        boolean sameSharing = before.filter(
                        was -> was.site().ownSite() == settings.site().ownSite())
                .isPresent();
        if (settings.site().ownSite()
                && !(sameSharing
                        && before.orElseThrow()
                                .site()
                                .masquerade()
                                .equals(settings.site().masquerade()))) {
            OwnSiteCheck.check(settings, change);
        }
        if (!settings.site().ownSite()) {
            old.ifPresent(inbound -> PortSharingCheck.mayLeave(inbound, resources));
        }
        FieldChecks.require(
                !settings.connection().salamander().equals(ConnectionOptions.HIDDEN),
                "salamander",
                "must be the key itself. Leave it out to keep the key.");
        PortSharingCheck.check(settings, change);

        if (old.isEmpty()) {
            requireWorker(resources.require(CoreKinds.NODE, settings.node()));
        }
    }

    private static void requireWorker(Resource<NodeSpec, NodeStatus> node) {
        if (!node.spec().worker()) {
            throw CommandPreconditions.conflict(
                    "not_a_worker",
                    "Node '%s' is not a worker, so it carries no traffic. Choose a worker.".formatted(node.name()));
        }
        NodePurpose.VPN.require("node", node);
    }

    private void checkSite(WriteRequest write) {
        SiteField given = RequestBinder.readPart(write.json(), SiteField.class);
        Optional<String> masquerade = given.masquerade().filter(site -> !site.isEmpty());
        // Only its worker can reach a site on that worker.
        boolean local = given.ownSite().orElse(false) || given.localPort().orElse(0) != 0;
        if (!write.flags().contains(FORCE)) {
            masquerade.filter(_ -> !local).ifPresent(site -> checkSite(probe, "masquerade", site));
            given.hopMasquerades().orElse(List.of()).stream()
                    .limit(InboundHop.MAX)
                    .distinct()
                    .forEach(site -> checkSite(probe, "hopMasquerades", site));
        }
    }

    /** Throws a conflict that says why a site cannot be a masquerade. Blocks. */
    public static void checkSite(SiteProbe probe, String field, String site) {
        SiteProbe.Finding finding = probe.probe(HostPort.parse(field, site, 443));
        switch (finding) {
            case GOOD -> {}
            case NO_TLS_1_3 -> throw unusable("masquerade_no_tls13", site, "does not support TLS 1.3");
            case TOO_LARGE ->
                throw unusable(
                        "masquerade_too_large",
                        site,
                        "has a certificate chain that exceeds Reality's limit of 8,192 bytes");
            case INCOMPATIBLE ->
                throw unusable(
                        "masquerade_incompatible",
                        site,
                        "fails the Reality handshake, which needs the key exchange X25519");
            case UNCHECKED ->
                throw unusable(
                        "masquerade_unchecked", site, "cannot be checked, because this master cannot run the VPN core");
            case UNREACHABLE -> throw unusable("masquerade_unreachable", site, "is not reachable from this master");
        }
    }

    private static ProblemException unusable(String code, String site, String why) {
        return CommandPreconditions.conflict(
                code, "Site '%s' %s. Choose another site, or use force.".formatted(site, why));
    }
}
