package dev.covey.agent.worker;

import dev.covey.agent.driver.DriverException;
import dev.covey.agent.driver.Inbound;
import dev.covey.agent.driver.VpnDriver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the inbounds and users that the VPN driver serves, and sends it only the differences. A
 * change is recorded only if it succeeds, so failed ones are retried. Not thread-safe.
 */
final class Gates {

    private final VpnDriver driver;
    private final Map<String, Gate> gates = new HashMap<>();

    private static final class Gate {
        final String shape;
        final Map<Long, String> users;

        Gate(String shape, Map<Long, String> users) {
            this.shape = shape;
            this.users = new HashMap<>(users);
        }
    }

    Gates(VpnDriver driver) {
        this.driver = driver;
    }

    /** Reloads the actual state from the driver. */
    void learn() throws DriverException {
        gates.clear();
        driver.served()
                .forEach((id, served) -> gates.put(id, new Gate(served.shape(), served.users())));
    }

    /** Closes all inbounds except the given ones. */
    void keepOnly(Set<String> ids) throws DriverException {
        for (String id : List.copyOf(gates.keySet())) {
            if (!ids.contains(id)) {
                driver.close(id);
                gates.remove(id);
            }
        }
    }

    boolean isOpen(String id, String shape) {
        return shape.equals(shapeOf(id).orElse(null));
    }

    /** Opens or replaces an inbound with all its users. */
    void open(Inbound inbound, Map<Long, String> users) throws DriverException {
        // Remove users first, because connections survive the replacement of an inbound.
        Gate before = gates.get(inbound.id());
        if (before != null) {
            settle(inbound.id(), users);
        }
        driver.open(inbound, users);
        gates.put(inbound.id(), new Gate(inbound.shape(), users));
    }

    /** Sets all users of an open inbound. */
    void settle(String id, Map<Long, String> users) throws DriverException {
        Gate gate = gates.get(id);
        if (gate == null) {
            return;
        }
        List<Long> leaving = new ArrayList<>();
        Map<Long, String> coming = new HashMap<>();
        gate.users.forEach(
                (number, credential) -> {
                    if (!credential.equals(users.get(number))) {
                        leaving.add(number);
                    }
                });
        users.forEach(
                (number, credential) -> {
                    if (!credential.equals(gate.users.get(number))) {
                        coming.put(number, credential);
                    }
                });
        change(id, gate, leaving, coming);
    }

    /** Updates only the users in {@code among} on an open inbound. */
    void settle(String id, Map<Long, String> admitted, Set<Long> among) throws DriverException {
        Gate gate = gates.get(id);
        if (gate == null) {
            return;
        }
        List<Long> leaving = new ArrayList<>();
        Map<Long, String> coming = new HashMap<>();
        for (Long number : among) {
            String now = admitted.get(number);
            String before = gate.users.get(number);
            if (before != null && !before.equals(now)) {
                leaving.add(number);
            }
            if (now != null && !now.equals(before)) {
                coming.put(number, now);
            }
        }
        change(id, gate, leaving, coming);
    }

    private void change(String id, Gate gate, List<Long> leaving, Map<Long, String> coming)
            throws DriverException {
        if (!leaving.isEmpty()) {
            driver.expel(id, leaving);
            leaving.forEach(gate.users::remove);
        }
        if (!coming.isEmpty()) {
            driver.admit(id, coming);
            gate.users.putAll(coming);
        }
    }

    private Optional<String> shapeOf(String id) {
        return Optional.ofNullable(gates.get(id)).map(gate -> gate.shape);
    }
}
