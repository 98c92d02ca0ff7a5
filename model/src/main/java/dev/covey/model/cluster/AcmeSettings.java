package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import java.time.Instant;

/**
 * The ACME service (RFC 8555) that issues a publicly trusted certificate for the masters or a domain.
 *
 * @param directory URL of the service's directory
 * @param email contact address of the account; may be empty
 * @param since when this was configured, in cluster time
 */
public record AcmeSettings(String directory, String email, Instant since) {

    /** The type of the operation that obtains the certificate. */
    public static final String OPERATION = "public-certificate";

    /** The directory URL of Let's Encrypt. */
    public static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

    public AcmeSettings {
        FieldChecks.text("directory", directory, 9, 255);
        FieldChecks.that(
                directory.matches("(https|acme)://[!-~]+"),
                "directory",
                "the URL of an ACME directory, such as " + LETS_ENCRYPT,
                directory);
        FieldChecks.text("email", email, 0, 255);
        FieldChecks.that(
                email.isEmpty() || email.matches("[^\\s@,?&]+@[^\\s@,?&]+"),
                "email",
                "an address such as anna@example.org",
                email);
    }
}
