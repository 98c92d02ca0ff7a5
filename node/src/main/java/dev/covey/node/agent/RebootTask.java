package dev.covey.node.agent;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.MachineBoot;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RebootOrder;
import dev.covey.wire.v1.RebootReport;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * Carries out {@code covey node reboot} on this node. The reboot is an ordinary one, so the node leaves as it does
 * after {@code systemctl reboot}.
 */
record RebootTask(HostPrograms programs, PackageTask packages, Supplier<List<String>> working) implements NodeTask {

    @Override
    public int run(NodeRequest request, NodeReplyStream reply) throws IOException {
        ShutdownTask.requireOwnMachine();
        RebootOrder order = request.getReboot();
        switch (order.getStep()) {
            case REPORT ->
                reply.send(NodeReply.newBuilder()
                        .setReboot(RebootReport.newBuilder()
                                .setBoot(MachineBoot.id())
                                .addAllWorking(order.getChecksEngines() ? working.get() : List.of())
                                .setNeeded(MachineBoot.rebootReason().isPresent())));
            case UPDATE -> packages.update(reply);
            case REBOOT -> {
                if (order.getBoot().equals(MachineBoot.id())) {
                    ShutdownTask.start(programs, "reboot.target");
                }
            }
            case UNRECOGNIZED -> throw new IOException("The worker runs an older version of Covey.");
        }
        return 0;
    }
}
