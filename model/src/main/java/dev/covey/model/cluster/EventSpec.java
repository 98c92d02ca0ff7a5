package dev.covey.model.cluster;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.OpenEnum;
import dev.covey.model.ResourceSpec;

/**
 * An entry in the cluster's event log.
 *
 * @param subject key of the affected resource, such as {@code node/…}; may be empty
 * @param reason a stable code, such as {@code node_lost}
 */
public record EventSpec(Severity severity, String reason, String subject, String text) implements ResourceSpec {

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
}
