package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates and updates resources from a record of {@link Setting}s. A request holds those fields, a name and labels. An
 * update is a merge patch (RFC 7396), in which null restores a field's default. The record's constructor validates.
 * Configure it on one thread; afterwards it is thread-safe.
 *
 * @param <S> the stored specification
 * @param <V> the settings
 */
public final class ResourceSettings<S extends ResourceSpec, V extends Record> {
    private static final List<String> METADATA_FIELDS = List.of("name", "labels");

    private final SettingsPatcher<V> patcher;
    private final SettingsMapping<S, V> mapping;
    private BiConsumer<V, ResourceChange> check = (_, _) -> {};
    private Completion<S> complete = (spec, _, _) -> spec;
    private Consumer<WriteRequest> precheck = _ -> {};

    /** A step before a specification is stored. */
    @FunctionalInterface
    public interface Completion<S> {
        /** Returns the specification to store, given the request, which it must not change. */
        S apply(S spec, ObjectNode request, ResourceChange change);
    }

    /** The fields of a request that every kind has. */
    private record Metadata(Optional<String> name, Map<String, Optional<String>> labels) {}

    /** Settings that are stored as they are. */
    private record Embedded<S extends ResourceSpec, V extends Record>(
            Function<S, V> part, BiFunction<S, V, S> replace, BiFunction<V, ResourceChange, S> first)
            implements SettingsMapping<S, V> {
        @Override
        public V read(S spec, Resources resources) {
            return part.apply(spec);
        }

        @Override
        public S create(V settings, SettingsWrite write) {
            return first.apply(settings, write.change());
        }

        @Override
        public S update(S old, V before, V after, SettingsWrite write) {
            return after.equals(before) ? old : replace.apply(old, after);
        }
    }

    private ResourceSettings(Class<V> record, SettingsMapping<S, V> mapping) {
        this.patcher = new SettingsPatcher<>(record);
        this.mapping = mapping;
    }

    /** Declares a specification that consists of settings. */
    public static <S extends Record & ResourceSpec> ResourceSettings<S, S> of(Class<S> spec) {
        return within(spec, stored -> stored, (_, next) -> next, (first, _) -> first);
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
        return mapped(record, new Embedded<>(read, replace, create));
    }

    /** Declares settings that are stored in another shape than users see them. */
    public static <S extends ResourceSpec, V extends Record> ResourceSettings<S, V> mapped(
            Class<V> record, SettingsMapping<S, V> mapping) {
        return new ResourceSettings<>(record, mapping);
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
        patcher.compute(field, value);
        return this;
    }

    /**
     * Adds a step before a new or updated specification is stored, such as sealing {@link Setting#writeOnly} fields.
     */
    public ResourceSettings<S, V> completing(BiFunction<S, ResourceChange, S> step) {
        return completing((spec, _, change) -> step.apply(spec, change));
    }

    /** Like {@link #completing(BiFunction)}, for a step that depends on the request. */
    public ResourceSettings<S, V> completing(Completion<S> step) {
        Completion<S> earlier = complete;
        complete = (spec, request, change) -> step.apply(earlier.apply(spec, request, change), request, change);
        return this;
    }

    /** Returns an update that the master makes itself, from a merge patch. The target is an id or a name. */
    public Command change(Type<S, ?> type, String target, ObjectNode patch) {
        patcher.rejectUnknownFields(patch, METADATA_FIELDS);
        return new KindCommand(type.kind(), KindWrite.UPDATE, context -> {
            Resource<S, ?> old = context.resources().find(type, target);
            return update(old, patch, ResourceChange.of(old.key(), context));
        });
    }

    /** Returns the settings and the labels of a resource, as its view has them. */
    ObjectNode current(Resource<S, ?> resource, Resources resources) {
        return Json.tree(mapping.read(resource.spec(), resources))
                .set("labels", Json.tree(resource.meta().labels()));
    }

    Class<V> record() {
        return patcher.record();
    }

    /** Checks what needs no resources. */
    void checkRequest(WriteRequest write) {
        patcher.rejectUnknownFields(write.json(), METADATA_FIELDS);
        precheck.accept(write);
    }

    CommandPlan create(Kind kind, ObjectNode body, CommandContext context) {
        Resources resources = context.resources();
        Metadata given = RequestBinder.readPart(body, Metadata.class);
        V settings = patcher.create(body, resources);
        FieldChecks.require(given.name().isPresent(), "name", "is required.");
        ResourceMeta meta =
                new LabelPatch(given.labels()).of(context.newMeta(given.name().orElseThrow()));
        ResourceChange change = ResourceChange.of(new Key(kind, meta.id()), context);
        check.accept(settings, change);
        var write = new SettingsWrite(change, meta, body.propertyNames());
        S spec = complete.apply(mapping.create(settings, write), body, change);
        change.builder().create(meta, spec);
        JsonNode values = Json.tree(settings);
        expectTargets(body, values, change);
        return plan(
                spec,
                patcher.fixedTargets(values, resources).map(target -> target.noun() + " " + target.name()),
                write);
    }

    CommandPlan update(Resource<S, ?> old, ObjectNode patch, ResourceChange change) {
        Metadata given = RequestBinder.readPart(patch, Metadata.class);
        V before = mapping.read(old.spec(), change.resources());
        V after = patcher.patch(before, patch, change.resources());
        ResourceMeta meta = LabelPatch.ofUpdate(patch, given.labels())
                .of(old.meta().named(given.name().orElse(old.name())));
        var write = new SettingsWrite(change, meta, patch.propertyNames());
        JsonNode values = Json.tree(after);
        List<SettingField> changed = patcher.changed(Json.tree(before), values).toList();
        changed.forEach(field -> requireChangeable(old.kind(), field));
        check.accept(after, write.change());
        S next = complete.apply(mapping.update(old.spec(), before, after, write), patch, write.change());
        if (write.changes(old, next)) {
            write.builder().update(old, write.meta().next(), next);
        }
        expectTargets(patch, values, write.change());
        return mapping.updated(
                old.spec(), next, plan(next, changed.stream().map(field -> "changed " + field.name()), write), write);
    }

    /** Returns the plan with its line for the audit log. */
    private CommandPlan plan(S spec, Stream<String> details, SettingsWrite write) {
        Stream<String> facts = Stream.concat(mapping.auditFacts(spec, write.resources()).stream(), details);
        return write.change()
                .plan("name " + write.meta().name()
                        + facts.map(fact -> ", " + fact).collect(Collectors.joining()));
    }

    /** Keeps the write from being committed after the deletion of a resource that it names. */
    private void expectTargets(ObjectNode patch, JsonNode settings, ResourceChange change) {
        patcher.namedBy(patch, settings, change.resources())
                .forEach(each -> change.builder().expect(each.key().specRow(), each.revision()));
    }

    private static void requireChangeable(Kind kind, SettingField field) {
        if (field.setting().fixed()) {
            String advice = field.setting().fixedAdvice().isEmpty()
                    ? "Create another %s instead.".formatted(kind.word())
                    : field.setting().fixedAdvice();
            throw CommandPreconditions.conflict(
                    "field_fixed",
                    "The %s of this %s cannot be changed. %s".formatted(field.name(), kind.word(), advice));
        }
    }
}
