package dev.covey.master.guests.secrets;

import dev.covey.master.elastic.clusters.ChangeElasticCluster;
import dev.covey.master.elastic.settings.ElasticSecrets;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Gives a secret's new value to all its users, in the transaction that changes the secret. */
final class SecretRotation {

    private SecretRotation() {}

    /** Adds the updates of instances and elastic clusters to a change that already holds the new value. */
    static void plan(ResourceChange change, StoreSealer seals) {
        String secret = change.key().id();
        TransactionBuilder builder = change.builder();
        PendingChanges pending = new PendingChanges(change.resources().view());
        pending.add(List.of(), builder.changes());
        Resources after = change.resources().at(pending);
        // A user that is added meanwhile would keep the old value.
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE)).expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        for (var instance : change.resources().list(GuestKinds.INSTANCE)) {
            if (instance.spec().owner().isEmpty()
                    && SecretBindings.ids(instance.spec()).contains(secret)) {
                InstanceMigration.requireNone(change.resources(), instance, builder);
                builder.update(instance, SecretBindings.current(after, instance.spec()));
            }
        }
        for (var cluster : change.resources().list(CoreKinds.CLUSTER)) {
            Map<String, Optional<String>> targets = new HashMap<>();
            ElasticSpec.of(cluster.spec()).stream()
                    .flatMap(elastic -> elastic.member().setting().secrets().stream())
                    .filter(binding -> binding.secret().equals(secret))
                    .forEach(binding -> targets.put(binding.target(), Optional.of(secret)));
            if (!targets.isEmpty()) {
                TransactionBuilder rollout =
                        rollout(cluster.id(), targets, change.context().with(after), seals);
                builder.addAll(rollout.conditions(), rollout.changes());
            }
        }
    }

    /** Plans the same update as if a user had named the secret again. */
    private static TransactionBuilder rollout(
            String cluster, Map<String, Optional<String>> targets, CommandContext context, StoreSealer seals) {
        return new ChangeElasticCluster(
                        cluster,
                        OptionalLong.empty(),
                        context.ids().id(),
                        Optional.empty(),
                        Json.object(),
                        new ElasticSecrets(Map.of(), Optional.empty(), targets),
                        LabelPatch.UNCHANGED,
                        seals)
                .plan(context)
                .builder();
    }
}
