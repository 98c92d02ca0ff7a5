package dev.covey.master.guests;

import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.watch.WatchedChange;
import dev.covey.master.guests.instances.LastBackup;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Resends instances, secrets and backup repositories on the event stream when other data that their API views include
 * has changed.
 */
record GuestWatchRule() implements WatchRule {
    @Override
    public Function<WatchedChange, Stream<Key>> open(Set<Kind> wanted, Resources start) {
        return change -> {
            List<Key> keys = new ArrayList<>();
            // An instance shows its migration, its volumes, and how its data is protected.
            change.idBelow(InstanceMigration.PREFIX)
                    .or(() -> change.idBelow(LastBackup.PREFIX))
                    .or(() -> change.idOf(GuestKinds.VOLUME)
                            .flatMap(id -> change.resources().get(GuestKinds.VOLUME, id))
                            .map(volume -> volume.spec().instance()))
                    .filter(id -> !id.isEmpty())
                    .ifPresent(id -> keys.add(new Key(GuestKinds.INSTANCE, id)));
            if (wanted.contains(GuestKinds.SECRET)) {
                change.specs(GuestKinds.INSTANCE)
                        .flatMap(instance -> SecretBindings.ids(instance).stream())
                        .forEach(id -> keys.add(new Key(GuestKinds.SECRET, id)));
            }
            // A repository shows the outcome of its latest operations.
            change.operationParameter(RepositorySpec.PARAMETER)
                    .flatMap(name -> change.resources().named(GuestKinds.REPOSITORY, name))
                    .ifPresent(repository -> keys.add(repository.key()));
            return keys.stream();
        };
    }
}
