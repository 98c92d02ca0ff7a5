package dev.covey.agent.elastic.balancer.haproxy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A client for HAProxy's Runtime API. It opens one connection per command. */
record HaproxyRuntimeApi(Path socket) {

    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final long TIMEOUT_MILLIS = 10_000;

    /**
     * A server of the backend.
     *
     * @param status such as {@code UP}, {@code DOWN 1/2}, {@code DRAIN} or {@code MAINT}
     * @param weight 0 if it gets no new requests
     * @param connections that it has now
     * @param requests that it has had in all; without HTTP, connections
     */
    record Server(String name, String status, int weight, String address, int connections, long requests) {
        boolean drains() {
            return weight == 0;
        }

        boolean isIdle() {
            return isUp() && drains() && connections == 0;
        }

        boolean isUp() {
            return status.startsWith("UP") || status.startsWith("DRAIN");
        }
    }

    /** Sends a command and returns the response. Errors are returned as text, too. */
    String execute(String command) throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            ByteBuffer question = ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.US_ASCII));
            while (question.hasRemaining()) {
                channel.write(question);
            }
            channel.register(selector, SelectionKey.OP_READ);
            ByteBuffer answer = ByteBuffer.allocate(MAX_RESPONSE_BYTES);
            while (answer.hasRemaining() && channel.read(answer) >= 0) {
                if (selector.select(_ -> {}, TIMEOUT_MILLIS) == 0) {
                    throw new IOException("timed out");
                }
            }
            return new String(answer.array(), 0, answer.position(), StandardCharsets.UTF_8).strip();
        }
    }

    /** Returns the process that responds on the socket. */
    Optional<ProcessHandle> process() throws IOException {
        return info("Pid")
                .filter(pid -> pid.matches("[0-9]{1,9}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)));
    }

    /** A field of {@code show info}; empty if no process listens. */
    Optional<String> info(String field) throws IOException {
        // HAProxy owns the directory: a link there must not lead the agent to another socket.
        if (!Files.exists(socket) || Files.isSymbolicLink(socket)) {
            return Optional.empty();
        }
        String prefix = field + ": ";
        try {
            return Optional.of(execute("show info")
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .findFirst()
                    .orElseThrow(() -> new IOException("its answer has no " + field))
                    .substring(prefix.length()));
        } catch (ConnectException e) {
            return Optional.empty();
        }
    }

    private static String address(String printed) throws UnknownHostException {
        int colon = printed.lastIndexOf(':');
        return HaproxyLoadBalancer.address(printed.substring(0, colon), Integer.parseInt(printed.substring(colon + 1)));
    }

    /** Returns all servers of the backend by name. */
    Map<String, Server> servers() throws IOException {
        List<String> lines =
                execute("show stat " + HaproxyConfig.BACKEND + " 4 -1").lines().toList();
        Map<String, Server> servers = new LinkedHashMap<>();
        List<String> names = lines.isEmpty()
                ? List.of()
                : Arrays.asList(lines.getFirst().replaceFirst("^# ", "").split(",", -1));
        for (String line : lines.subList(Math.min(1, lines.size()), lines.size())) {
            List<String> cells = new ArrayList<>(Arrays.asList(line.split(",", -1)));
            if (cells.size() == names.size()) {
                String name = cells.get(names.indexOf("svname"));
                servers.put(
                        name,
                        new Server(
                                name,
                                cells.get(names.indexOf("status")),
                                Integer.parseInt("0" + cells.get(names.indexOf("weight"))),
                                address(cells.get(names.indexOf("addr"))),
                                Integer.parseInt("0" + cells.get(names.indexOf("scur"))),
                                Long.parseLong("0" + cells.get(names.indexOf("stot")))));
            }
        }
        return servers;
    }
}
