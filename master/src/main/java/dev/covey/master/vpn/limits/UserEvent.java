package dev.covey.master.vpn.limits;

import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;
import java.time.Duration;
import java.util.Locale;

/** The events about a user that are sent to webhooks. */
enum UserEvent {
    FIRST_CONNECTED("has connected for the first time"),
    NEAR_LIMIT("has used 80 % of the data limit"),
    LIMITED("has used up the data limit"),
    EXPIRING("expires within 3 days"),
    EXPIRED("has expired");

    /** How long {@link #EXPIRING} comes before {@link #EXPIRED}. */
    static final Duration EXPIRY_NOTICE = Duration.ofDays(3);

    private final String predicate;

    UserEvent(String predicate) {
        this.predicate = predicate;
    }

    /** Returns it as an event, with a reason such as {@code user_limited}. */
    EventSpec about(Resource<?, ?> user) {
        return new EventSpec(
                EventSpec.Severity.NOTICE,
                "user_" + name().toLowerCase(Locale.ROOT),
                user.key().toString(),
                "User '%s' %s.".formatted(user.name(), predicate));
    }
}
