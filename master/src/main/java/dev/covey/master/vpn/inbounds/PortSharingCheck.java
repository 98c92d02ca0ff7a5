package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that a worker can tell apart the inbounds on one port: by server name, then by their first bytes. */
public final class PortSharingCheck {

    /** The core looks for the path in the first 64 bytes of a request. */
    private static final int MAX_PATH = 56;

    private static final int MAX_INBOUNDS = 16;

    private PortSharingCheck() {}

    /** Returns the inbounds on the same port of the same worker, except the one with this id. */
    public static List<Resource<InboundSpec, InboundStatus>> neighbors(
            InboundSettings own, String id, Resources resources) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(each -> each.spec().node().equals(own.node())
                        && each.spec().port() == own.port()
                        && !each.id().equals(id))
                .toList();
    }

    /** Refuses settings that collide with another inbound on their port. */
    static void check(InboundSettings own, ResourceChange change) {
        var others = neighbors(own, change.key().id(), change.resources());
        FieldChecks.require(others.size() < MAX_INBOUNDS, "port", "already has " + MAX_INBOUNDS + " inbounds.");
        for (var other : others) {
            obstacle(own, other.spec().settings()).ifPresent(why -> {
                String node =
                        change.resources().require(CoreKinds.NODE, own.node()).name();
                throw CommandPreconditions.conflict(
                        "port_taken",
                        "Port %d of node '%s' is in use by inbound '%s'. Choose another. %s"
                                .formatted(own.port(), node, other.name(), why));
            });
        }
        if (!others.isEmpty()) {
            change.builder().expectUnchanged(Key.specPrefix(VpnKinds.INBOUND));
        }
    }

    /**
     * Refuses to remove the last inbound that forwards visitors to the sites while other inbounds still use its port.
     */
    static void mayLeave(Resource<InboundSpec, InboundStatus> inbound, Resources resources) {
        if (!inbound.spec().settings().site().ownSite()) {
            return;
        }
        var others = neighbors(inbound.spec().settings(), inbound.id(), resources).stream()
                .filter(each -> each.spec().settings().stack().usesTcpPort())
                .toList();
        if (!others.isEmpty()
                && others.stream()
                        .noneMatch(each -> each.spec().settings().site().ownSite())) {
            throw CommandPreconditions.conflict(
                    "port_taken",
                    "The sites need port 443 back. Move inbound '%s' to another port first."
                            .formatted(others.getFirst().name()));
        }
    }

    /** Returns why two inbounds cannot share their port. */
    public static Optional<String> obstacle(InboundSettings one, InboundSettings other) {
        if (!one.stack().usesTcpPort() || !other.stack().usesTcpPort()) {
            return Optional.of("Hysteria2 needs a UDP port of its own.")
                    .filter(_ -> one.stack().usesUdpPort() && other.stack().usesUdpPort());
        }
        if (needsOwnPort(one)
                || needsOwnPort(other)
                || one.acceptedNames().isEmpty() != other.acceptedNames().isEmpty()) {
            return Optional.of("Without TLS or Reality, only WebSocket paths can share a port.");
        }
        if (!one.sharesHandshake(other)) {
            return Optional.of("To share it, they need different DNS names, or the same names and security.")
                    .filter(_ -> !Collections.disjoint(one.acceptedNames(), other.acceptedNames())
                            || (takesAnyName(one) && takesAnyName(other)));
        }
        if (firstBytes(one.stack()).equals(firstBytes(other.stack()))) {
            return Optional.of("To share it, they need different server names or WebSocket paths.");
        }
        if (Stream.of(one, other)
                .anyMatch(each -> each.stack().transport().upgrades()
                        && each.stack().path().length() > MAX_PATH)) {
            return Optional.of("On a shared port, a path can have at most " + MAX_PATH + " characters.");
        }
        return Optional.of("To share it under one name, they need the same masquerade site.")
                .filter(_ -> !site(one).equals(site(other)));
    }

    private static boolean needsOwnPort(InboundSettings inbound) {
        return inbound.stack().security() == ProtocolStack.Security.NONE
                && !inbound.stack().transport().upgrades();
    }

    private static boolean takesAnyName(InboundSettings inbound) {
        return inbound.site().ownSite()
                || inbound.site().localPort() != 0
                || inbound.acceptedNames().stream().anyMatch(HostLiterals::isAddress);
    }

    private static List<Object> site(InboundSettings inbound) {
        return List.of(
                inbound.site().masquerade().replaceFirst(":443$", ""),
                inbound.site().ownSite(),
                inbound.site().localPort(),
                inbound.site().proxyProtocol());
    }

    /**
     * The core recognises VLESS, Trojan and the path of an HTTP/1.1 request. One further protocol and transport can
     * receive all other connections.
     */
    private static String firstBytes(ProtocolStack stack) {
        if (stack.overTcp(ProtocolStack.Protocol.VLESS) || stack.overTcp(ProtocolStack.Protocol.TROJAN)) {
            return stack.protocol().name();
        }
        return stack.transport().upgrades() ? stack.path() : "";
    }
}
