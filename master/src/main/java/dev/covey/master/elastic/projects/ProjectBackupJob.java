package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.projects.ProjectBundle.SavedDomain;
import dev.covey.master.elastic.projects.ProjectBundle.SavedImage;
import dev.covey.master.elastic.projects.ProjectBundle.SavedPart;
import dev.covey.master.elastic.projects.ProjectBundle.SavedSecret;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.backups.RepositoryArchives;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Backs up a project, so that another cluster can run it without a registry. The volumes on one worker are saved from
 * one moment. A service with data outside volumes is saved by itself, as an instance is.
 */
public record ProjectBackupJob(JobDependencies jobs) implements OperationJob {

    static final String TYPE = "project-backup";

    private static final String DATA = "Save its data";
    private static final String BUNDLE = "Save its images, files, secrets and domains";
    private static final String RETAIN = "Delete old backups";

    /** The repository's name is under {@link RepositorySpec#PARAMETER}, so that other operations wait for this one. */
    @StoredAt("parameters/project-backup")
    record Parameters(String project, String repository) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(DATA, BUNDLE, RETAIN);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException, IOException {
        Parameters asked = job.parameters(Parameters.class);
        Resources resources = job.resources();
        ProjectOperations.requireIdle(resources, asked.project(), job.operation());
        var project = resources.find(ElasticKinds.PROJECT, asked.project());
        ProjectVersion version = ProjectVersion.current(resources.view(), project.id())
                .orElseThrow(() ->
                        ProjectOperations.failed("no_version", "No version of the project was deployed completely."));
        var target = new ProjectTarget(
                project.id(),
                project.name(),
                version.open(project.id(), jobs.seals()),
                version.images(),
                Optional.empty(),
                Optional.empty());
        var repository =
                RepositoryArchives.find(resources, Optional.of(asked.repository()), jobs.broker(), jobs.seals());
        String id =
                Sha256Digests.hex(job.operation() + " " + job.spec().attempt()).substring(0, 12);
        job.stage(DATA);
        List<SavedPart> parts = List.of(Json.read(
                Json.utf8(jobs.steps().once(job, "parts", () -> Json.text(parts(target, resources, id)))),
                SavedPart[].class));
        for (SavedPart part : parts) {
            StoredBackup backup = StoredBackup.newBuilder()
                    .setId(part.backup())
                    .setInstance(ProjectBundle.partOwner(project.id()))
                    .setName(project.name())
                    .build();
            String added = jobs.steps()
                    .once(
                            job,
                            part.backup(),
                            () -> String.valueOf(
                                    repository.save(job, backup, source(job.resources(), target, part), jobs.tasks())
                                            >> 10));
            job.log("Saved %s, with %s KiB of new data."
                    .formatted(
                            Stream.concat(
                                            Stream.of(part.service()).filter(name -> !name.isEmpty()),
                                            part.volumes().stream().map(SavedVolume::key))
                                    .collect(Collectors.joining(", ")),
                            added));
        }
        job.stage(BUNDLE);
        ProjectBundle bundle = bundle(target, resources, version, parts);
        StoredBackup backup = StoredBackup.newBuilder()
                .setId(id)
                .setInstance(ProjectBundle.owner(project.id()))
                .setName(project.name())
                .setDiskBytes(parts.stream()
                        .flatMap(part -> part.volumes().stream())
                        .distinct()
                        .mapToLong(SavedVolume::bytes)
                        .sum())
                .build();
        var _ = repository.save(job, step("bundle"), backup, out -> bundle.writeTo(out, jobs.images()), jobs.tasks());
        Instant began =
                resources.require(CoreKinds.OPERATION, job.operation()).meta().createdAt();
        jobs.steps()
                .run(
                        job,
                        "record",
                        ProjectPlan.command(
                                "backup",
                                project.id(),
                                "name " + project.name(),
                                changes -> changes.updateProject(
                                        project.id(), spec -> spec.withBackedUpAt(Optional.of(began)))));
        job.stage(RETAIN);
        retain(job, repository, project.id());
        return "Project '%s' is saved as backup %s.".formatted(project.name(), id);
    }

    private String step(String name) {
        return name + " " + jobs.clock().nanos();
    }

    /** The rules apply to whole backups. A part goes when its bundle has gone, or has never been saved. */
    private void retain(JobContext job, RepositoryArchives repository, String project) throws InterruptedException {
        repository.retain(job, step("retain"), ProjectBundle.owner(project));
        List<StoredBackup> all = repository.list(job.resources());
        for (StoredBackup part : all) {
            if (part.getInstance().equals(ProjectBundle.partOwner(project))
                    && all.stream().noneMatch(bundle -> part.getId().startsWith(bundle.getId() + "-"))) {
                repository.delete(job, step("delete"), part.getId());
            }
        }
    }

