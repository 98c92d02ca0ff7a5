package dev.covey.node.process;

import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A node that runs in this process. */
public interface RunningNode extends AutoCloseable {

    /** The longest that {@link #depart} may take. After 30 minutes systemd forces a shutdown (poweroff.target). */
    Duration DEPARTURE_TIMEOUT = Duration.ofMinutes(28);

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

    /**
     * Announces a planned absence to the masters before {@link #close}. Blocks, and each of its steps has a bound.
     *
     * @param withMachine whether the machine reboots or powers off, so that its instances must move or shut down
     */
    void depart(boolean withMachine);

    @Override
    void close();
}
