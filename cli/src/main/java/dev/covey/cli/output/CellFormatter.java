package dev.covey.cli.output;

import dev.covey.model.DisplayNames;
import dev.covey.model.ValueFormat;
import dev.covey.model.units.ByteSizes;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Formats JSON values for table cells. Control characters never reach the terminal. */
public final class CellFormatter {

    private static final int MAX_QUOTE = 80;
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\n]]");

    private CellFormatter() {}

    /** Formats a string, number or list; empty for a missing value. */
    public static String text(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return "";
        }
        if (node.isArray()) {
            return node.valueStream().map(CellFormatter::text).collect(Collectors.joining(","));
        }
        return text(node.isValueNode() ? node.asString() : node.toString());
    }

    /** Makes a text safe to print on one line. */
    public static String text(String text) {
        return safe(text).replace('\n', '?');
    }

    /** Joins texts with commas, safe to print on one line. */
    public static String text(List<String> texts) {
        return text(String.join(",", texts));
    }

    /** Formats a value that the API holds in a base unit. */
    public static String of(ValueFormat format, JsonNode node) {
        return switch (format) {
            case TRAFFIC -> bytes(node);
            case CAPACITY -> capacity(node);
            case CORES -> cores(node.asLong(0));
            case DATE -> time(text(node));
            case SECONDS -> node.isNumber() ? duration(node.asLong()) : "";
            case PLAIN, MINUTES, FILE ->
                node.isObject()
                        ? pairs(node)
                        : node.path(0).isObject()
                                ? node.valueStream().map(CellFormatter::pairs).collect(Collectors.joining("; "))
                                : text(node);
        };
    }

    /** Formats seconds exactly, as an option takes them. */
    private static String duration(long seconds) {
        if (seconds % 3600 != 0) {
            return seconds + "s";
        }
        return seconds % 86_400 == 0 ? seconds / 86_400 + "d" : seconds / 3600 + "h";
    }

    private static String pairs(JsonNode map) {
        return map.propertyStream()
                .map(each -> text(each.getKey()) + "=" + text(each.getValue()))
                .collect(Collectors.joining(","));
    }

    /** Formats thousandths of a core as cores, such as {@code 0.5}. */
    public static String cores(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }

    /** Replaces terminal control and bidirectional override characters. */
    public static String safe(String text) {
        return isPlain(text) ? text : UNSAFE.matcher(text).replaceAll("?");
    }

    /** Returns whether a text is printable ASCII, which most cells of a long table are. */
    static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    /** Sanitizes and truncates user input for quoting in a one-line message. */
    public static String quoted(String text) {
        return DisplayNames.abbreviated(text(text), MAX_QUOTE + 1);
    }

    /** Formats a time to the second, such as {@code 2031-01-31T12:00:00Z}. */
    public static String time(String time) {
        return text(time).replaceFirst("\\.[0-9]+Z$", "Z");
    }

    /** A number of bytes with a unit. */
    public static String bytes(JsonNode node) {
        return node.isNumber() ? bytes(node.asLong()) : "";
    }

    /** A number of bytes with a decimal unit, as traffic is sold. */
    public static String bytes(long bytes) {
        return ByteSizes.decimal(bytes).toString();
    }

    /** Formats a size of memory or disk with a binary unit, such as {@code 2 GiB}; nothing for 0. */
    public static String capacity(JsonNode node) {
        return node.asLong(0) == 0 ? "" : ByteSizes.binary(node.asLong()).toString();
    }

    /** Formats a fraction as a percentage. */
    public static String percent(JsonNode node) {
        return node.isNumber() ? String.format(Locale.ROOT, "%.0f %%", node.asDouble() * 100) : "";
    }

    /** A duration in the largest unit that fits. */
    public static String brief(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 120) {
            return seconds + " s";
        }
        if (seconds < 7200) {
            return seconds / 60 + " min";
        }
        return seconds < 172_800 ? seconds / 3600 + " h" : seconds / 86_400 + " d";
    }

    /** Returns the text of each item of a list; none if the list is missing. */
    public static List<String> texts(JsonNode list) {
        return list.valueStream().map(CellFormatter::text).toList();
    }

    /** Makes each text safe to print on one line. */
    public static List<String> texts(List<String> texts) {
        return texts.stream().map(CellFormatter::text).toList();
    }
}
