package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.elastic.domains.DomainEndpoints;
import dev.covey.master.elastic.projects.ProjectBundle.SavedDomain;
import dev.covey.master.elastic.projects.ProjectBundle.SavedImage;
import dev.covey.master.elastic.projects.ProjectBundle.SavedPart;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.backups.RepositoryArchives;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.guests.secrets.SecretKind;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.DisplayNames;
import dev.covey.model.ResourceMeta;
import dev.covey.model.StoredAt;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.net.SiteAddress;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeReply;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a project from a backup: first its images and its data, and then its services, as a deploy does. It
 * overwrites nothing. If it fails before the project exists, it deletes the volumes that it has made.
 */
public record ProjectRestoreJob(JobDependencies jobs, ProjectDeployJob deploys) implements OperationJob {

    static final String TYPE = "project-restore";

    private static final String IMAGES = "Restore its images and files";
    private static final String DATA = "Restore its data";

    /** The repository's name is under {@link RepositorySpec#PARAMETER}, so that nothing deletes from it meanwhile. */
    @StoredAt("parameters/project-restore")
    record Parameters(String project, String repository, String backup) {}

    /** Refuses a name that a project has. */
    static void requireFree(Resources resources, String name) {
        if (resources.named(ElasticKinds.PROJECT, name).isPresent()) {
            throw CommandPreconditions.conflict(
                    "project_exists",
                    "Project '%s' exists. Restore the backup under another name, or delete the project first."
                            .formatted(name));
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(IMAGES, DATA, ProjectDeployJob.CHECK, ProjectDeployJob.DEPLOY);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException, IOException {
        return new Restore(job, job.parameters(Parameters.class)).run();
    }

    /** One run of the job. */
    private final class Restore {
        private final JobContext job;
        private final Parameters asked;
        private final RepositoryArchives repository;
        private final String id;

        Restore(JobContext job, Parameters asked) {
            this.job = job;
            this.asked = asked;
            this.repository = RepositoryArchives.find(
                    job.resources(), Optional.of(asked.repository()), jobs.broker(), jobs.seals());
            this.id = UUID.nameUUIDFromBytes(Json.utf8(job.operation() + " project"))
                    .toString();
        }

        String run() throws InterruptedException, IOException {
            job.stage(IMAGES);
            ProjectBundle bundle = readBundle();
            if (!job.resources().exists(ElasticKinds.PROJECT, id)) {
                requireFree(job.resources(), asked.project());
                restoreData(bundle);
            }
            Map<String, String> images = new TreeMap<>();
            bundle.serviceImages()
                    .forEach((service, digest) -> images.put(
                            service,
                            ProjectUploads.find(job.resources(), asked.project(), digest)
                                    .orElseThrow()
                                    .id()));
            Map<String, String> withData = new TreeMap<>(images);
            bundle.parts().stream()
                    .filter(part -> !part.service().isEmpty())
                    .forEach(part -> withData.put(
                            part.service(),
                            job.resources()
                                    .find(GuestKinds.IMAGE, imageOf(part))
                                    .id()));
            ProjectDefinition definition = definition(bundle);
            var _ = deploys.deploy(
                    job,
                    new DeployOrder(id, asked.project(), "", definition, Map.of(), withData, Optional.empty()),
                    withData);
            for (SavedDomain domain : bundle.domains()) {
                restore(domain, bundle);
            }
            return "Project '%s' is restored from backup %s.".formatted(asked.project(), asked.backup());
        }

        /** Also restores the images. */
        private ProjectBundle readBundle() throws IOException, InterruptedException {
            ProjectBundle bundle = repository.read(job, "bundle " + jobs.clock().nanos(), asked.backup(), in -> {
                ProjectBundle read = ProjectBundle.read(in);
                return read.imageBackup().isPresent() ? read : readImages(read, in);
            });
            Optional<String> images = bundle.imageBackup();
            return images.isEmpty()
                    ? bundle
                    : repository.read(
                            job, "images " + jobs.clock().nanos(), images.get(), in -> readImages(bundle, in));
        }

        private ProjectBundle readImages(ProjectBundle bundle, InputStream in)
                throws IOException, InterruptedException {
            // Masters keep only the files that an image lists.
            for (SavedImage image : bundle.images()) {
                register(image, false);
            }
            for (ImageBlob blob : bundle.blobs()) {
                jobs.images().append(blob.digest(), blob.bytes(), in);
            }

            for (SavedImage image : bundle.images()) {
                register(image, true);
            }
            return bundle;
        }

        private void register(SavedImage image, boolean complete) throws InterruptedException {
            ImageSpec old = image.spec();
            String name = "%s/%s@%.12s"
                    .formatted(
                            asked.project(),
                            DisplayNames.prefix(image.name().replaceAll(".*/|@.*", ""), 50),
                            old.digest());
            var spec = new ImageSpec(
                    old.digest(),
                    old.bytes(),
                    old.layout(),
                    complete,
                    Optional.empty(),
                    old.pulled()
                            .map(pulled -> new PulledImage(
                                    name, pulled.reference(), "", true, pulled.layers(), pulled.declares())));
            jobs.steps()
                    .run(
                            job,
                            "image %.12s %s".formatted(old.digest(), complete),
                            ProjectUploads.register(asked.project(), name, spec));
        }

        private String imageOf(SavedPart part) {
            return "%s/%s@%s"
                    .formatted(asked.project(), part.service(), job.operation().substring(0, 8));
        }

        private String volumeId(SavedPart part, SavedVolume volume) {
            return UUID.nameUUIDFromBytes(Json.utf8("%s %d %s %s"
                            .formatted(job.operation(), job.spec().attempt(), part.backup(), volume.key())))
                    .toString();
        }

        private void restoreData(ProjectBundle bundle) throws InterruptedException {
            job.stage(DATA);
            boolean created = false;
            try {
                for (SavedPart part : bundle.parts()) {
                    // Services that share volumes need them on one worker.
                    String node = jobs.steps().once(job, "worker " + part.node(), () -> worker(part.node()));
                    jobs.steps()
                            .run(
                                    job,
                                    "volumes " + part.backup(),
                                    ProjectPlan.command(
                                            "restore",
                                            id,
                                            "name " + asked.project(),
                                            changes -> createVolumes(changes, bundle, part, node)));
                    var _ = jobs.steps().once(job, "filled " + part.backup(), () -> fill(part, node));
                }
                jobs.steps()
                        .run(
                                job,
                                "project",
                                ProjectPlan.command(
                                        "restore",
                                        id,
                                        "name " + asked.project(),
                                        changes -> createProject(changes, bundle)));
                created = true;
            } finally {
                if (!created && !job.isSuspended()) {
                    jobs.steps()
                            .run(
                                    job,
                                    "discard",
                                    ProjectPlan.command(
                                            "restore", id, "name " + asked.project(), this::discardVolumes));
                }
            }
        }

        private String worker(String original) {
            WorkerInventory workers = new WorkerInventory(job.resources(), _ -> false);
            return job.resources().view().ids(CoreKinds.NODE).stream()
                    .filter(workers::isOpen)
                    .max(Comparator.<String, Boolean>comparing(original::equals)
                            .thenComparingLong(workers::freeDiskBytes))
                    .orElseThrow(() -> ProjectOperations.failed("no_worker", "No worker for instances is ready."));
        }

        private void createVolumes(ChangeSequence changes, ProjectBundle bundle, SavedPart part, String node) {
            for (SavedVolume volume : part.volumes()) {
                VolumeSpec spec = VolumeSpec.of(volume.bytes(), "", new VolumeSpec.Origin(node, "", ""))
                        .withGrowth(volume.growth().map(CopiedGrowth::growth));
                VolumeRoom.require(
                        changes.resources(),
                        spec,
                        node,
                        spec.reservedBytes(
                                volume.growth().map(CopiedGrowth::usedBytes).orElse(0L)));
                VolumeDefinition named = bundle.definition().volumes().stream()
                        .filter(each -> each.key().equals(volume.key()))
                        .findFirst()
                        .orElseGet(() -> new VolumeDefinition(volume.key(), "", false, "", Json.object()));
                ResourceMeta meta = ResourceMeta.first(
                        volumeId(part, volume),
                        changes.freeName(GuestKinds.VOLUME, ProjectVolumes.nameOf(asked.project(), named)),
                        changes.context().now());
                changes.add(changes.context().newTransaction().create(meta, spec.filledBy(job.operation())));
            }
        }

        /** Returns the part's id. */
        private String fill(SavedPart part, String node) throws InterruptedException {
            var sink = new ArchiveTransfer.End(
                    node,
                    ArchiveRequest.newBuilder()
                            .setFill(ArchiveRequest.VolumeSink.newBuilder()
                                    .addAllVolumes(part.volumes().stream()
                                            .map(volume -> volumeId(part, volume))
                                            .toList()))
                            .build());
            String step = "fill " + part.backup();
            try (var transfer = ArchiveTransfer.between(
                    job, step, repository.source(job.resources(), part.backup()), sink, jobs.broker(), jobs.tasks())) {
                var _ = transfer.next(); // the manifest
                if (transfer.next().getArchive().getFilledDisks()
                        != part.volumes().size()) {
                    throw ProjectOperations.failed("restore_failed", "A part of the backup lacks a volume.");
                }
                for (NodeReply reply = transfer.next(); !reply.hasExitCode(); reply = transfer.next()) {
                    if (reply.hasContent()) {
                        var image = new ImageSpec(
                                reply.getContent().getDigest(),
                                reply.getContent().getLength(),
                                ImageSpec.Layout.ARCHIVE,
                                false);
                        deploys.images().receiver().store(job, transfer.sink(), imageOf(part), image);
                    }
                }
                return part.backup();
            } catch (IOException e) {
                throw ProjectOperations.failed(
                        "restore_failed",
                        "Cannot store the files of service '%s': %s.".formatted(part.service(), e.getMessage()));
            }
        }

        /** A volume that two parts have is taken from the first. */
        private void createProject(ChangeSequence changes, ProjectBundle bundle) {
            requireFree(changes.resources(), asked.project());
            ProjectSpec project = ProjectSpec.EMPTY;
            for (SavedPart part : bundle.parts()) {
                for (SavedVolume saved : part.volumes()) {
                    if (!project.volumes().containsKey(saved.key())) {
                        project = complete(changes, project, volumeId(part, saved), saved.key(), bundle);
                    }
                }
                changes.resources()
                        .named(GuestKinds.IMAGE, imageOf(part))
                        .ifPresent(image -> changes.add(changes.context()
                                .newTransaction()
                                .update(
                                        image,
                                        image.meta()
                                                .labelled(Map.of(ProjectSpec.UPLOAD_LABEL, asked.project()))
                                                .next(),
                                        image.spec())));
            }
            discardVolumes(changes);
            changes.add(changes.context()
                    .newTransaction()
                    .create(
                            ResourceMeta.first(
                                    id, asked.project(), changes.context().now()),
                            project));
            bundle.secrets().stream()
                    .filter(secret -> changes.resources()
                            .named(GuestKinds.SECRET, secret.name())
                            .isEmpty())
                    .forEach(secret -> changes.add(new SecretKind(jobs.seals(), List.of())
                            .declare()
                            .command("create", WriteRequest.of("", Json.tree(secret)))));
        }

        /**
         * Returns the service and the VOLUME that a saved volume belongs to, if the project's file does not name it.
         */
        private Optional<VolumeSpec.DeclaredBy> declaredBy(String key, ProjectBundle bundle) {
            return Optional.of(key)
                    .filter(_ -> key.startsWith(ProjectDefinitions.DECLARED_VOLUME)
                            && bundle.definition().volumes().stream()
                                    .noneMatch(volume -> volume.key().equals(key)))
                    .map(_ -> new VolumeSpec.DeclaredBy(
                            AutomaticMounts.ownerIn(
                                    id, key.substring(ProjectDefinitions.DECLARED_VOLUME.length(), key.indexOf('/'))),
                            key.substring(key.indexOf('/'))));
        }

        /** Ends the filling of a volume, and returns the project, which owns it unless one of its services does. */
        private ProjectSpec complete(
                ChangeSequence changes, ProjectSpec project, String volumeId, String key, ProjectBundle bundle) {
            var volume = changes.resources().require(GuestKinds.VOLUME, volumeId);
            Optional<VolumeSpec.DeclaredBy> service = declaredBy(key, bundle);
            changes.write(
                    builder -> builder.update(volume, volume.spec().filledBy("").withDeclaredBy(service)));
            return service.isPresent() ? project : project.withVolume(key, new ProjectSpec.OwnedVolume(volumeId, ""));
        }

        private void discardVolumes(ChangeSequence changes) {
            changes.resources().list(GuestKinds.VOLUME).stream()
                    .filter(volume -> volume.spec().filling().equals(job.operation()))
                    .forEach(volume -> {
                        TransactionBuilder builder = changes.context().newTransaction();
                        PlacedVolume.of(changes.resources(), volume).delete(builder);
                        changes.add(builder);
                    });
        }

        /**
         * The restored project owns a copy of each volume, so it never writes to the original's. Its domains follow
         * when it is healthy, and a port that is in use becomes a free one.
         */
        private ProjectDefinition definition(ProjectBundle bundle) {
            List<String> withData =
                    bundle.parts().stream().map(SavedPart::service).toList();
            return new ProjectDefinition(
                    bundle.definition().services().stream()
                            .map(service -> {
                                ObjectNode settings = withFreePorts(service);
                                return service.withDomains(List.of())
                                        .withRunsOnDeploy(false)
                                        .withSettings(
                                                withData.contains(service.name())
                                                        ? settings.put("stateful", true)
                                                        : settings);
                            })
                            .toList(),
                    bundle.definition().volumes().stream()
                            .map(volume -> new VolumeDefinition(
                                    volume.key(),
                                    "",
                                    false,
                                    volume.seed(),
                                    volume.settings().deepCopy().retain("bytes")))
                            .toList());
        }

        private ObjectNode withFreePorts(ServiceDefinition service) {
            ObjectNode settings = service.settings().deepCopy();
            if (ProjectDeployJob.versionOf(job.resources(), job, id).isEmpty()) {
                boolean site = settings.path("port").asInt(0) == SharedPorts.HTTP
                        && settings.path("protocol").asString("http").equals("http");
                if (!site) {
                    freePort(service, settings, "port", false);
                }
                settings.path("hostPorts")
                        .forEach(port -> freePort(
                                service,
                                (ObjectNode) port,
                                "outside",
                                port.path("protocol").asString("").equals("udp")));
            }
            return settings;
        }

        private void freePort(ServiceDefinition service, ObjectNode holder, String field, boolean udp) {
            int port = holder.path(field).asInt(0);
            if (port != 0
                    && ClaimRegistry.of(job.resources())
                            .all()
                            .anyMatch(claim -> claim.item().equals(new ClaimedItem.Port(port, udp)))) {
                job.log("%s: Port %d is in use, so it gets a free one.".formatted(service.name(), port));
                holder.putIfAbsent(field.equals("port") ? "instancePort" : "inside", holder.get(field));
                holder.put(field, 0);
            }
        }

        private void restore(SavedDomain domain, ProjectBundle bundle) throws InterruptedException {
            String service = job.resources()
                    .require(ElasticKinds.PROJECT, id)
                    .spec()
                    .services()
                    .getOrDefault(domain.service(), "");
            var existing = job.resources().named(ElasticKinds.DOMAIN, domain.name());
            if (existing.isPresent()) {
                if (!existing.get().spec().cluster().equals(service)) {
                    job.log("Domain '%s' stays with the service that has it now.".formatted(domain.name()));
                }
                return;
            }
            boolean declared = bundle.definition().services().stream()
                    .flatMap(each -> each.domains().stream())
                    .anyMatch(each -> SiteAddress.parse(each.name()).toString().equals(domain.name()));
            jobs.steps()
                    .run(
                            job,
                            "domain %.16s".formatted(Sha256Digests.hex(domain.name())),
                            ProjectPlan.command("restore", id, "name " + asked.project(), changes -> {
                                var request =
                                        RequestBinder.read(domain.request(), DomainEndpoints.AddDomainRequest.class);
                                String added = changes.add(DomainEndpoints.adding(
                                        service,
                                        request,
                                        changes.context().ids().id(),
                                        jobs.seals()));
                                var stored = changes.resources().require(ElasticKinds.DOMAIN, added);
                                if (domain.acme().isPresent()) {
                                    TransactionBuilder builder = changes.context()
                                            .newTransaction()
                                            .update(stored, stored.spec().withAcme(domain.acme()));
                                    if (AcmeAccount.of(changes.resources().view())
                                            .isEmpty()) {
                                        AcmeAccount.generate(jobs.seals())
                                                .putIfAbsent(changes.resources().view(), builder);
                                    }
                                    changes.add(builder);
                                }
                                changes.updateProject(
                                        id,
                                        project -> declared
                                                ? project.withDomains(
                                                        Stream.concat(project.domains().stream(), Stream.of(added))
                                                                .toList())
                                                : project);
                            }));
        }
    }
}
