package dev.covey.runtime.ids;

import java.security.SecureRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Generates ids and secrets from the operating system's secure random source. */
final class SecureIdGenerator implements IdGenerator {

    private final SecureRandom random = new SecureRandom();

    @Override
    public String id() {
        return UUID.randomUUID().toString();
    }

    @Override
    public byte[] secret(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    @Override
    public long below(long bound) {
        return ThreadLocalRandom.current().nextLong(bound);
    }
}
