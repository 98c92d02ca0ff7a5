package dev.covey.store.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.store.proto.Rpc;

/** Converts between Covey's types and etcd's messages. */
record EtcdCodec(RowCipher cipher) {

    static ByteString encode(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.shared());
    }

    Rpc.TxnRequest encode(KvTransaction transaction) {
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

    private Rpc.RequestOp.Builder encode(KvTransaction.Write write) {
        ByteString key = encode(write.key());
        Bytes value = write.value();
        if (value == null) {
            return Rpc.RequestOp.newBuilder()
                    .setDelete(Rpc.DeleteRequest.newBuilder().setKey(key));
        }
        byte[] stored = cipher.seal(write.key(), value);
        return Rpc.RequestOp.newBuilder()
                .setPut(Rpc.PutRequest.newBuilder().setKey(key).setValue(encode(Bytes.wrap(stored))));
    }

    /** Decodes a row from the database file, where a wrong checksum means that the disk has changed it. */
    KeyValue decode(Rpc.KeyValue kv) {
        KeyValue row = open(kv);
        if (!row.isReadable() && !RowCipher.isIntact(row.key(), kv.getValue().toByteArray())) {
            throw new CorruptValueException(row.key(), "does not match its checksum");
        }
        return row;
    }

    /** Decodes a row, whose value is unreadable if it is forged or damaged. */
    KeyValue open(Rpc.KeyValue kv) {
        Bytes key = Bytes.wrap(kv.getKey().toByteArray());
        Bytes value = cipher.open(key, kv.getValue().toByteArray(), kv.getModRevision());
        return new KeyValue(key, value, kv.getCreateRevision(), kv.getModRevision(), kv.getVersion());
    }

    /** Decodes a new write, where a wrong checksum means that no master made it. */
    KvTransaction.Write decode(Rpc.Event event) {
        Rpc.KeyValue kv = event.getKv();
        Bytes key = Bytes.wrap(kv.getKey().toByteArray());
        return new KvTransaction.Write(
                key,
                event.getType() == Rpc.Event.Type.PUT
                        ? cipher.open(key, kv.getValue().toByteArray(), kv.getModRevision())
                        : null);
    }
}
