package dev.covey.e2e.acceptance.guests;

import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Empties, truncates and deletes every file in the data directory of a worker and of the only master. The node repairs
 * it, or stops with its name and a remedy.
 */
@Tag("acceptance")
@Tag("long")
final class DamagedGuestHostTest {

    private static final String DATA = "/var/lib/covey";
    private static final Duration BOUND = Duration.ofSeconds(90);
    private static final Map<String, String> DAMAGES = new TreeMap<>(
            Map.of("empty", ": >$f", "truncated", "truncate -s $(($(stat -c %s $f) / 2)) $f", "missing", "rm $f"));

    private final SoftAssertions softly = new SoftAssertions();
    private int starts;

    @Test
    void aNodeRepairsEachFileOrNamesIt() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, true);
            LabHost worker = lab.workers("worker").getFirst();
            lab.covey("network create back");
            lab.covey("route create main");
            lab.covey("user create anna");
            for (LabHost node : List.of(worker, lab.master)) {
                lab.covey("volume create %1$s --size 300M --on %1$s".formatted(node.name()));
                lab.covey("instance create %1$s --image web --node %1$s --network back --volume %1$s:/data -- sleep 1d"
                        .formatted(node.name()));
                lab.covey("inbound create %1$s --node %1$s --route main --protocol shadowsocks".formatted(node.name()));
            }
            damageEach(lab, worker);
            worker.powerOff();
            damageEach(lab, lab.master);
            softly.assertAll();
        });
    }

    /** Damages all files at once, and spares each one that the node names, until it runs. That takes few starts. */
    private void damageEach(GuestLab lab, LabHost node) {
        node.powerOff();
        lab.boot(node);
        node.run("cp -a %s /root/intact".formatted(DATA));
        // What a guest has written is its own, and the database has tests of its own for damage.
        List<String> all = node.run(
                        "cd /root/intact; find * -type f | grep -vE '^(agent/ballast|log|store/etcd|guests/volumes/data)/' | sort")
                .lines()
                .toList();
        System.out.printf("%s has %d files: %s%n", node.name(), all.size(), all);
        DAMAGES.forEach((damage, script) -> {
            List<String> damaged = new ArrayList<>(all);
            for (boolean named = true; named; ) {
                node.powerOff();
                lab.boot(node);
                node.run(
                        "set -e; rm -rf %1$s; cp -a /root/intact %1$s; cd %1$s; for f in %2$s; do %3$s; done; rm -f run/ready"
                                .formatted(DATA, String.join(" ", damaged), script));
                Optional<String> message = start(lab, node);
                named = message.isPresent()
                        && damaged.removeIf(file -> message.get()
                                .matches("(?s).*" + "( |%s/)".formatted(DATA) + Pattern.quote(file) + "\\W.*"));
                String title = "%s, %s".formatted(node.name(), damage);
                System.out.printf(
                        "%s: %s%n", title, message.orElse("it repairs the other %d files".formatted(damaged.size())));
                if (message.isEmpty()) {
                    softly.assertThatCode(() -> serves(lab, node)).as(title).doesNotThrowAnyException();
                } else {
                    softly.assertThat(named)
                            .as("%s: names a file in: %s", title, message.get())
                            .isTrue();
                    softly.assertThat(message.get())
                            .as(title)
                            .containsPattern("(?i)restore|copy it")
                            .doesNotContain("Exception");
                }
            }
        });
    }

    /** Returns the node's last words, or empty once it is ready. */
    private Optional<String> start(GuestLab lab, LabHost node) {
        RunningProcess server = lab.machines.start(node, "damaged-" + ++starts, "server");
        try {
            await().atMost(BOUND)
                    .until(() -> !server.alive() || node.exitOf(BOUND, "test -s %s/run/ready".formatted(DATA)) == 0);
        } catch (ConditionTimeoutException e) {
            return Optional.of("It does not get ready. " + server.output());
        }
        return server.alive() ? Optional.empty() : Optional.of(server.output().strip());
    }

    private static void serves(GuestLab lab, LabHost node) {
        lab.awaitExec(node.name(), "test -d /data");
        VpnTestCluster.until("the inbound listens", () -> node.run("ss -ltnp").contains("xray"));
    }
}
