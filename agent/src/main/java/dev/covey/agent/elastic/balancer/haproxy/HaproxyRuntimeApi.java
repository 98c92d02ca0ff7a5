package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.platform.process.ControlSocket;
import dev.covey.model.DisplayNames;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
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

    private static final int MAX_QUOTE = 80;

    /**
     * A server of the backend.
     *
     * @param status such as {@code UP}, {@code DOWN 1/2}, {@code DRAIN} or {@code MAINT}
     * @param weight 0 if it gets no new requests
     * @param connections that it has now
     * @param requests that it has had in all; without HTTP, connections
     * @param lastCheck the outcome of its last health check, such as {@code 400 Bad Request}; empty before the first
     * @param unreachable whether that check got no answer from its machine, not even a refusal
     */
    record Server(
            String name,
            String status,
            int weight,
            String address,
            int connections,
            long requests,
            String lastCheck,
            boolean unreachable) {
        boolean drains() {
            return weight == 0;
        }

        boolean isIdle() {
            return isUp() && drains() && connections == 0;
        }

        InetSocketAddress socketAddress() {
            int colon = address.lastIndexOf(':');
            return new InetSocketAddress(
                    InetAddress.ofLiteral(address.substring(0, colon)), Integer.parseInt(address.substring(colon + 1)));
        }

        /** Returns whether a check has passed or failed since it was added. */
        boolean isChecked() {
            return isUp() || !lastCheck.isEmpty();
        }

        boolean isUp() {
            return status.startsWith("UP") || status.startsWith("DRAIN");
        }
    }

    /** Sends a command and returns the response. Errors are returned as text, too. */
    String execute(String command) throws IOException {
        return new ControlSocket(socket).ask(command);
    }

    /** Returns the process that responds on the socket. */
    Optional<ProcessHandle> process() throws IOException {
        return info("Pid")
                .filter(pid -> pid.matches("[0-9]{1,9}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)));
    }

    /** A field of {@code show info}; empty if no process listens. */
    Optional<String> info(String field) throws IOException {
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

    private static boolean isUnreachable(List<String> names, List<String> cells) {
        String status = cells.get(names.indexOf("check_status"));
        return status.endsWith("L4TOUT")
                || (status.endsWith("L4CON")
                        && !cells.get(names.indexOf("last_chk")).contains("refused"));
    }

    private static String lastCheck(List<String> names, List<String> cells) {
        String status = cells.get(names.indexOf("check_status"));
        if (status.contains("OK") || !status.matches("(\\* )?(L[467]|SOCK).*")) {
            return "";
        }
        String detail = cells.get(names.indexOf("last_chk")).replaceAll("[^ -~]|\"", "");
        // While the next check runs, the status begins with a star, and the code and the detail are cleared.
        String text = status.equals("L7STS")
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
        Map<String, List<String>> rows = new LinkedHashMap<>();
        lines.stream()
                .skip(1)
                .map(HaproxyRuntimeApi::cells)
                .filter(cells -> cells.size() == names.size())
                .forEach(cells -> rows.put(cells.getFirst() + "/" + cells.get(names.indexOf("svname")), cells));
        for (List<String> cells : rows.values()) {
            // Servers on Unix sockets connect the frontends of one process.
            if (cells.get(names.indexOf("addr")).contains(":")) {
                List<String> checked = rows.getOrDefault(cells.get(names.indexOf("tracked")), cells);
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
                                lastCheck(names, checked),
                                isUnreachable(names, checked)));
            }
        }
        return backends;
    }
}
