package dev.covey.runtime.ids;

/** A thread-safe source of random ids, secrets and jitter, which simulations replace with a seeded one. */
public interface IdGenerator {

    /** A new random UUID (version 4) in its usual lower-case form. */
    String id();

    /** Returns cryptographically secure random bytes. */
    byte[] secret(int length);

    /** A number from 0 inclusive to {@code bound} exclusive, for jitter and choices. */
    long below(long bound);

    /** Returns a generator backed by the operating system's randomness. */
    static IdGenerator secure() {
        return new SecureIdGenerator();
    }
}
