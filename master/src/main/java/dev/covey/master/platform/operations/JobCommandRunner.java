package dev.covey.master.platform.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.runtime.control.EffectScope;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs commands for a job, on behalf of whoever started the operation. */
public record JobCommandRunner(CommandRunner commands) {

    private static final long ANSWERED_SECONDS = 30;
    private static final int MAX_TRIES = 5;

    /** A part of a job with a short result that holds no secret. */
    @FunctionalInterface
    public interface Step {
        /** Does the work or makes the choice. */
        String run() throws InterruptedException;
    }

    /**
     * Runs a step and stores its result, or returns the result that an earlier run of this attempt has stored. A
     * resumed job thereby chooses the same worker and skips finished work. Blocks.
     *
     * @param name unique within the attempt
     */
    public String once(JobContext context, String name, Step step) throws InterruptedException {
        String key = context.spec().attempt() + " " + name;
        String stored = RecordStepResult.stored(context.resources().view(), context.operation())
                .get(key);
        if (stored != null) {
            return stored;
        }
        String result = step.run();
        context.step();
        run(context, Sha256Digests.hex(name).substring(0, 16), new RecordStepResult(context.operation(), key, result));
        return result;
    }

    /**
     * Runs a command at most once per attempt. Blocks. If the database is unavailable or its answer is lost, the
     * command is repeated under the same request id, for as long as this master is confirmed to be active.
     *
     * @param step idempotency key, unique within the attempt
     * @throws ProblemException if the command is refused, or with {@link EffectScope#UNCONFIRMED} if the job must be
     *     resumed
     */
    public void run(JobContext context, String step, Command command) throws InterruptedException {
        run(context, new CommandActor(context.spec().actor(), AccessRole.ADMIN), step, command);
    }

    /** Like {@link #run(JobContext, String, Command)}, within the rights of an actor. */
    public void run(JobContext context, CommandActor actor, String step, Command command) throws InterruptedException {
        String id = "%s %d %s".formatted(context.operation(), context.spec().attempt(), step);

        IdempotencyKey key = new IdempotencyKey(id, id.getBytes(StandardCharsets.UTF_8));
        for (int tries = 1; ; tries++) {
            try {
                await(commands.run(actor, key, command));
                return;
            } catch (ProblemException e) {
                if (tries == MAX_TRIES || !isTransient(e.problem())) {
                    throw e;
                }
                context.confirmLeadership();
            }
        }
    }

    private static boolean isTransient(Problem problem) {
        return problem instanceof Problem.Unknown || problem instanceof Problem.Unavailable;
    }

    /**
     * Waits for a request to the database, for at most 30 seconds.
     *
     * @throws ProblemException if it fails, or its outcome is unknown
     */
    public static void await(CompletionStage<?> request) throws InterruptedException {
        try {
            Object _ = request.toCompletableFuture().get(ANSWERED_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ProblemException problem ? problem : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new ProblemException(new Problem.Unknown("a step of the operation"));
        }
    }
}
