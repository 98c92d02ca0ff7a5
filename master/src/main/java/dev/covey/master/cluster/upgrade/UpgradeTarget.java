package dev.covey.master.cluster.upgrade;

import dev.covey.model.StoredAt;
import java.util.List;
import java.util.Map;

/**
 * The parameters of an upgrade operation. The parameters hold the verified digests, so neither a failover nor a change
 * of the source changes what is installed.
 *
 * @param packages by architecture; empty if nodes return to the version that they kept
 * @param nodes the ids of the nodes to change
 */
record UpgradeTarget(
        String version, Map<String, ReleaseRepository.Artifact> packages, List<String> nodes, int timeoutSeconds) {
    @StoredAt("parameters/upgrade")
    record Parameters(UpgradeTarget target) {}
}
