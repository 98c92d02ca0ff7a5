package dev.covey.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.covey.master.cluster.backups.S3Credentials;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a bucket with two backups, and from a directory. */
class FetchedBackupTest {

    private static final String OLD = "covey-c0ffee00-20310101T030000Z.backup";
    private static final String NEW = "covey-c0ffee00-20310102T030000Z.backup";
    private static final String LISTING = "<ListBucketResult>" + entry(OLD) + entry(NEW) + "</ListBucketResult>";

    @TempDir
    Path disk;

    private final HttpServer server = served();

    private static String entry(String name) {
        return "<Contents><Key>x/" + name + "</Key><Size>3</Size></Contents>";
    }

    private static HttpServer served() {
        try {
            InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            return HttpServer.create(free, 0);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @BeforeEach
    void start() {
        server.createContext("/lab", FetchedBackupTest::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        URI asked = exchange.getRequestURI();
        boolean list = asked.getQuery() != null;
        boolean there = list || asked.getPath().endsWith(NEW) || asked.getPath().endsWith(OLD);
        String body = list ? LISTING : asked.getPath();
        byte[] bytes = (there ? body : "<Code>NoSuchKey</Code>").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(there ? 200 : 404, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private FetchedBackup fetch(String from) {
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        S3Credentials credentials = new S3Credentials(endpoint, "us-east-1", "id", "secret");
        return FetchedBackup.of(
                from,
                Optional.of(credentials),
                disk.resolve("not/there/yet"),
                InstantSource.fixed(Instant.parse("2031-01-03T00:00:00Z")));
    }

    @Test
    void theNewestOrTheNamedBackupIsFetchedFromABucket() {
        Path file;
        try (FetchedBackup newest = fetch("s3://lab/x")) {
            file = newest.file();
            assertThat(file).hasContent("/lab/x/" + NEW).hasParent(disk);
        }
        assertThat(file).doesNotExist();
        try (FetchedBackup named = fetch("s3://lab/x/" + OLD)) {
            assertThat(named.file()).hasContent("/lab/x/" + OLD);
        }
        assertThatThrownBy(() -> fetch("s3://lab/x/" + OLD.replace("3101", "3001")))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("NoSuchKey");
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    void theNewestBackupInADirectoryIsUsedAndKept() throws IOException {
        Files.writeString(disk.resolve(OLD), "old");
        Path newest = Files.writeString(disk.resolve(NEW), "new");
        fetch(disk.toString()).close();
        assertThat(fetch(disk.toString()).file()).isEqualTo(newest).exists();
        assertThatThrownBy(() -> fetch(disk.resolve("none").toString())).hasMessageContaining("there is none");
    }

    @Test
    void theNewestBackupIsNotGuessed() throws IOException {
        String past = "covey-c0ffee00-20010101T030000Z.backup";
        Files.writeString(disk.resolve(past), "real");
        Path future = Files.writeString(disk.resolve(past.replace("2001", "2099")), "made with a wrong clock");
        assertThatThrownBy(() -> fetch(disk.toString())).hasMessageContainingAll("dated in the future", past);

        Files.move(future, disk.resolve(past.replace("c0ffee00", "decaf000")));
        assertThatThrownBy(() -> fetch(disk.toString())).hasMessageContainingAll("several clusters", past);
    }
}
