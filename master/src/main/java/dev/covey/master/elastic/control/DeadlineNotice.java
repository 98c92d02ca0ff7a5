package dev.covey.master.elastic.control;

import dev.covey.model.elastic.LifecyclePolicy;

/** Names the deadline that an instance is about to miss or has missed, and the option that sets it. */
final class DeadlineNotice {

    private DeadlineNotice() {}

    /** Returns the words for the start-up deadline. */
    static String startup(LifecyclePolicy lifecycle) {
        return "the start-up deadline of %d s (--startup-timeout)".formatted(lifecycle.startupTimeoutSeconds());
    }

    /** Describes an instance that fails its checks and still has time. */
    static String pending(String name, ElasticMember member, LifecyclePolicy lifecycle) {
        return member.seen().starting()
                ? "%s is starting, and must be healthy within %s.".formatted(name, startup(lifecycle))
                : "%s is replaced if it stays unhealthy for %s.".formatted(name, unhealthy(lifecycle));
    }

    /** Describes an instance whose time is over. */
    static String missed(String name, ElasticMember member, LifecyclePolicy lifecycle) {
        return member.seen().starting()
                ? "Instance '%s' is replaced: it was not healthy within %s.".formatted(name, startup(lifecycle))
                : "Instance '%s' is replaced: it was unhealthy for %s.".formatted(name, unhealthy(lifecycle));
    }

    private static String unhealthy(LifecyclePolicy lifecycle) {
        return "%d s (--unhealthy-timeout)".formatted(lifecycle.unhealthyTimeoutSeconds());
    }
}
