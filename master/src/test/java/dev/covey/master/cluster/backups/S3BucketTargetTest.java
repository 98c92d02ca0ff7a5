package dev.covey.master.cluster.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.TestPrograms;
import dev.covey.master.cluster.backups.BackupTarget.Stored;
import dev.covey.master.platform.outbound.UnsteadyServer;
import dev.covey.runtime.time.Clock;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a server that speaks S3 and shares no code with the client. */
@Tag("integration")
class S3BucketTargetTest {

    @TempDir
    Path disk;

    /** A server with a bucket {@code lab}, until it is closed. */
    private static final class Server implements AutoCloseable {
        private final Process process;
        private final URI endpoint;

        Server(Path disk) throws IOException {
            Path program = TestPrograms.need("COVEY_S3_SERVER", "gofakes3");
            int port;
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            endpoint = URI.create("http://127.0.0.1:" + port);
            process = new ProcessBuilder(
                            program.toString(), "-host=127.0.0.1:" + port, "-backend=memory", "-initialbucket=lab")
                    .redirectErrorStream(true)
                    .redirectOutput(disk.resolve("server.log").toFile())
                    .start();
        }

        S3BucketTarget bucket(String name, String prefix) {
            S3Credentials credentials = new S3Credentials(endpoint, "us-east-1", "id", "secret");
            return new S3BucketTarget(credentials, name, prefix, InstantSource.fixed(now()));
        }

        private static Instant now() {
            return Clock.system().instant();
        }

        Server awaited() {
            Awaitility.await("the server")
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> bucket("lab", "").list().isEmpty());
            return this;
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    @Test
    void objectsAreUploadedListedDownloadedAndDeleted() throws IOException, InterruptedException {
        try (Server server = new Server(disk).awaited()) {
            S3BucketTarget bucket = server.bucket("lab", "covey/a b/");
            Path file = Files.write(disk.resolve("file"), new byte[3_000_000]);
            bucket.put("one.backup", file);
            bucket.put("two+two.backup", Files.writeString(disk.resolve("small"), "small"));
            assertThat(bucket.list())
                    .containsExactlyInAnyOrder(new Stored("one.backup", 3_000_000), new Stored("two+two.backup", 5));
            assertThat(server.bucket("lab", "covey/").list()).isEmpty();
            Path back = Files.createFile(disk.resolve("back"));
            bucket.get("one.backup", back);
            assertThat(Files.mismatch(file, back)).isEqualTo(-1);
            bucket.delete("one.backup");
            assertThat(bucket.list()).containsExactly(new Stored("two+two.backup", 5));
        }
    }

    @Test
    void errorsIncludeTheServicesErrorCode() throws IOException {
        try (Server server = new Server(disk).awaited()) {
            Path back = Files.createFile(disk.resolve("back"));
            assertThatThrownBy(() -> server.bucket("lab", "").get("none", back))
                    .isInstanceOf(FileNotFoundException.class);
            assertThatThrownBy(() -> server.bucket("other", "").list())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("NoSuchBucket");
        }
    }

    @Test
    void passingFaultsOfTheServiceFailNoUploadAndNoList() throws IOException, InterruptedException {
        try (var service = new UnsteadyServer(new byte[1])) {
            var bucket = new S3BucketTarget(
                    new S3Credentials(service.listen(), "us-east-1", "id", "secret"),
                    "lab",
                    "",
                    InstantSource.fixed(Server.now()));
            service.refusing(503, "", "<Code>SlowDown</Code>").hangingUp();
            bucket.put("one.backup", Files.writeString(disk.resolve("file"), "all of it"));
            assertThat(service.bodies).containsExactly("all of it", "all of it", "all of it");

            String page = "<ListBucketResult><Contents><Key>%s</Key><Size>1</Size></Contents>%s</ListBucketResult>";
            service.page(page.formatted(
                            "a", "<IsTruncated>true</IsTruncated><NextContinuationToken>b/</NextContinuationToken>"))
                    .refusing(429, "1", "")
                    .page(page.formatted("b", "<IsTruncated>false</IsTruncated>"));
            assertThat(bucket.list()).extracting(Stored::name).containsExactly("a", "b");
            assertThat(service.targets.getLast()).contains("continuation-token=b%2F");
        }
    }

    @Test
    void aListOfManyPagesIsReadToItsEnd() throws IOException, InterruptedException {
        try (Server server = new Server(disk).awaited()) {
            S3BucketTarget bucket = server.bucket("lab", "");
            Path file = Files.writeString(disk.resolve("file"), "x");
            List<String> names = new ArrayList<>();
            for (int i = 0; i < 1_005; i++) {
                names.add("%04d".formatted(i));
                bucket.put(names.getLast(), file);
            }
            assertThat(bucket.list()).extracting(Stored::name).containsExactlyElementsOf(names);
        }
    }
}
