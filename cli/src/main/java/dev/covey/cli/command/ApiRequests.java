package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds API paths for commands, and parses sizes and durations. */
public final class ApiRequests {

    private static final String CLUSTER = "/v1/clusters/self";
    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,3})?) ?(?:([KMGTP])(i?))?B?", Pattern.CASE_INSENSITIVE);
    private static final Pattern SPAN = Pattern.compile("([0-9]{1,9})([smhd])");

    private static final BigDecimal LARGEST_SIZE = new BigDecimal("1e18");
    private static final Instant LAST_DATE = Instant.parse("9999-12-31T00:00:00Z");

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

    /** Reads a size in bytes, such as {@code 10GB}, {@code 1.5T} (powers of 1000) or {@code 500MiB} (of 1024). */
    public static long size(String text) {
        Matcher matcher = SIZE.matcher(text.strip());
        if (matcher.matches()) {
            String unit = Objects.requireNonNullElse(matcher.group(2), "").toUpperCase(Locale.ROOT);
            BigDecimal step = BigDecimal.valueOf("i".equalsIgnoreCase(matcher.group(3)) ? 1024 : 1000);
            BigDecimal bytes = new BigDecimal(matcher.group(1)).multiply(step.pow(" KMGTP".indexOf(unit)));
            // Half a byte would become 0, which means no limit.
            if (bytes.compareTo(LARGEST_SIZE) <= 0 && (bytes.signum() == 0 || bytes.compareTo(BigDecimal.ONE) >= 0)) {
                return bytes.longValue();
            }
        }
        throw usage("a size up to 1000 PB such as 50GB, 1.5TB, 500MiB or 0", text);
    }

    /** Reads a size of memory or disk. As in QEMU and Docker, {@code 2G} means 2 GiB. */
    public static long capacity(String text) {
        if (text.matches("[1-9][0-9]{0,5}")) { // Proxmox VE counts in MiB and GiB
            throw usage("a size with a unit, such as %1$sM or %1$sG".formatted(text), text);
        }
        return size(text.matches("(?i)[0-9.]+[KMGTP]") ? text + "i" : text);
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

    /** Reads a duration such as {@code 30m} or {@code 7d}. */
    public static Duration parseDuration(String text) {
        Matcher matcher = SPAN.matcher(text.strip());
        if (!matcher.matches()) {
            throw usage("a duration such as 30m, 24h or 7d", text);
        }
        long number = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
    }

    /** Reads cluster time when asked. Expiry is judged by it, so durations must count from it. */
    public static InstantSource clusterTime(GlobalOptions options) {
        return () -> Instant.parse(Api.Time.of(options.client().get(of("time"))).clusterTime());
    }

    /** Reads a date such as {@code 2031-01-31}, an instant, or a duration from now. */
    public static Instant parseInstant(String text, InstantSource clock) {
        try {
            Instant at = SPAN.matcher(text).matches()
                    ? clock.instant().plus(parseDuration(text))
                    : Instant.parse(text.length() == 10 ? text + "T00:00:00Z" : text);
            if (at.isBefore(LAST_DATE)) {
                return at;
            }
        } catch (DateTimeException e) {
            // reported below, like a date that is out of range
        }
        throw usage("a date such as 2031-01-31, 2031-01-31T12:00:00Z or 30d", text);
    }

    private static CliException usage(String allowed, String found) {
        return new CliException(ExitCode.USAGE, "'%s' is not %s.".formatted(CellFormatter.quoted(found), allowed));
    }
}
