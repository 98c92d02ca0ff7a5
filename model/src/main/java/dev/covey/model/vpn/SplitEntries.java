package dev.covey.model.vpn;

import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Puts the entries of split lists into the one notation that all apps accept. Thread-safe. */
public final class SplitEntries {

    private static final int MAX_LENGTH = 253;
    private static final Pattern WILDCARD = Pattern.compile("^[*+]?\\.");
    private static final Pattern DOMAIN = Pattern.compile("([a-z0-9][a-z0-9-]{0,62}\\.)*[a-z][a-z0-9-]{0,62}");

    private SplitEntries() {}

    /** Returns a domain in lower-case ASCII (RFC 3490), without a leading wildcard; empty if the text is none. */
    public static Optional<String> domain(String text) {
        try {
            return Optional.of(text)
                    .filter(given -> given.length() <= MAX_LENGTH)
                    .map(given -> IDN.toASCII(WILDCARD.matcher(given).replaceFirst(""))
                            .toLowerCase(Locale.ROOT))
                    .filter(DOMAIN.asMatchPredicate());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns an address or range in CIDR notation; empty if the text is neither. */
    public static Optional<String> network(String text) {
        return CidrBlock.tryParse(text).map(range -> HostLiterals.text(range.address()) + "/" + range.bits());
    }
}
