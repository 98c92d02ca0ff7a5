package dev.covey.node.doctor;

import dev.covey.cli.command.StatusReport;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.node.directory.NodeFile;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The health of the cluster, derived from one {@link ClusterObservation}. All status commands print from it, so they
 * agree.
 */
final class ClusterDiagnosis {

    private final ClusterObservation seen;
    private final QuorumVerdict quorum;

    ClusterDiagnosis(ClusterObservation seen) {
        this.seen = seen;
        this.quorum = QuorumVerdict.of(seen);
    }

    /** The findings that every status command shows if they are not ok. */
    List<CheckResult> findings() {
        List<CheckResult> findings = new ArrayList<>(new NodeChecks(seen).findings());
        findings.addAll(new NetworkChecks(seen).findings());
        findings.add(quorum.finding());
        return findings;
    }

    StatusReport report() {
        ObjectNode status = seen.answered() ? (ObjectNode) seen.best().deepCopy() : fromDisk();
        ObjectNode masters = status.withObjectProperty("masters");
        if (seen.hasQuorum() && !status.path("active").asBoolean(false)) {
            masters.withObjectProperty("quorum").put("certain", true).put("summary", quorum.summary());
        }
        if (!seen.hasQuorum()) {
            correctMasters(masters);
            correctCluster(status.withObjectProperty("cluster").putObject("status"));
            status.at("/nodes/items").forEach(node -> forgetState((ObjectNode) node));
        }
        List<String> problems = findings().stream()
                .filter(result -> result.verdict() != CheckResult.Verdict.OK)
                .map(CheckResult::line)
                .toList();
        return new StatusReport(status.path("cluster"), masters, status.path("nodes"), problems, seen.answered());
    }

    /** Without an answer, a node knows itself and the addresses of the masters. */
    private ObjectNode fromDisk() {
        NodeFile file = seen.self().file();
        ObjectNode status = Json.object();
        status.putObject("cluster").put("id", file.clusterId()).put("name", file.clusterName());
        ArrayNode masters = status.putObject("masters").putArray("items");
        ArrayNode nodes = status.putObject("nodes").putArray("items");
        ArrayNode roles = nodes.addObject()
                .put("id", file.nodeId())
                .put("name", file.name())
                .put("publicAddress", file.publicAddress())
                .putArray("roles");
        file.roles().stream().sorted().forEach(role -> roles.add(EnumNames.of(role)));
        for (String id : seen.replies().keySet()) {
            masters.addObject().put("node", id).put("name", seen.name(id));
            if (!id.equals(file.nodeId())) {
                nodes.addObject()
                        .put("id", id)
                        .put("name", seen.name(id))
                        .put("publicAddress", seen.host(id))
                        .putArray("roles")
                        .add("master");
            }
        }
        return status;
    }

    /** Fills in reachability from the probes, because the database has no answer without quorum. */
    private void correctMasters(ObjectNode masters) {
        boolean present = quorum.state() == QuorumVerdict.State.PRESENT;
        if (present) {
            masters.put("leader", seen.self().session().orElse(""));
        }
        ObjectNode votes = masters.withObjectProperty("quorum");
        votes.put("ok", present)
                .put("certain", quorum.state() != QuorumVerdict.State.UNKNOWN)
                .put("summary", quorum.summary());
        if (seen.answered()) {
            votes.put("reached", QuorumVerdict.reached(seen)).put("mayLose", 0);
        }
        for (JsonNode member : masters.path("items")) {
            ((ObjectNode) member)
                    .put("state", state(member, masters.path("leader").asString("")))
                    .putNull("lagEntries")
                    .putNull("lastContactMillis");
        }
    }

    private String state(JsonNode member, String leader) {
        String id = member.path("node").asString("");
        boolean witness = member.path("witness").asBoolean(false);
        if (id.equals(leader) && !witness) {
            return "active";
        }
        if (!seen.runs(id)) {
            return "unreachable";
        }
        if (!member.has("voter")) {
            return "unknown";
        }
        if (member.path("voter").asBoolean(false)) {
            return witness ? "witness" : "standby";
        }
        return member.path("observer").asBoolean(false) ? "observer" : "learner";
    }

    private void correctCluster(ObjectNode status) {
        boolean absent = quorum.state() == QuorumVerdict.State.ABSENT;
        status.put("state", absent ? "Unavailable" : "Unknown");
        status.put(
                "why",
                absent
                        ? "Nothing can be changed without quorum. Workers that run keep serving users."
                                + " Configuration files are read-only."
                        : "No master with quorum answers this machine. Configuration files are" + " read-only here.");
        status.putArray("warnings");
    }

    /** Nobody updates the stored state of a node without quorum. */
    private static void forgetState(ObjectNode node) {
        node.remove(List.of("slow", "degraded"));
        ObjectNode status = node.putNull("live").withObjectProperty("status");
        if (status.has("state")) {
            status.set("lastKnown", status.path("state"));
        }
        status.put("state", "Unknown");
    }
}
