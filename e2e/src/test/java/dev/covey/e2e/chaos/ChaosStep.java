package dev.covey.e2e.chaos;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An operation or a fault that the schedule can draw.
 *
 * @param targets the nodes that it can act on, as {@link ChaosCluster#resolve} takes them; empty if it needs none
 * @param prepare waits for what the step needs; the timeline excuses nothing yet
 * @param action does the step, checks Covey's answers, and ends its fault even if a check fails
 * @param cleanUp undoes what is left after all overlapping steps have ended, also after a failure
 */
record ChaosStep(
        String name,
        StepKind kind,
        List<String> targets,
        Consumer<StepContext> prepare,
        Consumer<StepContext> action,
        Consumer<StepContext> cleanUp) {

    static ChaosStep of(String name, StepKind kind, Consumer<StepContext> action, String... targets) {
        return new ChaosStep(name, kind, List.of(targets), _ -> {}, action, _ -> {});
    }

    static List<ChaosStep> all() {
        return Stream.of(
                        OperationSteps.ALL,
                        TrashSteps.ALL,
                        MembershipSteps.ALL,
                        FaultSteps.ALL,
                        HostileSteps.ALL,
                        BlackoutSteps.ALL)
                .flatMap(List::stream)
                .toList();
    }

    ChaosStep after(Consumer<StepContext> preparation) {
        return new ChaosStep(name, kind, targets, preparation, action, cleanUp);
    }

    ChaosStep undoneBy(Consumer<StepContext> undo) {
        return new ChaosStep(name, kind, targets, prepare, action, undo);
    }
}
