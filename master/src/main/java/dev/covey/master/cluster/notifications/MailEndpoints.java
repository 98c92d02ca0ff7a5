package dev.covey.master.cluster.notifications;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Destination;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.MailSettings.Security;
import dev.covey.model.cluster.OwnClusterSpec;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** REST endpoints for configuring and testing email. The cluster resource shows the settings, except the password. */
public final class MailEndpoints {

    private static final String TAG = "clusters";
    private static final String MAIL = SELF + "/mail";

    private final CommandExecutor executor;
    private final StoreSealer seals;
    private final EmailSender sender;
    private final InstantSource time;

    /** Creates the endpoints. */
    public MailEndpoints(CommandExecutor executor, StoreSealer seals, EmailSender sender, InstantSource time) {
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
                        MAIL,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Configures email for confirmation codes and alarms. An omitted"
                                                + " password is kept if the server and user are unchanged.",
                                        SetMailServerRequest.class,
                                        ClusterSpec.class)
                                .conditional(),
                        call -> executor.change(call, set(call, Optional.of(input(call))))),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        MAIL,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Disables email.").conditional(),
                        call -> executor.finish(call, set(call, Optional.empty()))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        MAIL + ":test",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                TAG,
                                "Sends a test email and returns the mail server's response.",
                                MailAnswerView.class),
                        this::test));
    }

    private SetMail set(ApiCall call, Optional<MailInput> input) {
        return new SetMail(self().id(), call.ifMatch(), input, seals);
    }

    private Resource<OwnClusterSpec, ClusterStatus> self() {
        return executor.reader().local().needOwnCluster();
    }

    private static MailInput input(ApiCall call) {
        var body = call.body(SetMailServerRequest.class);
        MailInput input = new MailInput(
                body.server(),
                body.port(),
                body.security().orElse(Security.STARTTLS),
                body.user().orElse(""),
                body.password(),
                body.from(),
                body.to(),
                body.oauth());
        return input;
    }

    private ApiResponse test(ApiCall call) {
        call.endDryRun("A test email is sent.");
        Resource<OwnClusterSpec, ClusterStatus> cluster = self();
        EmailMessage message = new EmailMessage(
                "test-" + call.requestId(),
                time.instant(),
                "Covey: test email from '%s'".formatted(cluster.name()),
                "Email from cluster '%s' is working. %s asked for this test.\n"
                        .formatted(cluster.name(), call.caller().actor().name()),
                Optional.empty());
        try {
            String answer = sender.send(cluster, message);
            return ApiResponse.json(new MailAnswerView(answer));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        }
    }

    /**
     * The request to set the mail server.
     *
     * @param server The SMTP server's host name.
     * @param port Default: the usual one for the security setting.
     * @param security Default: STARTTLS.
     * @param user The name to log in with, if any.
     * @param password Default: the stored one, if server and user are unchanged.
     * @param from The sender's address.
     * @param to The recipients.
     * @param oauth For Microsoft 365. The password is then the application's secret.
     */
    record SetMailServerRequest(
            @Destination String server,
            @IntRange(min = 1, max = 65535) Optional<Integer> port,
            Optional<Security> security,
            Optional<String> user,
            Optional<String> password,
            String from,
            List<String> to,
            Optional<MailSettings.OauthApplication> oauth) {

        @Override
        public String toString() {
            return "SetMailServerRequest[redacted]";
        }
    }

    /** The mail server's reply to a test. */
    record MailAnswerView(String answer) {}
}
