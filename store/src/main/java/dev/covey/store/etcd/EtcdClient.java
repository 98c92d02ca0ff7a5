package dev.covey.store.etcd;

import com.google.protobuf.ByteString;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.store.proto.ClusterGrpc;
import dev.covey.store.proto.CoveyMemberGrpc;
import dev.covey.store.proto.KVGrpc;
import dev.covey.store.proto.MaintenanceGrpc;
import dev.covey.store.proto.MemberEntry;
import dev.covey.store.proto.Rpc;
import dev.covey.store.proto.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Calls the local etcd over its Unix socket. Thread-safe. Futures complete on the client's only network thread, so what
 * depends on them must not block. A failed write may have been applied.
 */
public final class EtcdClient implements AutoCloseable {

    private static final int MAX_MESSAGE_BYTES = 16 << 20;
    private static final int PAGE_KEYS = 5_000;
    private static final Duration PAGE_TIMEOUT = Duration.ofMinutes(1);
    private static final String SCHEME = "unix://";
    private static final String PORT = ":1";

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("etcd-client", true), NioIoHandler.newFactory());
    private final ManagedChannel channel;
    private final Supplier<Duration> timeout;
    final EtcdCodec codec;
    private CompletableFuture<?> written = CompletableFuture.completedFuture(true);

    /** Calls under way. Their deadlines run on the channel's thread, so they would never end once that has stopped. */
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();

    /** Creates a client whose calls fail after a timeout; etcd need not run yet. */
    public EtcdClient(SocketDirectory sockets, RowCipher cipher, Supplier<Duration> timeout) {
        this.codec = new EtcdCodec(cipher);
        this.timeout = timeout;
        this.channel = NettyChannelBuilder.forAddress(sockets.address("client"))
                .channelType(NioDomainSocketChannel.class)
                .eventLoopGroup(thread)
                .directExecutor()
                .disableRetry()
                .overrideAuthority("etcd")
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .flowControlWindow(4 << 20)
                .usePlaintext()
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .build();
    }

    /** Returns the name of the socket through which etcd connects to another member. */
    public static String peerSocket(String node) {
        return node + PORT;
    }

    /** Returns the member's Raft state; needs no quorum. Reconnects without delay. */
    public CompletableFuture<Rpc.StatusResponse> status() {
        channel.resetConnectBackoff();
        return call(MaintenanceGrpc.getStatusMethod(), Rpc.Empty.getDefaultInstance());
    }

    /** Completes once the member's Raft state differs from a status, and fails if etcd ends. It has no timeout. */
    public CompletableFuture<?> awaitChange(Rpc.StatusResponse known) {
        return call(CoveyMemberGrpc.getAwaitChangeMethod(), known, CallOptions.DEFAULT);
    }

    /** Returns the members that the local one knows, by node id; needs no quorum. */
    public CompletableFuture<Map<String, MemberEntry>> members() {
        return call(ClusterGrpc.getMemberListMethod(), Rpc.Empty.getDefaultInstance())
                .thenApply(EtcdClient::byNode);
    }

    /** A new member that replays the past can list a node twice for a moment; either entry will do. */
    private static Map<String, MemberEntry> byNode(Rpc.MemberListResponse list) {
        Map<String, MemberEntry> members = new HashMap<>();
        list.getMembersList().forEach(member -> members.put(node(member), entry(member)));
        return members;
    }

    private static String node(Rpc.Member member) {
        String url = member.getPeerUrls(0);
        return url.substring(SCHEME.length(), url.length() - PORT.length());
    }

    private static MemberEntry entry(Rpc.Member member) {
        return MemberEntry.newBuilder()
                .setId(member.getId())
                .setLearner(member.getLearner())
                .setStarted(!member.getName().isEmpty() || !member.getLearner())
                .build();
    }

    /** Adds a node as a learner. */
    public CompletableFuture<?> addLearner(String node) {
        var request = Rpc.MemberAddRequest.newBuilder().addPeerUrls(SCHEME + peerSocket(node));
        return call(ClusterGrpc.getMemberAddMethod(), request.setLearner(true).build());
    }

    /** Gives a learner a vote. */
    public CompletableFuture<?> promote(long member) {
        return call(ClusterGrpc.getMemberPromoteMethod(), id(member));
    }

    /** Removes a member; etcd never accepts its id again. */
    public CompletableFuture<?> remove(long member) {
        return call(ClusterGrpc.getMemberRemoveMethod(), id(member));
    }

    /** On the leader, hands over to a voter. On a follower, its own id starts an election. */
    public CompletableFuture<?> moveLeader(long member) {
        return call(MaintenanceGrpc.getMoveLeaderMethod(), id(member));
    }

    private static Rpc.MemberId id(long member) {
        return Rpc.MemberId.newBuilder().setId(member).build();
    }

    /** Executes a transaction. */
    public synchronized CompletableFuture<Rpc.TxnResponse> txn(KvTransaction transaction) {
        CompletableFuture<Rpc.TxnResponse> response = call(KVGrpc.getTxnMethod(), codec.encode(transaction));
        written = CompletableFuture.allOf(written, response).handle((_, _) -> true);
        return response;
    }

    /** Completes when every transaction that was begun before this call has ended, however. */
    public synchronized CompletableFuture<?> earlierWrites() {
        return written;
    }

    /** Drops the history before a revision on all members. */
    public CompletableFuture<?> compact(long revision) {
        return call(
                KVGrpc.getCompactMethod(),
                Rpc.CompactionRequest.newBuilder().setRevision(revision).build());
    }

    /** Returns a revision that includes every write acknowledged before this call. */
    public CompletableFuture<Long> linearizableRevision() {
        var anyKey = Rpc.RangeRequest.newBuilder()
                .setKey(EtcdCodec.encode(KeyRange.all().key()));
        return call(KVGrpc.getRangeMethod(), anyKey.build())
                .thenApply(response -> response.getHeader().getRevision());
    }

    /**
     * Reads all local keys but the {@link DiskRows} at a revision, page by page. Blocks; needs no quorum.
     *
     * @throws CompletionException if etcd does not answer or has compacted the revision
     * @throws CorruptValueException if the database file is damaged
     */
    public void scan(long revision, Consumer<KeyValue> consumer) {
        KeyRange all = KeyRange.all();
        for (KeyRange range :
                List.of(new KeyRange(all.key(), DiskRows.KEYS.key()), new KeyRange(DiskRows.KEYS.end(), all.end()))) {
            rows(revision, range, PAGE_KEYS, this::page).map(codec::decode).forEach(consumer);
        }
    }

    /** Verifies the checksums of all rows, also those on disk only. Blocks, and throws what {@link #scan} throws. */
    public void scrub() {
        scan(0, _ -> {});
        rows(0, DiskRows.KEYS, DiskRows.PAGE_ROWS, this::page).forEach(codec::decode);
    }

    /** Implements {@link dev.covey.runtime.store.Store#readDisk}. */
    public Stream<KeyValue> diskRows(long revision, KeyRange range) {
        return rows(revision, range, DiskRows.PAGE_ROWS, this::diskPage)
                .map(codec::open)
                .filter(KeyValue::isReadable);
    }

    private Rpc.RangeResponse diskPage(Rpc.RangeRequest.Builder request) {
        try {
            return page(request);
        } catch (CompletionException e) {
            throw new ProblemException(new Problem.Unavailable(
                    "This master cannot read its database now (%s). Try again."
                            .formatted(Status.fromThrowable(e).getCode()),
                    Duration.ofSeconds(1)));
        }
    }

    /** Reads each further page when the stream reaches it. */
    private static Stream<Rpc.KeyValue> rows(
            long revision, KeyRange range, int pageKeys, Function<Rpc.RangeRequest.Builder, Rpc.RangeResponse> read) {
        ByteString zero = EtcdCodec.encode(KeyRange.all().key());
        var request = Rpc.RangeRequest.newBuilder()
                .setKey(EtcdCodec.encode(range.key()))
                .setRangeEnd(EtcdCodec.encode(range.end()))
                .setRevision(revision)
                .setSerializable(true)
                .setLimit(pageKeys);
        UnaryOperator<Rpc.RangeResponse> next = page -> page.getMore()
                ? read.apply(request.setKey(page.getKvsList().getLast().getKey().concat(zero))
                        .setLimit(Math.min(pageKeys, request.getLimit() * 2)))
                : Rpc.RangeResponse.getDefaultInstance();
        return Stream.iterate(read.apply(request), page -> page.getKvsCount() > 0, next)
                .flatMap(page -> page.getKvsList().stream());
    }

    /** etcd limits a page by keys, not bytes; this asks for fewer keys until the page fits. */
    private Rpc.RangeResponse page(Rpc.RangeRequest.Builder request) {
        try {
            CallOptions patient = CallOptions.DEFAULT.withDeadlineAfter(PAGE_TIMEOUT);
            return call(KVGrpc.getRangeMethod(), request.build(), patient).join();
        } catch (CompletionException e) {
            if (Status.fromThrowable(e).getCode() != Status.Code.RESOURCE_EXHAUSTED || request.getLimit() == 1) {
                throw e;
            }
            return page(request.setLimit(Math.ceilDiv(request.getLimit(), 4)));
        }
    }

    /** Watches all keys. The future fails when the watch breaks; cancel it to end the watch. */
    CompletableFuture<?> watch(long after, Consumer<Rpc.WatchResponse> consumer) {
        var call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        ByteString zero = EtcdCodec.encode(KeyRange.all().key());
        var create = Rpc.WatchCreateRequest.newBuilder()
                .setKey(zero)
                .setRangeEnd(zero)
                .setStartRevision(after + 1);
        CompletableFuture<Void> end = new CompletableFuture<>();
        ClientCalls.asyncBidiStreamingCall(call, new ResponseObserver<>(consumer, end))
                .onNext(Rpc.WatchRequest.newBuilder().setCreate(create).build());
        var _ = end.whenComplete((_, _) -> call.cancel("the watch has ended", null));
        return end;
    }

    private <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request) {
        return call(method, request, CallOptions.DEFAULT.withDeadlineAfter(timeout.get()));
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request, CallOptions options) {
        CompletableFuture<R> result = new CompletableFuture<>();
        pending.add(result);
        var _ = result.whenComplete((_, _) -> pending.remove(result));
        if (channel.isShutdown()) {
            result.completeExceptionally(Status.UNAVAILABLE.asException());
            return result;
        }
        ClientCalls.asyncUnaryCall(
                channel.newCall(method, options), request, new ResponseObserver<>(result::complete, result));
        return result;
    }

    private record ResponseObserver<R>(Consumer<R> consumer, CompletableFuture<?> end) implements StreamObserver<R> {
        @Override
        public void onNext(R response) {
            try {
                if (!end.isDone()) {
                    consumer.accept(response);
                }
            } catch (RuntimeException e) {
                onError(e);
            }
        }

        @Override
        public void onError(Throwable failure) {
            end.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            if (!end.isDone()) {
                onError(Status.UNAVAILABLE.asException());
            }
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        pending.forEach(call -> call.completeExceptionally(Status.UNAVAILABLE.asException()));
        var _ = thread.shutdownGracefully();
    }
}