    private static List<SavedPart> parts(ProjectTarget target, Resources resources, String id) {
        Map<String, String> keys = new LinkedHashMap<>();
        target.definition()
                .volumes()
                .forEach(volume -> keys.put(target.volumeId(resources, volume.key()), volume.key()));
        ProjectVolumes.all(resources, target.id(), target.owned(resources))
                .forEach((key, volume) -> keys.putIfAbsent(volume.id(), key));
        // A volume that stays at a VOLUME without a name in the file must return there.
        target.owned(resources)
                .services()
                .keySet()
                .forEach(name -> automaticMounts(resources, target, name)
                        .forEach(mount -> keys.put(mount.getValue(), mount.getKey())));
        Function<PlacedVolume, SavedVolume> saved = volume -> new SavedVolume(
                keys.getOrDefault(volume.id(), volume.name()), volume.spec().bytes(), volume.copiedGrowth());
        Set<String> done = new HashSet<>();
        List<SavedPart> parts = new ArrayList<>();
        target.owned(resources)
                .services()
                .forEach((name, service) -> ProjectPlan.members(resources, service)
                        .filter(_ -> !ProjectPlan.pathsOutsideVolumes(resources, service)
                                .isEmpty())
                        .forEach(member -> {
                            List<PlacedVolume> volumes = PlacedVolume.attachedTo(resources, member.spec());
                            volumes.forEach(volume -> done.add(volume.id()));
                            parts.add(new SavedPart(
                                    id + "-" + parts.size(),
                                    member.status().orElseThrow().node(),
                                    name,
                                    volumes.stream().map(saved).toList()));
                        }));
        Map<String, List<PlacedVolume>> byWorker = keys.keySet().stream()
                .filter(volume -> !done.contains(volume))
                .flatMap(volume -> resources.get(GuestKinds.VOLUME, volume).stream())
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.location().provisioned())
                .collect(Collectors.groupingBy(volume -> volume.location().node(), TreeMap::new, Collectors.toList()));
        byWorker.forEach((node, volumes) -> inGroups(resources, volumes)
                .forEach(some -> parts.add(new SavedPart(
                        id + "-" + parts.size(),
                        node,
                        "",
                        some.stream().map(saved).toList()))));
        return parts;
    }

    /** A snapshot has a limited number of volumes. If there are more, those of one instance stay together. */
    private static Collection<List<PlacedVolume>> inGroups(Resources resources, List<PlacedVolume> volumes) {
        return volumes.size() <= InstanceOptions.MAX_VOLUMES
                ? List.of(volumes)
                : volumes.stream()
                        .collect(Collectors.groupingBy(
                                volume -> volume.users(resources).stream()
                                        .map(Resource::id)
                                        .findFirst()
                                        .orElse(volume.id()),
                                TreeMap::new,
                                Collectors.toList()))
                        .values();
    }

    private ArchiveTransfer.End source(Resources resources, ProjectTarget target, SavedPart part) {
        if (!part.service().isEmpty()) {
            String service =
                    target.existing(resources, part.service()).map(Resource::id).orElse("");
            var member = ProjectPlan.members(resources, service)
                    .findFirst()
                    .orElseThrow(() -> ProjectOperations.failed(
                            "backup_failed", "Service '%s' has no instance.".formatted(part.service())));
            return InstanceManifest.source(resources, member.id(), jobs.seals());
        }

        var source =
                ArchiveRequest.InstanceSource.newBuilder().setManifest("{}").setSparse(true);
        for (SavedVolume volume : part.volumes()) {
            boolean defined = target.definition().volumes().stream()
                    .anyMatch(each -> each.key().equals(volume.key()));
            source.addVolumes(
                            defined ? target.volumeId(resources, volume.key()) : idOf(resources, target, volume.key()))
                    .addSizes(volume.bytes());
        }
        return new ArchiveTransfer.End(
                part.node(), ArchiveRequest.newBuilder().setInstance(source).build());
    }

    private static String idOf(Resources resources, ProjectTarget target, String key) {
        return target.owned(resources).services().keySet().stream()
                .flatMap(name -> automaticMounts(resources, target, name))
                .filter(mount -> mount.getKey().equals(key))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(
                        () -> Objects.requireNonNull(ProjectVolumes.all(resources, target.id(), target.owned(resources))
                                        .get(key))
                                .id());
    }

    /** Returns the key and the id of each volume that a service mounts although the file does not have it. */
    private static Stream<Map.Entry<String, String>> automaticMounts(
            Resources resources, ProjectTarget target, String service) {
        return target
                .existing(resources, service)
                .flatMap(found -> found.spec().definition().member().onWorker())
                .stream()
                .flatMap(template -> template.options().volumes().stream())
                .filter(mount -> mount.automatic()
                        && target.definition().volumes().stream()
                                .noneMatch(volume ->
                                        target.volumeId(resources, volume.key()).equals(mount.volume())))
                .map(mount -> Map.entry(ProjectDefinitions.DECLARED_VOLUME + service + mount.path(), mount.volume()));
    }

    private ProjectBundle bundle(
            ProjectTarget target, Resources resources, ProjectVersion version, List<SavedPart> parts) {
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
                        jobs.seals().open(secret.key().specRow(), secret.spec().value())))
                .toList();
        List<SavedDomain> domains = new ArrayList<>();
        target.owned(resources)
                .services()
                .forEach((name, id) ->
                        new SiteDirectory(resources).domainsOf(id).forEach(domain -> domains.add(saved(name, domain))));
        return new ProjectBundle(ProjectBundle.FORMAT, definition, images, digests, secrets, domains, parts);
    }

    private SavedDomain saved(String service, Resource<DomainSpec, NoStatus> domain) {
        DomainSpec spec = domain.spec();
        ObjectNode request = Json.object()
                .put("name", domain.name())
                .put("passthrough", spec.passthrough())
                .put("allowHttp", spec.allowHttp());
        spec.redirectTo().ifPresent(host -> request.put("redirectTo", host));
        spec.certificate()
                .ifPresent(held -> request.put("certificate", held.chain())
                        .put("key", jobs.seals().open(domain.key().specRow(), held.key())));
        return new SavedDomain(service, domain.name(), request, spec.acme());
    }
}
