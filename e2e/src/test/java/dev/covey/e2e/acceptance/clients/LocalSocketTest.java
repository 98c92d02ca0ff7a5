package dev.covey.e2e.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command line reaches the master on its own machine through a Unix socket. */
@Tag("acceptance")
final class LocalSocketTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String CURL =
            "curl -s -w '%{http_code}' --unix-socket /var/lib/covey/run/api.sock" + " http://localhost/v1/clusters";

    @Test
    void theSocketNeedsNoTlsButATokenAndIsOptional() {
        TestMachines.play(machines -> {
            LabHost host = machines.host("one", 1);
            RunningProcess node = machines.start(host, "first", "create lab --no-worker");
            TestMachines.ready(host, node);

            assertThat(host.run(CURL)).endsWith("401");
            assertThat(host.exitOf(BOUND, "setpriv --reuid 65534 --clear-groups " + CURL))
                    .as("another user cannot connect")
                    .isEqualTo(7);
            statusInitializesNothingHeavy(host);

            node.signal("KILL");
            node.await(BOUND);
            assertThat(machines.exit(host, "route create lost")).isEqualTo(6);
            aPathTooLongForASocketFallsBackToTls(machines, host);
        });
    }

    /** Guards the start-up time without measuring it. */
    private static void statusInitializesNothingHeavy(LabHost host) {
        String status = "%s COVEY_JAVA_OPTS=-Xlog:class+init:file=/root/init %s/bin/covey status"
                .formatted(BuiltProgram.environment(), BuiltProgram.home());
        assertThat(host.run(BOUND, status)).contains("Quorum");
        assertThat(host.run("grep Initializing /root/init").lines())
                .anyMatch(line -> line.contains("UnixSocket"))
                .filteredOn(line -> line.matches(".*(SSLContext|ObjectMapper|LoggerFinder)'.*"))
                .isEmpty();
    }

    private static void aPathTooLongForASocketFallsBackToTls(TestMachines machines, LabHost host) {
        String directory = "/srv/" + "d".repeat(120);
        host.run("mv /var/lib/covey " + directory);
        RunningProcess node = machines.start(host, "again", "server --data-dir " + directory);
        VpnTestCluster.until("it is ready", () -> node.output().contains("ready"));

        assertThat(node.output()).contains("Local commands use HTTPS");
        assertThat(machines.covey(host, "status --data-dir " + directory)).contains("Quorum");
    }
}
