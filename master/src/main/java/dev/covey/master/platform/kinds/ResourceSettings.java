package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.Type;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates and updates resources from a record of {@link Setting}s. A request holds those fields, a name and labels. An
 * update is a merge patch (RFC 7396), in which null restores a field's default. The record's constructor validates.
 * Configure it on one thread; afterwards it is thread-safe.
 *
 * @param <S> the stored specification
 * @param <V> the settings, which are the specification or a part of it
 */
public final class ResourceSettings<S extends ResourceSpec, V extends Record> {

    /** A component of the record, with its annotation and its default parsed once. */
    private record Field(String name, Setting setting, List<Kind> refersTo, JsonNode byDefault) {
        static Field of(RecordComponent component) {
            Setting setting = component.getAnnotation(Setting.class);
            return new Field(
                    component.getName(),
                    setting,
                    KindCatalog.targetOf(setting).stream().toList(),
                    Json.readTree(Json.utf8(setting.byDefault())));
        }
    }

    private final Class<V> record;
    private final List<Field> fields;
    private final List<String> requestFields;
    private final Function<S, V> read;
    private final BiFunction<S, V, S> replace;
    private final BiFunction<V, ResourceChange, S> create;
    private BiConsumer<V, ResourceChange> check = (_, _) -> {};
    private final Map<String, BiFunction<ObjectNode, Resources, Object>> computed = new HashMap<>();
    private Completion<S> complete = (spec, _, _) -> spec;
    private Consumer<WriteRequest> precheck = _ -> {};

    /** A step before a specification is stored. */
    @FunctionalInterface
    public interface Completion<S> {

        /** Returns the specification to store, given the names of the request's fields. */
        S apply(S spec, Collection<String> given, ResourceChange change);
    }

    /** The fields of a request that every kind has. */
    private record Metadata(Optional<String> name, Map<String, Optional<String>> labels) {}

    private ResourceSettings(
            Class<V> record,
            Function<S, V> read,
            BiFunction<S, V, S> replace,
            BiFunction<V, ResourceChange, S> create) {
        this.record = record;
        this.fields = RequestBinder.components(record).stream().map(Field::of).toList();
        this.requestFields = Stream.concat(
                        Stream.of("name", "labels"), fields.stream().map(Field::name))
                .toList();
        this.read = read;
        this.replace = replace;
        this.create = create;
    }

    /** Declares a specification that consists of settings. */
    public static <S extends Record & ResourceSpec> ResourceSettings<S, S> of(Class<S> spec) {
        return new ResourceSettings<>(spec, stored -> stored, (_, next) -> next, (first, _) -> first);
    }

    /**
     * Declares settings that are a part of the specification.
     *
     * @param create adds the rest, such as secrets, to the settings of a new resource
     */
    public static <S extends ResourceSpec, V extends Record> ResourceSettings<S, V> within(
            Class<V> record,
            Function<S, V> read,
            BiFunction<S, V, S> replace,
            BiFunction<V, ResourceChange, S> create) {
        return new ResourceSettings<>(record, read, replace, create);
    }

    /** Adds a check that needs other resources. It runs for each creation and update. */
    public ResourceSettings<S, V> check(BiConsumer<V, ResourceChange> rule) {
        check = rule;
        return this;
    }

    /** Adds a check that may block, such as a probe. It runs once for each request, before that is planned. */
    public ResourceSettings<S, V> precheck(Consumer<WriteRequest> rule) {
        precheck = rule;
        return this;
    }

    /** Says how to choose the value of a {@link Setting#computed} field from the unchecked request. */
    public ResourceSettings<S, V> computing(String field, BiFunction<ObjectNode, Resources, Object> value) {
        computed.put(field, value);
        return this;
    }

    /**
     * Adds a step before a new or updated specification is stored, such as sealing {@link Setting#writeOnly} fields.
     */
    public ResourceSettings<S, V> completing(BiFunction<S, ResourceChange, S> step) {
        return completing((spec, _, change) -> step.apply(spec, change));
    }

    /** Like {@link #completing(BiFunction)}, for a step that depends on which fields the request names. */
    public ResourceSettings<S, V> completing(Completion<S> step) {
        Completion<S> earlier = complete;
        complete = (spec, given, change) -> step.apply(earlier.apply(spec, given, change), given, change);
        return this;
    }

    Class<V> record() {
        return record;
    }

    /** Checks what needs no resources. */
    void checkRequest(WriteRequest write) {
        rejectUnknownFields(write.json());
        precheck.accept(write);
    }

    CommandPlan create(Kind kind, ObjectNode body, CommandContext context) {
        Metadata given = RequestBinder.readPart(body, Metadata.class);
        V settings = merge(Json.object(), body, context.resources());
        FieldChecks.require(given.name().isPresent(), "name", "is required.");
        ResourceMeta meta =
                new LabelPatch(given.labels()).of(context.newMeta(given.name().orElseThrow()));
        ResourceChange change = ResourceChange.of(new Key(kind, meta.id()), context);
        check.accept(settings, change);
        change.builder().create(meta, complete.apply(create.apply(settings, change), body.propertyNames(), change));
        JsonNode values = Json.tree(settings);
        expectTargets(body, values, change);
        return change.plan("name " + meta.name() + fixedTargets(values, context.resources()));
    }

