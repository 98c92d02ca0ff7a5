package dev.covey.master.platform.health;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.HealthCondition.Impact;
import java.time.Duration;
import java.util.List;

/**
 * A way in which a resource can fail. Features declare theirs as constants.
 *
 * @param code the reason of its events; it never changes, because webhooks filter by it
 * @param delay how long it must last to become a condition
 * @param endCode the reason of the event at its end
 */
public record ConditionType(String code, Impact impact, Duration delay, String endCode) {
    /** Longer than a restart or a failover that works, and short enough for an alarm within a minute. */
    private static final Duration TRANSIENT = Duration.ofSeconds(15);

    /** Declares a type that counts as soon as it is found. */
    public static ConditionType of(String code, Impact impact) {
        return new ConditionType(code, impact, Duration.ZERO, code + "_cleared");
    }

    /** Declares a type that Covey often repairs by itself, so that it counts only if it lasts. */
    public static ConditionType lasting(String code, Impact impact) {
        return new ConditionType(code, impact, TRANSIENT, code + "_cleared");
    }

    /** Returns a finding of this type. The message is a sentence that names the resource. */
    public HealthFinding on(Resource<?, ?> resource, String message) {
        return new HealthFinding(
                this, resource.key(), resource.name(), "", message, "", "", HealthFinding.Expectation.NONE, List.of());
    }

    /** Returns the row of the condition of this type on a resource, for {@link HealthFinding#explainedBy}. */
    public String row(Key subject) {
        return StoredCondition.prefix(subject) + code;
    }
}
