package dev.covey.agent.elastic.balancer.haproxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.model.json.Json;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.MemberStatus;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.SiteRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sites that share two ports of the real HAProxy. */
@Tag("integration")
final class HaproxySitesTest {

    private static final Duration BOUND = Duration.ofSeconds(30);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, BalancerItem.Builder> items = new TreeMap<>();
    private volatile boolean finished;
    private Path directory;
    private HaproxyDriver haproxy;
    private WebMember one;
    private WebMember two;
    private int http;
    private int tls;

    @BeforeEach
    void begin(@TempDir Path temporary) throws IOException {
        directory = temporary;
        one = new WebMember();
        two = new WebMember();
        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        assumeTrue(haproxy.isAvailable(), "haproxy is not installed");
        http = FreePorts.block();
        tls = FreePorts.block();
    }

    @AfterEach
    void end() {
        finished = true;
        haproxy.keepOnly(Set.of());
        one.close();
        two.close();
        threads.close();
    }

    @Test
    void sitesAreToldApartByHostAndPath() throws Exception {
        site("shop", one, "shop.example.org", "*.example.org");
        site("api", two, "shop.example.org/api", "only.example.org/v1", "blog.example.org", "a b\nc");
        awaitMembers();
        for (String host : List.of("shop.example.org", "SHOP.example.org.:80", "x.example.org")) {
            assertReaches(one, () -> plain(host, "/"));
        }
        for (String path : List.of("/api", "/api/", "/api/x?y")) {
            assertReaches(two, () -> plain("shop.example.org", path));
        }
        assertReaches(one, () -> plain("shop.example.org", "/apiary"));
        // A path in the host header selects no site. HAProxy 2.6 passes the request on, and 3.0 refuses it.
        int before = two.requests.get();
        assertThat(plain("shop.example.org/api", "/")).matches("(?s).*(200|400)");
        assertThat(two.requests).hasValue(before);
        assertReaches(two, () -> plain("blog.example.org", "/"));
        assertReaches(two, () -> secure("shop.example.org", "/api"));
        assertReaches(one, () -> secure("x.example.org", "/api"));
        assertThat(one.lastHeaders.get("X-Forwarded-Proto")).containsExactly("https");
        for (String host : List.of("example.org", "a.b.example.org", "only.example.org", "localhost")) {
            assertThat(plain(host, "/")).isEqualTo("Not Found\n404");
            assertThat(secure(host, "/")).isEqualTo("Not Found\n404");
        }

        site("fallback", two).getSiteBuilder().setFallback(true).clearTlsPort();
        awaitMembers();
        assertReaches(two, () -> plain("localhost", "/"));
        assertThat(plain("only.example.org", "/")).endsWith("404");
        assertThat(secure("localhost", "/")).endsWith("404");
    }

    @Test
    void theNamesOfImportedUrlsArePassedOnEncrypted() throws Exception {
        try (ServerSocket node = new ServerSocket(0)) {
            node.setSoTimeout((int) BOUND.toMillis());
            site("shop", one, "shop.example.org")
                    .getSiteBuilder()
                    .getImportedUrlsBuilder()
                    .addHosts("*.example.org")
                    .setPort(node.getLocalPort());
            awaitMembers();
            assertReaches(one, () -> secure("shop.example.org", "/"));
            var _ = threads.submit(() -> SiteTestCertificate.shown(tls, "panel.example.org"));
            try (Socket passed = node.accept()) {
                ByteBuffer header = ByteBuffer.wrap(passed.getInputStream().readNBytes(16));
                assertThat(header.array()).as("a PROXY header").startsWith(Json.utf8("\r\n\r\n\0\r\nQUIT\n"));
                passed.getInputStream().skipNBytes(header.getShort(14));
                assertThat(passed.getInputStream().read())
                        .as("a TLS handshake record")
                        .isEqualTo(22);
            }
        }
    }

