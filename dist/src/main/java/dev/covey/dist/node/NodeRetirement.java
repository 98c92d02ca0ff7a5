package dev.covey.dist.node;

import dev.covey.agent.instance.InstanceException;
import dev.covey.agent.instance.docker.DockerEngine;
import dev.covey.agent.network.TunnelException;
import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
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
     * Stops daemons, containers and tunnels, and removes the firewall. Containers keep their disks.
     */
    public static void stopWorkloads(DataDirectory directory, NodeFile node) {
        directory.stopDaemons();
        stopInstances(directory, node);
        directory.firewall().remove();
    }

    private static void stopInstances(DataDirectory directory, NodeFile node) {
        if (!Files.exists(directory.agent().resolve("instances"))) {
            return; // no instance was ever assigned to this node
        }
        Clock clock = Clock.system();
        try (DockerEngine engine =
                DriverFactory.containers(
                        directory,
                        node,
                        DriverFactory.hostsFiles(directory, node),
                        DriverFactory.instanceLogs(directory, clock),
                        clock)) {
            for (String instance : engine.containers().keySet()) {
                stop(engine, instance);
            }
            DriverFactory.tunnels(directory, node, IdGenerator.secure()).reconcile(List.of());
        } catch (InstanceException | TunnelException | IOException e) {
            LOG.error("containers or tunnels may still be running: {}", e.getMessage());
        }
    }

    private static void stop(DockerEngine engine, String instance) {
        try {
            engine.stop(instance);
        } catch (InstanceException e) {
            LOG.error("container covey-{} is still running: {}", instance, e.getMessage());
        }
    }
}
