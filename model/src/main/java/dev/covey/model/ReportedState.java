package dev.covey.model;

/** The state in which a worker reports an instance, a volume or a load balancer. */
@OpenEnum(fallback = "FAILED")
public enum ReportedState {
    /** It does not work; the report says why. */
    FAILED,
    /** It runs or is ready for use. */
    ACTIVE,
    /** The worker is setting it up. */
    PREPARING,
    /** A singleton waits for the masters to confirm that it runs nowhere else. */
    WAITING,
    /** An instance or a load balancer has stopped. */
    STOPPED,
    /** An instance failed without ever running on this worker. */
    UNSTARTABLE,
    /** A migration's target will never start the instance. */
    REFUSED,
    /** A load balancer finishes its requests in flight. */
    DRAINING,
    /** A volume's data is erased. */
    DELETED
}
