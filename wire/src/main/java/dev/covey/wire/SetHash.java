package dev.covey.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.covey.model.Sha256Digests;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * An order-independent hash with which masters and agents compare sets of assignments. It is the XOR of the SHA-256 of
 * each item's canonical bytes, so adding or removing an item takes constant time and hashes of disjoint sets combine.
 * It detects accidental differences, not tampering.
 */
public record SetHash(long a, long b, long c, long d) {
    /** The hash of the empty set. */
    public static final SetHash EMPTY = new SetHash(0, 0, 0, 0);

    /** Returns the hash of one item. That of a user is the same on all nodes, because it leaves out the node's key. */
    public static SetHash of(Item item) {
        return ofBytes(
                item.hasUser()
                        ? item.toBuilder()
                                .setUser(item.getUser().toBuilder().clearNodeKey())
                                .build()
                        : item);
    }

    private static SetHash ofBytes(Item item) {
        byte[] bytes = new byte[item.getSerializedSize()];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.useDeterministicSerialization();
        try {
            item.writeTo(out);
            return read(ByteBuffer.wrap(Sha256Digests.sha256(bytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses the result of {@link #bytes()}; returns {@link #EMPTY} unless it is 32 bytes long. */
    public static SetHash from(ByteString bytes) {
        return bytes.size() == 4 * Long.BYTES ? read(bytes.asReadOnlyByteBuffer()) : EMPTY;
    }

    private static SetHash read(ByteBuffer in) {
        return new SetHash(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    /** Returns the hash after adding a disjoint set or removing a subset. */
    public SetHash xor(SetHash other) {
        return new SetHash(a ^ other.a, b ^ other.b, c ^ other.c, d ^ other.d);
    }

    /** Returns the hash as 32 bytes. */
    public ByteString bytes() {
        ByteBuffer out = ByteBuffer.allocate(4 * Long.BYTES);
        return ByteString.copyFrom(
                out.putLong(a).putLong(b).putLong(c).putLong(d).flip());
    }
}
