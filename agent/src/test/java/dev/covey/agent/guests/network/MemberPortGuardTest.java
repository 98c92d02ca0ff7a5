package dev.covey.agent.guests.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.guests.docker.EngineChoice;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.NetworkNamespace;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.Epoch;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MemberPortGroup;
import dev.covey.wire.v1.MemberPortsItem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the real nftables, in a network namespace. Needs root, ip and nft. */
@Tag("integration")
final class MemberPortGuardTest {

    private static final HostPrograms PROGRAMS = HostPrograms.system();
    private static final InetAddress WORKER = InetAddress.ofLiteral("192.0.2.1");
    private static final int MEMBER_PORT = 30_000;
    private static final int CONTAINER_PORT = 8080;

    /** A worker has no engine until its first container. */
    @ParameterizedTest
    @ValueSource(strings = {"Podman", ""})
    void aMembersPortRefusesConnectionsUntilItIsForwarded(String engine, @TempDir Path directory) throws Exception {
        inNewNetwork(() -> {
            guard(engine, directory);
            // Like Podman, the first socket only reserves the port.
            try (var _ = new ServerSocket(MEMBER_PORT);
                    var _ = new ServerSocket(CONTAINER_PORT)) {
                assertThatThrownBy(MemberPortGuardTest::connect).isInstanceOf(ConnectException.class);

                PROGRAMS.pipe("""
                        table ip engine {
                        chain output {
                        type nat hook output priority -100;
                        tcp dport %d dnat to 192.0.2.1:%d
                        }
                        }
                        """.formatted(MEMBER_PORT, CONTAINER_PORT), "nft", "-f", "-");
                return connect();
            }
        });
    }

    @Test
    void dockersProxyServesAMembersPortThatIsNotForwarded(@TempDir Path directory) throws Exception {
        inNewNetwork(() -> {
            guard("Docker", directory);
            try (var _ = new ServerSocket(MEMBER_PORT)) {
                return connect();
            }
        });
    }

    private static void guard(String engine, Path directory) throws IOException {
        Path record = directory.resolve("engine");
        if (!engine.isEmpty()) {
            SecretFile.write(record, engine + "\n");
        }
        Item item = Item.newBuilder()
                .setKey("member-ports/node")
                .setMemberPorts(MemberPortsItem.newBuilder()
                        .addLocal(MemberPortGroup.newBuilder().addPorts(MEMBER_PORT)))
                .build();
        DesiredState desired = new DesiredState();
        assertThat(desired.acceptEpoch(new Epoch(1, 1))).isTrue();
        assertThat(desired.replace(Map.of(item.getKey(), item), SetHash.EMPTY.xor(SetHash.of(item))))
                .isTrue();
        try (TaskRunner tasks = new TaskRunner("test")) {
            HostState host = HostState.unwatched(PROGRAMS, tasks, Clock.system());
            var _ = new MemberPortGuard(
                            "node",
                            desired,
                            host,
                            new StatusReporter(),
                            () -> EngineChoice.mayProxyPorts(record, Map.of()))
                    .step(0);
            assertThat(MemberPortGuard.table("node", host).exists()).isTrue();
        }
    }

    private static boolean connect() throws IOException {
        try (Socket socket = new Socket(WORKER, MEMBER_PORT)) {
            return socket.isConnected();
        }
    }

    /** The namespace ends with its thread. */
    private static void inNewNetwork(Callable<Boolean> connects) throws Exception {
        assumeTrue(
                PROGRAMS.tryRun("unshare", "--net", "nft", "add table ip probe"),
                "needs root, network namespaces and nft");
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            NetworkNamespace.enterNew();
            PROGRAMS.output("ip", "link", "set", "lo", "up");
            PROGRAMS.output("ip", "address", "add", WORKER.getHostAddress(), "dev", "lo");
            return connects.call();
        });
        Thread.ofPlatform().start(task);
        assertThat(task.get()).isTrue();
    }
}
