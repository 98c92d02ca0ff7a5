package dev.covey.master.cluster.firewall;

import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.FirewallReport;
import dev.covey.wire.v1.InspectFirewall;
import dev.covey.wire.v1.NodeRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Asks nodes what their kernels enforce. Works on the active master; blocks; thread-safe. */
public final class FirewallInspector {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Semaphore concurrent = new Semaphore(64);
    private final NodeRequestBroker broker;
    private final TaskRunner tasks;
    private final Clock clock;

    /** A node's report and the monotonic time of its arrival. */
    record Reply(FirewallReport report, long receivedAt) {
        /** Returns a time by which the trial was certainly in force. */
        long trialLoadedBy() {
            return receivedAt - TimeUnit.MILLISECONDS.toNanos(report.getTrialAgeMillis());
        }
    }

    /** Creates an inspector that sends its requests through the broker. */
    public FirewallInspector(NodeRequestBroker broker, TaskRunner tasks, Clock clock) {
        this.broker = broker;
        this.tasks = tasks;
        this.clock = clock;
    }

    static List<Resource<NodeSpec, NodeStatus>> nodesByName(Resources resources) {
        return resources.list(CoreKinds.NODE).stream()
                .sorted(Comparator.comparing(Resource::name))
                .toList();
    }

    static boolean isOnline(Resource<NodeSpec, NodeStatus> node) {
        return node.status()
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
    }

    /** Returns the replies of the online nodes that answer in time, by node id. */
    Map<String, Reply> ask(List<Resource<NodeSpec, NodeStatus>> nodes, boolean details) {
        List<Resource<NodeSpec, NodeStatus>> online =
                nodes.stream().filter(FirewallInspector::isOnline).toList();
        Map<String, Reply> replies = new ConcurrentHashMap<>();
        CountDownLatch done = new CountDownLatch(online.size());
        long deadline = clock.nanos() + TIMEOUT.toNanos();
        try {
            for (var node : online) {
                if (concurrent.tryAcquire(deadline - clock.nanos(), TimeUnit.NANOSECONDS)) {
                    tasks.execute(() -> collect(node.id(), details, replies, done));
                }
            }
            var _ = done.await(deadline - clock.nanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Map.copyOf(replies);
    }

    private void collect(String node, boolean details, Map<String, Reply> replies, CountDownLatch done) {
        try (var request = broker.ask(
                node,
                NodeRequest.newBuilder()
                        .setInspectFirewall(InspectFirewall.newBuilder().setDetails(details)))) {
            replies.put(node, new Reply(request.first().getFirewall(), clock.nanos()));
        } catch (ProblemException e) {
            // The node is busy or runs an older version; any other problem means no reply.
            if (e.problem() instanceof Problem.Failed failure) {
                replies.put(
                        node,
                        new Reply(
                                FirewallReport.newBuilder()
                                        .setState(FirewallReport.State.FAILED)
                                        .setMessage(failure.message())
                                        .build(),
                                clock.nanos()));
            }
        } finally {
            concurrent.release();
            done.countDown();
        }
    }
}
