package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.TcpFlow;
import dev.covey.agent.vpn.driver.DriverException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a removed user's untracked connections, such as those from before an agent restart. A connection without a
 * known owner is attributed to the removed user if no other user is online from the same address. Connections from
 * shared addresses are left open.
 */
final class StrayConnectionSweeper {

    private static final Logger LOG = LoggerFactory.getLogger(StrayConnectionSweeper.class);
    private static final int MAX_ONLINE = 5_000;

    private final CoreApi api;
    private final UserConnections connections;
    private final ConnectionKiller killer;

    StrayConnectionSweeper(CoreApi api, UserConnections connections, ConnectionKiller killer) {
        this.api = api;
        this.connections = connections;
        this.killer = killer;
    }

    /** Closes the connections that can be attributed to the user. Returns a warning if others may remain. */
    Optional<String> sweep(long user) {
        try {
            Set<InetAddress> addresses = addresses(user);
            Set<InetAddress> shared = addressesOfOthers(user, addresses);
            List<TcpFlow> strays = new ArrayList<>();
            for (int port : ports()) {
                for (TcpFlow flow : killer.listOnPort(port)) {
                    InetAddress from = flow.remote().getAddress();
                    boolean alone = addresses.contains(from) && !shared.contains(from);
                    if (alone && connections.owners(flow).isEmpty()) {
                        strays.add(flow);
                    }
                }
            }
            LOG.info("user {}: closing {} untracked connections", user, strays.size());
            killer.kill(strays);
            return shared.isEmpty()
                    ? Optional.empty()
                    : Optional.of("User "
                            + user
                            + " is blocked but may keep an old connection, because closing"
                            + " it could disconnect other users at the same address.");
        } catch (DriverException e) {
            LOG.warn("cannot find the connections of user {}", user, e);
            return Optional.empty();
        }
    }

    private List<Integer> ports() throws DriverException {
        return api.tags().stream()
                .flatMap(tag -> CoreTag.parse(tag).stream())
                .map(CoreTag::port)
                .distinct()
                .toList();
    }

    private Set<InetAddress> addresses(long user) throws DriverException {
        Set<InetAddress> addresses = new HashSet<>();
        for (String text : api.addresses(user)) {
            try {
                addresses.add(InetAddress.getByName(text));
            } catch (UnknownHostException e) {
                throw new DriverException("The VPN core reported an invalid address.", e);
            }
        }
        return addresses;
    }

    private Set<InetAddress> addressesOfOthers(long user, Set<InetAddress> among) throws DriverException {
        Set<Long> others = api.online();
        others.remove(user);
        if (others.size() > MAX_ONLINE) {
            return among;
        }
        Set<InetAddress> shared = new HashSet<>();
        for (Long other : others) {
            shared.addAll(addresses(other));
        }
        shared.retainAll(among);
        return shared;
    }
}
