package dev.covey.master.api.forward;

import dev.covey.master.api.auth.OnBehalf;
import dev.covey.master.api.door.Abroad;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.http.Sse;
import dev.covey.master.command.Seals;
import dev.covey.master.fleet.Answer;
import dev.covey.master.fleet.Contact;
import dev.covey.master.fleet.Question;
import dev.covey.master.fleet.RemoteClient;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Forwards requests to linked clusters with the link's token, limited to the caller's local role.
 * Thread-safe.
 */
public final class RemoteForwarder implements Abroad {

    private static final int SEGMENTS_BEFORE = 5;

    private static final List<String> PASSED_ON =
            List.of(
                    "Accept",
                    "Content-Type",
                    "If-Match",
                    "Last-Event-ID",
                    "Covey-Least-Revision",
                    "Covey-Allow-Stale");

    private static final List<String> HANDED_BACK =
            List.of("ETag", "Retry-After", "Request-Id", "Covey-Revision", "Covey-Stale-Seconds");

    /** Media types that a browser will not treat as a page of this console. */
    private static final Set<String> SHOWN =
            Set.of(
                    "",
                    "application/json",
                    "application/problem+json",
                    "image/svg+xml",
                    "text/plain");

    private final RemoteClient client;
    private final Seals seals;
    private final Relay relay;

    /** Creates a forwarder; event streams go through the relay. */
    public RemoteForwarder(RemoteClient client, Seals seals, Relay relay) {
        this.client = client;
        this.seals = seals;
        this.relay = relay;
    }

    @Override
    public Response pass(Call call, Resource<ClusterSpec, ClusterStatus> cluster) {
        Answer answer = client.ask(Contact.of(cluster, seals), question(call));
        if (answer.status() == 401 || answer.status() / 100 == 3) {
            answer.close();
            throw strange(cluster, answer.status());
        }
        Response response =
                switch (answer.content()) {
                    case Answer.Content.Events(InputStream events) ->
                            Response.stream(Sse.TYPE, out -> relay.copy(events, out));
                    case Answer.Content.Whole(byte[] bytes) ->
                            Response.of(answer.status(), type(answer, cluster), bytes);
                };
        for (String name : HANDED_BACK) {
            var value = answer.header().apply(name);
            response = value.isPresent() ? response.with(name, value.get()) : response;
        }
        return located(response, answer, call);
    }

    private static Question question(Call call) {
        Map<String, String> headers = new HashMap<>();
        for (String name : PASSED_ON) {
            call.request().header(name).ifPresent(value -> headers.put(name, value));
        }
        headers.put(OnBehalf.ROLE, call.caller().isAdmin() ? "admin" : "viewer");
        headers.put(OnBehalf.WHO, OnBehalf.header(call.caller().actor().name()));
        String query = call.request().target().rawQuery();
        return new Question(
                call.request().method().name(),
                Endpoint.SELF + "/" + below(call) + (query.isEmpty() ? "" : "?" + query),
                headers,
                call.request().body(),
                call.requestId());
    }

    /** Returns the raw path after the cluster prefix. */
    private static String below(Call call) {
        return call.request().target().path().split("/", SEGMENTS_BEFORE + 1)[SEGMENTS_BEFORE];
    }

    private static String type(Answer answer, Resource<?, ?> cluster) {
        String type =
                answer.header()
                        .apply("Content-Type")
                        .orElse("")
                        .split(";", 2)[0]
                        .strip()
                        .toLowerCase(Locale.ROOT);
        if (!SHOWN.contains(type)) {
            throw strange(cluster, answer.status());
        }
        return type;
    }

    private static Response located(Response response, Answer answer, Call call) {
        String before =
                String.join(
                        "/",
                        List.of(call.request().target().path().split("/", SEGMENTS_BEFORE + 1))
                                .subList(0, SEGMENTS_BEFORE));
        return answer.header()
                .apply("Location")
                .filter(path -> path.startsWith(Endpoint.SELF + "/"))
                .map(path -> path.substring(Endpoint.SELF.length()))
                .filter(path -> path.matches("[A-Za-z0-9/_.:%-]{1,300}"))
                .map(path -> response.with("Location", before + path))
                .orElse(response);
    }

    /** Wraps an unexpected response. Passing on a 401 would log the user out of this console. */
    private static ProblemException strange(Resource<?, ?> cluster, int status) {
        String why =
                status == 401
                        ? "it no longer accepts the token. Create a new token there, then delete"
                                + " the cluster here and link it again."
                        : "it returned HTTP status " + status + " with unexpected content.";
        return new ProblemException(
                new Problem.Failed(
                        "link_refused",
                        "Expected a response from cluster '%s', but %s"
                                .formatted(cluster.name(), why)));
    }
}
