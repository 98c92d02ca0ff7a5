package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.DisplayNames;
import java.io.ByteArrayOutputStream;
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

    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final int MAX_QUOTE = 80;

    /**
     * A server of the backend.
     *
     * @param status such as {@code UP}, {@code DOWN 1/2}, {@code DRAIN} or {@code MAINT}
     * @param weight 0 if it gets no new requests
     * @param connections that it has now
     * @param requests that it has had in all; without HTTP, connections
     * @param lastCheck the outcome of its last health check, such as {@code 400 Bad Request}; empty before the first
     */
    record Server(
            String name, String status, int weight, String address, int connections, long requests, String lastCheck) {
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
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (answer.size() < MAX_RESPONSE_BYTES && channel.read(buffer.clear()) >= 0) {
                answer.write(buffer.array(), 0, buffer.position());
                if (selector.select(_ -> {}, TIMEOUT_MILLIS) == 0) {
                    throw new IOException("timed out");
                }
            }
            return answer.toString(StandardCharsets.UTF_8).strip();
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
        // HAProxy owns the directory: a symlink there must not lead the agent to another socket.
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

    /** Splits at the commas outside quotes. The statistics quote a member's answer, which may contain anything. */
    private static List<String> cells(String line) {
        List<String> cells = new ArrayList<>();
        boolean quoted = false;
        int start = 0;
        for (int i = 0; i < line.length(); i++) {
            quoted ^= line.charAt(i) == '"';
            if (line.charAt(i) == ',' && !quoted) {
                cells.add(line.substring(start, i));
                start = i + 1;
            }
        }
        cells.add(line.substring(start));
        return cells;
    }

    private static String address(String printed) throws UnknownHostException {
        int colon = printed.lastIndexOf(':');
        return HaproxyLoadBalancer.address(printed.substring(0, colon), Integer.parseInt(printed.substring(colon + 1)));
    }

    private static String lastCheck(List<String> names, List<String> cells) {
        String status = cells.get(names.indexOf("check_status"));
        String detail = cells.get(names.indexOf("last_chk")).replaceAll("[^ -~]|\"", "");
        if (!status.matches("(\\* )?(L[467]|SOCK).*") || status.contains("OK")) {
            return "";
        }
        String text = status.endsWith("L7STS")
                ? cells.get(names.indexOf("check_code")) + " " + detail
                : detail.isEmpty() ? cells.get(names.indexOf("check_desc")) : detail;
        return DisplayNames.abbreviated(text.strip(), MAX_QUOTE);
    }

    /** Returns all servers of the only backend by name. */
    Map<String, Server> servers() throws IOException {
        return serversByBackend().getOrDefault(HaproxyConfig.BACKEND, Map.of());
    }

    /** Returns the servers of every backend that has any, by name. */
    Map<String, Map<String, Server>> serversByBackend() throws IOException {
        List<String> lines = execute("show stat -1 4 -1").lines().toList();
        Map<String, Map<String, Server>> backends = new LinkedHashMap<>();
        List<String> names = lines.isEmpty()
                ? List.of()
                : Arrays.asList(lines.getFirst().replaceFirst("^# ", "").split(",", -1));
        for (String line : lines.subList(Math.min(1, lines.size()), lines.size())) {
            List<String> cells = cells(line);
            // Servers on Unix sockets connect the frontends of one process.
            if (cells.size() == names.size() && cells.get(names.indexOf("addr")).contains(":")) {
                Map<String, Server> servers = backends.computeIfAbsent(cells.getFirst(), _ -> new LinkedHashMap<>());
                String name = cells.get(names.indexOf("svname"));
                servers.put(
                        name,
                        new Server(
                                name,
                                cells.get(names.indexOf("status")),
                                Integer.parseInt("0" + cells.get(names.indexOf("weight"))),
                                address(cells.get(names.indexOf("addr"))),
                                Integer.parseInt("0" + cells.get(names.indexOf("scur"))),
                                Long.parseLong("0" + cells.get(names.indexOf("stot"))),
                                lastCheck(names, cells)));
            }
        }
        return backends;
    }
}
