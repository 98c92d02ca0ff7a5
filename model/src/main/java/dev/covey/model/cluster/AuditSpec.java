package dev.covey.model.cluster;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;

/**
 * An audit log entry, written in the same transaction as the change it records.
 *
 * @param actor such as {@code admin:anna}, {@code token:ci}, {@code root@NODE}
 * @param action such as {@code user.create}
 * @param subject key of the resource, such as {@code user/…}
 * @param detail one line without secrets; a long one is abbreviated
 */
public record AuditSpec(String actor, String action, String subject, String detail) implements ResourceSpec {

    /** Id suffix of entries caused by unauthenticated clients. They never evict other entries. */
    public static final String ANONYMOUS_ID_SUFFIX = "-anon";

    /** Room for two names, as in {@code token:NAME for admin:NAME}. */
    public static final int MAX_ACTOR = 300;

    private static final int MAX_DETAIL = 500;

    public AuditSpec {
        detail = DisplayNames.abbreviated(detail, MAX_DETAIL);
        FieldChecks.text("actor", actor, 1, MAX_ACTOR);
        FieldChecks.text("action", action, 1, 63);
        FieldChecks.text("subject", subject, 0, 128);
        FieldChecks.text("detail", detail, 0, MAX_DETAIL);
    }

    /**
     * Returns the id suffix of the entries with one source and action. A full log drops from the largest such group.
     */
    public static String idSuffix(String source, String action) {
        return "-" + Integer.toHexString((source + " " + action).hashCode());
    }
}
