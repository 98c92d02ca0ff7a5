package dev.covey.master.guests.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.covey.master.cluster.MasterContext;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.ControlPlane;
import dev.covey.master.wiring.StepScheduler;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Imports images through the API, with the real controllers, from a web server on loopback. */
@Timeout(120)
final class ImageDownloadTest {

    private static final String SELF = "/v1/clusters/self";
    private static final String SECRET = "very-secret";
    private static final byte[] QCOW2 = ("QFI\u00fb" + "disk".repeat(100_000)).getBytes(StandardCharsets.ISO_8859_1);
    private static final String SHA256 = "sha256:" + Sha256Digests.hex(QCOW2);
    private static final byte[] OTHER = "QFI\u00fb other".getBytes(StandardCharsets.ISO_8859_1);
    private static final String PAGE = "<html>Please log in</html>";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final TaskRunner tasks = new TaskRunner("jobs");
    private final AtomicBoolean endless = new AtomicBoolean(true);
    private final CountDownLatch hungUp = new CountDownLatch(1);
    private final Path disk;
    private final BlobStore blobs;
    private final HttpServer server;
    private final ControlPlane plane;
    private final AtomicInteger requests = new AtomicInteger();
    private TestApiClient caller = root;

    ImageDownloadTest() throws IOException {
        disk = Files.createDirectories(fixture.imageDirectory);
        blobs = fixture.images;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(tasks);
        server.createContext("/", this::answer);
        server.start();
        plane = lead();
    }

    @AfterEach
    void stop() {
        plane.close();
        server.stop(0);
        tasks.close();
        fixture.close();
    }

    @Test
    void anImageIsDownloadedThroughARedirectAndRecognisedByItsContent() throws Exception {
        String sha512 =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(QCOW2));
        String operation = start("/moved", "SHA512:" + sha512.toUpperCase(Locale.ROOT));

        assertThat(awaitState(operation, "Succeeded")).contains("Received 1 of 1 MiB.");
        JsonNode image = root.get(SELF + "/images/debian").json();
        assertThat(image.path("layout").asString()).isEqualTo("qcow2");
        assertThat(image.path("complete").asBoolean()).isTrue();
        Path content = blobs.find(image.path("digest").asString()).orElseThrow();
        assertThat(content).hasBinaryContent(QCOW2);
        assertThat(disk.toFile().list()).hasSize(1);
        assertThat(post(url("/disk"), SHA256).status()).as("the name is taken").isEqualTo(409);

