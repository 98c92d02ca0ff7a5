package dev.covey.master.platform.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Kind;
import dev.covey.model.Setting;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.Json;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The path of a field in the API's views, such as {@code status.state} or {@code labels.plan}. If the path passes
 * through a list, it refers to that field in each item. For one thread.
 */
final class ViewField {

    /** Orders missing values first, numbers and instants by value, and all else as text. */
    static final Comparator<JsonNode> ORDER = Comparator.comparing(
                    ViewField::number, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(ViewField::text);

    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(T[\\d:.]+Z)?");

    private final String path;
    private List<String> steps = List.of();
    private @Nullable RecordComponent last;

    ViewField(String path) {
        this.path = path;
    }

    /** Finds the field in a type of views, or refuses it. */
    void resolve(Class<?> view) {
        if (steps.isEmpty()) {
            steps = resolve(view, "", path);
        }
    }

    /** Refuses a value that the resolved field can never have, such as a mistyped state. */
    void checkValue(String value) {
        Type type = last == null ? String.class : last.getGenericType();
        while (type instanceof ParameterizedType container && container.getRawType() != Map.class) {
            type = container.getActualTypeArguments()[0];
        }
        List<String> valid = List.of();
        if (type == boolean.class || type == Boolean.class) {
            valid = List.of("true", "false");
        } else if (type instanceof Class<?> raw && raw.isEnum()) {
            valid = Stream.of(raw.getEnumConstants())
                    .map(each -> text(Json.readTree(Json.bytes(each))))
                    .toList();
        }
        if (!valid.isEmpty() && !valid.contains(value)) {
            throw HttpErrors.unknownName("value", value, valid);
        }
    }

    /** Returns the kind whose ids the resolved field holds, if it is a setting that writes take by name. */
    Optional<Kind> target() {
        return Optional.ofNullable(last)
                .map(field -> field.getAnnotation(Setting.class))
                .flatMap(KindCatalog::targetOf);
    }

    /** Returns its values in a view; none if it is missing. Refuses a field that such views do not have. */
    List<JsonNode> values(Record view, JsonNode json) {
        resolve(view.getClass());
        Stream<JsonNode> found = Stream.of(json);
        for (String step : steps) {
            found = found.map(node -> node.path(step))
                    .flatMap(node -> node.isArray() ? node.valueStream() : Stream.of(node));
        }
        return found.filter(node -> !node.isMissingNode() && !node.isNull()).toList();
    }

    /** Returns the value by which a view is sorted. */
    JsonNode first(Record view) {
        return values(view, Json.tree(view)).stream()
                .findFirst()
                .orElse(Json.object().stringNode(""));
    }

    private List<String> resolve(Type type, String prefix, String rest) {
        if (type instanceof ParameterizedType container) {
            // A label's key may hold dots.
            return container.getRawType() == Map.class
                    ? List.of(rest)
                    : resolve(container.getActualTypeArguments()[0], prefix, rest);
        }
        Map<String, RecordComponent> fields = fields((Class<?>) type);
        List<String> parts = List.of(rest.split("\\.", 2));
        RecordComponent inner = fields.get(parts.getFirst());
        if (inner == null) {
            throw HttpErrors.unknownName(
                    "field",
                    prefix + parts.getFirst(),
                    fields.keySet().stream().map(prefix::concat).toList());
        }
        last = inner;
        List<String> found = new ArrayList<>(parts.subList(0, 1));
        if (parts.size() > 1) {
            found.addAll(resolve(inner.getGenericType(), prefix + parts.getFirst() + ".", parts.getLast()));
        }
        return found;
    }

    private static Map<String, RecordComponent> fields(Class<?> type) {
        Map<String, RecordComponent> fields = new TreeMap<>();
        for (RecordComponent component : type.isRecord() ? type.getRecordComponents() : new RecordComponent[0]) {
            JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
            Type declared = component.getGenericType();
            if (!component.getAccessor().isAnnotationPresent(FlattenedFields.class)) {
                fields.put(renamed == null ? component.getName() : renamed.value(), component);
            } else if (declared instanceof ParameterizedType optional) {
                fields.putAll(fields((Class<?>) optional.getActualTypeArguments()[0]));
            } else {
                fields.putAll(fields(component.getType()));
            }
        }
        return fields;
    }

    static String text(JsonNode value) {
        return value.isValueNode() ? value.asString("") : value.toString();
    }

    /** Returns a number, or a date in seconds; null for anything else. */
    static @Nullable BigDecimal number(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue();
        }
        String text = text(value);
        try {
            if (INSTANT.matcher(text).matches()) {
                Instant at = Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
                return BigDecimal.valueOf(at.getEpochSecond()).add(BigDecimal.valueOf(at.getNano(), 9));
            }
        } catch (DateTimeException e) {
            // It only looks like a date.
        }
        return null;
    }
}
