package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FetchTest {
    private static final byte[] ARCHIVE = "a tool".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path cache;

    private FileServer server;

    @BeforeEach
    void serve() throws IOException {
        server = new FileServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void anArchiveWithTheRightDigestIsKept() throws Exception {
        server.put("/tool.zip", ARCHIVE);

        assertThat(fetch(sha256(ARCHIVE)).exit()).isZero();
        assertThat(cache.resolve("tool.zip")).hasBinaryContent(ARCHIVE);
    }

    @Test
    void anArchiveWithAnotherDigestIsNotUsed() throws Exception {
        server.put("/tool.zip", ARCHIVE);

        BashRunner.Result result = fetch("0".repeat(64));

        assertThat(result.exit()).isNotZero();
        assertThat(result.err()).contains("The SHA-256 of", ", not 000", "Nothing was installed");
        assertThat(cache).isEmptyDirectory();
    }

    @Test
    void aMissingArchiveLeavesNothing() {
        BashRunner.Result result = fetch("0".repeat(64));

        assertThat(result.exit()).isNotZero();
        assertThat(cache).isEmptyDirectory();
    }

    @Test
    void longDigestsAreSha512() throws Exception {
        byte[] file = "a".getBytes(StandardCharsets.UTF_8);
        server.put("/a", file);
        String sha512 =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(file));

        BashRunner.Result result = tools("fetch '%s' %s '%s'".formatted(server.url("/a"), sha512, cache.resolve("a")));

        assertThat(result.exit()).isZero();
        assertThat(cache.resolve("a")).hasContent("a");
    }

    private BashRunner.Result fetch(String digest) {
        return tools("fetch '%s' %s '%s'".formatted(server.url("/tool.zip"), digest, cache.resolve("tool.zip")));
    }

    private BashRunner.Result tools(String script) {
        return BashRunner.withTools(
                cache, Map.of("COVEY_CACHE", cache.toString(), "JAVA_HOME", System.getProperty("java.home")), script);
    }

    private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
