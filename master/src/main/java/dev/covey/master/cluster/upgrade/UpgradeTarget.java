package dev.covey.master.cluster.upgrade;

import dev.covey.model.OperationSpec;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Map;

/**
 * The parameters of an upgrade operation. They hold the verified digests, so neither a failover nor a change of the
 * source changes what is installed.
 *
 * @param packages by architecture; empty if nodes return to the version that they kept
 * @param nodes the ids of the nodes to change
 */
record UpgradeTarget(
        String version, Map<String, ReleaseRepository.Artifact> packages, List<String> nodes, int timeoutSeconds) {
    private static final String PARAMETER = "target";

    static UpgradeTarget of(OperationSpec operation) {
        return Json.read(Json.utf8(operation.parameters().getOrDefault(PARAMETER, "")), UpgradeTarget.class);
    }

    Map<String, String> parameters() {
        return Map.of(PARAMETER, Json.text(this));
    }
}
