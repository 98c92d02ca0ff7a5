package dev.covey.pki.keys;

import dev.covey.pki.RandomSource;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Generates random UUIDs (RFC 9562, version 4), which VLESS clients use as credentials. */
public final class UuidGenerator {

    private UuidGenerator() {}

    /** A UUID in lower case: 122 random bits. */
    public static String generate(RandomSource random) {
        ByteBuffer bytes = ByteBuffer.wrap(random.bytes(16));
        long high = (bytes.getLong() & ~0xF000L) | 0x4000L;
        long low = (bytes.getLong() & 0x3FFFFFFFFFFFFFFFL) | 0x8000000000000000L;
        return new UUID(high, low).toString();
    }
}
