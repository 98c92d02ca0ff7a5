package dev.covey.master.cluster.membership.connectivity;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.json.EnumNames;
import dev.covey.model.net.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The result of trying to open a TCP connection to a node.
 *
 * @param node the id of the node that was probed
 */
public record PortProbe(String node, HostPort address, Result result) {

    /** How the attempt ended. */
    public enum Result {
        /** The port accepts connections. */
        OPEN,
        /** The machine answers, but nothing listens there or a firewall rejects the connection. */
        REFUSED,
        /** Nothing answers in time, or no route leads there. */
        SILENT
    }

    /** TCP repeats a lost SYN only after a second, which is longer than most time-outs here. */
    private static final int ATTEMPTS = 4;

    /**
     * Connects and closes at once; sends no data. While nothing answers, it starts further attempts beside the first,
     * so that a lost packet does not make a port look blocked. Blocks for the time-out and a name lookup.
     */
    static PortProbe run(String node, HostPort address, Duration timeout) {
        try (Selector selector = Selector.open()) {
            var target = new InetSocketAddress(
                    OutboundPolicy.ADMINISTRATOR.resolve(address.host()).getFirst(), address.port());
            boolean open = connects(target, selector, ATTEMPTS, Math.max(1, timeout.toMillis() / ATTEMPTS));
            return new PortProbe(node, address, open ? Result.OPEN : Result.SILENT);
        } catch (IOException | UnsupportedAddressTypeException e) {
            return new PortProbe(node, address, e instanceof ConnectException ? Result.REFUSED : Result.SILENT);
        }
    }

    private static boolean connects(InetSocketAddress target, Selector selector, int attempts, long waitMillis)
            throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
            if (channel.connect(target)) {
                return true;
            }
            if (selector.select(waitMillis) > 0) {
                return ((SocketChannel)
                                selector.selectedKeys().iterator().next().channel())
                        .finishConnect();
            }
            return attempts > 1 && connects(target, selector, attempts - 1, waitMillis);
        }
    }

    /** Reads a probe from the response of {@code GET /v1/status}. */
    public static PortProbe fromJson(JsonNode json) {
        Result result = Stream.of(Result.values())
                .filter(each -> EnumNames.of(each).equals(json.path("result").asString("")))
                .findFirst()
                .orElse(Result.SILENT);
        return new PortProbe(
                json.path("node").asString(""),
                new HostPort(json.path("host").asString(""), json.path("port").asInt(0)),
                result);
    }
}
