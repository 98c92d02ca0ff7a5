package dev.covey.master.cluster.exposure;

import dev.covey.master.platform.server.ListenerSet;
import dev.covey.master.vpn.PortPlan;
import dev.covey.model.HostPort;
import dev.covey.model.Type;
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
        boolean taken = resources
                .get(Type.NODE, self)
                .filter(node -> node.spec().master())
                .filter(node ->
                        new PortPlan(resources, node, "").subscriptionPort().isEmpty())
                .isPresent();
        listeners.reconcile(taken ? Set.of() : Set.of(address));
        warnings = taken
                ? List.of("It does not serve subscriptions on port %d, which its inbound or load balancer uses."
                        .formatted(port))
                : listeners.warning(address).stream().toList();
    }

    /** Says why the port is not open, if it should be. */
    public List<String> warnings() {
        return warnings;
    }

    @Override
    public void close() {
        listeners.close();
    }
}
