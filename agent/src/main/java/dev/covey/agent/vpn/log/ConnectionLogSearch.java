package dev.covey.agent.vpn.log;

import dev.covey.model.net.HostLiterals;
import dev.covey.wire.v1.ConnectionMatch;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.SearchConnections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the lines of a connection log that answer one question. For one thread. */
final class ConnectionLogSearch {

    static final int MAX_NAMES = 2_000;

    private static final int MAX_MATCHES = 200;

    /** A smaller difference between the clocks may be just the request's transit time. */
    private static final int MIN_SKEW_SECONDS = 10;

    private static final Pattern DESTINATION =
            Pattern.compile("(?:tcp|udp):\\[?(?<host>[\\w.:-]{1,254})]?:(?<port>[0-9]{1,5})");
    private static final Pattern LINE = Pattern.compile(
            "(?<second>[0-9]{1,12}) (?<visit>(?<user>[0-9]{1,18}) (?<destination>" + DESTINATION + "))");

    private final SearchConnections request;
    private final long skew;
    private final Set<String> hosts;
    private final Map<String, ConnectionMatch.Builder> matches = new TreeMap<>();
    private final Set<String> names = new TreeSet<>();
    private final ConnectionReport.Builder report = ConnectionReport.newBuilder();

    ConnectionLogSearch(SearchConnections request, long localSecond) {
        this.request = request;
        long behind = request.getNow() - localSecond;
        this.skew = Math.abs(behind) < MIN_SKEW_SECONDS ? 0 : behind;
        this.hosts = request.getHostsList().stream()
                .map(ConnectionLogSearch::canonical)
                .collect(Collectors.toSet());
    }

    static boolean isDestination(String text) {
        return DESTINATION.matcher(text).matches();
    }

    /** Takes the local seconds that each file covers, the oldest first, and returns whether to read the file. */
    boolean needs(long start, long end) {
        if (report.getOldest() == 0) {
            report.setOldest(start + skew);
        }
        return start + skew <= request.getTo() && end + skew >= request.getFrom();
    }

    void take(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            return;
        }
        long second = Long.parseLong(line.group("second")) + skew;
        boolean samePort = request.getPort() == 0 || request.getPort() == Integer.parseInt(line.group("port"));
        if (!samePort || second < request.getFrom() || second > request.getTo()) {
            return;
        }
        String host = canonical(line.group("host"));
        if (hosts.contains(host)) {
            match(line, second);
        } else if (!HostLiterals.isAddress(host) && hasRoom(names, host, MAX_NAMES)) {
            names.add(host);
        }
    }

    private void match(Matcher line, long second) {
        if (hasRoom(matches.keySet(), line.group("visit"), MAX_MATCHES)) {
            ConnectionMatch.Builder match = matches.computeIfAbsent(
                    line.group("visit"),
                    _ -> ConnectionMatch.newBuilder()
                            .setUser(Long.parseLong(line.group("user")))
                            .setDestination(line.group("destination"))
                            .setFirst(second));
            match.setLast(second);
        }
    }

    private boolean hasRoom(Set<String> keys, String key, int max) {
        boolean room = keys.size() < max || keys.contains(key);
        report.setTruncated(report.getTruncated() || !room);
        return room;
    }

    ConnectionReport report() {
        matches.values().forEach(report::addMatches);
        return report.addAllNames(names).build();
    }

    private static String canonical(String host) {
        return HostLiterals.parse(host)
                .map(HostLiterals::text)
                .orElseGet(() -> host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
    }
}
