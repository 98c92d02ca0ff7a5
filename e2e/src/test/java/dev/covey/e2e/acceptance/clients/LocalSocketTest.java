package dev.covey.e2e.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The command line reaches the master on its own machine through a Unix socket. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LocalSocketTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String CURL =
            "curl -s -w '%{http_code}' --unix-socket /var/lib/covey/run/api.sock" + " http://localhost/v1/clusters";

    record Master(TestMachines machines, LabHost host, RunningProcess node) {}

    @RegisterExtension
    static final ClassCluster<Master> CLUSTER = new ClassCluster<Master>(LocalSocketTest::start).skipAfterFailure();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost host = CLUSTER.get().host();

    private static Master start(TestMachines machines) {
        LabHost host = machines.host("one", 1);
        RunningProcess node = machines.start(host, "first", "create lab --no-worker");
        TestMachines.ready(host, node);
        return new Master(machines, host, node);
    }

    @Test
    @Order(1)
    void theSocketNeedsATokenAndIsClosedToOtherUsers() {
        assertThat(host.run(CURL)).endsWith("401");
        assertThat(host.exitOf(BOUND, "setpriv --reuid 65534 --clear-groups " + CURL))
                .as("another user cannot connect")
                .isEqualTo(7);
    }

    /** Guards the start-up time without measuring it. */
    @Test
    @Order(2)
    void statusInitializesNothingHeavy() {
        String status = "%s COVEY_JAVA_OPTS=-Xlog:class+init:file=/root/init %s/bin/covey status"
                .formatted(BuiltProgram.environment(), BuiltProgram.home());
        assertThat(host.run(BOUND, status)).contains("Quorum");
        assertThat(host.run("grep Initializing /root/init").lines())
                .anyMatch(line -> line.contains("UnixSocket"))
                .filteredOn(line -> line.matches(".*(SSLContext|ObjectMapper|LoggerFinder)'.*"))
                .isEmpty();
    }

    @Test
    @Order(3)
    void aCommandFailsAfterTheMasterIsKilled() {
        RunningProcess node = CLUSTER.get().node();
        node.signal("KILL");
        node.await(BOUND);
        assertThat(machines.exit(host, "route create lost")).isEqualTo(6);
    }

    @Test
    @Order(4)
    void aPathTooLongForASocketFallsBackToTls() {
        String directory = "/srv/" + "d".repeat(120);
        host.run("mv /var/lib/covey " + directory);
        RunningProcess node = machines.start(host, "again", "server --data-dir " + directory);
        VpnTestCluster.until("it is ready", () -> node.output().contains("ready"));

        assertThat(node.output()).contains("Local commands use HTTPS");
        assertThat(machines.covey(host, "status --data-dir " + directory)).contains("Quorum");
    }
}
