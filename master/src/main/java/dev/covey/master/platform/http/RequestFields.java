package dev.covey.master.platform.http;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads typed fields from an untrusted JSON request body. A wrong type is rejected with the field's name;
 * {@link #rejectUnknown()} rejects unknown fields. Not thread-safe.
 */
final class RequestFields {

    private static final int MAX_ITEMS = 1000;

    private final ObjectNode object;
    private final String prefix;
    private final boolean allowsUnknown;
    private final Set<String> asked = new HashSet<>();
    private int maxItems = MAX_ITEMS;

    /** Reads an object. */
    RequestFields(ObjectNode object) {
        this(object, "", false);
    }

    private RequestFields(ObjectNode object, String prefix, boolean allowsUnknown) {
        this.object = object;
        this.prefix = prefix;
        this.allowsUnknown = allowsUnknown;
    }

    /** Reads an object in which {@link #rejectUnknown()} rejects nothing, at any depth. */
    static RequestFields allowingUnknown(ObjectNode object) {
        return new RequestFields(object, "", true);
    }

    private RequestFields nested(String name, JsonNode value) {
        return new RequestFields(object(name, value), prefix + name + ".", allowsUnknown);
    }

    /** Returns an optional string. */
    Optional<String> optionalText(String name) {
        return value(name).map(v -> checked(v, v.isString(), name, "a string").stringValue());
    }

    /** Returns an optional integer. */
    Optional<Long> number(String name) {
        return value(name).map(v -> {
            boolean integral = v.isIntegralNumber() && v.canConvertToLong();
            return checked(v, integral, name, "a whole number").longValue();
        });
    }

    /** Returns an optional decimal number. */
    Optional<Double> decimal(String name) {
        return value(name).map(v -> checked(v, v.isNumber(), name, "a number").doubleValue());
    }

    /** Returns an optional integer within the bounds. */
    Optional<Integer> number(String name, int least, int most) {
        return number(name).map(v -> {
            FieldChecks.range(prefix + name, v, least, most);
            return v.intValue();
        });
    }

    /** Returns an optional boolean. */
    Optional<Boolean> flag(String name) {
        return value(name)
                .map(v -> checked(v, v.isBoolean(), name, "true or false").booleanValue());
    }

    /** Returns an optional RFC 3339 timestamp. */
    Optional<Instant> instant(String name) {
        return optionalText(name).map(text -> instant(name, text));
    }

    /** Returns an optional list of strings. */
    Optional<List<String>> texts(String name) {
        return value(name).map(v -> texts(name, v));
    }

    /** Returns a merge patch of a string map, in which null removes an entry. */
    Map<String, Optional<String>> changes(String name) {
        Map<String, Optional<String>> changes = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry :
                value(name).map(v -> object(name, v).properties()).orElse(Set.of())) {
            JsonNode v = entry.getValue();
            checked(v, v.isString() || v.isNull(), name, "an object of strings");
            changes.put(entry.getKey(), v.isNull() ? Optional.empty() : Optional.of(v.stringValue()));
        }
        return changes;
    }

    /** Returns an optional nested object. Call its {@link #rejectUnknown()} too. */
    Optional<RequestFields> fields(String name) {
        return value(name).map(v -> nested(name, v));
    }

    /** Returns an optional object whose fields the caller checks. */
    Optional<ObjectNode> tree(String name) {
        return value(name).map(v -> object(name, v));
    }

    /** Raises the limit for the lists of this object. */
    void allowItems(int most) {
        maxItems = most;
    }

    /** Returns an optional list of objects. */
    Optional<List<RequestFields>> list(String name) {
        return value(name).map(v -> list(name, v));
    }

    private List<RequestFields> list(String name, JsonNode value) {
        bounded(name, value);
        List<RequestFields> list = new ArrayList<>();
        value.forEach(e -> list.add(nested(name, e)));
        return list;
    }

    /** Rejects fields that were not read. */
    void rejectUnknown() {
        for (String name : object.propertyNames()) {
            if (!allowsUnknown && !asked.contains(name)) {
                throw HttpErrors.unknownName(
                        "field",
                        prefix + name,
                        asked.stream().map(prefix::concat).toList());
            }
        }
    }

    private Optional<JsonNode> value(String name) {
        asked.add(name);
        JsonNode value = object.get(name);
        return value == null || value.isNull() ? Optional.empty() : Optional.of(value);
    }

    private Instant instant(String name, String text) {
        boolean plain = !text.startsWith("+") && !text.startsWith("-");
        try {
            if (plain) {
                return Instant.parse(text);
            }
        } catch (DateTimeException e) {
            // Refused below, as are years of more than four digits, which RFC 3339 does not have.
        }
        throw refused(prefix + name, "must be a date such as 2031-01-31T12:00:00Z.");
    }

    private List<String> texts(String name, JsonNode list) {
        bounded(name, list);
        List<String> texts = new ArrayList<>();
        for (JsonNode item : list) {
            texts.add(checked(item, item.isString(), name, "a list of strings").stringValue());
        }
        return texts;
    }

    private void bounded(String name, JsonNode list) {
        checked(list, list.isArray(), name, "a list");
        FieldChecks.maxCount(prefix + name, list.size(), maxItems);
    }

    private ObjectNode object(String name, JsonNode value) {
        return (ObjectNode) checked(value, value.isObject(), name, "an object");
    }

    ProblemException missing(String name) {
        return refused(prefix + name, "is required.");
    }

    /** The error omits the rejected value, which may be a secret. */
    private JsonNode checked(JsonNode value, boolean holds, String name, String allowed) {
        if (!holds) {
            throw refused(prefix + name, "must be " + allowed + ".");
        }
        return value;
    }

    private static ProblemException refused(String field, String reason) {
        return new ProblemException(new Problem.Invalid(field, reason));
    }
}
