package dev.covey.agent.vpn;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.VpnDriver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the inbounds and users that the VPN driver serves, and sends it only the differences. A change is recorded
 * only if it succeeds, so failed ones are retried. Not thread-safe.
 */
final class OpenInbounds {

    private final VpnDriver driver;
    private final Map<String, OpenInbound> byId = new HashMap<>();

    private static final class OpenInbound {
        final String fingerprint;
        final Map<Long, String> users;

        OpenInbound(String shape, Map<Long, String> users) {
            this.fingerprint = shape;
            this.users = new HashMap<>(users);
        }
    }

    OpenInbounds(VpnDriver driver) {
        this.driver = driver;
    }

    /** Reloads the actual state from the driver. */
    void refresh() throws DriverException {
        byId.clear();
        driver.served().forEach((id, served) -> byId.put(id, new OpenInbound(served.fingerprint(), served.users())));
    }

    /** Closes all inbounds except the given ones. */
    void keepOnly(Set<String> ids) throws DriverException {
        for (String id : List.copyOf(byId.keySet())) {
            if (!ids.contains(id)) {
                driver.close(id);
                byId.remove(id);
            }
        }
    }

    boolean isOpen(String id, String shape) {
        return shape.equals(fingerprintOf(id).orElse(null));
    }

    /** Opens or replaces an inbound with all its users. */
    void open(InboundConfig inbound, Map<Long, String> users) throws DriverException {
        // Remove users first, because connections survive the replacement of an inbound.
        OpenInbound before = byId.get(inbound.id());
        if (before != null) {
            syncUsers(inbound.id(), users);
        }
        driver.open(inbound, users);
        byId.put(inbound.id(), new OpenInbound(inbound.fingerprint(), users));
    }

    /** Sets all users of an open inbound. */
    void syncUsers(String id, Map<Long, String> users) throws DriverException {
        OpenInbound openInbound = byId.get(id);
        if (openInbound == null) {
            return;
        }
        List<Long> leaving = new ArrayList<>();
        Map<Long, String> coming = new HashMap<>();
        openInbound.users.forEach((number, credential) -> {
            if (!credential.equals(users.get(number))) {
                leaving.add(number);
            }
        });
        users.forEach((number, credential) -> {
            if (!credential.equals(openInbound.users.get(number))) {
                coming.put(number, credential);
            }
        });
        change(id, openInbound, leaving, coming);
    }

    /** Updates only the users in {@code among} on an open inbound. */
    void syncUsers(String id, Map<Long, String> admitted, Set<Long> among) throws DriverException {
        OpenInbound openInbound = byId.get(id);
        if (openInbound == null) {
            return;
        }
        List<Long> leaving = new ArrayList<>();
        Map<Long, String> coming = new HashMap<>();
        for (Long number : among) {
            String now = admitted.get(number);
            String before = openInbound.users.get(number);
            if (before != null && !before.equals(now)) {
                leaving.add(number);
            }
            if (now != null && !now.equals(before)) {
                coming.put(number, now);
            }
        }
        change(id, openInbound, leaving, coming);
    }

    /** Returns a view of the users that an inbound has; none if it is not open. */
    Set<Long> users(String id) {
        OpenInbound openInbound = byId.get(id);
        return openInbound == null ? Set.of() : openInbound.users.keySet();
    }

    /** Removes those users in {@code among} whose present credential is not admitted, and adds nobody. */
    void revoke(String id, Map<Long, String> admitted, Set<Long> among) throws DriverException {
        OpenInbound openInbound = Objects.requireNonNull(byId.get(id));
        List<Long> leaving = among.stream()
                .filter(openInbound.users::containsKey)
                .filter(number -> !Objects.equals(openInbound.users.get(number), admitted.get(number)))
                .toList();
        change(id, openInbound, leaving, Map.of());
    }

    private void change(String id, OpenInbound openInbound, List<Long> leaving, Map<Long, String> coming)
            throws DriverException {
        if (!leaving.isEmpty()) {
            driver.removeUsers(id, leaving);
            leaving.forEach(openInbound.users::remove);
        }
        if (!coming.isEmpty()) {
            driver.addUsers(id, coming);
            openInbound.users.putAll(coming);
        }
    }

    private Optional<String> fingerprintOf(String id) {
        return Optional.ofNullable(byId.get(id)).map(openInbound -> openInbound.fingerprint);
    }
}
