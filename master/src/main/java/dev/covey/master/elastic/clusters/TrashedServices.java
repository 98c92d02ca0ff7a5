package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.VersionHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.instances.TrashedLaunch;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import java.util.Set;

/**
 * Moves services and jobs to the trash, and brings them back. Their instances are scratch, so the trash has their
 * settings, their domains and the volumes that Covey has given them.
 */
public final class TrashedServices implements TrashRestorer {
    /** Adds a service to an entry that also has the services with these ids. Its volumes stay where they are. */
    public static void move(
            TrashBin bin,
            Resources resources,
            Resource<ElasticClusterSpec, ClusterStatus> service,
            Set<String> together) {
        StatefulClusters.requireDeletable(resources, service.id(), bin.builder());
        WorkerInstanceSpec template = template(service);
        bin.move(service);
        bin.copy(ElasticState.row(service.id()));
        new SiteDirectory(resources).domainsOf(service.id()).forEach(bin::move);
        TrashedLaunch.save(bin, template);
        ElasticState.of(resources.view(), service.id())
                .flatMap(ElasticState::proven)
                .flatMap(proven -> proven.member().onWorker())
                .ifPresent(proven -> TrashedLaunch.save(bin, proven));
        service.spec()
                .definition()
                .bastion()
                .ifPresent(bastion -> bin.copy(new Key(GuestKinds.IMAGE, bastion.image()).specRow()));
        // The service that takes a volume in a rename would open the same data.
        if (together.size() > 1 || ProjectSpec.owning(resources, service.id()).isEmpty()) {
            TrashedLaunch.saveSharers(bin, resources, template, together);
        }
    }

    /** Gives a service an entry of its own, with its versions and the volumes that only it has had. */
    static void moveAlone(TrashBin bin, Resources resources, Resource<ElasticClusterSpec, ClusterStatus> service) {
        move(bin, resources, service, Set.of(service.id()));
        resources.view().list(ClusterVersion.PREFIX + service.id() + "/").forEach(row -> bin.copy(row.key()));
        new VersionHistory(resources.view(), service.id())
                .list().stream()
                        .flatMap(version -> version.member().onWorker().stream())
                        .flatMap(WorkerInstanceSpec::images)
                        .forEach(image -> bin.copy(new Key(GuestKinds.IMAGE, image).specRow()));
        String owner = AutomaticMounts.ownerOf(resources, service.id());
        bin.describe(entry -> entry.withPlace(owner));
        AutomaticMounts.declared(resources, owner::equals)
                .filter(volume -> !volume.spec().inTrash()
                        && !AutomaticMounts.named(template(service)).mounts(volume.id()))
                .filter(volume -> ProjectSpec.owning(resources, volume.id()).isEmpty()
                        && volume.mounters(resources).allMatch(user -> user.id().equals(service.id())))
                .forEach(volume -> TrashedVolumes.put(bin, volume, volume.spec()));
    }

    /** Creates a saved service again with this name, given the ids of all services that return with it. */
    public static void putBack(
            TrashRestore restore,
            Resource<ElasticClusterSpec, ClusterStatus> saved,
            String name,
            Set<String> together) {
        for (VolumeMount mount : template(saved).options().volumes()) {
            if (TrashedLaunch.reclaim(restore, mount, together).isEmpty()) {
                throw CommandPreconditions.conflict(
                        "volume_erased",
                        "The volume of '%s' at %s was erased, so it cannot return as it was."
                                .formatted(saved.name(), mount.path()));
            }
        }
        ElasticSpec spec = saved.spec().definition();
        // A secret's new value makes a new version, as it would have for a service that exists.
        InstanceSpec current = SecretBindings.current(restore.resources(), spec.member());
        restore.savedRow(ElasticState.row(saved.id()))
                .ifPresent(row -> restore.write(builder -> builder.put(
                        ElasticState.row(saved.id()),
                        row.decode(ElasticState.class).restored())));
        restore.putBack(
                saved,
                name,
                new ElasticClusterSpec(
                        current.equals(spec.member())
                                ? spec
                                : spec.withMember(current).withVersion(spec.version() + 1)));
    }

    /**
     * Completes the restore of services with their domains, their versions and the volumes that none of them mounts.
     */
    public static void putBackRest(TrashRestore restore) {
        restore.entry()
                .spec()
                .dataIn(TrashSpec.DataForm.VOLUME)
                .forEach(data -> TrashedVolumes.available(restore.resources(), data.id())
                        .ifPresent(volume -> TrashedVolumes.takeOut(restore, volume)));
        TrashedLaunch.putBackDomains(restore);
        restore.putBackRows(row -> !row.startsWith(Key.SPECS));
    }

    private static WorkerInstanceSpec template(Resource<ElasticClusterSpec, ClusterStatus> service) {
        return service.spec().definition().member().onWorker().orElseThrow();
    }

    @Override
    public boolean handles(TrashSpec entry) {
        return entry.isOf(CoreKinds.CLUSTER);
    }

    @Override
    public Key restore(TrashRestore restore) {
        var saved = restore.subject(ElasticKinds.ELASTIC_CLUSTER);
        AutomaticMounts.projectOf(restore.entry().spec().place())
                .flatMap(project -> TrashRows.entryOf(restore.resources(), ElasticKinds.PROJECT.kind(), project))
                .ifPresent(project -> {
                    throw CommandPreconditions.conflict(
                            "project_in_trash",
                            "It was a part of project '%s', which is in the trash. Restore that first."
                                    .formatted(project.name()));
                });
        String name = restore.subjectName(CoreKinds.CLUSTER);
        TrashedLaunch.putBack(restore);
        putBack(restore, saved, name, Set.of(saved.id()));
        putBackRest(restore);
        rejoinProject(restore, saved.id());
        return saved.key();
    }

    /** A project that has another service in its place, or that is gone, does not get it back. */
    private static void rejoinProject(TrashRestore restore, String service) {
        String place = restore.entry().spec().place();
        for (var project : restore.resources().list(ElasticKinds.PROJECT)) {
            String prefix = AutomaticMounts.ownerIn(project.id(), "");
            String name = place.startsWith(prefix) ? place.substring(prefix.length()) : "";
            String present = project.spec().services().getOrDefault(name, service);
            if (!name.isEmpty()
                    && (present.equals(service) || !restore.resources().exists(CoreKinds.CLUSTER, present))) {
                restore.write(builder -> builder.update(project, project.spec().withService(name, service)));
                restore.note(
                        "It is a part of project '%s' again. Unless that project's file has it, the next deploy moves it back to the trash."
                                .formatted(project.name()));
            }
        }
    }
}
