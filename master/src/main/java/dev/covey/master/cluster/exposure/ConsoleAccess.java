package dev.covey.master.cluster.exposure;

import dev.covey.master.cluster.firewall.FirewallSnapshot;
import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which client addresses may reach this master's console and API. It reads this master's own copy of the
 * database. Thread-safe.
 */
public final class ConsoleAccess {

    private final Supplier<Resources> local;
    private final String self;
    private final InstantSource time;
    private final List<FirewallSource> sources;
    private volatile @Nullable Snapshot last;

    /**
     * Creates the check.
     *
     * @param local supplies this master's latest view
     * @param self this master's node id
     * @param time cluster time
     */
    public ConsoleAccess(Supplier<Resources> local, String self, InstantSource time, List<FirewallSource> sources) {
        this.local = local;
        this.self = self;
        this.time = time;
        this.sources = sources;
    }

    /**
     * Returns whether the console is served only to listed networks, in which case unauthenticated clients must learn
     * nothing.
     */
    public static boolean isRestricted(Resources resources) {
        return !resources.exposure().consoleNetworks().isEmpty();
    }

    /** Returns whether a client's address admits it. Behind a trusted proxy, the proxy's address must do so too. */
    public boolean admits(RequestPeer peer) {
        Snapshot now = snapshot();
        return now.admits(peer.address()) && now.admits(peer.client());
    }

    /** Returns whether a client must not recognise this master, given the source of its connection as text. */
    public boolean hidesFrom(String source) {
        Snapshot now = snapshot();
        return (now.awaitsDatabase || !now.networks.isEmpty())
                && Optional.of(source)
                        .filter(HostLiterals::isAddress)
                        .flatMap(HostLiterals::parse)
                        .filter(now::admits)
                        .isEmpty();
    }

    /** Returns whether this master admits nobody, because it does not know yet whether the console is restricted. */
    boolean awaitsDatabase() {
        return snapshot().awaitsDatabase;
    }

    /** Returns the networks of the trusted proxies. */
    public List<CidrBlock> trustedProxies() {
        return snapshot().proxies;
    }

    /** Returns the paths of the subscription URLs. */
    public List<String> publishedPaths() {
        return snapshot().paths;
    }

    /**
     * Returns whether a list of networks admits an address. VPN users, instances and the visitors of a masquerade site
     * arrive from the cluster's own addresses or from loopback. So a range does not admit those addresses; a single
     * address does.
     */
    static boolean isListed(List<CidrBlock> networks, InetAddress address, Supplier<FirewallInventory> inventory) {
        return networks.stream()
                .filter(network -> network.contains(address))
                .anyMatch(network -> network.isSingleAddress() || !isOwn(inventory.get(), address));
    }

    private static boolean isOwn(FirewallInventory inventory, InetAddress address) {
        return address.isLoopbackAddress()
                || inventory.nodeAt(address).isPresent()
                || inventory.instanceAt(address).isPresent();
    }

    private Snapshot snapshot() {
        Resources resources = local.get();
        Snapshot known = last;
        if (known == null
                || known.resources.view().revision() != resources.view().revision()) {
            known = new Snapshot(resources);
            last = known;
        }
        return known;
    }

    /** The settings at one revision. It reads the nodes and the firewall only when a request needs them. */
    private final class Snapshot {
        private final Resources resources;
        private final boolean awaitsDatabase;
        private final List<CidrBlock> networks;
        private final List<CidrBlock> proxies;
        private final List<String> paths;
        private final Map<Boolean, Boolean> closedByFamily = new HashMap<>();
        private @Nullable FirewallSnapshot firewall;

        Snapshot(Resources resources) {
            ExposureSettings settings = resources.exposure();
            this.resources = resources;
            this.awaitsDatabase = resources.ownCluster().isEmpty();
            this.networks = ExposureSettings.blocks(settings.consoleNetworks());
            this.proxies = ExposureSettings.blocks(settings.trustedProxies());
            this.paths = settings.paths();
        }

        boolean admits(InetAddress address) {
            if (awaitsDatabase) {
                return false;
            }
            if (!networks.isEmpty()) {
                return isListed(networks, address, () -> firewall().inventory());
            }
            return resources.view().get(StoredFirewall.ROW).isEmpty() || !bypassesFirewall(address);
        }

        /** The firewall always admits nodes and loopback, and with them whoever sends traffic through one. */
        private synchronized boolean bypassesFirewall(InetAddress address) {
            return (address.isLoopbackAddress()
                            || firewall().inventory().nodeAt(address).isPresent())
                    && closedByFamily.computeIfAbsent(
                            address instanceof Inet4Address, _ -> firewall().closesHttpsPort(self, address));
        }

        private synchronized FirewallSnapshot firewall() {
            if (firewall == null) {
                firewall = FirewallSnapshot.read(resources, time.instant(), sources);
            }
            return firewall;
        }
    }
}
