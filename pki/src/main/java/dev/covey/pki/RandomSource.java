package dev.covey.pki;

import java.security.SecureRandom;

/**
 * A thread-safe source of cryptographically secure random bytes, which callers inject. The JDK uses its own source for
 * key pairs and signatures.
 */
@FunctionalInterface
public interface RandomSource {

    /** Returns the given number of random bytes. */
    byte[] bytes(int length);

    /** Randomness from a JDK generator. */
    static RandomSource of(SecureRandom random) {
        return length -> {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return bytes;
        };
    }
}
