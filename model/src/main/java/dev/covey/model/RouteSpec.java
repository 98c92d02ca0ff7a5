package dev.covey.model;

/** A named pool of inbounds, shown as one entry in a VPN user's app. */
public record RouteSpec(Algorithm algorithm) implements ResourceSpec {

    /** How one inbound of the pool is chosen for a user. */
    public enum Algorithm {
        LEAST_LOADED,
        ROUND_ROBIN
    }
}
