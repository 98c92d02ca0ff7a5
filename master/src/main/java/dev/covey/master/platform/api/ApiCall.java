package dev.covey.master.platform.api;

import dev.covey.master.platform.auth.ApiCaller;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * An authorized API request, as passed to an endpoint's handler.
 *
 * @param variables decoded path variables
 * @param authenticatedCaller the caller; empty if admitted without a token or session
 * @param requestId chosen by the caller, or generated
 * @param forNodes whether the endpoint has {@link EndpointDoc.Trait#FOR_NODES}
 */
public record ApiCall(
        ApiRequest request,
        Map<String, String> variables,
        Optional<ApiCaller> authenticatedCaller,
        String requestId,
        boolean forNodes) {

    /** The header that makes a write idempotent. */
    public static final String REQUEST_ID = "Request-Id";

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._:-]{1,128}");

    /** Creates a call that no endpoint has received yet. */
    public ApiCall(
            ApiRequest request,
            Map<String, String> variables,
            Optional<ApiCaller> authenticatedCaller,
            String requestId) {
        this(request, variables, authenticatedCaller, requestId, false);
    }

    /** Returns a call that a master makes on its own behalf. The body is JSON or empty. */
    public static ApiCall internal(
            CommandActor actor, RequestMethod method, String path, byte[] body, IdGenerator ids) {
        ApiRequest request = new ApiRequest(
                method,
                RequestTarget.parse(path, ""),
                name -> Optional.of("application/json").filter(_ -> body.length > 0 && name.equals("Content-Type")),
                () -> new ByteArrayInputStream(body),
                new RequestPeer(InetAddress.getLoopbackAddress(), List.of()));
        return new ApiCall(request, Map.of(), Optional.of(new ApiCaller(actor, Optional.empty(), false)), ids.id());
    }

    /** The id that the caller chose, or a new one. */
    static String requestId(ApiRequest request, IdGenerator ids) {
        String id = chosenId(request).orElseGet(ids::id);
        if (!ID.matcher(id).matches()) {
            throw HttpErrors.malformed("malformed_header", "Header Request-Id must be 1-128 letters, digits or ._:-.");
        }
        return id;
    }

    /** The header Idempotency-Key, which payment libraries send, may be quoted and may have any text. */
    private static Optional<String> chosenId(ApiRequest request) {
        return request.header(REQUEST_ID)
                .or(() -> request.header("Idempotency-Key")
                        .map(key -> key.strip().replaceAll("^\"|\"$", ""))
                        .filter(key -> !key.isEmpty())
                        .map(key -> ID.matcher(key).matches() ? key : Sha256Digests.hex(key)));
    }

    /** Whether its id makes a repetition safe. The database does not record what instances run. */
    boolean isRepeatable() {
        return chosenId(request).isPresent()
                && !request.target().path().matches(".*/instances/[^/]+(:restart|/console|/commands.*)");
    }

    /**
     * Returns whether the caller only wants a plan. {@link CommandExecutor} ends such a call at its first command, so a
     * handler need only skip the side effects that come before that.
     */
    public boolean isDryRun() {
        return QueryParameter.PLAN.isSet(this);
    }

    /** Returns whether the caller confirms that the write may destroy data. */
    public boolean confirmsDataLoss() {
        return QueryParameter.DESTROY_DATA.isSet(this);
    }

    /** Ends a dry run before a side effect that is no command, and describes it in a sentence. */
    public void endDryRun(String effect) {
        if (isDryRun()) {
            throw new DryRunEnd(PlanView.of(effect));
        }
    }

    /** Returns the authenticated caller. */
    public ApiCaller caller() {
        return authenticatedCaller.orElseThrow();
    }

    /** The value of a variable of the path. */
    public String variable(String name) {
        String value = variables.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no variable " + name);
        }
        return value;
    }

    /** Returns the request id with method, path and body, for deduplication. */
    public IdempotencyKey idempotencyKey() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(Json.utf8(request.method() + " " + request.target().path() + "\n"));
        all.writeBytes(request.body());
        return new IdempotencyKey(requestId, all.toByteArray(), true);
    }

    /** The revision that the caller has read, from {@code If-Match}; {@code *} is any. */
    public OptionalLong ifMatch() {
        Optional<String> header = request.header("If-Match").map(String::strip);
        if (header.isEmpty() || header.get().equals("*")) {
            return OptionalLong.empty();
        }
        String plain = header.get().replaceAll("^\"|\"$", "");
        if (!plain.matches("[0-9]{1,18}")) {
            throw HttpErrors.malformed("malformed_header", "Header If-Match must be a revision in quotes.");
        }
        return OptionalLong.of(Long.parseLong(plain));
    }

    /**
     * Reads the JSON body into a request record, or refuses it naming the field at fault. An endpoint for nodes ignores
     * unknown fields: an upgrade reaches the active master last, so the node may run the next release.
     */
    public <R extends Record> R body(Class<R> type) {
        return forNodes
                ? RequestBinder.readIgnoringUnknown(request.json(), type)
                : RequestBinder.read(request.json(), type);
    }
}
