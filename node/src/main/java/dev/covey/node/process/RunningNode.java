package dev.covey.node.process;

import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** A node that runs in this process. */
public interface RunningNode extends AutoCloseable {

    /** Starts the components that the node's roles require. */
    static RunningNode start(DataDirectory directory, NodeFile node, Path home) {
        return new NodeProcess(directory, node, home);
    }

    /**
     * Runs until the latch opens or the node retires (see {@link NodeRetirement}), or throws on a fatal error.
     * Unreachable masters are not fatal: the node keeps serving its last assignments.
     *
     * @param whenReady called once, when the node is ready
     */
    void serve(Runnable whenReady, CountDownLatch end);

    /** Makes {@link #close} stop the VPN core after a last reading, instead of leaving it running. */
    void stopCoreOnClose();

    /** Shuts its virtual machines down, while it still renews the leases of singletons. Blocks. */
    void shutDownMachines();

    @Override
    void close();
}
