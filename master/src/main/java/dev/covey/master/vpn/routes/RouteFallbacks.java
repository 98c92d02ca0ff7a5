package dev.covey.master.vpn.routes;

import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.vpn.inbounds.InboundKind;
import dev.covey.master.vpn.inbounds.PortSharingCheck;
import dev.covey.master.vpn.inbounds.ProtocolDefaults;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.model.Destination;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.KindDescription;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.AdvertisedAddress;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives each inbound of a route a fallback: a second inbound with another protocol and transport. It creates one
 * inbound in each transaction, by the rules of {@code inbounds}, so a repeated request adds only what is missing.
 */
public record RouteFallbacks(ResourceKind<InboundSpec, InboundStatus> inbounds, SiteProbe probe) {

    private static final KindDescription.Verb VERB = new KindDescription.Verb(
            "add-fallback",
            "Adds a second protocol and transport to each inbound of a route.",
            "has a fallback",
            "Open its ports in the providers' firewalls; 'covey inbound list' shows them.",
            false);

    /**
     * The fallback's protocol and transport.
     *
     * @param protocol Its protocol: vless (the default), trojan, shadowsocks or hysteria2.
     * @param transport Its transport. The default is grpc for VLESS, quic for Hysteria2, otherwise tcp.
     * @param security Either reality, tls or none. The default is reality where possible.
     * @param serverName The DNS name for TLS, in which {node} stands for a worker's name. Defaults to that of the
     *     inbound or its worker.
     * @param selfSigned Signs certificates instead of ordering them by ACME.
     * @param port Its port. By default, Reality takes a free one. An advertised address, an own site and TLS keep the
     *     inbound's port if they can share it.
     * @param masquerade The site that it looks like with Reality. The default is the inbound's.
     */
    public record AddFallbackRequest(
            @RequestOption(label = "WORD") Optional<ProtocolStack.Protocol> protocol,
            @RequestOption(label = "WORD") Optional<ProtocolStack.Transport> transport,
            @RequestOption(label = "WORD") Optional<ProtocolStack.Security> security,
            @RequestOption(label = "HOST") Optional<String> serverName,
            @RequestOption Optional<Boolean> selfSigned,
            @RequestOption Optional<Integer> port,

            @RequestOption(label = "HOST[:PORT]") @Destination
            Optional<String> masquerade) {}

    /** Adds the action to the declaration of routes. */
    public ResourceKind<RouteSpec, RouteStatus> addTo(ResourceKind<RouteSpec, RouteStatus> routes) {
        return routes.action(VERB, AddFallbackRequest.class, request -> {
            request.masquerade().ifPresent(site -> InboundKind.checkSite(probe, "masquerade", site));
            return (route, change) -> plan(request, route, change);
        });
    }

