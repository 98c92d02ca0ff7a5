package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.TestImages;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A virtual machine that appends and syncs a line for each request to its published port. */
final class VirtualMachineWorkload implements ChaosWorkload {
    static final String INSTANCE = "vm";

    private static final String SCRIPT = "grep -q /data /proc/mounts && echo >>/data/lines && sync"
            + " && echo $(cat /proc/sys/kernel/random/boot_id) $(wc -l </data/lines)";
    private static final Pattern ANSWER = Pattern.compile("([0-9a-f-]{36}) ([0-9]+)\n");

    private final ChaosCluster cluster;
    private final List<GuestRun> runs = new CopyOnWriteArrayList<>();
    private LabHost worker;
    private String bootId = "";

    VirtualMachineWorkload(ChaosCluster cluster) {
        this.cluster = cluster;
        worker = cluster.workers.getFirst();
    }

    @Override
    public void start() {
        importImage(cluster);
        cluster.await(
                "the workers offer virtual machines",
                () -> assertThat(cluster.workers)
                        .allMatch(each -> cluster.api("nodes/" + each.name())
                                .path("machines")
                                .isObject()));
        cluster.covey("instance create %s %s --port 8080:80".formatted(INSTANCE, GuestLab.TINY));
    }

    static void importImage(ChaosCluster cluster) {
        cluster.covey("image import tiny " + TestImages.path("tiny.qcow2"));
    }

    @Override
    public void tick() {
        double sent = cluster.clock.now();
        String curl = "curl -fs --connect-timeout 1 -m 10 http://%s:8080/cgi-bin/run --data-binary '%s'"
                .formatted(worker.address(), SCRIPT);
        Matcher answer = ANSWER.matcher(cluster.traffic.client.tried(ChaosCluster.SHORT, curl));
        if (!answer.matches()) {
            worker = ChaosCluster.other(cluster.workers, worker);
            return;
        }
        long lines = Long.parseLong(answer.group(2));
        if (answer.group(1).equals(bootId) && lines > runs.getLast().syncedLines()) {
            GuestRun run = runs.getLast();
            runs.set(
                    runs.size() - 1,
                    new GuestRun(worker.name(), run.started(), run.foundLines(), run.foundUpTo(), lines, sent));
        } else {
            runs.add(new GuestRun(worker.name(), cluster.clock.now(), lines - 1, sent, lines, sent));
        }
        bootId = answer.group(1);
    }

    @Override
    public void assertHealthy(double since) {
        JsonNode status = cluster.api("instances/" + INSTANCE).path("status");
        assertThat(status.path("state").asString()).as("%s", status).isEqualTo("Running");
        assertThat(runs).as("it answers where the status says").anySatisfy(run -> {
            assertThat(run.syncedUpTo()).isGreaterThan(since);
            assertThat(run.node()).isEqualTo(status.path("nodeName").asString());
        });
    }

    @Override
    public void finish(ChaosTimeline timeline) {
        cluster.covey("instance delete %s --yes".formatted(INSTANCE));
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return GuestChecker.virtualMachine(List.copyOf(runs), timeline);
    }
}
