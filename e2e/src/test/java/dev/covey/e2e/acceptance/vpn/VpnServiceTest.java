package dev.covey.e2e.acceptance.vpn;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BindServer;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * On a master and two workers, each app uses every protocol and transport, each type of exit, a chain of three hops and
 * each split mode, as a user of its own who is then disabled. Prints how long traffic went on after that command began,
 * and the served and the counted bytes.
 */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class VpnServiceTest {

    private static final String REALITY = "--masquerade " + VpnTestCluster.SITE;
    private static final String TLS = "--port 443 --security tls --self-signed --server-name ";

    /** The pings that are under way at the cut. */
    private static final long IN_FLIGHT = 64;
    /** An app's own tests of speed and its DNS queries, which the echo service never sees. */
    private static final long OVERHEAD = 32 * 1024;

    /** A route with one inbound. */
    record Offer(String name, String inbound, String split) {
        Offer(String name, String inbound) {
            this(name, inbound, "");
        }

        List<SubscribedApp> apps() {
            if (name.equals("split-device")) {
                return List.of(SubscribedApp.SING_BOX_TUN);
            }
            return inbound.contains("xhttp")
                    ? List.of(SubscribedApp.XRAY, SubscribedApp.MIHOMO)
                    : List.of(SubscribedApp.XRAY, SubscribedApp.SING_BOX, SubscribedApp.MIHOMO);
        }

        String user(SubscribedApp app) {
            return name + "-" + app.format;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final List<Offer> OFFERS = List.of(
            new Offer("reality", REALITY),
            new Offer("xhttp-reality", "--port 443 --transport xhttp " + REALITY),
            new Offer("grpc-reality", "--transport grpc --server-name site.test " + REALITY),
            new Offer(
                    "xhttp-tls",
                    TLS + "a.example --transport xhttp --xhttp-mode stream-up --xhttp-padding 1500-2500 --multiplex 4"),
            new Offer(
                    "grpc-tls",
                    "--port 443 --security tls --server-name b.example --transport grpc"
                            + " --certificate /root/b.crt --key /root/b.key"),
            new Offer("ws-tls", TLS + "a.example --transport ws"),
            new Offer("httpupgrade", TLS + "a.example --transport httpupgrade"),
            new Offer("trojan", TLS + "a.example --protocol trojan"),
            new Offer("vmess-ws", TLS + "a.example --protocol vmess --transport ws"),
            new Offer("ss-2022", "--protocol shadowsocks"),
            new Offer("ss-legacy", "--protocol shadowsocks --cipher chacha20-ietf-poly1305"),
            new Offer("hysteria2", TLS + "a.example --protocol hysteria2"),
            new Offer(
                    "disguised",
                    TLS
                            + "c.example --transport ws --tls-fingerprint safari --alpn http/1.1 --fragment 100-200,10-20 --multiplex 8"),
            new Offer("exit-socks", REALITY),
            new Offer("exit-http", REALITY),
            new Offer("exit-wireguard", REALITY),
            new Offer("exit-worker", REALITY),
            new Offer("exit-address", REALITY),
            new Offer("three-hops", "--hop one --hop five --tls-fingerprint firefox " + REALITY),
            new Offer("split-all", REALITY, "all"),
            new Offer("split-except", REALITY, "except --split-list home"),
            new Offer("split-only", REALITY, "only --split-list home"),
            new Offer("split-device", REALITY, "except --split-list home"));

    record Hosts(
            VpnTestCluster cluster, LabHost laptop, EchoInternet internet, ExecutorService onLaptop, ExitServers exits)
            implements AutoCloseable {
        @Override
        public void close() throws IOException {
            onLaptop.shutdownNow();
            internet.close();
        }
    }

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(VpnServiceTest::start)
            .withOutputs(hosts -> hosts.cluster().outputs());

    private static final Map<String, String> cutOffs = new LinkedHashMap<>();

    private final VpnTestCluster cluster = CLUSTER.get().cluster();
    private final LabHost laptop = CLUSTER.get().laptop();
    private final EchoInternet internet = CLUSTER.get().internet();
    private final ExecutorService onLaptop = CLUSTER.get().onLaptop();
    private final SoftAssertions softly = new SoftAssertions();

    private static Hosts start(TestMachines machines) {
        VpnTestCluster cluster = new VpnTestCluster(machines);
        cluster.up();
        cluster.joinWorkers();
        LabHost laptop = machines.host("laptop", 23);
        laptop.address(SellerChapter.SECOND_ADDRESS + "/32");
        try {
            EchoInternet internet = new EchoInternet(machines.host("internet", 22), laptop);
            return new Hosts(
                    cluster,
                    laptop,
                    internet,
                    Executors.newCachedThreadPool(laptop.threads()),
                    new ExitServers(cluster, internet));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Order(1)
    void theInboundsOfAllOffersBecomeActive() {
        try {
            create();
        } catch (RuntimeException | AssertionError e) {
            CLUSTER.skipRemainingTests("theInboundsOfAllOffersBecomeActive()");
            throw e;
        }
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("OFFERS")
    @Order(2)
    void usersAreServedUntilTheyAreDisabled(Offer offer) {
        softly.assertThatCode(() -> use(offer)).as(offer.name()).doesNotThrowAnyException();
        softly.assertAll();
    }

    @Test
    @Order(3)
    void theCountedBytesMatchTheServedBytes() {
        AtomicReference<Map<String, Long>> counted = new AtomicReference<>(Map.of());
        // Sums are written every ten seconds.
        softly.assertThatCode(() -> Awaitility.await("the counters arrive and stay")
                        .atMost(Duration.ofSeconds(90))
                        .pollInterval(Duration.ofSeconds(2))
                        .during(Duration.ofSeconds(11))
                        .until(() -> {
                            Map<String, Long> now = cluster.counted();
                            return now.equals(counted.getAndSet(now))
                                    && cutOffs.keySet().stream()
                                            .allMatch(user ->
                                                    now.getOrDefault(user, 0L) >= internet.served(user) - IN_FLIGHT);
                        }))
                .doesNotThrowAnyException();
        cutOffs.forEach((user, cutOff) -> {
            long served = internet.served(user);
            long found = Objects.requireNonNull(counted.get()).getOrDefault(user, 0L);
            System.out.printf(
                    "%-26s cut off:%-24s served %,9d, counted %,9d (%+,d)%n",
                    user, cutOff, served, found, found - served);
            boolean quiet = user.endsWith(SubscribedApp.XRAY.format) && !user.startsWith("split");
            softly.assertThat(found).as(user).isBetween(served - IN_FLIGHT, served + (quiet ? IN_FLIGHT : OVERHEAD));
        });
        softly.assertAll();
    }

    @Test
    @Order(4)
    void sshHttp3AndACallPassALimitAndAnExit() throws Exception {
        new DeviceChapter(CLUSTER.get()).play("exit-socks");
    }

    @Test
    @Order(5)
    void anExitThatIsDownBlocksItsSitesOrLetsThemGoDirect() throws Exception {
        SellerChapter.play(CLUSTER.get(), "exit-socks", SellerChapter::exitGoesDown);
    }

    @Test
    @Order(6)
    void aSpeedLimitSlowsOpenConnections() throws Exception {
        SellerChapter.play(CLUSTER.get(), "reality", SellerChapter::speedIsLimited);
    }

    @Test
    @Order(7)
    void aHysteriaClientThatChangesItsAddressIsOneClientAndCanBeCut() throws Exception {
        SellerChapter.play(CLUSTER.get(), "hysteria2", SellerChapter::addressChanges);
    }

    @Test
    @Order(8)
    void aFallbackTakesOverWhenAPortIsBlocked() throws Exception {
        cluster.workers().getFirst().run("echo %s www.gstatic.com >>/etc/hosts".formatted(EchoInternet.ABROAD));
        cluster.covey("route add-fallback split-all");
        until(
                "the fallback is active",
                () -> TestMachines.asked(cluster.active().orElseThrow(), "routes/split-all")
                                .at("/status/live")
                                .asInt()
                        == 2);
        SellerChapter.play(CLUSTER.get(), "split-all", SellerChapter::portIsBlocked);
    }

    @Test
    @Order(9)
    @Tag("long")
    void aServerThatHasUsedItsQuotaLeavesSubscriptions() throws Exception {
        SellerChapter.play(CLUSTER.get(), "trojan", SellerChapter::quotaIsUsed);
    }

    private void create() {
        LabHost master = cluster.active().orElseThrow();
        master.run("cd /root; echo '%s' >b.pem; openssl x509 -in b.pem >b.crt; openssl pkey -in b.pem >b.key"
                .formatted(internet.issue("b.example")));
        cluster.workers().forEach(internet::serves);
        cluster.covey(
                "splitlist create home --domain listed.example.org --country de --source 'http://%s/{country}.txt'"
                        .formatted(internet.lanAddress()));
        StringBuilder users = new StringBuilder("name,routes,labels\n");
        for (Offer offer : OFFERS) {
            String named = "create %1$s --label offer=%1$s".formatted(offer.name());
            cluster.covey("route " + named + (offer.split().isEmpty() ? "" : " --split " + offer.split()));
            cluster.covey("inbound %s --node four --route %s %s".formatted(named, offer.name(), offer.inbound()));
            offer.apps().forEach(app -> users.append("%s,%s,offer=%2$s\n".formatted(offer.user(app), offer.name())));
        }
        CLUSTER.get().exits().createExits();
        master.run("printf '%s' >/root/users.csv".formatted(users));
        cluster.covey("user import-csv /root/users.csv");
        until(
                "the list is downloaded",
                () -> TestMachines.asked(master, "split-lists/home")
                                .path("entries")
                                .asInt()
                        == 10_003);
        until(
                "all inbounds are active",
                () -> TestMachines.asked(master, "inbounds").findValuesAsString("state").stream()
                        .allMatch("Active"::equals));
    }

    private void use(Offer offer) throws Exception {
        List<RunningProcess> apps = new ArrayList<>();
        try {
            offer.apps()
                    .forEach(app -> apps.add(app.start(
                            laptop, cluster.value("user link " + offer.user(app)) + "?format=" + app.format)));
            Map<String, List<EchoFlow>> flows = new LinkedHashMap<>();
            for (SubscribedApp app : offer.apps()) {
                flows.put(
                        offer.user(app), onLaptop.submit(() -> open(offer, app)).get());
            }
            cutOff(offer, flows);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError(
                    apps.stream().map(RunningProcess::output).toList().toString(), e);
        } finally {
            apps.forEach(RunningProcess::close);
        }
    }

    /** Transfers data, and returns the flows through the VPN that stay open: TCP, then UDP. */
    private List<EchoFlow> open(Offer offer, SubscribedApp app) throws IOException {
        String user = offer.user(app);
        boolean only = offer.split().startsWith("only");
        if (app == SubscribedApp.SING_BOX_TUN) {
            until(
                    "sing-box captures the device",
                    () -> laptop.run("ip route get " + EchoInternet.ABROAD).contains("dev tun"));
        }
        EchoFlow.Tcp tcp = Awaitility.await(user)
                .pollInSameThread()
                .atMost(Duration.ofSeconds(40))
                .ignoreExceptions()
                .until(
                        () -> EchoFlow.Tcp.open(app, user, only ? EchoInternet.DOMESTIC : EchoInternet.ABROAD),
                        _ -> true);
        assertThat(tcp.exit())
                .as(user)
                .isEqualTo(
                        offer.name().startsWith("exit")
                                ? CLUSTER.get().exits().addressOf(offer.name())
                                : cluster.workers()
                                        .get(offer.inbound().contains("--hop") ? 1 : 0)
                                        .address());
        tcp.transfer();
        if (app == SubscribedApp.SING_BOX_TUN) {
            assertThat(laptop.run("ss -Hltn src 127.0.0.1")).as("open proxies").isBlank();
            assertThat(laptop.run(
                            "curl -s -m 20 -o /dev/null -w '%{http_code}' -H Host:a.other.example.org '[2a01::1]'"))
                    .as("a site's IPv6 address, through a worker that has no route to it")
                    .isEqualTo("404");
        }
        if (!offer.split().isEmpty()) {
            checkSplit(app, user, !offer.split().startsWith("except"), !only);
        }
        EchoFlow udp = EchoFlow.Udp.open(app, user);
        long before = internet.served(user);
        udp.ping(EchoFlow.TIMEOUT_MILLIS);
        assertThat(internet.served(user) > before)
                .as("%s: UDP through the VPN", user)
                .isEqualTo(!only);
        if (only) {
            udp.close();
        }
        return only ? List.of(tcp) : List.of(tcp, udp);
    }

    /** The flags say whether listed and other destinations go through the VPN. */
    private void checkSplit(SubscribedApp app, String user, boolean listed, boolean others) throws IOException {
        record Destination(String host, boolean tunnelled, boolean resolvedOutside) {}
        for (Destination to : List.of(
                new Destination(user + ".listed.example.org", listed, !listed),
                // Xray resolves a name again when it connects directly.
                new Destination(
                        user + ".domestic.example.org", listed, !others || (!listed && app == SubscribedApp.XRAY)),
                new Destination(user + ".other.example.org", others, !others),
                new Destination(user + ".lan", false, true),
                new Destination(EchoInternet.DOMESTIC, listed, false),
                new Destination(EchoInternet.ABROAD, others, false),
                new Destination(internet.lanAddress(), false, false))) {
            try (EchoFlow.Tcp flow = connect(app, user, to.host())) {
                flow.transfer();
                softly.assertThat(new Destination(
                                to.host(), !flow.exit().equals(laptop.address()), internet.resolvedOutside(to.host())))
                        .as(user)
                        .isEqualTo(to);
            } catch (IOException e) {
                throw new IOException(user + " to " + to.host(), e);
            }
        }
    }

    /** An app that captures the device is not addressed: programs resolve names and connect as they always do. */
    private EchoFlow.Tcp connect(SubscribedApp app, String user, String host) throws IOException {
        return app == SubscribedApp.SING_BOX_TUN
                ? EchoFlow.Tcp.open(
                        new Socket(),
                        user,
                        new InetSocketAddress(BindServer.addresses(laptop, host).getFirst(), EchoInternet.PORT))
                : EchoFlow.Tcp.open(app, user, host);
    }

    private void cutOff(Offer offer, Map<String, List<EchoFlow>> flows) throws Exception {
        LabHost master = cluster.active().orElseThrow();
        Map<EchoFlow, Future<Long>> ends = new HashMap<>();
        for (EchoFlow flow : flows.values().stream().flatMap(List::stream).toList()) {
            flow.ping(EchoFlow.TIMEOUT_MILLIS);
            ends.put(flow, onLaptop.submit(flow::lastEchoNanos));
        }
        long begun = System.nanoTime();
        cluster.machines().covey(master, "user update --no-enabled --yes --filter labels.offer=" + offer.name());
        for (var user : flows.entrySet()) {
            for (EchoFlow flow : user.getValue()) {
                long nanos = Objects.requireNonNull(ends.get(flow)).get(30, TimeUnit.SECONDS) - begun;
                cutOffs.merge(
                        user.getKey(),
                        " %s %4d ms"
                                .formatted(
                                        flow instanceof EchoFlow.Tcp ? "TCP" : "UDP", Math.max(0, nanos / 1_000_000)),
                        String::concat);
            }
        }
    }
}
