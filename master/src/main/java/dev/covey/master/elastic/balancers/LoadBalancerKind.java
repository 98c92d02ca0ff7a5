package dev.covey.master.elastic.balancers;

import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;

/** The load balancers of elastic clusters. Users can only read them. */
public final class LoadBalancerKind {

    private LoadBalancerKind() {}

    /** Returns the declaration. */
    public static ResourceKind<LoadBalancerSpec, NoStatus> declare() {
        return ResourceKind.of(ElasticKinds.LOAD_BALANCER, LoadBalancerView.class, LoadBalancerView::of)
                .columns(
                        "Shows the load balancers of elastic clusters.",
                        Column.of("Cluster", "name"),
                        Column.of("Worker", "nodeName"),
                        Column.of("Port", "port"),
                        Column.of("Protocol", "protocol").detail(),
                        Column.of("Serves", "serves"),
                        Column.of("Instances", "members", "{instanceName} {health}"),
                        Column.of("Why", "why"),
                        Column.of("Id", "id"));
    }
}
