package dev.covey.master.vpn.limits;

import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;
import java.util.Locale;

/** The events about a user that are sent to webhooks. */
public enum UserEvent {
    FIRST_CONNECTED("has connected for the first time"),
    NEAR_LIMIT("has used 80 % of the data limit"),
    LIMITED("has used up the data limit"),
    EXPIRING("expires soon"),
    EXPIRED("has expired");

    /** The share of the limit at which {@link #NEAR_LIMIT} comes. */
    public static final int NEAR_LIMIT_PERCENT = 80;

    private final String predicate;

    UserEvent(String predicate) {
        this.predicate = predicate;
    }

    /** Returns its type of message, such as {@code user_limited}. */
    public String reason() {
        return "user_" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns it as an event. */
    EventSpec about(Resource<?, ?> user) {
        return new EventSpec(
                EventSpec.Severity.NOTICE,
                reason(),
                user.key().toString(),
                "User '%s' %s.".formatted(user.name(), predicate));
    }
}
