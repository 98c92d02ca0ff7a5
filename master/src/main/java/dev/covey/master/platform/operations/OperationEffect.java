package dev.covey.master.platform.operations;

import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.control.Effect;

/**
 * The effect that runs one attempt of a long-running operation.
 *
 * @param operation the operation's id
 */
public record OperationEffect(String operation, OperationSpec spec) implements Effect {
    public static final String PREFIX = "e/operation/";

    @Override
    public String id() {
        return "operation " + operation + " " + spec.attempt();
    }

    @Override
    public String row() {
        return row(operation);
    }

    /** Returns the row with the results of the steps that an operation does not repeat. */
    public static String stepsRow(String operation) {
        return row(operation) + "/steps";
    }

    public static String row(String operation) {
        return PREFIX + operation;
    }
}
