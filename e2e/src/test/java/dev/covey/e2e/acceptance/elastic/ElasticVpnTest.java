package dev.covey.e2e.acceptance.elastic;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.lab.LabHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A VPN whose workers are instances: they join by themselves, serve users, and leave. */
@Tag("acceptance")
@Tag("long")
final class ElasticVpnTest {

    private static final String SITE = "10.77.0.20:443";

    @Test
    void workersAreAddedAndRemovedWhileUsersAreServed() {
        TestMachines.needPodman();
        String app = TestMachines.program("sing-box", "COVEY_SING_BOX");
        TestMachines.play(machines -> new Scenario(machines).run(app));
    }

    private static final class Scenario {

        private final TestMachines machines;
        private final LabHost master;
        private final LabHost worker;
        private final LabHost user;
        private final LabHost later;

        Scenario(TestMachines machines) {
            this.machines = machines;
            master = machines.host("master", 1);
            worker = machines.host("worker", 2);
            user = machines.host("user", 30);
            later = machines.host("later", 31);
            PodmanSetup.prepare(worker);
            machines.startSite(machines.host("site", 20), 443);
            LabHost web = machines.host("web", 21);
            web.address("11.77.0.21/24");
            worker.route("11.77.0.0/24 dev eth0");
            machines.startWeb(web);
        }

        void run(String app) {
            TestMachines.ready(master, machines.start(master, "first", "create lab --no-worker"));
            String string = machines.value(master, "join-info --role worker");
            TestMachines.ready(worker, machines.start(worker, "join", "join --node-name worker " + string));
            String xray = TestMachines.program("xray", "COVEY_XRAY");
            PodmanSetup.serverImage(master, "/root/server.tar", xray);
            machines.covey(master, "image import server /root/server.tar");
            machines.covey(master, "flavor create node --cpu 1 --memory 700MiB");
            machines.covey(master, "route create pool");
            machines.covey(master, "user create anna");
            machines.covey(
                    master,
                    "cluster create crowd --image server --flavor node --min 1 --max 3 --drain 5"
                            + " --vpn-route pool --no-wait --masquerade "
                            + SITE);
            until("the first serves", () -> live() == 1);
            VpnSubscriber anna = new VpnSubscriber(user, machines.value(master, "user link anna"));
            assertThat(anna.worker()).as("where the instance is reached").isEqualTo("10.77.0.2");
            anna.start(app);
            until("a user is served", () -> anna.downloads(1_000_000));
            machines.covey(master, "cluster scale crowd 2");
            until("another has joined", () -> live() == 2);
            machines.covey(master, "cluster scale crowd 1");
            until("one has left", () -> nodes() == 3 && live() == 1);
            VpnSubscriber late = new VpnSubscriber(later, machines.value(master, "user link anna"));
            late.start(app);
            until("who stays serves", () -> late.downloads(1_000_000));
            machines.covey(master, "cluster delete crowd --yes");
            until("nothing is left", () -> nodes() == 2 && live() == 0);
        }

        private int live() {
            return TestMachines.asked(master, "routes")
                    .at("/items/0/status/live")
                    .asInt(-1);
        }

        private int nodes() {
            return TestMachines.asked(master, "nodes").path("items").size();
        }
    }
}
