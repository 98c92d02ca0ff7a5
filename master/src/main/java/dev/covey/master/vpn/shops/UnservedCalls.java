package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Refuses the calls that Covey does not serve, and records each sort once a day as an event. */
final class UnservedCalls {
    private static final String PATH = "/api/unserved-call";
    private static final String REASON = "shop_call_unserved";
    private static final int MAX_EVENTS_A_DAY = 20;
    private static final CommandActor MASTER = new CommandActor("master", AccessRole.ADMIN);

    /** A method and a path without names, ids and tokens. */
    private static final Pattern CALL = Pattern.compile("[A-Z]{3,6} /api(/([a-z_-]{1,24}|\\*)){0,5}");

    private UnservedCalls() {}

    /** Returns the request that reports one which has no endpoint. Only a known caller gets through with it. */
    static ApiRequest report(ApiRequest request) {
        String path = request.target().segments().stream()
                .limit(6)
                .map(segment -> segment.matches("[a-z_-]{1,24}") ? segment : "*")
                .collect(Collectors.joining("/", "/", ""));
        return request.redirected(
                RequestMethod.POST,
                RequestTarget.parse(PATH, "call=" + request.method() + "+" + path),
                request::header);
    }

    static ApiEndpoint endpoint(CommandExecutor executor) {
        var doc = EndpointDoc.noContent("users", "Records a call that is not served.")
                .withoutPlan();
        return ApiEndpoint.writes(RequestMethod.POST, PATH, AccessLevel.OWN, doc, call -> {
            String named = call.request()
                    .target()
                    .parameter("call")
                    .filter(CALL.asMatchPredicate())
                    .orElse("this call");
            var _ = executor.execute(
                    call,
                    MASTER,
                    new RecordCall("A shop has asked for %s, which Covey does not serve.".formatted(named)));
            return ApiResponse.json(
                    501, Map.of("code", "not_served", "detail", "Covey does not serve %s.".formatted(named)));
        });
    }

    private record RecordCall(String text) implements Command {
        @Override
        public Kind kind() {
            return CoreKinds.EVENT;
        }

        @Override
        public String verb() {
            return "create";
        }

        @Override
        public boolean isAudited() {
            return false;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            Instant yesterday = context.now().minus(Duration.ofDays(1));
            List<String> recent = context.resources().stream(CoreKinds.EVENT)
                    .filter(event -> event.spec().reason().equals(REASON)
                            && event.meta().createdAt().isAfter(yesterday))
                    .map(event -> event.spec().text())
                    .toList();
            TransactionBuilder builder = context.newTransaction();
            if (recent.size() < MAX_EVENTS_A_DAY && !recent.contains(text)) {
                builder.event(
                        TimeOrderedIds.id(context.now(), context.ids()),
                        context.now(),
                        new EventSpec(EventSpec.Severity.NOTICE, REASON, "", text));
            }
            return CommandPlan.of(builder, context.resources().needOwnCluster().key(), "");
        }
    }
}
