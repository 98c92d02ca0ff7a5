package dev.covey.master.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RebootOrder;
import dev.covey.wire.v1.RebootReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends the orders of a rolling reboot to nodes, which it knows by their ids. Thread-safe; blocks. */
public record NodeRebootClient(NodeRequestBroker broker) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Longer than a node waits for an engine that hangs. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(45);

    /** A node is not trusted to end its output. */
    private static final int MAX_LINES = 20;

    /** Returns the node's report, or throws a {@link ProblemException} that says why it cannot reboot. */
    RebootReport report(String node) {
        try (var request = broker.ask(node, order(RebootOrder.Step.REPORT, ""), TIMEOUT)) {
            RebootReport report = request.first().getReboot();
            return report.toBuilder()
                    .setBoot(ObservedNode.cut(report.getBoot()))
                    .build();
        }
    }

    /** Returns the node's report; empty if it does not answer. */
    Optional<RebootReport> tryReport(String node) {
        try {
            return Optional.of(report(node));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /** Returns what the node has just proved able to run, such as "containers"; empty if it does not answer. */
    Optional<List<String>> tryWorking(String node) {
        NodeRequest.Builder check =
                NodeRequest.newBuilder().setReboot(RebootOrder.newBuilder().setChecksEngines(true));
        try (var request = broker.ask(node, check, CHECK_TIMEOUT)) {
            return Optional.of(List.copyOf(request.first().getReboot().getWorkingList()).stream()
                    .limit(MAX_LINES)
                    .map(ObservedNode::cut)
                    .toList());
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /** Installs the distribution's updates, or waits for the installation that an earlier master has begun. */
    void update(JobContext job, String node) throws InterruptedException {
        try (JobRequest request = broker.start(job, "update/" + node, node, order(RebootOrder.Step.UPDATE, ""))) {
            int lines = 0;
            for (NodeReply reply = request.next(); !reply.hasExitCode(); reply = request.next()) {
                if (++lines <= MAX_LINES) {
                    job.log(ObservedNode.cut(
                            UTF_8.decode(MessageBytes.of(reply.getOutput())).toString()));
                }
            }
        }
    }

    /** Orders the node to end this boot. The answer may be lost in the shutdown, so only a refusal throws. */
    void reboot(String node, String boot) {
        try {
            broker.ask(node, order(RebootOrder.Step.REBOOT, boot)).close();
        } catch (ProblemException e) {
            if (!(e.problem() instanceof Problem.Unavailable)) {
                throw e;
            }
        }
    }

    private static NodeRequest.Builder order(RebootOrder.Step step, String boot) {
        return NodeRequest.newBuilder()
                .setReboot(RebootOrder.newBuilder().setStep(step).setBoot(boot));
    }
}
