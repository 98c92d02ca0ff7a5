package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;

/** A cluster of four nodes that have two links each, and whose first master can lose the preferred one. */
final class TwoLinkCluster {

    /** A busy machine may elect by itself, but not each time. */
    private static final int TRIES = 5;

    private static final int OTHER_NODES = 3;

    final TestMachines machines;
    final LabHost one;

    /** Starts the first master. */
    TwoLinkCluster(TestMachines machines) {
        this.machines = machines;
        one = host("one", 1);
        RunningProcess _ = TestMachines.ready(one, machines.start(one, "first", "create lab --no-worker" + links(one)));
    }

    /** Returns a new host on both networks. */
    LabHost host(String name, int number) {
        LabHost host = machines.host(name, number);
        host.address(secondAddress(host) + "/24");
        return host;
    }

    private static String secondAddress(LabHost host) {
        return host.address().replace("10.77.", "10.78.");
    }

    private static String links(LabHost host) {
        return " --link0 %s,priority=20 --link1 %s".formatted(host.address(), secondAddress(host));
    }

    /** Joins a host under its own name and waits until it is ready. */
    RunningProcess join(LabHost host, String role) {
        String string = machines.value(one, "join-info --role " + role);
        String join = "join --node-name " + host.name() + links(host) + " " + string;
        return TestMachines.ready(host, machines.start(host, "join", join));
    }

    void awaitThreeVotes() {
        until(
                "three vote",
                () -> TestMachines.asked(one, "masters").at("/quorum/reached").asInt() == 3);
    }

    /** Waits until all nodes use the first master's preferred link and reach its other one. */
    void awaitBothLinks() {
        until("all use the best link", () -> count(0, "inUse") == OTHER_NODES);
        until("the other answers, too", () -> count(1, "reachable") == OTHER_NODES);
    }

    /** Counts the other nodes for which a link of the first master is {@code inUse}, or {@code reachable}. */
    long count(int link, String what) {
        String address = address(link);
        return TestMachines.asked(one, "metrics")
                .path("items")
                .valueStream()
                .flatMap(watching -> watching.path("links").valueStream())
                .filter(seen -> seen.path("address").asString("").equals(address))
                .filter(seen -> seen.path(what).asBoolean(false))
                .count();
    }

    private String address(int link) {
        return TestMachines.asked(one, "nodes")
                .path("items")
                .valueStream()
                .filter(node -> node.path("name").asString("").equals("one"))
                .flatMap(node -> node.path("links").valueStream())
                .filter(each -> each.path("number").asInt(0) == link)
                .map(each -> each.path("address").asString(""))
                .findFirst()
                .orElse("");
    }

    /**
     * Silences the first master's preferred link. Fails unless the other link takes over without an election and
     * without ending the worker's session.
     */
    void loseThePreferredLinkUnnoticed(RunningProcess worker) {
        for (int i = 0; i < TRIES; i++) {
            long term = term();
            long sessions = sessions(worker);
            silence();
            until("the other link carries", () -> count(1, "inUse") == OTHER_NODES);
            machines.covey(one, "route create during-" + i);
            if (term() == term && sessions(worker) == sessions) {
                return;
            }
            repairThePreferredLink();
        }
        throw new AssertionError("each time a link died a master was elected or a session ended");
    }

    /** Ends the silence and waits until all nodes use the link again. */
    void repairThePreferredLink() {
        one.run("nft delete table ip dead");
        until("the best link carries again", () -> count(0, "inUse") == OTHER_NODES);
    }

    /** All that goes to and from the first master's first address is lost, and nobody is told. */
    private void silence() {
        one.run("nft 'add table ip dead; add chain ip dead in { type filter hook input priority"
                + " 0; }; add chain ip dead out { type filter hook output priority 0; };"
                + " add rule ip dead in ip daddr 10.77.0.1 drop; add rule ip dead out ip"
                + " saddr 10.77.0.1 drop'");
    }

    private long term() {
        return TestMachines.asked(one, "masters").path("term").asLong();
    }

    private static long sessions(RunningProcess worker) {
        return worker.output()
                .lines()
                .filter(line -> line.contains("connected to master"))
                .count();
    }
}
