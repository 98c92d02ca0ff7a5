package dev.covey.e2e.bench;

import com.google.protobuf.ByteString;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.proto.KVGrpc;
import dev.covey.store.proto.Rpc.PutRequest;
import dev.covey.store.proto.Rpc.RequestOp;
import dev.covey.store.proto.Rpc.TxnRequest;
import dev.covey.wire.v1.AgentsGrpc;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.stub.StreamObserver;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * The least that a master, a worker and a command could do with Covey's libraries. It stands in for {@code covey.jar},
 * so its commands have the names by which the launcher chooses JVM options. The working directory holds
 * {@code key.pem}, {@code cert.pem} and {@code keys.p12}.
 */
@CommandLine.Command(name = "floor")
final class FloorProgram implements Callable<Integer> {

    static final String KEY_STORE_PASSWORD = "secret";

    private static final String LOOPBACK = "127.0.0.1";

    /** A fixed window, as Covey has; a growing one would send pings. */
    private static final int WINDOW_BYTES = 1 << 20;

    @CommandLine.Parameters(index = "0")
    private String command = "";

    /** For HTTPS. The next one is for workers, and etcd has the one after that. */
    @CommandLine.Parameters(index = "1")
    private int port;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FloorProgram()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        switch (command) {
            case "create" -> master();
            case "join" -> worker();
            default ->
                System.out.println(Json.readTree(Json.utf8("{\"items\":[]}")).size());
        }
        return 0;
    }

    /** Answers heartbeats, and stores each request's body with one transaction. */
    private void master() throws Exception {
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 1))
                .useTransportSecurity(new File("cert.pem"), new File("key.pem"))
                .flowControlWindow(WINDOW_BYTES)
                .directExecutor()
                .addService(new Sessions())
                .build()
                .start();
        var etcd = NettyChannelBuilder.forAddress(LOOPBACK, port + 2)
                .usePlaintext()
                .directExecutor();
        var tls = new SslContextFactory.Server();
        tls.setKeyStorePath("keys.p12");
        tls.setKeyStorePassword(KEY_STORE_PASSWORD);
        Server server = new Server();
        ServerConnector connector = new ServerConnector(server, tls);
        connector.setHost(LOOPBACK);
        connector.setPort(port);
        server.addConnector(connector);
        server.setHandler(new Creations(KVGrpc.newBlockingStub(etcd.build()).withWaitForReady()));
        server.start();
        server.join();
    }

    /** Sends a heartbeat every second, for an hour at most. */
    private void worker() throws IOException {
        var tls = SslContextBuilder.forClient().trustManager(new File("cert.pem"));
        var channel = NettyChannelBuilder.forAddress(LOOPBACK, port + 1)
                .sslContext(GrpcSslContexts.configure(tls, SslProvider.JDK).build())
                .flowControlWindow(WINDOW_BYTES)
                .directExecutor()
                .build();
        var session = AgentsGrpc.newStub(channel).withWaitForReady().session(new OnMessage<>(() -> {}));
        for (int second = 0; second < 3600; second++) {
            session.onNext(FromAgent.newBuilder()
                    .setHeartbeat(Heartbeat.newBuilder().setSeq(second))
                    .build());
            TaskRunner.pause(Duration.ofSeconds(1));
        }
    }

    private static final class Creations extends Handler.Abstract {
        private final KVGrpc.KVBlockingStub etcd;

        Creations(KVGrpc.KVBlockingStub etcd) {
            this.etcd = etcd;
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) throws IOException {
            JsonNode body = Json.readTree(Content.Source.asInputStream(request).readAllBytes());
            byte[] value = Json.bytes(body);
            var put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(body.path("name").asString()))
                    .setValue(ByteString.copyFrom(value));
            var _ = etcd.txn(TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setPut(put))
                    .build());
            response.write(true, ByteBuffer.wrap(value), callback);
            return true;
        }
    }

    private static final class Sessions extends AgentsGrpc.AgentsImplBase {
        @Override
        public StreamObserver<FromAgent> session(StreamObserver<FromMaster> answers) {
            return new OnMessage<>(() -> answers.onNext(FromMaster.getDefaultInstance()));
        }
    }

    private record OnMessage<T>(Runnable action) implements StreamObserver<T> {
        @Override
        public void onNext(T message) {
            action.run();
        }

        @Override
        public void onError(Throwable failure) {
            System.err.println(failure);
        }

        @Override
        public void onCompleted() {}
    }
}
