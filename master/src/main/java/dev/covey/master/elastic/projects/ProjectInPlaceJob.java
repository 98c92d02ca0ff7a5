package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.projects.ProjectBundle.SavedPart;
import dev.covey.master.elastic.projects.ProjectBundle.SavedVolume;
import dev.covey.master.guests.backups.BackupFill;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.DataReplacement;
import dev.covey.master.guests.backups.ReplacedDataRestorer;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives a project the data of a backup, or the data back that such a restore has replaced. All services stop before the
 * disks are exchanged. A deploy of the version that belongs to the data then starts them in their order, so that no
 * other version ever opens it.
 */
public record ProjectInPlaceJob(BackupServices services, ProjectDeployJob deploys) implements OperationJob {
    static final String TYPE = "project-in-place-restore";
    /**
     * What to restore.
     *
     * @param repository its name, under {@link RepositorySpec#PARAMETER}; empty for the trash
     * @param source id of the backup, or of the entry of the trash
     * @param dataOnly whether the backup is of another project, whose ports, domains and variables it must not get
     */
    @StoredAt("parameters/project-in-place-restore")
    record Parameters(String project, String repository, String source, boolean dataOnly, boolean stopped) {}

    /** Returns what undoes it. */
    public static TrashRestorer restorer() {
        return new ReplacedDataRestorer(
                ElasticKinds.PROJECT,
                (restore, project) -> new KindCommand(
                        CoreKinds.OPERATION,
                        "start",
                        "project.restore",
                        context -> start(
                                context,
                                context.ids().id(),
                                new Parameters(
                                        project.name(), "", restore.entry().id(), false, false))));
    }

    /** Plans the start of the operation with this id. */
    static CommandPlan start(CommandContext context, String operation, Parameters asked) {
        Resources resources = context.resources();
        FeatureLevel.of(resources.view()).require(3, "A restore in place");
        ProjectSpec project =
                resources.find(ElasticKinds.PROJECT, asked.project()).spec();
        ProjectStop.instances(resources, project)
                .forEach(instance -> DataReplacement.requireDataInVolumes(resources, instance));
        return ProjectOperations.start(context, operation, TYPE, asked.project(), asked);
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
        Parameters asked = job.parameters(Parameters.class);
        ProjectOperations.requireNewest(job, job.resources(), asked.project());
        var restore = new Restore(job, asked, job.resources().find(ElasticKinds.PROJECT, asked.project()));
        job.stage(SavedProject.IMAGES);
        if (asked.repository().isEmpty()) {
            restore.fromTrash();
            return "the data and the version from the trash";
        }
        restore.fromBackup();
        return "Project '%s' is restored from backup %s.%s"
                .formatted(asked.project(), asked.source(), restore.undoAdvice());
    }

    /** One run of the job. */
    private final class Restore {
        private final JobContext job;
        private final Parameters asked;
        private final Resource<ProjectSpec, NoStatus> project;
        private final BackupFill fill;
        private final DataReplacement replacement;
        private final ProjectStop stop;

        Restore(JobContext job, Parameters asked, Resource<ProjectSpec, NoStatus> project) {
            this.job = job;
            this.asked = asked;
            this.project = project;
            this.fill = new BackupFill(job, services);
            this.replacement =
                    new DataReplacement(fill, project.key(), instance -> ProjectStop.isOf(project.spec(), instance));
            this.stop = new ProjectStop(fill, project);
        }

        void fromTrash() throws InterruptedException {
            DeployOrder order = repeating(job.resources()
                    .get(CoreKinds.TRASH, asked.source())
                    .map(entry -> entry.meta().createdAt()));
            commit("check", changes -> check(changes, order));
            job.stage(SavedProject.DATA);
            stop.around(() -> replacement.undo(asked.source(), stop::forgetVersions));
            deploy(order);
        }

        void fromBackup() throws IOException, InterruptedException {
            SavedProject saved = SavedProject.in(asked.repository(), project.name(), job, services);
            ProjectBundle bundle = saved.read(asked.source());
            bundle.parts().stream()
                    .filter(part -> !part.service().isEmpty())
                    .findFirst()
                    .ifPresent(part -> {
                        throw DataReplacement.notInPlace(
                                "The backup has data of service '%s' that is in no volume.".formatted(part.service()));
                    });
            DeployOrder version = asked.dataOnly()
                    ? repeating(Optional.empty())
                    : new DeployOrder(
                            project.id(),
                            project.name(),
                            "",
                            bundle.definition()
                                    .withServices(bundle.definition().services().stream()
                                            .map(service -> service.withRunsOnDeploy(false))
                                            .toList()),
                            Map.of(),
                            saved.images(bundle),
                            Optional.empty());
            DeployOrder order = asked.stopped()
                    ? version.withDefinition(ProjectDefinitions.withStopped(version.definition(), true))
                    : version;
            commit("prepare", changes -> prepare(changes, order, saved, bundle));
            job.stage(SavedProject.DATA);
            var _ = services.steps().once(job, "data", () -> {
                fill.orDiscard(project.key(), List.of(), () -> {
                    Map<String, String> pairs = read(order, saved, bundle);
                    stop.around(() -> replacement.exchange(pairs, stop::forgetVersions));
                });
                return "";
            });
            deploy(order);
        }

