package dev.covey.master.command.work;

import dev.covey.model.ResourceMeta;
import dev.covey.model.OperationSpec;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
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

    /**
     * Plans the operation's creation. Its id is deterministic, so it starts only once without
     * conditions on other operations.
     *
     * @param cause determines the id
     */
    public Draft begin(Situation situation, String cause) {
        byte[] all = (type + " " + cause).getBytes(StandardCharsets.UTF_8);
        String id = UUID.nameUUIDFromBytes(all).toString();
        return situation
                .draft()
                .create(
                        ResourceMeta.first(id, type + "-" + id.substring(0, 8), situation.time()),
                        OperationSpec.of(type, subject, "schedule", parameters));
    }
}
