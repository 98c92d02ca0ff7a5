package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.language.MessageCatalog;
import java.util.Locale;

/** Formats byte counts for VPN users. */
public final class AmountFormatter {

    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};

    private AmountFormatter() {}

    /** Formats bytes in decimal units, such as {@code 1.5 GB}. */
    public static String bytes(long count) {
        return bytes(count, MessageCatalog.ENGLISH);
    }

    /** Formats bytes with the units and the decimal separator of a language. */
    public static String bytes(long count, MessageCatalog messages) {
        double amount = count;
        int unit = 0;
        while (amount >= 999.95 && unit < UNITS.length - 1) {
            amount /= 1000;
            unit++;
        }
        String digits = String.format(Locale.ROOT, unit == 0 ? "%.0f" : "%.1f", amount);
        String number = digits.replaceFirst("\\.0$", "").replace(".", messages.text("decimalSeparator"));
        return messages.text("unit." + UNITS[unit], number);
    }
}
