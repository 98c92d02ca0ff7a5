package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.clusters.TrashedServices;
import dev.covey.master.elastic.control.ImagePruner;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.instances.TrashedLaunch;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves projects to the trash, and brings them back. A project that leaves its volumes behind stays there for as long
 * as those do, so that its next deploy finds them.
 */
public final class TrashedProjects implements TrashRestorer {
    /**
     * Moves a project to the trash in one step, or refuses. Its network and its secrets follow once its instances are
     * gone.
     */
    static void move(ChangeSequence changes, Resource<ProjectSpec, NoStatus> project, boolean withVolumes) {
        Resources resources = changes.resources();
        Set<String> services = Set.copyOf(project.spec().services().values());
        SiteDirectory sites = new SiteDirectory(resources);
        sites.checkRemoval(services.stream()
                .sorted()
                .flatMap(id -> sites.domainsOf(id).stream())
                .toList());
        TransactionBuilder builder = changes.context()
                .newTransaction()
                .expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE))
                .expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        TrashBin bin = TrashBin.of(changes.context(), builder, project, TrashSpec.TrashCause.DELETED);
        bin.move(project);
        Set<String> together =
                Stream.concat(services.stream(), Stream.of(project.id())).collect(Collectors.toSet());
        project.spec().services().values().stream()
                .flatMap(id -> resources.get(ElasticKinds.ELASTIC_CLUSTER, id).stream())
                .forEach(service -> TrashedServices.move(bin, resources, service, together));
        bin.copy(new Key(GuestKinds.NETWORK, project.spec().network()).specRow());
        project.spec().secrets().forEach(id -> bin.copy(new Key(GuestKinds.SECRET, id).specRow()));
        ImagePruner.imagesOf(project, resources).forEach(id -> bin.copy(new Key(GuestKinds.IMAGE, id).specRow()));
        ProjectVersion.list(resources.view(), project.id()).forEach(version -> bin.leave(version.row(project.id())));
        List<PlacedVolume> volumes = ProjectVolumes.all(resources, project.id(), project.spec()).values().stream()
                .distinct()
                .toList();
        if (withVolumes) {
            volumes.forEach(volume -> requireOnlyOwnUsers(resources, volume, services));
            volumes.forEach(volume -> TrashedVolumes.put(bin, volume, volume.spec()));
        } else {
            bin.describe(entry -> entry.withAwaits(volumes.stream()
                    .map(volume -> volume.resource().key().toString())
                    .toList()));
        }
        bin.close();
        changes.add(builder);
    }

    private static void requireOnlyOwnUsers(Resources resources, PlacedVolume volume, Set<String> services) {
        volume.mounters(resources)
                .filter(user -> !services.contains(user.id()))
                .findFirst()
                .ifPresent(user -> {
                    throw CommandPreconditions.conflict(
                            "in_use",
                            "Volume '%s' is also mounted by %s '%s'. Take it away from that first, or keep the volumes. Nothing was changed."
                                    .formatted(volume.name(), user.noun(), user.name()));
                });
    }

    /** Returns the entry of the last project of this name that has left volumes behind. */
    private static Optional<Resource<TrashSpec, NoStatus>> predecessor(Resources resources, String name) {
        return TrashRows.entriesWith(resources, ElasticKinds.PROJECT)
                .filter(entry ->
                        entry.name().equals(name) && !entry.spec().awaits().isEmpty())
                .max(Comparator.comparing(Resource::id));
    }

    /**
     * Returns what a new project starts with: the volumes that its predecessor has left and nothing has taken since.
     */
    static ProjectSpec inheritance(Resources resources, String name) {
        return predecessor(resources, name)
                .filter(entry -> entry.spec().awaits().stream()
                        .flatMap(key -> KindCatalog.parseKey(key).stream())
                        .flatMap(key -> resources.get(GuestKinds.VOLUME, key.id()).stream())
                        .anyMatch(volume -> !volume.spec().inTrash()))
                .map(entry -> {
                    ProjectSpec old = TrashRows.saved(resources.view(), entry, ElasticKinds.PROJECT)
                            .getFirst()
                            .spec();
                    Map<String, OwnedVolume> volumes = new TreeMap<>(old.volumes());
                    volumes.values()
                            .removeIf(each -> resources
                                    .get(GuestKinds.VOLUME, each.id())
                                    .filter(volume -> !volume.spec().inTrash()
                                            && ProjectSpec.owning(resources, each.id())
                                                    .isEmpty())
                                    .filter(volume -> PlacedVolume.of(resources, volume)
                                            .mounters(resources)
                                            .allMatch(user ->
                                                    entry.spec().sharers().contains(user.id())))
                                    .isEmpty());
                    return ProjectSpec.EMPTY.withSource(old.source()).withVolumes(volumes);
                })
                .orElse(ProjectSpec.EMPTY);
    }

    /** Gives a new project the automatic volumes of its predecessor too, whose entry can then expire. */
    static void succeed(ChangeSequence changes, String id, String name) {
        var entry = predecessor(changes.resources(), name);
        changes.write(builder -> {
            AutomaticMounts.declared(changes.resources(), _ -> true)
                    .filter(volume -> !volume.spec().inTrash())
                    .forEach(volume -> {
                        VolumeSpec.DeclaredBy by = volume.spec().declaredBy().orElseThrow();
                        String service = by.owner().substring(by.owner().indexOf('/') + 1);
                        boolean left = isOrphan(changes.resources(), volume.spec())
                                ? volume.name().equals(AutomaticMounts.nameOf(name + "-" + service, by.path()))
                                        && volume.mounters(changes.resources())
                                                .findAny()
                                                .isEmpty()
                                : entry.filter(old -> by.owner()
                                                .equals(AutomaticMounts.ownerIn(
                                                        old.spec().subjectId(), service)))
                                        .isPresent();
                        if (left) {
                            builder.update(
                                    volume.resource(),
                                    volume.spec()
                                            .withDeclaredBy(Optional.of(new VolumeSpec.DeclaredBy(
                                                    AutomaticMounts.ownerIn(id, service), by.path()))));
                        }
                    });
            entry.ifPresent(old -> builder.update(old, old.spec().withAwaits(List.of())));
        });
    }

    /** Returns whether Covey gave a volume to a project that is gone for good. Only its name can tell whose it was. */
    static boolean isOrphan(Resources resources, VolumeSpec volume) {
        return volume.declaredBy()
                .flatMap(by -> AutomaticMounts.projectOf(by.owner()))
                .filter(project -> resources.get(ElasticKinds.PROJECT, project).isEmpty()
                        && TrashRows.entryOf(resources, ElasticKinds.PROJECT.kind(), project)
                                .isEmpty())
                .isPresent();
    }

    @Override
    public boolean handles(TrashSpec entry) {
        return entry.isOf(ElasticKinds.PROJECT) && entry.cause() == TrashSpec.TrashCause.DELETED;
    }

    @Override
    public Key restore(TrashRestore restore) {
        var saved = restore.subject(ElasticKinds.PROJECT);
        String name = restore.subjectName(ElasticKinds.PROJECT);
        FieldChecks.that(name.matches(ProjectDefinition.NAME), "name", "up to 40 small letters, digits, - and _", name);
        Stream.of(saved.name(), name).forEach(each -> ProjectOperations.requireIdle(restore.resources(), each, ""));
        Map<String, OwnedVolume> volumes = new TreeMap<>(saved.spec().volumes());
        volumes.values()
                .removeIf(each ->
                        ProjectSpec.owning(restore.resources(), each.id()).isPresent());
        TrashedLaunch.putBack(restore);
        Set<String> services = Set.copyOf(saved.spec().services().values());
        for (var service : restore.saved(ElasticKinds.ELASTIC_CLUSTER)) {
            String wanted = service.name().startsWith(saved.name() + "-")
                    ? name + service.name().substring(saved.name().length())
                    : service.name();
            TrashedServices.putBack(restore, service, restore.freeName(CoreKinds.CLUSTER, wanted), services);
        }
        TrashedServices.putBackRest(restore);
        // A volume that no service mounts may have been deleted by itself since.
        volumes.values()
                .removeIf(each -> restore.resources()
                        .get(GuestKinds.VOLUME, each.id())
                        .filter(volume -> !volume.spec().inTrash())
                        .isEmpty());
        restore.putBack(saved, name, saved.spec().withVolumes(volumes));
        shareUploads(restore, name);
        return saved.key();
    }

    /** A project finds its files and built images by its name, so one that returns under another name needs its own. */
    private static void shareUploads(TrashRestore restore, String name) {
        for (var image : restore.saved(GuestKinds.IMAGE)) {
            if (image.meta().labels().containsKey(ProjectSpec.UPLOAD_LABEL)
                    && ProjectUploads.find(
                                    restore.resources(), name, image.spec().digest())
                            .isEmpty()) {
                ResourceMeta meta = restore.context()
                        .newMeta(restore.freeName(
                                GuestKinds.IMAGE,
                                "%s/restored@%.12s".formatted(name, image.spec().digest())));
                restore.write(
                        builder -> builder.create(meta.labelled(Map.of(ProjectSpec.UPLOAD_LABEL, name)), image.spec()));
            }
        }
    }
}
