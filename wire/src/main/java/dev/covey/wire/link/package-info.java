/**
 * Forwards connections between two nodes over redundant network links, so that the connections survive the failure of a
 * link. Each link is a reliable stream; this package adds sequence numbers, acknowledgements and link selection, much
 * like Multipath TCP (RFC 8684). A connection opens at the peer with its first byte, which in TLS comes from the
 * client. Streams, threads and time are injected, so the package depends on neither gRPC nor a clock.
 */
@NullMarked
package dev.covey.wire.link;

import org.jspecify.annotations.NullMarked;