    @Test
    void aSiteHasItsCertificateAndItsRedirect() throws Exception {
        BalancerItem.Builder shop = certified(site("shop", one, "shop.example.org"), "shop.example.org");
        shop.setAccount("print").addTrustedProxies("127.0.0.2");
        shop.getSiteBuilder().getRoutesBuilder(0).setRedirectPort(443);
        certified(site("blog", two, "*.example.net"), "*.example.net");
        awaitMembers();
        assertThat(SiteTestCertificate.shown(tls, "shop.example.org")).contains("CN=shop.example.org");
        assertThat(SiteTestCertificate.shown(tls, "a.example.net")).contains("CN=*.example.net");
        assertThat(SiteTestCertificate.shown(tls, "other.example.org")).contains("CN=localhost");
        assertThat(plain("shop.example.org", "/x?y")).isEqualTo("308https://shop.example.org/x?y");
        assertThat(plain("shop.example.org", "/.well-known/acme-challenge/t")).isEqualTo("t.print200");
        assertReaches(two, () -> plain("a.example.net", "/.well-known/acme-challenge/t"));
        assertThat(plain("shop.example.org", "/", "-HX-Forwarded-Proto:https")).startsWith("308");
        assertReaches(
                one, () -> plain("shop.example.org", "/", "-HX-Forwarded-Proto:https", "--interface", "127.0.0.2"));
    }

    @Test
    void tlsIsPassedThroughOrEndedByName() throws Exception {
        int application = FreePorts.block();
        certified(site("app", two, "own.example.org"), "own.example.org")
                .clearSite()
                .clearPort()
                .setTlsPort(application);
        site("own", two, "own.example.org", "*.own.example.org")
                .setHttp(false)
                .setMembers(0, two.item().setPort(application))
                .getSiteBuilder()
                .getRoutesBuilderList()
                .forEach(route -> route.setPassthrough(true));
        certified(site("stream", two, "stream.example.org"), "stream.example.org")
                .setHttp(false);
        certified(site("shop", one, "*.example.org"), "*.example.org");
        awaitMembers();
        assertThat(SiteTestCertificate.shown(tls, "own.example.org")).contains("CN=own.example.org");
        assertThat(SiteTestCertificate.shown(tls, "a.own.example.org")).contains("CN=own.example.org");
        assertReaches(two, () -> secure("own.example.org", "/"));
        assertReaches(two, () -> secure("stream.example.org", "/"));
        assertThat(two.lastHeaders.get("X-Forwarded-For")).isNull();
        assertReaches(one, () -> secure("shop.example.org", "/", "--interface", "127.0.0.7"));
        assertThat(one.lastHeaders.get("X-Forwarded-For")).containsExactly("127.0.0.7");
        assertThat(secure("shop.example.org", "/", "-HHost:own.example.org")).isEqualTo("421");
        assertThat(secure("example.net", "/")).endsWith("404");
    }

    @Test
    void eachSiteKeepsItsOwnClientRules() throws Exception {
        site("shop", one, "shop.example.org").setMaxConnectionsPerClient(1).setRequestTimeoutSeconds(1);
        site("blog", two, "blog.example.org").addTrustedProxies("127.0.0.1");
        awaitMembers();
        plain("shop.example.org", "/", "-HX-Forwarded-For:evil");
        plain("blog.example.org", "/", "-HX-Forwarded-For:kept");
        assertThat(one.lastHeaders.get("X-Forwarded-For")).containsExactly("127.0.0.1");
        assertThat(two.lastHeaders.get("X-Forwarded-For")).containsExactly("kept", "127.0.0.1");
        assertThat(plain("shop.example.org", "/", "-HContent-Length:9", "-dx")).endsWith("408");

        Future<String> slow = startSlowRequest();
        assertThat(plain("shop.example.org", "/")).endsWith("429");
        assertReaches(one, () -> plain("shop.example.org", "/", "--interface", "127.0.0.2"));
        assertReaches(two, () -> plain("blog.example.org", "/"));
        one.release.complete(true);
        assertThat(slow.get()).isEqualTo("200");
        until(() -> serve() && haproxy.loads().size() == 2);
    }

