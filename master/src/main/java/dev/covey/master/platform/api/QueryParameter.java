package dev.covey.master.platform.api;

import dev.covey.model.Copyable;
import dev.covey.model.Problem;
import java.util.List;
import java.util.Optional;

/**
 * A query parameter. An endpoint lists those that it reads in its {@link EndpointDoc}, and the router refuses all
 * others.
 *
 * @param range the numbers that its handler accepts
 * @param keywords the words that it takes in place of a number
 */
@Copyable
public record QueryParameter(
        String name, ValueType type, String description, Optional<NumberRange> range, List<String> keywords)
        implements QueryParameterBuilder.With {

    /** Asks for a dry run. Every write has it, unless it is {@link EndpointDoc#withoutPlan}. */
    public static final QueryParameter PLAN =
            flag("plan", "Runs the same checks, changes nothing, and answers 200 with what would change.");

    /** Confirms a write that destroys data. Every write that has {@link #PLAN} has it too. */
    public static final QueryParameter DESTROY_DATA =
            flag(Problem.DestroysData.CONFIRMATION, "Confirms the losses that the plan lists in 'destroys', if any.");

    /** The JSON Schema type of a value. */
    public enum ValueType {
        BOOLEAN,
        INTEGER,
        STRING
    }

    /** Inclusive bounds. */
    public record NumberRange(long min, long max) {}

    /** Declares a parameter that is true or false, and false by default. */
    public static QueryParameter flag(String name, String description) {
        return new QueryParameter(name, ValueType.BOOLEAN, description, Optional.empty(), List.of());
    }

    /** Declares a whole number. Its handler checks the range. */
    public static QueryParameter number(String name, String description) {
        return new QueryParameter(name, ValueType.INTEGER, description, Optional.empty(), List.of());
    }

    /** Returns a copy that documents the bounds which its handler checks. */
    public QueryParameter between(long min, long max) {
        return withRange(Optional.of(new NumberRange(min, max)));
    }

    /** Returns a copy that also takes these words. */
    public QueryParameter or(String... words) {
        return withKeywords(List.of(words));
    }

    /** Declares a string. */
    public static QueryParameter text(String name, String description) {
        return new QueryParameter(name, ValueType.STRING, description, Optional.empty(), List.of());
    }

    /** Returns whether a call sets this flag. Refuses values other than true and false. */
    public boolean isSet(ApiCall call) {
        return call.request().target().flag(name);
    }

    /** Returns the decoded value that a call sent, if any. */
    public Optional<String> of(ApiCall call) {
        return call.request().target().parameter(name);
    }
}
