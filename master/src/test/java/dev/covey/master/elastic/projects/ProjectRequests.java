package dev.covey.master.elastic.projects;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.StoredBackup;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The commands of {@link ProjectEndpoints}, for tests without an API.
 *
 * @param operation the id that the operation will have
 */
public record ProjectRequests(String operation, String project, BlobStore blobs, StoreSealer seals) {
    /**
     * Deploys a Compose file that needs no other files. Its images are those that the cluster has, so none is pulled.
     */
    public Command deploy(String compose) {
        ProjectDefinition file = ProjectFixture.definition(compose);
        ProjectDefinition definition = file.withServices(file.services().stream()
                .map(service -> service.withImage(service.image().replace("docker.io/", "")))
                .toList());
        return new StartProjectDeploy(
                operation,
                context -> StartProjectDeploy.deploying(project, ProjectFixture.SOURCE, definition, context),
                true,
                seals);
    }

    /** Deploys a kept version again, by default the one before the current version. */
    public Command rollBack(Optional<Integer> version) {
        return new StartProjectDeploy(
                operation, context -> StartProjectDeploy.repeating(project, version, context, seals), true, seals);
    }

    public Command delete(boolean volumes) {
        return start(ProjectDeleteJob.TYPE, context -> {
            var found = context.resources().find(ElasticKinds.PROJECT, project);
            var asked = new ProjectDeleteJob.Parameters(project, found.id(), volumes);
            context.dataLoss()
                    .check(
                            context.resources(),
                            ProjectDeleteJob.trashing(asked)
                                    .plan(context)
                                    .builder()
                                    .changes());
            return asked;
        });
    }

    /** Backs the project up to the only repository. */
    public Command backUp() {
        return start(ProjectBackupJob.TYPE, context -> new ProjectBackupJob.Parameters(project, repository(context)));
    }

    /**
     * Gives the project the newest backup of one, as a new project or in place.
     *
     * @param backups those of the only repository, newest first
     */
    public Command restore(String original, List<StoredBackup> backups, boolean inPlace, boolean stopped) {
        StoredBackup newest = backups.stream()
                .filter(backup ->
                        BackupOwners.isOfProject(backup) && backup.getName().equals(original))
                .findFirst()
                .orElseThrow();
        if (inPlace) {
            return new KindCommand(
                    CoreKinds.OPERATION,
                    "start",
                    "project.restore",
                    context -> ProjectInPlaceJob.start(
                            context,
                            operation,
                            new ProjectInPlaceJob.Parameters(
                                    project, repository(context), newest.getId(), !original.equals(project), stopped)));
        }
        return start(ProjectRestoreJob.TYPE, context -> {
            ProjectRestoreJob.requireFree(context.resources(), project);
            return new ProjectRestoreJob.Parameters(project, repository(context), newest.getId(), Optional.of(stopped));
        });
    }

    /** Starts its stopped services and jobs. */
    public Command startAll() {
        return new StartProjectDeploy(
                operation, context -> StartProjectDeploy.starting(project, context, seals), true, seals);
    }

    /** Stops or restarts all its services. */
    public Command control(ProjectControlJob.Action action) {
        return ProjectControlJob.start(action, operation, project, List.of());
    }

    private static String repository(CommandContext context) {
        return context.resources().list(GuestKinds.REPOSITORY).getFirst().name();
    }

    private Command start(String type, Function<CommandContext, Record> parameters) {
        return new KindCommand(
                CoreKinds.OPERATION,
                "start",
                type.replace('-', '.'),
                context -> ProjectOperations.start(context, operation, type, project, parameters.apply(context)));
    }
}
