package dev.covey.agent.vpn;

import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.UserItem;
import java.util.List;

/**
 * A VPN user that the masters have assigned to this worker. {@code toString} omits the key.
 *
 * @param routes route ids; empty for every inbound
 * @param expiresAtMillis cluster time; 0 for never
 */
record AssignedUser(long number, String nodeKey, List<String> routes, long expiresAtMillis) {

    AssignedUser {
        routes = List.copyOf(routes);
    }

    static AssignedUser of(UserItem item) {
        return new AssignedUser(item.getNumber(), item.getNodeKey(), item.getRoutesList(), item.getExpiresAtMillis());
    }

    String credential(String inbound) {
        return UserCredentials.forInbound(nodeKey, inbound);
    }

    boolean mayUse(String route) {
        return routes.isEmpty() || routes.contains(route);
    }

    boolean expired(long clusterMillis) {
        return expiresAtMillis != 0 && expiresAtMillis <= clusterMillis;
    }

    @Override
    public String toString() {
        return "Member[" + number + "]";
    }
}