    @Test
    void addingAndRemovingTwoHundredSitesCutsNoConnection() throws Exception {
        int own = FreePorts.block();
        site("shop", one, "shop.example.org").setPort(own);
        awaitMembers();
        Future<String> slow = startSlowRequest();
        List<Future<Integer>> clients =
                List.of(threads.submit(() -> keepPosting(http)), threads.submit(() -> keepPosting(own)));
        site("blog", two, "blog.example.org");
        serve();
        assertReaches(two, () -> plain("blog.example.org", "/"));
        for (int i = 0; i < 200; i++) {
            site("s" + i, two, "s" + i + ".example.org");
        }
        awaitMembers();
        assertReaches(two, () -> secure("s199.example.org", "/"));
        items.keySet().retainAll(Set.of("shop"));
        serve();
        assertThat(plain("s199.example.org", "/")).endsWith("404");

        ManagedDaemon daemon = new ManagedDaemon("haproxy", directory.resolve("sites"));
        List<ProcessHandle> before = daemon.processes();
        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        assertThat(serve()).isTrue();
        assertThat(before).containsAll(daemon.processes());
        finished = true;
        for (Future<Integer> client : clients) {
            assertThat(client.get()).isPositive();
        }
        one.release.complete(true);
        assertThat(slow.get()).isEqualTo("200");
    }

    @Test
    void aBadCertificateHoldsUpNoOtherSite() throws Exception {
        site("shop", one, "shop.example.org");
        awaitMembers();
        BalancerItem.Builder bad = certified(site("bad", two, "bad.example.org"), "bad.example.org");
        bad.getCertificatesBuilder(0).setKey(SiteTestCertificate.of("other").key());
        site("blog", two, "blog.example.org");
        until(() -> {
            haproxy.share(built());
            haproxy.serve(item("shop"));
            return plain("blog.example.org", "/").equals("200");
        });
        assertThat(haproxy.serve(item("blog"))).hasSize(1);
        assertThatThrownBy(() -> haproxy.serve(item("bad"))).hasMessageContaining("does not accept a certificate");
    }

    @Test
    void aTakenPortFailsOnlyTheSiteThatNeedsIt() throws Exception {
        site("shop", one, "shop.example.org").getSiteBuilder().clearTlsPort();
        awaitMembers();
        Future<Integer> client = threads.submit(() -> keepPosting(http));
        site("blog", two, "blog.example.org");
        try (ServerSocket _ = new ServerSocket(tls)) {
            haproxy.share(built());
            assertThatThrownBy(() -> haproxy.serve(item("blog"))).hasMessageContaining("port " + tls);
            assertThat(haproxy.serve(item("shop"))).hasSize(1).allMatch(MemberStatus::getUp);
        }
        awaitMembers();
        assertReaches(two, () -> secure("blog.example.org", "/"));
        finished = true;
        assertThat(client.get()).isPositive();
    }

    @Test
    void thePortsCloseWithTheLastSite() throws Exception {
        BalancerItem.Builder shop = site("shop", one, "shop.example.org");
        BalancerItem.Builder blog = site("blog", two, "blog.example.org");
        awaitMembers();
        Future<String> slow = startSlowRequest();
        shop.setClosing(true);
        haproxy.share(built());
        assertThat(haproxy.drain("shop")).isFalse();
        assertReaches(one, () -> plain("shop.example.org", "/"));
        blog.setClosing(true);
        haproxy.share(built());
        until(() -> plain("blog.example.org", "/").equals("000"));
        assertThat(haproxy.drain("shop")).isFalse();
        one.release.complete(true);
        assertThat(slow.get()).isEqualTo("200");
        until(() -> haproxy.drain("shop"));

        blog.setClosing(false);
        serve();
        assertReaches(two, () -> plain("blog.example.org", "/"));
    }

