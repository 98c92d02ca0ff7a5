package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeGrowth;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets the volumes of projects grow that got a default size below feature level 3, or come from a backup of that time.
 * Their files give no size. The key is a project's id.
 */
public record UnsizedVolumeController(SecretUnsealer unsealer) implements Controller {
    @Override
    public String name() {
        return "unsized-volumes";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(ElasticKinds.PROJECT), ProjectVersion.PREFIX, FeatureLevel.ROW);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.update(GuestKinds.VOLUME));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().ids(ElasticKinds.PROJECT);
    }

    @Override
    public ReconcilePlan reconcile(String id, ReconcileContext context) {
        Resources resources = context.resources();
        Map<String, Resource<VolumeSpec, VolumeStatus>> undecided = new TreeMap<>();
        if (FeatureLevel.isKnownToReach(resources.view(), 3)) {
            resources
                    .get(ElasticKinds.PROJECT, id)
                    .ifPresent(project -> project.spec()
                            .volumes()
                            .forEach((key, owned) -> resources
                                    .get(GuestKinds.VOLUME, owned.id())
                                    .filter(volume -> volume.spec().growth().isEmpty()
                                            && volume.spec().untrusted().isEmpty())
                                    .ifPresent(volume -> undecided.put(key, volume))));
        }
        if (undecided.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        TransactionBuilder builder = context.newTransaction();
        ProjectVersion.current(resources.view(), id).stream()
                .flatMap(version -> version.open(id, unsealer).volumes().stream())
                .filter(volume -> !volume.external() && !volume.settings().hasNonNull("bytes"))
                .flatMap(volume -> Stream.ofNullable(undecided.get(volume.key())))
                .filter(volume -> !PlacedVolume.of(resources, volume).isDiskOfMachine(context.untrackedResources()))
                .forEach(volume ->
                        builder.update(volume, volume.spec().withGrowth(Optional.of(VolumeGrowth.UNLIMITED))));
        return ReconcilePlan.of(builder, "volumes without a size");
    }
}
