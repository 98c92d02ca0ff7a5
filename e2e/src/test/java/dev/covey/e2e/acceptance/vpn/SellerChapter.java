package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;

/** What happens to one connected user of a route, with all three apps, when the seller or the censor acts. */
record SellerChapter(VpnServiceTest.Hosts hosts, String route) {
    /** The laptop has it from the start, because sing-box ends its connections when an interface changes. */
    static final String SECOND_ADDRESS = "10.77.0.123";

    private static final List<SubscribedApp> APPS =
            List.of(SubscribedApp.XRAY, SubscribedApp.SING_BOX, SubscribedApp.MIHOMO);
    private static final String BLOCKED = "blocked";

    /** Runs on a thread in the laptop's network. */
    interface Story {
        void play(SellerChapter chapter) throws IOException;
    }

    /** The user has the route's name. */
    static void play(VpnServiceTest.Hosts hosts, String route, Story story) throws Exception {
        var chapter = new SellerChapter(hosts, route);
        hosts.cluster().covey("user create %1$s --route %1$s --address-limit 1".formatted(route));
        String url = hosts.cluster().value("user link " + route);
        List<RunningProcess> apps = APPS.stream()
                .map(app -> app.start(hosts.laptop(), url + "?format=" + app.format))
                .toList();
        try {
            hosts.onLaptop()
                    .submit(() -> {
                        APPS.forEach(app -> await(app.format)
                                .until(() ->
                                        !chapter.exit(app, EchoInternet.ABROAD).equals(BLOCKED)));
                        story.play(chapter);
                        return true;
                    })
                    .get();
        } catch (ExecutionException e) {
            throw new AssertionError(
                    e.getCause() + "\n" + hosts.cluster().covey("events")
                            + hosts.laptop().run("cat /root/xray.json")
                            + apps.stream().map(RunningProcess::output).toList(),
                    e.getCause());
        } finally {
            apps.forEach(RunningProcess::close);
            hosts.laptop().run("nft flush ruleset");
        }
    }

    void exitGoesDown() throws IOException {
        LabHost proxy = hosts.exits().host;
        String worker = hosts.cluster().workers().getFirst().address();
        // This name leads into a private network, which the proxy itself could reach.
        assertThat(exit(SubscribedApp.XRAY, "a.private.example.org")).isEqualTo(BLOCKED);
        covey("exit update " + route + " --no-all-traffic --split-list home");
        awaitExit("a.other.example.org", worker);
        List.of("a.listed.example.org", "A.Listed.example.org.", "a.domestic.example.org", EchoInternet.DOMESTIC)
                .forEach(listed -> awaitExit(listed, proxy.address()));
        for (SubscribedApp app : APPS) {
            assertThat(requestLate(app, "a.listed.example.org")).endsWith(proxy.address());
            assertThat(requestLate(app, "a.other.example.org")).endsWith(worker);
        }

        long begun = System.nanoTime();
        proxy.run("nft 'table ip down { chain in { type filter hook input priority 0; tcp dport 1080 reject; }; }'");
        await("the alarm")
                .until(() ->
                        asked("exits/" + route).at("/status/state").asString().equals("Down"));
        System.out.printf("an exit was reported down after %d ms%n", millisSince(begun));
        await("the fault").until(() -> hosts.cluster().covey("status").contains("is down, so its traffic is blocked"));
        assertThat(hosts.cluster().covey("events")).contains("is down, so its traffic is blocked");
        assertThat(exit(SubscribedApp.XRAY, EchoInternet.DOMESTIC)).isEqualTo(BLOCKED);
        covey("exit update " + route + " --when-down direct");
        awaitExit(EchoInternet.DOMESTIC, worker);
        proxy.run("nft delete table ip down");
        awaitExit(EchoInternet.DOMESTIC, proxy.address());

        covey("exit update " + route + " --when-down block");
        hosts.cluster().workers().getFirst().run("kill -9 $(pgrep -f '[/]core/config.json')");
        assertThat(await("a new core")
                        .until(() -> exit(SubscribedApp.XRAY, EchoInternet.DOMESTIC), seen -> !seen.equals(BLOCKED)))
                .as("the first connection through a new core")
                .isEqualTo(proxy.address());
        // A subscription that is fetched while the inbounds start again may have no server.
        await("the alarm about the core")
                .until(() -> hosts.cluster().covey("events").contains("The VPN core was killed"));
        await("all inbounds")
                .until(() ->
                        asked("inbounds").findValuesAsString("state").stream().allMatch("Active"::equals));
    }