    @Test
    void aDeletedSiteIsDrainedOnceItsRequestsHaveEnded() throws Exception {
        BalancerItem.Builder shop = site("shop", one, "shop.example.org");
        site("blog", two, "blog.example.org");
        awaitMembers();
        Future<String> slow = startSlowRequest();
        shop.setClosing(true).getSiteBuilder().clearRoutes();
        haproxy.share(built());
        until(() -> plain("shop.example.org", "/").endsWith("404"));
        assertThat(haproxy.drain("shop")).isFalse();
        one.release.complete(true);
        assertThat(slow.get()).isEqualTo("200");
        until(() -> haproxy.drain("shop"));
        assertReaches(two, () -> plain("blog.example.org", "/"));
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void grpcStreamsPassInBothModesOnSharedAndOwnPorts(boolean httpMode, boolean shared) throws Exception {
        try (GrpcEcho first = new GrpcEcho();
                GrpcEcho later = new GrpcEcho()) {
            site("shop", one, "shop.example.org");
            BalancerItem.Builder api = certified(site("api", two, "api.example.org"), "api.example.org")
                    .setHttp(httpMode);
            api.getBackendBuilder().setHttp2(true);
            if (!shared) {
                api.clearSite().clearPort().setTlsPort(FreePorts.block());
            }
            for (GrpcEcho server : List.of(first, later)) {
                api.getMembersBuilder(0).setInstance("api-" + server.port()).setPort(server.port());
                awaitMembers();
                GrpcEcho.assertEchoes(
                        "api.example.org",
                        api.getTlsPort(),
                        api.getCertificates(0).getChain());
            }
            assertReaches(one, () -> secure("shop.example.org", "/"));
        }
    }

    @Test
    void onlyTheTextOfASiteThatAsksForItIsCompressed() throws Exception {
        site("shop", one, "shop.example.org").getBackendBuilder().setCompression(true);
        site("blog", two, "blog.example.org");
        awaitMembers();
        String gzip = "content-encoding: gzip";

        assertThat(secure("shop.example.org", "/typed/text/html", "-i", "--compressed"))
                .contains(gzip, "vary: Accept-Encoding", WebMember.TEXT);
        assertThat(secure("shop.example.org", "/typed/text/html", "-i")).doesNotContain(gzip);
        assertThat(secure("shop.example.org", "/typed/text/event-stream", "-i", "--compressed"))
                .doesNotContain(gzip);
        assertThat(secure("blog.example.org", "/typed/text/html", "-i", "--compressed"))
                .doesNotContain(gzip);
    }

    @Test
    void aRedirectKeepsThePathAndTheQueryAndLetsChallengesThrough() throws Exception {
        site("shop", one, "example.org", "www.example.org")
                .setAccount("print")
                .putRedirects("www.example.org", "example.org");
        awaitMembers();

        assertThat(secure("www.example.org", "/a?b=c")).isEqualTo("308https://example.org/a?b=c");
        assertThat(plain("WWW.example.org.:80", "/")).isEqualTo("308https://example.org/");
        assertThat(plain("www.example.org", "/.well-known/acme-challenge/t")).isEqualTo("t.print200");
        assertReaches(one, () -> secure("example.org", "/"));
    }

    @Test
    void anAccessLogHasTheRequestsOfItsSiteAcrossReloadsAndAgents() throws Exception {
        int own = FreePorts.block();
        site("shop", one, "shop.example.org")
                .setPort(own)
                .addTrustedProxies("127.0.0.2")
                .getBackendBuilder()
                .setAccessLog(true);
        awaitMembers();
        secure("shop.example.org", "/first?token=secret", "-HX-Forwarded-For:192.0.2.9");
        until(() -> accessLog("shop").contains("/first"));
        site("blog", two, "blog.example.org");
        awaitMembers();

        plain("blog.example.org", "/other");
        plain("shop.example.org", "/proxied", "-HX-Forwarded-For:192.0.2.1", "--interface", "127.0.0.2");
        curl(List.of("http://127.0.0.1:" + own + "/own"));

        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(accessLog("shop"))
                        .hasLineCount(3)
                        .containsPattern("^[0-9T:-]{19}Z 127.0.0.1 200 \\d+ \\d+ shop-1 GET shop.example.org/first\n")
                        .contains("192.0.2.1 200", "/own"));
        assertThatThrownBy(() -> accessLog("blog")).hasMessageContaining("--access-log");
        until(() -> new ManagedDaemon("haproxy", directory.resolve("sites"))
                        .processes()
                        .size()
                == 1);
        haproxy.accessLogs().close();
        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        until(() -> serve()
                && plain("shop.example.org", "/later").equals("200")
                && accessLog("shop").contains("/later"));
    }

