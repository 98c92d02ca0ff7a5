package dev.covey.master.instances.scheduler;

import dev.covey.master.membership.ObservedNode;
import dev.covey.model.InstanceStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the workers and their allocations from the store for the scheduler. */
public final class WorkerInventory {

    private static final CandidateNode.NodeCapacity NONE =
            new CandidateNode.NodeCapacity(0, 0, 0, false, false);

    private final Resources resources;
    private final Predicate<String> silent;
    private final Map<String, CandidateNode> hosts = new LinkedHashMap<>();

    /**
     * Reads all workers from the store.
     *
     * @param silent whether a node is unreachable, regardless of its stored state
     */
    public WorkerInventory(Resources resources, Predicate<String> silent) {
        this.resources = resources;
        this.silent = silent;
        for (Resource<NodeSpec, NodeStatus> node : resources.list(Type.NODE)) {
            if (node.spec().worker()) {
                hosts.put(node.id(), host(node));
            }
        }
        resources.list(Type.INBOUND).forEach(i -> occupy(i.spec().node(), i.spec().port()));
        resources
                .list(Type.LOAD_BALANCER)
                .forEach(b -> b.spec().ports().forEach(port -> occupy(b.spec().node(), port)));
        resources.list(Type.WORKER_INSTANCE).forEach(this::take);
    }

    /** Returns a scheduler that starts from the current allocations. */
    public Scheduler scheduler() {
        return new Scheduler(hosts.values());
    }

    /** Whether a worker is ready and accepts instances, room permitting. */
    public boolean isOpen(String worker) {
        CandidateNode candidateNode = hosts.get(worker);
        return candidateNode != null && candidateNode.closed().isEmpty();
    }

    /** Returns an instance's resource requirements. */
    public ResourceRequirements need(WorkerInstanceSpec instance) {
        return ResourceRequirements.of(
                instance, resources.require(Type.FLAVOR, instance.flavor()).spec());
    }

    private void occupy(String node, int port) {
        Optional.ofNullable(hosts.get(node)).ifPresent(candidateNode -> candidateNode.occupy(port));
    }

    private void take(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        instance.status()
                .map(InstanceStatus::node)
                .flatMap(node -> Optional.ofNullable(hosts.get(node)))
                .ifPresent(candidateNode -> candidateNode.allocate(need(instance.spec())));
    }

    private CandidateNode host(Resource<NodeSpec, NodeStatus> node) {
        ObservedNode observed = ObservedNode.of(resources.view(), node.id());
        CandidateNode.NodeCapacity capacity =
                observed.capacity()
                        .map(
                                c ->
                                        new CandidateNode.NodeCapacity(
                                                c.cpuMillis(),
                                                c.memoryBytes(),
                                                c.diskBytes(),
                                                c.leash(),
                                                !c.tunnelKey().isEmpty()))
                        .orElse(NONE);
        CandidateNode candidateNode =
                new CandidateNode(node.id(), node.spec().zone(), closed(node, observed), capacity);
        node.spec().ports().own().forEach(candidateNode::occupy);
        return candidateNode;
    }

    private Optional<String> closed(Resource<NodeSpec, NodeStatus> node, ObservedNode observed) {
        if (node.status().filter(s -> s.state() == NodeStatus.State.READY).isEmpty()
                || silent.test(node.id())) {
            return Optional.of("not ready");
        }
        if (node.spec().availability() != NodeSpec.Availability.ACTIVE) {
            return Optional.of("drained or in maintenance");
        }
        return observed.capacity().filter(ObservedNode.Capacity::containers).isPresent()
                ? Optional.empty()
                : Optional.of("without Podman or Docker");
    }
}
