package dev.covey.master.platform.health;

import dev.covey.model.Copyable;
import dev.covey.model.Key;
import dev.covey.model.ShellWords;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a rule finds wrong at one moment. Its texts must stay the same while the fault does, because each change is a
 * write.
 *
 * @param instance tells apart several findings of one type on one resource; usually empty
 * @param explanations the rows of the conditions that would explain it, and whose alarm it then shares
 */
@Copyable
public record HealthFinding(
        ConditionType type,
        Key subject,
        String name,
        String instance,
        String message,
        String cause,
        String remedy,
        Expectation expectation,
        List<String> explanations)
        implements HealthFindingBuilder.With {
    /** Whether something that a user has asked for accounts for a finding. */
    public enum Expectation {
        NONE(Duration.ZERO),
        /** It has never worked, and is still being set up. That is no condition unless it takes too long. */
        FIRST_START(Duration.ofMinutes(30)),
        /** A restart, an update or a move interrupts it. That is a condition, but raises no alarm for a while. */
        INTERRUPTION(Duration.ofMinutes(10)),
        /** It follows from a setting, such as a drained node. That is a condition, and never raises an alarm. */
        INTENDED(ChronoUnit.FOREVER.getDuration());

        final Duration limit;

        Expectation(Duration limit) {
            this.limit = limit;
        }
    }

    /** Returns a copy with a cause, which ends as a sentence even if another program has written it. */
    public HealthFinding because(String why) {
        return withCause(why.strip().replaceFirst("(?<=[^.!?])$", "."));
    }

    /** Returns a copy whose remedy is a command that takes the resource's name. */
    public HealthFinding see(String command) {
        return withRemedy("See '%s %s'.".formatted(command, ShellWords.lastArgument(name)));
    }

    /** Returns a copy that more conditions can explain. */
    public HealthFinding explainedBy(Stream<String> rows) {
        return withExplanations(Stream.concat(explanations.stream(), rows).toList());
    }

    String row() {
        return type.row(subject) + (instance.isEmpty() ? "" : "-" + instance);
    }
}
