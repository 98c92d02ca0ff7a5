package dev.covey.agent.elastic.balancer.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BackendItem;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the real program, and with web servers as members. */
@Tag("integration")
final class HaproxyDriverTest {

    private static final Duration BOUND = Duration.ofSeconds(20);

    private final List<HttpServer> servers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client = HttpClient.newHttpClient();
    private final CountDownLatch slow = new CountDownLatch(1);
    private final CountDownLatch arrived = new CountDownLatch(1);
    private int port;
    private Path directory;
    private HaproxyDriver haproxy;

    @BeforeEach
    void begin(@TempDir Path directory) throws IOException {
        this.directory = directory;
        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        assumeTrue(haproxy.isAvailable(), "haproxy is not installed");
        port = FreePorts.block();
    }

    @AfterEach
    void end() {
        slow.countDown();
        haproxy.keepOnly(Set.of());
        client.close();
        servers.forEach(server -> server.stop(0));
        threads.close();
    }

    private MemberItem.Builder member(String name) throws IOException {
        return member(name, "127.0.0.1");
    }

    private MemberItem.Builder member(String name, String host) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            if (exchange.getRequestURI().getPath().equals("/slow")) {
                hold();
            }
            byte[] body = name.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return MemberItem.newBuilder()
                .setInstance(name)
                .setHost(host)
                .setPort(server.getAddress().getPort());
    }

    private void hold() {
        arrived.countDown();
        try {
            slow.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private BalancerItem balancer(MemberItem.Builder... members) {
        BalancerItem.Builder balancer = BalancerItem.newBuilder()
                .setId("b")
                .setPort(port)
                .setHttp(true)
                .setRequestTimeoutSeconds(10)
                .setMaxConnectionsPerClient(500);
        List.of(members).forEach(balancer::addMembers);
        return balancer.setHealthPath("/health").build();
    }

    private String get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build());
    }

    /** The client repeats a GET whose connection closes without an answer, but not a POST. */
    private String post() throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build());
    }

    private String send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    private void until(BalancerItem balancer, String instance, MemberStatus.Builder status) {
        MemberStatus wanted = status.setInstance(instance).build();
        await().atMost(BOUND).until(() -> haproxy.serve(balancer).stream().anyMatch(wanted::equals));
    }

    private Set<String> answers() throws IOException, InterruptedException {
        Set<String> answers = new TreeSet<>();
        for (int i = 0; i < 20; i++) {
            answers.add(get("/"));
        }
        return answers;
    }

    @Test
    void membersAreAddedAndRemovedWithoutLosingARequest() throws Exception {
        MemberItem.Builder one = member("one");
        BalancerItem first = balancer(one);
        until(first, "one", MemberStatus.newBuilder().setUp(true));
        assertThat(answers()).containsExactly("one");

        MemberItem.Builder two = member("two");
        BalancerItem both = balancer(one, two);
        until(both, "two", MemberStatus.newBuilder().setUp(true));
        assertThat(answers()).containsExactly("one", "two");

        Future<String> last = threads.submit(() -> get("/slow"));
        Future<String> other = threads.submit(() -> get("/slow"));
        BalancerItem leaving = balancer(one.setLeaving(true), two);
        await().atMost(BOUND).until(() -> haproxy.serve(leaving).stream().anyMatch(m -> !m.getIdle() && m.getUp()));
        slow.countDown();
        assertThat(Set.of(last.get(), other.get())).isSubsetOf("one", "two");
        until(leaving, "one", MemberStatus.newBuilder().setUp(true).setIdle(true));
        assertThat(answers()).containsExactly("two");

        assertThat(haproxy.serve(balancer(two))).hasSize(1);
        assertThat(answers()).containsExactly("two");
    }

    @Test
    void aMemberThatIsDroppedWithoutADrainFinishesItsRequests() throws Exception {
        until(balancer(member("new")), "new", MemberStatus.newBuilder().setUp(true));
        Future<String> last = threads.submit(() -> get("/slow"));
        assertThat(arrived.await(BOUND.toSeconds(), TimeUnit.SECONDS)).isTrue();

        BalancerItem restored = balancer(member("old"));
        until(restored, "old", MemberStatus.newBuilder().setUp(true));
        assertThat(haproxy.serve(restored)).hasSize(1);

        assertThat(answers()).containsExactly("old");
        slow.countDown();
        assertThat(last.get(BOUND.toSeconds(), TimeUnit.SECONDS)).isEqualTo("new");
    }

    @Test
    void aConfigurationReloadLosesNoRequest() throws Exception {
        MemberItem.Builder one = member("one");
        until(balancer(one), "one", MemberStatus.newBuilder().setUp(true));
        Future<String> slowOne = threads.submit(() -> get("/slow"));
        AtomicBoolean over = new AtomicBoolean();
        Future<Integer> asking = threads.submit(() -> {
            int asked = 0;
            for (; !over.get(); asked++) {
                assertThat(get("/")).isEqualTo("one");
            }
            return asked;
        });
        for (String path : List.of("/a", "/b", "/c")) {
            BalancerItem other = balancer(one).toBuilder().setHealthPath(path).build();
            until(other, "one", MemberStatus.newBuilder().setUp(true));
        }
        over.set(true);
        assertThat(asking.get(BOUND.toSeconds(), TimeUnit.SECONDS)).isPositive();
        slow.countDown();
        assertThat(slowOne.get(BOUND.toSeconds(), TimeUnit.SECONDS)).isEqualTo("one");
    }

    @Test
    void eachHostNameGetsItsOwnCertificate() throws Exception {
        BalancerItem.Builder secure = balancer(member("one")).toBuilder()
                .setTlsPort(FreePorts.block())
                .setOnlyTls(true)
                .setAccount("print");
        for (String name : List.of("a.example.org", "b.example.org")) {
            SiteTestCertificate certificate = SiteTestCertificate.of(name);
            secure.addCertificates(CertificateItem.newBuilder()
                    .setId(name.replace('.', '-'))
                    .setChain(certificate.certificate())
                    .setKey(certificate.key()));
        }
        until(secure.build(), "one", MemberStatus.newBuilder().setUp(true));
        for (String name : List.of("a.example.org", "b.example.org")) {
            assertThat(SiteTestCertificate.shown(secure.getTlsPort(), name)).contains("CN=" + name);
        }
        assertThat(get("/.well-known/acme-challenge/token")).isEqualTo("token.print");
        HttpResponse<String> plain = client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/x?y"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(plain.statusCode()).isEqualTo(308);
        assertThat(plain.headers().firstValue("Location"))
                .contains("https://127.0.0.1:%d/x?y".formatted(secure.getTlsPort()));
    }

    @Test
    void theNumberOfConnectionsIsLimitedAndFitsTheFileLimit() throws Exception {
        until(balancer(member("one")), "one", MemberStatus.newBuilder().setUp(true));
        long expected = HaproxyConfig.maxConnections(Files.readString(Path.of("/proc/self/limits")));

        assertThat(new HaproxyRuntimeApi(directory.resolve("b/run/api")).info("Maxconn"))
                .contains(Long.toString(expected));
        assertThat(HaproxyConfig.maxConnections("Max open files 1024 1048576 files\n"))
                .isEqualTo(50_000);
        assertThat(HaproxyConfig.maxConnections("Max open files 1024 4096 files\n"))
                .isEqualTo(1638);
    }

    @Test
    void requestsToAVanishedMemberAreRetriedOnAnother() throws Exception {
        try (UnresponsiveBackend backend = new UnresponsiveBackend()) {
            MemberItem.Builder gone = MemberItem.newBuilder()
                    .setInstance("gone")
                    .setHost(UnresponsiveBackend.ADDRESS)
                    .setPort(UnresponsiveBackend.PORT);
            BalancerItem both =
                    balancer(member("one"), gone).toBuilder().setHealthPath("").build();
            until(both, "one", MemberStatus.newBuilder().setUp(true));
            until(both, "gone", MemberStatus.newBuilder().setUp(true).setIdle(false));
            List<Future<String>> asked = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                asked.add(threads.submit(() -> get("/")));
            }
            await().atMost(BOUND)
                    .until(() -> asked.stream().filter(Future::isDone).count() >= 2);
            assertThat(asked).anyMatch(each -> !each.isDone());
            backend.losePower();
            long start = System.nanoTime();
            await().atMost(BOUND)
                    .until(() ->
                            !haproxy.serve(both).isEmpty() && asked.stream().allMatch(Future::isDone));
            System.out.printf(
                    "requests in flight were answered after %d ms%n", (System.nanoTime() - start) / 1_000_000);
            for (Future<String> each : asked) {
                assertThat(each.get(BOUND.toSeconds(), TimeUnit.SECONDS)).isEqualTo("one");
            }
        }
    }

    /** The requests go out on pooled connections. Rare health checks must not prolong their wait. */
    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void requestsAfterAPowerFailureAreAnsweredByAnotherMember(int checkSeconds) throws Exception {
        String keepAlive = "sh -c 'while read l; do [ ${#l} -gt 1 ] || printf \"HTTP/1.1 200 OK\\r"
                + "\\n"
                + "Content-Length: 3\\r"
                + "\\n"
                + "\\r"
                + "\\n"
                + "far\"; done'";
        try (UnresponsiveBackend backend = new UnresponsiveBackend(keepAlive)) {
            MemberItem.Builder far = MemberItem.newBuilder()
                    .setInstance("far")
                    .setHost(UnresponsiveBackend.ADDRESS)
                    .setPort(UnresponsiveBackend.PORT);
            BalancerItem both = balancer(member("one"), far).toBuilder()
                    .setBackend(BackendItem.newBuilder().setHealthIntervalSeconds(checkSeconds))
                    .build();
            await().atMost(BOUND).until(() -> haproxy.serve(both).stream().allMatch(MemberStatus::getUp));
            try (KeepAliveClient visitor = new KeepAliveClient(port)) {
                assertThat(visitor.bodies(20)).containsOnly("far", "one");

                backend.losePower();

                long start = System.nanoTime();
                Future<List<String>> after = threads.submit(() -> visitor.bodies(2));
                await().atMost(BOUND).until(() -> !haproxy.serve(both).isEmpty() && after.isDone());
                assertThat(after.get()).containsOnly("one");
                System.out.printf("answered %d ms after the power loss%n", (System.nanoTime() - start) / 1_000_000);
            }
        }
    }

    @Test
    void aSlowRequestOutlastsTheFailedChecksOfItsMember() throws Exception {
        try (WebMember member = new WebMember()) {
            BalancerItem only = balancer(member.item());
            until(only, member.item().getInstance(), MemberStatus.newBuilder().setUp(true));
            Future<String> held = threads.submit(() -> get("/slow"));
            await().atMost(BOUND).until(() -> member.held.get() == 1);

            member.healthy = false;
            int checks = member.checks.get();
            await().atMost(BOUND)
                    .until(() -> !haproxy.serve(only).getFirst().getUp() && member.checks.get() > checks + 5);
            member.healthy = true;
            member.release.complete(true);

            assertThat(held.get(BOUND.toSeconds(), TimeUnit.SECONDS)).isEmpty();
            assertThat(member.held).hasValue(1);
        }
    }

    @Test
    void connectionsAreReusedAlsoToAMemberThatWasAddedLaterAndCanBeRemoved() throws Exception {
        MemberItem.Builder first = member("one");
        until(balancer(first), "one", MemberStatus.newBuilder().setUp(true));
        try (WebMember later = new WebMember();
                KeepAliveClient visitor = new KeepAliveClient(port)) {
            until(
                    balancer(first, later.item()),
                    later.item().getInstance(),
                    MemberStatus.newBuilder().setUp(true));

            visitor.bodies(60);

            assertThat(later.requests).hasValue(30);
            assertThat(later.clientPorts).hasSizeLessThan(10);
            HaproxyRuntimeApi api = new HaproxyRuntimeApi(directory.resolve("b/run/api"));
            await().atMost(BOUND)
                    .until(() -> haproxy.serve(balancer(first)).size()
                            == api.servers().size());
            assertThat(visitor.bodies(4)).containsOnly("one");
        }
    }

    /** The masters drop a killed instance at once, while the last connects to it have not timed out yet. */
    @Test
    void requestsThatStillConnectToADroppedMemberAreAnsweredByAnother() throws Exception {
        try (UnresponsiveBackend backend = new UnresponsiveBackend("true")) {
            MemberItem.Builder far = MemberItem.newBuilder()
                    .setInstance("far")
                    .setHost(UnresponsiveBackend.ADDRESS)
                    .setPort(UnresponsiveBackend.PORT);
            BalancerItem both =
                    balancer(member("one"), far).toBuilder().setHealthPath("").build();
            until(both, "far", MemberStatus.newBuilder().setUp(true));
            backend.losePower();
            List<Future<String>> asked = new ArrayList<>();
            await().atMost(BOUND).pollInterval(Duration.ofMillis(50)).until(() -> {
                asked.add(threads.submit(this::post));
                return !haproxy.serve(both).getLast().getUp();
            });

            haproxy.serve(both.toBuilder().removeMembers(1).build());

            for (Future<String> each : asked) {
                assertThat(each.get(BOUND.toSeconds(), TimeUnit.SECONDS)).isEqualTo("one");
            }
        }
    }

    @Test
    void aStoppedMemberIsMarkedDown() throws Exception {
        MemberItem.Builder one = member("one");
        MemberItem.Builder two = member("two");
        until(balancer(one, two), "two", MemberStatus.newBuilder().setUp(true));
        servers.getLast().stop(0);
        String why = "GET /health with Host localhost got 'Connection refused', not 200-399";
        until(balancer(one, two), "two", MemberStatus.newBuilder().setFailedCheck(why));
        assertThat(answers()).containsExactly("one");
    }

    @Test
    void aTakenPortIsNamedAndServedOnceItIsFree() throws Exception {
        MemberItem.Builder one = member("one");
        try (ServerSocket _ = new ServerSocket(port)) {
            assertThatThrownBy(() -> haproxy.serve(balancer(one)))
                    .isInstanceOf(LoadBalancerException.class)
                    .hasMessageContaining("" + port);
        }
        until(balancer(one), "one", MemberStatus.newBuilder().setUp(true));
    }

    @Test
    void membersAreReachableOverIpv6() throws Exception {
        MemberItem.Builder one = member("one", "::1");
        until(balancer(one), "one", MemberStatus.newBuilder().setUp(true));
        until(balancer(one), "one", MemberStatus.newBuilder().setUp(true));
        MemberItem.Builder two = member("two", "::1");
        until(balancer(one, two), "two", MemberStatus.newBuilder().setUp(true));
        assertThat(answers()).containsExactly("one", "two");
    }

    @Test
    void aProcessLeftByAKilledAgentIsStoppedIfUnassigned(@TempDir Path directory) throws Exception {
        HaproxyDriver killed = new HaproxyDriver(directory, System.getenv(), Clock.system());
        assertThat(killed.serve(balancer(member("one")))).hasSize(1);
        new HaproxyDriver(directory, System.getenv(), Clock.system()).keepOnly(Set.of());
        try (ServerSocket free = new ServerSocket(port)) {
            assertThat(free.isBound()).isTrue();
        } finally {
            killed.keepOnly(Set.of());
        }
    }
}
