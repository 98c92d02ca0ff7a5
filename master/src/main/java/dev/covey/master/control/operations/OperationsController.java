package dev.covey.master.control.operations;

import dev.covey.model.ConfirmationCode;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.OperationStatus.State;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.News;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Scope;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.store.Row;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts, resumes and cancels long-running operations and writes their status. Keyed by operation
 * id.
 */
public final class OperationsController implements Controller {
    /** The stored marker of a running attempt. */
    private record Running(int attempt, String epoch) {}

    private final Jobs jobs;

    /** Creates a controller for the registered jobs. */
    public OperationsController(Jobs jobs) {
        this.jobs = jobs;
    }

    @Override
    public String name() {
        return "operations";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(Kind.OPERATION));
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.status(Kind.OPERATION), Output.rows(OperationEffect.PREFIX));
    }

    @Override
    public Collection<String> keys(View view) {
        return view.ids(Kind.OPERATION);
    }

    @Override
    public Collection<String> touched(RowChange change, View view) {
        return List.of(change.id());
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Optional<Resource<OperationSpec, OperationStatus>> operation =
                situation.resources().get(Type.OPERATION, key);
        return operation.map(o -> plan(o, situation)).orElseGet(() -> clear(key, situation));
    }

    private static Plan clear(String key, Situation situation) {
        Draft draft = situation.draft();
        forget(key, situation, draft);
        return draft.isEmpty() ? Plan.NOTHING : Plan.of(draft, "the operation is gone");
    }

    private static void forget(String operation, Situation situation, Draft draft) {
        Stream.of(OperationEffect.row(operation), CodeByMail.row(operation))
                .filter(row -> situation.view().get(row).isPresent())
                .forEach(draft::delete);
    }

    private Plan plan(Resource<OperationSpec, OperationStatus> operation, Situation situation) {
        OperationSpec spec = operation.spec();
        Optional<OperationStatus> status =
                operation.status().filter(s -> s.attempt() == spec.attempt());
        if (status.isEmpty()) {
            return begin(operation, situation);
        }
        if (status.get().state().ended()) {
            return clear(operation.id(), situation);
        }
        if (status.get().state() == State.AWAITING_CODE) {
            return await(operation, new Course(status.get(), situation.time()), situation);
        }
        return goOn(operation, status.get(), situation);
    }

    private Plan begin(Resource<OperationSpec, OperationStatus> operation, Situation situation) {
        OperationSpec spec = operation.spec();
        Optional<Job> job = jobs.of(spec.type());
        List<String> log = operation.status().map(OperationStatus::log).orElse(List.of());
        Course course =
                Course.begun(
                                spec.attempt(),
                                job.map(Job::stages).orElse(List.of()),
                                log,
                                situation.time())
                        .line("attempt %d, epoch %s".formatted(spec.attempt(), situation.epoch()));
        if (spec.cancelled()) {
            return write(operation, course.ended(State.CANCELLED, "cancelled"), situation);
        }
        if (job.isEmpty()) {
            String why = "This version does not support the operation '" + spec.type() + "'.";
            return write(operation, course.ended(State.FAILED, why), situation);
        }
        return spec.awaitsCode()
                ? await(operation, course, situation)
                : write(operation, course, situation);
    }

    /**
     * Waits for the confirmation code; cancels the operation when it expires or no tries are left.
     */
    private static Plan await(
            Resource<OperationSpec, OperationStatus> operation,
            Course course,
            Situation situation) {
        ConfirmationCode code = operation.spec().confirmation().orElseThrow();
        if (operation.spec().cancelled()) {
            return write(operation, course.ended(State.CANCELLED, "cancelled"), situation);
        }
        if (code.given()) {
            return write(operation, course.confirmed(), situation);
        }
        if (!code.isOpen(situation.time())) {
            String why =
                    code.triesLeft() == 0
                            ? "Too many wrong codes were entered."
                            : "The code was not entered in time.";
            return write(operation, course.ended(State.CANCELLED, why), situation);
        }
        Duration left = Duration.between(situation.time(), code.until()).plusMillis(1);
        CodeByMail mail = new CodeByMail(operation, situation);
        Draft draft = situation.draft();
        draft.status(operation.key(), mail.told(course.awaiting()).status());
        return mail.plan(draft, operation.name() + " waits for its code").lookingAgain(left);
    }

    private Plan goOn(
            Resource<OperationSpec, OperationStatus> operation,
            OperationStatus status,
            Situation situation) {
        Course course = new Course(status, situation.time());
        if (!isOfThisReign(operation, situation)) {
            return takeOver(operation, course, situation);
        }
        boolean told = false;
        for (News news : situation.news()) {
            if (news.effect() instanceof OperationEffect effect
                    && effect.spec().attempt() == status.attempt()) {
                course =
                        isInterrupted(operation, news)
                                ? course.line("leadership was uncertain; resuming")
                                : course.told(news, operation.spec().cancelled());
                told = true;
            }
        }
        return told
                ? write(operation, course, situation)
                : Plan.NOTHING.with(new OperationEffect(operation.id(), operation.spec()));
    }

    /**
     * Returns whether a resumable job stopped only because leadership was unconfirmed. It must then
     * be restarted, by this master or the next, instead of failing.
     */
    private boolean isInterrupted(Resource<OperationSpec, OperationStatus> operation, News news) {
        return news instanceof News.Failed(var _, var problem)
                && problem.code().equals(Scope.UNCONFIRMED)
                && !operation.spec().cancelled()
                && isResumable(operation);
    }

    private boolean isResumable(Resource<OperationSpec, OperationStatus> operation) {
        return jobs.of(operation.spec().type()).map(Job::resumable).orElse(false);
    }

    private static boolean isOfThisReign(
            Resource<OperationSpec, OperationStatus> operation, Situation situation) {
        Running running = new Running(operation.spec().attempt(), situation.epoch());
        return situation
                .view()
                .get(OperationEffect.row(operation.id()))
                .map(Row::value)
                .map(v -> Json.read(v, Running.class))
                .equals(Optional.of(running));
    }

    /** Resumes or fails an operation started in an earlier leader term. */
    private Plan takeOver(
            Resource<OperationSpec, OperationStatus> operation,
            Course course,
            Situation situation) {
        if (operation.spec().cancelled()) {
            return write(operation, course.ended(State.CANCELLED, "cancelled"), situation);
        }
        return isResumable(operation)
                ? write(
                        operation,
                        course.line("taken over in epoch " + situation.epoch()),
                        situation)
                : write(
                        operation,
                        course.ended(
                                State.FAILED,
                                "The active master changed, and this operation cannot be resumed."
                                        + " Retry it."),
                        situation);
    }

    /** Writes the status and, while the operation runs, its marker row. */
    private static Plan write(
            Resource<OperationSpec, OperationStatus> operation,
            Course course,
            Situation situation) {
        OperationStatus now = course.status();
        Draft draft = situation.draft();
        draft.status(operation.key(), now);
        String row = OperationEffect.row(operation.id());
        String words =
                "%s '%s' attempt %d: %s"
                        .formatted(
                                operation.spec().type(),
                                operation.name(),
                                now.attempt(),
                                EnumNames.of(now.state()));
        if (now.state().ended()) {
            forget(operation.id(), situation, draft);
            tell(operation, now, situation, draft);
            return Plan.of(draft, words);
        }
        byte[] running = Json.bytes(new Running(now.attempt(), situation.epoch()));
        if (!isOfThisReign(operation, situation)) {
            draft.put(row, running);
        }
        return Plan.of(draft, words).with(new OperationEffect(operation.id(), operation.spec()));
    }

    private static void tell(
            Resource<OperationSpec, OperationStatus> operation,
            OperationStatus now,
            Situation situation,
            Draft draft) {
        boolean failed = now.state() == State.FAILED;
        Severity severity = failed ? Severity.WARNING : Severity.NOTICE;
        String text =
                "Operation '%s' (%s) has ended: %s.%s"
                        .formatted(
                                operation.name(),
                                operation.spec().type(),
                                EnumNames.of(now.state()),
                                failed ? " " + now.result() : "");
        situation.event(
                draft,
                new EventSpec(severity, "operation_ended", operation.key().toString(), text));
    }
}
