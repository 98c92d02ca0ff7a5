package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;

/**
 * An SSH public key for logging in to instances. Covey never sees the private key.
 *
 * @param publicKey The public key: one line as in {@code authorized_keys}, without options.
 */
public record KeypairSpec(
        @Setting(fixed = true, format = ValueFormat.FILE, optionDefault = "${sys:user.home}/.ssh/id_ed25519.pub")
        String publicKey)
        implements ResourceSpec {

    private static final int MAX_LENGTH = 8192;

    public KeypairSpec {
        publicKey = checked("publicKey", publicKey);
    }

    /** Returns a public key without surrounding white space, or refuses it in the name of a field. */
    static String checked(String field, String text) {
        String publicKey = text.strip();
        FieldChecks.text(field, publicKey, 1, MAX_LENGTH);
        FieldChecks.require(
                publicKey.matches("(ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/]{40,}={0,2}( [^\\r\\n]*)?"),
                field,
                publicKey.startsWith("-----")
                        ? "is a private key. Use its .pub file."
                        : "must be a public key in OpenSSH format, as in a .pub file.");
        return publicKey;
    }
}
