package dev.covey.master.elastic.settings;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.runtime.resource.Resources;
import java.util.HashSet;
import java.util.Set;

/**
 * Allocates the worker ports that forward to elastic instances. Each port is unique across all workers, so that any
 * worker can take any instance.
 */
public final class NodePortAllocator {

    /** The same range as Kubernetes' node ports, which firewalls know. */
    private static final int FIRST = 30_000;

    private static final int LAST = 32_767;

    private final Set<Integer> taken = new HashSet<>();

    /** Returns whether a port is among those that it chooses from. */
    public static boolean isInRange(int port) {
        return port >= FIRST && port <= LAST;
    }

    /** Creates an allocator for one transaction. */
    public NodePortAllocator(Resources resources) {
        ClaimRegistry.of(resources).all().forEach(claim -> {
            if (claim.item() instanceof ClaimedItem.Port port) {
                taken.add(port.number());
            }
        });
    }

    /**
     * Reserves a free port. The search starts at a different port for each instance, because a deleted instance's
     * container holds its port for a few more seconds.
     *
     * @param instance id of the instance that gets the port
     */
    public int next(String instance) {
        int all = LAST - FIRST + 1;
        int begin = Math.floorMod(instance.hashCode(), all);
        for (int i = 0; i < all; i++) {
            int port = FIRST + (begin + i) % all;
            if (taken.add(port)) {
                return port;
            }
        }
        throw new IllegalStateException("there are more instances than ports for them");
    }
}
