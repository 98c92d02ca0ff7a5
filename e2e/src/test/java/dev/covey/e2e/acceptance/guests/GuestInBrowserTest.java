package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.e2e.lab.TestImages;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The consoles of a real virtual machine, in Chromium and on the command line. */
@Tag("acceptance")
final class GuestInBrowserTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String CONSOLE = "instance console demo";

    @Test
    void aGuestIsUsedThroughItsConsoles() {
        String image = TestImages.path("tiny.qcow2");
        String _ = TestMachines.program("qemu-system-x86_64", "COVEY_QEMU");
        BrowserStory story = new BrowserStory("guest.spec.ts");
        TestMachines.play(machines -> {
            LabHost one = machines.host("one", 1);
            RunningProcess up = machines.start(one, "up", "up");
            VpnTestCluster.until("the cluster is up", () -> up.output().contains("Ports to open"));
            machines.covey(one, "image import tiny " + image);
            String password = one.run("cat /var/lib/covey/admin-password").strip();
            var variables = Map.of("COVEY_URL", "https://" + one.address() + ":8443", "COVEY_PASSWORD", password);
            assertThat(story.run(machines, variables))
                    .as("exit code of Playwright")
                    .isZero();
            useCommandLine(machines, one);
        });
    }

    private static void useCommandLine(TestMachines machines, LabHost host) {
        assertThat(host.run(BOUND, "echo 'echo pipe-$((6*7))' | " + machines.command(CONSOLE)))
                .contains("pipe-42");

        // script provides a terminal, and the open FIFO keeps its input from ending.
        host.run("mkfifo /root/keys");
        RunningProcess terminal = host.start(
                "terminal", "script -qefc \"%s\" /dev/null <>/root/keys".formatted(machines.command(CONSOLE)));
        VpnTestCluster.until("it is connected", () -> terminal.output().contains("Ctrl-]"));
        host.run("echo 'echo terminal-$((6*7))' >/root/keys");
        VpnTestCluster.until("the guest answers", () -> terminal.output().contains("terminal-42"));
        host.run("printf '\\035' >/root/keys");
        assertThat(terminal.await(BOUND)).as(terminal::output).isZero();

        assertThat(TestMachines.asked(host, "events").toString())
                .contains("opens the serial console of instance 'demo'", "opens the graphical console");
    }
}
