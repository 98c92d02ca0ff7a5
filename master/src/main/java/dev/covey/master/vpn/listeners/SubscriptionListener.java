package dev.covey.master.vpn.listeners;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.server.ListenerSet;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Keeps a master's subscription port open while the settings ask for it. {@link #reconcile} is for one thread. */
public final class SubscriptionListener implements AutoCloseable {

    private final Supplier<Resources> local;
    private final String self;
    private final String host;
    private final ListenerSet listeners;
    private volatile List<String> warnings = List.of();

    /**
     * Creates a listener that is closed.
     *
     * @param self this master's node id
     * @param host the address to listen on
     */
    public SubscriptionListener(Supplier<Resources> local, String self, String host, ListenerSet listeners) {
        this.local = local;
        this.self = self;
        this.host = host;
        this.listeners = listeners;
    }

    /** Opens, moves or closes the port. Call it every few seconds. */
    public void reconcile() {
        Resources resources = local.get();
        int port = resources.exposure().subscriptionPort();
        if (port == 0) {
            listeners.reconcile(Set.of());
            warnings = List.of();
            return;
        }
        HostPort address = new HostPort(host, port);
        boolean taken = isTaken(ClaimRegistry.of(resources), self, port);
        listeners.reconcile(taken ? Set.of() : Set.of(address));
        warnings = taken
                ? List.of(
                        "It does not serve subscriptions on port %d, which an inbound, a load balancer or an instance uses."
                                .formatted(port))
                : listeners.warning(address).stream().toList();
    }

    /** Says why the port is not open, if it should be. */
    public List<String> warnings() {
        return warnings;
    }

    /** A node that becomes a master, or that a URL names anew, leaves the port to whatever already has it. */
    static boolean isTaken(ClaimRegistry claims, String node, int port) {
        return claims.onPort(node, port)
                .filter(claim -> claim.use() == ClaimUse.SUBSCRIPTIONS)
                .anyMatch(claim -> !claims.isFree(claim.waiting(true)));
    }

    @Override
    public void close() {
        listeners.close();
    }
}
