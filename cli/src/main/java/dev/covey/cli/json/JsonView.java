package dev.covey.cli.json;

import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A typed view of a JSON object of the API. It reads and writes the tree that it wraps, and is for one thread.
 *
 * <p>The generated class {@code Api} has a view for each schema of the OpenAPI document, with the schema's name. For a
 * field {@code size}, a view has:
 *
 * <ul>
 *   <li>{@code size()}, which returns "", 0, false, an empty list or an empty view if the field is missing;
 *   <li>{@code hasSize()}, which says whether the field is there and not null;
 *   <li>{@code sizeJson()}, the plain node, for table cells that stay empty without a value and for other defaults;
 *   <li>{@code size(value)}, which sets the field unless the value is null;
 *   <li>{@code editSize()} for an object or a map, which creates it if it is missing;
 *   <li>{@code SIZE}, the field's name.
 * </ul>
 *
 * <p>Enumerations are strings, so a value from a newer master is no error.
 */
public abstract class JsonView implements JsonSource {

    private final JsonNode json;

    /** Creates a view of a new, empty object. */
    protected JsonView() {
        this(Json.object());
    }

    /** Creates a view of a node, which may be missing. */
    protected JsonView(JsonNode json) {
        this.json = json;
    }

    @Override
    public final JsonNode json() {
        return json;
    }

    /** Returns whether the object is there, instead of being missing or null. */
    public final boolean exists() {
        return json.isObject();
    }

    /** Returns the object, to change it. Fails if it does not exist. */
    public final ObjectNode object() {
        return json.asObject();
    }

    /** Copies all fields of another view into this one. */
    public final void setAll(JsonView other) {
        object().setAll(other.object());
    }

    protected final boolean has(String field) {
        JsonNode value = json.path(field);
        return !value.isMissingNode() && !value.isNull();
    }

    protected final List<String> strings(String field) {
        return views(field, item -> item.asString(""));
    }

    protected final List<Long> longs(String field) {
        return views(field, item -> item.asLong(0));
    }

    protected final <T> List<T> views(String field, Function<JsonNode, T> view) {
        List<T> items = new ArrayList<>();
        for (JsonNode item : json.path(field)) {
            items.add(view.apply(item));
        }
        return List.copyOf(items);
    }

    protected final void set(String field, @Nullable Object value) {
        if (value != null) {
            object().set(field, tree(value));
        }
    }

    private static JsonNode tree(Object value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        // A switch over types would take several milliseconds of each command's start.
        if (value instanceof JsonView view) {
            return view.json;
        }
        if (value instanceof List<?> items) {
            ArrayNode array = nodes.arrayNode();
            items.forEach(item -> array.add(tree(item)));
            return array;
        }
        if (value instanceof Map<?, ?> entries) {
            ObjectNode map = nodes.objectNode();
            new TreeMap<>(entries).forEach((key, each) -> map.set(key.toString(), tree(each)));
            return map;
        }
        if (value instanceof Number number) {
            return number instanceof Double
                    ? nodes.numberNode(number.doubleValue())
                    : nodes.numberNode(number.longValue());
        }
        return value instanceof Boolean flag ? nodes.booleanNode(flag) : nodes.stringNode(value.toString());
    }
}
