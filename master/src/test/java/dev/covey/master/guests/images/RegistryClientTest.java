package dev.covey.master.guests.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.UnsteadyServer;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A registry that works as the large public ones do: with tokens, an index, and layers on another host. */
final class RegistryClientTest {
    private static final String LAYER = "a tar file";

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final Map<String, UnsteadyServer> unsteady = new ConcurrentHashMap<>();
    private final ManifestCache manifests = new ManifestCache();
    private final AtomicInteger countedPulls = new AtomicInteger();
    private final HttpServer server;
    private final String configuration =
            Json.text(Map.of("rootfs", Map.of("diff_ids", List.of("sha256:" + Sha256Digests.hex(LAYER)))));
    private final String layerDigest;
    private final String manifest;
    private final String index;

    RegistryClientTest() throws IOException {
        layerDigest = put(gzip(LAYER));
        manifest = Json.text(Map.of(
                "config",
                Map.of("digest", put(Json.utf8(configuration))),
                "layers",
                List.of(Map.of("digest", layerDigest, "mediaType", "application/vnd.oci.image.layer.v1.tar+gzip"))));
        index = Json.text(Map.of(
                "manifests",
                List.of(
                        Map.of("digest", "sha256:other", "platform", Map.of("architecture", "amd64")),
                        Map.of("digest", put(Json.utf8(manifest)), "platform", Map.of("architecture", "arm64")))));
        files.put("latest", Json.utf8(index));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(Json.utf8(text));
        }
        return bytes.toByteArray();
    }

    private String put(byte[] content) {
        String digest = "sha256:" + Sha256Digests.hex(content);
        files.put(digest, content);
        return digest;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().toString();
        String name = path.substring(path.lastIndexOf('/') + 1);
        String other = "http://127.0.0.1:" + exchange.getLocalAddress().getPort();
        boolean token = path.equals("/token?service=lab&scope=repository%3Ashop%3Apull");
        String expected = token ? "Basic Y2k6c2VjcmV0" : path.startsWith("/v2/shop/") ? "Bearer T" : null;
        try (exchange) {
            if (!Objects.equals(expected, exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.getResponseHeaders()
                        .set(
                                "WWW-Authenticate",
                                "Bearer realm=\"%s/token\",service=\"lab\",scope=\"repository:shop:pull\""
                                        .formatted(other));
                exchange.sendResponseHeaders(401, -1);
            } else if (path.contains("/blobs/")) {
                exchange.getResponseHeaders().set("Location", other + "/storage/" + name);
                exchange.sendResponseHeaders(307, -1);
            } else if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders()
                        .set(
                                "Docker-Content-Digest",
                                "sha256:" + Sha256Digests.hex(files.getOrDefault(name, new byte[0])));
                exchange.sendResponseHeaders(200, -1);
            } else if (unsteady.containsKey(name)) {
                unsteady.get(name).answer(exchange);
            } else {
                countedPulls.addAndGet(path.contains("/manifests/") ? 1 : 0);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(files.getOrDefault(name, Json.utf8("{\"token\":\"T\"}")));
            }
        }
    }

    private List<ImageBlob> pull(String version, String login, Path directory)
            throws IOException, InterruptedException {
        var reference = new ImageReference("localhost:" + server.getAddress().getPort() + "/shop" + version);
        var registry = new RegistryClient(reference, Optional.of(login), OutboundPolicy.ADMINISTRATOR, manifests);
        try (var download = new RegistryDownload(new BlobStore(directory), "pull-")) {
            List<ImageBlob> layers =
                    download.fetch(ImageManifest.resolve(reference, "arm64", registry::document), registry, () -> {});
            download.adopt();
            return layers;
        }
    }

    @Test
    void aTagAndADigestGiveTheUncompressedLayers(@TempDir Path directory) throws Exception {
        assertThatThrownBy(() -> pull("", "ci:wrong", directory)).hasMessageContaining("refuses the login");
        for (String version : List.of("", ":7@" + put(Json.utf8(index)))) {
            assertThat(pull(version, "ci:secret", directory))
                    .containsExactly(new ImageBlob(Sha256Digests.hex(LAYER), LAYER.length()));
        }
        assertThat(directory.toFile().list()).containsOnly(Sha256Digests.hex(LAYER), Sha256Digests.hex(configuration));
    }

    @Test
    void anUnchangedTagCountsAsNoPullButStillNeedsTheLogin(@TempDir Path directory) throws Exception {
        pull("", "ci:secret", directory);
        int first = countedPulls.get();

        pull("", "ci:secret", directory);

        assertThat(countedPulls).hasValue(first);
        assertThatThrownBy(() -> pull("", "ci:wrong", directory)).hasMessageContaining("refuses the login");
        files.put("latest", Json.utf8(manifest + " "));
        pull("", "ci:secret", directory);
        assertThat(countedPulls).as("the tag has moved").hasValue(first + 1);
    }

    @Test
    void aLayerSurvivesABusyStorageAndACut(@TempDir Path directory) throws Exception {
        unsteady.put(
                layerDigest,
                new UnsteadyServer(gzip(LAYER)).refusing(503, "", "").cuttingAfter(15));

        assertThat(pull("", "ci:secret", directory))
                .containsExactly(new ImageBlob(Sha256Digests.hex(LAYER), LAYER.length()));
    }

    @Test
    void aLimitIsReportedInTheRegistrysWords(@TempDir Path directory) {
        String body = Json.text(Map.of("errors", List.of(Map.of("message", "100 pulls are used up"))));
        unsteady.put("latest", new UnsteadyServer(new byte[0]).refusing(429, "21600", body));

        assertThatThrownBy(() -> pull("", "ci:secret", directory))
                .hasMessageContainingAll("use a login", "100 pulls are used up");
    }

    @Test
    void anImageForAnotherProcessorIsRefusedAlsoWithoutAnIndex(@TempDir Path directory) {
        String settings = put(Json.bytes(Map.of("architecture", "amd64")));
        files.put("latest", Json.bytes(Map.of("config", Map.of("digest", settings))));

        assertThatThrownBy(() -> pull("", "ci:secret", directory))
                .hasMessageContaining("built for amd64, and the worker has arm64");
    }

    @Test
    void everySwappedPartIsRefusedAndLeavesNothing(@TempDir Path directory) throws IOException {
        String pinned = put(Json.utf8(index));
        for (String part : List.of(layerDigest, put(Json.utf8(configuration)), put(Json.utf8(manifest)), pinned)) {
            byte[] genuine = files.put(part, gzip("something else"));
            assertThatThrownBy(() -> pull("@" + pinned, "ci:secret", directory))
                    .hasMessageContaining("does not match its digest");
            assertThat(directory).isEmptyDirectory();
            files.put(part, genuine);
        }
    }

    @Test
    void aWorkersImageMustMatchTheDocumentsOfTheDigest() throws IOException {
        var pinned = new ImageReference("shop@" + put(Json.utf8(index)));
        ImageManifest proved =
                ImageManifest.resolve(pinned, "arm64", ImageManifest.among(List.of(configuration, manifest, index)));

        assertThat(proved.describes(image(configuration, LAYER))).isTrue();
        assertThat(List.of(image("{}", LAYER), image(configuration, "evil"), image(configuration, LAYER, "evil")))
                .noneMatch(proved::describes);
        assertThatThrownBy(() ->
                        ImageManifest.resolve(pinned, "arm64", ImageManifest.among(List.of(configuration, manifest))))
                .hasMessageContaining("no manifest with that digest");
    }

    private static ImageSpec image(String settings, String... layers) {
        List<ImageBlob> blobs = Stream.of(layers)
                .map(each -> new ImageBlob(Sha256Digests.hex(each), each.length()))
                .toList();
        return new ImageSpec(
                Sha256Digests.hex(settings),
                settings.length(),
                ImageSpec.Layout.LAYERS,
                false,
                Optional.empty(),
                Optional.of(new PulledImage("shop", "shop:7", "", false, blobs)));
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, https://registry-1.docker.io/v2/library/nginx/",
        "docker.io/gitea/gitea:1, https://registry-1.docker.io/v2/gitea/gitea/",
        "127.0.0.1.example.org:5000/shop:7, https://127.0.0.1.example.org:5000/v2/shop/"
    })
    void namesFollowDockersRules(String reference, String url) {
        assertThat(RegistryClient.base(new ImageReference(reference))).hasToString(url);
    }
}
