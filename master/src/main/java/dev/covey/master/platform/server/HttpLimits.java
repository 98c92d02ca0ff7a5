package dev.covey.master.platform.server;

import java.time.Duration;

/**
 * The limits of one HTTP listener.
 *
 * @param connections the most open connections in each of three groups: connections that have sent nothing, anonymous
 *     connections and authenticated connections
 * @param headerBytes the most header bytes of one request
 * @param streams the most concurrent streams of one HTTP/2 connection
 * @param idle how long a connection may be idle between two requests
 * @param readTimeout the time limit for a connection's first request, including the handshake, and for the body of
 *     every request
 * @param writeTimeout how long a client may refuse to read its response
 */
public record HttpLimits(
        int connections, int headerBytes, int streams, Duration idle, Duration readTimeout, Duration writeTimeout) {

    /** A request may have this many header fields, on every listener. */
    static final int MAX_HEADER_FIELDS = 100;

    /** An open connection may cost this much, TLS and buffers included. */
    private static final long CONNECTION_BYTES = 128 << 10;

    private static final int MAX_CONNECTIONS = 4096;
    private static final int MIN_CONNECTIONS = 256;

    /** For the port that everyone can reach. */
    public static final HttpLimits PUBLIC = new HttpLimits(
            connections(Runtime.getRuntime().maxMemory()),
            16 * 1024,
            64,
            Duration.ofSeconds(75),
            Duration.ofSeconds(15),
            Duration.ofSeconds(30));

    /** One network may have this many anonymous connections, and as many requests in progress. */
    int perNetwork() {
        return Math.max(streams, connections / 4);
    }

    /** Anonymous connections may fill a quarter of the heap. */
    private static int connections(long heapBytes) {
        long fit = heapBytes / 4 / CONNECTION_BYTES;
        return Math.clamp(fit, MIN_CONNECTIONS, MAX_CONNECTIONS);
    }
}
