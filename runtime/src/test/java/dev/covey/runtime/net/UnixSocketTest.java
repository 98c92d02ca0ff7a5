package dev.covey.runtime.net;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnixSocketTest {

    @Test
    void readsAndWritesTimeOutOnAFrozenServer(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("api.sock");
        try (ServerSocketChannel _ =
                        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
                UnixSocket socket = UnixSocket.open(path, 10)) {
            assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            assertThatThrownBy(() -> socket.getOutputStream().write(new byte[16 << 20]))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }
}
