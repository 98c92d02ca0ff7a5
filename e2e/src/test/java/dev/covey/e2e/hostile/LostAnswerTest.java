package dev.covey.e2e.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.node.bootstrap.NodeJoiner;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine that is let in and never hears of it, because its connection is cut. */
@Tag("acceptance")
final class LostAnswerTest {

    private static final int OTHER_PORTS = FreePorts.block();

    @TempDir
    Path directory;

    @Test
    void aJoinWithALostResponseIsRetriedAndCreatesOneNode() throws Exception {
        try (LoopbackNode node = new LoopbackNode(directory)) {
            RootApiClient api = new RootApiClient(node);
            JoinString string = JoinString.parse(api.joinString(600));
            List<String> notes = new ArrayList<>();
            // The first handshake is dropped, as by a slow master, and repeated. The master dies twice during its
            // checks, in connections 3 and 5, each of which a new handshake follows. Connection 8 joins.
            try (ConnectionCuttingProxy slow = new ConnectionCuttingProxy(node.port(3), Set.of(1, 3, 5), () -> true);
                    ConnectionCuttingProxy proxy =
                            new ConnectionCuttingProxy(slow.port(), Set.of(8), () -> lettingIn(api))) {
                JoinString through = new JoinString(
                        List.of(new HostPort("127.0.0.1", proxy.port())),
                        string.authorityDigest(),
                        string.secretId(),
                        string.secret(),
                        string.roles(),
                        string.expiresAt());
                DataDirectory data = new DataDirectory(directory.resolve("joiner"));
                NodeFile joined = new NodeJoiner(Clock.system(), "development", notes::add).join(through, data, plan());
                assertThat(slow.cut()).isTrue();
                assertThat(proxy.cut()).isTrue();
                assertThat(notes)
                        .anyMatch(note -> note.startsWith("A master has stopped answering"))
                        .anyMatch(note -> note.startsWith("No response yet"));
                assertThat(data.unfinished()).isFalse();
                assertThat(ids(api)).containsExactly(joined.nodeId());
            }
        }
    }

    private static boolean lettingIn(RootApiClient api) {
        return !ids(api).isEmpty();
    }

    private static List<String> ids(RootApiClient api) {
        return api.nodes()
                .path("items")
                .valueStream()
                .filter(n -> n.path("name").asString("").equals("late"))
                .map(n -> n.path("id").asString(""))
                .toList();
    }

    private static NodePlan plan() {
        return new NodePlan(
                "late",
                "",
                List.of(new NodeLink(0, "127.0.0.1", 0)),
                "127.0.0.1",
                NodePorts.at(OTHER_PORTS),
                "127.0.0.1",
                Optional.empty(),
                Optional.empty());
    }
}
