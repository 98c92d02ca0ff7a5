package dev.covey.agent.elastic.balancer.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.covey.model.json.Json;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A real gRPC server without TLS, whose one streaming method returns each message, and a client for it. */
final class GrpcEcho implements AutoCloseable {

    private static final MethodDescriptor.Marshaller<StringValue> TEXT =
            ProtoLiteUtils.marshaller(StringValue.getDefaultInstance());
    private static final MethodDescriptor<StringValue, StringValue> ECHO = MethodDescriptor.newBuilder(TEXT, TEXT)
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("test/Echo")
            .build();

    private final Server server = NettyServerBuilder.forAddress(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(ServerServiceDefinition.builder("test")
                    .addMethod(ECHO, ServerCalls.asyncBidiStreamingCall(answers -> answers))
                    .build())
            .build();

    GrpcEcho() throws IOException {
        server.start();
    }

    int port() {
        return server.getPort();
    }

    /** Makes a few calls over TLS. Each waits for an answer before it sends its next message. */
    static void assertEchoes(String host, int port, String certificate) throws Exception {
        var trust = TlsChannelCredentials.newBuilder()
                .trustManager(new ByteArrayInputStream(Json.utf8(certificate)))
                .build();
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), trust)
                .overrideAuthority(host)
                .build();
        try {
            for (int i = 0; i < 4; i++) {
                var call = ClientCalls.blockingBidiStreamingCall(
                        channel, ECHO, CallOptions.DEFAULT.withDeadlineAfter(30, TimeUnit.SECONDS));
                for (String text : List.of("one", "two")) {
                    assertThat(call.write(StringValue.of(text))).isTrue();
                    assertThat(call.read().getValue()).isEqualTo(text);
                }
                call.halfClose();
                assertThat(call.hasNext()).isFalse();
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
