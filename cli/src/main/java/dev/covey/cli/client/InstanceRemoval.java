package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Waits until deleted members of elastic clusters are gone. Such members stay until they have finished their requests.
 *
 * @param timeout about how long to wait at most
 */
public record InstanceRemoval(ApiClient client, Duration timeout) {

    private static final String INSTANCES = "/v1/clusters/self/instances";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Returns when no instance of the cluster with this id is left. */
    public void awaitCluster(String id) {
        await(instance -> instance.cluster().equals(id));
    }

    /** Returns when the instance with this id is gone. */
    public void awaitInstance(String id) {
        await(instance -> instance.id().equals(id));
    }

    private void await(Predicate<Api.Instance> deleted) {
        long polls = timeout.dividedBy(POLL_INTERVAL);
        for (long done = 0;
                Api.InstanceList.of(client.list(INSTANCES)).items().stream().anyMatch(deleted);
                done++) {
            if (done >= polls) {
                throw new CliException(
                        ExitCode.UNKNOWN,
                        "Requests are still in flight. The deletion goes on; see 'covey instance list'.");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }
}
