package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.files.ConfigPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Appends a line for each number to a file in the masters' mounts, and reads the file on every node. */
final class MountWorkload extends WriterWorkload {
    private static final String FILE = ConfigPaths.MOUNT_POINT + "/numbers";

    private final Map<LabHost, List<Long>> lastRead = new ConcurrentHashMap<>();
    private volatile double readUpTo;

    MountWorkload(ChaosCluster cluster) {
        super(cluster, "mount");
    }

    @Override
    public void start() {
        cluster.await(
                "the file exists",
                () -> cluster.master().run("mountpoint %s && touch %s".formatted(ConfigPaths.MOUNT_POINT, FILE)));
        cluster.await(
                "every node has the file",
                () -> assertThat(cluster.nodes).allMatch(node -> Files.exists(node.path(FILE))));
    }

    @Override
    void write(LabHost master, long value) {
        try {
            Files.writeString(master.path(FILE), value + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            boolean refused = e instanceof NoSuchFileException || e.toString().contains("Read-only file system");
            throw new CliException(refused ? ExitCode.UNAVAILABLE : ExitCode.UNKNOWN, e.toString());
        }
    }

    /** A node may lag, so each must first show a recent write. It then has all earlier ones too. */
    @Override
    public void assertHealthy(double since) {
        WriteHistory.Write recent = history.acknowledgedSince(since);
        for (LabHost node : cluster.nodes) {
            List<Long> values =
                    node.run("cat " + FILE).lines().map(Long::parseLong).toList();
            assertThat(values.contains(recent.value()))
                    .as("%s has a recent line", node.name())
                    .isTrue();
            lastRead.put(node, values);
        }
        readUpTo = recent.end();
    }

    @Override
    public void afterRecovery(ChaosTimeline timeline) {
        lastRead.forEach((node, values) -> history.verify(node.name(), readUpTo, values, timeline));
    }
}
