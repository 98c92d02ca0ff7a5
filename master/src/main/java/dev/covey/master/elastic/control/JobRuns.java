package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.JobRun.RunState;
import dev.covey.master.guests.groups.JobRun.RunTrigger;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Starts and ends the runs of one elastic cluster. A run's container and its record are written in one transaction, so
 * its command runs at most once whichever master is active.
 *
 * @param now cluster time
 */
public record JobRuns(Resource<ClusterSpec, ClusterStatus> cluster, Resources resources, Instant now) {
    /** How the message of a run ends that a user has cancelled. */
    static final String CANCELLED = "was cancelled: its container was deleted.";

    private static final int KEPT = 20;
    private static final int SHOWN_COMMAND_LENGTH = 100;

    /** Leaves room for "-release-" and a number. */
    private static final int MAX_BASE = DisplayNames.MAX_LENGTH - 20;

    /** How long workers may try to start the container, such as one whose program does not exist. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    /** Returns the runs that have not ended. */
    public List<JobRun> running() {
        return list().stream().filter(run -> run.state() == RunState.RUNNING).toList();
    }

    List<JobRun> list() {
        return JobRun.list(resources.view(), cluster.id());
    }

    /** Returns the version that a command can run with. The release command must have prepared it. */
    public Optional<ElasticState.Version> releasedVersion() {
        ElasticState state = ElasticState.of(resources.view(), cluster.id()).orElseGet(() -> ElasticState.first(0));
        return ReleasePlanner.blocks(spec(), state)
                ? state.proven()
                : Optional.of(new ElasticState.Version(spec().version(), spec().member()));
    }

    /**
     * Plans the start of a run.
     *
     * @param id that its container will have
     * @param command empty for that of the template
     */
    public JobRun start(
            String id,
            RunTrigger trigger,
            ElasticState.Version version,
            List<String> command,
            TransactionBuilder builder) {
        WorkerInstanceSpec template = version.member().onWorker().orElseThrow();
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
        String network = template.setting().network();
        String address = network.isEmpty()
                ? ""
                : IpAddressAllocator.of(resources, network).next(id);
        String name = trigger == RunTrigger.RELEASE
                ? freeName("-release-", version.number())
                : freeName("-run-", lastNumber() + 1);
        builder.create(
                ResourceMeta.first(id, name, now),
                template.runningOnce(
                        new InstanceSpec.JobOwner(cluster.id()),
                        command.isEmpty() ? template.command() : command,
                        address));
        String shown = DisplayNames.abbreviated(
                command.stream().map(ShellWords::quote).collect(Collectors.joining(" ")), SHOWN_COMMAND_LENGTH);
        var run = new JobRun(
                version.number(),
                RunState.RUNNING,
                id,
                name,
                "",
                now,
                "%s is running in '%s'.".formatted(subject(trigger), name),
                trigger,
                shown,
                now,
                Optional.empty());
        save(run, builder);
        return run;
    }

    private void save(JobRun run, TransactionBuilder builder) {
        String row = run.row(cluster.id());
        builder.expect(row, resources.view().get(row).map(StoreRow::modRevision).orElse(0L))
                .put(row, run);
    }

    private int lastNumber() {
        return list().stream()
                .filter(run -> run.trigger() != RunTrigger.RELEASE)
                .mapToInt(
                        run -> Integer.parseInt(run.name().substring(run.name().lastIndexOf('-') + 1)))
                .max()
                .orElse(0);
    }

    private String freeName(String infix, int first) {
        String base = DisplayNames.prefix(cluster.name(), MAX_BASE) + infix;
        int number = first;
        while (resources.named(GuestKinds.INSTANCE, base + number).isPresent()) {
            number++;
        }
        return base + number;
    }

    /** Records the runs that have just ended, deletes their containers and the oldest records, and returns them. */
    List<JobRun> finish(TransactionBuilder builder) {
        List<JobRun> ended =
                running().stream().flatMap(run -> outcome(run).stream()).toList();
        for (JobRun run : ended) {
            resources.get(GuestKinds.INSTANCE, run.instance()).ifPresent(builder::delete);
            save(run, builder);
        }
        list().stream()
                .filter(run -> run.state() != RunState.RUNNING)
                .sorted(Comparator.comparing(JobRun::since).reversed())
                .skip(Math.max(0, KEPT - ended.size()))
                .forEach(old -> builder.delete(old.row(cluster.id())));
        return ended;
    }

    private Optional<JobRun> outcome(JobRun run) {
        Optional<InstanceStatus> stopped = status(run).filter(status -> status.state() == InstanceStatus.State.STOPPED);
        Optional<InstanceExit> exit = stopped.flatMap(InstanceStatus::lastExit);
        Optional<Integer> code = exit.flatMap(InstanceExit::code);
        boolean release = run.trigger() == RunTrigger.RELEASE;
        int timeout = release
                ? spec().lifecycle().releaseTimeoutSeconds()
                : spec().jobs().runTimeoutSeconds();
        boolean succeeded = code.equals(Optional.of(0));
        String how;
        if (resources.get(GuestKinds.INSTANCE, run.instance()).isEmpty()) {
            how = CANCELLED;
        } else if (exit.isPresent()) {
            how = succeeded ? "succeeded." : "failed. " + exit.get().message();
        } else if (stopped.isPresent()) {
            how = "has an unknown result: it ended while its worker or the agent was down.";
        } else if (hasRunFor(run, START_TIMEOUT) && isUnstartable(run)) {
            how = "could not be started. " + why(run);
        } else if (hasRunFor(run, Duration.ofSeconds(timeout))) {
            how = "did not finish within %d s (--%s-timeout). %s"
                    .formatted(timeout, release ? "release" : "run", why(run));
        } else {
            return Optional.empty();
        }
        return Optional.of(run.with()
                .state(succeeded ? RunState.SUCCEEDED : RunState.FAILED)
                .node(status(run).map(InstanceStatus::node).orElse(""))
                .since(now)
                .message(subject(run.trigger()) + " " + how.strip())
                .exitCode(code)
                .build());
    }

    private static String subject(RunTrigger trigger) {
        return trigger == RunTrigger.RELEASE ? "The release command" : "The command";
    }

    private boolean hasRunFor(JobRun run, Duration time) {
        return !now.isBefore(run.since().plus(time));
    }

    private boolean isUnstartable(JobRun run) {
        return ObservedInstance.of(resources.view(), run.instance())
                .filter(ObservedInstance::neverStarted)
                .isPresent();
    }

    /** Returns what keeps the container of a run from running; empty if nothing does. */
    String why(JobRun run) {
        return status(run).map(InstanceStatus::why).orElse("");
    }

    private Optional<InstanceStatus> status(JobRun run) {
        return resources.get(GuestKinds.INSTANCE, run.instance()).flatMap(Resource::status);
    }

    ElasticSpec spec() {
        return ElasticSpec.of(cluster.spec()).orElseThrow();
    }
}
