package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.HttpConnection.Request;
import dev.covey.cli.client.HttpConnection.Response;
import dev.covey.cli.json.JsonSource;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command line's client for the REST API of one master. Every write carries a request id, so the write is applied
 * only once even if the client resends it after a broken connection. If a write gets no answer, the client reports its
 * outcome as unknown, never as failed. For one thread at a time.
 */
public final class ApiClient {

    /** The path of all clusters that a master shows. */
    public static final String CLUSTERS = "/v1/clusters";

    private static final String SELF = CLUSTERS + "/self";
    private static final int LARGEST = 64 << 20;
    private static final int LARGEST_PAGE = 5000;
    private static final int MAX_ITEMS = 1_000_000;

    private ApiTarget target;
    private final MasterLocator locator;
    private final String cluster;
    private final Optional<Consumer<List<String>>> confirmDataLoss;
    private final RequestHistory history;

    /** The TLS connection of the last request; the JDK closes it when this client is collected. */
    private @Nullable HttpConnection idle;

    /** Creates a client without connecting. */
    public ApiClient(ApiTarget target) {
        this(target, MasterLocator.NONE, new RequestHistory());
    }

    /** Creates a client that follows the masters with this locator and adds to a history, without connecting. */
    public ApiClient(ApiTarget target, MasterLocator locator, RequestHistory history) {
        this(target, locator, history, SELF, Optional.empty());
    }

    private ApiClient(
            ApiTarget target,
            MasterLocator locator,
            RequestHistory history,
            String cluster,
            Optional<Consumer<List<String>>> confirmDataLoss) {
        this.history = history;
        this.confirmDataLoss = confirmDataLoss;
        this.locator = locator;
        this.target = target;
        this.cluster = cluster;
    }

    /** Returns a client that addresses a linked cluster through the same master, or this client for null. */
    public ApiClient forCluster(@Nullable String nameOrId) {
        return nameOrId == null ? this : withPath(cluster(nameOrId));
    }

    /** Returns whether requests go to a linked cluster, as with {@code --cluster}. */
    public boolean isForLinkedCluster() {
        return !cluster.equals(SELF);
    }

    /** Returns what the master has recorded about the linked cluster's deletion; empty if it was not deleted. */
    public Optional<Api.Deletion> linkedClusterDeletion() {
        return Api.ClusterList.of(list(CLUSTERS)).items().stream()
                .filter(each -> each.hasDeletion() && cluster.equals(linkedPath(each.id())))
                .map(Api.Cluster::deletion)
                .findFirst();
    }

    private static String linkedPath(String id) {
        return CLUSTERS + "/linked/" + encodeSegment(id);
    }

    /** Returns the OpenAPI document of the master that this client connects to. */
    public JsonNode openApi() {
        return (isForLinkedCluster() ? withPath(SELF) : this)
                .get("/v1/openapi.json")
                .json();
    }

    private ApiClient withPath(String path) {
        return new ApiClient(target, locator, history, path, confirmDataLoss);
    }

    /**
     * Returns a client that asks when the API refuses a write because it destroys data, and then repeats the write with
     * a confirmation.
     *
     * @param ask gets the API's sentences about the losses, and throws to refuse
     */
    public ApiClient confirmingWith(Consumer<List<String>> ask) {
        return new ApiClient(target, locator, history, cluster, Optional.of(ask));
    }

    /** Returns the API path of the cluster with this name or id; fails if the master does not list it. */
    public String cluster(String nameOrId) {
        for (Api.Cluster each : Api.ClusterList.of(list(CLUSTERS)).items()) {
            String id = each.id();
            if (id.equals(nameOrId) || each.name().equals(DisplayNames.normalized(nameOrId))) {
                // With --cluster, the alias would lead to that cluster instead of the named one.
                // Only the id decides; the name stays out of the path because it may be "self".
                return each.self() && cluster.equals(SELF) ? SELF : linkedPath(id);
            }
        }
        throw new CliException(
                ExitCode.NOT_FOUND,
                "There is no cluster '%s' here. See 'covey cluster list'.".formatted(CellFormatter.quoted(nameOrId)));
    }

    /** Rewrites a path for the selected cluster. Rejects paths that are not proxied, such as tokens. */
    private String at(String path) {
        boolean below = path.matches(SELF + "([/?:].*)?");
        if (cluster.equals(SELF) || (path.startsWith(CLUSTERS) && !below)) {
            return path;
        }
        if (!below) {
            throw new CliException(
                    ExitCode.USAGE,
                    "This command does not take --cluster: each cluster keeps its own administrators,"
                            + " tokens and audit log. Use --server to connect to it directly.");
        }
        return cluster + path.substring(SELF.length());
    }

