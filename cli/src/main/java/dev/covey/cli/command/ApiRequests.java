package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.units.ByteSizes;
import dev.covey.model.units.DateText;
import dev.covey.model.units.DurationText;
import dev.covey.model.units.UnreadableValueException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds API paths for commands, and parses sizes and durations. */
public final class ApiRequests {

    private static final String CLUSTER = "/v1/clusters/self";

    private ApiRequests() {}

    /** The path of a collection of this cluster. */
    public static String of(String collection) {
        return CLUSTER + "/" + collection;
    }

    /** The path of one member of a collection. */
    public static String of(String collection, String name) {
        return of(collection) + "/" + ApiClient.encodeSegment(name);
    }

    /** Returns a query string with one parameter; empty if the value is null. */
    public static String query(String name, @Nullable String value) {
        return value == null ? "" : "?" + name + "=" + ApiClient.encodeSegment(value);
    }

    /** The path of this cluster. */
    public static String cluster() {
        return CLUSTER;
    }

    /** Drops the empty values of a list option, which is how a user clears a list. */
    public static @Nullable List<String> withoutEmpty(@Nullable List<String> values) {
        return values == null
                ? null
                : values.stream().filter(value -> !value.isEmpty()).toList();
    }

    /** Reads an amount of traffic, such as {@code 50GB}. */
    public static long size(String text) {
        return read(text, () -> ByteSizes.parse(text, ByteSizes.Measure.TRAFFIC));
    }

    /** Reads a size of memory or disk, such as {@code 2G}. */
    public static long capacity(String text) {
        return read(text, () -> ByteSizes.parse(text, ByteSizes.Measure.CAPACITY));
    }

    /** Converts a number from 0 to 1000 to thousandths. */
    static int milli(String option, BigDecimal number) {
        BigDecimal milli = number.movePointRight(3).setScale(0, RoundingMode.HALF_UP);
        if (milli.signum() < 0 || milli.compareTo(BigDecimal.valueOf(1_000_000)) > 0) {
            throw usage("a number from 0 to 1000, as " + option + " requires", number.toString());
        }
        return milli.intValue();
    }

    /** Reads the name of a local file, from an argument that may also be something else. */
    public static Path parsePath(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw usage("a valid file name", text);
        }
    }

    /** Reads a duration of whole seconds, such as {@code 30m} or {@code 7d}. */
    public static Duration parseDuration(String text) {
        return Duration.ofSeconds(read(text, () -> DurationText.parse(text, Duration.ofSeconds(1))));
    }

    /** Reads a duration in milliseconds. */
    public static long parseMillis(String text) {
        return read(text, () -> DurationText.parse(text, Duration.ofMillis(1)));
    }

    /** Reads cluster time when asked. Expiry is judged by it, so durations must count from it. */
    public static InstantSource clusterTime(GlobalOptions options) {
        return () -> Instant.parse(Api.Time.of(options.client().get(of("time"))).clusterTime());
    }

    /** Reads a date such as {@code 2031-01-31}, an instant, or a duration from now. */
    public static Instant parseInstant(String text, InstantSource clock) {
        return read(text, () -> DateText.parse(text, clock));
    }

    private static <T> T read(String text, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (UnreadableValueException e) {
            throw new CliException(ExitCode.USAGE, "'%s' %s".formatted(CellFormatter.quoted(text), e.reason()));
        }
    }

    private static CliException usage(String allowed, String found) {
        return new CliException(ExitCode.USAGE, "'%s' is not %s.".formatted(CellFormatter.quoted(found), allowed));
    }
}
