package dev.covey.master.guests.secrets;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.SecretSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A secret as the API returns it: without its value.
 *
 * @param version Rises when the value changes.
 * @param changedAt When it got its value.
 * @param generated Whether Covey chose the value.
 * @param user The user name of a registry login; empty for other secrets.
 * @param usedBy The elastic clusters and standalone instances that use it.
 */
public record SecretView(
        @FlattenedFields ResourceHeader header,
        int version,
        Instant changedAt,
        boolean generated,
        String user,
        List<SecretUser> usedBy) {

    /**
     * An elastic cluster or an instance that uses a secret.
     *
     * @param kind cluster or instance.
     * @param noun What users call it: service, job, cluster or instance.
     * @param current False while an elastic cluster has an older value: during its roll-out, or after a roll-back.
     */
    public record SecretUser(String kind, String noun, String id, String name, boolean current) {}

    /** Builds the view of a stored resource. */
    public static SecretView of(Resource<?, ?> resource, SecretSpec spec, ViewContext context) {
        Map<Key, Boolean> users = new HashMap<>();
        BiConsumer<Key, InstanceSpec> add = (user, instance) -> instance.setting().secrets().stream()
                .filter(binding -> binding.secret().equals(resource.id()))
                .forEach(binding -> users.merge(user, binding.version() == spec.version(), Boolean::logicalAnd));
        for (var instance : context.resources().list(GuestKinds.INSTANCE)) {
            var cluster = instance.spec().owner().map(owner -> new Key(CoreKinds.CLUSTER, owner.cluster()));
            add.accept(cluster.orElse(instance.key()), instance.spec());
        }
        for (var cluster : context.resources().list(CoreKinds.CLUSTER)) {
            ElasticSpec.of(cluster.spec()).ifPresent(elastic -> add.accept(cluster.key(), elastic.member()));
        }
        List<SecretUser> usedBy = users.entrySet().stream()
                .map(each -> user(each.getKey(), each.getValue(), context))
                .filter(user -> !user.name().isEmpty()) // the instances of a deleted cluster go a moment later
                .sorted(Comparator.comparing(SecretUser::kind).thenComparing(SecretUser::name))
                .toList();
        return new SecretView(
                ResourceHeader.of(resource), spec.version(), spec.changedAt(), spec.generated(), spec.user(), usedBy);
    }

    private static SecretUser user(Key key, boolean current, ViewContext context) {
        String noun = context.resources()
                .get(key.kind().type(), key.id())
                .map(Resource::noun)
                .orElse("");
        return new SecretUser(
                key.kind().word(), noun, key.id(), context.name(key.kind().type(), key.id()), current);
    }
}
