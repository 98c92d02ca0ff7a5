package dev.covey.e2e.bench;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * One measured figure.
 *
 * @param peer the same for the peer, where there is one on this machine
 */
record BenchResult(String name, double ours, OptionalDouble peer, String unit, Optional<BenchTarget> aim) {

    private static final String COLUMNS = "%-28s %10s %10s %8s  %-6s %s";

    /** A figure without a peer. */
    static BenchResult alone(String name, double ours, String unit, BenchTarget target) {
        return new BenchResult(name, ours, OptionalDouble.empty(), unit, Optional.of(target));
    }

    /** A figure without a peer or an aim. */
    static BenchResult free(String name, double ours, String unit) {
        return new BenchResult(name, ours, OptionalDouble.empty(), unit, Optional.empty());
    }

    /** Returns the heading of the lines, with the name of the program that Covey is compared with. */
    static String header(String peer) {
        return COLUMNS.formatted("", "Covey", peer, "ratio", "", "aim");
    }

    OptionalDouble ratio() {
        return peer.isPresent() && peer.getAsDouble() > 0
                ? OptionalDouble.of(ours / peer.getAsDouble())
                : OptionalDouble.empty();
    }

    String line() {
        return COLUMNS.formatted(
                        name,
                        number(ours),
                        text(peer, ""),
                        text(ratio(), "x"),
                        unit,
                        aim.map(a -> a.line(this)).orElse(""))
                .stripTrailing();
    }

    private static String text(OptionalDouble value, String suffix) {
        return value.isPresent() ? number(value.getAsDouble()) + suffix : "-";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%.0f" : "%.2f", value);
    }

    private String json() {
        return "{\"name\":\"%s\",\"ours\":%s,\"peer\":%s,\"ratio\":%s,\"unit\":\"%s\"}"
                .formatted(name, number(ours), jsonOf(peer), jsonOf(ratio()), unit);
    }

    private static String jsonOf(OptionalDouble value) {
        return value.isPresent() ? number(value.getAsDouble()) : "null";
    }

    static String json(List<BenchResult> figures) {
        return figures.stream().map(BenchResult::json).collect(Collectors.joining(",\n ", "[", "]"));
    }
}
