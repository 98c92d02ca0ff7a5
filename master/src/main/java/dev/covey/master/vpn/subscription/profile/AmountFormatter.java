package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.language.MessageCatalog;
import dev.covey.model.units.ByteSizes;

/** Formats byte counts for VPN users. */
public final class AmountFormatter {

    private AmountFormatter() {}

    /** Formats bytes with the units and the decimal separator of a language. */
    public static String bytes(long count, MessageCatalog messages) {
        ByteSizes.Amount amount = ByteSizes.decimal(count);
        return messages.text("unit." + amount.unit(), amount.number().replace(".", messages.text("decimalSeparator")));
    }
}
