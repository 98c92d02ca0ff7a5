package dev.covey.agent.elastic.balancer.haproxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.EarlierCheckItem;
import dev.covey.wire.v1.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the real HAProxy checks, chooses and retries members. */
@Tag("integration")
final class HaproxyBackendTest {

    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final String OK = "HTTP/1.1 200";
    private static final String UNAUTHORIZED =
            "GET /health with Host shop.example.org got '401 Unauthorized', not 200-399";

    private final List<ScriptedMember> members = new ArrayList<>();
    private final BalancerItem.Builder balancer =
            BalancerItem.newBuilder().setId("b").setHttp(true).setRequestTimeoutSeconds(10);

    /** How many of the next requests for /page get no answer. */
    private final AtomicInteger losses = new AtomicInteger();

    /** Whether requests for /stalls wait, as those for /slow do. */
    private final AtomicBoolean stalling = new AtomicBoolean();

    /** Requests for /slow wait for this. */
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private HaproxyDriver haproxy;

    @BeforeEach
    void begin(@TempDir Path directory) throws IOException {
        haproxy = new HaproxyDriver(directory, System.getenv(), Clock.system());
        assumeTrue(haproxy.isAvailable(), "haproxy is not installed");
        balancer.setPort(FreePorts.block());
        for (String name : List.of("one", "two", "three")) {
            members.add(new ScriptedMember(name, this::application));
            balancer.addMembers(members.getLast().item());
        }
    }

    @AfterEach
    void end() throws IOException {
        ended.complete(true);
        haproxy.keepOnly(Set.of());
        for (ScriptedMember member : members) {
            member.close();
        }
    }

    private String application(String head) {
        if (head.startsWith("GET /health ")) {
            return head.contains("host: shop.example.org\n") ? "401 Unauthorized" : "400 Bad, \"unknown\" host";
        }
        if (head.startsWith("GET /stalls ") && !stalling.get()) {
            return "404 Not Found";
        }
        if (head.startsWith("GET /slow ") || head.startsWith("GET /stalls ")) {
            ended.join();
        }
        boolean lost = head.contains("upgrade: refused")
                || head.contains(" /crash")
                || (head.contains(" /page ") && losses.getAndDecrement() > 0);
        return lost ? "" : "200 OK";
    }

    /** Node.js refuses an unwanted WebSocket by closing the connection. */
    @Test
    void requestsThatGetNoAnswerChangeNothingForLaterRequests() throws IOException {
        awaitMembers();

        for (int i = 0; i < 5; i++) {
            assertThat(request("GET /", "Upgrade: refused\r\nConnection: upgrade\r\n"))
                    .doesNotStartWith(OK);
            assertThat(request("GET /crash?" + i, "")).doesNotStartWith(OK);
        }

        assertThat(received("/crash")).isEqualTo(10);
        for (String client : List.of("127.0.0.1", "127.0.0.2")) {
            assertThat(request(client, "GET /", "")).startsWith(OK);
            assertThat(request(client, "GET /new", "")).startsWith(OK);
        }
    }

    @Test
    void aSafeRequestIsRetriedOnceAndAnUnsafeOneNever() throws IOException {
        awaitMembers();

        losses.set(1);
        assertThat(request("GET /page", "")).startsWith(OK);
        losses.set(100);
        assertThat(request("POST /page", "")).startsWith("HTTP/1.1 502");
        assertThat(losses).hasValue(99);
        assertThat(request("GET /page", "")).startsWith("HTTP/1.1 502");
        assertThat(losses).hasValue(97);

        losses.set(0);
        assertThat(request("GET /page", "")).startsWith(OK);
    }

