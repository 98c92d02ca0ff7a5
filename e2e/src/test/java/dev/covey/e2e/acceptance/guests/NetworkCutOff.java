package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;

/** A worker is renumbered into the range of one of its private networks, so that the network cuts it off. */
record NetworkCutOff(TestMachines machines, LabHost master, LabHost worker) {

    /** Expects the running instance to be the only one of its worker in the network 10.201.0.0/24. */
    void assertTheWorkerUndoesIt(String instance) {
        // The kernel looks for the gateway behind the network's bridge, because that route is the older one.
        worker.run("ip address add 10.201.0.200/24 dev eth0 && ip route add %s via 10.201.0.250"
                .formatted(master.address()));
        assertThat(worker.run("ip route get " + master.address())).contains("dev cvy-");

        until(
                "the worker is back and says why the instance has stopped",
                () -> shown(instance).contains("overlaps this worker's own subnet"));
        assertThat(worker.run("ip route")).doesNotContainPattern("10\\.201\\..* dev cvy-");

        worker.run("ip address del 10.201.0.200/24 dev eth0");
        until("it runs again", () -> machines.exit(master, "instance exec " + instance + " -- busybox true") == 0);
    }

    private String shown(String instance) {
        return TestMachines.asked(master, "instances/" + instance).toString();
    }
}
