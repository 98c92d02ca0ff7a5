package dev.covey.master.platform.api;

import dev.covey.model.json.Json;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One value of a view, as filters and orders see it.
 *
 * @param number set for a number, and in seconds for a date
 * @param shown turns into the text that the API shows
 */
record FieldValue(@Nullable BigDecimal number, Object shown) implements Comparable<FieldValue> {

    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+Z)?");
    private static final Map<Enum<?>, FieldValue> CONSTANTS = new ConcurrentHashMap<>();

    /** Converts a value that is no list. Only the rarer types go through JSON, which is too slow for long lists. */
    static FieldValue of(Object value) {
        return switch (value) {
            case String text -> new FieldValue(date(text), text);
            case Long integer -> new FieldValue(BigDecimal.valueOf(integer), integer);
            case Integer integer -> new FieldValue(BigDecimal.valueOf(integer), integer);
            case Instant at -> new FieldValue(seconds(at), at);
            case Boolean flag -> new FieldValue(null, flag);
            case Enum<?> constant -> CONSTANTS.computeIfAbsent(constant, FieldValue::ofJson);
            default -> ofJson(value);
        };
    }

    private static FieldValue ofJson(Object value) {
        JsonNode json = Json.readTree(Json.bytes(value));
        String text = json.isValueNode() ? json.asString("") : json.toString();
        return new FieldValue(json.isNumber() ? json.decimalValue() : date(text), text);
    }

    private static @Nullable BigDecimal date(String text) {
        try {
            return text.startsWith("-", 4)
                            && text.startsWith("-", 7)
                            && INSTANT.matcher(text).matches()
                    ? seconds(Instant.parse(text.contains("T") ? text : text + "T00:00:00Z"))
                    : null;
        } catch (DateTimeException e) {
            return null; // It only looks like a date.
        }
    }

    private static BigDecimal seconds(Instant at) {
        return BigDecimal.valueOf(at.getEpochSecond()).add(BigDecimal.valueOf(at.getNano(), 9));
    }

    String text() {
        return shown.toString();
    }

    /** Orders texts before numbers and dates. */
    @Override
    public int compareTo(FieldValue other) {
        if (number != null && other.number != null) {
            return number.compareTo(other.number);
        }
        return number == null && other.number == null ? text().compareTo(other.text()) : number == null ? -1 : 1;
    }
}