    private CommandPlan plan(
            AddFallbackRequest request, Resource<RouteSpec, RouteStatus> route, ResourceChange change) {
        var members = RouteKind.members(change.resources(), route);
        if (members.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "route_empty", "Route '%s' has no inbound yet. Add one first.".formatted(route.name()));
        }
        // All requests are written first, so that most refusals come before any change.
        List<ObjectNode> missing = new ArrayList<>();
        for (var original : members.stream()
                .filter(each -> !each.spec().settings().fallback())
                .toList()) {
            InboundSettings wanted = settings(request, original, change.resources());
            FieldChecks.require(
                    !isAlike(wanted, original.spec().settings()),
                    "transport",
                    "must differ from that of inbound '%s'.".formatted(original.name()));
            if (members.stream()
                    .map(each -> each.spec().settings())
                    .noneMatch(each -> each.fallback() && isAlike(each, wanted))) {
                missing.add(body(request, original, wanted, change.resources()));
            }
        }
        if (missing.isEmpty()) {
            return change.plan("name " + route.name());
        }
        CommandPlan one = inbounds.command("create", WriteRequest.of("", missing.getFirst()))
                .plan(change.context());
        CommandPlan plan =
                CommandPlan.of(one.builder(), route.key(), "name " + route.name() + ", inbound " + one.detail());
        return missing.size() > 1 ? plan.partial() : plan;
    }

    private static boolean isAlike(InboundSettings one, InboundSettings other) {
        return one.node().equals(other.node())
                && one.chain().hops().equals(other.chain().hops())
                && one.stack().title().equals(other.stack().title());
    }

    /**
     * Copies everything but what a censor sees, so that the fallback's traffic exits at the same place under the same
     * rules.
     */
    private static InboundSettings settings(
            AddFallbackRequest request, Resource<InboundSpec, InboundStatus> original, Resources resources) {
        InboundSettings first = original.spec().settings();
        ProtocolStack stack = stack(request, original);
        ObjectNode fields = Json.tree(first);
        fields.setAll(Json.tree(stack).put("fallback", true).put("hopPort", 0));
        fields.setAll(Json.tree(options(first)));
        first.advertise().stream().map(AdvertisedAddress::withoutOptions).forEach(fields.putArray("advertise")::add);
        if (stack.security() != first.stack().security() || request.masquerade().isPresent()) {
            FieldChecks.require(
                    stack.security() != ProtocolStack.Security.REALITY
                            || request.masquerade().isPresent(),
                    "security",
                    "cannot be reality, because inbound '%s' has no masquerade site.".formatted(original.name()));
            fields.remove(List.of(
                    "masquerade",
                    "ownSite",
                    "localPort",
                    "proxyProtocol",
                    "serverNames",
                    "selfSigned",
                    "acmeDirectory"));
            if (!first.chain().hops().isEmpty()
                    && first.chain().hopMasquerades().isEmpty()) {
                fields.putArray("hopMasquerades").add(first.site().masquerade());
            }
        }
        request.masquerade().ifPresent(site -> fields.put("masquerade", site));
        request.selfSigned().ifPresent(on -> fields.put("selfSigned", on));
        request.port().ifPresent(port -> fields.put("port", port));
        if (stack.security() == ProtocolStack.Security.TLS
                && (request.serverName().isPresent() || !fields.has("serverNames"))) {
            var node = resources.require(CoreKinds.NODE, first.node());
            String name =
                    request.serverName().orElse(node.spec().publicAddress()).replace("{node}", node.name());
            FieldChecks.host("serverName", name);
            FieldChecks.require(
                    !HostLiterals.isAddress(name),
                    "serverName",
                    "must be a DNS name that leads to node '%s'.".formatted(node.name()));
            fields.putArray("serverNames").add(name);
        }
        return Json.read(fields, InboundSettings.class);
    }

    /** A censor who blocks the inbound's TLS fingerprint must not hit the fallback too. */
    private static ConnectionOptions options(InboundSettings first) {
        return ConnectionOptions.DEFAULT.withFingerprint(
                first.connection().fingerprint().equals("firefox") ? "safari" : "firefox");
    }

    /** Censors also block single ports. A relay, an own site and a shared certificate depend on the port, though. */
    private static boolean takesOwnPort(InboundSettings wanted, Resources resources) {
        return (wanted.stack().security() == ProtocolStack.Security.REALITY
                        && !wanted.site().ownSite()
                        && wanted.advertise().isEmpty())
                || PortSharingCheck.neighbors(wanted, "", resources).stream()
                        .anyMatch(other -> PortSharingCheck.obstacle(
                                        wanted, other.spec().settings())
                                .isPresent());
    }

    /** Whether the operator has stated a port, and no advertised address has a port or a handshake of its own. */
    private static boolean followsPort(AddFallbackRequest request, InboundSettings wanted) {
        return request.port().isPresent()
                && wanted.advertised().stream()
                        .allMatch(address -> address.at().port() == wanted.port()
                                && !address.tls()
                                && (address.serverName().isEmpty()
                                        || wanted.acceptedNames().contains(address.serverName())));
    }

    private static ProtocolStack stack(AddFallbackRequest request, Resource<InboundSpec, InboundStatus> original) {
        ProtocolStack.Protocol protocol = request.protocol().orElse(ProtocolStack.Protocol.VLESS);
        ProtocolStack.Transport transport = request.transport()
                .orElse(
                        protocol == ProtocolStack.Protocol.VLESS
                                ? ProtocolStack.Transport.GRPC
                                : ProtocolDefaults.transport(protocol));
        boolean hasSite = !request.masquerade()
                        .orElse(original.spec().settings().site().masquerade())
                        .isEmpty()
                && request.serverName().isEmpty();
        return new ProtocolStack(
                protocol,
                transport,
                request.security().orElse(ProtocolDefaults.security(protocol, transport, hasSite)),
                ProtocolDefaults.path(transport, original.id() + protocol + transport),
                ProtocolDefaults.cipher(protocol));
    }

    private static ObjectNode body(
            AddFallbackRequest request,
            Resource<InboundSpec, InboundStatus> original,
            InboundSettings wanted,
            Resources resources) {
        String word = EnumNames.of(
                wanted.stack().protocol() == ProtocolStack.Protocol.VLESS
                        ? wanted.stack().transport()
                        : wanted.stack().protocol());
        String stem = DisplayNames.abbreviated(original.name(), DisplayNames.MAX_LENGTH - 40);
        boolean taken =
                resources.named(VpnKinds.INBOUND, stem + " (" + word + ")").isPresent();
        ObjectNode body = Json.tree(wanted)
                .put("name", stem + " (" + (taken ? wanted.stack().title() : word) + ")");
        Optional.ofNullable(original.meta().labels().get("probes"))
                .ifPresent(off -> body.putObject("labels").put("probes", off));
        if (request.port().isEmpty() && takesOwnPort(wanted, resources)) {
            body.remove("port");
        }
        if (!wanted.advertise().isEmpty()
                && !followsPort(request, wanted)
                && (body.path("port").asInt(0) != original.spec().port()
                        || !wanted.sharesHandshake(original.spec().settings()))) {
            throw CommandPreconditions.conflict(
                    "advertised_elsewhere",
                    "The addresses that inbound '%s' advertises may not lead to the fallback. If they are only other names of the worker, give --port. Otherwise use 'covey inbound create --fallback'."
                            .formatted(original.name()));
        }
        return body;
    }
}
