package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.platform.requests.DirectReplyChannel;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.OpenConsole;
import io.grpc.stub.CallStreamObserver;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class MachineConsolesTest {

    private final TaskRunner tasks = new TaskRunner("consoles");
    private final List<Viewer> viewers = new ArrayList<>();
    private final ServerSocketChannel qemu = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final MachineConsoles consoles;

    MachineConsolesTest(@TempDir Path directory) throws IOException {
        var address = UnixDomainSocketAddress.of(directory.resolve("socket"));
        qemu.bind(address);
        consoles = new MachineConsoles((_, _) -> SocketChannel.open(address), tasks);
    }

    @AfterEach
    void stop() throws IOException {
        viewers.forEach(viewer -> viewer.master().lost());
        qemu.close();
        tasks.close();
    }

    private record Viewer(BlockingBidiStream<NodeRequestInput, NodeReply> master, FutureTask<Integer> exit) {}

    private Viewer open(boolean vnc) {
        var master = new BlockingBidiStream<NodeRequestInput, NodeReply>(new DiscardingCall());
        NodeRequest request = NodeRequest.newBuilder()
                .setInstance("vm")
                .setOpenConsole(OpenConsole.newBuilder().setVnc(vnc))
                .build();
        var viewer = new Viewer(
                master,
                new FutureTask<>(
                        () -> consoles.run(request, new NodeReplyStream(new DirectReplyChannel("id", master)))));
        viewers.add(viewer);
        tasks.execute(viewer.exit());
        return viewer;
    }

    @Test
    void aSecondViewerTakesTheSerialPortOver() throws Exception {
        Viewer first = open(false);
        try (SocketChannel port = qemu.accept()) {
            Viewer second = open(false);
            assertThat(first.exit().get()).isOne();
            assertThat(port.read(ByteBuffer.allocate(1))).isNegative();
            qemu.accept().close();
            assertThat(second.exit().get()).isZero();
        }
    }

    @Test
    void aViewerCanLeaveAGuestThatReadsNoInput() throws Exception {
        Viewer viewer = open(false);
        try (SocketChannel port = qemu.accept()) {
            viewer.master()
                    .observer()
                    .onNext(MessageBytes.inputMessage(new byte[8 << 20]).build());
            assertThat(port.read(ByteBuffer.allocate(1))).isOne();
            viewer.master().lost();
            assertThatThrownBy(viewer.exit()::get).hasMessageContaining("disconnected");
        }
    }

    @Test
    void aDisplayIsSharedByABoundedNumberOfViewers() throws Exception {
        List<SocketChannel> displays = new ArrayList<>();
        while (displays.size() < 16) {
            var _ = open(true);
            displays.add(qemu.accept());
        }
        assertThatThrownBy(open(true).exit()::get).hasMessageContaining("Close one");
        for (SocketChannel display : displays) {
            display.close();
        }
    }

    private static final class DiscardingCall extends CallStreamObserver<NodeReply> {
        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void onNext(NodeReply reply) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
