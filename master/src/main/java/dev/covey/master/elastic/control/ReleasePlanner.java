package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ReleaseRun;
import dev.covey.master.guests.groups.ReleaseRun.ReleaseState;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs the release command of each new version in a container of its own. The container and the record of its run are
 * written in one transaction, so the command runs at most once whichever master is active.
 *
 * @param state before this pass
 */
public record ReleasePlanner(
        Resource<ClusterSpec, ClusterStatus> cluster,
        ElasticState state,
        Resources resources,
        ReconcileContext context) {

    /** Leaves room for "-release-" and the version. */
    private static final int MAX_BASE = DisplayNames.MAX_LENGTH - 20;

    /** How long workers may try to start the container, such as one whose program does not exist. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    /** Returns whether no instance of the current version may start yet. */
    public static boolean blocks(ElasticSpec spec, ElasticState state) {
        boolean due = !spec.lifecycle().releaseCommand().isEmpty()
                && spec.rollbackTo().isEmpty()
                && state.release()
                        .filter(run -> run.is(spec.version(), ReleaseState.SUCCEEDED))
                        .isEmpty();
        return !state.hasProven(spec.version()) && (due || running(state).isPresent());
    }

    /** Starts the command or notes its end. Returns the run if it has changed. */
    Optional<ReleaseRun> reconcile(TransactionBuilder builder) {
        // A newer version waits for it too: an interrupted migration does more harm than a delay.
        Optional<ReleaseRun> running = running(state);
        if (running.isPresent()) {
            return end(running.get(), builder);
        }
        return blocks(spec(), state) && state.failedRelease(spec().version()).isEmpty()
                ? Optional.of(start(builder))
                : Optional.empty();
    }

    /** Returns a sentence for the cluster's status while the command holds a version back. */
    Optional<String> notice() {
        return state.release()
                .filter(_ -> blocks(spec(), state))
                .map(run -> run.state() == ReleaseState.RUNNING
                        ? (run.message() + " " + why(run)).strip()
                        : run.message() + " To run it again, use 'covey cluster rollout'.");
    }

    private static Optional<ReleaseRun> running(ElasticState state) {
        return state.release().filter(run -> run.state() == ReleaseState.RUNNING);
    }

    private ReleaseRun start(TransactionBuilder builder) {
        int version = spec().version();
        WorkerInstanceSpec template = spec().member().onWorker().orElseThrow();
        String id = context.id(cluster.id() + " release " + version);
        String address = "";
        if (!template.setting().network().isEmpty()) {
            builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
            address = IpAddressAllocator.of(resources, template.setting().network())
                    .next(id);
        }
        String name = freeName(version);
        builder.create(
                ResourceMeta.first(id, name, context.time()),
                template.runningOnce(
                        new InstanceSpec.ReleaseOwner(cluster.id()),
                        spec().lifecycle().releaseArguments(),
                        address));
        String message = "The release command is running in '%s'.".formatted(name);
        return new ReleaseRun(version, ReleaseState.RUNNING, id, name, "", context.time(), message);
    }

    private String freeName(int version) {
        String base = DisplayNames.prefix(cluster.name(), MAX_BASE) + "-release-";
        int number = version;
        while (resources
                .view()
                .get(Key.nameRow(GuestKinds.INSTANCE, base + number))
                .isPresent()) {
            number++;
        }
        return base + number;
    }

    private Optional<ReleaseRun> end(ReleaseRun run, TransactionBuilder builder) {
        Optional<Resource<InstanceSpec, InstanceStatus>> instance = resources.get(GuestKinds.INSTANCE, run.instance());
        Optional<InstanceStatus> stopped = status(run).filter(status -> status.state() == InstanceStatus.State.STOPPED);
        Optional<InstanceExit> exit = stopped.flatMap(InstanceStatus::lastExit);
        int timeout = spec().lifecycle().releaseTimeoutSeconds();
        ReleaseRun ended;
        if (instance.isEmpty()) {
            ended = failed(run, "was cancelled: its container was deleted.");
        } else if (exit.filter(InstanceExit::endedCleanly).isPresent()) {
            ended = ended(run, ReleaseState.SUCCEEDED, "succeeded.");
        } else if (exit.isPresent()) {
            ended = failed(run, "failed. " + exit.get().message());
        } else if (stopped.isPresent()) {
            ended = failed(run, "has an unknown result: it ended while its worker or the agent was down.");
        } else if (hasRunFor(run, START_TIMEOUT) && isUnstartable(run)) {
            ended = failed(run, "could not be started. " + why(run));
        } else if (hasRunFor(run, Duration.ofSeconds(timeout))) {
            ended = failed(run, "did not finish within %d s (--release-timeout). %s".formatted(timeout, why(run)));
        } else {
            return Optional.empty();
        }
        instance.ifPresent(builder::delete);
        return Optional.of(ended);
    }

    private ReleaseRun failed(ReleaseRun run, String how) {
        return ended(run, ReleaseState.FAILED, how);
    }

    private ReleaseRun ended(ReleaseRun run, ReleaseState result, String how) {
        String node = status(run).map(InstanceStatus::node).orElse("");
        String message = "The release command " + how.strip();
        return new ReleaseRun(run.version(), result, run.instance(), run.name(), node, context.time(), message);
    }

    private boolean hasRunFor(ReleaseRun run, Duration time) {
        return !context.time().isBefore(run.since().plus(time));
    }

    private boolean isUnstartable(ReleaseRun run) {
        return ObservedInstance.of(resources.view(), run.instance())
                .filter(ObservedInstance::neverStarted)
                .isPresent();
    }

    private String why(ReleaseRun run) {
        return status(run).map(InstanceStatus::why).orElse("");
    }

    private Optional<InstanceStatus> status(ReleaseRun run) {
        return resources.get(GuestKinds.INSTANCE, run.instance()).flatMap(Resource::status);
    }

    private ElasticSpec spec() {
        return ElasticSpec.of(cluster.spec()).orElseThrow();
    }
}
