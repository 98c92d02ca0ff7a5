package dev.covey.dist.node;

import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.directory.NodeFile;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** A node that runs in this process. */
public interface RunningNode extends AutoCloseable {

    /** Starts the parts that the node's roles ask for. */
    static RunningNode start(DataDirectory directory, NodeFile node, Path home) {
        return new NodeProcess(directory, node, home);
    }

    /**
     * Returns when the latch is open; refuses when the node cannot go on. That nobody is there to
     * work with is no reason: what it served last it serves.
     *
     * @param whenReady is called once, when the node can do all its work
     */
    void serve(Runnable whenReady, CountDownLatch end);

    /**
     * Makes {@link #close} stop the VPN core after a last reading, instead of leaving it running.
     */
    void stopCoreOnClose();

    @Override
    void close();
}
