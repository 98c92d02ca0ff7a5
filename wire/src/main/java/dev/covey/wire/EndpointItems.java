package dev.covey.wire;

import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.wire.v1.ConnectionOptionsItem;
import dev.covey.wire.v1.EndpointItem;
import dev.covey.wire.v1.ProtocolStackItem;
import java.util.List;

/**
 * Converts protocol stacks (protocol and transport) and endpoints to their protobuf messages and back. Invalid messages
 * are refused with a problem.
 */
public final class EndpointItems {

    private EndpointItems() {}

    /** Returns the message for a protocol and transport. */
    public static ProtocolStackItem item(ProtocolStack stack) {
        return ProtocolStackItem.newBuilder()
                .setProtocol(EnumNames.of(stack.protocol()))
                .setTransport(EnumNames.of(stack.transport()))
                .setSecurity(EnumNames.of(stack.security()))
                .setPath(stack.path())
                .setCipher(stack.cipher())
                .build();
    }

    /** Returns the message for an endpoint. */
    public static EndpointItem item(InboundEndpoint endpoint) {
        return EndpointItem.newBuilder()
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .setStack(item(endpoint.stack()))
                .setServerName(endpoint.serverName())
                .setHttpHost(endpoint.httpHost())
                .setPublicKey(endpoint.publicKey())
                .setShortId(endpoint.shortId())
                .setPinnedCertificate(endpoint.pinnedCertificate())
                .setOptions(item(endpoint.options()))
                .build();
    }

    /** Returns the message for the options that workers use. ALPN, multiplexing and fragmentation are only for apps. */
    public static ConnectionOptionsItem item(ConnectionOptions options) {
        return ConnectionOptionsItem.newBuilder()
                .setFingerprint(options.fingerprint())
                .setXhttpMode(options.xhttpMode())
                .setXhttpPadding(options.xhttpPadding())
                .addAllXhttpExtra(options.xhttpExtra())
                .setSalamander(options.salamander())
                .build();
    }

    /** Reads options; the empty message stands for the defaults. */
    public static ConnectionOptions options(ConnectionOptionsItem item) {
        return item.getFingerprint().isEmpty()
                ? ConnectionOptions.DEFAULT
                : new ConnectionOptions(
                        item.getFingerprint(),
                        List.of(),
                        0,
                        "",
                        item.getXhttpMode(),
                        item.getXhttpPadding(),
                        item.getXhttpExtraList(),
                        item.getSalamander());
    }

    /** Reads a protocol and transport; the empty message stands for the default. */
    public static ProtocolStack stack(ProtocolStackItem item) {
        return item.getProtocol().isEmpty()
                ? ProtocolStack.DEFAULT
                : new ProtocolStack(
                        EnumNames.parse("protocol", item.getProtocol(), ProtocolStack.Protocol.class),
                        EnumNames.parse("transport", item.getTransport(), ProtocolStack.Transport.class),
                        EnumNames.parse("security", item.getSecurity(), ProtocolStack.Security.class),
                        item.getPath(),
                        item.getCipher());
    }

    /** Reads an endpoint. */
    public static InboundEndpoint endpoint(EndpointItem item) {
        return new InboundEndpoint(
                item.getHost(),
                item.getPort(),
                stack(item.getStack()),
                item.getServerName(),
                item.getHttpHost(),
                item.getPublicKey(),
                item.getShortId(),
                item.getPinnedCertificate(),
                options(item.getOptions()));
    }
}