        /** Returns the order for the version that ran at a time, or else for the current one. */
        private DeployOrder repeating(Optional<Instant> at) throws InterruptedException {
            List<ProjectVersion> deployed = ProjectVersion.list(job.resources().view(), project.id()).stream()
                    .filter(ProjectVersion::isDeployed)
                    .toList();
            String number = services.steps()
                    .once(
                            job,
                            "version",
                            () -> Stream.concat(
                                            deployed.stream()
                                                    .filter(each -> at.filter(time -> !each.createdAt()
                                                                    .isAfter(time))
                                                            .isPresent()),
                                            deployed.stream())
                                    .findFirst()
                                    .map(each -> String.valueOf(each.number()))
                                    .orElseThrow(() -> ProjectOperations.failed(
                                            "no_version", "No version of the project was deployed completely.")));
            ProjectVersion version = deployed.stream()
                    .filter(each -> each.number() == Integer.parseInt(number))
                    .findFirst()
                    .orElseGet(deployed::getFirst);
            return new DeployOrder(
                    project.id(),
                    project.name(),
                    "",
                    version.open(project.id(), services.seals()),
                    Map.of(),
                    version.images(),
                    Optional.of(version.number()));
        }

        private void commit(String step, Consumer<ChangeSequence> work) throws InterruptedException {
            services.steps()
                    .run(job, step, ProjectPlan.command("restore", project.id(), "name " + project.name(), work));
        }

        /** Nothing is replaced if the deploy would be refused. */
        private void check(ChangeSequence changes, DeployOrder order) {
            var _ = new ProjectPlan(order, order.images(), changes.context(), services.seals());
        }

        private ProjectTarget target(Resources resources, DeployOrder order) {
            Optional<ProjectDefinition> previous = ProjectVersion.current(resources.view(), project.id())
                    .map(version -> version.open(project.id(), services.seals()));
            return new ProjectTarget(
                    project.id(), project.name(), order.definition(), order.images(), previous, Optional.empty());
        }

        /** Gives the project an empty volume for each that it has lost since the backup. */
        private void prepare(ChangeSequence changes, DeployOrder order, SavedProject saved, ProjectBundle bundle) {
            if (asked.dataOnly()) {
                return;
            }
            saved.addSecrets(changes, bundle);
            check(changes, order);
            ProjectTarget target = target(changes.resources(), order);
            new DeploySteps(target, services.seals()).prepare(changes);
            for (SavedVolume volume : bundle.parts().stream()
                    .flatMap(part -> part.volumes().stream())
                    .toList()) {
                if (volumeOf(changes.resources(), target, volume.key()).isEmpty()) {
                    SavedProject.declaredBy(project.id(), volume.key(), bundle).ifPresent(owner -> {
                        var meta = changes.context()
                                .newMeta(changes.freeName(GuestKinds.VOLUME, saved.nameOf(volume, bundle)));
                        var spec = VolumeSpec.of(volume.bytes(), "", new VolumeSpec.Origin("", "", ""))
                                .withGrowth(volume.growth().map(CopiedGrowth::growth))
                                .withDeclaredBy(Optional.of(owner));
                        changes.write(builder -> builder.create(meta, spec));
                    });
                }
            }
        }

        /** An external volume that the project only reads is not its data. */
        private Optional<String> volumeOf(Resources resources, ProjectTarget target, String key) {
            Optional<VolumeDefinition> defined = target.definition().volumes().stream()
                    .filter(volume -> volume.key().equals(key))
                    .findFirst();
            if (defined.isEmpty()) {
                return Optional.ofNullable(ProjectVolumes.all(resources, project.id(), target.owned(resources))
                                .get(key))
                        .map(PlacedVolume::id);
            }
            return defined.filter(volume -> !volume.external() || ProjectDefinitions.writesTo(target.definition(), key))
                    .map(_ -> target.volumeId(resources, key));
        }

        private Map<String, String> read(DeployOrder order, SavedProject saved, ProjectBundle bundle)
                throws InterruptedException {
            ProjectTarget target = target(job.resources(), order);
            Map<String, String> pairs = new TreeMap<>();
            for (SavedPart part : bundle.parts()) {
                List<String> volumes = new ArrayList<>();
                for (SavedVolume volume : part.volumes()) {
                    volumes.add(volumeOf(job.resources(), target, volume.key()).orElse(""));
                    if (volumes.getLast().isEmpty()) {
                        job.log("The backup's volume '%s' is left out, because it is not this project's."
                                .formatted(volume.key()));
                    }
                }
                pairs.putAll(replacement.read(
                        node -> saved.repository().source(job.resources(), node, part.backup()),
                        part.backup(),
                        volumes,
                        part.volumes().stream().map(SavedVolume::bytes).toList()));
            }
            if (pairs.isEmpty() && asked.dataOnly()) {
                throw DataReplacement.notInPlace("The backup has none of this project's volumes.");
            }
            return pairs;
        }

        private void deploy(DeployOrder order) throws InterruptedException {
            try {
                var _ = deploys.deploy(job, order, order.images());
            } catch (ProblemException e) {
                job.confirmLeadership(); // the next master goes on instead
                throw ProjectOperations.failed(
                        "restore_failed",
                        "The data is restored, but the project does not run. "
                                + e.problem().message() + undoAdvice());
            }
        }

        String undoAdvice() {
            return stop.hasReplaced() ? " Undo this with: covey trash restore project/" + project.name() : "";
        }
    }
}
