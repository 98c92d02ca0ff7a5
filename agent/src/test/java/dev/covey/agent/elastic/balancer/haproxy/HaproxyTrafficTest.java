package dev.covey.agent.elastic.balancer.haproxy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.elastic.balancer.LoadBalancerReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.BalancerTraffic;
import dev.covey.wire.v1.MemberStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients of the real HAProxy see. They send POST on plain sockets, so nothing is retried. */
@Tag("integration")
final class HaproxyTrafficTest {

    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final String OK = "HTTP/1.1 200";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private final BalancerItem.Builder balancer = BalancerItem.newBuilder()
            .setId("b")
            .setHttp(true)
            .setHealthPath("/health")
            .setRequestTimeoutSeconds(60);
    private volatile boolean finished;
    private Path directory;
    private HaproxyDriver haproxy;
    private WebMember one;
    private WebMember two;

    @BeforeEach
    void begin(@TempDir Path temporary) throws IOException {
        directory = temporary;
        one = new WebMember();
        two = new WebMember();
        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        assumeTrue(haproxy.isAvailable(), "haproxy is not installed");
        balancer.setPort(FreePorts.block()).addMembers(one.item());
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
    void aMemberGetsNoRequestBeforeItHasPassedACheck() throws Exception {
        two.healthy = false;
        balancer.addMembers(two.item());
        serve();
        startClients();
        until(() -> one.requests.get() > 20);

        balancer.removeMembers(1);
        serve();
        balancer.addMembers(two.item());
        serve();
        int checks = two.checks.get();
        until(() -> two.checks.get() > checks + 1);

        assertThat(reload()).extracting(MemberStatus::getUp).containsExactly(true, false);
        until(() -> two.checks.get() > checks + 3);
        assertThat(two.requests).hasValue(0);
        two.healthy = true;
        until(() -> two.requests.get() > 0);
        assertNoClientFailed();
    }

    @Test
    void aLeavingMemberIsIdleOnlyAfterItsLastRequestEvenAcrossAReload() throws Exception {
        awaitMembers();
        Future<String> slow = startSlowRequest();
        startClients();
        balancer.setMembers(0, one.item().setLeaving(true)).addMembers(two.item());
        awaitMembers();
        assertThat(serve().getFirst().getIdle()).isFalse();
        assertThat(reload()).allMatch(member -> member.getUp() && !member.getIdle());
        one.release.complete(true);
        assertThat(slow.get()).startsWith(OK);
        until(() -> serve().getFirst().getIdle());

        one.healthy = false;
        balancer.removeMembers(0);
        serve();
        int requests = two.requests.get();
        until(() -> two.requests.get() > requests + 20);
        assertNoClientFailed();
    }

    @Test
    void requestsThatFindNoMemberCountAsErrors() throws Exception {
        awaitMembers();
        until(() -> post("/", "").startsWith(OK) && hasRates(rates -> rates.getRequestsPerSecond() > 0));
        assertThat(haproxy.rates()).singleElement().satisfies(rates -> {
            assertThat(rates.getBalancer()).isEqualTo("b");
            assertThat(rates.getErrorsPerSecond()).isZero();
        });

        one.healthy = false;
        until(() -> !serve().getFirst().getUp());
        int reached = one.requests.get();
        until(() -> post("/", "").startsWith("HTTP/1.1 503") && hasRates(rates -> rates.getErrorsPerSecond() > 0));
        assertThat(one.requests).hasValue(reached);
    }

    private boolean hasRates(Predicate<BalancerTraffic> expected) throws Exception {
        serve();
        return haproxy.rates().stream().anyMatch(expected);
    }

    @Test
    void aDrainClosesThePortAndFinishesRequests() throws Exception {
        awaitMembers();
        Future<String> slow = startSlowRequest();
        try (Socket idle = connect()) {
            assertThat(post(idle, "/", "")).startsWith(OK);
            assertThat(haproxy.drain("b")).isFalse();
            awaitClosedPort();
            assertThat(post(idle, "/", "")).startsWith(OK).contains("connection: close");
        }
        assertThat(haproxy.drain("b")).isFalse();
        one.release.complete(true);
        assertThat(slow.get()).startsWith(OK);
        until(() -> haproxy.drain("b"));
    }

    @Test
    void aBalancerCanBeResumedInTheMiddleOfADrain() throws Exception {
        awaitMembers();
        Future<String> slow = startSlowRequest();
        assertThat(haproxy.drain("b")).isFalse();
        awaitClosedPort();
        awaitMembers();
        assertThat(post("/", "")).startsWith(OK);
        one.release.complete(true);
        assertThat(slow.get()).startsWith(OK);
    }

    @Test
    void aNewAgentAdoptsTheProcessEvenIfItsStateIsEmptyOrStale() throws Exception {
        awaitMembers();
        Future<String> slow = startSlowRequest();
        ManagedDaemon daemon = new ManagedDaemon("haproxy", directory.resolve("b"));
        until(() -> daemon.processes().size() == 1);
        List<ProcessHandle> before = daemon.processes();
        assertThat(Files.readString(Path.of("/proc/" + before.getFirst().pid() + "/status")))
                .doesNotContain("Uid:\t0");

        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        new LoadBalancerReconciler(new DesiredState(), haproxy, new StatusReporter()).step(0);
        haproxy.serve(balancer.clone().clearMembers().build());
        assertThat(serve()).allMatch(MemberStatus::getUp);
        assertThat(daemon.processes()).isEqualTo(before);
        one.release.complete(true);
        assertThat(slow.get()).startsWith(OK);

        daemon.stop();
        awaitMembers();
        assertThat(post("/", "")).startsWith(OK);
    }

    @Test
    void onlyTrustedProxiesMaySendForwardedHeaders() throws Exception {
        String forged = """
X-Forwarded-For: evil\r
X-FORWARDED-PROTO: evil\r
X_Forwarded_For: evil\r
X-Forwarded-Prefix: evil\r
Forwarded: for=evil\r
X-Real-IP: evil\r
""";
        balancer.addTrustedProxies("127.0.0.2/31");
        awaitMembers();
        post("/", forged);
        assertThat(one.lastHeaders.values().toString()).doesNotContain("evil");
        assertThat(one.lastHeaders.get("X-Forwarded-For")).containsExactly("127.0.0.1");
        assertThat(one.lastHeaders.get("X-Forwarded-Proto")).containsExactly("http");
        assertThat(one.lastHeaders.get("X-Forwarded-Host")).containsExactly("shop");
        assertThat(one.lastHeaders.get("Forwarded")).containsExactly("for=127.0.0.1;proto=http");
        try (Socket ipv6 = connect("::1");
                Socket proxy = connect("127.0.0.2")) {
            post(ipv6, "/", forged);
            assertThat(one.lastHeaders.get("Forwarded")).containsExactly("for=\"[::1]\";proto=http");
            post(proxy, "/", forged);
            assertThat(one.lastHeaders.get("X-Forwarded-For")).containsExactly("evil", "127.0.0.2");
            assertThat(one.lastHeaders.get("X-Forwarded-Proto")).containsExactly("evil");
        }
    }

    @Test
    void slowHeadersAndBodiesAreCutBeforeTheyReachAMember() throws Exception {
        balancer.setRequestTimeoutSeconds(1);
        serve();
        for (String rest : List.of("Ho", "Host: shop\r\nContent-Length: 9\r\n\r\nx")) {
            try (Socket socket = connect()) {
                assertThat(send(socket, "POST / HTTP/1.1\r\n" + rest)).startsWith("HTTP/1.1 408");
            }
        }
        assertThat(one.requests).hasValue(0);
    }

    @Test
    void largeHeadersPassAndASilentMemberIsGivenUpAfterTheResponseTimeout() throws Exception {
        balancer.setResponseTimeoutSeconds(1).setIdleTimeoutSeconds(604_800);
        awaitMembers();
        assertThat(post("/", "Cookie: " + "c".repeat(24_000) + "\r\n")).startsWith(OK);
        assertThat(post("/slow", "")).startsWith("HTTP/1.1 504");
    }

    @Test
    void oneClientCannotUseUpTheConnections() throws Exception {
        balancer.setMaxConnectionsPerClient(1).addTrustedProxies("127.0.0.3");
        for (boolean http : List.of(true, false)) {
            haproxy.keepOnly(Set.of());
            balancer.setHttp(http);
            awaitMembers();
            try (Socket first = connect();
                    Socket other = connect("127.0.0.2");
                    Socket proxy = connect("127.0.0.3");
                    Socket proxyAgain = connect("127.0.0.3")) {
                for (Socket socket : List.of(first, other, proxy, proxyAgain)) {
                    assertThat(post(socket, "/", "")).startsWith(OK);
                }
                assertThatThrownBy(() -> post("/", "")).isInstanceOf(IOException.class);
            }
        }
    }

    private List<MemberStatus> serve() throws Exception {
        return haproxy.serve(balancer.build());
    }

    private List<MemberStatus> reload() throws Exception {
        balancer.setRequestTimeoutSeconds(balancer.getRequestTimeoutSeconds() + 1);
        return serve();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(BOUND).until(condition);
    }

    private void awaitMembers() {
        until(() -> serve().stream().allMatch(MemberStatus::getUp));
    }

    private void awaitClosedPort() {
        await().atMost(BOUND)
                .untilAsserted(() -> assertThatThrownBy(() -> post("/", "")).isInstanceOf(ConnectException.class));
    }

    private Future<String> startSlowRequest() {
        Future<String> slow = threads.submit(() -> post("/slow", ""));
        until(() -> one.held.get() == 1);
        return slow;
    }

    private void startClients() {
        for (String headers : List.of("", "", "Connection: close\r\n")) {
            clients.add(threads.submit(() -> keepPosting(headers)));
        }
    }

    private boolean keepPosting(String headers) throws IOException {
        while (!finished) {
            try (Socket socket = connect()) {
                String answer = "";
                while (!finished && !answer.contains("connection: close")) {
                    answer = post(socket, "/", headers);
                    assertThat(answer).startsWith(OK);
                    TaskRunner.pause(Duration.ofMillis(10));
                }
            }
        }
        return true;
    }

    private void assertNoClientFailed() throws Exception {
        finished = true;
        for (Future<?> client : clients) {
            client.get();
        }
    }

    private Socket connect() throws IOException {
        return connect("127.0.0.1");
    }

    private Socket connect(String from) throws IOException {
        InetAddress address = InetAddress.ofLiteral(from);
        Socket socket = new Socket(address, balancer.getPort(), address, 0);
        socket.setSoTimeout((int) BOUND.toMillis());
        return socket;
    }

    private String post(String path, String headers) throws IOException {
        try (Socket socket = connect()) {
            return post(socket, path, headers);
        }
    }

    private static String post(Socket socket, String path, String headers) throws IOException {
        return send(socket, "POST %s HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n%s\r\n".formatted(path, headers));
    }

    /** Returns the head of the response. */
    private static String send(Socket socket, String request) throws IOException {
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("closed after: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
