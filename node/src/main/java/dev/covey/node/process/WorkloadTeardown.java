package dev.covey.node.process;

import dev.covey.agent.elastic.balancer.floating.FloatingAddressDriver;
import dev.covey.agent.guests.egress.GuestEgressFilter;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.network.MemberPortGuard;
import dev.covey.agent.guests.network.NameServers;
import dev.covey.agent.guests.network.NetworkGroupFilter;
import dev.covey.agent.guests.network.ServiceReconciler;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.node.agent.GuestEngines;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the workloads of all products on a node whose agent has ended. Only a node that retires loads this code.
 * Blocks.
 */
final class WorkloadTeardown {
    private static final Logger LOG = LoggerFactory.getLogger(WorkloadTeardown.class);

    private WorkloadTeardown() {}

    /** Stops them, and with {@code delete} also deletes the instances. */
    static void run(DataDirectory directory, NodeFile node, boolean delete) {
        directory.stopDaemons();
        stopInstances(directory, node, delete);
        directory.firewall().remove();
        removeElasticRules(directory, node);
    }

    /** These would keep members' ports closed, and a floating address forwarded, until the next boot. */
    private static void removeElasticRules(DataDirectory directory, NodeFile node) {
        try (TaskRunner tasks = new TaskRunner("retirement")) {
            HostState host = HostState.unwatched(HostPrograms.system(), tasks, Clock.system());
            MemberPortGuard.table(node.nodeId(), host).delete();
            ServiceReconciler.table(node.nodeId(), host).delete();
            NetworkGroupFilter.table(node.nodeId(), host).delete();
            new FloatingAddressDriver(directory.agent().resolve("floating"), host).keepOnly(List.of());
        }
    }

    private static void stopInstances(DataDirectory directory, NodeFile node, boolean delete) {
        boolean containers = Files.exists(directory.agent().resolve("instances"));
        if (!containers && !Files.exists(directory.guests())) {
            return; // no instance was ever assigned to this node
        }
        try (TaskRunner tasks = new TaskRunner("retirement")) {
            HostState host = HostState.unwatched(HostPrograms.system(), tasks, Clock.system());
            GuestEngines engines = GuestEngines.of(directory, node, host, Clock.system(), IdGenerator.secure(), tasks);
            boolean stopped = stopAll(engines.qemu(), delete);
            if (containers) {
                stopped &= stopAll(engines.docker(), delete);
            }
            GuestEngines.tunnels(directory, node, host, IdGenerator.secure()).reconcile(List.of(), 0);
            if (stopped) {
                GuestEgressFilter.remove(node.nodeId(), host);
                NameServers.remove(node.nodeId(), host);
            }
        } catch (InstanceException | IOException e) {
            LOG.error("instances or tunnels may still be running: {}", e.getMessage());
        }
    }

    /** Returns whether all have stopped. */
    private static boolean stopAll(InstanceEngine engine, boolean delete) throws InstanceException {
        boolean stopped = true;
        for (String instance : engine.containers().keySet()) {
            try {
                if (delete) {
                    engine.remove(instance);
                } else {
                    engine.stop(instance, 0);
                }
            } catch (InstanceException e) {
                // Podman also fails if it has stopped a container and then cannot release its address.
                if (mayBeRunning(engine, instance)) {
                    LOG.error("instance covey-{} is still running: {}", instance, e.getMessage());
                    stopped = false;
                } else {
                    LOG.warn("instance covey-{} has stopped, but its cleanup failed: {}", instance, e.getMessage());
                }
            }
        }
        if (delete) {
            engine.keepImages(Set.of());
        }
        return stopped;
    }

    private static boolean mayBeRunning(InstanceEngine engine, String instance) {
        try {
            InstanceEngine.Container container = engine.containers().get(instance);
            return container != null && container.running();
        } catch (InstanceException e) {
            return true;
        }
    }
}
