package dev.covey.master.cluster.exposure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.master.vpn.listeners.SubscriptionAssigner;
import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.Json;
import dev.covey.pki.join.AccessTicket;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.wire.v1.SubscriptionsItem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a master shows to whom. Its node has the address 203.0.113.7. */
final class ExposureTest {
    private static final String SELF = "/v1/clusters/self";
    private static final String LISTED = "203.0.113.20";
    private static final String NODE = "203.0.113.7";
    private static final String STRANGER = "192.0.2.1";
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final List<String> PUBLIC_PATHS = List.of(
            "/",
            "/install.sh",
            "/v1/openapi.json",
            "/v1/epoch",
            "/healthz",
            "/readyz",
            "/metrics",
            "/v1/session",
            "/sub/x");

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private TestApiClient.Answer set(String json) {
        return root.patch(SELF, json.replace('\'', '"'));
    }

    private void restrict(String networks) {
        assertThat(set("{'consoleNetworks':[%s]}".formatted(networks)).status()).isEqualTo(200);
    }

    private ApiResponse send(String from, RequestMethod method, String target, String token, String body) {
        String[] parts = (target + "?").split("\\?", -1);
        Map<String, String> headers = token.isEmpty()
                ? Map.of("Content-Type", "application/json")
                : Map.of("Content-Type", "application/json", "Authorization", "Bearer " + token);
        return fixture.answer(new ApiRequest(
                method,
                RequestTarget.parse(parts[0], parts[1]),
                name -> Optional.ofNullable(headers.get(name)),
                () -> new ByteArrayInputStream(Json.utf8(body)),
                new RequestPeer(InetAddress.ofLiteral(from), List.of())));
    }

    private ApiResponse get(String from, String target) {
        return send(from, RequestMethod.GET, target, "", "");
    }

    private List<Integer> statuses(String... addresses) {
        return Stream.of(addresses).map(from -> get(from, "/healthz").status()).toList();
    }

    private static String text(ApiResponse response) {
        return new String(((ApiResponse.Content.Bytes) response.content()).bytes(), StandardCharsets.UTF_8);
    }

    private static void assertBare404(ApiResponse response) {
        assertThat(response).usingRecursiveComparison().isEqualTo(ApiResponse.bare(404));
    }

    private String linkToken() {
        root.post(SELF + "/users", "{\"name\":\"ann\"}");
        return root.get(SELF + "/users/ann/link")
                .json()
                .path("subscriptionUrl")
                .asString()
                .replaceFirst(".*/", "");
    }

    private String adminToken() {
        return root.post("/v1/tokens", "{\"name\":\"ci\",\"role\":\"admin\"}")
                .json()
                .path("token")
                .asString();
    }

