package dev.covey.master.guests.secrets;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.Key;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import java.util.List;

/** Gives a secret's new value to all its users, in the transaction that changes the secret. */
final class SecretRotation {

    private SecretRotation() {}

    /** Adds the updates of instances and other consumers to a change that already holds the new value. */
    static void plan(ResourceChange change, StoreSealer seals, List<SecretConsumer> consumers) {
        String secret = change.key().id();
        TransactionBuilder builder = change.builder();
        PendingChanges pending = new PendingChanges(change.resources().view());
        pending.add(List.of(), builder.changes());
        Resources after = change.resources().at(pending);
        // A user that is added meanwhile would keep the old value.
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
        for (var instance : change.resources().list(GuestKinds.INSTANCE)) {
            if (instance.spec().owner().isEmpty()
                    && SecretBindings.ids(instance.spec()).contains(secret)) {
                InstanceMigration.requireNone(change.resources(), instance, builder);
                builder.update(instance, SecretBindings.current(after, instance.spec()));
            }
        }
        consumers.forEach(consumer -> consumer.update(change, after, seals));
    }
}