    private String accessLog(String balancer) throws TaskException, IOException {
        StringBuilder text = new StringBuilder();
        haproxy.accessLogs().read(balancer, ReadLog.newBuilder().setLines(100).build(), new TaskOutput() {
            @Override
            public void begun() {}

            @Override
            public void output(byte[] bytes) {
                text.append(new String(bytes, UTF_8));
            }

            @Override
            public void errors(byte[] bytes) {
                output(bytes);
            }

            @Override
            public boolean isDisconnected() {
                return false;
            }
        });
        return text.toString();
    }

    private BalancerItem.Builder site(String id, WebMember member, String... addresses) {
        MemberItem.Builder named = member.item().setInstance(id + "-1");
        BalancerItem.Builder item = BalancerItem.newBuilder()
                .setId(id)
                .setPort(http)
                .setHttp(true)
                .setRequestTimeoutSeconds(60)
                .setMaxConnectionsPerClient(500)
                .addMembers(named);
        item.getSiteBuilder().setHttpPort(http).setTlsPort(tls);
        for (String address : addresses) {
            String host = address.split("/", 2)[0];
            item.getSiteBuilder()
                    .addRoutes(SiteRoute.newBuilder().setHost(host).setPath(address.substring(host.length())));
        }
        items.put(id, item);
        return item;
    }

    private BalancerItem.Builder certified(BalancerItem.Builder site, String name) throws Exception {
        SiteTestCertificate made = SiteTestCertificate.of(name);
        site.getSiteBuilder().getRoutesBuilder(0).setCertificate(site.getId());
        return site.setTlsPort(tls)
                .addCertificates(CertificateItem.newBuilder()
                        .setId(site.getId())
                        .setChain(made.certificate())
                        .setKey(made.key()));
    }

    private BalancerItem item(String id) {
        return built().stream()
                .filter(each -> each.getId().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<BalancerItem> built() {
        return items.values().stream().map(BalancerItem.Builder::build).toList();
    }

    /** Does what the reconciler does; returns whether all members are up. */
    private boolean serve() throws LoadBalancerException {
        haproxy.keepOnly(items.keySet());
        haproxy.share(built());
        List<MemberStatus> statuses = new ArrayList<>();
        for (BalancerItem item : built()) {
            statuses.addAll(haproxy.serve(item));
        }
        return statuses.size() == items.size() && statuses.stream().allMatch(MemberStatus::getUp);
    }

    private void awaitMembers() {
        until(this::serve);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(BOUND).until(condition);
    }

    private static void assertReaches(WebMember member, Callable<String> request) throws Exception {
        int before = member.requests.get();
        assertThat(request.call()).isEqualTo("200");
        assertThat(member.requests).hasValue(before + 1);
    }

    private Future<String> startSlowRequest() {
        Future<String> slow = threads.submit(() -> plain("shop.example.org", "/slow"));
        until(() -> one.held.get() == 1);
        return slow;
    }

    /** Nothing retries these requests. Returns how many there were. */
    private int keepPosting(int port) throws IOException {
        String request = "POST / HTTP/1.1\r\nHost: shop.example.org\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        int sent = 0;
        for (; !finished; sent++) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(request.getBytes(UTF_8));
                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .startsWith("HTTP/1.1 200");
            }
            TaskRunner.pause(Duration.ofMillis(10));
        }
        return sent;
    }

    private String plain(String host, String path, String... options) throws IOException {
        return curl(List.of("-HHost:" + host, "http://127.0.0.1:" + http + path), options);
    }

    private String secure(String host, String path, String... options) throws IOException {
        return curl(List.of("--connect-to", "::127.0.0.1:" + tls, "https://" + host + path), options);
    }

    /** Returns the body, the status and the target of a redirect. */
    private static String curl(List<String> target, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("curl", "-sk", "-m120", "--noproxy", "*", "-w%{http_code}%{redirect_url}"));
        command.addAll(target);
        command.addAll(List.of(options));
        return new String(new ProcessBuilder(command).start().getInputStream().readAllBytes(), UTF_8);
    }
}
