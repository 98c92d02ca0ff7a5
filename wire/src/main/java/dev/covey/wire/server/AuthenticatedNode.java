package dev.covey.wire.server;

/**
 * The node at the other end of a connection, as verified by mutual TLS.
 *
 * @param node the node id in the certificate
 * @param keyPin SHA-256 of the public key, hex
 * @param address the remote address, for display
 */
public record AuthenticatedNode(String node, String keyPin, String address) {}
