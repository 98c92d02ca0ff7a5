package dev.covey.e2e.acceptance.health;

import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.seal.SealKeys;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.store.etcd.RowCipher;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.junit.platform.commons.support.ReflectionSupport;

/** Writes a row as a faulty master would: encrypted with the right key, and with content that nobody can decode. */
final class DamagedRows {
    private DamagedRows() {}

    static void write(LabHost master, String row) {
        Path pki = master.path("/var/lib/covey/pki");
        var identity = new IdentityDirectory(pki).require();
        SealKeys keys = new MasterKeyFiles(pki)
                .load(identity.key(), identity.authorities())
                .orElseThrow()
                .sealKeys();
        byte[] value = (byte[]) ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(RowCipher.class, "seal", Bytes.class, Bytes.class)
                        .orElseThrow(),
                new RowCipher(() -> Optional.of(keys), IdGenerator.secure()::secret),
                Bytes.of(row),
                Bytes.of("damaged"));
        // A gRPC frame with a PutRequest, whose two fields are shorter than 128 bytes.
        int length = 4 + row.length() + Objects.requireNonNull(value).length;
        ByteBuffer frame = ByteBuffer.allocate(5 + length).put((byte) 0).putInt(length);
        frame.put((byte) 0x0a).put((byte) row.length()).put(Json.utf8(row));
        frame.put((byte) 0x12).put((byte) value.length).put(value);
        master.run("""
            base64 -d <<<%s |
            curl -si --http2-prior-knowledge --unix-socket /var/lib/covey/store/sockets/client --data-binary @- \\
              -H 'Content-Type: application/grpc' http://etcd/etcdserverpb.KV/Put | grep -a 'grpc-status: 0'
            """.formatted(Base64.getEncoder().encodeToString(frame.array())));
    }
}
