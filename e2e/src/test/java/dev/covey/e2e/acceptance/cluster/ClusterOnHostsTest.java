package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ByteServer;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.ShellWords;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** From one command to traffic, through the loss of masters and the reboot of a worker. */
@Tag("acceptance")
@Tag("debian13")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ClusterOnHostsTest {

    private static final long MB = 1_000_000;
    private static final long DOWNLOAD = 100 * MB;

    /**
     * A counter holds what passed the core for its user, both ways, without the protocol around it; the web server
     * counts the same at its end. The app adds a little that the web server never sees: its own tests of speed.
     */
    private static final long FRAMING = 64 * 1024;

    /**
     * Counters are read once a second, a little later where the machine is busy: so much of a slow download may be
     * missing after the power failed.
     */
    private static final long INTERVAL = 2 * ByteServer.SLOW;

    @RegisterExtension
    static final ClassCluster<VpnTestCluster> CLUSTER = new ClassCluster<VpnTestCluster>(VpnTestCluster::new)
            .skipAfterFailure()
            .withOutputs(VpnTestCluster::outputs);

    private static final Map<String, VpnSubscriber> users = new LinkedHashMap<>();
    private static @Nullable SharedAccountChapter sharedAccount;

    private final VpnTestCluster cluster = CLUSTER.get();
    private final String app = TestMachines.program("sing-box", "COVEY_SING_BOX");

    @Test
    @Order(1)
    void oneCommandStartsACluster() {
        cluster.up();
    }

    @Test
    @Order(2)
    void twoWorkersAreConnectedOverSsh() {
        cluster.connectWorkers();
    }

    @Test
    @Order(3)
    void twoMastersJoinAndVote() {
        cluster.join("two", 2);
        cluster.join("three", 3);
        cluster.mastersVote(3);
    }

    /** The users of a route are spread over its inbounds: two on different workers are found. */
    @Test
    @Order(4)
    void twoUsersSubscribeAndHaveTraffic() {
        VpnSubscriber first = subscribe("first", cluster.outsider("client", 10));
        LabHost elsewhere = cluster.outsider("other", 11);
        for (int n = 2; users.size() < 2; n++) {
            assertThat(n).as("users, all on one worker").isLessThan(20);
            String name = "a+b@example.org (東京) user>>>" + n;
            cluster.covey("user create " + ShellWords.quote(name));
            VpnSubscriber other = new VpnSubscriber(elsewhere, cluster.value("user link " + ShellWords.quote(name)));
            if (!other.worker().equals(first.worker())) {
                users.put(name, other);
            }
        }
        for (VpnSubscriber user : users.values()) {
            user.start(app);
            until("traffic flows", () -> user.downloads(1_000));
        }
    }

    @Test
    @Order(5)
    void trafficAndWritesSurviveTheLossOfTheActiveMaster() {
        LabHost active = cluster.active().orElseThrow();
        RunningProcess writer = cluster.writeThroughAllBut(active, "first");
        VpnSubscriber.Slow download = first().begin(DOWNLOAD);
        until("the download runs", () -> download.soFar() > 10 * MB);
        until("writes go through", () -> firstWrite(writer, 0).isPresent());
        cluster.kill(active);
        long killed = System.currentTimeMillis();
        until("the next write", () -> firstWrite(writer, killed).isPresent());
        System.out.printf(
                "active master killed -> the next one's first write: %d ms%n",
                firstWrite(writer, killed).orElseThrow() - killed);
        writer.close();
        assertThat(cluster.active()).isPresent().get().isNotEqualTo(active);
        assertThat(users.values()).as("new connections").allMatch(user -> user.downloads(MB));
        assertThat(download.running()).as("still running").isTrue();
        cluster.release();
        assertThat(download.ends()).as("complete").isTrue();
    }

    /** While every core lives, nothing may be missing and nothing may be counted twice. */
    @Test
    @Order(6)
    void allTrafficIsCountedOnce() {
        compare(0);
    }

    @Test
    @Order(7)
    void aWorkerRebootsAndServesWithoutMasters() {
        cluster.killAllMasters();
        assertThat(users.values()).as("without masters").allMatch(user -> user.downloads(MB));
        VpnSubscriber.Slow cut = first().begin(DOWNLOAD);
        VpnSubscriber.Slow other = other().begin(DOWNLOAD);
        until("downloads run", () -> Math.min(cut.soFar(), other.soFar()) > 10 * MB);
        long begun = System.nanoTime();
        cluster.worker(first().worker()).reboot();
        cut.giveUp();
        until("the rebooted worker serves", () -> first().downloads(MB));
        System.out.printf("power cut -> traffic through the worker again, without masters: %.1f s%n", seconds(begun));
        assertThat(other.ends()).as("the other worker's download").isTrue();
    }

    @Test
    @Order(8)
    void theCountersArriveWhenTheMastersComeBack() {
        cluster.startMasters();
        compare(INTERVAL);
    }

    @Test
    @Order(9)
    void aSecondAddressOfAUserIsDisconnected() {
        sharedAccount().aSecondAddressIsCut(first(), cluster.worker(other().worker()), app);
    }

    @Test
    @Order(10)
    void aStandbyLimitsDevices() {
        sharedAccount().aStandbyRecordsADevice();
    }

    @Test
    @Order(11)
    void aSubscriptionUrlOutlivesTwoMasterSwaps() {
        new ImportedUrlChapter(cluster, app).run();
    }

    @Test
    @Order(12)
    void aWorkerLimitsDevices() {
        sharedAccount()
                .aWorkerRecordsADevice(
                        cluster.workers().getLast(), cluster.workers().getFirst());
    }

    @Test
    @Order(13)
    void theTrafficHistoryIsRestored() {
        sharedAccount().theHistoryIsRestored(cluster.workers().getLast());
    }

    private static SharedAccountChapter sharedAccount() {
        if (sharedAccount == null) {
            sharedAccount = new SharedAccountChapter(CLUSTER.get());
        }
        return sharedAccount;
    }

    private static double seconds(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }

    private VpnSubscriber subscribe(String user, LabHost host) {
        VpnSubscriber subscriber = new VpnSubscriber(host, cluster.value("user link " + user));
        users.put(user, subscriber);
        return subscriber;
    }

    private VpnSubscriber first() {
        return users.values().iterator().next();
    }

    private VpnSubscriber other() {
        return users.values().stream().skip(1).findFirst().orElseThrow();
    }

    /** When the first write ended that began after a moment. */
    private static OptionalLong firstWrite(RunningProcess writer, long after) {
        return writer.output()
                .lines()
                .map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3 && words[2].startsWith("200"))
                .filter(words -> Long.parseLong(words[0]) > after)
                .mapToLong(words -> Long.parseLong(words[1]))
                .min();
    }

    /**
     * Waits for the counters and compares them with what the web server says.
     *
     * @param lost how much may be missing of the first user's traffic, bytes
     */
    private void compare(long lost) {
        Map<String, Long> sent = cluster.exchanged();
        Map<String, Long> least = new LinkedHashMap<>();
        users.forEach((name, user) -> least.put(name, of(sent, user.worker())));
        least.computeIfPresent("first", (_, bytes) -> bytes - lost);
        AtomicReference<Map<String, Long>> counted = new AtomicReference<>(Map.of());
        // Sums are written every ten seconds: so long nothing more may come.
        Awaitility.await("the counters arrive and stay")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(11))
                .ignoreExceptions()
                .until(() -> {
                    Map<String, Long> now = cluster.counted();
                    return now.equals(counted.getAndSet(now))
                            && users.keySet().stream().allMatch(u -> of(now, u) >= of(least, u));
                });
        users.forEach((name, user) -> {
            long bytes = of(sent, user.worker());
            long found = of(counted.get(), name);
            System.out.printf(
                    "%s: the web server exchanged %,d bytes, counted are %,d (%+,d)%n",
                    name, bytes, found, found - bytes);
            assertThat(found).as(name).isBetween(of(least, name), bytes + FRAMING);
        });
        assertThat(sent).as("who reached the web server").hasSize(users.size());
    }

    private static long of(Map<String, Long> bytes, String key) {
        return bytes.getOrDefault(key, 0L);
    }
}
