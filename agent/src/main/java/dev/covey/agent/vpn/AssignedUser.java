package dev.covey.agent.vpn;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.ImportedSecretItem;
import dev.covey.wire.v1.UserItem;
import java.util.List;
import java.util.Optional;

/**
 * A VPN user that the masters have assigned to this worker. {@code toString} omits the key.
 *
 * @param routes route ids; empty for every inbound
 * @param expiresAtMillis cluster time; 0 for never
 * @param imported present if this is the account of one imported secret, which has no key
 */
record AssignedUser(
        long number, String nodeKey, List<String> routes, long expiresAtMillis, Optional<ImportedSecretItem> imported) {

    AssignedUser {
        routes = List.copyOf(routes);
    }

    static AssignedUser of(UserItem item) {
        return new AssignedUser(
                item.getNumber(),
                item.getNodeKey(),
                item.getRoutesList(),
                item.getExpiresAtMillis(),
                Optional.of(item.getImported()).filter(_ -> item.hasImported()));
    }

    /**
     * Empty for an imported secret that does not fit the inbound; a route can have several protocols and transports.
     */
    Optional<String> credential(AssignedInbound inbound) {
        if (imported.isEmpty()) {
            return Optional.of(UserCredentials.forInbound(nodeKey, inbound.id()));
        }
        ImportedSecretItem secret = imported.get();
        var account = new VpnAccount(secret.getSecret(), secret.getFlow(), secret.getMethod());
        return inbound.inbound()
                .map(InboundConfig::stack)
                .filter(stack -> EnumNames.of(stack.protocol()).equals(secret.getProtocol()) && stack.accepts(account))
                .map(stack -> stack.credential(account));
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
