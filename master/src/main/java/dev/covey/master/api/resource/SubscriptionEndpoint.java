package dev.covey.master.api.resource;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Request;
import dev.covey.master.api.http.Response;
import dev.covey.master.subscription.Answer;
import dev.covey.master.subscription.SubscriptionRequest;
import dev.covey.master.subscription.Subscriptions;
import java.util.List;
import java.util.function.Function;

/** Serves {@code GET /sub/{token}} to VPN client apps. The token is the only credential. */
public final class SubscriptionEndpoint {

    private final Subscriptions subscriptions;

    /** Creates the endpoints. */
    public SubscriptionEndpoint(Subscriptions subscriptions) {
        this.subscriptions = subscriptions;
    }

    /** Returns the endpoint. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        "/sub/{token}",
                        Access.PUBLIC,
                        Doc.reads(
                                "subscription",
                                "Returns a user's subscription in the client app's format.",
                                "text/plain"),
                        this::answer));
    }

    private Response answer(Call call) {
        return serve(call.request(), call.variable("token"), subscriptions::answer);
    }

    /** Translates an HTTP request for a token, and its answer back. Workers use this too. */
    public static Response serve(
            Request request, String token, Function<SubscriptionRequest, Answer> source) {
        Answer answer =
                source.apply(
                        new SubscriptionRequest(
                                token,
                                request.target().parameter("format"),
                                request.header("Accept"),
                                request.header("User-Agent"),
                                request.header("Host")));
        return new Response(
                answer.status(), answer.headers(), new Response.Content.Bytes(answer.body()));
    }
}
