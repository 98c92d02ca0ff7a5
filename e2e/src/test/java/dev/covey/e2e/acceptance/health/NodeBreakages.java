package dev.covey.e2e.acceptance.health;

import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The ways to break nodes, in rounds in which each node has one fault. It needs the inbound "masked". */
record NodeBreakages(HealthLab lab) {
    private static final String DROP_PEERS =
            "nft 'table inet t { chain in { type filter hook input priority 0; iif != lo tcp dport 8445 drop; iif != lo tcp sport 8445 drop; }; }'";

    List<List<ClusterBreakage>> create() {
        BooleanSupplier guest = new ApplicationBreakages(lab, 8200).instance("guest", lab.four, "", "health");
        var _ = new ApplicationBreakages(lab, 8300).instance("other", lab.three, "", "health");
        LabHost four = lab.four;
        return List.of(
                List.of(
                        new ClusterBreakage(
                                "A worker loses power",
                                "four",
                                "is lost",
                                four::powerOff,
                                () -> lab.powerOn(four),
                                guest),
                        stopped(
                                "A container engine hangs",
                                "three",
                                "container engine",
                                "-f '[p]odman.* system service'",
                                () -> lab.machines.exit(lab.one, "instance exec other -- true") == 0),
                        new ClusterBreakage(
                                "A master cannot reach its peers",
                                "two",
                                "vote",
                                () -> lab.two.run(DROP_PEERS),
                                () -> lab.two.run("nft delete table inet t"),
                                () -> listens(lab.two, 8445))),
                List.of(
                        new ClusterBreakage(
                                "A worker's cable is pulled", "four", "is lost", four::unplug, four::plug, guest),
                        stopped(
                                "The VPN core hangs",
                                "masked",
                                "core",
                                "xray",
                                () -> NetworkBreakages.shakesHands(lab, lab.three, 7002)),
                        new ClusterBreakage(
                                "A master's process is killed",
                                "two",
                                "is lost",
                                () -> lab.two.run("kill -9 $(cat /var/lib/covey/run/ready)"),
                                () -> lab.startCovey(lab.two),
                                () -> listens(lab.two, 8443))),
                List.of(
                        new ClusterBreakage(
                                "A worker's disk is full",
                                "four",
                                "disk is full",
                                () -> four.run(
                                        "fallocate -l 8G /filler; head -c 64M /dev/zero >/filler.rest; sync -f /; :"),
                                () -> four.run("rm /filler /filler.rest"),
                                () -> four.exitOf(
                                                Duration.ofSeconds(20),
                                                "head -c 9M /dev/zero >/probe && sync /probe; ok=$?; rm -f /probe; exit $ok")
                                        == 0),
                        new ClusterBreakage(
                                "A master loses power",
                                "two",
                                "is lost",
                                lab.two::powerOff,
                                () -> lab.powerOn(lab.two),
                                () -> listens(lab.two, 8443)),
                        unreadableRow()));
    }

    private boolean listens(LabHost host, int port) {
        return lab.succeeds("timeout 3 bash -c ': </dev/tcp/%s/%d'".formatted(host.address(), port));
    }

    private ClusterBreakage stopped(
            String title, String subject, String cause, String processes, BooleanSupplier works) {
        return new ClusterBreakage(
                title,
                subject,
                cause,
                () -> lab.three.run("pkill -STOP " + processes),
                () -> lab.three.run("pkill -CONT " + processes + " || :"),
                works);
    }

    private ClusterBreakage unreadableRow() {
        lab.covey("user create anna");
        String row = "r/user/" + lab.api("users/anna").path("id").asString();
        return new ClusterBreakage(
                "A stored row is damaged",
                "anna",
                "unreadable",
                () -> {
                    DamagedRows.write(lab.one, row);
                    var _ = lab.machines.exit(lab.one, "user show anna");
                },
                () -> lab.covey("repair delete %s --yes".formatted(row)),
                () -> !lab.machines.tried(lab.one, "user show anna").contains("unreadable"));
    }
}
