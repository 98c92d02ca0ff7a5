package dev.covey.model.cluster.access;

/** A specification that resellers may see. They see no resource whose specification lacks this interface. */
public interface ResellerVisible {
    /** Returns whether the reseller with this account id sees the resource. By default every reseller does. */
    default boolean isVisibleTo(String reseller) {
        return true;
    }
}
