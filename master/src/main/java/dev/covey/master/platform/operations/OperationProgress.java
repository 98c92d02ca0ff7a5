package dev.covey.master.platform.operations;

import dev.covey.model.DisplayNames;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.Stage;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.runtime.control.EffectUpdate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the status transitions of an operation. */
public record OperationProgress(OperationStatus status, Instant now) {
    private static final int MAX_LINE = 500;

    /** Returns the initial state of an attempt. */
    public static OperationProgress begun(int attempt, List<String> stages, List<String> log, Instant now) {
        List<Stage> all = stages.stream()
                .map(s -> new Stage(s, State.PENDING, "", Optional.empty(), Optional.empty()))
                .toList();
        return new OperationProgress(new OperationStatus(State.RUNNING, attempt, all, log, ""), now);
    }

    /** Marks the operation as waiting for its confirmation code. */
    public OperationProgress awaiting() {
        return with(State.AWAITING_CODE, status.stages(), status.log(), status.result());
    }

    /** Marks the operation as confirmed and running. */
    public OperationProgress confirmed() {
        return with(State.RUNNING, status.stages(), status.log(), status.result())
                .line("the code was given");
    }

    public OperationProgress line(String line) {
        if (line.isBlank()) {
            return this;
        }
        List<String> log = new ArrayList<>(status.log());
        log.add(brief(line));
        return with(status.state(), status.stages(), log, status.result());
    }

    /** Truncates text to a single short line. */
    private static String brief(String text) {
        String clean = text.replaceAll("\\p{Cntrl}", " ");
        return DisplayNames.prefix(clean, MAX_LINE);
    }

    /** Applies an update from the running effect. */
    public OperationProgress apply(EffectUpdate update, boolean cancelled) {
        return switch (update) {
            case EffectUpdate.Progress(var effect, String stage, String line) ->
                at(stage).line(line);
            case EffectUpdate.Done(var effect, String result) -> done(result);
            case EffectUpdate.Failed(var effect, var problem) ->
                ended(cancelled ? State.CANCELLED : State.FAILED, problem.message());
        };
    }

    /** Marks a stage as running and all earlier stages as succeeded. */
    private OperationProgress at(String name) {
        int reached = -1;
        for (int i = 0; i < status.stages().size(); i++) {
            reached = status.stages().get(i).name().equals(name) ? i : reached;
        }
        List<Stage> stages = new ArrayList<>();
        for (int i = 0; i < status.stages().size(); i++) {
            Stage stage = status.stages().get(i);
            State state = i < reached ? State.SUCCEEDED : i == reached ? State.RUNNING : stage.state();
            stages.add(to(stage, state, ""));
        }
        return with(status.state(), stages, status.log(), status.result());
    }

    private OperationProgress done(String result) {
        List<Stage> stages = status.stages().stream()
                .map(s -> to(s, State.SUCCEEDED, s.message()))
                .toList();
        return with(State.SUCCEEDED, stages, status.log(), result);
    }

    /** Stops the operation early and records the reason on the running stage. */
    public OperationProgress ended(State state, String why) {
        List<Stage> stages = status.stages().stream()
                .map(s -> s.state() == State.RUNNING ? to(s, state, why) : s)
                .toList();
        return with(state, stages, status.log(), brief(why)).line(why);
    }

    private Stage to(Stage stage, State state, String message) {
        if (stage.state() == state) {
            return stage;
        }
        Optional<Instant> started = stage.startedAt().or(() -> Optional.of(now));
        Optional<Instant> ended = state.ended() ? Optional.of(now) : Optional.empty();
        return new Stage(stage.name(), state, message, started, ended);
    }

    private OperationProgress with(State state, List<Stage> stages, List<String> log, String result) {
        return new OperationProgress(new OperationStatus(state, status.attempt(), stages, log, result), now);
    }
}
