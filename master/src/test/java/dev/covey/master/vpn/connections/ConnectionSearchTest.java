package dev.covey.master.vpn.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.wire.v1.ConnectionMatch;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.SearchConnections;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ConnectionSearchTest {

    private boolean exitAnswers = true;

    @Test
    void theExitResolvesNamesAndImplausibleAnswersAreDropped() {
        ConnectionSearchView result = search();
        assertThat(result.items())
                .map(each -> each.userName() + " " + each.destination())
                .containsExactly("anna tcp:victim.example:22", "(deleted user 9) tcp:1.1.1.1:22");
        assertThat(result.gaps()).isEmpty();
    }

    @Test
    void aSilentExitIsNamedAsAGap() {
        exitAnswers = false;
        ConnectionSearchView result = search();
        assertThat(result.items()).hasSize(1);
        assertThat(result.gaps()).containsExactly("Inbound 'i': node 'exit' did not answer.");
    }

    private ConnectionSearchView search() {
        MemoryCluster cluster = MemoryCluster.of("m");
        cluster.elect("m");
        new ResourceSeeder(cluster.store("m"))
                .node("entry", NodeRole.WORKER)
                .node("exit", NodeRole.WORKER)
                .user("anna", 1)
                .inbound("i", "entry", "")
                .hops("i", "exit")
                .change(
                        VpnKinds.INBOUND,
                        "i",
                        spec -> spec.withSettings(
                                ResourceSeeder.changed(spec.settings(), Map.of("connectionLogSeconds", 600))));
        Resources resources = new Resources(cluster.store("m").view());
        ConnectionSearch search = new ConnectionSearch(
                resources,
                this::answer,
                SearchConnections.newBuilder()
                        .addHosts("1.1.1.1")
                        .setFrom(100)
                        .setTo(200)
                        .setNow(300)
                        .build());
        search.search(resources.require(VpnKinds.INBOUND, "i"));
        return search.result();
    }

    private ConnectionReport answer(String node, NodeRequest.Builder request) {
        assertThat(node).isEqualTo(request.hasResolveNames() ? "exit" : "entry");
        if (request.hasResolveNames() && !exitAnswers) {
            throw new ProblemException(new Problem.Unavailable("No answer.", Duration.ZERO));
        }
        ConnectionReport.Builder report = ConnectionReport.newBuilder()
                .setOldest(50)
                .addNames("victim.example")
                .addMatches(match(9, "tcp:1.1.1.1:22", 160))
                .addMatches(match(1, "tcp:1.1.1.1:22", Long.MAX_VALUE));
        if (request.getSearchConnections().getHostsList().contains("victim.example")) {
            report.addMatches(match(1, "tcp:victim.example:22", 150));
        }
        return report.build();
    }

    private static ConnectionMatch.Builder match(long user, String destination, long second) {
        return ConnectionMatch.newBuilder()
                .setUser(user)
                .setDestination(destination)
                .setFirst(second)
                .setLast(second);
    }
}
