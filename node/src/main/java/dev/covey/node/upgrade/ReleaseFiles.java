package dev.covey.node.upgrade;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.master.platform.outbound.ResumedDownload;
import dev.covey.model.FieldChecks;
import dev.covey.model.Sha256Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Reads untrusted files from a directory or a web server, bounded in size and time. Blocks. */
final class ReleaseFiles {
    static final int MAX_INDEX_BYTES = 8 << 20;
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** Returns the URL of a directory or web folder, with a trailing slash. */
    static URI folder(String source) {
        boolean directory = source.matches("/\\P{Cntrl}*");
        // The source is stored and shown, so it must not carry credentials.
        FieldChecks.require(
                directory || source.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[\\w.~+%:/-]*)?"),
                "source",
                "must be 'package', an absolute path, an http(s) URL without login or query, or 'deb URL SUITE"
                        + " COMPONENT'.");
        String url = directory ? Path.of(source).toUri().toString() : source;
        return URI.create(url.endsWith("/") ? url : url + "/");
    }

    byte[] read(URI file) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        copy(file, content, MAX_INDEX_BYTES, SILENCE);
        return content.toByteArray();
    }

    /** Reads a file that a signed index lists with this SHA-256. */
    byte[] read(URI file, String digest) throws IOException {
        byte[] content = read(file);
        requireDigest(file, digest, Sha256Digests.hex(content));
        return content;
    }

    static void requireDigest(URI file, String expected, String found) throws IOException {
        if (!expected.equals(found)) {
            throw new IOException(file + " does not match its signed checksum");
        }
    }

    void copy(URI file, OutputStream out, long maxBytes, Duration timeout) throws IOException {
        if ("file".equals(file.getScheme())) {
            copy(Path.of(file), out, maxBytes);
            return;
        }
        try (var download = new ResumedDownload(offset -> open(file, offset, timeout))) {
            download.copyTo(out, maxBytes);
        } catch (OutboundException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static OutboundResponse open(URI file, long offset, Duration timeout) throws IOException {
        OutboundResponse response =
                OutboundRetries.send(() -> new OutboundRequest("GET", file, OutboundPolicy.ADMINISTRATOR)
                        .from(offset)
                        .followingRedirects()
                        .silentForAtMost(SILENCE)
                        .send(timeout));
        if (!response.hasFile()) {
            try (response) {
                throw new IOException(
                        file + (response.status() == 404 ? " does not exist" : " has the " + response.refusal()));
            }
        }
        return response;
    }

    private static void copy(Path file, OutputStream out, long maxBytes) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(
                    file + " is missing (for 'covey upgrade' it must be on the active master, outside /tmp)");
        }
        if (Files.size(file) > maxBytes) {
            throw new IOException(file + " is too large");
        }
        Files.copy(file, out);
    }
}
