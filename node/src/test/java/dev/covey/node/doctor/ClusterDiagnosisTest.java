package dev.covey.node.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.cli.api.Api;
import dev.covey.cli.command.StatusReport;
import dev.covey.master.cluster.membership.connectivity.PortProbe;
import dev.covey.master.cluster.membership.connectivity.PortProbe.Result;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.node.directory.NodeFile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Three masters a, b and c, as a sees them. Each one's address is its name. */
final class ClusterDiagnosisTest {
    private static final List<String> MASTERS = List.of("a", "b", "c");

    private final Map<String, MasterReply> replies = new TreeMap<>();
    private final Map<String, Result> closed = new HashMap<>();
    private final Map<String, PathFault> paths = new HashMap<>();
    private Predicate<String> lacks = _ -> false;
    private List<Integer> links = List.of();

    private void answer(String leader, String... who) {
        for (String id : who) {
            ObjectNode status = Json.object().put("active", id.equals(leader));
            status.putObject("cluster").putObject("status").put("state", "Active");
            ObjectNode masters = status.putObject("masters").put("leader", leader);
            masters.putObject("quorum").put("ok", !leader.isEmpty()).put("reached", 2);
            for (String each : MASTERS) {
                masters.withArray("items").addObject().put("node", each).put("voter", true);
                ObjectNode node = status.withArray("/nodes/items")
                        .addObject()
                        .put("id", each)
                        .put("name", each);
                node.putObject("ports").put("raft", 8445);
                for (int link : links) {
                    node.withArray("links").addObject().put("number", link).put("address", host(each, link));
                }
                node.putObject("status").put("state", "Ready");
            }
            replies.put(id, new MasterReply.Answered(Api.Status.of(status), Duration.ZERO));
        }
    }

    private static String host(String node, int link) {
        return link == 0 ? node : node + link;
    }

    private Stream<PortProbe> probes(String from, String to) {
        return (links.isEmpty() ? Stream.of(0) : links.stream())
                .flatMap(link -> Stream.of(8443, 8444, 8445).map(port -> new HostPort(host(to, link), port)))
                .map(address -> new PortProbe(to, address, result(from + ">" + address)));
    }

    private Result result(String path) {
        return closed.entrySet().stream()
                .filter(rule -> path.matches(rule.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Result.OPEN);
    }

    private StatusReport report() {
        Map<String, List<PortProbe>> probes = new TreeMap<>();
        for (String from : MASTERS) {
            if (replies.computeIfAbsent(from, _ -> new MasterReply.Unreachable()) instanceof MasterReply.Answered) {
                probes.put(
                        from,
                        MASTERS.stream()
                                .filter(to -> !to.equals(from))
                                .flatMap(to -> probes(from, to))
                                .toList());
            }
        }
        NodeFile file = new NodeFile(
                "c-1",
                "lab",
                "a",
                "a",
                Set.of(NodeRole.MASTER),
                "",
                List.of(new NodeLink(0, "a", 5), new NodeLink(1, "10.1.0.1", 0)),
                "a",
                NodePorts.at(8440),
                "0.0.0.0",
                Optional.empty(),
                Optional.empty(),
                true);
        LocalNodeState self = new LocalNodeState(
                file, true, false, Optional.empty(), new DiskSpace(1L << 40, 1L << 40), "10.0.0.9", lacks);
        return new ClusterDiagnosis(new ClusterObservation(self, replies, probes, paths)).report();
    }

    private void assertReport(String state, String... problems) {
        StatusReport report = report();
        boolean quorum = state.equals("Active");
        assertThat(report.cluster().at("/status/state").asString()).isEqualTo(state);
        assertThat(report.masters().at("/quorum/ok").asBoolean()).isEqualTo(quorum);
        assertThat(report.nodes().at("/items/1/status/state").asString()).isEqualTo(quorum ? "Ready" : "Unknown");
        assertThat(String.join("\n", report.problems())).contains(problems);
    }

    @Test
    void aHealthyClusterHasNoProblems() {
        answer("b", "a", "b", "c");
        assertThat(report().problems()).isEmpty();
    }

    @Test
    void mastersThatRunWithoutALeaderAreStuck() {
        answer("", "a", "b", "c");
        assertReport("Unavailable", "3 of 3 voters run, but have no leader", "covey quorum recover");
    }

    @Test
    void aBlockedDatabasePortNeedsNoRecovery() {
        answer("", "a", "b", "c");
        closed.put(".*:8445", Result.SILENT);
        assertReport("Unavailable", "'a', 'c' cannot reach b:8445", "Open it in both directions");
        assertThat(report().problems()).noneMatch(problem -> problem.contains("recover"));
    }

    @Test
    void aMasterWithoutQuorumShowsTheActiveMastersStatusAndTheBlockedDirection() {
        answer("", "a");
        answer("b", "b", "c");
        closed.put("b>a:8445", Result.SILENT);
        assertReport("Active", "'b' cannot reach a:8445 (the other direction works)");
    }

    @Test
    void anIsolatedMasterReportsTheClusterStateAsUnknown() {
        answer("", "a");
        closed.put(".*", Result.SILENT);
        assertReport("Unknown", "this machine is cut off", "The others may have a quorum");
    }

    @Test
    void mastersThatRefuseConnectionsAreReportedAsStopped() {
        answer("", "a");
        closed.put(".*", Result.REFUSED);
        assertReport("Unavailable", "1 of 3 votes, 2 needed", "systemctl start covey");
    }

    @Test
    void aFrozenMasterAndOneThatRejectsThisNodeAreNamed() {
        answer("a", "a");
        replies.put("b", new MasterReply.TimedOut());
        replies.put("c", new MasterReply.Rejected("bad certificate"));
        assertReport("Active", "b: accepts connections, but", "c: does not accept this node");
    }

    @Test
    void aChangedAddressIsNotBlamedOnAFirewallAndItsRemedyKeepsTheOtherLinks() {
        answer("b", "a", "b", "c");
        closed.put(".>a.*", Result.SILENT);
        lacks = "a"::equals;
        assertThat(report().problems())
                .singleElement()
                .asString()
                .contains("covey node readdress a --link0 10.0.0.9,priority=5 --link1 10.1.0.1");
    }

    @Test
    void withQuorumVotesComeFromTheDatabaseAndNotFromOpenPorts() {
        answer("b", "a");

        assertThat(report().masters().at("/quorum/reached").asInt()).isEqualTo(2);
        assertThat(report().masters().at("/quorum/summary").asString()).startsWith("yes (2 of 3");
    }

    @Test
    void aDeadLinkIsOneProblemAndOneClosedPortIsNotADeadLink() {
        links = List.of(0, 1);
        answer("b", "a", "b", "c");
        closed.put(".>.:.*", Result.SILENT);
        assertThat(report().problems()).singleElement().asString().contains("link0 is down, link1 is in use");

        closed.clear();
        closed.put(".>b:8445", Result.SILENT);
        assertThat(report().problems()).singleElement().asString().contains("cannot reach b:8445");
    }

    @Test
    void aSilentPortUnderPacketLossIsNotBlamedOnAFirewallAlone() {
        answer("b", "a", "b", "c");
        paths.put("b", new PathFault.PacketLoss(90, 400));
        closed.put("a>b:8445", Result.SILENT);
        assertReport("Active", "packet loss: 90 of 400", "Packet loss may be the cause");
    }
}
