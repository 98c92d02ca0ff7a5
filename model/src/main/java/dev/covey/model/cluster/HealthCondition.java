package dev.covey.model.cluster;

import dev.covey.model.OpenEnum;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that is wrong with a resource now.
 *
 * @param type A stable code, such as node_lost. It is also the reason of the event that announces the condition.
 * @param subject The key of the resource, such as node/ID.
 * @param name The name of the resource.
 * @param since When it was first seen.
 * @param message What is wrong.
 * @param cause Why; empty if the message says all that is known.
 * @param remedy What to do; empty if the cause says it.
 * @param planned Whether planned work has caused it. It raises no alarm while that holds.
 */
public record HealthCondition(
        String type,
        Impact impact,
        String subject,
        String name,
        Instant since,
        String message,
        String cause,
        String remedy,
        boolean planned) {
    /** What a condition means for users, from the least to the most serious. */
    @OpenEnum(fallback = "WARNING")
    public enum Impact {
        /** It is only shown. */
        ADVICE,
        /** Users notice nothing yet. */
        WARNING,
        /** Somebody must act before users notice it. It raises an alarm. */
        URGENT,
        /** Something does not work. It raises an alarm, and the cluster is degraded. */
        FAULT;

        /** Returns the severity of the event that announces such a condition; empty if there is none. */
        public Optional<EventSpec.Severity> severity() {
            return switch (this) {
                case ADVICE -> Optional.empty();
                case WARNING -> Optional.of(EventSpec.Severity.WARNING);
                case URGENT, FAULT -> Optional.of(EventSpec.Severity.ALARM);
            };
        }
    }

    /** Returns the message, the cause and the remedy. */
    public String text() {
        return Stream.of(message, cause, remedy).filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }
}
