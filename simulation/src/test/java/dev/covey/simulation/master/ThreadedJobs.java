package dev.covey.simulation.master;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.runtime.control.EffectScope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Gives each run of a real job a {@link JobThread}. Must be closed, or those threads stay. For one thread. */
public final class ThreadedJobs implements AutoCloseable {
    /** A master asks again and again whether a run has ended, always with the same scope. */
    private final Map<EffectScope, JobThread> threads = new LinkedHashMap<>();

    /**
     * Returns jobs for a master.
     *
     * @param jobs builds the real jobs, so that they block only through a thread's methods
     */
    public List<OperationJob> on(JobHost host, Function<JobThread, List<OperationJob>> jobs) {
        return jobs.apply(new JobThread(host)).stream()
                .<OperationJob>map(job -> new Threaded(job, host, jobs))
                .toList();
    }

    @Override
    public void close() {
        threads.values().forEach(JobThread::abandon);
    }

    private final class Threaded implements OperationJob {
        private final OperationJob sample;
        private final JobHost host;
        private final Function<JobThread, List<OperationJob>> jobs;

        Threaded(OperationJob sample, JobHost host, Function<JobThread, List<OperationJob>> jobs) {
            this.sample = sample;
            this.host = host;
            this.jobs = jobs;
        }

        @Override
        public String type() {
            return sample.type();
        }

        @Override
        public List<String> stages() {
            return sample.stages();
        }

        @Override
        public boolean resumable() {
            return sample.resumable();
        }

        @Override
        public String run(JobContext context) throws Exception {
            return threads.computeIfAbsent(context.scope(), _ -> start(context)).result();
        }

        private JobThread start(JobContext context) {
            JobThread thread = new JobThread(host);
            OperationJob job = new JobRegistry(jobs.apply(thread)).of(type()).orElseThrow();
            thread.start(() -> job.run(context));
            return thread;
        }
    }
}
