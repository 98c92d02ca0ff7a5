package dev.covey.model.cluster;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.cluster.access.ResellerVisible;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request to run a long-running job, such as a backup or connecting a node.
 *
 * @param type such as {@code node-connect}
 * @param subject display name of the target
 * @param parameters the job's inputs; never secrets
 * @param attempt starts at 1 and is incremented on retry
 * @param cancelled true once cancellation was requested
 * @param confirmation the code required before it starts, if any
 */
@Copyable
public record OperationSpec(
        String type,
        String subject,
        String actor,
        Map<String, String> parameters,
        int attempt,
        boolean cancelled,
        Optional<ConfirmationCode> confirmation)
        implements ResourceSpec, ResellerVisible, OperationSpecBuilder.With {

    /** The type of operation that moves the control plane to another node. It locks the topology. */
    public static final String MASTER_SWAP = "master-swap";

    /** The type of operation that replaces a lost master with a worker. It locks the topology. */
    public static final String MASTER_STAND_IN = "master-stand-in";

    /** The type of operation that deletes the cluster itself. */
    public static final String CLUSTER_DELETE = "cluster-delete";

    /** The type of operation that makes one kind of write to many resources. */
    public static final String BULK_CHANGE = "bulk-change";

    private static final Set<String> OF_MASTERS = Set.of(MASTER_SWAP, MASTER_STAND_IN);

    private static final String SUCCESSOR = "node";
    private static final String PREDECESSOR = "from";

    /** Creates the first attempt of an operation that needs no confirmation. */
    public static OperationSpec of(String type, String subject, String actor, Map<String, String> parameters) {
        return new OperationSpec(type, subject, actor, parameters, 1, false, Optional.empty());
    }

    public OperationSpec {
        parameters = Map.copyOf(parameters);
        FieldChecks.maxCount("parameters", parameters.size(), 32);
        FieldChecks.range("attempt", attempt, 1, 1000);
    }

    /** Returns the parameters of a swap or stand-in: the ids of the new and the old master. */
    public static Map<String, String> swap(String successor, String predecessor) {
        return Map.of(SUCCESSOR, successor, PREDECESSOR, predecessor);
    }

    /** Returns the id of the new master in a swap or stand-in. */
    public Optional<String> successor() {
        return swapped(SUCCESSOR);
    }

    /** Returns the id of the replaced master in a swap or stand-in. */
    public Optional<String> predecessor() {
        return swapped(PREDECESSOR);
    }

    private Optional<String> swapped(String name) {
        return OF_MASTERS.contains(type) ? Optional.ofNullable(parameters.get(name)) : Optional.empty();
    }

    /** Only a bulk change says which administrator it runs for. */
    @Override
    public boolean isVisibleTo(String reseller) {
        return type.equals(BULK_CHANGE) && reseller.equals(parameters.get("owner"));
    }

    /** Returns whether the operation is waiting for its confirmation code. */
    public boolean awaitsCode() {
        return confirmation.filter(c -> !c.given()).isPresent();
    }

    /** Returns a copy with cancellation requested. */
    public OperationSpec asCancelled() {
        return withCancelled(true);
    }

    /** Returns a copy for the next attempt. */
    public OperationSpec nextAttempt() {
        return with().attempt(attempt + 1).cancelled(false).build();
    }

    /** Returns a copy with the given confirmation state. */
    public OperationSpec with(ConfirmationCode other) {
        return withConfirmation(Optional.of(other));
    }
}
