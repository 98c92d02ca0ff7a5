package dev.covey.node.process;

import dev.covey.agent.elastic.balancer.floating.FloatingAddressDriver;
import dev.covey.agent.guests.egress.GuestEgressFilter;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.network.MemberPortGuard;
import dev.covey.agent.guests.network.ServiceReconciler;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.model.Problem;
import dev.covey.node.agent.GuestEngines;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.directory.RetirementReason;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.RefusalCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a node that was removed or whose cluster was deleted: stops its workloads and erases its secrets. Blocks. */
public final class NodeRetirement {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRetirement.class);

    private static final String AFTERWARDS =
            " It has stopped and erased its credentials. Join it again with 'covey join STRING"
                    + " --service', or run 'covey uninstall --yes'.";

    private NodeRetirement() {}

    /** Returns whether a problem means that the node must never run in its cluster again. */
    public static boolean isDismissal(Problem why) {
        return why.code().equals(RefusalCodes.REMOVED) || why.code().equals(RefusalCodes.LEFT_OUTSIDE);
    }

    /** Records that the node retires, if the problem that ends it calls for that. */
    static boolean begin(DataDirectory directory, Problem why) {
        if (why.code().equals(RefusalCodes.CLUSTER_DELETED)) {
            directory.markRetiring(RetirementReason.CLUSTER_DELETED, why.message());
            return true;
        }
        if (!isDismissal(why) || Files.exists(directory.keepData())) {
            return false;
        }
        if (why.code().equals(RefusalCodes.REMOVED)) {
            directory.markRetiring(RetirementReason.REMOVED, "This node was removed from its cluster." + AFTERWARDS);
            return true;
        }
        // A database that a recovery left outside may hold changes that no other has.
        if (directory.node().filter(NodeFile::mayVote).isPresent()) {
            return false;
        }
        directory.markRetiring(RetirementReason.LEFT_OUTSIDE, why.message() + AFTERWARDS);
        return true;
    }

    /**
     * Retires a stopped node that has learned that it has ended. After a crash, the next call completes the work.
     *
     * @return whether the node is retired
     */
    public static boolean finishIfDue(DataDirectory directory) {
        Optional<RetirementReason> reason = directory.retirementReason();
        Optional<NodeFile> node = directory.node();
        if (reason.isPresent() && node.isPresent()) {
            endWorkloads(directory, node.get(), reason.get() == RetirementReason.REMOVED);
            directory.retire(reason.get());
        }
        return reason.isPresent();
    }

    /** Stops daemons, instances and tunnels, and removes the firewall. Instances keep their disks. */
    public static void stopWorkloads(DataDirectory directory, NodeFile node) {
        endWorkloads(directory, node, false);
    }

    /** Like {@link #stopWorkloads}, and deletes the instances with their environments. */
    public static void deleteWorkloads(DataDirectory directory, NodeFile node) {
        endWorkloads(directory, node, true);
    }

    private static void endWorkloads(DataDirectory directory, NodeFile node, boolean delete) {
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
                LOG.error("instance covey-{} is still running: {}", instance, e.getMessage());
                stopped = false;
            }
        }
        if (delete) {
            engine.keepImages(Set.of());
        }
        return stopped;
    }
}
