package dev.covey.master.cluster.packages;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.InstallPackages;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Makes a node install packages, and copies the node's output into the operation's log. */
public record PrepareNodeJob(NodeRequestBroker broker) implements OperationJob {
    static final String TYPE = "node-prepare";

    private static final String INSTALL = "Install packages";

    /** A node is not trusted to end its output. */
    private static final int MAX_LINES = 20;

    /**
     * What to install where.
     *
     * @param node the node's id
     */
    @StoredAt("parameters/node-preparation")
    record Parameters(String node, List<ProgramSet> sets) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(INSTALL);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(INSTALL);
        Parameters asked = context.parameters(Parameters.class);
        List<String> sets = asked.sets().stream().map(ProgramSet::word).toList();
        var task = NodeRequest.newBuilder()
                .setInstallPackages(InstallPackages.newBuilder().addAllSets(sets));
        try (JobRequest node = broker.start(context, "install", asked.node(), task)) {
            int lines = 0;
            for (NodeReply reply = node.next(); !reply.hasExitCode(); reply = node.next()) {
                if (++lines <= MAX_LINES) {
                    context.log(ObservedNode.cut(StandardCharsets.UTF_8
                            .decode(MessageBytes.of(reply.getOutput()))
                            .toString()));
                }
            }
        }
        return "Node '%s' has the programs for %s".formatted(context.spec().subject(), String.join(", ", sets));
    }
}
