package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Destination;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** REST endpoints for the syslog server that receives the audit log. */
public record SyslogEndpoints(CommandExecutor executor, SyslogSender sender, InstantSource time) {

    private static final Logger LOG = LoggerFactory.getLogger(SyslogEndpoints.class);
    private static final String TAG = "audit";
    private static final String PATH = "/v1/syslog";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                TAG, "Returns the syslog server that receives the audit log.", SyslogView.class),
                        call -> view(SyslogTarget.of(
                                executor.reading(call).resources().view()))),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Sends a test message to a syslog server, and from then on the audit log.",
                                SetSyslogRequest.class,
                                SyslogView.class),
                        this::set),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Stops sending the audit log to syslog."),
                        call -> CommandExecutor.withWriteHeaders(
                                ApiResponse.empty(), call, replace(call, Optional.empty()))));
    }

    private ApiResponse set(ApiCall call) {
        SyslogTarget target =
                SyslogTarget.parse(call.body(SetSyslogRequest.class).url());
        call.endDryRun("A test message is sent to " + target.url() + ", and from then on the audit log.");
        send(call, target, "test", "sends the audit log here");
        return CommandExecutor.withWriteHeaders(view(Optional.of(target)), call, replace(call, Optional.of(target)));
    }

    /** Tells the former server who has ended its log, since it does not get that entry. */
    private CommandResult replace(ApiCall call, Optional<SyslogTarget> next) {
        Optional<SyslogTarget> former =
                SyslogTarget.of(executor.reader().local().view());
        CommandResult result = executor.execute(call, change(next));
        if (former.isPresent() && !former.equals(next)) {
            try {
                send(call, former.get(), "syslog_ended", "no longer sends the audit log here");
            } catch (ProblemException e) {
                LOG.info("The former syslog server was not notified: {}", e.getMessage());
            }
        }
        return result;
    }

    private void send(ApiCall call, SyslogTarget target, String reason, String action) {
        String text = "%s %s.".formatted(call.caller().actor().name(), action);
        var message = new WebhookMessage(
                reason + "-" + call.requestId(),
                time.instant(),
                new EventSpec(EventSpec.Severity.NOTICE, reason, "", text));
        try {
            sender.send(target, executor.reader().local().needOwnCluster().name(), List.of(message));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(new Problem.Unknown(call.requestId()));
        }
    }

    private static Command change(Optional<SyslogTarget> target) {
        return new KindCommand(CoreKinds.CLUSTER, "syslog", context -> {
            TransactionBuilder builder = context.newTransaction();
            if (!target.equals(SyslogTarget.of(context.resources().view()))) {
                target.ifPresentOrElse(
                        other -> builder.put(SyslogTarget.ROW, other), () -> builder.delete(SyslogTarget.ROW));
            }
            return CommandPlan.of(
                    builder,
                    context.resources().needOwnCluster().key(),
                    target.map(other -> "to " + other.url()).orElse("none"));
        });
    }

    private static ApiResponse view(Optional<SyslogTarget> target) {
        return ApiResponse.json(new SyslogView(target.map(SyslogTarget::url)));
    }

    /**
     * The request to set the syslog server.
     *
     * @param url tls://HOST[:PORT], by default port 6514, or tcp://HOST[:PORT], by default port 514.
     */
    record SetSyslogRequest(@Destination String url) {}

    /**
     * The syslog server that receives the audit log.
     *
     * @param url Absent if there is none.
     */
    record SyslogView(@OmittedIfEmpty Optional<String> url) {}
}
