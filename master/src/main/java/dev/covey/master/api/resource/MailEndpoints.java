package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.IntRange;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.MailInput;
import dev.covey.master.command.fleet.SetMail;
import dev.covey.master.mail.Letter;
import dev.covey.master.mail.Post;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.MailSettings.Security;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * REST endpoints for configuring and testing email. The cluster resource shows the settings, except
 * the password.
 */
public final class MailEndpoints {

    private static final String TAG = "clusters";
    private static final String MAIL = SELF + "/mail";

    private final Desk desk;
    private final Seals seals;
    private final Post post;
    private final InstantSource time;

    /** Creates the endpoints. */
    public MailEndpoints(Desk desk, Seals seals, Post post, InstantSource time) {
        this.desk = desk;
        this.seals = seals;
        this.post = post;
        this.time = time;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.PUT,
                        MAIL,
                        Access.ADMIN,
                        Doc.takes(
                                TAG,
                                "Configures email for confirmation codes and alarms. An omitted"
                                        + " password is kept if the server and user are unchanged.",
                                SetMailServerRequest.class,
                                ClusterSpec.class),
                        call -> desk.change(call, set(call, Optional.of(input(call))))),
                Endpoint.writes(
                        Method.DELETE,
                        MAIL,
                        Access.ADMIN,
                        Doc.does(TAG, "Disables email."),
                        call -> desk.finish(call, set(call, Optional.empty()))),
                Endpoint.writes(
                        Method.POST,
                        MAIL + ":test",
                        Access.ADMIN,
                        Doc.reads(
                                TAG,
                                "Sends a test email and returns the mail server's response.",
                                MailAnswerView.class),
                        this::test));
    }

    private SetMail set(Call call, Optional<MailInput> input) {
        return new SetMail(self().id(), call.ifMatch(), input, seals);
    }

    private Resource<OwnClusterSpec, ClusterStatus> self() {
        return desk.reader().local().needOwnCluster();
    }

    private static MailInput input(Call call) {
        var body = call.body(SetMailServerRequest.class);
        MailInput input =
                new MailInput(
                        body.server(),
                        body.port(),
                        body.security().orElse(Security.STARTTLS),
                        body.user().orElse(""),
                        body.password(),
                        body.from(),
                        body.to());
        return input;
    }

    private Response test(Call call) {
        Resource<OwnClusterSpec, ClusterStatus> cluster = self();
        Letter letter =
                new Letter(
                        "test-" + call.requestId(),
                        time.instant(),
                        "Covey: test email from '%s'".formatted(cluster.name()),
                        "Email from cluster '%s' is working. %s asked for this test.\n"
                                .formatted(cluster.name(), call.caller().actor().name()),
                        Optional.empty());
        try {
            String answer = post.send(cluster, letter);
            return Response.json(new MailAnswerView(answer));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        }
    }

    /** The request to set the mail server. */
    record SetMailServerRequest(
            String server,
            @IntRange(min = 1, max = 65535) Optional<Integer> port,
            Optional<Security> security,
            Optional<String> user,
            Optional<String> password,
            String from,
            List<String> to) {

        @Override
        public String toString() {
            return "SetMailServerRequest[redacted]";
        }
    }

    /** The mail server's reply to a test. */
    record MailAnswerView(String answer) {}
}