    /** Sends a GET request. */
    public ApiReply get(String path) {
        return call("GET", path, null);
    }

    /**
     * Reads a paginated list and merges the pages.
     *
     * @param most the number of items to stop at; {@code continue} is set if more remain
     */
    public ObjectNode list(String path, int most) {
        String query = path + (path.contains("?") ? "&" : "?") + "limit=" + Math.min(most, LARGEST_PAGE);
        // Lists that are always short have no pages, and refuse a limit.
        ObjectNode merged = Json.readObject(get(most < MAX_ITEMS ? query : path).body());
        Api.ResourceList all = Api.ResourceList.of(merged);
        Api.ResourceList page = all;
        while (page.hasContinue() && all.itemsJson().size() < most) {
            page = Api.ResourceList.of(get(query + "&continue=" + encodeSegment(page.continueValue())));
            if (page.incomplete()) {
                merged.put(Api.ResourceList.INCOMPLETE, true);
            }
            if (page.itemsJson().isEmpty()) {
                break;
            }
            page.itemsJson().forEach(merged.withArray(Api.ResourceList.ITEMS)::add);
            merged.set(Api.ResourceList.CONTINUE, page.continueValueJson());
        }
        if (!all.hasContinue()) {
            merged.remove(Api.ResourceList.CONTINUE);
        }
        return merged;
    }

    /** Reads a whole list, within a bound that no cluster reaches. */
    public ObjectNode list(String path) {
        return list(path, MAX_ITEMS);
    }

    /**
     * Reads a whole list a page at a time, for one that may not fit into memory.
     *
     * @return false if it leaves out a resource whose row is unreadable
     */
    public boolean forEach(String path, Consumer<JsonNode> action) {
        String query = path + (path.contains("?") ? "&" : "?") + "limit=" + LARGEST_PAGE;
        boolean complete = true;
        String next = "";
        do {
            Api.ResourceList page =
                    Api.ResourceList.of(get(query + (next.isEmpty() ? "" : "&continue=" + encodeSegment(next))));
            page.itemsJson().forEach(action);
            complete &= !page.incomplete();
            next = page.continueValue();
        } while (!next.isEmpty());
        return complete;
    }

    /** Sends a POST request with a JSON body. */
    public ApiReply post(String path, Object body) {
        return call("POST", path, body);
    }

    /** Sends a PUT request with a JSON body. */
    public ApiReply put(String path, Object body) {
        return call("PUT", path, body);
    }

    /** Sends a PUT request with a binary body. */
    public ApiReply upload(String path, byte[] content) {
        return call("PUT", path, content);
    }

    /** Sends a PATCH request with a JSON body. */
    public ApiReply patch(String path, Object body) {
        return call("PATCH", path, body);
    }

    /** Sends a PATCH request that is refused with 412 unless the resource still has this revision. */
    public ApiReply patch(String path, Object body, long revision) {
        Request request = request("PATCH", path, body, "application/json");
        Map<String, String> headers = new LinkedHashMap<>(request.headers());
        headers.put("If-Match", "\"" + revision + "\"");
        return call(new Request(request.method(), request.path(), headers, request.body()));
    }

    /** Sends a DELETE request. */
    public ApiReply delete(String path) {
        return call("DELETE", path, null);
    }

    /** Percent-encodes one path segment. */
    public static String encodeSegment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private ApiReply call(String method, String path, @Nullable Object body) {
        return call(request(method, path, body, "application/json"));
    }

    private ApiReply call(Request request) {
        try {
            return send(request);
        } catch (CliException e) {
            if (confirmDataLoss.isEmpty() || !e.code().equals(Problem.DestroysData.CODE)) {
                throw e;
            }
            confirmDataLoss.get().accept(new ProblemDetails(e.problem().orElseThrow()).destroys());
            String path = request.path() + (request.path().contains("?") ? "&" : "?")
                    + Problem.DestroysData.CONFIRMATION + "=true";
            return send(new Request(request.method(), path, request.headers(), request.body()));
        }
    }

    private ApiReply send(Request request) {
        int sent = 0;
        for (int attempt = 1; ; attempt++) {
            try {
                HttpConnection connection = connection();
                sent++;
                ApiReply reply = exchange(connection, request);
                history.add(request.method(), request.path(), reply);
                return reply;
            } catch (CliException refusal) {
                throw sent > 1 && !request.method().equals("GET") ? afterLostAnswer(refusal) : refusal;
            } catch (IOException e) {
                if (attempt > 1 || sent == 0 || e instanceof SocketTimeoutException) {
                    throw unreachable(sent > 0 && !request.method().equals("GET"), e);
                }
            }
        }
    }

