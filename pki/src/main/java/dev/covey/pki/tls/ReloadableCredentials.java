package dev.covey.pki.tls;

import dev.covey.pki.identity.TlsCredentials;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Holds TLS credentials that can be replaced without restarting servers or clients. Thread-safe. */
public final class ReloadableCredentials {

    private final AtomicReference<Held> held;

    /** Creates a holder with the initial credentials. */
    public ReloadableCredentials(TlsCredentials first) {
        held = new AtomicReference<>(new Held(0, first, null));
    }

    /** Returns the credentials for the next handshake. */
    public TlsCredentials current() {
        return held.get().credentials;
    }

    /** Replaces the credentials. Established connections are unaffected. */
    public void swap(TlsCredentials next) {
        held.updateAndGet(old -> new Held(old.number + 1, next, old.credentials));
    }

    /** Returns the current version number, for {@link #named}. */
    long number() {
        return held.get().number;
    }

    /**
     * Returns the current or previous credentials by version. TLS fetches alias, key and chain in separate calls, and a
     * concurrent swap must not mix them.
     */
    @Nullable
    TlsCredentials named(long number) {
        Held now = held.get();
        if (number == now.number) {
            return now.credentials;
        }
        return number == now.number - 1 ? now.previous : null;
    }

    private record Held(
            long number,
            TlsCredentials credentials,
            @Nullable TlsCredentials previous) {}
}
