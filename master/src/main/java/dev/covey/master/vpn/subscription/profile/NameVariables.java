package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.vpn.InboundListing;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;

/**
 * Fills in the placeholders of display names for one user. The values have Marzban's notation, so that imported names
 * stay the same. That includes its units of 1,024, which apps use too.
 *
 * @param now cluster time
 */
public record NameVariables(String user, AccountSummary account, Instant now) {
    private static final String UNLIMITED = "∞";
    private static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB", "PB", "EB");

    /** Returns the name for this user. An unknown placeholder stays as it is. */
    public String fill(String template) {
        return InboundListing.PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(InboundListing.Variable.named(found.group(1))
                        .map(this::value)
                        .orElse(found.group())));
    }

    private String value(InboundListing.Variable variable) {
        return switch (variable) {
            case USERNAME -> user;
            case DATA_USAGE -> amount(account.used());
            case DATA_LIMIT -> account.limit() == 0 ? UNLIMITED : amount(account.limit());
            case DATA_LEFT -> account.limit() == 0 ? UNLIMITED : amount(account.limit() - account.used());
            case DAYS_LEFT ->
                account.expiresAt()
                        .map(end -> Long.toString(
                                end.isAfter(now) ? Duration.between(now, end).toDays() + 1 : 0))
                        .orElse(UNLIMITED);
            case EXPIRE_DATE ->
                account.expiresAt()
                        .map(end -> LocalDate.ofInstant(end, account.timeZone().orElse(ZoneOffset.UTC))
                                .toString())
                        .orElse(UNLIMITED);
        };
    }

    private static String amount(long bytes) {
        if (bytes <= 0) {
            return "0 B";
        }
        int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
        return (Math.round(100 * (bytes / Math.pow(1024, unit))) / 100.0) + " " + UNITS.get(unit);
    }
}