    /** The first attempt may have been applied, and may even be the cause of the refusal, unless it is invalid. */
    private CliException afterLostAnswer(CliException refusal) {
        return refusal.exit() == ExitCode.USAGE
                ? refusal
                : unreachable(true, new IOException("a second attempt was refused (%s)".formatted(refusal.code())));
    }

    private HttpConnection connection() throws IOException {
        HttpConnection kept = idle;
        idle = null;
        if (kept != null) {
            if (!kept.isStale()) {
                return kept;
            }
            kept.close();
        }
        return connect();
    }

    private HttpConnection connect() throws IOException {
        try {
            return new HttpConnection(target);
        } catch (IOException e) {
            target = locator.locate(target, e).orElseThrow(() -> e);
            return new HttpConnection(target);
        }
    }

    private ApiReply exchange(HttpConnection connection, Request request) throws IOException {
        try {
            Response response = connection.send(request);
            byte[] content = response.body().readNBytes(LARGEST);
            if (connection.usesTls() && content.length < LARGEST) {
                idle = connection;
            }
            if (response.status() >= 400) {
                throw refusal(response.status(), content);
            }
            return new ApiReply(response.status(), content, response.staleSeconds());
        } finally {
            if (idle == null) {
                connection.close();
            }
        }
    }

    /** Returns a copy of this client for use by another thread. */
    public ApiClient copy() {
        return withPath(cluster);
    }

    /** Opens a stream of events; the caller closes it. */
    public InputStream events(String path) {
        return events("GET", path, null);
    }

    /** Sends a POST request that returns an event stream; the caller closes it. */
    public InputStream events(String path, Object body) {
        return events("POST", path, body);
    }

    private InputStream events(String method, String path, @Nullable Object body) {
        Request request = request(method, path, body, "text/event-stream");
        boolean mayBeDone = false;
        try {
            HttpConnection connection = connect();
            mayBeDone = body != null;
            try {
                return successful(connection.send(request)).body();
            } catch (IOException | CliException e) {
                connection.close();
                throw e;
            }
        } catch (IOException e) {
            throw unreachable(mayBeDone, e);
        }
    }

    private Request request(String method, String path, @Nullable Object body, String accept) {
        target = target.refreshed();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Host", target.host() + ":" + target.port());
        headers.put("Accept", accept);
        if (!target.token().isEmpty()) {
            headers.put("Authorization", "Bearer " + target.token());
        }
        if (!method.equals("GET")) {
            headers.put("Request-Id", UUID.randomUUID().toString());
        }
        byte[] content = new byte[0];
        if (body instanceof byte[] bytes) {
            headers.put("Content-Type", "application/octet-stream");
            content = bytes;
        } else if (body != null) {
            headers.put("Content-Type", "application/json");
            content = Json.bytes(body instanceof JsonSource view ? view.json() : body);
        }
        // Parsing keeps spaces and line breaks out of the request line.
        return new Request(method, URI.create(at(path)).toASCIIString(), headers, content);
    }

    private Response successful(Response response) throws IOException {
        if (response.status() >= 400) {
            throw refusal(response.status(), response.body().readNBytes(LARGEST));
        }
        return response;
    }

    private CliException refusal(int status, byte[] content) {
        ExitCode exit = ExitCode.ofStatus(status);
        if (status == 404 && content.length == 0) {
            return new CliException(
                    ExitCode.ofStatus(403),
                    "The server shows no API to this address. If it is a master, add the address with"
                            + " 'covey cluster update --console-networks' there.");
        }
        try {
            JsonNode problem = Json.readTree(content);
            Api.Problem known = Api.Problem.of(problem);
            String text = known.detail().isEmpty() ? known.title() : known.detail();
            String page = new ProblemDetails(problem).documentation();
            String help = page.startsWith("/docs/") ? " Read more: " + target.server() + page : "";
            return new CliException(exit, history.qualify(text) + help, Optional.of(problem));
        } catch (ProblemException e) {
            return new CliException(exit, "The server answered with HTTP status " + status + ".");
        }
    }

    private CliException unreachable(boolean mayBeDone, IOException e) {
        if (mayBeDone) {
            return new CliException(
                    ExitCode.UNKNOWN,
                    "The connection to %s closed before it answered: %s. The change may have been applied: check the resource or 'covey operations' before you retry."
                            .formatted(target.server(), e.getMessage()));
        }
        return new CliException(
                ExitCode.UNAVAILABLE,
                "Cannot reach %s: %s. Check the address and that the master is running."
                        .formatted(target.server(), e.getMessage()));
    }
}
