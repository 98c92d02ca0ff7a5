package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.AdministratorSession.SshSessionRequest;
import dev.covey.master.cluster.firewall.rules.FirewallCompiler;
import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** REST endpoints that read, plan, apply, confirm and roll back the firewall configuration. */
public final class FirewallEndpoints {
    static final String TAG = "firewall";
    static final String PATH = ApiEndpoint.SELF + "/firewall";
    private static final int MAX_TIMEOUT_SECONDS = 60;

    private final CommandExecutor executor;
    private final FirewallInspector inspector;
    private final String self;
    private final Clock clock;
    private final InstantSource time;
    private final IdGenerator ids;
    private final List<FirewallSource> sources;

    /**
     * Creates the endpoints.
     *
     * @param self this master's node id
     * @param time cluster time
     */
    public FirewallEndpoints(
            CommandExecutor executor,
            FirewallInspector inspector,
            String self,
            Clock clock,
            InstantSource time,
            IdGenerator ids,
            List<FirewallSource> sources) {
        this.executor = executor;
        this.inspector = inspector;
        this.self = self;
        this.clock = clock;
        this.time = time;
        this.ids = ids;
        this.sources = sources;
    }

    /** Returns all of the firewall's endpoints. */
    public List<ApiEndpoint> endpoints() {
        var diagnostics = new FirewallDiagnosticEndpoints(executor, inspector, time, sources);
        return Stream.concat(configuration().stream(), diagnostics.endpoints().stream())
                .toList();
    }