    /** Returns the whole response but its date. */
    private static String raw(int port, String requestLine, String headers) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) BOUND.toMillis());
            socket.getOutputStream()
                    .write(Json.utf8(requestLine + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n" + headers + "\r\n"));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("Date: .*\r\n", "");
        }
    }

    private static void assertOnlyStatuses(int port, String headers) throws IOException {
        List<String> requests = Stream.concat(
                        PUBLIC_PATHS.stream().map(path -> "GET " + path),
                        Stream.of(
                                "GET /feed/" + "x".repeat(24), "GET /a//b", "GET /?a=%zz", "TRACE /", "POST /v1/join"))
                .toList();
        for (String request : requests) {
            assertThat(raw(port, request, headers))
                    .as(request)
                    .matches("HTTP/1.1 40[045] [A-Za-z ]+\r\n((Content-Length: 0|Connection: close)\r\n)+\r\n");
        }
    }

    @Test
    void aRestrictedMasterShowsStrangersNothingButValidLinks() {
        String link = "/sub/" + linkToken();
        String token = adminToken();
        assertThat(statuses(STRANGER, NODE)).containsOnly(200);
        restrict("'203.0.113.0/24','2001:db8:1::/48'");

        PUBLIC_PATHS.forEach(path -> assertBare404(get(STRANGER, path)));
        assertBare404(get(STRANGER, "/sub/" + "x".repeat(24)));
        assertBare404(send(STRANGER, RequestMethod.GET, SELF, token, ""));
        assertBare404(send(STRANGER, RequestMethod.GET, SELF, ApiFixture.ROOT, ""));
        assertThat(get(STRANGER, link).status()).isEqualTo(200);
        assertThat(statuses(LISTED, "2001:db8:1::5", "127.0.0.1", "2001:db8:2::5"))
                .containsExactly(200, 200, 200, 404);
        assertThat(get(LISTED, SELF).status()).as("being listed is no login").isEqualTo(401);

        restrict("");
        assertThat(statuses(STRANGER)).containsOnly(200);
        assertThat(root.get("/v1/audit").text()).contains("changed consoleNetworks");
    }

    @Test
    void aRangeDoesNotAdmitTheNodesInItButASingleAddressDoes() {
        restrict("'203.0.113.0/24'");
        assertThat(statuses(LISTED, NODE)).containsExactly(200, 404);
        restrict("'203.0.113.0/24','" + NODE + "'");
        assertThat(statuses(LISTED, NODE)).containsExactly(200, 200);
    }

    @Test
    void aFirewallThatClosesThePortAlsoClosesItToTrafficThroughNodes() {
        firewall("IN ACCEPT -p tcp -dport 8443");
        assertThat(statuses(LISTED, NODE)).containsExactly(200, 200);
        firewall("IN ACCEPT -p tcp -dport 8443 -source " + LISTED + "\nIN DROP -p tcp -dport 8443");
        assertThat(statuses(LISTED, NODE)).containsExactly(200, 404);
    }

    private void firewall(String rules) {
        var version = new StoredFirewall.Version("v", "[OPTIONS]\nenable: 1\n[RULES]\n" + rules, Map.of(), "");
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view())
                        .put(StoredFirewall.ROW, Json.bytes(new StoredFirewall(version, Optional.empty()))));
    }

    /** The visitors of an inbound's local site arrive from there. */
    @Test
    void loopbackSeesOnlyTheHealthChecksOfARestrictedMasterUnlessItIsListedAlone() {
        restrict("'127.0.0.0/8'");
        assertThat(PUBLIC_PATHS.stream().filter(path -> get("127.0.0.1", path).status() != 404))
                .containsExactly("/healthz", "/readyz");

        restrict("'127.0.0.1'");
        assertThat(get("127.0.0.1", "/v1/openapi.json").status()).isEqualTo(200);
        assertThat(get("127.0.0.1", "/metrics").status()).isEqualTo(401);
    }

    @Test
    void aProxyAndItsClientMustBothBeListed() throws IOException {
        set("{'trustedProxies':['127.0.0.1'],'consoleNetworks':['203.0.113.0/24','127.0.0.1']}");

        assertThat(nobody.with("X-Forwarded-For", LISTED).get("/healthz").status())
                .isEqualTo(200);
        assertThat(nobody.with("X-Forwarded-For", LISTED).get("/metrics").status())
                .isEqualTo(401);
        assertOnlyStatuses(fixture.address().port(), "X-Forwarded-For: %s, %s\r\n".formatted(LISTED, STRANGER));
        var viaCdn = new RequestPeer(
                InetAddress.ofLiteral(STRANGER), InetAddress.ofLiteral(LISTED), List.of(), () -> Duration.ZERO);
        var access = new ConsoleAccess(
                () -> new Resources(fixture.store.view()),
                ApiFixture.NODE,
                fixture.time,
                AllProducts.DEFAULT.firewallSources());
        assertThat(access.admits(viaCdn)).isFalse();
    }

    @Test
    void aMasterWithoutTheDatabaseServesNoStranger() {
        var access = new ConsoleAccess(
                () -> new Resources(new KeySpaceView(KeySpace.EMPTY)),
                ApiFixture.NODE,
                fixture.time,
                AllProducts.DEFAULT.firewallSources());
        InetAddress stranger = InetAddress.ofLiteral(STRANGER);

        assertThat(access.admits(new RequestPeer(stranger, stranger, List.of(), () -> Duration.ZERO)))
                .isFalse();
        assertThat(access.hidesFrom(STRANGER)).isTrue();
    }

    @Test
    void aTicketOpensOnlyItsOwnPathsAndEndsWithItsJoinString() {
        restrict("'" + LISTED + "'");
        JsonNode made = root.post(SELF + "/join-strings", "{}").json();
        String join = made.path("command").asString().replaceFirst("(?s).*?install\\.sh(\\?ticket=\\w+).*", "$1");
        String epoch = AccessTicket.query(AccessTicket.forEpoch(ApiFixture.CLUSTER));

        assertThat(text(get(STRANGER, "/install.sh" + join))).contains("/package" + join);
        assertThat(get(STRANGER, "/package/covey-linux-arm64.tar.gz" + join).status())
                .isEqualTo(200);
        assertThat(text(send(STRANGER, RequestMethod.POST, "/v1/join:check" + join, "", "{}")))
                .contains("secretId");
        assertThat(get(STRANGER, "/v1/epoch" + epoch).status()).isEqualTo(200);
        Stream.of("/" + join, "/v1/epoch" + join, "/v1/session" + epoch, "/install.sh" + epoch, "/install.sh?ticket=")
                .forEach(target -> assertBare404(get(STRANGER, target)));

        assertThat(root.delete(SELF + "/join-strings/" + made.path("id").asString())
                        .status())
                .isEqualTo(204);
        assertBare404(get(STRANGER, "/install.sh" + join));
    }

    @Test
    void networksThatWouldLockTheCallerOutAreRefused() {
        String token = adminToken();
        String body = "{\"consoleNetworks\":[\"203.0.113.0/24\"]}";

        assertThat(text(send(STRANGER, RequestMethod.PATCH, SELF, token, body))).contains("lock you out", STRANGER);
        assertThat(text(send(NODE, RequestMethod.PATCH, SELF, token, body))).contains("lock you out");
        assertThat(ConsoleAccess.isRestricted(new Resources(fixture.store.view())))
                .isFalse();
        assertThat(send(LISTED, RequestMethod.PATCH, SELF, token, body).status())
                .isEqualTo(200);
        assertThat(ConsoleAccess.isRestricted(new Resources(fixture.store.view())))
                .isTrue();
    }

    @Test
    void badSettingsAreRefusedByField() {
        Stream.of(
                        "http://a.example",
                        "https://a.example/x?y",
                        "https://a.example/../x",
                        "https://u@a.example",
                        "https://a.example:0")
                .forEach(url -> assertThat(set("{'subscriptionUrls':['" + url + "']}")
                                .json()
                                .path("field")
                                .asString())
                        .as(url)
                        .isEqualTo("subscriptionUrls"));
        assertThat(set("{'subscriptionPort':443}").text()).contains("needs a subscription URL");
        assertThat(set("{'consoleNetworks':['office']}").text()).contains("consoleNetworks must be an address range");
        assertThat(set("{'trustedProxies':['::/0']}").text()).contains("every address");
        assertThat(set("{'trustedProxies':['0.0.0.0/1','128.0.0.0/1']}").text()).contains("every address");
        assertThat(set("{'subscriptionUrls':['https://a.example'],'subscriptionPort':8444}")
                        .code())
                .isEqualTo("port_taken");
    }

    @Test
    void theSubscriptionPortServesOnlyPublishedLinks() throws IOException {
        String token = linkToken();
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        set("{'subscriptionUrls':['https://a.example/feed','https://b.example'],'subscriptionPort':%d}"
                .formatted(port));
        await().atMost(BOUND)
                .ignoreExceptions()
                .until(() -> raw(port, "GET /feed/" + token, "").startsWith("HTTP/1.1 200"));

        assertThat(raw(port, "GET /" + token, "")).contains("Profile-Web-Page-Url: https://a.example/feed/" + token);
        assertThat(raw(port, "GET /sub/" + token, "")).startsWith("HTTP/1.1 404");
        assertOnlyStatuses(port, "");
        assertThat(raw(port, "GET a b", ""))
                .startsWith("HTTP/1.1 ")
                .doesNotContain("Content-Type")
                .endsWith("\r\n\r\n");
        assertThat(List.of(
                        nobody.get("/sub/" + token).status(),
                        nobody.get("/feed/" + token).status()))
                .containsOnly(200);
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        var inbound = Json.object().put("name", "i").put("node", "master-1").put("route", "west");
        inbound.put("masquerade", "a.example").put("port", port);
        assertThat(root.post(SELF + "/inbounds", Json.text(inbound)).text()).contains("in use by subscriptions");

        set("{'subscriptionPort':0}");
        await().atMost(BOUND).untilAsserted(() -> assertThatIOException().isThrownBy(() -> raw(port, "GET /", "")));
    }

    @Test
    void aWorkerIsAssignedOnlyThePortsThatLinksName() {
        TransactionBuilder builder = new TransactionBuilder(fixture.store.view());
        for (String id : List.of("w1", "w2", "w3")) {
            var spec = Json.tree(ApiFixture.node(NodeRole.WORKER))
                    .put("publicAddress", id + ".example")
                    .put("keyPin", ResourceSeeder.pin(id));
            builder.create(ResourceMeta.first(id, id, fixture.time.instant()), Json.read(spec, NodeSpec.class));
        }
        new ResourceSeeder(fixture.store).commit(builder);
        assertThat(SubscriptionAssigner.plan(new Resources(fixture.store.view())))
                .isEmpty();

        var settings = new ExposureSettings(
                List.of("https://W1.example/a", "https://w2.example:8443/a"), 443, List.of(), List.of());
        new ResourceSeeder(fixture.store)
                .change(CoreKinds.OWN_CLUSTER, ApiFixture.CLUSTER, cluster -> cluster.withExposure(settings));
        Map<String, SubscriptionsItem> items = SubscriptionAssigner.plan(new Resources(fixture.store.view()));

        assertThat(Stream.of("w1", "w2", "w3")
                        .map(id -> Objects.requireNonNull(items.get(id)))
                        .map(item -> item.getOwnPort() + " " + item.getOnHttpsPort()))
                .containsExactly("443 false", "443 true", "0 false");
    }
}
