package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import java.util.function.Predicate;

/**
 * Waits until deleted members of elastic clusters are gone. Such members stay until they have finished their requests.
 */
public record InstanceRemoval(ApiClient client, CommandWaiter waiter) {

    private static final String INSTANCES = "/v1/clusters/self/instances";

    /** Returns when no instance of the cluster with this id is left. */
    public void awaitCluster(String id) {
        await(instance -> instance.cluster().equals(id));
    }

    /** Returns when the instance with this id is gone. */
    public void awaitInstance(String id) {
        await(instance -> instance.id().equals(id));
    }

    private void await(Predicate<Api.Instance> deleted) {
        waiter.untilTrue(
                () -> Api.InstanceList.of(client.list(INSTANCES)).items().stream()
                        .noneMatch(deleted),
                "Requests are still in flight. The deletion goes on; see 'covey instance list'.");
    }
}
