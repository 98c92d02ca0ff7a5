package dev.covey.agent.elastic.balancer.floating;

import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.model.net.HostLiterals;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.FloatingAddressStatus;
import dev.covey.wire.v1.ItemStatus;
import java.io.IOException;
import java.net.Inet4Address;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one keepalived for each floating address that this worker's load balancers name. Blocks; for one thread. */
public final class FloatingAddressDriver {

    private static final Logger LOG = LoggerFactory.getLogger(FloatingAddressDriver.class);

    private record Held(Inet4Address address, KeepalivedProcess keepalived, ConnectionHandover handover) {}

    private final Path directory;
    private final HostState host;
    private final Map<String, Held> addresses = new HashMap<>();

    /**
     * Creates a driver; touches nothing.
     *
     * @param directory holds the driver's files; must not be shared with another agent
     */
    public FloatingAddressDriver(Path directory, HostState host) {
        this.directory = directory;
        this.host = host;
    }

    /**
     * Competes for the addresses of load balancers, and adds the outcome to their statuses.
     *
     * @param statuses by {@code prefix} and the load balancer's id
     */
    public void claim(Collection<BalancerItem> balancers, Map<String, ItemStatus> statuses, String prefix) {
        Function<BalancerItem, ItemStatus> statusOf =
                each -> statuses.getOrDefault(prefix + each.getId(), ItemStatus.getDefaultInstance());
        byAddress(balancers).forEach((address, sharing) -> {
            FloatingAddressStatus outcome = claim(held(address), AddressClaim.of(sharing, statusOf));
            sharing.forEach(each -> statuses.computeIfPresent(
                    prefix + each.getId(),
                    (_, status) -> status.toBuilder().setFloating(outcome).build()));
        });
    }

    /** Gives up the addresses that none of these load balancers names, including those of an earlier agent. */
    public void keepOnly(Collection<BalancerItem> balancers) {
        String[] known = directory.toFile().list();
        Set<String> unwanted = new TreeSet<>(addresses.keySet());
        unwanted.addAll(known == null ? List.of() : List.of(known));
        unwanted.removeAll(byAddress(balancers).keySet());
        unwanted.stream().filter(HostLiterals::isCanonicalIpv4).forEach(this::remove);
    }

    private static Map<String, List<BalancerItem>> byAddress(Collection<BalancerItem> balancers) {
        return balancers.stream()
                .filter(each -> HostLiterals.isCanonicalIpv4(each.getFloating().getAddress()))
                .collect(Collectors.groupingBy(
                        each -> each.getFloating().getAddress(), TreeMap::new, Collectors.toList()));
    }

    private Held held(String text) {
        return addresses.computeIfAbsent(text, _ -> {
            Inet4Address address = Inet4Address.ofLiteral(text);
            return new Held(
                    address,
                    new KeepalivedProcess(address, directory.resolve(text), host.programs()),
                    new ConnectionHandover(address, host));
        });
    }

    private static FloatingAddressStatus claim(Held held, AddressClaim claim) {
        FloatingAddressStatus.Builder status = FloatingAddressStatus.newBuilder()
                .setKnowsPredecessor(!claim.predecessor().isEmpty());
        try {
            AddressSubnet subnet = AddressSubnet.of(held.address());
            held.handover().apply(subnet, claim);
            held.keepalived().apply(subnet, claim);
            return status.setHeld(subnet.has(held.address())).build();
        } catch (IOException e) {
            return status.setProblem(String.valueOf(e.getMessage())).build();
        }
    }

    private void remove(String address) {
        Held held = held(address);
        addresses.remove(address);
        try {
            try {
                held.keepalived().remove();
            } finally {
                held.handover().remove();
            }
        } catch (IOException e) {
            LOG.warn("could not give up the floating address {}: {}", address, e.toString());
        }
    }
}
