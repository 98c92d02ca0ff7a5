package dev.covey.master.platform.operations;

import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.TransactionBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/**
 * An operation that a controller starts on a schedule.
 *
 * @param subject a human-readable target
 * @param parameters never a secret
 */
public record DueOperation(String type, String subject, Map<String, String> parameters) {

    /** Copies the parameters. */
    public DueOperation {
        parameters = Map.copyOf(parameters);
    }

    /** Takes the parameters from a record, which the job reads with {@link JobContext#parameters}. */
    public DueOperation(String type, String subject, Record parameters) {
        this(type, subject, OperationParameters.write(parameters));
    }

    /**
     * Plans the operation's creation. Its id is deterministic, so it starts only once without conditions on other
     * operations.
     *
     * @param cause determines the id
     */
    public TransactionBuilder begin(ReconcileContext context, String cause) {
        byte[] all = (type + " " + cause).getBytes(StandardCharsets.UTF_8);
        String id = UUID.nameUUIDFromBytes(all).toString();
        return context.newTransaction()
                .create(
                        ResourceMeta.first(id, type + "-" + id.substring(0, 8), context.time()),
                        OperationSpec.of(type, subject, "schedule", parameters));
    }
}
