package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import java.time.Instant;

/**
 * A password, key or token that instances and image pulls refer to by name. The API never returns its value.
 *
 * @param value sealed for the secret's row
 * @param version from 1; rises when the value changes
 * @param changedAt when it got this value
 * @param generated whether Covey chose the value
 * @param user the user name, if the value is the password of a registry; else empty
 */
@Copyable
public record SecretSpec(SealedSecret value, int version, Instant changedAt, boolean generated, String user)
        implements ResourceSpec, SecretSpecBuilder.With {

    /** The largest value, in bytes of UTF-8. */
    public static final int MAX_BYTES = 32 * 1024;

    public SecretSpec {
        FieldChecks.range("version", version, 1, Integer.MAX_VALUE);
        FieldChecks.text("user", user, 0, 256);
    }
}
