package dev.covey.node.contact;

import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.runtime.blob.BlobStore;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Downloads images and packages from masters in chunks. Blocks; safe from any thread.
 *
 * @param collection the API path that the digest is appended to
 */
public record BlobDownloader(KnownMasters masters, String collection, BlobStore blobs) {

    private static final Duration PART_WITHIN = Duration.ofMinutes(2);
    private static final int MAX_PART_BYTES = 64 << 20;
    private static final int OK = 200;
    private static final int UNKNOWN = 404;

    /**
     * Downloads the missing part of a blob from the first master that has it.
     *
     * @throws FileNotFoundException if every master has answered that it does not have it
     * @throws IOException with a human-readable reason if no master provides it
     */
    public void fetch(String digest, long bytes) throws IOException, InterruptedException {
        List<String> why = new ArrayList<>();
        try (NodeHttpsClient client = masters.client()) {
            for (KnownMasters.Known master : masters.all()) {
                try {
                    if (fetch(client, master, digest, bytes)) {
                        return;
                    }
                } catch (IOException e) {
                    if (Thread.interrupted()) {
                        throw new InterruptedException();
                    }
                    why.add(master.https() + ": " + NodeHttpsClient.reason(e));
                }
            }
        }
        throw why.isEmpty()
                ? new FileNotFoundException("no master has it")
                : new IOException("no master serves it: " + String.join("; ", why));
    }

    /** False if that master does not have it. */
    private boolean fetch(NodeHttpsClient client, KnownMasters.Known master, String digest, long bytes)
            throws IOException {
        for (long here = blobs.receivedBytes(digest); here < bytes; ) {
            var request = NodeHttpsClient.request(master.https(), collection + digest + "?offset=" + here);
            HttpResponse<byte[]> part = client.send(request, NodeHttpsClient.atMost(MAX_PART_BYTES), PART_WITHIN);
            if (part.statusCode() == UNKNOWN) {
                return false;
            }
            if (part.statusCode() != OK || part.body().length == 0) {
                throw new IOException("HTTP " + part.statusCode());
            }
            here = blobs.append(digest, bytes, here, ByteBuffer.wrap(part.body()));
        }
        return true;
    }
}
