package dev.covey.simulation.client;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.simulation.master.SimulatedMaster;
import dev.covey.simulation.network.SimulatedNetwork;
import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.simulation.trace.TraceNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who asks masters. A master that stands by passes requests on to the active one, as the API does. For one
 * thread.
 */
public final class SimulatedClient {

    private static final Duration HOP = Duration.ofMillis(1);
    private static final Duration LONGEST = Duration.ofSeconds(10);
    private static final CommandActor ACTOR = new CommandActor("admin:ada", AccessRole.ADMIN);

    /** A master at work. */
    public record RunningMaster(SimulatedProcess process, SimulatedMaster master) {}

    /** What it lives in. */
    public record Surroundings(
            SimulatedNetwork network,
            SimulationTrace trace,
            TraceNames names,
            Function<String, Optional<RunningMaster>> runningMasters,
            Consumer<Throwable> faults) {}

    /**
     * A request.
     *
     * @param id under which it is done once
     * @param via the master that is asked
     * @param words what is asked for
     * @param confirmed whether the sender confirms all consequences
     */
    public record Request(String id, String via, String words, Command command, boolean confirmed) {}

    private final Surroundings in;

    /** Somebody who has not asked for anything yet. */
    public SimulatedClient(Surroundings in) {
        this.in = in;
    }

    /** What became of a request, as far as its sender knows. */
    public sealed interface Result {
        /** It was done. */
        record Made(CommandResult done) implements Result {}

        /** It was refused, and nothing was done. */
        record Refused(Problem problem) implements Result {}

        /** It may have been done. */
        record Unknown(String why) implements Result {}
    }

    private final class Call {
        private final Request request;
        private final Consumer<Result> then;
        private boolean over;

        Call(Request request, Consumer<Result> then) {
            this.request = request;
            this.then = then;
        }

        void end(Result result) {
            if (!over) {
                over = true;
                in.trace().say("admin", request.words() + ": " + shown(result));
                then.accept(result);
            }
        }

        void begin() {
            in.trace().say("admin", "asks %s to %s (%s)".formatted(request.via(), request.words(), request.id()));
            in.network().agenda().after(LONGEST, "admin", () -> end(new Result.Unknown("no answer")));
            later(() -> arrive(request.via(), "admin", true));
        }

        private void later(Runnable what) {
            in.network().agenda().after(HOP, "admin", what);
        }

        private void arrive(String at, String from, boolean mayPassOn) {
            Optional<RunningMaster> runningMaster = in.runningMasters().apply(at);
            if (!in.network().joined(from, at)) {
                return;
            }
            if (runningMaster.isEmpty()) {
                answer(at, from, new Result.Refused(unavailable(at + " does not answer")));
                return;
            }
            runningMaster.get().process().enter(() -> serve(runningMaster.get(), at, from, mayPassOn));
        }

        private void serve(RunningMaster runningMaster, String at, String from, boolean mayPassOn) {
            LeadershipState state = runningMaster.master().store().leadershipState();
            if (state.isActive()) {
                run(runningMaster, at, from);
            } else if (mayPassOn && state.leader().isPresent()) {
                String leader = state.leader().get();
                later(() -> arrive(leader, at, false));
            } else {
                answer(at, from, new Result.Refused(unavailable("there is no active master")));
            }
        }

        private void run(RunningMaster runningMaster, String at, String from) {
            IdempotencyKey key =
                    new IdempotencyKey(request.id(), request.words().getBytes(StandardCharsets.UTF_8), true);
            runningMaster
                    .master()
                    .commands()
                    .run(ACTOR, key, request.command(), request.confirmed())
                    .whenComplete((commandResult, failure) -> ended(at, from, commandResult, failure));
        }

        private void ended(String at, String from, @Nullable CommandResult commandResult, @Nullable Throwable failure) {
            try {
                answer(at, from, result(commandResult, failure));
            } catch (RuntimeException e) {
                in.faults().accept(e);
            }
        }

        private void answer(String at, String from, Result result) {
            later(() -> {
                if (in.network().open(at, from)) {
                    end(result);
                }
            });
        }
    }

    /** Asks; returns at once, and tells later what became of it. */
    public void ask(Request request, Consumer<Result> then) {
        new Call(request, then).begin();
    }

    private static Problem unavailable(String why) {
        return new Problem.Unavailable("Cannot serve the request: " + why + ".", Duration.ofSeconds(1));
    }

    private static Result result(@Nullable CommandResult commandResult, @Nullable Throwable failure) {
        if (commandResult != null) {
            return new Result.Made(commandResult);
        }
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ProblemException refusal) {
            return refusal.problem() instanceof Problem.Unknown
                    ? new Result.Unknown(refusal.problem().message())
                    : new Result.Refused(refusal.problem());
        }
        throw new IllegalStateException("a command failed", cause);
    }

    private String shown(Result result) {
        return switch (result) {
            case Result.Made(var commandResult) -> commandResult.repeated() ? "was done before" : "done";
            case Result.Refused(var problem) -> "refused: " + in.names().in(problem.message());
            case Result.Unknown(var why) -> "unknown: " + why;
        };
    }
}
