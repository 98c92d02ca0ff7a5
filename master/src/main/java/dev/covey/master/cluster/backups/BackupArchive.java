package dev.covey.master.cluster.backups;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.RandomSource;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.passphrase.PassphraseCipher;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.SnapshotCodec;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;

/**
 * The contents and file format of a cluster backup. {@code toString} omits the keys.
 *
 * <p>The file starts with the line {@code covey backup 4}. The rest is encrypted. It begins with three parts, each
 * preceded by its length: the origin (JSON), the trusted CAs (PEM) and the master keys (PEM). The disk rows follow,
 * except in version 3. A snapshot of the database comes last.
 *
 * @param origin the cluster and the master that wrote the backup
 * @param authorities the CAs that the cluster trusts
 * @param keys the master keys, which are needed to read the sealed secrets in the database and to admit nodes
 * @param state the snapshot of the database
 * @param diskRows the rest of the database, which need not fit into memory
 */
public record BackupArchive(
        Origin origin, TrustBundle authorities, MasterKeys keys, KeySpace state, DiskRows diskRows) {

    private static final byte[] MAGIC = "covey backup 4\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] VERSION_3 = "covey backup 3\n".getBytes(StandardCharsets.US_ASCII);
    private static final int PARTS = 3;
    private static final int LARGEST_PART = 1 << 20;
    private static final int BUFFER = 1 << 16;

    /**
     * Identifies the source of a backup.
     *
     * @param cluster the cluster's id
     * @param node id of the master that wrote it, which the restoring machine replaces
     * @param savedAt cluster time
     * @param version the Covey version
     */
    @StoredAt("file/backup-origin")
    public record Origin(String cluster, String node, Instant savedAt, String version) {}

    /** Writes the backup to an existing, empty file. */
    public void write(Path file, String passphrase, RandomSource random) throws IOException {
        try (OutputStream raw = new BufferedOutputStream(Files.newOutputStream(file), BUFFER)) {
            raw.write(MAGIC);
            DataOutputStream out = new DataOutputStream(PassphraseCipher.encrypt(raw, passphrase, random));
            part(out, Json.text(origin));
            part(out, authorities.pem());
            part(out, keys.pem());
            SnapshotCodec.writeDiskRows(diskRows, out);
            SnapshotCodec.write(state, out);
            // Marks the backup as complete, so it must not run after a failure.
            out.close();
        }
    }

    private static void part(DataOutputStream out, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Reads a backup. The file must stay until its disk rows have been read.
     *
     * @throws ProblemException if the passphrase is wrong, or the file is damaged or not a backup
     */
    public static BackupArchive read(Path file, String passphrase) {
        DiskRows secondPass = consumer -> open(file, passphrase, (in, _) -> {
            for (int i = 0; i < PARTS; i++) {
                part(in);
            }
            return SnapshotCodec.readDiskRows(in, consumer);
        });
        return open(file, passphrase, (in, hasDiskRows) -> {
            Origin origin = StoredJson.read(part(in), Origin.class);
            TrustBundle bundle = TrustBundle.parse(text(part(in)));
            MasterKeys keys = MasterKeys.parse(text(part(in)), bundle);
            boolean any = hasDiskRows && SnapshotCodec.readDiskRows(in, (_, _) -> {}) > 0;
            return new BackupArchive(origin, bundle, keys, SnapshotCodec.read(in), any ? secondPass : DiskRows.NONE);
        });
    }

    private interface ContentReader<T> {
        T read(DataInputStream in, boolean hasDiskRows) throws IOException;
    }

    private static <T> T open(Path file, String passphrase, ContentReader<T> reader) {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER)) {
            byte[] magic = raw.readNBytes(MAGIC.length);
            boolean current = Arrays.equals(magic, MAGIC);
            if (!current && !Arrays.equals(magic, VERSION_3)) {
                throw refused("backup_foreign", file, "it is not a backup, or comes from another version of Covey");
            }
            return reader.read(new DataInputStream(PassphraseCipher.decrypt(raw, passphrase)), current);
        } catch (IOException e) {
            throw refused("backup_damaged", file, String.valueOf(e.getMessage()));
        }
    }

    private static byte[] part(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > LARGEST_PART) {
            throw new IOException("a section exceeds the maximum length");
        }
        return in.readNBytes(length);
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    private static ProblemException refused(String code, Path file, String why) {
        return new ProblemException(
                new Problem.Conflict(code, "%s is not a complete backup: %s. Use another one.".formatted(file, why)));
    }

    @Override
    public String toString() {
        return "Archive[" + origin + "]";
    }
}
