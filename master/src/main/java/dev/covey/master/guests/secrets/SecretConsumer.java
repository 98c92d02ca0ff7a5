package dev.covey.master.guests.secrets;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.runtime.resource.Resources;

/** Something besides single instances that uses secrets, and must get their new values. Pure and thread-safe. */
@FunctionalInterface
public interface SecretConsumer {
    /**
     * Adds the updates of its resources to the change of a secret.
     *
     * @param after the resources with the secret's new value
     */
    void update(ResourceChange change, Resources after, StoreSealer seals);
}
