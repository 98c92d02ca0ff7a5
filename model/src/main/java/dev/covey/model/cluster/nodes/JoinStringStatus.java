package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The uses of a join string, written in the transaction that admits a machine or queues its request.
 *
 * @param usedBy ids of the nodes that joined with it
 * @param requests requests that are pending, or decided but not yet collected by the machine
 */
public record JoinStringStatus(List<String> usedBy, List<JoinRequest> requests) implements ResourceStatus {

    /** The status of an unused join string. */
    public static final JoinStringStatus NONE = new JoinStringStatus(List.of(), List.of());

    /** Maximum number of open requests per join string. */
    public static final int MAX_REQUESTS = 16;

    public JoinStringStatus {
        usedBy = List.copyOf(usedBy);
        requests = List.copyOf(requests);
        FieldChecks.maxCount("requests", requests.size(), MAX_REQUESTS);
    }

    /** Creates a status with these uses and no requests. */
    public static JoinStringStatus of(List<String> usedBy) {
        return new JoinStringStatus(usedBy, List.of());
    }

    /** Returns a copy that records a use by the node. */
    public JoinStringStatus with(String node) {
        return usedBy.contains(node)
                ? this
                : new JoinStringStatus(
                        Stream.concat(usedBy.stream(), Stream.of(node)).toList(), requests);
    }

    /** Returns a copy without the node's use. */
    public JoinStringStatus without(String node) {
        return new JoinStringStatus(
                usedBy.stream().filter(id -> !id.equals(node)).toList(), requests);
    }

    /** Returns a copy with the given requests. */
    public JoinStringStatus withRequests(List<JoinRequest> others) {
        return new JoinStringStatus(usedBy, others);
    }

    /** The request of the machine that has this key. */
    public Optional<JoinRequest> requestOf(String keyPin) {
        return requests.stream().filter(r -> r.keyPin().equals(keyPin)).findFirst();
    }
}
