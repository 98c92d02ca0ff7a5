package dev.covey.master.platform.trash;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The REST endpoints of the trash. Products add to it while the API is built; afterwards it is thread-safe. */
public final class TrashEndpoints {
    private static final String TAG = CoreKinds.TRASH.plural();
    private static final String ALL = ApiEndpoint.SELF + "/trash";

    private final List<TrashRestorer> restorers = new CopyOnWriteArrayList<>();
    private final List<DataDescriber> describers = new CopyOnWriteArrayList<>();

    /** Says where the data of entries is, and how large. */
    @FunctionalInterface
    public interface DataDescriber {
        /** Returns the data of an entry that it knows of. */
        Stream<TrashView.TrashedDataView> describe(Resource<TrashSpec, NoStatus> entry, Resources resources);
    }

    /**
     * The request to restore something.
     *
     * @param name The name that it gets. Default: the one that it had.
     */
    record RestoreFromTrashRequest(Optional<String> name) {}

    /**
     * What is back from the trash.
     *
     * @param kind The kind of the resource. It is an operation if a worker has yet to roll a volume back.
     * @param notes Sentences about what is not as it was.
     */
    record RestoredFromTrashView(String kind, String id, String name, List<String> notes) {}

    /**
     * The request to empty the trash.
     *
     * @param name An entry's id, or the name of entries. Default: all entries.
     * @param forever Must be true. It confirms that nothing can bring them back.
     */
    record EmptyTrashRequest(Optional<String> name, Optional<Boolean> forever) {}

    /**
     * What a request empties.
     *
     * @param bytes The disk space of the entries' data.
     * @param unrequested How many of the entries a failover or a restore of the cluster has left behind.
     */
    record EmptiedTrashView(long entries, long bytes, long unrequested) {}

    /** Adds the restorers of a product. */
    public void add(TrashRestorer... more) {
        restorers.addAll(List.of(more));
    }

    /** Adds what knows the data on workers. */
    public void describeWith(DataDescriber describer) {
        describers.add(describer);
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints(CommandExecutor executor, KindEndpoints kinds) {
        var kind = ResourceKind.of(
                        CoreKinds.TRASH,
                        TrashView.class,
                        (entry, _, context) ->
                                view(context.resources().require(CoreKinds.TRASH, entry.id()), context.resources()))
                .at(ALL, "{entry}")
                .openToResellers();
        return kinds.of(
                kind,
                ApiEndpoint.reads(
                                ALL + "/{entry}/matches",
                                AccessLevel.VIEWER,
                                EndpointDoc.lists(
                                        TAG,
                                        "Lists the entries that an id or a name selects, oldest first.",
                                        TrashView.class),
                                call -> matches(executor.reading(call).resources(), call))
                        .forResellers(),
                ApiEndpoint.writes(
                                RequestMethod.POST,
                                ALL + "/{entry}:restore",
                                AccessLevel.WRITER,
                                EndpointDoc.takes(
                                        TAG,
                                        "Restores an entry, or the newest one with a name. It needs the role that can create its content.",
                                        RestoreFromTrashRequest.class,
                                        RestoredFromTrashView.class),
                                call -> restore(executor, call))
                        .forResellers(),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL + ":empty",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Erases entries for good. A plan returns the same answer, and changes nothing.",
                                        EmptyTrashRequest.class,
                                        EmptiedTrashView.class)
                                .withOwnPlan(),
                        call -> empty(executor, call)));
    }

    private TrashView view(Resource<TrashSpec, NoStatus> entry, Resources resources) {
        return TrashView.of(
                entry,
                describers.stream()
                        .flatMap(describer -> describer.describe(entry, resources))
                        .toList(),
                resources);
    }

    private ApiResponse matches(Resources resources, ApiCall call) {
        List<TrashView> found = new TrashSelector(call.variable("entry"))
                .find(resources, call.caller().actor()).stream()
                        .map(entry -> view(entry, resources))
                        .toList();
        return ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, found), resources.view().revision()));
    }

    private ApiResponse restore(CommandExecutor executor, ApiCall call) {
        Optional<String> name = call.body(RestoreFromTrashRequest.class).name();
        AtomicReference<List<String>> notes = new AtomicReference<>(List.of());
        CommandResult result = executor.execute(call, new KindCommand(CoreKinds.TRASH, "restore", context -> {
            CommandPlan plan = planRestore(context, new TrashSelector(call.variable("entry")), name);
            notes.set(plan.effects());
            return plan;
        }));
        Key key = result.subject().orElseThrow();
        var restored = executor.reader().local().get(key);
        var view = new RestoredFromTrashView(
                restored.map(Resource::noun).orElse(key.kind().word()),
                key.id(),
                restored.map(Resource::name).orElse(""),
                Objects.requireNonNull(notes.get()));
        return CommandExecutor.withWriteHeaders(ApiResponse.json(view), call, result);
    }

    CommandPlan planRestore(CommandContext context, TrashSelector selector, Optional<String> name) {
        var entry = selector.find(context.resources(), context.actor()).getLast();
        TrashRestorer restorer = restorers.stream()
                .filter(each -> each.handles(entry.spec()))
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "not_restorable",
                        "This master cannot restore a %s. Upgrade it."
                                .formatted(entry.spec().sort())));
        restorer.requireRole(context.actor());
        KindCatalog.parseKey(entry.spec().subject())
                .ifPresent(key -> context.actor()
                        .require(TokenScope.Verb.CREATE, key.kind().plural()));
        var restore = new TrashRestore(context, entry, name);
        return restore.plan(restorer.restore(restore));
    }

    private ApiResponse empty(CommandExecutor executor, ApiCall call) {
        var request = call.body(EmptyTrashRequest.class);
        CommandActor actor = call.caller().actor();
        actor.require(TokenScope.Verb.DELETE, TAG);
        EmptyTrash command = executor.dryRun(
                call, actor, context -> new EmptyTrash(request.name().map(TrashSelector::new), context.now()));
        EmptiedTrashView emptied = executor.dryRun(
                call,
                actor,
                context -> command.entries(context)
                        .map(entry -> new EmptiedTrashView(
                                1,
                                view(entry, context.resources()).bytes(),
                                entry.spec().cause().isRequested() ? 0 : 1))
                        .reduce(
                                new EmptiedTrashView(0, 0, 0),
                                (a, b) -> new EmptiedTrashView(
                                        a.entries() + b.entries(),
                                        a.bytes() + b.bytes(),
                                        a.unrequested() + b.unrequested())));
        if (call.isDryRun()) {
            return ApiResponse.json(emptied);
        }
        FieldChecks.require(
                request.forever().orElse(false),
                "forever",
                "must be true, because nothing can bring back what is emptied.");
        return CommandExecutor.withWriteHeaders(ApiResponse.json(emptied), call, executor.execute(call, command));
    }
}
