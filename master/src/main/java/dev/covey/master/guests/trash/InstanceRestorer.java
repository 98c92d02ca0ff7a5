package dev.covey.master.guests.trash;

import dev.covey.master.guests.instances.TrashedLaunch;
import dev.covey.master.guests.instances.TrashedRoots;
import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Brings a single container or a virtual machine back from the trash, on its worker and with its volumes and domains.
 */
public record InstanceRestorer() implements TrashRestorer {
    @Override
    public boolean handles(TrashSpec entry) {
        return entry.isOf(GuestKinds.INSTANCE) && entry.cause() == TrashSpec.TrashCause.DELETED;
    }

    @Override
    public Key restore(TrashRestore restore) {
        var saved = restore.subject(GuestKinds.WORKER_INSTANCE);
        String name = restore.subjectName(GuestKinds.INSTANCE);
        if (!saved.spec().options().bridges().isEmpty()) {
            restore.context().actor().require(AccessRole.ADMIN);
        }
        TrashedLaunch.putBack(restore);
        WorkerInstanceSpec spec = SecretBindings.current(restore.resources(), withAddress(restore, saved))
                .onWorker()
                .orElseThrow();
        restore.putBack(saved, name, attach(restore, saved.id(), spec));
        restore.putBackRows(row -> !row.startsWith(Key.SPECS));
        var instance = restore.resources().require(GuestKinds.WORKER_INSTANCE, saved.id());
        restore.write(builder -> builder.status(instance.key(), place(restore, instance)));
        TrashedLaunch.putBackDomains(restore);
        return saved.key();
    }

    /** It continues where its root is. Without a root there, its volumes decide. */
    private static InstanceStatus place(TrashRestore restore, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        Resources resources = restore.resources();
        Optional<String> node = TrashedRoots.workerOf(resources, instance);
        if (node.isEmpty()
                && restore.entry()
                        .spec()
                        .dataIn(TrashSpec.DataForm.ROOT)
                        .findAny()
                        .isPresent()) {
            restore.note("Its worker was removed, so it starts with the files of its image.");
        }
        node.ifPresent(worker -> PlacedVolume.attachedTo(resources, instance.spec())
                .forEach(volume -> VolumeAttachments.requireUsable(resources, volume, worker)));
        return new InstanceStatus(InstanceStatus.State.PENDING, node.orElse(""), "")
                .confirmedIn(instance.status()
                        .flatMap(InstanceStatus::diskConfirmedIn)
                        .filter(_ -> node.isPresent()));
    }

    private static WorkerInstanceSpec withAddress(
            TrashRestore restore, Resource<WorkerInstanceSpec, InstanceStatus> saved) {
        LaunchSettings setting = saved.spec().setting();
        return setting.network().isEmpty()
                ? saved.spec()
                : saved.spec()
                        .with(setting.at(IpAddressAllocator.of(restore.resources(), setting.network())
                                .again(setting.address(), saved.id())));
    }

    private static WorkerInstanceSpec attach(TrashRestore restore, String id, WorkerInstanceSpec spec) {
        List<VolumeMount> mounts = new ArrayList<>();
        for (VolumeMount mount : spec.options().volumes()) {
            TrashedLaunch.reclaim(restore, mount, Set.of(id)).ifPresent(volume -> {
                mounts.add(mount);
                restore.write(builder ->
                        builder.update(volume.resource(), volume.spec().attachedTo(id)));
            });
        }
        if (mounts.size() == spec.options().volumes().size()) {
            return spec;
        }
        restore.note("One of its volumes was erased, so it returns stopped and without that volume.");
        return spec.mounting(mounts).running(false);
    }
}
