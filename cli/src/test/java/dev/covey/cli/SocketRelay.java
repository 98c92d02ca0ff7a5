package dev.covey.cli;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** Passes the connections to a Unix socket on to a TCP port, because the JDK's HTTP server has no Unix sockets. */
final class SocketRelay implements AutoCloseable {

    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    SocketRelay(Path socket, InetSocketAddress target) throws IOException {
        listener.bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(() -> accept(target));
    }

    private void accept(InetSocketAddress target) {
        try (listener) {
            while (listener.isOpen()) {
                SocketChannel client = listener.accept();
                SocketChannel server = SocketChannel.open(target);
                server.socket().setTcpNoDelay(true);
                Thread.startVirtualThread(() -> copy(client, server));
                Thread.startVirtualThread(() -> copy(server, client));
            }
        } catch (IOException e) {
            // The relay was closed.
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        try (from;
                to) {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
        } catch (IOException e) {
            // The other direction has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
