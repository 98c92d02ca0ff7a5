package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.KindLookup;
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
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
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

    private final Class<V> record;
    private final Function<S, V> read;
    private final BiFunction<S, V, S> replace;
    private final BiFunction<V, ResourceChange, S> create;
    private BiConsumer<V, ResourceChange> check = (_, _) -> {};
    private Function<Resources, Object> computed = _ -> "";

    /** The fields of a request that every kind has. */
    private record Metadata(Optional<String> name, Map<String, Optional<String>> labels) {}

    private ResourceSettings(
            Class<V> record,
            Function<S, V> read,
            BiFunction<S, V, S> replace,
            BiFunction<V, ResourceChange, S> create) {
        this.record = record;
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

    /** Says how to choose the value of the {@link Setting#computed} field. */
    public ResourceSettings<S, V> computing(Function<Resources, Object> value) {
        computed = value;
        return this;
    }

    Class<V> record() {
        return record;
    }

    CommandPlan create(Kind kind, ObjectNode body, CommandContext context) {
        Metadata given = RequestBinder.readPart(body, Metadata.class);
        V settings = merge(Json.object(), body, context.resources());
        FieldChecks.require(given.name().isPresent(), "name", "is required.");
        ResourceMeta meta =
                new LabelPatch(given.labels()).of(context.newMeta(given.name().orElseThrow()));
        ResourceChange change = ResourceChange.of(new Key(kind, meta.id()), context);
        check.accept(settings, change);
        change.builder().create(meta, create.apply(settings, change));
        return change.plan("name " + meta.name());
    }

    CommandPlan update(Resource<S, ?> old, ObjectNode patch, ResourceChange change) {
        Metadata given = RequestBinder.readPart(patch, Metadata.class);
        V before = read.apply(old.spec());
        V after = merge(Json.tree(before), patch, change.resources());
        requireFixedFields(old.key().kind(), Json.tree(before), Json.tree(after));
        check.accept(after, change);
        ResourceMeta meta =
                new LabelPatch(given.labels()).of(old.meta().named(given.name().orElse(old.name())));
        if (!after.equals(before) || !meta.equals(old.meta())) {
            change.builder().update(old, meta.next(), replace.apply(old.spec(), after));
        }
        return change.plan("name " + meta.name());
    }

    private V merge(ObjectNode current, ObjectNode patch, Resources resources) {
        rejectUnknownFields(patch);
        for (RecordComponent field : RequestBinder.components(record)) {
            String name = field.getName();
            Setting setting = field.getAnnotation(Setting.class);
            if (patch.has(name)) {
                current.set(name, patch.get(name));
            }
            if (!current.hasNonNull(name) && setting.computed()) {
                current.setAll(Json.tree(Map.of(name, computed.apply(resources))));
            } else if (!current.hasNonNull(name) && !setting.byDefault().isEmpty()) {
                current.set(name, Json.readTree(Json.utf8(setting.byDefault())));
            }
        }
        // Wrong types are refused before names are looked up.
        V _ = RequestBinder.read(current, record);
        for (RecordComponent field : RequestBinder.components(record)) {
            String name = field.getName();
            for (Kind other : field.getAnnotation(Setting.class).refersTo()) {
                if (patch.hasNonNull(name)) {
                    current.set(name, resolve(other, patch.get(name), resources));
                }
            }
        }
        return RequestBinder.read(current, record);
    }

    private void rejectUnknownFields(ObjectNode body) {
        List<String> known = Stream.of(Metadata.class, record)
                .flatMap(each -> RequestBinder.components(each).stream())
                .map(RecordComponent::getName)
                .toList();
        for (String name : body.propertyNames()) {
            if (!known.contains(name)) {
                throw HttpErrors.unknownName("field", name, known);
            }
        }
    }

    /** Replaces a name, or each of a list, by its id. */
    private static JsonNode resolve(Kind kind, JsonNode names, Resources resources) {
        ArrayNode ids = Json.object().arrayNode();
        (names.isArray() ? names.valueStream() : Stream.of(names))
                .map(name ->
                        resources.find(KindLookup.type(kind), name.asString()).id())
                .distinct()
                .forEach(ids::add);
        return names.isArray() ? ids : ids.path(0);
    }

    private void requireFixedFields(Kind kind, JsonNode before, JsonNode after) {
        for (RecordComponent field : RequestBinder.components(record)) {
            String name = field.getName();
            if (field.getAnnotation(Setting.class).fixed() && !before.path(name).equals(after.path(name))) {
                throw CommandPreconditions.conflict(
                        "field_fixed",
                        "The %s of a %s cannot be changed. Create another %2$s instead.".formatted(name, kind.word()));
            }
        }
    }
}
