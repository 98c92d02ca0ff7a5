package dev.covey.wire;

import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.WayIn;
import dev.covey.wire.v1.EndpointItem;
import dev.covey.wire.v1.WayItem;

/** Converts ways and endpoints to their messages and back. Invalid messages are refused with a problem. */
public final class EndpointItems {

    private EndpointItems() {}

    /** Returns the message for a way. */
    public static WayItem item(WayIn way) {
        return WayItem.newBuilder()
                .setProtocol(EnumNames.of(way.protocol()))
                .setTransport(EnumNames.of(way.transport()))
                .setSecurity(EnumNames.of(way.security()))
                .setPath(way.path())
                .setCipher(way.cipher())
                .build();
    }

    /** Returns the message for an endpoint. */
    public static EndpointItem item(InboundEndpoint endpoint) {
        return EndpointItem.newBuilder()
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .setWay(item(endpoint.way()))
                .setServerName(endpoint.serverName())
                .setHttpHost(endpoint.httpHost())
                .setPublicKey(endpoint.publicKey())
                .setShortId(endpoint.shortId())
                .setPinnedCertificate(endpoint.pinnedCertificate())
                .build();
    }

    /** Reads a way; the empty message is the default way. */
    public static WayIn way(WayItem item) {
        return item.getProtocol().isEmpty()
                ? WayIn.DEFAULT
                : new WayIn(
                        EnumNames.parse("protocol", item.getProtocol(), WayIn.Protocol.class),
                        EnumNames.parse("transport", item.getTransport(), WayIn.Transport.class),
                        EnumNames.parse("security", item.getSecurity(), WayIn.Security.class),
                        item.getPath(),
                        item.getCipher());
    }

    /** Reads an endpoint. */
    public static InboundEndpoint endpoint(EndpointItem item) {
        return new InboundEndpoint(
                item.getHost(),
                item.getPort(),
                way(item.getWay()),
                item.getServerName(),
                item.getHttpHost(),
                item.getPublicKey(),
                item.getShortId(),
                item.getPinnedCertificate());
    }
}
