package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the writes of a bulk operation, a batch at a time. A retry, or another master, goes on with the next batch. No
 * confirmation is asked, so the kind's writes must destroy no data.
 */
public final class BulkJob implements OperationJob {

    private static final String RECEIVE = "Receive the items";
    private static final String WRITE = "Write them";
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

    private final ResourceKind<?, ?> kind;
    private final JobCommandRunner steps;
    private final BulkQueue queue;
    private final Clock clock;
    private final Consumer<Duration> pause;

    /**
     * Creates the job with a declaration of its own, of a {@link ResourceKind#numerous} kind that nothing refers to.
     */
    public BulkJob(
            ResourceKind<?, ?> kind, JobCommandRunner steps, StoreSealer seals, Clock clock, Consumer<Duration> pause) {
        kind.enforce(new KindReferences(List.of(kind)));
        this.kind = kind;
        this.steps = steps;
        this.queue = new BulkQueue(seals);
        this.clock = clock;
        this.pause = pause;
    }

    @Override
    public String type() {
        return OperationSpec.BULK_CHANGE;
    }

    @Override
    public List<String> stages() {
        return List.of(RECEIVE, WRITE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        BulkParameters parameters = context.parameters(BulkParameters.class);
        var action = new BulkAction<>(kind, parameters.action(), parameters.flags());
        CommandActor actor = BulkParameters.starter(context.spec());
        context.stage(RECEIVE);
        awaitLastPart(context);
        if (action.table().isPresent()) {
            requireDistinctNames(context);
        }
        context.stage(WRITE);
        kind.prepare(action.verb());
        long reportedAt = clock.nanos();
        for (var batch = next(context); batch.isPresent(); batch = next(context)) {
            var command = new ApplyBatch(
                    action,
                    context.operation(),
                    batch.get(),
                    queue.read(batch.get()),
                    progress(context).total());
            steps.run(context, actor, batch.get().id(), command);
            if (clock.since(reportedAt).compareTo(REPORT_INTERVAL) > 0) {
                reportedAt = clock.nanos();
                BulkProgress now = progress(context);
                context.log(String.format(
                        Locale.ROOT,
                        "%,d of %,d %s done",
                        now.total() - now.waiting(),
                        now.total(),
                        kind.kind().plural()));
            }
        }
        BulkProgress done = progress(context);
        return String.format(
                Locale.ROOT,
                "%,d changed, %,d unchanged, %,d refused",
                done.changed(),
                done.unchanged(),
                done.failed());
    }

    private static Optional<StoreRow> next(JobContext context) throws InterruptedException {
        context.step();
        return BulkQueue.waiting(context.resources().view(), context.operation(), 1).stream()
                .findFirst();
    }

    private static BulkProgress progress(JobContext context) {
        return BulkProgress.of(context.resources().view(), context.operation());
    }

    private void awaitLastPart(JobContext context) throws InterruptedException {
        long heardAt = clock.nanos();
        for (BulkProgress seen = progress(context); !seen.complete(); ) {
            if (clock.since(heardAt).compareTo(MAX_SILENCE) > 0) {
                throw CommandPreconditions.conflict(
                        "incomplete",
                        "A part of the items never arrived, so nothing was changed. Start the change again.");
            }
            pause.accept(POLL);
            context.step();
            BulkProgress now = progress(context);
            heardAt = now.equals(seen) ? heardAt : clock.nanos();
            seen = now;
        }
    }

    /** Each part of a file was checked by itself. */
    private void requireDistinctNames(JobContext context) {
        Set<String> names = new HashSet<>();
        for (StoreRow row : BulkQueue.waiting(context.resources().view(), context.operation(), Integer.MAX_VALUE)) {
            for (BulkRequest.Item item : queue.read(row).items()) {
                FieldChecks.require(
                        names.add(item.name()),
                        "csv",
                        "has the name '%s' twice."
                                .formatted(DisplayNames.abbreviated(item.name(), DisplayNames.MAX_LENGTH)));
            }
        }
    }
}
