package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.model.Resource;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.util.Optional;

/**
 * A caller who arrives from loopback or from a node's own address, as through an SSH tunnel. The firewall lets that
 * pass, so the masters refuse it themselves once the rules close the console to the public.
 *
 * @param master id of the master that the caller is connected to
 */
record TunnelledCaller(String master, InetAddress client) {
    /** Returns a request's caller, if it is one. Root on a master always gets in, and so does a listed network. */
    static Optional<TunnelledCaller> of(ApiCall call, FirewallInventory inventory, String self) {
        Resources resources = inventory.resources();
        InetAddress client = ForwardedHeaders.origin(call.request(), resources);
        String master = ForwardedHeaders.node(call.request(), resources)
                .filter(_ -> ForwardedHeaders.is(call.request()))
                .map(Resource::id)
                .orElse(self);
        return Optional.of(new TunnelledCaller(master, client))
                .filter(_ ->
                        (client.isLoopbackAddress() || inventory.nodeAt(client).isPresent())
                                && resources.exposure().consoleNetworks().isEmpty()
                                && !call.caller().actor().name().startsWith(LocalRoot.ACTOR_PREFIX));
    }

    /** Explains why a version would shut this caller out, if it would. */
    Optional<String> lockout(FirewallSnapshot snapshot, StoredFirewall.Version version) {
        return Optional.of(
                        "You would be locked out: the rules close the console to the public, and you arrive from %s, which is the cluster's own address. Add it to the console's networks, or connect from an address that the rules allow."
                                .formatted(HostLiterals.text(client)))
                .filter(_ -> snapshot.closesHttpsPort(version, master, client));
    }
}
