package dev.covey.master.cluster.membership.connectivity;

import dev.covey.model.HostPort;
import dev.covey.model.json.EnumNames;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The result of one attempt to open a TCP connection to a node.
 *
 * @param node the id of the node that was dialled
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

    /** Connects and closes at once; sends no data. Blocks for the time-out and a name lookup. */
    static PortProbe run(String node, HostPort address, Duration timeout) {
        try (Socket socket = new Socket(java.net.Proxy.NO_PROXY)) {
            socket.connect(
                    new InetSocketAddress(address.host(), address.port()),
                    Math.toIntExact(Math.max(1, timeout.toMillis())));
            return new PortProbe(node, address, Result.OPEN);
        } catch (IOException e) {
            return new PortProbe(node, address, e instanceof ConnectException ? Result.REFUSED : Result.SILENT);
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
