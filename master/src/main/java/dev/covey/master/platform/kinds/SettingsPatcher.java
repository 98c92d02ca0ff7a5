package dev.covey.master.platform.kinds;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.DisplayNames;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Setting;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies merge patches (RFC 7396) to a record of {@link Setting}s. In a patch, null restores a field's default, and
 * the names of resources become their ids. The record's constructor validates the result. Every method refuses bad
 * input with a {@link ProblemException} that names the field. Configure it on one thread; afterwards it is thread-safe.
 *
 * @param <V> the record of settings
 */
public final class SettingsPatcher<V extends Record> {
    private static final String NO_RESOURCE = "00000000-0000-0000-0000-000000000000";

    private final Class<V> record;
    private final List<SettingField> fields;
    private final Map<String, BiFunction<ObjectNode, Resources, Object>> computed = new HashMap<>();

    /** Creates the patcher for one type of settings. */
    public SettingsPatcher(Class<V> record) {
        this.record = record;
        this.fields = SettingField.of(record);
    }

    /** Returns the settings of a new resource: the defaults, patched with a request. */
    public V create(ObjectNode request, Resources resources) {
        return merge(Json.object(), request, resources);
    }

    /** Returns the settings after a patch. It ignores the fields that are not settings. */
    public V patch(V before, ObjectNode patch, Resources resources) {
        return merge(Json.tree(before), patch, resources);
    }

    /** Refuses a request with a field that is neither a setting nor one of the others. */
    public void rejectUnknownFields(ObjectNode request, List<String> others) {
        List<String> known = Stream.concat(others.stream(), fields.stream().map(SettingField::name))
                .toList();
        for (String name : request.propertyNames()) {
            if (!known.contains(name)) {
                throw HttpErrors.unknownName("field", name, known);
            }
        }
    }

    Class<V> record() {
        return record;
    }

    void compute(String field, BiFunction<ObjectNode, Resources, Object> value) {
        computed.put(field, value);
    }

    private V merge(ObjectNode current, ObjectNode patch, Resources resources) {
        JsonNode before = current.deepCopy();
        fields.forEach(field -> merge(field, current, patch, resources));
        // Wrong types are refused before names are looked up.
        V withNames = RequestBinder.read(current, record);
        boolean resolved = false;
        for (SettingField field : fields) {
            String name = field.name();
            if (field.setting().refersTo().length > 0 && namesTarget(patch, name)) {
                current.set(name, resolve(field.target().orElseThrow(), patch.get(name), before.path(name), resources));
                resolved = true;
            }
        }
        return resolved ? RequestBinder.read(current, record) : withNames;
    }

    private void merge(SettingField field, ObjectNode current, ObjectNode patch, Resources resources) {
        String name = field.name();
        boolean isComputed = field.setting().computed();
        if (!field.nested().isEmpty() && patch.get(name) instanceof ObjectNode inner) {
            current.withObjectProperty(name).setAll(inner);
        } else if (isComputed ? patch.hasNonNull(name) : patch.has(name)) {
            current.set(name, patch.get(name));
        }
        if (!current.hasNonNull(name) && isComputed) {
            current.setAll(Json.tree(
                    Map.of(name, Objects.requireNonNull(computed.get(name)).apply(patch, resources))));
        } else if (!current.hasNonNull(name) && !field.byDefault().isMissingNode()) {
            current.set(name, field.byDefault().deepCopy());
        }
        if (current.get(name) instanceof ObjectNode inner) {
            field.nested().forEach(each -> merge(each, inner, Json.object(), resources));
        }
    }

    /** Returns the resources that a patch names, given the settings that resulted from it. */
    Stream<Resource<?, ?>> namedBy(ObjectNode patch, JsonNode settings, Resources resources) {
        return targets(field -> namesTarget(patch, field.name()), settings, resources);
    }

    /** Returns the resources that fixed fields refer to, such as an inbound's node. */
    Stream<Resource<?, ?>> fixedTargets(JsonNode settings, Resources resources) {
        return targets(field -> field.setting().fixed(), settings, resources);
    }

    /** Returns the fields whose values differ. */
    Stream<SettingField> changed(JsonNode before, JsonNode after) {
        return fields.stream().filter(field -> !before.path(field.name()).equals(after.path(field.name())));
    }

    private Stream<Resource<?, ?>> targets(Predicate<SettingField> wanted, JsonNode settings, Resources resources) {
        return fields.stream()
                .filter(wanted)
                .flatMap(field -> field.target().stream()
                        .flatMap(kind -> values(settings.path(field.name()))
                                .flatMap(id -> resources.get(kind.type(), id).stream())));
    }

    /** An empty string stands for no resource. */
    private static boolean namesTarget(ObjectNode patch, String field) {
        JsonNode value = patch.path(field);
        return value.isArray() || (value.isString() && !value.asString().isEmpty());
    }

    /**
     * Replaces a name, or each of a list, by its id. The list may still hold deleted resources, by id or as exported.
     * They are dropped unless nothing else is left, because an empty list may mean all.
     */
    private static JsonNode resolve(Kind kind, JsonNode names, JsonNode stored, Resources resources) {
        Type<?, ?> type = kind.type();
        ArrayNode ids = Json.object().arrayNode();
        Predicate<String> deleted = name -> (names.isArray()
                        && name.equals(DisplayNames.DELETED)
                        && resources.named(type, name).isEmpty())
                || (values(stored).anyMatch(name::equals)
                        && resources.get(type, name).isEmpty());
        values(names)
                .filter(deleted.negate())
                .map(name -> resources.find(type, name).id())
                .distinct()
                .forEach(ids::add);
        if (ids.isEmpty() && values(names).anyMatch(DisplayNames.DELETED::equals)) {
            return ids.add(NO_RESOURCE);
        }
        return ids.isEmpty() ? names : names.isArray() ? ids : ids.path(0);
    }

    private static Stream<String> values(JsonNode oneOrMany) {
        return (oneOrMany.isArray() ? oneOrMany.valueStream() : Stream.of(oneOrMany)).map(each -> each.asString(""));
    }
}