        blobs.keepOnly(Set.of());
        assertThat(content).as("after a cleanup that did not know it yet").exists();
        blobs.keepOnly(Set.of(Sha256Digests.hex(QCOW2)));
        blobs.keepOnly(Set.of());
        assertThat(content).doesNotExist();
    }

    @Test
    void anImageWhoseContentIsLostTakesOnlyTheSameContentAgain() throws IOException {
        awaitState(start("/disk", SHA256), "Succeeded");
        Path content = blobs.find(Sha256Digests.hex(QCOW2)).orElseThrow();
        Files.delete(content);

        assertThat(awaitState(start("/other", "sha256:" + Sha256Digests.hex(OTHER)), "Failed"))
                .contains("with other content");
        awaitState(start("/disk", SHA256), "Succeeded");

        assertThat(content).hasBinaryContent(QCOW2);
    }

    @Test
    void anArchiveThatThisMasterLacksStaysUnread() {
        new ResourceSeeder(fixture.store).create("old", unreadArchive(Sha256Digests.hex(OTHER), OTHER.length));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> root.get(SELF + "/operations").json().toString().contains("Succeeded"));

        assertThat(stored("old").hasVolumes()).isEmpty();
    }

    private ImageSpec stored(String name) {
        return new Resources(fixture.store.view()).find(GuestKinds.IMAGE, name).spec();
    }

    private static ImageSpec unreadArchive(String digest, long bytes) {
        return new ImageSpec(
                digest, bytes, ImageSpec.Layout.ARCHIVE, true, Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Test
    void anArchiveOfAnEarlierReleaseIsReadOnce() throws IOException {
        byte[] archive = ImageArchives.withConfiguration("{\"config\": {\"Volumes\": {\"/data\": {}}}}");
        String digest = Sha256Digests.hex(archive);
        long _ = blobs.append(digest, archive.length, 0, ByteBuffer.wrap(archive));
        new ResourceSeeder(fixture.store).create("old", unreadArchive(digest, archive.length));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> stored("old").declares().volumes());
        assertThat(root.get(SELF + "/operations").json().path("items")).hasSize(1);
    }

    @Test
    void theUrlsQueryIsSentToTheServerButNeverStored() {
        awaitState(start("/missing?token=" + SECRET, SHA256), "Failed");
        awaitState(start("/signed?token=" + SECRET, SHA256), "Succeeded");

        assertThat(root.get("/v1/audit").text()).contains("download").doesNotContain(SECRET);
        for (StoreRow row : fixture.store.view().list("")) {
            assertThat(new String(row.value(), StandardCharsets.ISO_8859_1))
                    .as(row.key())
                    .doesNotContain(SECRET);
        }
    }

    @Test
    void aWrongChecksumLeavesNothingBehind() {
        String operation = start("/disk", "sha256:" + "0".repeat(64));

        assertThat(awaitState(operation, "Failed")).contains("mismatch: the image has " + SHA256);
        assertNothingIsLeft();
    }

    @ParameterizedTest
    @CsvSource({
        "/missing, status 404",
        "/loop, more than 5 times",
        "/local, its answer is not valid",
        "/metadata, metadata address",
        "/huge, larger than 64 GiB",
        "/cut, the connection broke",
        "/page, not a tar file"
    })
    void aServerThatSendsNoImageFailsTheOperation(String path, String reason) {
        String operation = start(path, "sha256:" + Sha256Digests.hex(PAGE));

        assertThat(awaitState(operation, "Failed")).contains(reason);
        assertNothingIsLeft();
    }

    @Test
    void anOperatorReachesNoInternalAddressDirectlyByNameOrThroughARedirect() throws IOException {
        String token = root.send("POST /v1/tokens {'name': 'ops', 'role': 'operator'}")
                .json()
                .path("token")
                .asString();
        caller = root.with("Authorization", "Bearer " + token);
        for (String host : List.of("127.0.0.1", "localhost", "2130706433", "[::ffff:127.0.0.1]", "10.1.2.3")) {
            String operation = post(url("/disk").replace("127.0.0.1", host), SHA256)
                    .json()
                    .path("id")
                    .asString();
            assertThat(awaitState(SELF + "/operations/" + operation, "Failed"))
                    .as(host)
                    .contains("an internal address");
        }
        assertThat(requests).hasValue(0);

        HttpServer mirror = HttpServer.create(new InetSocketAddress("127.0.0.2", 0), 0);
        mirror.createContext("/", exchange -> redirect(exchange, url("/disk")));
        mirror.start();
        try {
            assertThat(root.send("PATCH " + SELF + " {'guestAllowedNetworks': ['127.0.0.2']}")
                            .status())
                    .isEqualTo(200);
            String operation = post("http://127.0.0.2:" + mirror.getAddress().getPort(), SHA256)
                    .json()
                    .path("id")
                    .asString();
            assertThat(awaitState(SELF + "/operations/" + operation, "Failed")).contains("an internal address");
        } finally {
            mirror.stop(0);
        }
        assertThat(requests).hasValue(0);
        assertNothingIsLeft();
    }

    @Test
    void aCancelledDownloadHangsUpAndCanBeRetried() throws Exception {
        String operation = start("/endless", SHA256);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> root.get(operation).text().contains("Received 0 MiB."));
        blobs.keepOnly(Set.of());
        assertThat(disk).as("a cleanup spares it").isNotEmptyDirectory();

        root.post(operation + ":cancel", "{}");

        awaitState(operation, "Cancelled");
        assertThat(hungUp.await(1, TimeUnit.MINUTES)).isTrue();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(this::assertNothingIsLeft);
        endless.set(false);
        root.post(operation + ":retry", "{}");
        awaitState(operation, "Succeeded");
    }

    @Test
    void theNextLeaderRestartsTheDownload() {
        String operation = start("/endless", SHA256);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> root.get(operation).text().contains("Received 0 MiB."));
        endless.set(false);

        fixture.store.cluster().depose();
        fixture.store.cluster().elect(ApiFixture.NODE);

        awaitState(operation, "Succeeded");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(disk.toFile().list()).hasSize(1));
    }

    @Test
    void badRequestsAreRefusedWithoutRepeatingTheUrl() {
        for (String url : List.of(
                "file:///etc/" + SECRET,
                "https://anna:" + SECRET + "@example.com/disk",
                "https://example.com/a b?" + SECRET,
                "https://example.com:99999/?" + SECRET,
                "https://example.com/" + SECRET.repeat(100))) {
            assertThat(post(url, SHA256).text()).contains("http or https URL").doesNotContain(SECRET);
        }
        for (String checksum : List.of("", "md5:" + "0".repeat(32), "sha512:" + "0".repeat(64))) {
            assertThat(post(url("/disk"), checksum).text()).contains("hexadecimal digits");
        }
        assertThat(root.get(SELF + "/operations").json().path("items")).isEmpty();
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            switch (exchange.getRequestURI().toString()) {
                case "/disk", "/signed?token=" + SECRET -> send(exchange, QCOW2.length, QCOW2);
                case "/other" -> send(exchange, OTHER.length, OTHER);
                case "/moved" -> redirect(exchange, "disk");
                case "/loop" -> redirect(exchange, "/loop");
                case "/local" -> redirect(exchange, "file:///etc/passwd");
                case "/metadata" -> redirect(exchange, "http://169.254.169.254/latest/meta-data/");
                case "/huge" -> send(exchange, ImageSpec.MAX_BYTES + 1, QCOW2);
                case "/cut" -> send(exchange, QCOW2.length + 1L, QCOW2);
                case "/page" -> send(exchange, 0, PAGE.getBytes(StandardCharsets.UTF_8));
                case "/endless" -> trickle(exchange);
                default -> exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    private void trickle(HttpExchange exchange) {
        boolean forEver = endless.get();
        try {
            send(exchange, 0, QCOW2);
            while (forEver && !Thread.currentThread().isInterrupted()) {
                TaskRunner.pause(Duration.ofMillis(20));
                exchange.getResponseBody().write(0);
                exchange.getResponseBody().flush();
            }
        } catch (IOException e) {
            hungUp.countDown();
        }
    }

    private static void send(HttpExchange exchange, long length, byte[] body) throws IOException {
        exchange.sendResponseHeaders(200, length);
        exchange.getResponseBody().write(body);
        exchange.getResponseBody().flush();
    }

    private static void redirect(HttpExchange exchange, String location) throws IOException {
        exchange.getResponseHeaders().set("Location", location);
        exchange.sendResponseHeaders(302, -1);
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private TestApiClient.Answer post(String url, String checksum) {
        return caller.post(
                SELF + "/images:download", Json.text(Map.of("name", "debian", "url", url, "checksum", checksum)));
    }

    private String start(String path, String checksum) {
        TestApiClient.Answer answer = post(url(path), checksum);
        assertThat(answer.status()).as(answer.text()).isEqualTo(202);
        return SELF + "/operations/" + answer.json().path("id").asString();
    }

    /** Returns the operation's status as text. */
    private String awaitState(String operation, String state) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            JsonNode status = root.get(operation).json().path("status");
            assertThat(status.path("state").asString("")).as(status.toString()).isEqualTo(state);
        });
        return root.get(operation).json().path("status").toString();
    }

    private void assertNothingIsLeft() {
        assertThat(root.get(SELF + "/images").json().path("items")).isEmpty();
        assertThat(disk).isEmptyDirectory();
    }

    private ControlPlane lead() {
        Clock clock = Clock.system();
        IdGenerator ids = IdGenerator.secure();
        ResourceCache cache = new ResourceCache();
        var steps = new JobCommandRunner(new CommandRunner(fixture.store, fixture.time, ids, cache));
        var context = new MasterContext(
                ApiFixture.NODE,
                new MasterContext.Storage(fixture.store, cache, fixture.quorum),
                new MasterContext.Timing(clock, new ClusterTime(fixture.time)),
                ids,
                new MasterContext.Secrets(
                        fixture.dependencies().trust().seals(), (_, _, _) -> new CompletableFuture<>(), _ ->
                                new byte[] {1}),
                fixture.telemetry,
                new JobRegistry(List.of(
                        new ImageDownloadJob(steps, blobs, fixture.vault, clock),
                        new UnreadArchives.ReadJob(steps, blobs))),
                tasks,
                AllProducts.DEFAULT);
        return new ControlPlane(context, StepScheduler.threads(clock)).start();
    }
}
