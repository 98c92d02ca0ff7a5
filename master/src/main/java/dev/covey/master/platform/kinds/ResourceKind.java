package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ResourceViews;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Flag;
import dev.covey.model.KindDescription.Note;
import dev.covey.model.KindDescription.Option;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.ValueFormat;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The declaration of a kind of resource. {@link KindEndpoints} serves it. A kind with {@link #columns} also gets
 * commands on the command line: {@code list}, {@code show}, each write that says what it has done, and {@code create}
 * and {@code update} if it has {@link #settings} or {@link RequestOption}s. Configure it on one thread; afterwards it
 * is thread-safe.
 */
public final class ResourceKind<S extends ResourceSpec, T extends ResourceStatus> {

    private final Type<S, T> type;
    private final Class<? extends Record> view;
    private final ResourceViews.ViewBuilder<S> viewBuilder;
    private final Map<String, KindWrite> writes = new LinkedHashMap<>();
    private final Map<String, Class<? extends Record>> requests = new LinkedHashMap<>();
    private final Map<String, Function<WriteRequest, Command>> parts = new HashMap<>();
    private final Map<String, Runnable> preparations = new HashMap<>();
    private final List<Option> switches = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final List<Reference<S, T>> references = new ArrayList<>();
    private KindReferences enforcer = KindReferences.NONE;
    private String path;
    private String itemPath;
    private AccessLevel readers = AccessLevel.VIEWER;
    private AccessLevel writers = AccessLevel.ADMIN;
    private Predicate<S> scope = _ -> true;
    private boolean live;
    private boolean numerous;
    private boolean openToResellers;
    private Optional<WriteGuard> guard = Optional.empty();
    private Optional<SettingsTable> table = Optional.empty();
    private BiFunction<Resource<S, T>, CommandContext, List<String>> updateEffects = (_, _) -> List.of();
    private String summary = "";
    private List<Column> columns = List.of();
    private Optional<ResourceSettings<S, ?>> settings = Optional.empty();
    private Optional<BiFunction<Resource<S, T>, ViewContext, PlanView>> deletionPlan = Optional.empty();

    /** Plans a write to a resource that exists. */
    @FunctionalInterface
    public interface Edit<S extends ResourceSpec, T extends ResourceStatus> {
        /** Adds the write to the change and returns its plan. */
        CommandPlan plan(Resource<S, T> resource, ResourceChange change);
    }

    /** Plans a write in place of its command, in order to check it or add to it. */
    @FunctionalInterface
    public interface WriteGuard {

        /** Returns the command's plan, or refuses it. */
        CommandPlan plan(Command command, WriteRequest request, CommandContext context);
    }

    private record Reference<S extends ResourceSpec, T extends ResourceStatus>(
            Kind target, BiFunction<Resource<S, T>, Resources, List<String>> ids) {}

    private ResourceKind(Type<S, T> type, Class<? extends Record> view, ResourceViews.ViewBuilder<S> viewBuilder) {
        this.viewBuilder = viewBuilder;
        this.type = type;
        this.view = view;
        path = ApiEndpoint.SELF + "/" + type.kind().plural();
        itemPath = Pattern.compile("-(.)")
                .matcher("{" + type.kind().word() + "}")
                .replaceAll(dash -> dash.group(1).toUpperCase(Locale.ROOT));
    }

    /**
     * Declares a kind that can be listed, watched and read. {@code view} is what the API returns, and {@code builder}
     * makes it.
     */
    public static <S extends ResourceSpec, T extends ResourceStatus> ResourceKind<S, T> of(
            Type<S, T> type, Class<? extends Record> view, ResourceViews.ViewBuilder<S> builder) {
        return new ResourceKind<>(type, view, builder);
    }

    /**
     * Serves it at another path than its plural below {@code /v1/clusters/self}.
     *
     * @param item what follows for one resource; it ends in the variable that holds the name or id
     */
    public ResourceKind<S, T> at(String collection, String item) {
        path = collection;
        itemPath = item;
        return this;
    }

    /** Hides it from viewers. */
    public ResourceKind<S, T> adminsOnly() {
        readers = AccessLevel.ADMIN;
        return this;
    }

    /** Lets another role than admin make its writes. */
    public ResourceKind<S, T> writtenBy(AccessLevel level) {
        writers = level;
        return this;
    }

    /** Lets resellers read what they see of it. If support writes it, so do they, and a guard must confine them. */
    public ResourceKind<S, T> openToResellers() {
        openToResellers = true;
        return this;
    }

    /** Passes all of its writes through a guard. */
    public ResourceKind<S, T> guardedBy(WriteGuard rule) {
        guard = Optional.of(rule);
        return this;
    }

    /** Treats the resources that do not match as missing; see {@link KindEndpoints#perRequest}. */
    public ResourceKind<S, T> only(Predicate<S> wanted) {
        scope = wanted;
        return this;
    }

    /** Has the active master answer reads, because the view holds metrics. */
    public ResourceKind<S, T> live() {
        live = true;
        return this;
    }

    /** Lets its bulk requests run as operations, for which its product must have a {@link BulkJob}. */
    public ResourceKind<S, T> numerous() {
        numerous = true;
        return this;
    }

    /** Describes its commands in a sentence, and says what {@code list} and {@code show} print after the name. */
    public ResourceKind<S, T> columns(String sentence, Column... all) {
        summary = sentence;
        columns = List.of(all);
        return this;
    }

    /**
     * Declares that it needs a resource of another kind, which then must exist and cannot be deleted.
     *
     * @param id returns the empty string for none
     */
    public ResourceKind<S, T> refersTo(Kind target, Function<S, String> id) {
        return refersTo(target, (resource, _) -> id.apply(resource.spec()));
    }

    /** Like {@link #refersTo(Kind, Function)}, for a reference that depends on more than the specification. */
    public ResourceKind<S, T> refersTo(Kind target, BiFunction<Resource<S, T>, Resources, String> id) {
        return refersToAll(target, (resource, resources) -> List.of(id.apply(resource, resources)));
    }

    /** Like {@link #refersTo(Kind, BiFunction)}, for any number of resources of the kind. */
    public ResourceKind<S, T> refersToAll(Kind target, BiFunction<Resource<S, T>, Resources, List<String>> ids) {
        references.add(new Reference<>(target, ids));
        return this;
    }

    /** Derives {@code create} and {@code update} from a record of settings. */
    public ResourceKind<S, T> settings(ResourceSettings<S, ?> rules, QueryParameter... flags) {
        Kind kind = type.kind();

        add(
                new Verb(KindWrite.CREATE, "Creates %s.".formatted(oneOfIt()), "created", "", false),
                EndpointDoc.Payload.of(rules.record(), EndpointDoc.Shape.NEW_SETTINGS),
                write -> {
                    rules.checkRequest(write);
                    return new KindCommand(
                            kind, KindWrite.CREATE, context -> rules.create(kind, write.json(), context));
                },
                flags);
        return updates(rules, flags);
    }

    /** Derives only {@code update} from a record of settings, for a kind whose resources come about otherwise. */
    public ResourceKind<S, T> updates(ResourceSettings<S, ?> rules, QueryParameter... flags) {
        settings = Optional.of(rules);
        return add(
                new Verb(KindWrite.UPDATE, "Updates %s.".formatted(oneOfIt()), "is updated", "", false),
                EndpointDoc.Payload.of(rules.record(), EndpointDoc.Shape.CHANGED_SETTINGS),
                write -> {
                    rules.checkRequest(write);
                    return edit(KindWrite.UPDATE, write, (old, change) -> rules.update(old, write.json(), change));
                },
                flags);
    }

    /** Declares a write that a command of its own makes: {@code create}, {@code update} or an action. */
    public ResourceKind<S, T> write(
            String verb,
            String sentence,
            Class<? extends Record> request,
            Function<WriteRequest, Command> command,
            QueryParameter... flags) {
        String done = switch (verb) {
            case KindWrite.CREATE -> "created";
            case KindWrite.UPDATE -> "is updated";
            default -> "";
        };
        requests.put(verb, request);
        return add(new Verb(verb, sentence, done, "", false), EndpointDoc.Payload.of(request), command, flags);
    }

    /** Declares a write without a body that a command of its own makes: {@code delete} or an action. */
    public ResourceKind<S, T> write(
            String verb, String sentence, Function<WriteRequest, Command> command, QueryParameter... flags) {
        boolean deletes = verb.equals(KindWrite.DELETE);
        return write(new Verb(verb, sentence, deletes ? "deleted" : "", "", deletes), command, flags);
    }

    /** Declares a write without a body, with the words that the command line uses for it. */
    public ResourceKind<S, T> write(Verb verb, Function<WriteRequest, Command> command, QueryParameter... flags) {
        return add(verb, EndpointDoc.Payload.NONE, command, flags);
    }

    /** Declares what updating a resource does, for a kind without {@link #settings}. */
    public <R extends Record> ResourceKind<S, T> update(
            String sentence, Class<R> request, Function<R, Edit<S, T>> edit) {
        return write(
                KindWrite.UPDATE,
                sentence,
                request,
                write -> edit(KindWrite.UPDATE, write, edit.apply(write.body(request))));
    }

    /** Declares what deleting a resource does. */
    public ResourceKind<S, T> delete(String sentence, Edit<S, T> edit) {
        return delete(new Verb(KindWrite.DELETE, sentence, "deleted", "", true), edit);
    }

    /** Declares what deleting a resource does, with the words that the command line uses for it. */
    public ResourceKind<S, T> delete(Verb verb, Edit<S, T> edit) {
        return write(verb, write -> edit(KindWrite.DELETE, write, edit));
    }

    /** Declares a deletion that removes only the resource. */
    public ResourceKind<S, T> delete(String sentence) {
        return delete(sentence, (resource, change) -> change.delete(resource));
    }

    /** Declares an action without a body, at {@code POST …/{name}:verb}. */
    public ResourceKind<S, T> action(Verb verb, Edit<S, T> edit) {
        return add(verb, EndpointDoc.Payload.NONE, write -> edit(verb.name(), write, edit));
    }

    /** Declares an action with a body, whose {@link RequestOption}s become the options of its command. */
    public <R extends Record> ResourceKind<S, T> action(Verb verb, Class<R> request, Function<R, Edit<S, T>> edit) {
        requests.put(verb.name(), request);
        return add(
                verb,
                EndpointDoc.Payload.of(request),
                write -> edit(verb.name(), write, edit.apply(write.body(request))));
    }

    /**
     * Lets its {@link #settings} be exported and imported as CSV. An export also has the {@code shown} fields.
     *
     * @param keptIfEmpty the settings whose default is too generous for a cell that somebody has only left empty
     */
    public ResourceKind<S, T> csv(List<String> keptIfEmpty, String... shown) {
        table = Optional.of(new SettingsTable(SettingField.of(settings().orElseThrow()), keptIfEmpty, List.of(shown)));
        return this;
    }

    /** Runs a step that may block once before each request for a write, however many resources that names. */
    public ResourceKind<S, T> before(String verb, Runnable step) {
        preparations.put(verb, step);
        return this;
    }

    /** Runs the step that comes before a write. */
    public void prepare(String verb, ApiCall call) {
        if (!call.isDryRun()) {
            prepare(verb);
        }
    }

    void prepare(String verb) {
        preparations.getOrDefault(verb, () -> {}).run();
    }

    /** Has the command line say what to do after a creation. {@code %s} stands for the name. */
    public ResourceKind<S, T> afterCreation(String hint) {
        writes.computeIfPresent(
                KindWrite.CREATE,
                (name, write) -> new KindWrite(
                        new Verb(name, write.verb().summary(), write.verb().done(), hint, false),
                        write.doc(),
                        write.command()));
        return this;
    }

    /** Replaces the sentence that describes the derived {@code update} in the API's document and in help. */
    public ResourceKind<S, T> updateSummary(String sentence) {
        KindWrite write = write(KindWrite.UPDATE);
        Verb verb = new Verb(KindWrite.UPDATE, sentence, write.verb().done(), "", false);
        writes.put(KindWrite.UPDATE, new KindWrite(verb, write.doc().withSummary(sentence), write.command()));
        return this;
    }

    /** Has the command line print a sentence after a write that sets one of these fields; see {@link Note}. */
    public ResourceKind<S, T> note(String verb, String text, String... fields) {
        notes.add(new Note(verb, List.of(fields), text));
        return this;
    }

    /** Adds {@code --no-LABEL}, which sets a label to {@code off}, and {@code --LABEL}, which removes it. */
    public ResourceKind<S, T> labelSwitch(String label, String sentence) {
        switches.add(new Option("--" + label, label, "", sentence, "switch", ValueFormat.PLAIN, "", false, ""));
        return this;
    }

    /** Answers the dry run of a deletion with its consequences, instead of with the rows that it changes. */
    public ResourceKind<S, T> deletionPlan(BiFunction<Resource<S, T>, ViewContext, PlanView> plan) {
        deletionPlan = Optional.of(plan);
        return this;
    }

    /** Adds sentences about other resources to the dry run of an update. They may be slow to find. */
    public ResourceKind<S, T> updateEffects(BiFunction<Resource<S, T>, CommandContext, List<String>> effects) {
        updateEffects = effects;
        return this;
    }

    /** Returns the command for one of its writes. The verb must be declared. */
    public Command command(String verb, WriteRequest request) {
        return write(verb).command().apply(request);
    }

    /** Returns a write for use within another of its writes, whose result is then checked only once, as a whole. */
    public Command part(String verb, WriteRequest request) {
        return Objects.requireNonNull(parts.get(verb), verb).apply(request);
    }

    /** Returns the kind that it declares. */
    public Kind kind() {
        return type.kind();
    }

    private String oneOfIt() {
        return (kind().word().matches("[aeio].*") ? "an " : "a ") + kind().word();
    }

    private Command edit(String verb, WriteRequest write, Edit<S, T> edit) {
        return new KindCommand(type.kind(), verb, context -> {
            Resource<S, T> resource = find(context.resources(), write.target());
            return edit.plan(resource, ResourceChange.of(resource.key(), context));
        });
    }

    private ResourceKind<S, T> add(
            Verb verb, EndpointDoc.Payload request, Function<WriteRequest, Command> command, QueryParameter... flags) {
        boolean deletes = verb.name().equals(KindWrite.DELETE);
        int status = verb.name().equals(KindWrite.CREATE) ? 201 : deletes ? 204 : 200;
        var response = deletes ? EndpointDoc.Payload.NONE : EndpointDoc.Payload.of(view);
        var doc = new EndpointDoc(type.kind().plural(), verb.summary(), request, status, response).with(flags);
        parts.put(verb.name(), command);
        writes.put(
                verb.name(),
                new KindWrite(verb, doc, write -> guarded(write, checked(deletes, write, command.apply(write)))));
        return this;
    }

    private Command guarded(WriteRequest write, Command command) {
        return guard.map(rule -> KindCommand.like(command, context -> rule.plan(command, write, context)))
                .orElse(command);
    }

    private Command checked(boolean deletes, WriteRequest write, Command command) {
        if (deletes) {
            return enforcer.unlessInUse(command, resources -> find(resources, write.target()));
        }
        return references.isEmpty() ? command : enforcer.requiringTargets(command);
    }

    /** Makes its writes honour the references of all kinds. This ends its configuration. */
    void enforce(KindReferences all) {
        enforcer = all;
    }

    boolean mayReferTo(Kind target) {
        return references.stream().anyMatch(reference -> reference.target() == target);
    }

    Stream<Resource<S, T>> referringTo(Key target, Resources resources) {
        return resources.stream(type)
                .filter(resource -> references(resource, resources).contains(target));
    }

    /** Returns what the resource with this id refers to; nothing if it does not exist. */
    List<Key> references(String id, Resources resources) {
        return resources
                .get(type, id)
                .map(found -> references(found, resources))
                .orElse(List.of());
    }

    private List<Key> references(Resource<S, T> resource, Resources resources) {
        List<Key> keys = new ArrayList<>();
        for (var reference : references) {
            for (String id : reference.ids().apply(resource, resources)) {
                if (!id.isEmpty()) {
                    keys.add(new Key(reference.target(), id));
                }
            }
        }
        return keys;
    }

    Resource<S, T> find(Resources resources, String idOrName) {
        Resource<S, T> found = resources.find(type, idOrName);
        if (!includes(found)) {
            throw new ProblemException(new Problem.NotFound(type.kind(), idOrName));
        }
        return found;
    }

    boolean includes(Resource<?, ?> resource) {
        return scope.test(type.spec().cast(resource.spec()));
    }

    String path() {
        return path;
    }

    String itemPath() {
        return path + "/" + itemPath;
    }

    /** Returns the name or id in a call's path. */
    String target(ApiCall call) {
        return call.variable(itemPath.substring(itemPath.lastIndexOf('{') + 1, itemPath.length() - 1));
    }

    AccessLevel writers() {
        return writers;
    }

    AccessLevel readers() {
        return readers;
    }

    KindWrite write(String verb) {
        return Objects.requireNonNull(writes.get(verb), verb);
    }

    Type<S, T> type() {
        return type;
    }

    Class<? extends Record> view() {
        return view;
    }

    void addViewTo(ResourceViews views) {
        views.add(type, viewBuilder);
    }

    boolean isOpenToResellers() {
        return openToResellers;
    }

    Optional<SettingsTable> table() {
        return table;
    }

    boolean isLive() {
        return live;
    }

    List<KindWrite> writes() {
        return List.copyOf(writes.values());
    }

    Optional<BiFunction<Resource<S, T>, ViewContext, PlanView>> deletionPlan() {
        return deletionPlan;
    }

    Optional<Class<? extends Record>> settings() {
        return settings.map(ResourceSettings::record);
    }

    /** Returns the settings and the labels of a resource. */
    ObjectNode settingsOf(Resource<S, T> resource, Resources resources) {
        return settings.orElseThrow().current(resource, resources);
    }

    ListHandler.ListedKind listed() {
        return new ListHandler.ListedKind(kind(), view, this::includes);
    }

    /** Returns an update whose plan has the sentences of {@link #updateEffects}. */
    Command withEffects(Command update, String target) {
        return KindCommand.like(update, context -> {
            CommandPlan plan = update.plan(context);
            List<String> more = plan.builder().isEmpty()
                    ? List.of()
                    : updateEffects.apply(find(context.resources(), target), context);
            return plan.withEffects(
                    Stream.concat(plan.effects().stream(), more.stream()).toList());
        });
    }

    boolean isNumerous() {
        return numerous;
    }

    /** Returns the record that a write takes, unless it takes none or the settings. */
    Optional<Class<? extends Record>> request(String verb) {
        return Optional.ofNullable(requests.get(verb));
    }

    /** Returns its description for the command line, without the options that its settings add. */
    KindDescription description() {
        return new KindDescription(
                summary,
                columns,
                List.copyOf(switches),
                writes().stream().map(KindWrite::verb).toList(),
                writes().stream()
                        .flatMap(write -> write.doc().parameters().stream()
                                .map(flag -> new Flag(write.verb().name(), flag.name(), flag.description())))
                        .toList(),
                List.copyOf(notes),
                numerous);
    }
}