    private List<ApiEndpoint> configuration() {
        return List.of(
                ApiEndpoint.live(
                        PATH,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(
                                TAG,
                                "Returns the firewall configuration and any pending" + " change.",
                                FirewallView.class),
                        this::show),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Applies a configuration, which is rolled back" + " unless confirmed.",
                                ApplyFirewallRequest.class,
                                FirewallView.class),
                        this::apply),
                ApiEndpoint.queries(
                        PATH + ":plan",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Shows what a configuration would open and close.",
                                ApplyFirewallRequest.class,
                                FirewallProposal.FirewallPlanView.class),
                        this::plan),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":confirm",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Keeps the pending change. After the refusal" + " old_connection, repeat the request.",
                                ConfirmFirewallRequest.class,
                                FirewallView.class),
                        this::confirm),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":rollback",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(TAG, "Discards the pending change.", FirewallView.class),
                        this::rollBack));
    }

    private ApiResponse show(ApiCall call) {
        ReadResult read = executor.reading(call);
        return read.mark(view(read.resources()));
    }

    private ApiResponse plan(ApiCall call) {
        var body = call.body(ApplyFirewallRequest.class);
        ReadResult read = executor.reading(call);
        var snapshot = FirewallSnapshot.read(read.resources(), time.instant(), sources);
        return read.mark(ApiResponse.json(new FirewallProposal(
                        snapshot,
                        "",
                        body.text(),
                        "",
                        sessions(call, body.ssh()),
                        TunnelledCaller.of(call, snapshot.inventory(), self))
                .plan()));
    }

    private ApiResponse apply(ApiCall call) {
        var body = call.body(ApplyFirewallRequest.class);
        List<AdministratorSession> sessions = sessions(call, body.ssh());
        Duration timeout = Duration.ofSeconds(body.timeoutSeconds().orElse(MAX_TIMEOUT_SECONDS));
        String id = ids.id();
        String author = call.caller().actor().name();
        return change(
                call,
                "apply",
                "applied",
                snapshot -> new FirewallProposal(
                                snapshot,
                                id,
                                body.text(),
                                author,
                                sessions,
                                TunnelledCaller.of(call, snapshot.inventory(), self))
                        .apply(body.baseVersion(), timeout, body.force().orElse(false)));
    }

    private ApiResponse confirm(ApiCall call) {
        var body = call.body(ConfirmFirewallRequest.class);
        List<AdministratorSession> sessions = sessions(call, body.ssh());
        Resources resources = executor.reading(call).resources();
        // Without a pending change the command still runs, to recognize a repeated request.
        Optional<String> checked = StoredFirewall.read(resources.view())
                .pendingAt(time.instant())
                .map(pending -> pending.version().id())
                .filter(id -> body.version().orElse(id).equals(id));
        boolean force = body.force().orElse(false);
        if (checked.isPresent() && !force) {
            var nodes = FirewallInspector.nodesByName(resources);
            Optional<Problem> refusal =
                    new FirewallConfirmationCheck(checked.get(), nodes, inspector.ask(nodes, false)).refusal(sessions);
            if (refusal.isPresent()) {
                // A browser cannot be told to open a new connection, except by losing this one.
                return ProblemResponses.response(refusal.get()).with("Connection", "close");
            }
        }
        return change(call, "confirm", force ? "confirmed without checks" : "confirmed", snapshot -> {
            StoredFirewall.Version version =
                    snapshot.stored().requirePending(snapshot.now()).version();
            if (!checked.equals(Optional.of(version.id()))) {
                throw new ProblemException(new Problem.Conflict(
                        "firewall_changed", "A different firewall change is pending now. Review it" + " first."));
            }
            return StoredFirewall.of(version);
        });
    }

    private ApiResponse rollBack(ApiCall call) {
        return change(call, "rollback", "rolled back", snapshot -> {
            snapshot.stored().requirePending(snapshot.now());
            return StoredFirewall.of(snapshot.stored().confirmed());
        });
    }

    private List<AdministratorSession> sessions(ApiCall call, Optional<SshSessionRequest> ssh) {
        return AdministratorSession.of(
                call.request(), ssh, new FirewallInventory(executor.reader().local(), sources), self, clock.nanos());
    }

    private ApiResponse change(
            ApiCall call, String verb, String outcome, Function<FirewallSnapshot, StoredFirewall> transition) {
        CommandResult result = executor.execute(call, new ChangeFirewall(verb, outcome, transition, sources));
        return CommandExecutor.withWriteHeaders(view(executor.reader().local()), call, result);
    }

    private ApiResponse view(Resources resources) {
        FirewallSnapshot snapshot = FirewallSnapshot.read(resources, time.instant(), sources);
        StoredFirewall.Version confirmed = snapshot.stored().confirmed();
        FirewallCompiler compiler = snapshot.inForce();
        Instant now = snapshot.now();
        var pending = snapshot.stored().pendingAt(now).map(each -> PendingFirewallView.of(each, now));
        return ApiResponse.json(new FirewallView(
                confirmed.id(),
                confirmed.text(),
                confirmed.author(),
                snapshot.stored().isEnabled(),
                pending,
                Stream.concat(compiler.ineffective().stream(), compiler.warnings().stream())
                        .toList()));
    }

    /**
     * The request to plan or apply a configuration.
     *
     * @param text the whole configuration
     * @param baseVersion refuse the change unless this is still the confirmed version
     * @param timeoutSeconds time to confirm; 60 if it is left out
     * @param force apply despite the plan's blockers
     * @param ssh The caller's SSH session, which the change must not lock out.
     */
    record ApplyFirewallRequest(
            String text,
            Optional<String> baseVersion,
            @IntRange(min = 5, max = MAX_TIMEOUT_SECONDS) Optional<Integer> timeoutSeconds,
            Optional<Boolean> force,
            Optional<SshSessionRequest> ssh) {}

    /**
     * The request to keep the pending change.
     *
     * @param version refuse unless this is the pending version
     * @param force skip the checks of the connection and of the nodes
     * @param ssh The caller's SSH session, which must be newer than the change.
     */
    record ConfirmFirewallRequest(Optional<String> version, Optional<Boolean> force, Optional<SshSessionRequest> ssh) {}

    /** The confirmed firewall configuration. */
    record FirewallView(
            String version,
            String text,
            String author,
            boolean enabled,
            Optional<PendingFirewallView> pending,
            List<String> warnings) {}

    /** A change that is in force but not confirmed. */
    record PendingFirewallView(String version, String text, String author, long remainingSeconds) {
        static PendingFirewallView of(StoredFirewall.Pending change, Instant now) {
            StoredFirewall.Version next = change.version();
            long seconds = Duration.between(now, change.expiresAt()).toSeconds();
            return new PendingFirewallView(next.id(), next.text(), next.author(), seconds);
        }
    }
}
