package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import java.time.Instant;

/**
 * A confirmation code that an administrator must enter before an operation starts.
 *
 * @param code eight digits, sealed
 * @param until expiry, in cluster time
 * @param triesLeft remaining attempts, 0-5
 * @param given whether the correct code was entered in time
 */
public record ConfirmationCode(SealedSecret code, Instant until, int triesLeft, boolean given) {

    /** Maximum number of attempts. */
    public static final int TRIES = 5;

    public ConfirmationCode {
        FieldChecks.range("triesLeft", triesLeft, 0, TRIES);
    }

    /** Creates an unconfirmed code with all attempts left. */
    public static ConfirmationCode of(SealedSecret code, Instant until) {
        return new ConfirmationCode(code, until, TRIES, false);
    }

    /** Returns whether the code can still be entered. */
    public boolean isOpen(Instant now) {
        return !given && triesLeft > 0 && now.isBefore(until);
    }

    /** Returns the state after one more attempt. */
    public ConfirmationCode tried(boolean right) {
        return new ConfirmationCode(code, until, triesLeft - 1, right);
    }
}
