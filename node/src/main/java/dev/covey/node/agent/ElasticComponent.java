package dev.covey.node.agent;

import dev.covey.agent.elastic.balancer.LoadBalancerReconciler;
import dev.covey.agent.elastic.balancer.floating.FloatingAddressDriver;
import dev.covey.agent.elastic.balancer.haproxy.HaproxyDriver;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.node.context.NodeContext;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.NodeRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Elastic clusters on a worker: it runs their load balancers, and takes part in the elections for floating addresses.
 */
final class ElasticComponent implements AgentProduct {
    private final HaproxyDriver proxy;
    private final StepLoop reconciler;

    ElasticComponent(AgentCore core) {
        NodeContext node = core.node();
        Path directory = node.directory().agent();
        proxy = new HaproxyDriver(directory.resolve("balancers"), System.getenv(), node.clock());
        var floating = new FloatingAddressDriver(directory.resolve("floating"), core.host());
        reconciler = new StepLoop(
                "balancers",
                new LoadBalancerReconciler(core.desired(), proxy, Optional.of(floating), core.report()),
                node.clock());
        core.desired().onChange(reconciler::wake);
        reconciler.start();
    }

    @Override
    public Map<NodeRequest.TaskCase, NodeTask> tasks() {
        return Map.of(NodeRequest.TaskCase.READ_ACCESS_LOG, (request, reply) -> {
            var asked = request.getReadAccessLog();
            proxy.accessLogs().read(asked.getBalancer(), asked.getLog(), reply);
            return 0;
        });
    }

    @Override
    public void addTo(Metrics.Builder metrics) {
        metrics.addAllMembers(proxy.loads()).addAllBalancers(proxy.rates());
    }

    @Override
    public void addTo(Capacity.Builder capacity) {
        capacity.setBalancer(proxy.isAvailable());
    }

    @Override
    public void close() {
        reconciler.close();
        proxy.accessLogs().close();
    }
}
