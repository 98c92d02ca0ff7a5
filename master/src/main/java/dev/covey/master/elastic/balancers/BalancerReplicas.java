package dev.covey.master.elastic.balancers;

import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps a load balancer on each chosen worker, and drains it on the others. */
public record BalancerReplicas(Resources resources, ReconcileContext situation, TransactionBuilder builder) {

    /**
     * Creates, updates and deletes load balancers; returns whether any remain.
     *
     * @param seed tells the ids of these load balancers from all others
     * @param on what the load balancer is to be on the worker with an id
     * @param homes ids of workers that need one whatever the others have
     */
    public boolean reconcile(
            String seed,
            String name,
            List<Resource<LoadBalancerSpec, NoStatus>> existing,
            Function<String, LoadBalancerSpec> on,
            Set<String> homes) {
        Map<String, Resource<LoadBalancerSpec, NoStatus>> present = new TreeMap<>();
        existing.forEach(b -> present.put(b.spec().node(), b));
        Set<String> withInbound = new SiteDirectory(resources).workersWithInbound();
        LoadBalancerSpec any = on.apply("any");
        List<String> chosen = new LoadBalancerPlacer(resources).chosen(any, existing, homes);
        String predecessor = new FloatingAddresses(resources)
                .predecessor(any.cluster(), any.listener().floatingAddress(), chosen);
        if (chosen.stream().anyMatch(node -> isStopped(present.get(node)))) {
            builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE)); // no worker loses its purpose meanwhile
        }
        for (String node : chosen) {
            LoadBalancerSpec wanted = besideInbound(on.apply(node), withInbound).withPredecessor(predecessor);
            Resource<LoadBalancerSpec, NoStatus> is = present.remove(node);
            if (is == null) {
                builder.expectUnchanged(Key.statusPrefix(GuestKinds.INSTANCE)); // no instance gets its ports meanwhile
                if (hasRival(wanted)) {
                    builder.expectUnchanged(Key.specPrefix(ElasticKinds.LOAD_BALANCER));
                }
                builder.create(ResourceMeta.first(situation.id(seed + " on " + node), name, situation.time()), wanted);
            } else if (!is.spec().equals(wanted)) {
                builder.update(is, wanted);
            }
        }
        BalancerDrainer drainer = new BalancerDrainer(resources, situation.time());
        List<Resource<LoadBalancerSpec, NoStatus>> successors = existing.stream()
                .filter(b -> chosen.contains(b.spec().node()))
                .filter(drainer::takesRequests)
                .toList();
        // A successor that has not heard of the handover, as during a restart of its agent, would reset connections.
        boolean prepared = predecessor.isEmpty() || successors.stream().allMatch(drainer::knowsPredecessor);
        // A service that is stopped or down must not hold up a drain.
        boolean standingBy =
                existing.stream().anyMatch(b -> chosen.contains(b.spec().node()) && drainer.hasNobodyToServe(b));
        boolean reached = !chosen.isEmpty();
        for (Resource<LoadBalancerSpec, NoStatus> spare : present.values()) {
            LoadBalancerSpec next = besideInbound(on.apply(spare.spec().node()), withInbound);
            // A worker that a new site is leaving must not open the shared ports.
            boolean joins = next.sharesPorts() && !spare.spec().sharesPorts();
            boolean replaced = successors.isEmpty()
                    ? standingBy && drainer.hasNobodyToServe(spare)
                    : prepared || spare.spec().drain().isPresent();
            LoadBalancerSpec wanted =
                    (joins ? spare.spec().withMembers(next.members()) : next).withDrain(drainer.next(spare, replaced));
            if (drainer.isObsolete(wanted)) {
                builder.delete(spare);
            } else if (!spare.spec().equals(wanted)) {
                builder.update(spare, wanted);
            }
            reached |= drainer.takesRequests(spare);
        }
        return reached;
    }

    /** Returns whether another cluster may want the same port on the same worker at this moment. */
    private boolean hasRival(LoadBalancerSpec balancer) {
        return resources.stream(ElasticKinds.ELASTIC_CLUSTER)
                .filter(other -> !other.id().equals(balancer.cluster()))
                .map(other -> other.spec().definition().listener())
                .anyMatch(other -> balancer.exclusivePorts().contains(other.port())
                        || balancer.exclusivePorts().contains(other.tlsPort()));
    }

    private static boolean isStopped(@Nullable Resource<LoadBalancerSpec, NoStatus> balancer) {
        return balancer == null || balancer.spec().isIn(BalancerDrain.Phase.STOPPED);
    }

    private static LoadBalancerSpec besideInbound(LoadBalancerSpec balancer, Set<String> withInbound) {
        LoadBalancerSpec.Site site = balancer.site();
        boolean behind = site.ports().tls() && withInbound.contains(balancer.node());
        return balancer.withSite(new LoadBalancerSpec.Site(site.ports(), site.fallback(), behind, site.aliases()));
    }
}
