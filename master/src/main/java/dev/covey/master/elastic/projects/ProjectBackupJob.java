package dev.covey.master.elastic.projects;

import dev.covey.master.guests.backups.BackupRun;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.StoredAt;
import dev.covey.model.elastic.ElasticKinds;
import java.io.IOException;
import java.util.List;

/** Backs up one project on demand. */
public record ProjectBackupJob(BackupServices services) implements OperationJob {
    static final String TYPE = "project-backup";

    private static final String SAVE = "Save its data, images, files, secrets and domains";

    /** The repository's name is under {@link RepositorySpec#PARAMETER}, so that other operations wait for this one. */
    @StoredAt("parameters/project-backup")
    record Parameters(String project, String repository) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(SAVE, BackupRun.RETAIN);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException, IOException {
        Parameters asked = job.parameters(Parameters.class);
        job.stage(SAVE);
        ProjectOperations.requireIdle(job.resources(), asked.project(), job.operation());
        var project = job.resources().find(ElasticKinds.PROJECT, asked.project());
        var backup = new ProjectBackup(project.id(), project.name());
        BackupRun run = BackupRun.begin(job, asked.repository(), services);
        String id = backup.save(run);
        run.finish(List.of(backup));
        return "Project '%s' is saved as backup %s.".formatted(project.name(), id);
    }
}
