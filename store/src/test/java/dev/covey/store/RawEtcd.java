package dev.covey.store;

import com.google.protobuf.ByteString;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.store.etcd.StoreDirectory;
import dev.covey.store.proto.KVGrpc;
import dev.covey.store.proto.Rpc;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/** Reads and writes the bytes in a member's etcd, as root on its machine can. */
final class RawEtcd implements AutoCloseable {

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SocketDirectory sockets;
    private final ManagedChannel channel;

    RawEtcd(StoreDirectory directory) {
        sockets = new SocketDirectory(directory.sockets());
        channel = NettyChannelBuilder.forAddress(sockets.address("client"))
                .channelType(NioDomainSocketChannel.class)
                .eventLoopGroup(thread)
                .overrideAuthority("etcd")
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .usePlaintext()
                .build();
    }

    /** Returns a stored value; empty if there is none. */
    byte[] get(String key) {
        return KVGrpc.newBlockingStub(channel)
                .range(Rpc.RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .build())
                .getKvsList()
                .stream()
                .map(kv -> kv.getValue().toByteArray())
                .findFirst()
                .orElse(new byte[0]);
    }

    void put(String key, byte[] value) {
        var put =
                Rpc.PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFrom(value));
        var _ = KVGrpc.newBlockingStub(channel)
                .txn(Rpc.TxnRequest.newBuilder()
                        .addSuccess(Rpc.RequestOp.newBuilder().setPut(put))
                        .build());
    }

    /** Returns a stored value with the checksum that it needs under another key. */
    static byte[] withChecksum(String key, byte[] stored) {
        CRC32C crc = new CRC32C();
        crc.update(key.getBytes(StandardCharsets.UTF_8));
        crc.update(stored, 0, stored.length - Integer.BYTES);
        return ByteBuffer.wrap(stored.clone())
                .putInt(stored.length - Integer.BYTES, (int) crc.getValue())
                .array();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        var _ = thread.shutdownGracefully();
        sockets.close();
    }
}
