package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.projects.ProjectBundle.SavedDomain;
import dev.covey.master.elastic.projects.ProjectBundle.SavedImage;
import dev.covey.master.elastic.projects.ProjectBundle.SavedPart;
import dev.covey.master.elastic.projects.ProjectBundle.SavedSecret;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.backups.BackupRun;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.BackupSubject;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Backs up a project, so that another cluster can run it without a registry. A scheduled backup holds up no deploy.
 * Instead, it waits for one, and starts again if one begins meanwhile, so that the data belongs to the saved version.
 *
 * @param project its id
 */
public record ProjectBackup(String project, String name) implements BackupSubject {
    private static final int MAX_TRIES = 3;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT = Duration.ofMinutes(30);

    /** Returns the projects that have been deployed; see {@link BackupSubject.Finder}. */
    public static List<BackupSubject> scheduled(
            Resources resources, Optional<List<Resource<WorkerInstanceSpec, InstanceStatus>>> named) {
        Optional<Set<String>> services = named.map(instances -> instances.stream()
                .flatMap(instance -> instance.spec().owner().stream())
                .map(owner -> owner.cluster())
                .collect(Collectors.toSet()));
        return resources.stream(ElasticKinds.PROJECT)
                .filter(project ->
                        ProjectVersion.current(resources.view(), project.id()).isPresent())
                .filter(project -> services.map(wanted ->
                                project.spec().services().values().stream().anyMatch(wanted::contains))
                        .orElse(true))
                .sorted(Comparator.comparing(Resource::name))
                .<BackupSubject>map(project -> new ProjectBackup(project.id(), project.name()))
                .toList();
    }

    @Override
    public String noun() {
        return "project";
    }

    @Override
    public String owner() {
        return BackupOwners.ofProject(project);
    }

    @Override
    public Stream<String> volumes(Resources resources) {
        return resources.get(ElasticKinds.PROJECT, project).stream()
                .flatMap(found -> ProjectVolumes.all(resources, project, found.spec()).values().stream())
                .map(PlacedVolume::id);
    }

    @Override
    public void afterDeletion(JobContext job, BackupServices services, Optional<Instant> newest)
            throws InterruptedException {
        services.steps()
                .run(
                        job,
                        "forget " + project,
                        ProjectPlan.command(
                                "delete-backup",
                                project,
                                "name " + name,
                                changes -> changes.updateProject(
                                        project,
                                        spec -> spec.withBackedUpAt(spec.backedUpAt()
                                                .flatMap(last ->
                                                        newest.map(left -> left.isBefore(last) ? left : last))))));
    }

