package dev.covey.node.witness;

import dev.covey.model.ProblemException;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.process.NodeRetirement;
import dev.covey.node.process.RunningNode;
import dev.covey.runtime.task.TaskRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a witness for each additional cluster that this machine votes in, including those it joins later. One witness
 * failing does not affect the others.
 */
public final class OtherClusters implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OtherClusters.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final DataDirectory first;
    private final Path home;
    private final TaskRunner tasks = new TaskRunner("witness");
    private final Set<Path> seen = ConcurrentHashMap.newKeySet();
    private final CountDownLatch end = new CountDownLatch(1);
    private final Phaser running = new Phaser(1);

    private OtherClusters(DataDirectory first, Path home) {
        this.first = first;
        this.home = home;
    }

    /** Starts the witnesses stored beside the primary node's data directory. */
    public static OtherClusters start(DataDirectory first, Path home) {
        OtherClusters others = new OtherClusters(first, home);
        var _ = others.tasks.every(POLL_INTERVAL, others::startNewWitnesses);
        return others;
    }

    private void startNewWitnesses() {
        List<DataDirectory> there = first.others();
        seen.retainAll(there.stream().map(DataDirectory::root).toList());
        for (DataDirectory each : there) {
            // A join locks the directory until it is complete. Skip the check for running
            // witnesses: closing the file would release this process's own lock (POSIX fcntl).
            if (!seen.contains(each.root()) && each.holder().isEmpty()) {
                seen.add(each.root());
                running.register();
                tasks.executeHeavy(() -> vote(each));
            }
        }
    }

    private void vote(DataDirectory directory) {
        try {
            boolean over = false;
            while (!over) {
                over = isOver(directory) || end.await(AGAIN.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.arriveAndDeregister();
        }
    }

    /** Runs the witness until it stops; returns false if it should be retried. */
    private boolean isOver(DataDirectory directory) {
        NodeFile file = directory.node().orElseThrow();
        try (DirectoryLock _ = directory.lock()) {
            if (directory.retirementReason().isEmpty()) {
                try (RunningNode node = RunningNode.start(directory, file, home)) {
                    node.serve(() -> LOG.info("votes in cluster '{}', too", file.clusterName()), end);
                }
            }
            NodeRetirement.finishIfDue(directory);
            return true;
        } catch (ProblemException e) {
            LOG.error(
                    "does not vote in cluster '{}' (--data-dir {}): {}",
                    file.clusterName(),
                    directory.root(),
                    e.problem().message());
            return NodeRetirement.isDismissal(e.problem());
        }
    }

    @Override
    public void close() {
        end.countDown();
        running.arriveAndAwaitAdvance();
        tasks.close();
    }
}