    /** Connects to an address, and names the site only after Xray's own sniffer has given up. */
    private static String requestLate(SubscribedApp app, String site) throws IOException {
        var socks = new InetSocketAddress(InetAddress.getLoopbackAddress(), app.socksPort);
        try (Socket socket = new Socket(new Proxy(Proxy.Type.SOCKS, socks))) {
            socket.connect(new InetSocketAddress(EchoInternet.ABROAD, 80), EchoFlow.TIMEOUT_MILLIS);
            socket.setSoTimeout(EchoFlow.TIMEOUT_MILLIS);
            LockSupport.parkNanos(Duration.ofMillis(1500).toNanos());
            socket.getOutputStream().write(Json.utf8("GET /address HTTP/1.0\r\nHost: " + site + "\r\n\r\n"));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Asserts only that the limit is not exceeded, which no slow machine can fail. */
    void speedIsLimited() throws IOException {
        List<EchoFlow.Tcp> flows = openAll();
        covey("plan create slow --speed-limit 2 --route " + route);
        covey("user update " + route + " --on-plan slow");
        await("the limit").until(() -> megabits(flows) < 2.3);
        double limited = megabits(flows);
        assertThat(limited).isLessThan(2.3);
        System.out.printf("three apps together at a limit of 2 Mbit/s: %.2f Mbit/s%n", limited);
    }

    private static double megabits(List<EchoFlow.Tcp> flows) throws IOException {
        long begun = System.nanoTime();
        for (EchoFlow.Tcp flow : flows) {
            flow.transfer();
        }
        return flows.size() * 200_000 * 8e3 / (System.nanoTime() - begun);
    }

    /** The laptop's packets get another source address, as behind a NAT that changes. */
    void addressChanges() throws IOException {
        List<EchoFlow.Tcp> flows = openAll();
        hosts.laptop().run("""
                nft 'table ip moved {
                  chain out { type filter hook output priority -300; udp dport 443 ip saddr set %2$s; }
                  chain in { type filter hook prerouting priority -300
                    udp sport 443 ip daddr %1$s drop; udp sport 443 ip daddr set %1$s; }
                }'
                """.formatted(hosts.laptop().address(), SECOND_ADDRESS));
        flows.addAll(openAll());
        for (EchoFlow.Tcp flow : flows) {
            flow.transfer();
        }
        List<Future<Long>> ends = flows.stream()
                .map(flow -> hosts.onLaptop().submit(flow::lastEchoNanos))
                .toList();
        long begun = System.nanoTime();
        covey("user update " + route + " --no-enabled");
        await("the cut").until(() -> ends.stream().allMatch(Future::isDone));
        long served = hosts.internet().served(route);
        long counted = await("the counter")
                .until(() -> asked("users/" + route).path("usedBytes").asLong(), bytes -> bytes >= served - 64);
        System.out.printf(
                "Hysteria2 after a change of address: cut off %d ms, served %,d, counted %,d%n",
                (ends.stream().mapToLong(Future::resultNow).max().orElseThrow() - begun) / 1_000_000, served, counted);
    }

    /** A censor drops packets without an answer, so each try runs beside the ones that still wait. */
    void portIsBlocked() {
        hosts.laptop()
                .run("nft 'table ip censor { chain in { type filter hook input priority 0; tcp sport %d drop; }; }'"
                        .formatted(asked("inbounds/" + route).path("port").asInt()));
        long begun = System.nanoTime();
        Map<SubscribedApp, Long> millis = new ConcurrentHashMap<>();
        await("the fallback").pollInterval(Duration.ofMillis(500)).until(() -> {
            APPS.forEach(app -> hosts.onLaptop().execute(() -> {
                if (!exit(app, EchoInternet.ABROAD).equals(BLOCKED)) {
                    millis.putIfAbsent(app, millisSince(begun));
                }
            }));
            return millis.size() == APPS.size();
        });
        System.out.println("milliseconds until the fallback took over: " + millis);
    }

    void quotaIsUsed() throws IOException {
        List<EchoFlow.Tcp> flows = openAll();
        covey("node update four --traffic-quota 5MB");
        await("the quota")
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> megabits(flows) > 0
                        && asked("users/" + route + "/link").path("links").isEmpty());
        await("the warning").until(() -> hosts.cluster().covey("status").contains("traffic quota"));
        covey("node update four --traffic-quota 1TB");
        await("a higher quota")
                .until(() -> !asked("users/" + route + "/link").path("links").isEmpty());
    }

    private List<EchoFlow.Tcp> openAll() throws IOException {
        List<EchoFlow.Tcp> flows = new ArrayList<>();
        for (SubscribedApp app : APPS) {
            flows.add(EchoFlow.Tcp.open(app, route, EchoInternet.ABROAD));
        }
        return flows;
    }

    private void awaitExit(String destination, String address) {
        APPS.forEach(app -> await(app.format + " to " + destination)
                .untilAsserted(() -> assertThat(exit(app, destination)).isEqualTo(address)));
    }

    /** Returns the address that a destination sees. */
    private String exit(SubscribedApp app, String destination) {
        try (EchoFlow.Tcp flow = EchoFlow.Tcp.open(app, route, destination)) {
            return flow.exit();
        } catch (IOException e) {
            return BLOCKED;
        }
    }

    private void covey(String arguments) {
        hosts.cluster().covey(arguments);
    }

    private JsonNode asked(String path) {
        return TestMachines.asked(hosts.cluster().active().orElseThrow(), path);
    }

    private static ConditionFactory await(String what) {
        return Awaitility.await(what).pollInSameThread().atMost(Duration.ofSeconds(90));
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }
}
