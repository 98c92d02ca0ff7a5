package dev.covey.node.process;

import dev.covey.agent.guests.instances.HostShutdown;
import dev.covey.agent.platform.session.PlannedDeparture;
import dev.covey.node.agent.GuestComponent;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A node that runs in this process. */
public interface RunningNode extends AutoCloseable {

    /** The longest that {@link #depart} takes. The node's systemd unit must allow more. */
    static Duration departureTimeout() {
        return PlannedDeparture.LONGEST_WAIT.plus(HostShutdown.TIMEOUT).plus(GuestComponent.LAST_REPLICATION);
    }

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
     * Announces a planned absence to the masters before {@link #close}. Blocks for at most {@link #departureTimeout}.
     *
     * @param withMachine whether the machine reboots or powers off, so that its instances must move or shut down
     */
    void depart(boolean withMachine);

    @Override
    void close();
}
