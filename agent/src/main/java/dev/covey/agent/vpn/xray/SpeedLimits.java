package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.Item;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Keeps the core's speed limits equal to those of the assigned users. For one thread. */
final class SpeedLimits {
    /** So many users fit into one request to the core. */
    private static final int BATCH = 2000;

    private final Map<Long, Integer> megabitsByUser = new HashMap<>();
    private final Set<Long> unsent = new HashSet<>();
    private boolean coreIsKnown;

    /** Applies a changed assignment of any kind. The core finds the user of an imported account itself. */
    void assign(String key, Optional<Item> item) {
        if (!key.startsWith(AccountNumbers.ITEM_PREFIX)) {
            return;
        }
        long number = Long.parseLong(key.substring(AccountNumbers.ITEM_PREFIX.length()));
        int limit = item.map(each -> each.getUser().getSpeedLimitMbps()).orElse(0);
        if (!AccountNumbers.isImported(number) && limit != megabitsByUser.getOrDefault(number, 0)) {
            megabitsByUser.compute(number, (_, _) -> limit == 0 ? null : limit);
            unsent.add(number);
        }
    }

    boolean isEmpty() {
        return megabitsByUser.isEmpty();
    }

    /** Forgets what the core has, because another core runs now. */
    void reset() {
        coreIsKnown = false;
    }

    /** Sends what the core lacks. */
    void sync(CoreConnections core) throws DriverException {
        if (!coreIsKnown) {
            core.clearSpeedLimits();
            unsent.addAll(megabitsByUser.keySet());
            coreIsKnown = true;
        }
        for (List<Long> users :
                unsent.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            core.setSpeedLimits(users.stream()
                    .collect(Collectors.toMap(user -> user, user -> megabitsByUser.getOrDefault(user, 0))));
        }
        unsent.clear();
    }
}
