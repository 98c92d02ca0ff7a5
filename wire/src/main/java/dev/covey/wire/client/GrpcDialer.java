package dev.covey.wire.client;

import dev.covey.model.net.HostPort;
import dev.covey.pki.tls.ServerNames;
import dev.covey.wire.frames.FrameObserver;
import dev.covey.wire.frames.GrpcLinkStream;
import dev.covey.wire.link.LinkStream;
import dev.covey.wire.link.MultipathClient;
import dev.covey.wire.v1.AgentsGrpc;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.LinksGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelFactory;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Opens agent sessions and the streams of network links to other nodes over gRPC with mutual TLS. One thread serves all
 * connections.
 */
public final class GrpcDialer implements MasterDialer, MultipathClient.Dialer, AutoCloseable {

    /** The maximum size of a message from a master, in bytes. */
    public static final int MAX_BYTES = 4 << 20;

    /** A fixed window saves the ping with which gRPC would measure the connection after each heartbeat. */
    private static final int WINDOW_BYTES = 2 << 20;

    private static final int CONNECT_MILLIS = 2_000;

    private final Supplier<SSLContext> tls;
    private final Executor executor;
    private final EventLoopGroup group;

    /**
     * Creates a dialer.
     *
     * @param tls called for every connection, so that no TLS session is resumed; its trust manager receives the
     *     master's node id as the host name
     * @param executor runs the listeners
     */
    public GrpcDialer(Supplier<SSLContext> tls, Executor executor) {
        this.tls = tls;
        this.executor = executor;
        this.group = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("agent-wire", true), NioIoHandler.newFactory());
    }

    @Override
    public MasterStream dial(String master, HostPort address, MasterStreamListener listener) {
        Sockets sockets = new Sockets();
        ManagedChannel channel = channel(master, address, sockets);
        Incoming incoming = new Incoming(channel, listener);
        return new GrpcMasterStream(channel, AgentsGrpc.newStub(channel).session(incoming), sockets::isConnected);
    }

    @Override
    public LinkStream dial(String node, HostPort address, LinkStream.FrameListener frameListener) {
        ManagedChannel channel = channel(node, address, new Sockets());
        FrameObserver frames = new FrameObserver(frameListener, channel::shutdownNow);
        return new GrpcLinkStream(LinksGrpc.newStub(channel).path(frames), channel::shutdownNow);
    }

    private ManagedChannel channel(String master, HostPort address, Sockets sockets) {
        return NettyChannelBuilder.forAddress(address.host(), address.port())
                .overrideAuthority(ServerNames.ofNode(master))
                .sslContext(sslContext())
                .eventLoopGroup(group)
                .channelFactory(sockets, InetSocketAddress.class)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .maxInboundMessageSize(MAX_BYTES)
                .flowControlWindow(WINDOW_BYTES)
                .executor(executor)
                // Connect to masters directly, ignoring any configured proxy.
                .proxyDetector(target -> null)
                .disableRetry()
                .build();
    }

    private SslContext sslContext() {
        ApplicationProtocolConfig http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        return new JdkSslContext(
                tls.get(),
                true,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                http2,
                ClientAuth.NONE,
                new String[] {"TLSv1.3"},
                false);
    }

    /** Closes all connections. Their listeners may not be notified. */
    @Override
    public void close() {
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /** Creates the sockets of one gRPC channel, whose own state does not tell connecting from the TLS handshake. */
    private static final class Sockets implements ChannelFactory<NioSocketChannel> {
        private volatile @Nullable NioSocketChannel latest;

        @Override
        public NioSocketChannel newChannel() {
            NioSocketChannel socket = new NioSocketChannel();
            latest = socket;
            return socket;
        }

        boolean isConnected() {
            NioSocketChannel socket = latest;
            return socket != null && socket.isActive();
        }
    }

    private record Incoming(ManagedChannel channel, MasterStreamListener listener)
            implements StreamObserver<FromMaster> {

        @Override
        public void onNext(FromMaster message) {
            listener.onMessage(message);
        }

        @Override
        public void onError(Throwable failure) {
            channel.shutdownNow();
            listener.closed(why(failure));
        }

        @Override
        public void onCompleted() {
            channel.shutdownNow();
            listener.closed("the master closed the connection");
        }

        private static String why(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            Throwable cause = status.getCause();
            String detail = cause == null ? status.getDescription() : cause.getMessage();
            return detail == null ? status.getCode().name() : detail;
        }
    }
}
