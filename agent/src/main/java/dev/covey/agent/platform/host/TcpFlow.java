package dev.covey.agent.platform.host;

import java.net.InetSocketAddress;

/**
 * Identifies a TCP connection of this machine by its two endpoints. IPv4-mapped IPv6 addresses are represented as IPv4.
 */
public record TcpFlow(InetSocketAddress local, InetSocketAddress remote) {}