    @Override
    public String save(BackupRun run) throws IOException, InterruptedException {
        JobContext job = run.job();
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Resources resources = awaitIdle(run);
            int newest = newestVersion(resources);
            ProjectVersion version = ProjectVersion.current(resources.view(), project)
                    .orElseThrow(() -> ProjectOperations.failed(
                            "no_version", "No version of the project was deployed completely."));
            var target = new ProjectTarget(
                    project,
                    name,
                    version.open(project, run.services().seals()),
                    version.images(),
                    Optional.empty(),
                    Optional.empty());
            String id = run.backupId(project + " " + newest);
            List<SavedPart> parts = saveData(run, target, resources, id);
            if (newestVersion(job.resources()) == newest) {
                saveBundle(
                        run,
                        id,
                        bundle(target, resources, version, parts, run.services().seals()));
                return id;
            }
            job.log("Project '%s' was deployed meanwhile, so its backup starts again.".formatted(name));
        }
        throw ProjectOperations.failed(
                "backup_failed", "It was deployed during each of %d tries.".formatted(MAX_TRIES));
    }

    private int newestVersion(Resources resources) {
        return ProjectVersion.list(resources.view(), project).stream()
                .mapToInt(ProjectVersion::number)
                .max()
                .orElse(0);
    }

    /** Returns the store at a moment at which nothing changes the project. Another backup waits for this one. */
    private Resources awaitIdle(BackupRun run) throws InterruptedException {
        for (long left = MAX_WAIT.dividedBy(POLL_INTERVAL); left > 0; left--) {
            Resources resources = run.job().resources();
            if (ProjectOperations.running(resources, name)
                    .allMatch(operation -> operation.spec().type().equals(ProjectBackupJob.TYPE))) {
                var _ = resources.require(ElasticKinds.PROJECT, project);
                return resources;
            }
            run.services().pause().accept(POLL_INTERVAL);
            run.job().step();
        }
        throw ProjectOperations.failed(
                "backup_failed",
                "Another operation on it has not ended in %d minutes.".formatted(MAX_WAIT.toMinutes()));
    }

    private List<SavedPart> saveData(BackupRun run, ProjectTarget target, Resources resources, String id)
            throws InterruptedException {
        JobContext job = run.job();
        JobCommandRunner steps = run.services().steps();
        List<SavedPart> parts = List.of(Json.read(
                Json.utf8(steps.once(job, "parts " + id, () -> Json.text(ProjectParts.of(target, resources, id)))),
                SavedPart[].class));
        for (SavedPart part : parts) {
            String added = steps.once(job, part.backup(), () -> {
                var source = ProjectParts.source(
                        job.resources(), target, part, run.services().seals());
                return String.valueOf(run.save(part(part.backup()), source) >> 10);
            });
            job.log("Saved %s of '%s', with %s KiB of new data."
                    .formatted(
                            Stream.concat(
                                            Stream.of(part.service()).filter(service -> !service.isEmpty()),
                                            part.volumes().stream().map(SavedVolume::key))
                                    .collect(Collectors.joining(", ")),
                            name,
                            added));
        }
        return parts;
    }

    private StoredBackup part(String id) {
        return StoredBackup.newBuilder()
                .setId(id)
                .setInstance(BackupOwners.ofParts(owner()).orElseThrow())
                .setName(name)
                .build();
    }

    /** The images are a part that all backups share until a deploy changes one of them. */
    private void saveBundle(BackupRun run, String id, ProjectBundle inline) throws IOException, InterruptedException {
        BlobStore files = run.services().images().images();
        ProjectBundle bundle = run.mayBuildOnEarlier() ? inline.withImagesApart(project) : inline;
        Optional<String> images = bundle.imageBackup();
        if (images.isPresent() && !run.has(images.get())) {
            run.save(part(images.get()), out -> bundle.writeImages(out, files));
        }
        StoredBackup backup = StoredBackup.newBuilder()
                .setId(id)
                .setInstance(owner())
                .setName(name)
                .setNeeds(images.orElse(""))
                .setDiskBytes(bundle.parts().stream()
                        .flatMap(part -> part.volumes().stream())
                        .distinct()
                        .mapToLong(SavedVolume::bytes)
                        .sum())
                .build();
        run.save(backup, out -> bundle.writeTo(out, files));
        Instant began = run.began();
        run.services()
                .steps()
                .run(
                        run.job(),
                        "record " + project,
                        ProjectPlan.command(
                                "backup",
                                project,
                                "name " + name,
                                changes -> changes.updateProject(
                                        project, spec -> spec.withBackedUpAt(Optional.of(began)))));
    }

    private static ProjectBundle bundle(
            ProjectTarget target,
            Resources resources,
            ProjectVersion version,
            List<SavedPart> parts,
            StoreSealer seals) {
        Map<String, String> digests = new TreeMap<>();
        version.images()
                .forEach((service, id) -> digests.put(
                        service, resources.require(GuestKinds.IMAGE, id).spec().digest()));
        // A volume that is on no worker yet has no part, but the folder that it will start with.
        Map<String, Resource<ImageSpec, NoStatus>> seeds = new TreeMap<>();
        target.owned(resources)
                .volumes()
                .forEach((key, volume) ->
                        resources.get(GuestKinds.IMAGE, volume.seed()).ifPresent(seed -> seeds.put(key, seed)));
        parts.forEach(part -> part.volumes().forEach(volume -> seeds.remove(volume.key())));
        ProjectDefinition definition = target.definition()
                .withVolumes(target.definition().volumes().stream()
                        .map(volume -> new VolumeDefinition(
                                volume.key(),
                                volume.name(),
                                volume.external(),
                                Optional.ofNullable(seeds.get(volume.key()))
                                        .map(seed -> seed.spec().digest())
                                        .orElse(""),
                                volume.settings()))
                        .toList());
        List<SavedImage> images = Stream.of(
                        digests.keySet().stream().map(version.images()::get),
                        version.archives().stream(),
                        seeds.values().stream().map(Resource::id))
                .flatMap(ids -> ids)
                .distinct()
                .map(id -> resources.require(GuestKinds.IMAGE, id))
                .map(image -> new SavedImage(image.name(), image.spec()))
                .toList();
        List<SavedSecret> secrets = target.definition().services().stream()
                .flatMap(service -> Stream.of(
                                service.files().stream().map(FileDefinition::secret),
                                service.settings().path("secrets").valueStream().map(name -> name.asString("")),
                                Stream.of(service.settings().path("login").asString("")))
                        .flatMap(names -> names))
                .filter(name -> !name.isEmpty())
                .distinct()
                .flatMap(name -> resources.named(GuestKinds.SECRET, name).stream())
                .map(secret -> new SavedSecret(
                        secret.name(),
                        secret.spec().user(),
                        seals.open(secret.key().specRow(), secret.spec().value())))
                .toList();
        List<SavedDomain> domains = new ArrayList<>();
        target.owned(resources)
                .services()
                .forEach((name, id) -> new SiteDirectory(resources)
                        .domainsOf(id)
                        .forEach(domain -> domains.add(saved(name, domain, seals))));
        return new ProjectBundle(
                ProjectBundle.WITH_IMAGES, definition, images, digests, secrets, domains, parts, Optional.empty());
    }

    private static SavedDomain saved(String service, Resource<DomainSpec, NoStatus> domain, StoreSealer seals) {
        DomainSpec spec = domain.spec();
        ObjectNode request = Json.object()
                .put("name", domain.name())
                .put("passthrough", spec.passthrough())
                .put("allowHttp", spec.allowHttp());
        spec.redirectTo().ifPresent(host -> request.put("redirectTo", host));
        spec.certificate()
                .ifPresent(held -> request.put("certificate", held.chain())
                        .put("key", seals.open(domain.key().specRow(), held.key())));
        return new SavedDomain(service, domain.name(), request, spec.acme());
    }
}
