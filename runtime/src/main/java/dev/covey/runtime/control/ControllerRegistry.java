package dev.covey.runtime.control;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.RowMutation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The engine's set of controllers, which enforces unique names and a single writer per row. Immutable. */
public final class ControllerRegistry {
    private record Input(String prefix, Controller reader) {}

    private final List<Controller> controllers;
    private final List<Input> inputs = new ArrayList<>();

    /**
     * Registers the controllers.
     *
     * @throws IllegalArgumentException if two share a name or could write the same row
     */
    public ControllerRegistry(List<Controller> controllers) {
        this.controllers = List.copyOf(controllers);
        Map<String, Controller> names = new HashMap<>();
        Map<ControllerOutput, Controller> writers = new HashMap<>();
        for (Controller controller : controllers) {
            if (names.putIfAbsent(controller.name(), controller) != null) {
                throw new IllegalArgumentException("two controllers '" + controller.name() + "'");
            }
            controller.outputs().forEach(output -> claim(writers, output, controller));
            controller.inputs().forEach(prefix -> inputs.add(new Input(prefix, controller)));
        }
    }

    private static void claim(Map<ControllerOutput, Controller> writers, ControllerOutput output, Controller claimant) {
        writers.forEach((taken, writer) -> {
            if (taken.overlaps(output) && !writer.name().equals(claimant.name())) {
                throw new IllegalArgumentException("'%s' must have one writer, and both '%s' and '%s' claim it."
                        .formatted(output.prefix(), writer.name(), claimant.name()));
            }
        });
        writers.put(output, claimant);
    }

    /** Returns all controllers in registration order. */
    public List<Controller> controllers() {
        return controllers;
    }

    /** Returns the controllers that have a row among their inputs, in registration order. */
    List<Controller> readersOf(String row) {
        List<Controller> readers = new ArrayList<>();
        for (Input input : inputs) {
            if (row.startsWith(input.prefix()) && !readers.contains(input.reader())) {
                readers.add(input.reader());
            }
        }
        return readers;
    }

    /** The controller with a name. */
    public Optional<Controller> named(String name) {
        return controllers.stream().filter(c -> c.name().equals(name)).findFirst();
    }

    /**
     * Rejects a plan that writes outside its controller's outputs. Every controller may append events.
     *
     * @throws IllegalStateException because this is a bug in the controller
     */
    void check(Controller controller, ReconcilePlan plan) {
        for (RowMutation mutation : plan.changes()) {
            boolean allowed = isNewEvent(mutation)
                    || controller.outputs().stream()
                            .filter(o -> !o.onlyNew() || isNew(mutation, plan))
                            .anyMatch(o -> mayWrite(o, mutation.key()));
            if (!allowed) {
                throw new IllegalStateException(
                        "controller '%s' may not write '%s'".formatted(controller.name(), mutation.key()));
            }
        }
    }

    private static boolean isNewEvent(RowMutation mutation) {
        return mutation instanceof RowMutation.Put && mutation.key().startsWith(Key.specPrefix(CoreKinds.EVENT));
    }

    private static boolean isNew(RowMutation mutation, ReconcilePlan plan) {
        return mutation instanceof RowMutation.Put
                && plan.conditions().contains(new CommitCondition.RowAt(mutation.key(), 0));
    }

    /** The row itself, or the name and status rows that go with a resource that is deleted. */
    private static boolean mayWrite(ControllerOutput output, String row) {
        if (row.startsWith(output.prefix())) {
            return true;
        }
        boolean resource = output.prefix().startsWith("r/");
        String kind = resource ? output.prefix().substring(1) : "";
        return resource && (row.startsWith("n" + kind) || row.startsWith("s" + kind));
    }
}
