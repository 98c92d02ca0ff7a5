package dev.covey.master.guests.backups;

import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * What the jobs on a repository work with.
 *
 * @param pause blocks a job's thread
 */
public record BackupServices(
        ImageReceiver images, StoreSealer seals, Clock clock, Executor threads, Consumer<Duration> pause) {

    public static BackupServices of(JobDependencies jobs) {
        return new BackupServices(
                new ImageReceiver(jobs.broker(), jobs.steps(), jobs.images()),
                jobs.seals(),
                jobs.clock(),
                jobs.tasks(),
                TaskRunner::pause);
    }

    public JobCommandRunner steps() {
        return images.steps();
    }

    NodeRequestBroker broker() {
        return images.broker();
    }
}
