package dev.covey.master.platform.api;

import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.store.StoreLeadership;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * The state that API responses need and that is not in the store. Only the active master knows all of it.
 *
 * @param metrics live figures of the nodes
 * @param views builds the API view of any resource
 * @param caDigest SHA-256 of this cluster's CA, which another console pins when it adds this cluster as a linked
 *     cluster
 * @param time cluster time
 */
public record LiveState(
        ClusterMetrics metrics,
        QuorumMembership quorum,
        StoreLeadership leadership,
        ResourceViews views,
        Supplier<String> caDigest,
        InstantSource time) {}
