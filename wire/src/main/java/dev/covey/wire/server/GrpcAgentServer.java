package dev.covey.wire.server;

import dev.covey.pki.tls.PeerIdentity;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.link.MultipathServer;
import dev.covey.wire.v1.AgentsGrpc;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;

/**
 * Serves the agent port over gRPC with mutual TLS. Two threads serve all connections; listeners run on them and must
 * not block.
 */
public final class GrpcAgentServer implements AutoCloseable {
    /** The maximum size of a message from an agent, in bytes. */
    public static final int MAX_BYTES = 2 << 20;

    /** The maximum number of concurrent sessions. */
    public static final int MAX_SESSIONS = 10_000;

    private static final int MAX_METADATA_BYTES = 8 << 10;
    private static final int MAX_CALLS_A_CONNECTION = 18;
    private static final int HANDSHAKE_SECONDS = 5;
    private static final int IDLE_SECONDS = 15;
    private static final int KEEP_ALIVE_SECONDS = 10;
    private static final int THREADS = 2;
    private static final Context.Key<AuthenticatedNode> CALLER = Context.key("caller");

    private final AgentPortConnections connections = new AgentPortConnections();
    private final EventLoopGroup threads;
    private final Server server;

    /**
     * Starts listening.
     *
     * @param at port 0 for any free port
     * @param tls its trust manager decides who may connect
     * @param replyListener receives replies to node requests
     * @param links receives connections that nodes forward over redundant network links
     */
    public GrpcAgentServer(
            InetSocketAddress at,
            SSLContext tls,
            AgentStreamAcceptor acceptor,
            NodeReplyListener replyListener,
            MultipathServer links,
            Clock clock)
            throws IOException {
        HandshakeLimiter handshakes = new HandshakeLimiter(clock);
        this.threads = new MultiThreadIoEventLoopGroup(
                THREADS, new DefaultThreadFactory("agents-port", true), NioIoHandler.newFactory());
        this.server = NettyServerBuilder.forAddress(at)
                .sslContext(sslContext(tls))
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                .channelFactory(() -> handshakes.install(connections.listening()))
                .addTransportFilter(handshakes)
                .directExecutor()
                .maxInboundMessageSize(MAX_BYTES)
                // A fixed window saves the ping with which gRPC would measure the connection after each heartbeat.
                .flowControlWindow(MAX_BYTES)
                .maxInboundMetadataSize(MAX_METADATA_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_A_CONNECTION)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .intercept(new AuthenticationInterceptor())
                .addService(new Agents(acceptor))
                .addService(new NodeRequestGrpcService(replyListener, CALLER::get))
                .addService(new LinkGrpcService(links, CALLER::get))
                .build();
        try {
            server.start();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return server.getPort();
    }

    /**
     * Disconnects removed nodes. Call it periodically: a node is disconnected on the second call that finds it removed,
     * so it can first receive the reason.
     */
    public void disconnectRemoved(Predicate<String> gone) {
        connections.disconnectRemoved(gone);
    }

    /** Stops listening and closes all connections. */
    @Override
    public void close() {
        server.shutdownNow();
        var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private static SslContext sslContext(SSLContext tls) {
        ApplicationProtocolConfig http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        return new JdkSslContext(
                tls,
                false,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                http2,
                ClientAuth.REQUIRE,
                new String[] {TlsContexts.PROTOCOL},
                false);
    }

    /** Identifies the calling node and rejects calls without a node certificate. */
    private static final class AuthenticationInterceptor implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
            Optional<PeerIdentity> peer = Optional.ofNullable(session)
                    .flatMap(PeerIdentity::of)
                    .filter(p -> p.name().kind() == PeerName.Kind.NODE);
            if (peer.isEmpty()) {
                call.close(Status.UNAUTHENTICATED.withDescription("not a node's certificate"), new Metadata());
                return new ServerCall.Listener<>() {};
            }
            String address = String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
            AuthenticatedNode node =
                    new AuthenticatedNode(peer.get().name().id(), peer.get().keyPin(), address);
            Context context = Context.current().withValue(CALLER, node);
            return Contexts.interceptCall(context, call, headers, next);
        }
    }

    private static final class Agents extends AgentsGrpc.AgentsImplBase {
        private final AgentStreamAcceptor acceptor;
        private final AtomicInteger sessions = new AtomicInteger();

        Agents(AgentStreamAcceptor acceptor) {
            this.acceptor = acceptor;
        }

        @Override
        public StreamObserver<FromAgent> session(StreamObserver<FromMaster> out) {
            var call = (ServerCallStreamObserver<FromMaster>) out;
            if (sessions.incrementAndGet() > MAX_SESSIONS) {
                sessions.decrementAndGet();
                call.onError(Status.RESOURCE_EXHAUSTED.asRuntimeException());
                return new DiscardingObserver();
            }
            GrpcAgentStream line = new GrpcAgentStream(CALLER.get(), call);
            call.disableAutoRequest();
            AgentStreamAcceptor.Listener listener = opened(line);
            CloseNotifier notifier = new CloseNotifier(line, () -> {
                sessions.decrementAndGet();
                listener.closed();
            });
            call.setOnReadyHandler(listener::ready);
            call.setOnCancelHandler(notifier::end);
            call.setOnCloseHandler(notifier::end);
            return new Incoming(listener, notifier);
        }

        private AgentStreamAcceptor.Listener opened(GrpcAgentStream line) {
            try {
                return acceptor.opened(line);
            } catch (RuntimeException e) {
                sessions.decrementAndGet(); // no close handler will run
                throw e;
            }
        }
    }

    /** Reports the close of a session exactly once. */
    private static final class CloseNotifier {
        private final GrpcAgentStream line;
        private final Runnable onClosed;
        private boolean over;

        CloseNotifier(GrpcAgentStream line, Runnable onClosed) {
            this.line = line;
            this.onClosed = onClosed;
        }

        synchronized void end() {
            if (!over) {
                over = true;
                line.lost();
                onClosed.run();
            }
        }
    }

    private record Incoming(AgentStreamAcceptor.Listener listener, CloseNotifier notifier)
            implements StreamObserver<FromAgent> {
        @Override
        public void onNext(FromAgent message) {
            listener.onMessage(message);
        }

        @Override
        public void onError(Throwable failure) {
            notifier.end();
        }

        @Override
        public void onCompleted() {
            notifier.line.close();
            notifier.end();
        }
    }

    private static final class DiscardingObserver implements StreamObserver<FromAgent> {
        @Override
        public void onNext(FromAgent message) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
