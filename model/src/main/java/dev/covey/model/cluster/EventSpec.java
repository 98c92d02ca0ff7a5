package dev.covey.model.cluster;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.OpenEnum;
import dev.covey.model.ResourceSpec;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry in the cluster's event log.
 *
 * @param subject key of the affected resource, such as {@code node/…}; may be empty
 * @param reason a stable code, such as {@code node_lost}
 * @param resolves the earlier event whose condition has ended; absent for any other event
 */
@OmitsAbsentFields
public record EventSpec(Severity severity, String reason, String subject, String text, Optional<Resolved> resolves)
        implements ResourceSpec {
    /** The severity and the reason of the event that had announced a condition. */
    public record Resolved(Severity severity, String reason) {}

    /** How serious an event is. */
    @OpenEnum(fallback = "WARNING")
    public enum Severity {
        NOTICE,
        WARNING,
        ALARM
    }

    private static final int MAX_TEXT = 1000;

    public EventSpec {
        // Long names must not make the controller fail that reports about them.
        text = DisplayNames.abbreviated(text, MAX_TEXT);
        FieldChecks.text("reason", reason, 1, 63);
        FieldChecks.text("text", text, 1, MAX_TEXT);
    }

    /** Creates an event that resolves no other. */
    public EventSpec(Severity severity, String reason, String subject, String text) {
        this(severity, reason, subject, text, Optional.empty());
    }

    /** Returns the severity that receivers filter by. Whoever has got an alarm also gets its end. */
    public Severity filterSeverity() {
        return resolves.map(Resolved::severity).orElse(severity);
    }

    /** Returns its reason, and that of the event which it resolves. */
    public Stream<String> filterReasons() {
        return Stream.concat(Stream.of(reason), resolves.map(Resolved::reason).stream());
    }
}
