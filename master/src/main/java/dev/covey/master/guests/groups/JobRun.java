package dev.covey.master.guests.groups;

import dev.covey.model.Copyable;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One run of a command in a container of an elastic cluster.
 *
 * @param version The version of the cluster's template that it runs with.
 * @param instance Id of its container, which is deleted when the command has ended.
 * @param name The container's name.
 * @param node Id of the worker that has its log; empty until it has ended.
 * @param since When it entered this state.
 * @param message The outcome, with the exit code of a failure.
 * @param command The beginning of its command; empty for the cluster's own.
 * @param exitCode Absent unless the command has exited.
 */
@Copyable
@StoredAt(JobRun.PREFIX)
public record JobRun(
        int version,
        RunState state,
        String instance,
        String name,
        String node,
        Instant since,
        String message,
        RunTrigger trigger,
        String command,
        Instant startedAt,
        Optional<Integer> exitCode)
        implements JobRunBuilder.With {

    /** The prefix of the rows {@code e/job-run/CLUSTER/INSTANCE}. */
    public static final String PREFIX = "e/job-run/";

    /** How far the command is. */
    public enum RunState {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    /** Why it runs. */
    public enum RunTrigger {
        REQUEST,
        SCHEDULE,
        RELEASE
    }

    /** Returns the kept runs of the cluster with this id, newest first. */
    public static List<JobRun> list(StoreView view, String cluster) {
        return newestFirst(view, PREFIX + cluster + "/").toList();
    }

    /** Finds a run of any cluster by the id or the name of its container. */
    public static Optional<JobRun> find(StoreView view, String instance) {
        return newestFirst(view, PREFIX)
                .filter(run -> run.instance.equals(instance) || run.name.equals(instance))
                .findFirst();
    }

    private static Stream<JobRun> newestFirst(StoreView view, String prefix) {
        return view.list(prefix).stream()
                .map(row -> row.decode(JobRun.class))
                .sorted(Comparator.comparing(JobRun::startedAt).reversed());
    }

    /** Returns its row, given the id of its cluster. */
    public String row(String cluster) {
        return PREFIX + cluster + "/" + instance;
    }

    /** Returns whether the command of this version is in this state. */
    public boolean is(int number, RunState wanted) {
        return version == number && state == wanted;
    }
}