    CommandPlan update(Resource<S, ?> old, ObjectNode patch, ResourceChange change) {
        Metadata given = RequestBinder.readPart(patch, Metadata.class);
        V before = read.apply(old.spec());
        V after = merge(Json.tree(before), patch, change.resources());
        JsonNode oldFields = Json.tree(before);
        JsonNode newFields = Json.tree(after);
        requireFixedFields(old.key().kind(), oldFields, newFields);
        check.accept(after, change);
        ResourceMeta kept = patch.path("labels").isNull() ? old.meta().labelled(Map.of()) : old.meta();
        ResourceMeta meta =
                new LabelPatch(given.labels()).of(kept.named(given.name().orElse(old.name())));
        S next = complete.apply(
                after.equals(before) ? old.spec() : replace.apply(old.spec(), after), patch.propertyNames(), change);
        if (!next.equals(old.spec()) || !meta.equals(old.meta())) {
            change.builder().update(old, meta.next(), next);
        }
        expectTargets(patch, newFields, change);
        return change.plan("name " + meta.name() + changedFields(oldFields, newFields));
    }

    private V merge(ObjectNode current, ObjectNode patch, Resources resources) {
        JsonNode before = current.deepCopy();
        for (Field field : fields) {
            String name = field.name();
            boolean isComputed = field.setting().computed();
            if (isComputed ? patch.hasNonNull(name) : patch.has(name)) {
                current.set(name, patch.get(name));
            }
            if (!current.hasNonNull(name) && isComputed) {
                current.setAll(Json.tree(
                        Map.of(name, Objects.requireNonNull(computed.get(name)).apply(patch, resources))));
            } else if (!current.hasNonNull(name) && !field.byDefault().isMissingNode()) {
                current.set(name, field.byDefault().deepCopy());
            }
        }
        // Wrong types are refused before names are looked up.
        V withNames = RequestBinder.read(current, record);
        boolean resolved = false;
        for (Field field : fields) {
            String name = field.name();
            for (Kind other : field.refersTo()) {
                if (namesTarget(patch, name)) {
                    current.set(name, resolve(other, patch.get(name), before.path(name), resources));
                    resolved = true;
                }
            }
        }
        return resolved ? RequestBinder.read(current, record) : withNames;
    }

    /** An empty string stands for no resource. */
    private static boolean namesTarget(ObjectNode patch, String field) {
        JsonNode value = patch.path(field);
        return value.isArray() || (value.isString() && !value.asString().isEmpty());
    }

    /** Keeps the write from being committed after the deletion of a resource that it names. */
    private void expectTargets(ObjectNode patch, JsonNode settings, ResourceChange change) {
        for (Field field : fields) {
            for (Kind other : field.refersTo()) {
                if (namesTarget(patch, field.name())) {
                    targets(other, settings.path(field.name()), change.resources())
                            .forEach(each -> change.builder().expect(each.key().specRow(), each.revision()));
                }
            }
        }
    }

    /** Names for the audit log what a new resource belongs to, such as an inbound's node. */
    private String fixedTargets(JsonNode settings, Resources resources) {
        return fields.stream()
                .filter(field -> field.setting().fixed())
                .flatMap(field -> field.refersTo().stream()
                        .flatMap(other -> targets(other, settings.path(field.name()), resources)))
                .map(target -> ", %s %s".formatted(target.kind().word(), target.name()))
                .collect(Collectors.joining());
    }

    private String changedFields(JsonNode before, JsonNode after) {
        return fields.stream()
                .map(Field::name)
                .filter(name -> !before.path(name).equals(after.path(name)))
                .map(name -> ", changed " + name)
                .collect(Collectors.joining());
    }

    private void rejectUnknownFields(ObjectNode body) {
        for (String name : body.propertyNames()) {
            if (!requestFields.contains(name)) {
                throw HttpErrors.unknownName("field", name, requestFields);
            }
        }
    }

    /**
     * Replaces a name, or each of a list, by its id. The list may still hold ids of deleted resources. They are dropped
     * unless nothing else is left, because an empty list may mean all.
     */
    private static JsonNode resolve(Kind kind, JsonNode names, JsonNode stored, Resources resources) {
        Type<?, ?> type = kind.type();
        ArrayNode ids = Json.object().arrayNode();
        values(names)
                .filter(name -> values(stored).noneMatch(name::equals)
                        || resources.get(type, name).isPresent())
                .map(name -> resources.find(type, name).id())
                .distinct()
                .forEach(ids::add);
        return ids.isEmpty() ? names : names.isArray() ? ids : ids.path(0);
    }

    private static Stream<Resource<?, ?>> targets(Kind kind, JsonNode ids, Resources resources) {
        return values(ids).flatMap(id -> resources.get(kind.type(), id).stream());
    }

    private static Stream<String> values(JsonNode oneOrMany) {
        return (oneOrMany.isArray() ? oneOrMany.valueStream() : Stream.of(oneOrMany)).map(each -> each.asString(""));
    }

    private void requireFixedFields(Kind kind, JsonNode before, JsonNode after) {
        for (Field field : fields) {
            String name = field.name();
            if (field.setting().fixed() && !before.path(name).equals(after.path(name))) {
                throw CommandPreconditions.conflict(
                        "field_fixed",
                        "The %s of this %s cannot be changed. Create another %2$s instead."
                                .formatted(name, kind.word()));
            }
        }
    }
}
