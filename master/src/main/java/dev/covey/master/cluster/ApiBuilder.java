package dev.covey.master.cluster;

import dev.covey.master.cluster.exposure.ConsoleAccess;
import dev.covey.master.cluster.monitoring.RequestStatistics;
import dev.covey.master.cluster.watch.WatchStreams;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.ConsoleAssetHandler;
import dev.covey.master.platform.api.DocumentationSite;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.ResourceViews;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.api.ViewIndex;
import dev.covey.master.platform.auth.RequestAuthenticator;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.trash.TrashEndpoints;
import dev.covey.model.Kind;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects a master's endpoints and listeners, and holds the components that they share. For one thread. */
public final class ApiBuilder {
    private static final Duration HISTORY_INTERVAL = Duration.ofMinutes(1);

    private final ApiDependencies dependencies;
    private final StoreReader reader;
    private final LiveState live;
    private final CommandRunner commands;
    private final CommandExecutor executor;
    private final ListHandler lists;
    private final KindEndpoints kinds;
    private final RequestAuthenticator authenticator;
    private final RequestStatistics requests;
    private final ActiveMasterForwarder forwarder;
    private final LinkedClusterWiring linkedClusters;
    private final ConsoleAccess access;
    private final List<ApiEndpoint> endpoints = new ArrayList<>();
    private final List<Function<ApiRequest, Optional<ApiResponse>>> publicPages = new ArrayList<>();
    private final List<ForeignApi> foreign = new ArrayList<>();
    private final TrashEndpoints trash = new TrashEndpoints();
    private final List<Function<ApiService.PublicListen, ApiService>> services = new ArrayList<>();
    private final List<Runnable> everyMinute = new ArrayList<>();
    private UnaryOperator<ApiEndpoint> guard = UnaryOperator.identity();

    ApiBuilder(ApiDependencies dependencies) {
        this.dependencies = dependencies;
        ApiDependencies.Machine machine = dependencies.machine();
        ApiDependencies.State state = dependencies.state();
        ProductSet products = dependencies.products();
        reader = new StoreReader(state.store(), state.cache(), machine.clock());
        linkedClusters = new LinkedClusterWiring(dependencies, reader);
        live = new LiveState(
                state.metrics(),
                state.quorum(),
                state.store().leadership(),
                new ResourceViews(),
                () -> X509Fingerprint.of(
                        dependencies.trust().authorities().get().current()),
                machine.time());
        commands = new CommandRunner(
                state.store(), machine.time(), machine.ids(), state.cache(), products.dataLossRules());
        executor = new CommandExecutor(reader, live, commands);
        authenticator =
                new RequestAuthenticator(machine.time(), dependencies.trust().root());
        lists = new ListHandler(
                executor,
                new WatchStreams(
                        state.store(),
                        reader,
                        live,
                        linkedClusters.cache(),
                        machine.clock(),
                        products.ask(Product::watchRule)));
        kinds = new KindEndpoints(executor, lists, commands, seals(), machine.clock());
        requests = new RequestStatistics(machine.clock());
        forwarder = dependencies.outside().forwarder().apply(reader);
        access = new ConsoleAccess(reader::local, dependencies.self(), machine.time(), products.firewallSources());
    }

    /** Serves a kind, followed by its hand-written endpoints. */
    public void add(ResourceKind<?, ?> kind, ApiEndpoint... more) {
        add(kinds.of(kind, more));
    }

    /** Keeps the views of a kind with very many resources, so that its lists need not build them. */
    public void index(Kind kind) {
        ViewIndex index = lists.index(kind);
        addService(_ -> index.follow(
                dependencies.state().store(), dependencies.machine().tasks())::run);
    }

    /** Adds endpoints. */
    public void add(List<ApiEndpoint> more) {
        endpoints.addAll(more);
    }

    /** Serves another program's API. */
    public void add(ForeignApi other) {
        foreign.add(other);
    }

    /** Adds an endpoint. */
    public void add(ApiEndpoint endpoint) {
        endpoints.add(endpoint);
    }

    /**
     * Lets a product answer some of the calls to an endpoint that was added before.
     *
     * @param doc turns the endpoint's documentation into one that covers both
     * @param first returns nothing for the calls that it leaves to the endpoint
     */
    public void extend(
            RequestMethod method,
            String path,
            UnaryOperator<EndpointDoc> doc,
            Function<ApiCall, Optional<ApiResponse>> first) {
        ApiEndpoint old = endpoints.stream()
                .filter(each -> each.route().method() == method
                        && each.route().template().equals(path))
                .findFirst()
                .orElseThrow();
        endpoints.set(
                endpoints.indexOf(old),
                new ApiEndpoint(
                        old.route(),
                        old.access(),
                        old.reach(),
                        doc.apply(old.doc()),
                        call -> first.apply(call).orElseGet(() -> old.handler().handle(call))));
    }

