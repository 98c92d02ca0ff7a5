package dev.covey.master.platform.command;

import dev.covey.model.SealedSecret;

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
     * @throws dev.covey.model.ProblemException if it cannot be opened
     */
    String open(String row, SealedSecret sealed);
}
