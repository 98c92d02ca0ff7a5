package dev.covey.pki.seal;

import java.security.GeneralSecurityException;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import javax.crypto.Cipher;

/**
 * Reuses AES-GCM ciphers. Finding the provider and expanding the key cost several times as much as encrypting a row.
 * Requests run on virtual threads, so a cipher for each thread would never be used twice. Thread-safe.
 */
public final class GcmCipherPool {

    private static final int MAX_IDLE = 4;

    /** Initializes a cipher and uses it for one message. It must not keep the cipher. */
    @FunctionalInterface
    public interface Use<T> {
        T apply(Cipher cipher) throws GeneralSecurityException;
    }

    private final Queue<Cipher> idle = new ArrayBlockingQueue<>(MAX_IDLE);

    /** Lends a cipher without waiting. A cipher whose use has failed is discarded. */
    public <T> T use(Use<T> use) throws GeneralSecurityException {
        Cipher pooled = idle.poll();
        Cipher cipher = pooled == null ? Cipher.getInstance("AES/GCM/NoPadding") : pooled;
        T result = use.apply(cipher);
        idle.offer(cipher);
        return result;
    }
}
