package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.vpn.devices.DeviceInfo;
import java.util.List;
import java.util.Optional;

/** Serves {@code GET /sub/{token}} to VPN client apps. The token is the only credential. */
public final class SubscriptionEndpoint {

    private static final QueryParameter FORMAT =
            QueryParameter.text("format", "The format to answer in. Default: by the User-Agent.");
    private static final QueryParameter ROUTE =
            QueryParameter.text("route", "The name of the only route to include in an app's profile.");

    private static final QueryParameter LANGUAGE =
            QueryParameter.text("lang", "The ISO 639-1 code of the language. Default: by Accept-Language.");

    private final SubscriptionService subscriptions;

    /** Creates the endpoints. */
    public SubscriptionEndpoint(SubscriptionService subscriptions) {
        this.subscriptions = subscriptions;
    }

    /** Returns the endpoint. */
    public List<ApiEndpoint> endpoints() {
        return List.of(ApiEndpoint.reads(
                "/sub/{token}",
                AccessLevel.PUBLIC,
                EndpointDoc.reads(
                                "subscription",
                                "Returns a user's subscription in the client app's format.",
                                "text/plain")
                        .with(FORMAT, ROUTE, LANGUAGE),
                this::answer));
    }

    private ApiResponse answer(ApiCall call) {
        return write(subscriptions.answer(read(call.request(), call.variable("token"))));
    }

    /** Translates an HTTP request for a token. */
    static SubscriptionRequest read(ApiRequest request, String token) {
        return new SubscriptionRequest(
                token,
                request.target().parameter(FORMAT.name()),
                request.header("Accept"),
                request.header("User-Agent"),
                request.header("Host"),
                DeviceInfo.of(request),
                Optional.empty(),
                request.target().parameter(ROUTE.name()),
                request.target().parameter(LANGUAGE.name()).or(() -> request.header("Accept-Language")),
                request.target().path().replaceFirst("/[^/]*$", ""));
    }

    static ApiResponse write(SubscriptionResponse response) {

        return new ApiResponse(response.status(), response.headers(), new ApiResponse.Content.Bytes(response.body()));
    }
}
