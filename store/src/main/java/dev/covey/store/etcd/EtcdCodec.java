package dev.covey.store.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.store.proto.Rpc;
import java.nio.ByteBuffer;

/**
 * Converts between Covey's types and etcd's messages.
 *
 * <p>etcd's database file has no checksums, so each value ends with a marker byte and its CRC-32C. A value without the
 * marker is taken as it is: one {@code etcdctl put} must not stop all members.
 */
final class EtcdCodec {

    /** Never occurs in UTF-8. */
    private static final byte MARKER = (byte) 0xff;

    private static final int TRAILER_BYTES = 1 + Integer.BYTES;

    private EtcdCodec() {}

    static ByteString encode(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.shared());
    }

    static Rpc.TxnRequest encode(KvTransaction transaction) {
        Rpc.TxnRequest.Builder request = Rpc.TxnRequest.newBuilder();
        transaction.compares().forEach(compare -> request.addCompare(encode(compare)));
        transaction.writes().forEach(write -> request.addSuccess(encode(write)));
        return request.build();
    }

    private static Rpc.Compare.Builder encode(KvTransaction.Compare compare) {
        Rpc.Compare.Builder mod = Rpc.Compare.newBuilder().setTarget(Rpc.Compare.Target.MOD);
        return switch (compare) {
            case KvTransaction.ModifiedAt(Bytes key, long revision) ->
                mod.setKey(encode(key)).setModRevision(revision);
            case KvTransaction.NotModifiedAfter(KeyRange keys, long revision) ->
                mod.setKey(encode(keys.key()))
                        .setRangeEnd(encode(keys.end()))
                        .setResult(Rpc.Compare.Result.LESS)
                        .setModRevision(revision + 1);
        };
    }

    private static Rpc.RequestOp.Builder encode(KvTransaction.Write write) {
        ByteString key = encode(write.key());
        Bytes value = write.value();
        if (value == null) {
            return Rpc.RequestOp.newBuilder()
                    .setDelete(Rpc.DeleteRequest.newBuilder().setKey(key));
        }
        byte[] stored = ByteBuffer.allocate(value.length() + TRAILER_BYTES)
                .put(value.shared())
                .put(MARKER)
                .putInt(KeyValue.checksum(write.key(), value))
                .array();
        return Rpc.RequestOp.newBuilder()
                .setPut(Rpc.PutRequest.newBuilder().setKey(key).setValue(encode(Bytes.wrap(stored))));
    }

    static KeyValue decode(Rpc.KeyValue kv) {
        Bytes key = Bytes.wrap(kv.getKey().toByteArray());
        return new KeyValue(
                key, verified(key, kv.getValue()), kv.getCreateRevision(), kv.getModRevision(), kv.getVersion());
    }

    static KvTransaction.Write decode(Rpc.Event event) {
        KeyValue kv = decode(event.getKv());
        return new KvTransaction.Write(kv.key(), event.getType() == Rpc.Event.Type.PUT ? kv.value() : null);
    }

    private static Bytes verified(Bytes key, ByteString stored) {
        int length = stored.size() - TRAILER_BYTES;
        if (length < 0 || stored.byteAt(length) != MARKER) {
            return Bytes.wrap(stored.toByteArray());
        }
        Bytes value = Bytes.wrap(stored.substring(0, length).toByteArray());
        if (stored.substring(length + 1).asReadOnlyByteBuffer().getInt() != KeyValue.checksum(key, value)) {
            throw new CorruptValueException(key);
        }
        return value;
    }
}
