package dev.covey.model.elastic;

/**
 * What an elastic cluster runs. {@link ElasticSpec#shape()} derives the shape from the stored settings, so it is never
 * stored itself. An update can turn one kind of {@link Service} into the other, and a service into {@link VpnWorkers}.
 */
public sealed interface WorkloadShape {

    /** A user's application on workers. */
    sealed interface Application extends WorkloadShape {}

    /** An application whose instances keep running. */
    sealed interface Service extends Application {}

    /**
     * Interchangeable instances, which a new version replaces.
     *
     * @param hasWorkerBalancers whether it has a port; a background worker has none
     */
    record StatelessService(boolean hasWorkerBalancers) implements Service {}

    /**
     * One instance that keeps its data, and gets each new version in place.
     *
     * @param hasWorkerBalancers whether it has a port besides its host ports
     */
    record StatefulService(boolean hasWorkerBalancers) implements Service {
        @Override
        public boolean keepsData() {
            return true;
        }
    }

    /**
     * A command that runs to its end, on request or on a schedule.
     *
     * @param keepsData whether its runs may mount volumes
     */
    record Job(boolean keepsData) implements Application {}

    /** Servers in a cloud, behind that cloud's load balancer. */
    record CloudServers() implements WorkloadShape {
        @Override
        public boolean inCloud() {
            return true;
        }
    }

    /**
     * Instances that join as workers and serve a VPN route, without a load balancer.
     *
     * @param inCloud whether they are cloud servers rather than containers on workers
     */
    record VpnWorkers(boolean inCloud) implements WorkloadShape {}

    /** Returns whether load balancers on workers route traffic to the instances. */
    default boolean hasWorkerBalancers() {
        return false;
    }

    /** Returns whether the instances have data that must outlive a version. */
    default boolean keepsData() {
        return false;
    }

    /** Returns whether the instances are cloud servers. */
    default boolean inCloud() {
        return false;
    }

    /** Returns the word that users know it by, which is also the name of its command. */
    default String noun() {
        return switch (this) {
            case Service _ -> "service";
            case Job _ -> "job";
            case CloudServers _, VpnWorkers _ -> "cluster";
        };
    }
}
