package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How an inbound appears in the server list of an app.
 *
 * @param listed Whether subscriptions have it. An unlisted inbound still serves the apps that know it.
 * @param displayName What apps call it, if not its name. It may contain {USERNAME}, {DATA_USAGE}, {DATA_LIMIT},
 *     {DATA_LEFT}, {DAYS_LEFT} and {EXPIRE_DATE}.
 * @param position Its place in apps, from 1. Inbounds with 0 come last.
 */
@Copyable
public record InboundListing(
        @Setting(byDefault = "true") boolean listed,
        @Setting(byDefault = "\"\"") String displayName,

        @Setting(byDefault = "0", min = 0, max = InboundListing.MAX_POSITION)
        int position)
        implements InboundListingBuilder.With {
    /** The last place. */
    public static final int MAX_POSITION = 100_000;

    /** Matches a placeholder in a display name. Its group is the name of a {@link Variable}. */
    public static final Pattern PLACEHOLDER = Pattern.compile("\\{([A-Z_]+)}");

    /** Listed last, under the inbound's own name. */
    public static final InboundListing DEFAULT = new InboundListing(true, "", 0);

    /** What a display name can say about the user. The names are Marzban's. */
    public enum Variable {
        USERNAME,
        DATA_USAGE,
        DATA_LIMIT,
        DATA_LEFT,
        DAYS_LEFT,
        EXPIRE_DATE;

        /** Returns the variable with exactly this name, if there is one. */
        public static Optional<Variable> named(String name) {
            return Stream.of(values()).filter(each -> each.name().equals(name)).findFirst();
        }
    }

    public InboundListing {
        if (!displayName.isEmpty()) {
            FieldChecks.name("displayName", displayName);
        }
        PLACEHOLDER
                .matcher(displayName)
                .results()
                .forEach(found -> FieldChecks.require(
                        Variable.named(found.group(1)).isPresent(),
                        "displayName",
                        "has the unknown variable %s. The known ones are %s."
                                .formatted(found.group(), List.of(Variable.values()))));
        FieldChecks.range("position", position, 0, MAX_POSITION);
    }
}
