package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * A singleton container that syncs one line a second to a replicated volume. The test reads its progress through
 * {@code /proc}, so it also sees a copy that Covey does not know, or that is cut off.
 */
final class SingletonWorkload implements ChaosWorkload {
    static final String INSTANCE = "db";
    static final String VOLUME = "ledger";

    /** Twice the replication interval, which is the default limit. */
    private static final double LOSS_LIMIT_SECONDS = 120;

    private static final String IMAGE = """
            mkdir -p /root/ledger/bin && cd /root/ledger && cp "$(command -v busybox)" bin/busybox
            for each in sh sleep grep tail sync; do ln -sf busybox bin/$each; done
            cat >bin/ledger <<'END'
            #!/bin/sh
            trap 'exit 0' TERM
            read started _ </proc/uptime
            : >>/data/lines
            line='^[0-9]*[.][0-9][0-9]$'
            found=$(grep -c "$line" /data/lines) newest=$(grep "$line" /data/lines | tail -n 1)
            count=$found
            while read now _ </proc/uptime && echo $now >>/data/lines && sync /data/lines /data; do
                count=$((count + 1))
                echo $started $found ${newest:-0} $count $now end >/dev/synced
                sleep 1
            done
            exit 1
            END
            chmod +x bin/ledger && tar --sort=name --mtime=@0 -cf /root/ledger.tar .
            """;

    private final ChaosCluster cluster;
    private final Map<String, GuestRun> runs = new ConcurrentHashMap<>();

    SingletonWorkload(ChaosCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void start() {
        importImage(cluster);
        cluster.master()
                .run("echo %s | %s"
                        .formatted(
                                LeftoverCheck.SECRET, cluster.machines.command("secret create token --from-file -")));
        cluster.await(
                "the volume exists", () -> cluster.covey("volume create %s --size 300M --on w1".formatted(VOLUME)));
        cluster.covey("instance create %s --class singleton --image ledger --memory 64M --volume %s:/data"
                        .formatted(INSTANCE, VOLUME)
                + " --secret /run/secrets/token=token -- /bin/ledger");
        cluster.await("the singleton writes", () -> {
            tick();
            assertThat(runs()).isNotEmpty();
        });
        replicateTo(cluster, cluster.resolve("replica"));
    }

    static void importImage(ChaosCluster cluster) {
        LabHost master = cluster.master();
        master.run(IMAGE);
        cluster.machines.covey(master, "image import ledger /root/ledger.tar");
    }

    static void replicateTo(ChaosCluster cluster, LabHost worker) {
        cluster.covey("volume update %s --replicate-to %s --every 1m".formatted(VOLUME, worker.name()));
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(250);
    }

    @Override
    public void tick() {
        ProcessHandle.allProcesses().forEach(process -> observe(Path.of("/proc/" + process.pid())));
    }

    private void observe(Path process) {
        try {
            if (!Files.readString(process.resolve("comm")).equals("ledger\n")) {
                return;
            }
            String groups = Files.readString(process.resolve("cgroup"));
            String[] fields =
                    Files.readString(process.resolve("root/dev/synced")).split(" ", -1);
            cluster.nodes.stream()
                    .filter(node -> fields.length == 6 && node.ownsControlGroup(groups))
                    .forEach(node -> runs.put(node.name() + fields[0], parse(node, fields)));
        } catch (IOException e) {
            // The process has ended, or has not synced a line yet.
        }
    }

    private GuestRun parse(LabHost node, String[] fields) {
        return new GuestRun(
                node.name(),
                cluster.clock.ofUptime(Double.parseDouble(fields[0])),
                Long.parseLong(fields[1]),
                cluster.clock.ofUptime(Double.parseDouble(fields[2])),
                Long.parseLong(fields[3]),
                cluster.clock.ofUptime(Double.parseDouble(fields[4])));
    }

    private List<GuestRun> runs() {
        return runs.values().stream()
                .sorted(Comparator.comparingDouble(GuestRun::started))
                .toList();
    }

    @Override
    public void assertHealthy(double since) {
        JsonNode status = cluster.api("instances/" + INSTANCE).path("status");
        assertThat(status.path("state").asString()).as("%s", status).isEqualTo("Running");
        assertThat(runs()).as("it writes where the status says").anySatisfy(run -> {
            assertThat(run.syncedUpTo()).isGreaterThan(since);
            assertThat(run.node()).isEqualTo(status.path("nodeName").asString());
        });
        JsonNode volume = cluster.api("volumes/" + VOLUME);
        assertThat(volume.at("/status/state").asString()).as("%s", volume).isEqualTo("Ready");
        assertThat(volume.at("/replication/dataFrom").isString())
                .as("a replica in %s", volume)
                .isTrue();
    }

    /** Deletes the disks that failovers have set aside, as an administrator would. */
    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        cluster.list("volumes").stream()
                .map(volume -> volume.path("name").asString())
                .filter(name -> name.startsWith(VOLUME + "-"))
                .forEach(name -> cluster.covey("volume delete %s --yes".formatted(name)));
    }

    @Override
    public void finish(ChaosTimeline timeline) {
        runs().forEach(run -> cluster.log("the singleton ran on %s from %.1f to %.1f, from line %d to line %d"
                .formatted(run.node(), run.started(), run.syncedUpTo(), run.foundLines(), run.syncedLines())));
        afterRecovery(timeline);
        cluster.covey("instance delete %s --yes".formatted(INSTANCE));
        cluster.await("the volume is deleted", () -> cluster.covey("volume delete %s --yes".formatted(VOLUME)));
        cluster.covey("secret delete token --yes");
    }

    @Override
    public List<ChaosFinding> findings(ChaosTimeline timeline) {
        return GuestChecker.singleton(runs(), LOSS_LIMIT_SECONDS, timeline);
    }
}
