package dev.covey.node.context;

import dev.covey.pki.tls.MasterTrustManager;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Keeps a client for each master. Each client trusts only its master, and presents this node's certificate.
 * Thread-safe.
 */
public final class MasterClients {

    private final NodeContext context;
    private final Duration connectTimeout;
    private final Map<String, NodeHttpsClient> clients = new ConcurrentHashMap<>();

    public MasterClients(NodeContext context, Duration connectTimeout) {
        this.context = context;
        this.connectTimeout = connectTimeout;
    }

    public NodeHttpsClient of(String master) {
        return clients.computeIfAbsent(master, _ -> {
            NodeKeyStore keys = context.store();
            var trust = new MasterTrustManager(keys::authorities, master::equals);
            var tls = TlsContexts.context(new ReloadingKeyManager(keys.member()), trust);
            return new NodeHttpsClient(
                    tls, ServerNames.ofCluster(keys.authorities()), connectTimeout, context.tasks()::deliver);
        });
    }

    /** A client would keep using a connection whose other end has lost power. */
    public void discard(String master, NodeHttpsClient client) {
        clients.remove(master, client);
        client.close();
    }

    public void discardIf(Predicate<String> unwanted) {
        clients.forEach((master, client) -> {
            if (unwanted.test(master)) {
                discard(master, client);
            }
        });
    }
}
