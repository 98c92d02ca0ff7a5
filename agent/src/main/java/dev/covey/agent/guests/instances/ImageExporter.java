package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.model.Sha256Digests;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeReply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Sends instance snapshots to a master. The master needs the digest before the content, so each image is first written
 * to a temporary file. Thread-safe.
 *
 * @param directory holds the temporary files
 */
public record ImageExporter(InstanceOperations operations, Path directory) {

    /** Writes an image as {@code docker save} does. */
    @FunctionalInterface
    public interface Source {
        /** Writes the whole image. */
        void write(OutputStream to) throws InstanceException, IOException;
    }

    /** Sends a snapshot of an instance's disk. */
    void snapshot(String instance, NodeReplyStream out) throws InstanceException, IOException {
        send(to -> operations.save(instance, to), directory, out);
    }

    /** Sends an image by way of a temporary file in a directory. */
    public static void send(Source image, Path directory, NodeReplyStream out) throws InstanceException, IOException {
        out.begun();
        Path file = file(directory);
        try {
            out.send(NodeReply.newBuilder().setContent(saved(image, file)));
            out.sendFile(file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static Path file(Path directory) throws InstanceException {
        try {
            Files.createDirectories(directory);
            return Files.createTempFile(directory, "image", ".tar");
        } catch (IOException e) {
            throw new InstanceException("Disk error on this worker: " + e.getMessage(), e);
        }
    }

    private static Content saved(Source image, Path file) throws InstanceException {
        try {
            MessageDigest digest = Sha256Digests.newDigest();
            try (OutputStream to = new DigestOutputStream(DiskReserve.newOutputStream(file), digest)) {
                image.write(to);
            }
            return Content.newBuilder()
                    .setDigest(HexFormat.of().formatHex(digest.digest()))
                    .setLength(Files.size(file))
                    .build();
        } catch (IOException e) {
            throw new InstanceException("Disk error on this worker: " + e.getMessage(), e);
        }
    }
}