    /** Like a browser, curl repeats a request after a refused stream, or if a connection that it reused closes. */
    @ParameterizedTest
    @CsvSource({
        "--http1.1, POST, 1",
        "--http1.1, GET, 2",
        "--http2-prior-knowledge, POST, 1",
        "--http2-prior-knowledge, GET, 2"
    })
    void aClientIsNotInvitedToRepeatALostRequest(String protocol, String method, int attempts) throws IOException {
        awaitMembers();
        String home = "http://127.0.0.1:" + balancer.getPort() + "/";
        List<String> curl =
                new ArrayList<>(List.of("curl", "-s", "-m", "30", "-w", "%{http_code}", protocol, "-X", method));
        if (protocol.equals("--http1.1")) {
            curl.add(home);
        }
        curl.add(home + "crash");

        assertThat(new ProcessBuilder(curl).start().getInputStream())
                .asString(ISO_8859_1)
                .endsWith("502");
        assertThat(received("/crash")).isEqualTo(attempts);
    }

    @ParameterizedTest
    @CsvSource({"true, GET", "true, POST", "false, GET"})
    void aConnectionServesFurtherRequestsAfterALostOne(boolean compression, String method) throws IOException {
        balancer.getBackendBuilder().setCompression(compression);
        awaitMembers();
        String urls = "http://127.0.0.1:" + balancer.getPort() + "/{crash,next}";
        assertThat(new ProcessBuilder("curl", "-s", "-m", "30", "-w", "[%{http_code}]", "-X", method, urls)
                        .start()
                        .getInputStream())
                .asString(ISO_8859_1)
                .containsSubsequence("[502]", "[200]");
    }

    /** The first request comes before the checks notice, and the second afterwards. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestsWaitForTheOnlyMemberOfAStatefulCluster(boolean http) throws IOException {
        int port = FreePorts.block();
        try (ScriptedMember old = new ScriptedMember("only", port, this::application)) {
            balancer.setHttp(http)
                    .clearMembers()
                    .addMembers(old.item())
                    .getBackendBuilder()
                    .setHoldsRequests(true);
            awaitMembers();
        }
        try (Socket early = post()) {
            until(() -> !serve().getFirst().getUp());
            try (Socket late = post()) {
                members.add(new ScriptedMember("only", port, this::application));
                assertThat(List.of(early, late))
                        .allSatisfy(client -> assertThat(client.getInputStream())
                                .asString(ISO_8859_1)
                                .startsWith(OK));
            }
        }
        assertThat(received("/order")).isEqualTo(2);
    }

    @Test
    void aRequestSurvivesBothConnectionsThatTheOnlyMemberDropsAsItIsKilled() throws IOException {
        balancer.clearMembers()
                .addMembers(members.getFirst().item())
                .getBackendBuilder()
                .setHoldsRequests(true);
        awaitMembers();
        losses.set(2);
        assertThat(request("GET /page", "")).startsWith(OK);
        assertThat(request("GET /crash", "")).contains(" 502 ");
        assertThat(received("/crash")).isEqualTo(3);
    }

    /**
     * A POST fails if it is sent on a connection that the member is closing, so the load balancer must close first.
     * Gunicorn's keep-alive timeout of two seconds is the shortest among common servers.
     */
    @Test
    void idleConnectionsAreClosedBeforeGunicornWouldCloseThem() throws IOException {
        int burst = 64;
        try (IdleClosingMember member = new IdleClosingMember(Duration.ofSeconds(2), burst)) {
            balancer.clearMembers().addMembers(member.item());
            awaitMembers();
            List<Socket> clients = new ArrayList<>();
            while (clients.size() < burst) {
                clients.add(post());
            }
            for (Socket client : clients) {
                try (client) {
                    assertThat(client.getInputStream()).asString(ISO_8859_1).startsWith(OK);
                }
            }

            until(() -> member.openConnections.get() == 0);
            assertThat(member.timeouts).hasValue(0);
        }
    }

