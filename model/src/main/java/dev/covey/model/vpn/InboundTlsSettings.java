package dev.covey.model.vpn;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.List;
import java.util.Locale;

/**
 * The names in an inbound's handshake, and where its certificate comes from.
 *
 * @param serverNames The names that apps may ask for; they are given the first. TLS needs one. Reality defaults to the
 *     masquerade site.
 * @param selfSigned Whether Covey signs its certificate itself, instead of ordering one by ACME.
 * @param acmeDirectory The ACME directory to order from, which accepts its terms. Defaults to that of the masters, or
 *     to Let's Encrypt.
 */
public record InboundTlsSettings(
        @Setting(byDefault = "[]", option = "--server-name", label = "HOST")
        List<String> serverNames,

        @Setting(byDefault = "false") boolean selfSigned,

        @Setting(byDefault = "\"\"", label = "URL") @Destination
        String acmeDirectory) {
    public InboundTlsSettings {
        serverNames = serverNames.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        FieldChecks.maxCount("serverNames", serverNames.size(), 64);
        serverNames.forEach(name -> FieldChecks.host("serverNames", name));
        FieldChecks.require(
                acmeDirectory.matches("|(https|acme)://[!-~]{2,240}"), "acmeDirectory", "must be an https URL.");
    }
}
