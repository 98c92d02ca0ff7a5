package dev.covey.master.guests.images;

import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.blob.DiskReserve;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/**
 * Downloads the files of an image that a master lacks. Layers are stored uncompressed, so every worker knows their size
 * before it unpacks them. Closing it deletes what was not adopted. For one thread; blocks.
 */
final class RegistryDownload implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int BUFFERS_PER_CHECK = 16;

    private final BlobStore images;
    private final String prefix;
    private final Map<String, Path> staged = new TreeMap<>();

    /** Throws if the download is to end. */
    @FunctionalInterface
    interface Cancellation {
        void check() throws InterruptedException;
    }

    /** Takes a prefix for temporary files that no other download has. */
    RegistryDownload(BlobStore images, String prefix) {
        this.images = images;
        this.prefix = prefix;
    }

    /** Returns whether it can unpack all layers. Those with zstd need an engine. */
    static boolean canUnpack(ImageManifest manifest) {
        return manifest.layers().stream().allMatch(layer -> layer.mediaType().matches(".*\\.tar([.+]gzip)?"));
    }

    /** Returns the verified layers. Throws if they would enter the disk's reserve. */
    List<ImageBlob> fetch(ImageManifest manifest, RegistryClient registry, Cancellation cancellation)
            throws IOException, InterruptedException {
        if (find(manifest.digest()).isEmpty()) {
            stage(manifest.digest(), new ByteArrayInputStream(Json.utf8(manifest.configuration())), cancellation);
        }
        List<ImageBlob> layers = new ArrayList<>();
        for (ImageManifest.Layer layer : manifest.layers()) {
            if (find(layer.contentDigest()).isEmpty()) {
                try (InputStream body = registry.layer(layer.digest())) {
                    boolean plain = layer.digest().equals(layer.contentDigest());
                    stage(layer.contentDigest(), plain ? body : new GZIPInputStream(body, BUFFER_BYTES), cancellation);
                }
            }
            layers.add(new ImageBlob(
                    layer.contentDigest(),
                    Files.size(find(layer.contentDigest()).orElseThrow())));
        }
        return layers;
    }

    private Optional<Path> find(String digest) {
        return Optional.ofNullable(staged.get(digest)).or(() -> images.find(digest));
    }

    private void stage(String digest, InputStream content, Cancellation cancellation)
            throws IOException, InterruptedException {
        Path file = images.stage(prefix + digest);
        staged.put(digest, file);
        MessageDigest actual = Sha256Digests.newDigest();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = new DigestOutputStream(DiskReserve.newOutputStream(file), actual)) {
            for (int count = BUFFER_BYTES, buffers = 1; count == BUFFER_BYTES; buffers++) {
                count = content.readNBytes(buffer, 0, BUFFER_BYTES);
                out.write(buffer, 0, count);
                if (buffers % BUFFERS_PER_CHECK == 0) {
                    cancellation.check();
                    requireBounded();
                }
            }
        }
        if (!HexFormat.of().formatHex(actual.digest()).equals(digest)) {
            throw new IOException("a layer does not match its digest");
        }
    }

    private void requireBounded() throws IOException {
        if (newBytes() > ImageSpec.MAX_BYTES) {
            throw new IOException("it is larger than %d GiB".formatted(ImageSpec.MAX_BYTES >> 30));
        }
    }

    /** Returns the size of the files that wait for {@link #adopt}. */
    long newBytes() {
        return staged.values().stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    /** Moves the files into the store. Call it once an image lists them. */
    void adopt() throws IOException {
        for (String digest : staged.keySet()) {
            images.adopt(prefix + digest, digest);
        }
    }

    @Override
    public void close() throws IOException {
        for (String digest : staged.keySet()) {
            images.discard(prefix + digest);
        }
    }
}
