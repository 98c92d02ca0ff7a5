package dev.covey.master.platform.command;

import dev.covey.model.SealedSecret;

/** Decrypts sealed secrets from the store. Safe for use by many threads. */
@FunctionalInterface
public interface SecretUnsealer {
    /**
     * Returns the plaintext.
     *
     * @param row the key of the row that holds the secret
     * @throws dev.covey.model.ProblemException if it cannot be unsealed
     */
    String open(String row, SealedSecret secret);
}
