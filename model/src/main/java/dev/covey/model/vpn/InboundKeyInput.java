package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import java.util.List;
import java.util.Optional;

/**
 * Keys and a certificate that a request gives an inbound. They are sealed, and never stored in this form.
 *
 * @param certificate Your own certificate chain, in PEM.
 * @param key The key of your own certificate, in PEM.
 * @param privateKey An existing Reality key, in base64url.
 * @param shortIds Existing Reality short ids, each 0-16 hexadecimal digits.
 * @param serverKey An existing server key of Shadowsocks 2022, in base64.
 */
public record InboundKeyInput(
        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> certificate,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> key,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> privateKey,

        @Setting(writeOnly = true, option = "--short-id", label = "HEX")
        Optional<List<String>> shortIds,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> serverKey) {
    /** No keys. */
    public static final InboundKeyInput NONE = new InboundKeyInput(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public InboundKeyInput {
        FieldChecks.require(
                certificate.isPresent() == key.isPresent(), "key", "and the certificate must be given together.");
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "InboundKeyInput[redacted]";
    }
}
