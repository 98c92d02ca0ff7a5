package dev.covey.node.doctor;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.StatusReport;
import dev.covey.model.json.EnumNames;
import dev.covey.node.directory.NodeFile;
import java.util.ArrayList;
import java.util.List;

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
        Api.Status status = seen.answered() ? Api.Status.of(seen.best().json().deepCopy()) : fromDisk();
        Api.Masters masters = status.editMasters();
        if (seen.hasQuorum() && !status.active()) {
            addVerdict(masters, true);
        }
        if (!seen.hasQuorum()) {
            correctMasters(masters);
            status.editCluster().status(clusterStatus());
            status.nodes().items().forEach(ClusterDiagnosis::forgetState);
        }
        List<String> problems = findings().stream()
                .filter(result -> result.verdict() != CheckResult.Verdict.OK)
                .map(CheckResult::line)
                .toList();
        return new StatusReport(status.clusterJson(), masters.json(), status.nodesJson(), problems, seen.answered());
    }

    /** Without an answer, a node knows itself and the addresses of the masters. */
    private Api.Status fromDisk() {
        NodeFile file = seen.self().file();
        List<Api.Masters.Item> masters = new ArrayList<>();
        List<Api.Node> nodes = new ArrayList<>();
        nodes.add(new Api.Node()
                .id(file.nodeId())
                .name(file.name())
                .publicAddress(file.publicAddress())
                .roles(file.roles().stream().sorted().map(EnumNames::of).toList()));
        for (String id : seen.replies().keySet()) {
            masters.add(new Api.Masters.Item().node(id).name(seen.name(id)));
            if (!id.equals(file.nodeId())) {
                nodes.add(new Api.Node()
                        .id(id)
                        .name(seen.name(id))
                        .publicAddress(seen.host(id))
                        .roles(List.of("master")));
            }
        }
        return new Api.Status()
                .cluster(new Api.Cluster().id(file.clusterId()).name(file.clusterName()))
                .masters(new Api.Masters().items(masters))
                .nodes(new Api.Status.Nodes().items(nodes));
    }

    private void addVerdict(Api.Masters masters, boolean certain) {
        masters.editQuorum().object().put(StatusReport.CERTAIN, certain).put(StatusReport.SUMMARY, quorum.summary());
    }

    /** Fills in reachability from the probes, because the database has no answer without quorum. */
    private void correctMasters(Api.Masters masters) {
        boolean present = quorum.state() == QuorumVerdict.State.PRESENT;
        if (present) {
            masters.leader(seen.self().session().orElse(""));
        }
        Api.Masters.Quorum votes = masters.editQuorum().ok(present);
        addVerdict(masters, quorum.state() != QuorumVerdict.State.UNKNOWN);
        if (seen.answered()) {
            votes.reached(QuorumVerdict.reached(seen)).mayLose(0);
        }
        for (Api.Masters.Item member : masters.items()) {
            member.state(state(member, masters.leader()))
                    .object()
                    .putNull(Api.Masters.Item.LAG_ENTRIES)
                    .putNull(Api.Masters.Item.LAST_CONTACT_MILLIS);
        }
    }

    private String state(Api.Masters.Item member, String leader) {
        String id = member.node();
        boolean witness = member.witness();
        if (id.equals(leader) && !witness) {
            return "active";
        }
        if (!seen.runs(id)) {
            return "unreachable";
        }
        if (!member.hasVoter()) {
            return "unknown";
        }
        if (member.voter()) {
            return witness ? "witness" : "standby";
        }
        return member.observer() ? "observer" : "learner";
    }

    private Api.Cluster.Status clusterStatus() {
        Api.Cluster.Status status = new Api.Cluster.Status();
        boolean absent = quorum.state() == QuorumVerdict.State.ABSENT;
        status.state(absent ? "Unavailable" : "Unknown");
        status.why(
                absent
                        ? "Nothing can be changed without quorum. Workers that run keep serving users."
                                + " Configuration files are read-only."
                        : "No master with quorum answers this machine. Configuration files are" + " read-only here.");
        return status.warnings(List.of());
    }

    /** Nobody updates the stored state of a node without quorum. */
    private static void forgetState(Api.Node node) {
        node.object().remove(List.of(Api.Node.SLOW, Api.Node.DEGRADED)).putNull(Api.Node.LIVE);
        Api.Node.Status status = node.editStatus();
        if (status.hasState()) {
            status.object().put(StatusReport.LAST_KNOWN, status.state());
        }
        status.state("Unknown");
    }
}
