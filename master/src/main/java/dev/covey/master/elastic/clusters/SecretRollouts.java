package dev.covey.master.elastic.clusters;

import dev.covey.master.guests.secrets.SecretConsumer;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/** Starts a roll-out of each elastic cluster that uses a secret whose value has changed. */
public record SecretRollouts() implements SecretConsumer {
    @Override
    public void update(ResourceChange change, Resources after, StoreSealer seals) {
        String secret = change.key().id();
        ProjectSpec.owning(after, secret).ifPresent(project -> {
            throw ChangeElasticCluster.ownedBy(
                    after.require(GuestKinds.SECRET, secret).name(), project.name());
        });
        TransactionBuilder builder = change.builder().expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        for (var cluster : change.resources().list(CoreKinds.CLUSTER)) {
            ObjectNode targets = Json.object();
            ElasticSpec.of(cluster.spec()).stream()
                    .flatMap(elastic -> elastic.member().setting().secrets().stream())
                    .filter(binding -> binding.secret().equals(secret))
                    .forEach(binding -> targets.put(binding.target(), secret));
            if (!targets.isEmpty()) {
                TransactionBuilder rollout =
                        rollout(cluster.id(), targets, change.context().with(after), seals);
                builder.addAll(rollout.conditions(), rollout.changes());
            }
        }
    }

    /** Plans the same update as if a user had named the secret again. */
    private static TransactionBuilder rollout(
            String cluster, ObjectNode targets, CommandContext context, StoreSealer seals) {
        return new ChangeElasticCluster(
                        cluster,
                        OptionalLong.empty(),
                        context.ids().id(),
                        Optional.empty(),
                        Json.object().set("secrets", targets),
                        LabelPatch.UNCHANGED,
                        seals)
                .plan(context)
                .builder();
    }
}
