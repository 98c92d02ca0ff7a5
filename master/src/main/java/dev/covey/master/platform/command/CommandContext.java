package dev.covey.master.platform.command;

import dev.covey.model.ResourceMeta;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;

/**
 * Everything a command may read while it is planned: resources, time, an id source and the caller.
 *
 * @param resources at one revision
 * @param now cluster time
 */
public record CommandContext(Resources resources, Instant now, IdGenerator ids, CommandActor actor) {

    /** Returns a new transaction builder on this context's view. */
    public TransactionBuilder newTransaction() {
        return new TransactionBuilder(resources.view());
    }

    /** Returns the metadata for a new resource. */
    public ResourceMeta newMeta(String name) {
        return ResourceMeta.first(ids.id(), name, now);
    }
}
