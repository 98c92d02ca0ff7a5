package dev.covey.node.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PreflightChecksTest {

    @TempDir
    Path temp;

    @Test
    void aTakenPortIsNamedWithTheRemedy() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodePorts ports = new NodePorts(taken.getLocalPort(), 1, 1, 1);
            assertThat(PreflightChecks.ports("127.0.0.1", ports, Set.of(NodeRole.MASTER)))
                    .anySatisfy(fault -> assertThat(fault)
                            .contains("port " + taken.getLocalPort())
                            .contains("in use")
                            .contains("--port-base"));
            assertThat(PreflightChecks.ports("127.0.0.1", ports, Set.of(NodeRole.WORKER)))
                    .isEmpty();
        }
    }

    @Test
    void aWitnessNeedsOnlyOnePort() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            NodePorts ports = new NodePorts(port, port, port, port);
            assertThat(PreflightChecks.ports("127.0.0.1", ports, Set.of(NodeRole.MASTER)))
                    .hasSize(3);
            assertThat(PreflightChecks.ports("127.0.0.1", ports, Set.of(NodeRole.WITNESS)))
                    .hasSize(1);
        }
    }

    @Test
    void aDirectoryWithFreeSpacePasses() {
        assertThat(PreflightChecks.disk(temp.resolve("not/there/yet"))).isEmpty();
    }

    @Test
    void anUnwritableDirectoryFails() {
        assertThat(PreflightChecks.disk(Path.of("/proc/covey"))).isNotEmpty();
    }

    @Test
    void anAddressOfAnotherMachineFails() {
        assertThat(PreflightChecks.addresses(List.of("127.0.0.1"))).isEmpty();
        assertThat(PreflightChecks.addresses(List.of("192.0.2.77"))).hasSize(1);
    }
}
