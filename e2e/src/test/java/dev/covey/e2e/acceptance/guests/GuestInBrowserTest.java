package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.e2e.lab.TestImages;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The consoles of a real virtual machine, in Chromium and on the command line. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestInBrowserTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String CONSOLE = "instance console demo";

    record Hosts(TestMachines machines, LabHost one) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(GuestInBrowserTest::start).skipAfterFailure();

    /** Comes first, so that no cluster starts without a browser. */
    private final BrowserStory story = new BrowserStory("guest.spec.ts");

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost one = CLUSTER.get().one();

    private static Hosts start(TestMachines machines) {
        String image = TestImages.path("tiny.qcow2");
        String _ = TestMachines.program("qemu-system-x86_64", "COVEY_QEMU");
        LabHost one = machines.host("one", 1);
        RunningProcess up = machines.start(one, "up", "up");
        VpnTestCluster.until("the cluster is up", () -> up.output().contains("Ports to open"));
        machines.covey(one, "image import tiny " + image);
        return new Hosts(machines, one);
    }

    @Test
    @Order(1)
    void aGuestIsUsedThroughItsConsolesInABrowser() throws IOException {
        String password = one.run("cat /var/lib/covey/admin-password").strip();
        var variables = Map.of("COVEY_URL", "https://" + one.address() + ":8443", "COVEY_PASSWORD", password);
        assertThat(story.run(machines, variables)).as("exit code of Playwright").isZero();
    }

    @Test
    @Order(2)
    void theSerialConsoleReadsFromAPipe() {
        assertThat(one.run(BOUND, "echo 'echo pipe-$((6*7))' | " + machines.command(CONSOLE)))
                .contains("pipe-42");
    }

    @Test
    @Order(3)
    void theSerialConsoleWorksInATerminal() {
        // script provides a terminal, and the open FIFO keeps its input from ending.
        one.run("mkfifo /root/keys");
        RunningProcess terminal = one.start(
                "terminal", "script -qefc \"%s\" /dev/null <>/root/keys".formatted(machines.command(CONSOLE)));
        VpnTestCluster.until("it is connected", () -> terminal.output().contains("Ctrl-]"));
        one.run("echo 'echo terminal-$((6*7))' >/root/keys");
        VpnTestCluster.until("the guest answers", () -> terminal.output().contains("terminal-42"));
        one.run("printf '\\035' >/root/keys");
        assertThat(terminal.await(BOUND)).as(terminal::output).isZero();
    }

    @Test
    @Order(4)
    void openingAConsoleIsAnEvent() {
        assertThat(TestMachines.asked(one, "events").toString())
                .contains("opens the serial console of instance 'demo'", "opens the graphical console");
    }
}
