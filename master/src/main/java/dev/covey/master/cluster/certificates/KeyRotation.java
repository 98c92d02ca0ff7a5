package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rotates node keys and certificates without downtime. Each node generates its own key. The old key stays valid until
 * the node presents the new key, so the job can stop at any point.
 */
public final class KeyRotation implements OperationJob {

    private static final String ASK = "Request new keys";
    private static final String TAKE = "Wait for the new certificates";

    private final RotationDependencies dependencies;

    /** Creates the job. */
    public KeyRotation(RotationDependencies dependencies) {
        this.dependencies = dependencies;
    }

    @Override
    public String type() {
        return StartRotation.KEYS;
    }

    @Override
    public List<String> stages() {
        return List.of(ASK, TAKE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        Optional<String> only =
                context.parameters(StartRotation.Parameters.class).node();
        context.stage(ASK);
        List<Resource<NodeSpec, NodeStatus>> asked = RotationDependencies.ready(context).stream()
                .filter(node -> only.map(node.id()::equals).orElse(true))
                .filter(node -> dependencies.allMastersOnline() || mayRotateWithMasterOffline(context, node))
                .toList();
        for (Resource<NodeSpec, NodeStatus> node : asked) {
            dependencies.command(context, node.id(), new RequestKeyRotation(node.id()));
        }
        context.stage(TAKE);
        Set<String> ids = asked.stream().map(Resource::id).collect(Collectors.toSet());
        dependencies.until(
                context,
                "present new certificates",
                () -> RotationDependencies.ready(context).stream()
                        .filter(n -> ids.contains(n.id()))
                        .toList(),
                node -> KeyChange.of(context.resources().view(), node.id()).isEmpty());
        context.log(
                "Connections that were opened with an old key stay open. If an attacker may have one, run 'covey node remove NAME --compromised'.");
        return asked.size() == 1
                ? "'%s' has a new key".formatted(asked.getFirst().name())
                : "%d nodes have new keys".formatted(asked.size());
    }

    /**
     * Returns whether a node may rotate while a master is offline. Only workers may: the returning master would reject
     * its peers' new keys.
     */
    private static boolean mayRotateWithMasterOffline(JobContext context, Resource<NodeSpec, NodeStatus> node) {
        if (node.spec().mayVote()) {
            context.log(
                    "'%s' keeps its key: masters rotate keys only while all of them are online".formatted(node.name()));
        }
        return !node.spec().mayVote();
    }
}
