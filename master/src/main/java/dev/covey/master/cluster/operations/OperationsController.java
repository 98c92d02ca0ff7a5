package dev.covey.master.cluster.operations;

import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationEffect;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.OperationProgress;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.ConfirmationCode;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Starts, resumes and cancels long-running operations and writes their status. Keyed by operation id. */
public final class OperationsController implements Controller {
    /** The stored marker of a running attempt. */
    @StoredAt(OperationEffect.PREFIX)
    private record Running(int attempt, String epoch) {}

    private final JobRegistry jobs;

    /** Creates a controller for the registered jobs. */
    public OperationsController(JobRegistry jobs) {
        this.jobs = jobs;
    }

    @Override
    public String name() {
        return "operations";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(CoreKinds.OPERATION), ControllerOutput.rows(OperationEffect.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(CoreKinds.OPERATION);
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<Resource<OperationSpec, OperationStatus>> operation =
                context.resources().get(CoreKinds.OPERATION, key);
        return operation.map(o -> plan(o, context)).orElseGet(() -> clear(key, context));
    }

    private static ReconcilePlan clear(String key, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        forget(key, context, builder);
        return builder.isEmpty() ? ReconcilePlan.NOTHING : ReconcilePlan.of(builder, "the operation is gone");
    }

    private static void forget(String operation, ReconcileContext context, TransactionBuilder builder) {
        Stream.of(
                        OperationEffect.row(operation),
                        OperationEffect.stepsRow(operation),
                        ConfirmationMailer.row(operation))
                .filter(row -> context.view().get(row).isPresent())
                .forEach(builder::delete);
    }

    private ReconcilePlan plan(Resource<OperationSpec, OperationStatus> operation, ReconcileContext context) {
        OperationSpec spec = operation.spec();
        Optional<OperationStatus> status = operation.status().filter(s -> s.attempt() == spec.attempt());
        if (status.isEmpty()) {
            return begin(operation, context);
        }
        if (status.get().state().ended()) {
            return clear(operation.id(), context);
        }
        if (status.get().state() == State.AWAITING_CODE) {
            return await(operation, new OperationProgress(status.get(), context.time()), context);
        }
        return goOn(operation, status.get(), context);
    }

    private ReconcilePlan begin(Resource<OperationSpec, OperationStatus> operation, ReconcileContext context) {
        OperationSpec spec = operation.spec();
        Optional<OperationJob> job = jobs.of(spec.type());
        List<String> log = operation.status().map(OperationStatus::log).orElse(List.of());
        OperationProgress begun = OperationProgress.begun(
                spec.attempt(), job.map(OperationJob::stages).orElse(List.of()), log, context.time());
        OperationProgress progress = spec.attempt() > 1 ? begun.line("It is tried again.") : begun;
        if (spec.cancelled()) {
            return write(operation, progress.ended(State.CANCELLED, "cancelled"), context);
        }
        if (job.isEmpty()) {
            String why = "This version does not support the operation '" + spec.type() + "'.";
            return write(operation, progress.ended(State.FAILED, why), context);
        }
        return spec.awaitsCode() ? await(operation, progress, context) : write(operation, progress, context);
    }

    /** Waits for the confirmation code; cancels the operation when it expires or no tries are left. */
    private static ReconcilePlan await(
            Resource<OperationSpec, OperationStatus> operation, OperationProgress progress, ReconcileContext context) {
        ConfirmationCode code = operation.spec().confirmation().orElseThrow();
        if (operation.spec().cancelled()) {
            return write(operation, progress.ended(State.CANCELLED, "cancelled"), context);
        }
        if (code.given()) {
            return write(operation, progress.confirmed(), context);
        }
        if (!code.isOpen(context.time())) {
            String why =
                    code.triesLeft() == 0 ? "Too many wrong codes were entered." : "The code was not entered in time.";
            return write(operation, progress.ended(State.CANCELLED, why), context);
        }
        Duration left = Duration.between(context.time(), code.until()).plusMillis(1);
        ConfirmationMailer mail = new ConfirmationMailer(operation, context);
        TransactionBuilder builder = context.newTransaction();
        builder.status(
                operation.key(), mail.withMailOutcome(progress.awaiting()).status());
        return mail.plan(builder, operation.name() + " waits for its code").withRequeueAfter(left);
    }

    private ReconcilePlan goOn(
            Resource<OperationSpec, OperationStatus> operation, OperationStatus status, ReconcileContext context) {
        OperationProgress progress = new OperationProgress(status, context.time());
        if (!isOfThisTerm(operation, context)) {
            return takeOver(operation, progress, context);
        }
        boolean withMailOutcome = false;
        for (EffectUpdate update : context.news()) {
            if (update.effect() instanceof OperationEffect effect
                    && effect.spec().attempt() == status.attempt()) {
                progress = isInterrupted(operation, update)
                        ? progress.line("leadership was uncertain; resuming")
                        : progress.apply(update, operation.spec().cancelled());
                withMailOutcome = true;
            }
        }
        return withMailOutcome
                ? write(operation, progress, context)
                : ReconcilePlan.NOTHING.with(new OperationEffect(operation.id(), operation.spec()));
    }

    /**
     * Returns whether a resumable job stopped only because leadership was unconfirmed. It must then be restarted, by
     * this master or the next, instead of failing.
     */
    private boolean isInterrupted(Resource<OperationSpec, OperationStatus> operation, EffectUpdate update) {
        return update instanceof EffectUpdate.Failed(var _, var problem)
                && problem.code().equals(EffectScope.UNCONFIRMED)
                && !operation.spec().cancelled()
                && isResumable(operation);
    }

    private boolean isResumable(Resource<OperationSpec, OperationStatus> operation) {
        return jobs.of(operation.spec().type()).map(OperationJob::resumable).orElse(false);
    }

    private static boolean isOfThisTerm(Resource<OperationSpec, OperationStatus> operation, ReconcileContext context) {
        Running running = new Running(operation.spec().attempt(), context.epoch());
        return context.view()
                .get(OperationEffect.row(operation.id()))
                .map(row -> row.decode(Running.class))
                .equals(Optional.of(running));
    }

    /** Resumes or fails an operation started in an earlier leader term. */
    private ReconcilePlan takeOver(
            Resource<OperationSpec, OperationStatus> operation, OperationProgress progress, ReconcileContext context) {
        if (operation.spec().cancelled()) {
            return write(operation, progress.ended(State.CANCELLED, "cancelled"), context);
        }
        return isResumable(operation)
                ? write(operation, progress.line("It is taken over by the new active master."), context)
                : write(
                        operation,
                        progress.ended(
                                State.FAILED,
                                "The active master changed, and this operation cannot be resumed." + " Retry it."),
                        context);
    }

    /** Writes the status and, while the operation runs, its marker row. */
    private static ReconcilePlan write(
            Resource<OperationSpec, OperationStatus> operation, OperationProgress progress, ReconcileContext context) {
        OperationStatus now = progress.status();
        TransactionBuilder builder = context.newTransaction();
        builder.status(operation.key(), now);
        String row = OperationEffect.row(operation.id());
        String message = "%s '%s' attempt %d: %s"
                .formatted(operation.spec().type(), operation.name(), now.attempt(), EnumNames.of(now.state()));
        if (now.state().ended()) {
            forget(operation.id(), context, builder);
            emitEvent(operation, now, context, builder);
            return ReconcilePlan.of(builder, message);
        }

        if (!isOfThisTerm(operation, context)) {
            builder.put(row, new Running(now.attempt(), context.epoch()));
        }
        return ReconcilePlan.of(builder, message).with(new OperationEffect(operation.id(), operation.spec()));
    }

    private static void emitEvent(
            Resource<OperationSpec, OperationStatus> operation,
            OperationStatus now,
            ReconcileContext context,
            TransactionBuilder builder) {
        boolean failed = now.state() == State.FAILED;
        Severity severity = failed ? Severity.WARNING : Severity.NOTICE;
        String text = "Operation '%s' (%s) has ended: %s.%s"
                .formatted(
                        operation.name(),
                        operation.spec().type(),
                        EnumNames.of(now.state()),
                        failed ? " " + now.result() : "");
        context.event(
                builder,
                new EventSpec(severity, "operation_ended", operation.key().toString(), text));
    }
}
