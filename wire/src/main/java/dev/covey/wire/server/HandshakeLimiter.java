package dev.covey.wire.server;

import dev.covey.runtime.net.ConnectionLimiter;
import dev.covey.runtime.net.RateLimiter;
import dev.covey.runtime.time.Clock;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections that have not finished mutual TLS. An unauthenticated client never gets past the handshake. An
 * agent that has finished the handshake no longer counts towards the limit. Thread-safe.
 */
final class HandshakeLimiter extends ServerTransportFilter {

    /** A handshake may hold 64 kB, and all of them together an eighth of the heap. */
    private static final int MAX_TOTAL = Math.clamp(Runtime.getRuntime().maxMemory() / 8 / (64 << 10), 256, 4096);

    static final int MAX_PER_NETWORK = MAX_TOTAL / 4;

    private final ConnectionLimiter pending = new ConnectionLimiter(MAX_TOTAL, MAX_PER_NETWORK);
    private final RateLimiter rate;

    /** gRPC does not expose a transport's channel, so the addresses identify it. */
    private final Map<Addresses, Runnable> onReady = new ConcurrentHashMap<>();

    private record Addresses(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    HandshakeLimiter(Clock clock) {
        this.rate = RateLimiter.forConnections(clock);
    }

    /** Applies the limits to what a listener accepts, and returns the listener. */
    ServerChannel install(ServerChannel listener) {
        listener.pipeline().addFirst(new Acceptor());
        return listener;
    }

    @Override
    public Attributes transportReady(Attributes transport) {
        Addresses addresses = new Addresses(
                transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
        Optional.ofNullable(onReady.remove(addresses)).ifPresent(Runnable::run);
        return transport;
    }

    private final class Acceptor extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            SocketChannel connection = (SocketChannel) accepted;
            InetAddress from = connection.remoteAddress().getAddress();
            boolean fromThisMachine = from.equals(connection.localAddress().getAddress());
            if (!fromThisMachine && !rate.tryAcquire(from, 1)) {
                // The channel has no event loop yet, which the ordinary close needs.
                connection.unsafe().closeForcibly();
                return;
            }
            var addresses = new Addresses(connection.localAddress(), connection.remoteAddress());
            ConnectionLimiter.Permit permit = pending.admit(from, () -> close(connection));
            Runnable authenticated = () -> {
                permit.release();
                rate.refund(from, 1);
            };
            onReady.put(addresses, authenticated);
            var _ = connection.closeFuture().addListener(_ -> {
                onReady.remove(addresses, authenticated);
                permit.release();
            });
            context.fireChannelRead(connection);
        }
    }

    private static void close(SocketChannel connection) {
        var _ = connection.close();
    }
}
