package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** One console over several clusters, none of which needs it. */
@Tag("acceptance")
@Tag("long")
final class FleetOnHostsTest {

    private static final Duration SOON = Duration.ofMinutes(1);

    @Test
    void aConsoleShowsALinkedAndAProvisionedClusterAndBothRunWithoutIt() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            Story story = new Story(new TestMachines(lab));
            try {
                story.run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + story.machines.outputs(), e);
            }
        }
    }

    @Test
    void aLinkFindsAMasterAndACaAddedWhileTheConsoleWasDown() {
        TestMachines.play(machines -> new Story(machines).changeMastersBehindTheConsolesBack());
    }

    private static final class Story {
        private final TestMachines machines;
        private final LabHost town;
        private final LabHost village;
        private final LabHost farm;

        Story(TestMachines machines) {
            this.machines = machines;
            town = machines.host("town", 1);
            village = machines.host("village", 2);
            farm = machines.host("farm", 3);
        }

        void run() {
            RunningProcess console = machines.start(town, "server", "create town");
            RunningProcess other = machines.start(village, "server", "create village");
            TestMachines.ready(town, console);
            TestMachines.ready(village, other);
            link();
            bear();
            assertThat(cards().path("items")
                            .valueStream()
                            .map(c -> c.path("name").asString()))
                    .containsExactly("town", "farm", "village");
            console.close();
            assertThat(machines.covey(village, "user create ben")).contains("ben");
            assertThat(farm.run(SOON, "covey user create ben 2>&1")).contains("ben");
            assertThat(farm.run(SOON, "covey status 2>&1")).contains("farm");
        }

        void changeMastersBehindTheConsolesBack() {
            RunningProcess console = machines.start(town, "server", "create town");
            RunningProcess first = machines.start(village, "server", "create village");
            TestMachines.ready(town, console);
            TestMachines.ready(village, first);
            link();
            console.close();

            String join = machines.value(village, "join-info --role worker");
            TestMachines.ready(farm, machines.start(farm, "server", "join --node-name farm " + join));
            VpnTestCluster.until(
                    "farm is ready",
                    () -> machines.covey(village, "node show farm").contains("Ready"));
            machines.swap(village, farm);
            machines.covey(farm, "cert rotate --ca");
            String digest = TestMachines.answer(farm, "/v1/clusters/self")
                    .path("caDigest")
                    .asString();

            console = TestMachines.ready(town, machines.start(town, "again", "server"));
            VpnTestCluster.until(
                    "the link has the new master and CA",
                    () -> cards().at("/items/1/caDigest").asString().equals(digest));
            assertThat(cards().at("/items/1/link/addresses").toString())
                    .contains(farm.address())
                    .doesNotContain(village.address());

            first.close();
            console.close();
            TestMachines.ready(town, machines.start(town, "third", "server"));
            assertThat(machines.covey(town, "--cluster village user show ann")).contains("ann");
        }

        private void link() {
            town.run("umask 77; echo '%s' > /root/token".formatted(token()));
            String digest = Json.readTree(Json.utf8(shown(village, "cluster show -o json")))
                    .path("caDigest")
                    .asString();
            String to = "cluster link https://%s:8443 --ca-digest ".formatted(village.address());
            assertThat(machines.tried(town, to + "ab".repeat(32) + " --token-file /root/token"))
                    .contains("nothing was sent");
            machines.covey(town, to + "sha256:" + digest + " --token-file /root/token");
            machines.covey(town, "--cluster village user create ann");
            assertThat(machines.covey(village, "user show ann")).contains("ann");
            assertThat(machines.covey(town, "nodes --cluster village")).contains("Ready");
        }

        private String token() {
            return machines.value(village, "token create town --role admin");
        }

        private void bear() {
            town.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
            machines.startSshd(farm, town.run("cat /root/key.pub").strip());
            String hostKey = farm.run("ssh-keygen -lf /etc/covey-test/host_key.pub | cut -d' ' -f2")
                    .strip();
            String connect = "cluster connect %s --name farm --key /root/key".formatted(farm.address());
            assertThat(machines.tried(town, connect)).contains(hostKey);
            String output = machines.covey(town, connect + " --host-key " + hostKey);
            String password = farm.run("cat /var/lib/covey/admin-password").strip();
            assertThat(output)
                    .contains("Connect", "Check", "Upload", "Install", "Create", "Link")
                    .containsOnlyOnce(password);
            assertThat(machines.covey(town, "nodes --cluster farm")).contains("Ready");
        }

        private JsonNode cards() {
            return Json.readTree(Json.utf8(shown(town, "cluster list -o json")));
        }

        /** What a command prints besides what it tells a person. */
        private String shown(LabHost host, String arguments) {
            return host.run(SOON, machines.command(arguments) + " 2>/dev/null");
        }
    }
}
