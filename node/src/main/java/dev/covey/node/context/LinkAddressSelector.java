package dev.covey.node.context;

import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.node.contact.ChosenAddresses;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Selects one address of a network link that has several: the advertised, the private or the IPv6 address. The selector
 * tests the addresses in the background. The test is a TLS handshake, because another machine may have the same private
 * address. The selected address is kept for as long as it works. Thread-safe; never blocks.
 */
final class LinkAddressSelector {

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration RECHECK = Duration.ofSeconds(30);
    private static final Duration FORGET = Duration.ofMinutes(10);
    private static final int CONNECT_MILLIS = 2_000;
    private static final int HANDSHAKE_MILLIS = 10_000;

    private final ChosenAddresses chosen;
    private final Function<String, SSLContext> tls;
    private final Executor threads;
    private final LongSupplier nanos;

    /** When each network link is due for its next test. */
    private final Map<Target, Long> due = new HashMap<>();

    private record Target(String node, List<String> hosts) {}

    /**
     * Creates a selector.
     *
     * @param tls returns a context that trusts only the node with the given id
     */
    LinkAddressSelector(
            ChosenAddresses chosen, Function<String, SSLContext> tls, Executor threads, LongSupplier nanos) {
        this.chosen = chosen;
        this.tls = tls;
        this.threads = threads;
        this.nanos = nanos;
    }

    /**
     * Returns the address to connect to now, and starts a test if one is due.
     *
     * @param port one at which the node presents its member certificate
     */
    String host(String node, NodeLink link, int port) {
        Target target = new Target(node, link.hosts());
        if (target.hosts().size() > 1 && claim(target)) {
            threads.execute(() -> schedule(target, test(node, link, port) ? RECHECK : RETRY));
        }
        return chosen.host(node, link);
    }

    private synchronized boolean claim(Target target) {
        long now = nanos.getAsLong();
        if (now - due.getOrDefault(target, now) < 0) {
            return false;
        }
        due.values().removeIf(at -> now - at > FORGET.toNanos());
        schedule(target, RECHECK.multipliedBy(2)); // longer than a test takes
        return true;
    }

    private synchronized void schedule(Target target, Duration delay) {
        due.put(target, nanos.getAsLong() + delay.toNanos());
    }

    private boolean test(String node, NodeLink link, int port) {
        Set<String> hosts = new LinkedHashSet<>(List.of(chosen.host(node, link)));
        hosts.addAll(link.hostsFrom(LocalAddresses.list()));
        for (String host : hosts) {
            if (answers(node, host, port)) {
                chosen.choose(node, link, host);
                return true;
            }
        }
        return false;
    }

    private boolean answers(String node, String host, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            try (SSLSocket secured =
                    (SSLSocket) tls.apply(node).getSocketFactory().createSocket(socket, node, port, true)) {
                SSLParameters parameters = TlsContexts.client(ServerNames.ofNode(node));
                parameters.setApplicationProtocols(new String[] {"h2"}); // for the agents' port
                secured.setSSLParameters(parameters);
                secured.startHandshake();
                return true;
            }
        } catch (IOException e) {
            return false;
        }
    }
}
