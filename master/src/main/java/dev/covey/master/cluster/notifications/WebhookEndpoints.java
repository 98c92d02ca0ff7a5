package dev.covey.master.cluster.notifications;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Destination;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OwnClusterSpec;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** REST endpoints for configuring and testing the event webhook. The cluster resource shows only its host. */
public final class WebhookEndpoints {

    private static final String TAG = "clusters";
    private static final String WEBHOOK = SELF + "/webhook";

    private final CommandExecutor executor;
    private final StoreSealer seals;
    private final WebhookSender sender;
    private final InstantSource time;

    /** Creates the endpoints. */
    public WebhookEndpoints(CommandExecutor executor, StoreSealer seals, WebhookSender sender, InstantSource time) {
        this.executor = executor;
        this.seals = seals;
        this.sender = sender;
        this.time = time;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        WEBHOOK,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Configures the webhook that receives events, signed according to"
                                                + " Standard Webhooks.",
                                        SetWebhookRequest.class,
                                        ClusterSpec.class)
                                .conditional(),
                        this::set),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        WEBHOOK,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Removes the webhook.").conditional(),
                        call -> executor.finish(call, change(call, Optional.empty(), Severity.ALARM, false, false))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        WEBHOOK + ":test",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                TAG, "Sends a test event and returns the webhook's response.", WebhookAnswerView.class),
                        this::test));
    }

    private ApiResponse set(ApiCall call) {
        var body = call.body(SetWebhookRequest.class);
        WebhookTarget target = WebhookTarget.of(body.url(), body.secret());
        Severity severity = body.severity().orElse(Severity.WARNING);
        return executor.change(
                call,
                change(
                        call,
                        Optional.of(target),
                        severity,
                        body.audit().orElse(false),
                        body.users().orElse(false)));
    }

    private SetWebhook change(
            ApiCall call, Optional<WebhookTarget> target, Severity severity, boolean audit, boolean users) {
        return new SetWebhook(self().id(), call.ifMatch(), target, severity, audit, users, seals);
    }

    private Resource<OwnClusterSpec, ClusterStatus> self() {
        return executor.reader().local().needOwnCluster();
    }

    private ApiResponse test(ApiCall call) {
        call.endDryRun("A test event is sent.");
        String text = "%s asked for this test.".formatted(call.caller().actor().name());
        WebhookMessage message = new WebhookMessage(
                "test-" + call.requestId(), time.instant(), new EventSpec(Severity.NOTICE, "test", "", text));
        try {
            return ApiResponse.json(new WebhookAnswerView(sender.send(self(), message)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        }
    }

    /**
     * The request to set the webhook.
     *
     * @param url Where events are posted.
     * @param secret What messages are signed with: whsec_ and 24-64 bytes in base64.
     * @param severity Minimum severity to send; warning if it is left out.
     * @param audit Whether to send the entries of the audit log too.
     * @param users Whether to send users' events too: first connected, near the limit, limited, expiring and expired.
     */
    record SetWebhookRequest(
            @Destination String url,
            String secret,
            Optional<Severity> severity,
            Optional<Boolean> audit,
            Optional<Boolean> users) {
        @Override
        public String toString() {
            return "SetWebhookRequest[redacted]";
        }
    }

    /** The receiver's reply to a test. */
    record WebhookAnswerView(String answer) {}
}
