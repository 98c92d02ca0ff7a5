package dev.covey.node.contact;

import dev.covey.runtime.blob.BlobStore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Downloads images and packages from masters in chunks. Blocks; safe from any thread.
 *
 * @param collection the API path that the digest is appended to
 */
public record BlobDownloader(KnownMasters masters, String collection, BlobStore blobs) {

    private static final Duration PART_WITHIN = Duration.ofMinutes(2);
    private static final int OK = 200;
    private static final int UNKNOWN = 404;

    /**
     * Downloads the missing part of a blob from the first master that has it.
     *
     * @throws IOException with a human-readable reason if no master provides it
     */
    public void fetch(String digest, long bytes) throws IOException, InterruptedException {
        List<String> why = new ArrayList<>();
        try (HttpClient client = masters.client()) {
            for (KnownMasters.Known master : masters.all()) {
                try {
                    if (fetch(client, master, digest, bytes)) {
                        return;
                    }
                } catch (IOException e) {
                    why.add(master.https() + ": " + KnownMasters.reason(e));
                }
            }
        }
        throw new IOException(why.isEmpty() ? "no master has it" : "no master serves it: " + String.join("; ", why));
    }

    /** False if that master does not have it. */
    private boolean fetch(HttpClient client, KnownMasters.Known master, String digest, long bytes)
            throws IOException, InterruptedException {
        for (long here = blobs.receivedBytes(digest); here < bytes; ) {
            String path = collection + digest + "?offset=" + here;
            HttpResponse<byte[]> part = part(client, KnownMasters.uri(master.https(), path));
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

    /** Downloads one chunk with a timeout that, unlike the client's own, also covers the body. */
    private static HttpResponse<byte[]> part(HttpClient client, URI from) throws IOException, InterruptedException {
        var asked =
                client.sendAsync(HttpRequest.newBuilder(from).GET().build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            return asked.get(PART_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            boolean _ = asked.cancel(true);
            throw new IOException("no answer", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        }
    }
}
