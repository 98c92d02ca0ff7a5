package dev.covey.model.units;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes numbers of bytes. */
public final class ByteSizes {

    private static final Pattern SIZE =
            Pattern.compile("(" + NumberText.NUMBER + ")\\h?(?:([KMGTP])(i?))?(B?)", Pattern.CASE_INSENSITIVE);
    private static final BigDecimal LARGEST = new BigDecimal("1e18");
    private static final List<String> DECIMAL_UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");
    private static final List<String> BINARY_UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
    private static final Set<String> TRAFFIC_FIELDS = Set.of("dataLimitBytes", "maxDataBytes", "trafficQuotaBytes");

    /** Nobody means fewer bytes than this by a number alone. */
    private static final long LEAST_BARE = 1_000_000;

    /** What a size is of. {@code GB} is decimal and {@code GiB} binary, except for Docker. */
    public enum Measure {
        /** {@code G} is decimal. */
        TRAFFIC,
        /** Memory or disk: {@code G} is binary, as in QEMU. */
        CAPACITY,
        /** In a key that Docker or Proxmox VE defines, every unit is binary, and a number alone is bytes. */
        FOREIGN
    }

    /** A size as it is printed. */
    public record Amount(String number, String unit) {

        @Override
        public String toString() {
            return number + " " + unit;
        }
    }

    private ByteSizes() {}

    /** Reads a size such as {@code 50GB}, {@code 1.5 T} or {@code 512MiB}. */
    public static long parse(String text, Measure measure) {
        return parse(text, measure, measure == Measure.FOREIGN);
    }

    /** Returns whether a field of the API holds a size. */
    public static boolean isField(String name) {
        return name.matches("bytes|.+Bytes(PerSecond)?");
    }

    /** Reads such a field. Its name says that a number is bytes, which for memory and disks is likely a mistake. */
    static long parseField(String name, String text) {
        return TRAFFIC_FIELDS.contains(name)
                ? parse(text, Measure.TRAFFIC, true)
                : parse(text, Measure.CAPACITY, false);
    }

    private static long parse(String text, Measure measure, boolean takesSmallNumbers) {
        Matcher size = SIZE.matcher(text.strip());
        BigDecimal number = Optional.of(size)
                .filter(Matcher::matches)
                .flatMap(found -> NumberText.parse(found.group(1)))
                .orElseThrow(() -> wrong(measure));
        String letter = Objects.requireNonNullElse(size.group(2), " ").toUpperCase(Locale.ROOT);
        boolean binary = "i".equalsIgnoreCase(size.group(3))
                || measure == Measure.FOREIGN
                || (measure == Measure.CAPACITY && size.group(4).isEmpty());
        BigDecimal bytes =
                number.multiply(BigDecimal.valueOf(binary ? 1024 : 1000).pow(" KMGTP".indexOf(letter)));
        // Half a byte would become 0, which means no limit.
        if (bytes.compareTo(LARGEST) > 0
                || (letter.isBlank() && bytes.stripTrailingZeros().scale() > 0)
                || (bytes.signum() > 0 && bytes.longValue() == 0)) {
            throw wrong(measure);
        }
        if (!takesSmallNumbers
                && (letter + size.group(4)).isBlank()
                && bytes.signum() > 0
                && bytes.longValue() < LEAST_BARE) {
            throw new UnreadableValueException((measure == Measure.TRAFFIC
                            ? "needs a unit, such as %1$sMB or %1$sGB."
                            : "needs a unit, such as %1$sM or %1$sG.")
                    .formatted(bytes.longValue()));
        }
        return bytes.longValue();
    }

    private static UnreadableValueException wrong(Measure measure) {
        return new UnreadableValueException(
                switch (measure) {
                    case TRAFFIC -> "must be a size up to 1000 PB, such as 50GB, 1.5TB or 0.";
                    case CAPACITY -> "must be a size such as 512MiB or 20GiB.";
                    case FOREIGN -> "must be a size such as 512m.";
                });
    }

    /** Formats traffic, such as {@code 1.5 GB}. */
    public static Amount decimal(long bytes) {
        return format(bytes, 1000, DECIMAL_UNITS);
    }

    /** Formats memory or disk, such as {@code 2 GiB}. */
    public static Amount binary(long bytes) {
        return format(bytes, 1024, BINARY_UNITS);
    }

    private static Amount format(long bytes, int step, List<String> units) {
        double amount = bytes;
        int unit = 0;
        for (; amount >= step - 0.05; unit++) {
            amount /= step;
        }
        long tenths = Math.round(amount * 10);
        return new Amount(tenths / 10 + (tenths % 10 == 0 ? "" : "." + Math.abs(tenths % 10)), units.get(unit));
    }
}
