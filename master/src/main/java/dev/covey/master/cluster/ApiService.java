package dev.covey.master.cluster;

import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.pki.identity.TlsCredentials;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Something that runs for as long as a master serves its API, such as a listener on another port. Thread-safe. */
@FunctionalInterface
public interface ApiService extends AutoCloseable {
    /** Says how a port listens that is open to everybody. */
    @FunctionalInterface
    interface PublicListen {
        /** Returns the address, limits and TLS of such a port, given further certificates by server name. */
        EmbeddedHttpServer.Listen with(Function<String, Optional<TlsCredentials>> certificates);
    }

    /** Says what an operator must fix on this master. */
    default List<String> warnings() {
        return List.of();
    }

    @Override
    void close();
}
