package dev.covey.master.platform.kinds;

import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Collection;

/**
 * One creation or update of a resource from its settings.
 *
 * @param meta the resource's id, name and labels after the write
 * @param given the names of the fields that the request has
 */
public record SettingsWrite(ResourceChange change, ResourceMeta meta, Collection<String> given) {
    /** Returns whether the request has the field, even if with the present value. */
    public boolean gives(String field) {
        return given.contains(field);
    }

    /** Returns the resources before the write. */
    public Resources resources() {
        return change.resources();
    }

    /** Returns the transaction, to which a kind may add rows and conditions. */
    public TransactionBuilder builder() {
        return change.builder();
    }

    /** Returns whether storing this specification would change the resource. */
    public boolean changes(Resource<?, ?> old, ResourceSpec next) {
        return !next.equals(old.spec()) || !meta.equals(old.meta());
    }
}
