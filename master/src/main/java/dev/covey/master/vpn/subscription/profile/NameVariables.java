package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.units.ByteSizes;
import dev.covey.model.vpn.InboundListing;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Matcher;

/**
 * Fills in the placeholders of display names for one user. Amounts read as they do on the user's page.
 *
 * @param now cluster time
 */
public record NameVariables(String user, AccountSummary account, Instant now) {
    private static final String UNLIMITED = "∞";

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
        return ByteSizes.decimal(Math.max(0, bytes)).toString();
    }
}