    private Socket post() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), balancer.getPort());
        socket.setSoTimeout((int) BOUND.toMillis());
        socket.getOutputStream()
                .write("POST /order HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n\r\n".getBytes(ISO_8859_1));
        return socket;
    }

    @Test
    void retriesHaveABudget() throws IOException {
        awaitMembers();
        int retried = -1;
        while (retried < 2_000 && request("GET /page", "").startsWith(OK)) {
            losses.set(1);
            retried++;
        }
        assertThat(retried).isBetween(100, 1_000);
    }

    @Test
    void aRequestPassesSeveralMembersThatRefuseToConnect() throws IOException {
        balancer.getBackendBuilder().setHealthIntervalSeconds(300).setStickyCookie("covey-b");
        awaitMembers();
        assertThat(request("GET /", "")).startsWith(OK);
        // The dead members then have fewer connections than the one that serves.
        var _ = CompletableFuture.runAsync(new FutureTask<>(() -> request("GET /slow", "Cookie: covey-b=three\r\n")));
        until(() -> received("/slow") == 1);
        members.get(0).close();
        members.get(1).close();
        for (String line : List.of("GET /", "GET /", "GET /", "POST /", "POST /", "POST /")) {
            assertThat(request(line, "")).startsWith(OK);
        }
    }

    @Test
    void aFailedCheckIsQuotedAndItsHostAndStatusAreSettings() {
        balancer.setHealthPath("/health");
        awaitFailure("GET /health with Host localhost got '400 Bad, unknown host', not 200-399");
        balancer.getBackendBuilder().setHealthHost("shop.example.org");
        awaitFailure(UNAUTHORIZED);
        balancer.getBackendBuilder().setHealthStatus("200,401");
        awaitMembers();
        assertThat(heads()).anyMatch(head -> head.startsWith("GET /health HTTP/1.1\n"));
    }

    @Test
    void aFailedCheckIsDescribedWhileTheNextOneRuns() {
        balancer.setHealthPath("/stalls");
        awaitFailure("GET /stalls with Host localhost got '404 Not Found', not 200-399");
        stalling.set(true);
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(serve())
                        .extracting(MemberStatus::getFailedCheck)
                        .contains("GET /stalls with Host localhost got 'Layer7 wrong status', not 200-399"));
    }

    @Test
    void membersOfAnEarlierVersionKeepTheirCheck() throws Exception {
        awaitMembers();
        var earlier = EarlierCheckItem.newBuilder()
                .setStatus("200-399")
                .addInstances("one")
                .addInstances("two");
        balancer.setHealthPath("/health").getBackendBuilder().addEarlierChecks(earlier);

        until(() -> !serve().get(2).getFailedCheck().isEmpty());
        assertThat(serve()).extracting(MemberStatus::getUp).containsExactly(true, true, false);
        assertThat(members.getFirst().heads).noneMatch(head -> head.contains("/health"));
        assertThat(request("GET /", "")).startsWith(OK);

        balancer.getBackendBuilder()
                .setHealthStatus("400")
                .setEarlierChecks(0, earlier.setPath("/health").setHost("shop.example.org"));
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(serve())
                        .extracting(MemberStatus::getFailedCheck)
                        .containsExactly(UNAUTHORIZED, UNAUTHORIZED, ""));

        // The members that are down are not in the next configuration, so they are added at run time.
        balancer.getBackendBuilder().setEarlierChecks(0, earlier.setStatus("401"));
        awaitMembers();
        balancer.getMembersBuilder(0).setLeaving(true);
        until(() -> serve().getFirst().getIdle());
        members.get(1).close();
        until(() -> serve().get(1).getFailedCheck().contains("refused"));
        assertThat(member(request("GET /", ""))).isEqualTo("three");
    }

    @Test
    void aMemberThatSpeaksNoHttp2IsNotHealthyIfTheServiceNeedsThat() {
        balancer.getBackendBuilder().setHttp2(true);
        awaitFailure("The instance does not speak HTTP/2");
    }

    @Test
    void aSessionStaysOnItsMemberUntilThatDrains() throws Exception {
        balancer.getBackendBuilder().setStickyCookie("covey-b");
        awaitMembers();
        String first = request("GET /", "");
        assertThat(first).contains("set-cookie: covey-b=" + member(first) + "; Path=/; HttpOnly; SameSite=Lax\r\n");
        assertStaysOn("two");
        balancer.setRequestTimeoutSeconds(11);
        awaitMembers();
        assertStaysOn("two");

        balancer.getMembersBuilder(1).setLeaving(true);
        until(() -> serve().get(1).getIdle());
        for (String cookie : List.of("two", "nobody", "")) {
            String moved = request("GET /", "Cookie: covey-b=" + cookie + "\r\n");
            assertThat(member(moved)).isIn("one", "three");
            assertThat(moved).contains("set-cookie: covey-b=" + member(moved));
        }
        balancer.getMembersBuilder(1).setLeaving(false);
        serve();
        assertStaysOn("two");

        members.get(1).close();
        assertThat(request("POST /", "Cookie: covey-b=two\r\n")).startsWith(OK).contains("set-cookie");
    }

    @Test
    void anotherBalancerHonoursTheSameCookie() throws IOException {
        balancer.getBackendBuilder().setStickyCookie("covey-b");
        awaitMembers();
        String member = member(request("GET /", ""));
        balancer.setId("other").setPort(FreePorts.block()).clearMembers();
        members.reversed().forEach(each -> balancer.addMembers(each.item()));
        awaitMembers();
        assertStaysOn(member);
    }

    @Test
    void theProxyProtocolNamesTheClientAndPrecedesChecks() throws IOException {
        balancer.setHttp(false).getBackendBuilder().setProxyProtocol(1);
        awaitMembers();
        until(() -> heads().anyMatch(head -> head.startsWith("PROXY ")));
        assertThat(request("127.0.0.7", "GET /", "")).startsWith(OK);
        assertThat(heads())
                .anyMatch(head -> head.matches(
                        "(?s)PROXY TCP4 127.0.0.7 127.0.0.1 [0-9]+ %d\nGET / .*".formatted(balancer.getPort())));

        balancer.getBackendBuilder().setProxyProtocol(2);
        awaitMembers();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), balancer.getPort())) {
            // The signature of version 2 starts with an empty line, which the members answer.
            socket.setSoTimeout((int) BOUND.toMillis());
            assertThat(new String(socket.getInputStream().readNBytes(OK.length()), ISO_8859_1))
                    .isEqualTo(OK);
        }
    }

    private void assertStaysOn(String member) throws IOException {
        for (int i = 0; i < 6; i++) {
            String answer = request("GET /", "Cookie: a=b; covey-b=" + member + "\r\n");
            assertThat(member(answer)).isEqualTo(member);
            assertThat(answer).doesNotContain("set-cookie");
        }
    }

    private static String member(String answer) {
        return answer.replaceFirst("(?s).*member: ([a-z]+).*", "$1");
    }

    private Stream<String> heads() {
        return members.stream().flatMap(member -> member.heads.stream());
    }

    private long received(String path) {
        return heads().filter(head -> head.contains(" " + path)).count();
    }

    private List<MemberStatus> serve() throws Exception {
        return haproxy.serve(balancer.build());
    }

    private void awaitMembers() {
        until(() -> serve().stream().allMatch(MemberStatus::getUp));
    }

    private void awaitFailure(String text) {
        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(serve())
                        .extracting(MemberStatus::getFailedCheck)
                        .containsOnly(text));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(BOUND).until(condition);
    }

    private String request(String line, String headers) throws IOException {
        return request("127.0.0.1", line, headers);
    }

    private String request(String from, String line, String headers) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.ofLiteral("127.0.0.1"), balancer.getPort(), InetAddress.ofLiteral(from), 0)) {
            socket.setSoTimeout((int) BOUND.toMillis());
            String request = "%s HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n%s\r\n".formatted(line, headers);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }
}
