package dev.covey.wire.server;

import dev.covey.pki.tls.PeerIdentity;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Tracks the open connections to the agent port so that removed nodes can be disconnected. TLS checks a node only
 * during the handshake. Thread-safe.
 */
final class AgentPortConnections {

    private static final AttributeKey<String> NODE = AttributeKey.valueOf("covey.node");
    private static final AttributeKey<Boolean> LEAVES = AttributeKey.valueOf("covey.leaves");

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();

    /** Creates a server channel whose connections are tracked. */
    ServerChannel listening() {
        ServerChannel channel = new NioServerSocketChannel();
        channel.pipeline().addLast(new Accepted());
        return channel;
    }

    private final class Accepted extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof Channel connection) {
                open.add(connection);
                var _ = connection.closeFuture().addListener(_ -> open.remove(connection));
            }
            context.fireChannelRead(message);
        }
    }

    /** Disconnects a removed node on the second call that finds it, so it can first receive the reason. */
    void disconnectRemoved(Predicate<String> gone) {
        for (Channel connection : open) {
            if (nodeOf(connection).filter(gone).isPresent()
                    && connection.attr(LEAVES).getAndSet(true) != null) {
                // Closing the channel itself would wait for calls in progress.
                var _ = connection.pipeline().firstContext().close();
            }
        }
    }

    /** Cached per connection, because there may be thousands. */
    private static Optional<String> nodeOf(Channel connection) {
        String known = connection.attr(NODE).get();
        if (known != null) {
            return Optional.of(known);
        }
        SslHandler tls = connection.pipeline().get(SslHandler.class);
        if (tls == null || !tls.handshakeFuture().isSuccess()) {
            return Optional.empty();
        }
        Optional<String> node = PeerIdentity.of(tls.engine().getSession())
                .map(peer -> peer.name().id());
        node.ifPresent(connection.attr(NODE)::set);
        return node;
    }
}
