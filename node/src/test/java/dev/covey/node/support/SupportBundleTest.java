package dev.covey.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.node.bootstrap.ClusterBootstrap;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bundles of a node that does not run. {@code MonitoringTest} searches that of a running cluster. */
final class SupportBundleTest {
    private static final String PASSWORD = "a long first password";

    private DataDirectory directory;

    @BeforeEach
    void locate(@TempDir Path place) {
        directory = new DataDirectory(place.resolve("data"));
    }

    private void found() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            NodePorts ports = NodePorts.at(Math.min(free.getLocalPort(), 65_000));
            var links = List.of(new NodeLink(0, "127.0.0.1", 0));
            var plan =
                    new NodePlan("n1", "", links, "127.0.0.1", ports, "127.0.0.1", Optional.empty(), Optional.empty());
            new ClusterBootstrap(Clock.system(), IdGenerator.secure())
                    .bootstrap(directory, "c1", plan, Set.of(NodeRole.MASTER), PASSWORD);
        }
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.root().resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Map<String, String> bundle() throws IOException {
        var bytes = new ByteArrayOutputStream();
        new SupportBundle(
                        directory,
                        () -> {
                            throw new CliException(ExitCode.UNAVAILABLE, "The node does not run.");
                        },
                        Clock.system(),
                        Duration.ofSeconds(1))
                .writeTo(bytes);
        Map<String, String> files = new TreeMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(
                        entry.getName().replace("covey-support/", ""),
                        new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    @Test
    void aStoppedNodeGivesItsDiagnosisAndLogsButNoSecret() throws IOException {
        found();
        String key = Files.readString(directory.pki().resolve("node.key"));
        String token = new BearerTokens(IdGenerator.secure()::secret).api();
        String credential = "7f3c1d52-9a41-4c0e-8b6f-2d5e8a1c9b70";
        write("admin-password", PASSWORD + "\n");
        write("log/covey.log", "before " + PASSWORD + " " + token + "\n" + key + "after\n");
        write("core/daemon.log", "invalid user " + credential);
        write("agent/files/daemon.log", "in a configuration file");
        write("guests/machines/vm/serial.log", "printed by a guest");
        Path balancer = write("agent/balancers/a/daemon.log", "cannot bind");
        Files.createSymbolicLink(
                Files.createDirectories(balancer.resolveSibling("../b")).resolve("daemon.log"),
                write("pki/other", "behind a link"));

        Map<String, String> files = bundle();

        assertThat(files.get("logs/log/covey.log")).startsWith("before").endsWith("after\n");
        assertThat(files.get("logs/core/daemon.log")).contains("invalid user");
        assertThat(files.get("logs/agent/balancers/a/daemon.log")).contains("cannot bind");
        assertThat(files.get("doctor.json")).contains("does not run");
        assertThat(files.get("status.json")).contains("n1");
        assertThat(files.get("machine/system.txt")).contains("MemTotal");
        assertThat(files.get("bundle.json")).contains("cluster/metrics.txt: The node does not run.");
        assertThat(files.toString())
                .doesNotContain(
                        PASSWORD, token, credential, key.lines().toList().get(1))
                .doesNotContain("in a configuration file", "printed by a guest", "behind a link");
    }

    @Test
    void aDamagedDirectoryStillGivesTheEndOfALongLog() throws IOException {
        write("node.json", "{ broken");
        write("log/covey.log", "first\n" + "x".repeat(5 << 20) + "\nlast\n");

        Map<String, String> files = bundle();

        assertThat(files).containsEntry("logs/log/covey.log", "last\n").doesNotContainKey("node.json");
        assertThat(files.get("bundle.json")).contains("node.json: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "covey join covey1-hunter2",
                "vless://hunter2@example.org:443?sid=hunter2",
                "https://anna:hunter2@example.org/",
                "https://example.org/image?signature=hunter2",
                "GET /sub/hunter2",
                "Authorization: Bearer hunter2",
                "DB_PASSWORD=hunter2",
                "{\"privateKey\": \"a hunter2\"}",
                "GET /links/hunter2ABCDEFGHIJKLMNOPQ",
                "-----BEGIN OPENSSH PRIVATE KEY-----\nhunter2"
            })
    void whatLooksLikeASecretIsRedacted(String line) {
        assertThat(new SecretRedactor(List.of()).redact(line)).doesNotContain("hunter2");
    }

    @Test
    void usersFreeFieldsAreRedactedAndDiagnosticsStay() {
        var redactor = new SecretRedactor(List.of());
        String trace = "at io.grpc.netty.Http2ConnectionHandlerBuilder.build on 7f3c1d52-9a41-4c0e-8b6f-2d5e8a1c9b70";
        var instance = Json.object().put("why", trace).put("userData", "hunter2");
        instance.putObject("environment").put("DSN", "hunter2");
        var list = Json.object();
        list.putArray("items").add(instance);
        assertThat(redactor.redact(list).toString()).contains(trace).doesNotContain("hunter2");
    }
}
