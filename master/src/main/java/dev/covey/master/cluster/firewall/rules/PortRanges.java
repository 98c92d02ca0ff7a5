package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.FieldChecks;
import dev.covey.wire.v1.PortRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Parses, merges and formats lists of port ranges. */
final class PortRanges {
    static final int MAX_PORT = 65_535;

    private PortRanges() {}

    /** Parses a list such as {@code 80,443,8000:8100}. */
    static List<PortRange> parse(String field, String text) {
        List<PortRange> ranges = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            FieldChecks.that(
                    part.matches("[0-9]{1,5}([:-][0-9]{1,5})?"), field, "ports such as 80,443,8000:8100", text);
            String[] ends = part.split("[:-]");
            int first = Integer.parseInt(ends[0]);
            int last = Integer.parseInt(ends[ends.length - 1]);
            FieldChecks.that(
                    first <= last && last <= MAX_PORT, field, "a port or an ascending range up to 65535", part);
            ranges.add(range(first, last));
        }
        return merged(ranges);
    }

    static List<PortRange> of(Collection<Integer> ports) {
        return merged(ports.stream().map(port -> range(port, port)).toList());
    }

    static PortRange range(int first, int last) {
        return PortRange.newBuilder().setFirst(first).setLast(last).build();
    }

    /** An empty list matches every port. */
    static boolean matches(List<PortRange> ranges, int port) {
        return ranges.isEmpty()
                || ranges.stream().anyMatch(range -> range.getFirst() <= port && port <= range.getLast());
    }

    static String format(List<PortRange> ranges) {
        return merged(ranges).stream()
                .map(range -> range.getFirst() + (range.getLast() > range.getFirst() ? ":" + range.getLast() : ""))
                .collect(Collectors.joining(","));
    }

    private static List<PortRange> merged(List<PortRange> ranges) {
        List<PortRange> merged = new ArrayList<>();
        for (PortRange next : ranges.stream()
                .sorted(Comparator.comparingInt(PortRange::getFirst))
                .toList()) {
            PortRange previous =
                    !merged.isEmpty() && next.getFirst() <= merged.getLast().getLast() + 1 ? merged.removeLast() : next;
            merged.add(range(previous.getFirst(), Math.max(previous.getLast(), next.getLast())));
        }
        return merged;
    }
}
