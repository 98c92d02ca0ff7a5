package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.elastic.domains.DomainEndpoints;
import dev.covey.master.elastic.projects.ProjectBundle.SavedDomain;
import dev.covey.master.elastic.projects.ProjectBundle.SavedPart;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.backups.BackupFill;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Key;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Sha256Digests;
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
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.net.SiteAddress;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a project from a backup: first its images and its data, and then its services, as a deploy does. It
 * overwrites nothing. If it fails before the project exists, it deletes the volumes that it has made.
 */
public record ProjectRestoreJob(BackupServices services, ProjectDeployJob deploys) implements OperationJob {

    static final String TYPE = "project-restore";

    /** The repository's name is under {@link RepositorySpec#PARAMETER}, so that nothing deletes from it meanwhile. */
    @StoredAt("parameters/project-restore")
    record Parameters(String project, String repository, String backup, Optional<Boolean> stopped) {}

    /** Refuses a name that a project has. */
    static void requireFree(Resources resources, String name) {
        if (resources.named(ElasticKinds.PROJECT, name).isPresent()) {
            throw CommandPreconditions.conflict(
                    "project_exists",
                    "Project '%s' exists. Restore the backup in place, or under another name.".formatted(name));
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(SavedProject.IMAGES, SavedProject.DATA, ProjectDeployJob.CHECK, ProjectDeployJob.DEPLOY);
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
        private final SavedProject saved;
        private final BackupFill fill;
        private final String id;

        Restore(JobContext job, Parameters asked) {
            this.job = job;
            this.asked = asked;
            this.saved = SavedProject.in(asked.repository(), asked.project(), job, services);
            this.fill = new BackupFill(job, services);

            this.id = UUID.nameUUIDFromBytes(Json.utf8(job.operation() + " project"))
                    .toString();
        }

        String run() throws InterruptedException, IOException {
            job.stage(SavedProject.IMAGES);
            ProjectBundle bundle = saved.read(asked.backup());
            if (!job.resources().exists(ElasticKinds.PROJECT, id)) {
                requireFree(job.resources(), asked.project());
                restoreData(bundle);
            }
            Map<String, String> withData = saved.images(bundle);

            bundle.parts().stream()
                    .filter(part -> !part.service().isEmpty())
                    .forEach(part -> withData.put(
                            part.service(),
                            job.resources()
                                    .find(GuestKinds.IMAGE, imageOf(part))
                                    .id()));
            boolean stopped = asked.stopped().orElse(false);
            ProjectDefinition definition =
                    stopped ? ProjectDefinitions.withStopped(definition(bundle), true) : definition(bundle);
            var _ = deploys.deploy(
                    job,
                    new DeployOrder(id, asked.project(), "", definition, Map.of(), withData, Optional.empty()),
                    withData);
            for (SavedDomain domain : bundle.domains()) {
                restore(domain, bundle);
            }
            return "Project '%s' is restored from backup %s.%s"
                    .formatted(
                            asked.project(),
                            asked.backup(),
                            ProjectDefinitions.isStopped(definition)
                                    ? " Start it with: covey project start " + asked.project()
                                    : "");
        }

        private String imageOf(SavedPart part) {
            return "%s/%s@%s"
                    .formatted(asked.project(), part.service(), job.operation().substring(0, 8));
        }

        private String volumeId(SavedPart part, SavedVolume volume) {
            return fill.idOf(part.backup() + " " + volume.key());
        }

        /** Of a volume that two parts have, the second copy is discarded. */
        private void restoreData(ProjectBundle bundle) throws InterruptedException {
            job.stage(SavedProject.DATA);
            Key key = new Key(ElasticKinds.PROJECT, id);
            fill.orDiscard(key, List.of(), () -> {
                for (SavedPart part : bundle.parts()) {
                    // Services that share volumes need them on one worker.
                    String node = services.steps().once(job, "worker " + part.node(), () -> worker(part.node()));
                    fill.commit("volumes " + part.backup(), key, changes -> createVolumes(changes, bundle, part, node));
                    fill.read(
                            "fill " + part.backup(),
                            saved.repository().source(job.resources(), node, part.backup()),
                            node,
                            part.volumes().stream()
                                    .map(volume -> volumeId(part, volume))
                                    .toList(),
                            Optional.of(imageOf(part))
                                    .filter(_ -> !part.service().isEmpty()));
                }
                services.steps()
                        .run(
                                job,
                                "project",
                                ProjectPlan.command(
                                        "restore",
                                        id,
                                        "name " + asked.project(),
                                        changes -> createProject(changes, bundle)));
            });
        }

        private String worker(String original) {
            return job.resources().exists(CoreKinds.NODE, original)
                            && new WorkerInventory(job.resources(), _ -> false).isOpen(original)
                    ? original
                    : BackupFill.roomiestWorker(job.resources());
        }

        private void createVolumes(CommandSequence changes, ProjectBundle bundle, SavedPart part, String node) {
            for (SavedVolume volume : part.volumes()) {
                fill.create(
                        changes,
                        volumeId(part, volume),
                        saved.nameOf(volume, bundle),
                        VolumeSpec.of(volume.bytes(), "", new VolumeSpec.Origin(node, "", ""))
                                .withGrowth(volume.growth().map(CopiedGrowth::growth)),
                        volume.growth().map(CopiedGrowth::usedBytes).orElse(0L));
            }
        }

        private void createProject(ChangeSequence changes, ProjectBundle bundle) {
            requireFree(changes.resources(), asked.project());
            ProjectSpec project = ProjectSpec.EMPTY;
            for (SavedPart part : bundle.parts()) {
                for (SavedVolume volume : part.volumes()) {
                    if (!project.volumes().containsKey(volume.key())) {
                        project = complete(changes, project, volumeId(part, volume), volume.key(), bundle);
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
            changes.add(changes.context()
                    .newTransaction()
                    .create(
                            ResourceMeta.first(
                                    id, asked.project(), changes.context().now()),
                            project));
            saved.addSecrets(changes, bundle);
        }

        /** Ends the filling of a volume, and returns the project, which owns it unless one of its services does. */
        private ProjectSpec complete(
                ChangeSequence changes, ProjectSpec project, String volumeId, String key, ProjectBundle bundle) {
            var volume = changes.resources().require(GuestKinds.VOLUME, volumeId);
            Optional<VolumeSpec.DeclaredBy> service = SavedProject.declaredBy(id, key, bundle);
            changes.write(
                    builder -> builder.update(volume, volume.spec().filledBy("").withDeclaredBy(service)));
            return service.isPresent() ? project : project.withVolume(key, new ProjectSpec.OwnedVolume(volumeId, ""));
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
                                protectFolders(service, settings);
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
                            .toList(),
                    bundle.definition().origin());
        }

        /** No backup has the host folders, so a copy beside its original would write to the original's files. */
        private void protectFolders(ServiceDefinition service, ObjectNode settings) {
            Resources resources = job.resources();
            Collection<String> own = resources
                    .get(ElasticKinds.PROJECT, id)
                    .map(project -> project.spec().services().values())
                    .orElse(List.of());
            Set<String> written = resources.stream(ElasticKinds.ELASTIC_CLUSTER)
                    .filter(other -> !own.contains(other.id()))
                    .flatMap(other -> other.spec().definition().member().onWorker().stream())
                    .flatMap(member -> member.options().hostFolders().stream())
                    .map(HostFolder::parse)
                    .filter(folder -> !folder.readOnly())
                    .map(HostFolder::source)
                    .collect(Collectors.toSet());
            List<HostFolder> folders = ProjectDefinitions.hostFolders(service);
            if (folders.stream().anyMatch(folder -> !folder.readOnly() && written.contains(folder.source()))) {
                job.log(service.name() + ": It gets its host folders read-only, because another service writes there.");
                ArrayNode readOnly = settings.putArray("hostFolders");
                folders.forEach(folder -> readOnly.add(new HostFolder(folder.source(), folder.path(), true).text()));
            }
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
            services.steps()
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
                                        services.seals()));
                                var stored = changes.resources().require(ElasticKinds.DOMAIN, added);
                                if (domain.acme().isPresent()) {
                                    TransactionBuilder builder = changes.context()
                                            .newTransaction()
                                            .update(stored, stored.spec().withAcme(domain.acme()));
                                    if (AcmeAccount.of(changes.resources().view())
                                            .isEmpty()) {
                                        AcmeAccount.generate(services.seals())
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
