package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.SetWebhook;
import dev.covey.master.webhook.Message;
import dev.covey.master.webhook.Messenger;
import dev.covey.master.webhook.Target;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * REST endpoints for configuring and testing the event webhook. The cluster resource shows only its
 * host.
 */
public final class WebhookEndpoints {

    private static final String TAG = "clusters";
    private static final String WEBHOOK = SELF + "/webhook";

    private final Desk desk;
    private final Seals seals;
    private final Messenger messenger;
    private final InstantSource time;

    /** Creates the endpoints. */
    public WebhookEndpoints(Desk desk, Seals seals, Messenger messenger, InstantSource time) {
        this.desk = desk;
        this.seals = seals;
        this.messenger = messenger;
        this.time = time;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.PUT,
                        WEBHOOK,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Configures the webhook that receives events, signed according to"
                                        + " Standard Webhooks.",
                                SetWebhookRequest.class,
                                ClusterSpec.class),
                        this::set),
                Endpoint.writes(
                        Method.DELETE,
                        WEBHOOK,
                        Access.ADMIN,
                        Doc.does(TAG, "Removes the webhook."),
                        call -> desk.finish(call, change(call, Optional.empty(), Severity.ALARM))),
                Endpoint.writes(
                        Method.POST,
                        WEBHOOK + ":test",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Sends a test event and returns the webhook's response.",
                                WebhookAnswerView.class),
                        this::test));
    }

    private Response set(Call call) {
        var body = call.body(SetWebhookRequest.class);
        Target target = Target.of(body.url(), body.secret());
        Severity severity = body.severity().orElse(Severity.WARNING);
        return desk.change(call, change(call, Optional.of(target), severity));
    }

    private SetWebhook change(Call call, Optional<Target> target, Severity severity) {
        return new SetWebhook(self().id(), call.ifMatch(), target, severity, seals);
    }

    private Resource<OwnClusterSpec, ClusterStatus> self() {
        return desk.reader().local().needOwnCluster();
    }

    private Response test(Call call) {
        String text = "%s asked for this test.".formatted(call.caller().actor().name());
        Message message =
                new Message(
                        "test-" + call.requestId(),
                        time.instant(),
                        new EventSpec(Severity.NOTICE, "test", "", text));
        try {
            return Response.json(new WebhookAnswerView(messenger.send(self(), message)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        }
    }

    /**
     * The request to set the webhook.
     *
     * @param secret What messages are signed with: whsec_ and 24-64 bytes in base64.
     * @param severity Minimum severity to send; warning if it is left out.
     */
    record SetWebhookRequest(String url, String secret, Optional<Severity> severity) {}

    /** The receiver's reply to a test. */
    record WebhookAnswerView(String answer) {}
}
