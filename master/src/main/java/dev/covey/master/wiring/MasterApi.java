package dev.covey.master.wiring;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.ApiDependencies;
import dev.covey.master.cluster.ApiService;
import dev.covey.master.cluster.exposure.ConsoleAccess;
import dev.covey.master.cluster.exposure.ConsoleGate;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.ListenerPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves everything on a master's HTTPS port: REST API, streams and console. Thread-safe. */
public final class MasterApi implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MasterApi.class);

    private final Function<ApiRequest, ApiResponse> handler;
    private final EmbeddedHttpServer server;
    private final Optional<EmbeddedHttpServer> local;
    private final List<ApiService> services;

    /** Starts a server whose public ports have the same certificates as its HTTPS port. */
    public MasterApi(ApiDependencies dependencies, EmbeddedHttpServer.Listen listen, Optional<Path> socket) {
        this(dependencies, listen, _ -> listen, socket);
    }

    /**
     * Starts the server; fails if the address is in use.
     *
     * @param publicListen how the products' own ports listen, apart from their numbers, which are settings
     * @param socket a Unix socket that serves the same API, with the same tokens, to this machine
     */
    public MasterApi(
            ApiDependencies dependencies,
            EmbeddedHttpServer.Listen listen,
            ApiService.PublicListen publicListen,
            Optional<Path> socket) {
        ApiBuilder api = dependencies.products().api(dependencies);
        ApiDependencies.Machine machine = dependencies.machine();
        ConsoleAccess access = api.access();
        ApiRouter router = api.router();
        handler = api.requests()
                .around(new ConsoleGate(
                        access,
                        api::publicPage,
                        api.reader()::local,
                        Optional.ofNullable(dependencies.trust().root()),
                        router));
        var policy = new ListenerPolicy(access::trustedProxies, access::admits, true);
        server =
                EmbeddedHttpServer.start(listen.with(listen.port(), policy), handler, machine.clock(), machine.tasks());
        // The permissions of the socket's directory decide who sees the console there.
        var ungated = api.requests().around(request -> api.publicPage(request).orElseGet(() -> router.apply(request)));
        local = socket.flatMap(path -> listenLocally(path, ungated, machine));
        services = api.startServices(publicListen);
    }

    private static Optional<EmbeddedHttpServer> listenLocally(
            Path socket, Function<ApiRequest, ApiResponse> handler, ApiDependencies.Machine machine) {
        try {
            return Optional.of(EmbeddedHttpServer.start(socket, handler, machine.tasks()));
        } catch (IOException e) {
            LOG.info("Local commands use HTTPS, which is slower: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns all endpoints, as listed in the OpenAPI document. */
    public static List<ApiEndpoint> endpoints(ApiDependencies dependencies) {
        return dependencies.products().api(dependencies).endpoints();
    }

    /** Returns the declared kinds, from which the command line is derived. */
    public static List<ResourceKind<?, ?>> kinds(ApiDependencies dependencies) {
        return dependencies.products().api(dependencies).kinds().declared();
    }

    /** Answers a request that another server has received. Blocks. */
    public ApiResponse answer(ApiRequest request) {
        return handler.apply(request);
    }

    /** The port that it listens on. */
    public int port() {
        return server.port();
    }

    /** Says what an operator must fix on this master. */
    public List<String> warnings() {
        return services.stream().flatMap(service -> service.warnings().stream()).toList();
    }

    /** Closes the connections of removed nodes; see {@link EmbeddedHttpServer#disconnectNodes}. */
    public void disconnectNodes(Predicate<String> gone) {
        server.disconnectNodes(gone);
    }

    @Override
    public void close() {
        services.forEach(ApiService::close);
        local.ifPresent(EmbeddedHttpServer::close);
        server.close();
    }
}
