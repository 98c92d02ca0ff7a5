package dev.covey.node.upgrade;

import dev.covey.model.FieldChecks;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;

/** Reads untrusted files from a directory or a web server, bounded in size and time. Blocks. */
record ReleaseFiles(Clock clock) {
    static final int MAX_INDEX_BYTES = 8 << 20;
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** Returns the URL of a directory or web folder, with a trailing slash. */
    static URI folder(String source) {
        boolean directory = source.matches("/\\P{Cntrl}*");
        // The source is stored and shown, so it must not carry credentials.
        FieldChecks.require(
                directory || source.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[\\w.~+%:/-]*)?"),
                "source",
                "must be an absolute path, an http(s) URL without login or query, or 'deb URL SUITE" + " COMPONENT'.");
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
        long since = clock.nanos();
        try (InputStream in = open(file)) {
            byte[] buffer = new byte[64 << 10];
            long total = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                total += count;
                if (total > maxBytes || clock.since(since).compareTo(timeout) > 0) {
                    throw new IOException(file + " is too large or arrives too slowly");
                }
                out.write(buffer, 0, count);
            }
        } catch (FileNotFoundException e) {
            throw new IOException(file + " does not exist", e);
        } catch (UnknownHostException e) {
            throw new IOException("the host name in " + file + " does not resolve", e);
        } catch (SSLHandshakeException e) {
            throw new IOException("this machine does not trust the TLS server of " + file, e);
        }
    }

    private static InputStream open(URI file) throws IOException {
        if ("file".equals(file.getScheme())) {
            Path path = Path.of(file);
            if (!Files.isRegularFile(path)) {
                throw new IOException(
                        path + " is missing (for 'covey upgrade' it must be on the active" + " master, outside /tmp)");
            }
            return Files.newInputStream(path);
        }
        // Unlike HttpClient, this has a timeout for each read of the body.
        URLConnection connection = file.toURL().openConnection();
        connection.setConnectTimeout((int) SILENCE.toMillis());
        connection.setReadTimeout((int) SILENCE.toMillis());
        return connection.getInputStream();
    }
}
