package dev.covey.master.platform.command;

import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import java.util.Optional;

/** Encrypts (seals) and decrypts the secrets that masters keep in the store. Thread-safe. */
public interface StoreSealer {

    /**
     * Encrypts a secret so that only masters can open it, and only for the given row.
     *
     * @param row the key of that row
     */
    SealedSecret seal(String row, String secret);

    /**
     * Opens a secret.
     *
     * @throws ProblemException if it cannot be opened
     */
    String open(String row, SealedSecret sealed);

    /** Returns {@code held} if it is this secret already. Sealing it again would look like a change. */
    default SealedSecret sealUnlessHeld(String row, String secret, Optional<SealedSecret> held) {
        try {
            if (held.isPresent() && open(row, held.get()).equals(secret)) {
                return held.get();
            }
        } catch (ProblemException _) {
            // Setting a secret again is the remedy for one that cannot be opened.
        }
        return seal(row, secret);
    }
}
