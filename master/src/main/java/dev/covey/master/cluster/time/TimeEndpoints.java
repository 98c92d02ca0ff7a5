package dev.covey.master.cluster.time;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** REST endpoints that show cluster time and set it to the active master's clock. */
public final class TimeEndpoints {
    private static final String TAG = "clusters";
    private static final String PATH = ApiEndpoint.SELF + "/time";
    private static final Duration MAX_DISAGREEMENT = Duration.ofMinutes(5);

    private final CommandExecutor executor;
    private final CommandRunner commands;
    private final ClusterTime time;
    private final IdGenerator ids;
    private final ReentrantLock setting = new ReentrantLock();

    /** Creates the endpoints. */
    public TimeEndpoints(CommandExecutor executor, CommandRunner commands, ClusterTime time, IdGenerator ids) {
        this.executor = executor;
        this.commands = commands;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.live(
                        PATH,
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TAG, "Compares cluster time with the active master's clock.", TimeView.class)
                                .inAnyScope()
                                .forResellers(),
                        call -> ApiResponse.json(
                                call.caller().actor().isReseller()
                                        ? timeOnly()
                                        : view(executor.reading(call).resources()))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":set",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Sets cluster time to the active master's clock, forwards or" + " backwards.",
                                SetTimeRequest.class,
                                TimeView.class),
                        this::set));
    }

    /** A reseller needs the time for durations, and learns nothing about masters or other users. */
    private TimeView timeOnly() {
        Instant now = time.now();
        return new TimeView(now, now, "", false, Optional.empty(), 0, 0);
    }

    private TimeView view(Resources resources) {
        Instant now = time.now();
        Clock clock = time.clock();
        Instant wall = clock.instant();
        List<Instant> expiries = resources.stream(VpnKinds.USER)
                .flatMap(user -> user.spec().settings().expiresAt().stream())
                .toList();
        return new TimeView(
                now,
                wall,
                resources
                        .get(CoreKinds.NODE, executor.live().quorum().view().self())
                        .map(node -> node.name())
                        .orElse(""),
                clock.isSynchronized(),
                time.jump().map(ClockJump::why),
                between(expiries, now, wall),
                between(expiries, wall, now));
    }

    private static long between(List<Instant> dates, Instant after, Instant until) {
        return dates.stream()
                .filter(at -> at.isAfter(after) && !at.isAfter(until))
                .count();
    }

    private ApiResponse set(ApiCall call) {
        SetTimeRequest request = call.body(SetTimeRequest.class);
        if (!setting.tryLock()) {
            throw CommandPreconditions.conflict(
                    "time_being_set", "Cluster time is being set already. Try again in a moment.");
        }
        try {
            Resources current = executor.reader().requireFresh();
            TimeView before = view(current);
            request.time().ifPresent(expected -> requireAgreement(expected, before));
            call.endDryRun("Cluster time is set from %s to %s.".formatted(before.clusterTime(), before.clock()));
            // The time changes first, so that nothing is written by the old one after the record.
            var command = new SetClusterTime(before.clusterTime(), time.set());
            CommandResult result = executor.execute(call, command);
            Duration back = Duration.between(before.clock(), before.clusterTime());
            rewind(
                    call,
                    new DateRewind(
                            before.clock(),
                            back.isPositive() ? back : Duration.ZERO,
                            current.view().revision()));
            return CommandExecutor.withWriteHeaders(
                    ApiResponse.json(view(executor.reader().local())), call, result);
        } finally {
            setting.unlock();
        }
    }

    private static void requireAgreement(Instant expected, TimeView view) {
        if (Duration.between(expected, view.clock()).abs().compareTo(MAX_DISAGREEMENT) > 0) {
            throw CommandPreconditions.conflict(
                    "clock_differs",
                    "The clock of master '%s' says %s, not %s. Cluster time follows that clock, so correct it first."
                            .formatted(
                                    view.master(),
                                    view.clock().truncatedTo(ChronoUnit.SECONDS),
                                    expected.truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    /** Also runs after a step forwards, so that repeating the request finishes an interrupted one. */
    private void rewind(ApiCall call, DateRewind rewind) {
        rewind.history(executor.reader().local().view(), time.now()).forEach(batch -> run(call, batch));
        rewind.state(executor.reader().local().view(), time.now()).forEach(batch -> run(call, batch));
    }

    private void run(ApiCall call, Command batch) {
        try {
            var _ = CommandExecutor.await(
                    call, commands.run(call.caller().actor(), new IdempotencyKey(ids.id(), new byte[0]), batch));
        } catch (ProblemException e) {
            throw new ProblemException(e.problem().afterPartialChange());
        }
    }

    /**
     * Cluster time beside the active master's clock.
     *
     * @param master The name of the master whose clock this is.
     * @param ntpSynchronized Whether that master's kernel reports a synchronized clock.
     * @param held What is wrong with the clock, if cluster time does not follow it.
     * @param usersToExpire How many users expire if cluster time is set to the clock.
     * @param usersToRestore How many users are no longer expired then.
     */
    record TimeView(
            Instant clusterTime,
            Instant clock,
            String master,
            boolean ntpSynchronized,
            Optional<String> held,
            long usersToExpire,
            long usersToRestore) {}

    /**
     * The request to set cluster time.
     *
     * @param time The right time. The request is refused if the active master's clock differs from it by more than five
     *     minutes.
     */
    record SetTimeRequest(Optional<Instant> time) {}
}
