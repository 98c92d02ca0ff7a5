package dev.covey.e2e.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The console as a master serves it, driven in Chromium on a host of its own. What it does there is told by
 * {@code console/e2e/real}; nothing is pretended.
 */
@Tag("acceptance")
final class ConsoleInBrowserTest {

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String SITE = "10.77.0.20:443";
    // Of its own, so that neither inbound waits while the other's core speaks with its site.
    private static final String OTHER_SITE = "10.77.0.20:444";
    private static final String PASSWORD_FILE = "/var/lib/covey/admin-password";
    private static final String ROOT_PASSWORD = "of-the-second-host";

    @Test
    void theConsoleManagesAClusterInARealBrowser() {
        BrowserStory story = new BrowserStory("console.spec.ts");
        TestMachines.play(machines -> assertThat(story.run(machines, cluster(machines)))
                .as("exit code of Playwright")
                .isZero());
    }

    /** Starts a cluster on one host and a bare server on another; returns what the story needs. */
    private static Map<String, String> cluster(TestMachines machines) {
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        LabHost site = machines.host("site", 20);
        machines.startSite(site, 443);
        machines.startSite(site, 444);
        two.run("echo root:" + ROOT_PASSWORD + " | chpasswd");
        machines.startSshd(two, "");
        RunningProcess up = machines.start(one, "up", "up --masquerade " + SITE);
        Awaitility.await("the cluster is up")
                .atMost(SOON)
                .until(() -> up.output().contains("Ports to open"));
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("COVEY_URL", "https://" + one.address() + ":8443");
        variables.put("COVEY_PASSWORD", one.run("cat " + PASSWORD_FILE).strip());
        variables.put("COVEY_MASTER", one.name());
        variables.put("COVEY_SITE", OTHER_SITE);
        variables.put("COVEY_SSH_HOST", two.address());
        variables.put("COVEY_SSH_PORT", "22");
        variables.put("COVEY_SSH_USER", "root");
        variables.put("COVEY_SSH_PASSWORD", ROOT_PASSWORD);
        variables.put("COVEY_SSH_HOST_KEY", hostKey(two));
        return variables;
    }

    private static String hostKey(LabHost host) {
        return host.run("ssh-keygen -lf /etc/covey-test/host_key.pub | cut -d' ' -f2")
                .strip();
    }
}