    /**
     * Opens an endpoint that was added before to the tokens that are limited to a project.
     *
     * @param belongs returns whether a call concerns nothing but the project with this name
     */
    public void admitProjectTokens(RequestMethod method, String path, BiPredicate<ApiCall, String> belongs) {
        extend(method, path, EndpointDoc::forProjectTokens, call -> {
            CommandActor actor = call.caller().actor();
            if (!actor.scope().project().isEmpty()
                    && !belongs.test(call, actor.scope().project())) {
                actor.requireNoProjectLimit();
            }
            return Optional.empty();
        });
    }

    /** Adds pages on the HTTPS port that everybody may fetch, even where the console is hidden. */
    public void addPublicPages(Function<ApiRequest, Optional<ApiResponse>> pages) {
        publicPages.add(pages);
    }

    /** Adds something to start once the HTTPS port is open. */
    public void addService(Function<ApiService.PublicListen, ApiService> service) {
        services.add(service);
    }

    /** Adds a task that runs once a minute. All of them share a timer, so that an idle master wakes up only once. */
    public void everyMinute(Runnable task) {
        everyMinute.add(task);
    }

    /** Returns all endpoints. */
    public List<ApiEndpoint> endpoints() {
        return endpoints.stream().map(guard).toList();
    }

    /** Returns the handler of all endpoints, the console and the documentation. */
    public ApiRouter router() {
        var console = new ConsoleAssetHandler("/console/");
        Function<ApiRequest, ApiResponse> noPages = _ -> {
            throw HttpErrors.noSuchPath();
        };
        Map<String, Function<ApiRequest, ApiResponse>> folders = foreign.stream()
                .collect(Collectors.toMap(ForeignApi::folder, other -> other.handler(own -> router(own, noPages))));
        return router(
                endpoints,
                request -> request.target().segments().stream()
                        .findFirst()
                        .map(folders::get)
                        .orElse(console)
                        .apply(request));
    }

    private ApiRouter router(List<ApiEndpoint> served, Function<ApiRequest, ApiResponse> pages) {
        var delegates = new ApiRouter.Delegates(
                live.leadership(),
                forwarder,
                linkedClusters.forwarder(),
                pages,
                new DocumentationSite(dependencies.machine().documentation()));
        return new ApiRouter(served.stream().map(guard).toList(), authenticator, reader, delegates, ids());
    }

    /** Answers a request if it is for a public page. */
    public Optional<ApiResponse> publicPage(ApiRequest request) {
        return publicPages.stream()
                .flatMap(pages -> pages.apply(request).stream())
                .findFirst();
    }

    /** Starts all services and timers. The caller must close them. */
    public List<ApiService> startServices(ApiService.PublicListen listen) {
        List<ApiService> started = new ArrayList<>();
        services.forEach(service -> started.add(service.apply(listen)));
        started.add(
                dependencies.machine().tasks().every(HISTORY_INTERVAL, () -> everyMinute.forEach(Runnable::run))
                        ::cancel);
        return List.copyOf(started);
    }

    public ApiDependencies dependencies() {
        return dependencies;
    }

    public CommandExecutor executor() {
        return executor;
    }

    public KindEndpoints kinds() {
        return kinds;
    }

    public ResourceViews views() {
        return live.views();
    }

    public StoreReader reader() {
        return reader;
    }

    public ActiveMasterForwarder forwarder() {
        return forwarder;
    }

    public RequestStatistics requests() {
        return requests;
    }

    public ConsoleAccess access() {
        return access;
    }

    public StoreSealer seals() {
        return dependencies.trust().seals();
    }

    public IdGenerator ids() {
        return dependencies.machine().ids();
    }

    public NodeRequestBroker broker() {
        return dependencies.outside().broker();
    }

    CommandRunner commands() {
        return commands;
    }

    public ListHandler lists() {
        return lists;
    }

    RequestAuthenticator authenticator() {
        return authenticator;
    }

    LinkedClusterWiring linkedClusters() {
        return linkedClusters;
    }

    /** Passes every endpoint through a guard, including those that are added later. */
    void guardAll(UnaryOperator<ApiEndpoint> rule) {
        guard = rule;
    }

    /** Returns the trash, to which a product adds its restorers. */
    public TrashEndpoints trash() {
        return trash;
    }
}
