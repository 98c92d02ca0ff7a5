package dev.covey.master.vpn.users;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.qr.QrSvg;
import dev.covey.master.vpn.addresses.FetchRecorder;
import dev.covey.master.vpn.subscription.SubscriptionService;
import dev.covey.master.vpn.subscription.UserLinks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.VpnKinds;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** REST endpoints for the subscription URLs, share links and QR codes of VPN users. */
public record UserLinkEndpoints(
        CommandExecutor executor, SubscriptionService subscriptions, FetchRecorder fetches, InstantSource time) {

    private static final String TAG = "users";
    private static final String ONE = SELF + "/users/{user}";
    private static final QueryParameter QR_OF =
            QueryParameter.text("of", "What the code holds: 'subscription', the default, or 'link'.");
    private static final QueryParameter REVISION = QueryParameter.number(
            "revision", "The user's revision. It is ignored, but makes a browser load the image again.");

    /**
     * A user's subscription URL and share links.
     *
     * @param certificateWarning Why most apps will refuse the subscription URL, if they will.
     * @param addressWarning Why the subscription URL will not survive a move to another server, if it will not.
     */
    record CheckedLinks(
            @FlattenedFields UserLinks links,
            @OmittedIfEmpty Optional<String> certificateWarning,
            @OmittedIfEmpty Optional<String> addressWarning) {}

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        ONE + "/link",
                        AccessLevel.SUPPORT,
                        EndpointDoc.reads(TAG, "Returns a user's links. Treat them as secrets.", CheckedLinks.class),
                        this::link),
                ApiEndpoint.live(
                        ONE + "/qr",
                        AccessLevel.SUPPORT,
                        EndpointDoc.reads(
                                        TAG,
                                        "Returns a user's link as a QR code. Treat it as a secret.",
                                        "image/svg+xml")
                                .with(QR_OF, REVISION),
                        this::qr));
    }

    private ApiResponse link(ApiCall call) {
        ReadResult result = executor.reading(call);
        UserLinks links = links(call, result);
        return result.mark(ApiResponse.json(new CheckedLinks(
                links,
                LinkCertificateCheck.warning(result.resources(), links.subscriptionUrl(), time.instant()),
                addressWarning(links))));
    }

    private static Optional<String> addressWarning(UserLinks links) {
        return Optional.of(LinkCertificateCheck.hostOf(links.subscriptionUrl()))
                .filter(HostLiterals::isAddress)
                .map(
                        "This URL works only while the cluster has the IP address %s. Give the cluster a name before you hand out URLs, so that you can move it."
                                ::formatted);
    }

    private UserLinks links(ApiCall call, ReadResult result) {
        var user = result.resources().find(VpnKinds.USER, call.variable("user"));
        UserLinks links = subscriptions.links(user);
        fetches.handedOut(user.id(), links.subscriptionUrl());
        return links;
    }

    private ApiResponse qr(ApiCall call) {
        ReadResult result = executor.reading(call);
        UserLinks links = links(call, result);
        String of = QR_OF.of(call).orElse("subscription");
        String text = switch (of) {
            case "subscription" -> links.subscriptionUrl();
            case "link" ->
                links.links().stream().findFirst().map(UserLinks.Link::link).orElseThrow(UserLinkEndpoints::noLink);
            default -> throw HttpErrors.malformed("unknown_qr", "'of' must be subscription or link.");
        };
        String svg = QrSvg.of(text).orElseThrow(UserLinkEndpoints::noLink);
        return result.mark(ApiResponse.of(200, "image/svg+xml", Json.utf8(svg)));
    }

    private static RuntimeException noLink() {
        return CommandPreconditions.conflict(
                "no_link", "This user has no route with a healthy inbound. Add one, or check the inbounds.");
    }
}
