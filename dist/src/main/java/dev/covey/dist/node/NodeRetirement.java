package dev.covey.dist.node;

import dev.covey.agent.instance.InstanceEngine;
import dev.covey.agent.instance.InstanceException;
import dev.covey.agent.network.TunnelException;
import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a node whose cluster was deleted: stops its workloads and deletes its certificates. The node
 * must not be running. Blocks.
 */
public final class NodeRetirement {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRetirement.class);

    private NodeRetirement() {}

    /**
     * Retires the node if it has learned that its cluster is deleted. After a crash, the next call
     * completes the work.
     *
     * @return whether the node is retired
     */
    public static boolean finishIfDue(DataDirectory directory) {
        if (directory.deletionNotice().isEmpty()) {
            return false;
        }
        directory
                .node()
                .ifPresent(
                        node -> {
                            stopWorkloads(directory, node);
                            directory.retire();
                        });
        return true;
    }

    /**
     * Stops daemons, instances and tunnels, and removes the firewall. Instances keep their disks.
     */
    public static void stopWorkloads(DataDirectory directory, NodeFile node) {
        directory.stopDaemons();
        stopInstances(directory, node);
        directory.firewall().remove();
    }

    private static void stopInstances(DataDirectory directory, NodeFile node) {
        boolean containers = Files.exists(directory.agent().resolve("instances"));
        if (!containers && !Files.exists(directory.guests())) {
            return; // no instance was ever assigned to this node
        }
        try (TaskRunner tasks = new TaskRunner("retirement");
                GuestEngines engines =
                        GuestEngines.of(
                                directory, node, Clock.system(), IdGenerator.secure(), tasks)) {
            stopAll(engines.qemu());
            if (containers) {
                stopAll(engines.docker());
            }
            DriverFactory.tunnels(directory, node, IdGenerator.secure()).reconcile(List.of());
        } catch (InstanceException | TunnelException | IOException e) {
            LOG.error("instances or tunnels may still be running: {}", e.getMessage());
        }
    }

    private static void stopAll(InstanceEngine engine) throws InstanceException {
        for (String instance : engine.containers().keySet()) {
            try {
                engine.stop(instance, 0);
            } catch (InstanceException e) {
                LOG.error("instance covey-{} is still running: {}", instance, e.getMessage());
            }
        }
    }
}
