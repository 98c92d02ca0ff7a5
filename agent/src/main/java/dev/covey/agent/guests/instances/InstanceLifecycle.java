package dev.covey.agent.guests.instances;

import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceExit.ExitReason;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MigrationItem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves one instance towards its assignment, step by step, and retries failures with exponential backoff. For the
 * thread of its {@link InstanceReconciler}.
 */
final class InstanceLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceLifecycle.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    private final InstanceReconciler.Dependencies dependencies;
    private final InstanceEngine engine;
    private final InstanceMarks marks;
    private final HealthMonitor health;
    private final BooleanSupplier machineIsStopping;

    private Optional<RetryState> retry = Optional.empty();
    private Optional<BackgroundWork> work = Optional.empty();
    private InstanceEngine.Details details = InstanceEngine.Details.NONE;
    private Optional<InstanceExit> lastExit = Optional.empty();
    private boolean firstStep = true;
    private String refusal = "";
    private ItemStatus.State lastState = ItemStatus.State.PREPARING;

    /** Whether it was running at the last step, and nobody has stopped it since. */
    private boolean started;

    /** Whether it was seen running without a lease, so that the watchdog is stopping it. */
    private boolean fenced;

    /** Whether it is known never to have run here. It has no data, so masters may move it. */
    private boolean neverStarted;

    /** Whether the engine had it at the last step, and Covey has done nothing since that may delete it. */
    private boolean existed;

    /** Whether a restored cluster was looking for its disk at the last step. */
    private boolean wasSought;

    /** The generation of its assignment when it was last seen running. */
    private long ranGeneration;

    /** The version of its stateful cluster that it was last seen running. */
    private int ranVersion;

    private boolean awaitsImage;
    private boolean awaitsPredecessor;

    /** Since when only the boot order has kept it from starting. */
    private Optional<Long> readySince = Optional.empty();

    /** The last failure and the time of the next attempt. A new generation is tried at once. */
    private record RetryState(String why, Duration pause, long retryAt, long generation) {}

    /** A shutdown or rebuild in progress, and the state to report meanwhile. */
    private record BackgroundWork(
            CompletableFuture<Optional<InstanceException>> result, ItemStatus.State state, String why) {}

    @FunctionalInterface
    private interface EngineCall {
        void run() throws InstanceException;
    }

    InstanceLifecycle(InstanceReconciler.Dependencies dependencies, BooleanSupplier machineIsStopping) {
        this.machineIsStopping = machineIsStopping;
        this.dependencies = dependencies;
        this.engine = dependencies.engine();
        this.marks = dependencies.marks();
        this.health = new HealthMonitor(engine, dependencies.background());
    }

    /** Returns whether the next step should come soon. */
    boolean isBusy() {
        return work.isPresent() || awaitsPredecessor;
    }

    boolean awaitsImage() {
        return awaitsImage;
    }

    /**
     * Takes the next step and returns the status to report.
     *
     * @param neighbours all instances that this worker owns
     */
    ItemStatus step(
            InstanceItem one, Optional<InstanceEngine.Container> container, List<InstanceItem> neighbours, long now) {
        if (work.filter(current -> !current.result().isDone()).isPresent()) {
            return report(one, work.get().state(), work.get().why());
        }
        if (!marks.tryLock(one.getId())) {
            return migrating(one, "");
        }
        try {
            Optional<CompletableFuture<String>> restart =
                    dependencies.restarts().take(one.getId());
            // A restart or a recovery is the way out if a restored cluster has forgotten the migration.
            boolean chosen = wasSought && !one.getNeedsExistingDisk();
            wasSought = one.getNeedsExistingDisk();
            boolean overruled =
                    (restart.isPresent() || chosen) && one.getMigration().getPhase() == MigrationItem.Phase.ENDED;
            if (overruled && marks.isInDoubt(one)) {
                marks.clear(one.getId());
            }
            if (marks.isInDoubt(one)) {
                boolean forgotten = one.getMigration().getPhase() == MigrationItem.Phase.ENDED;
                return migrating(
                        one, forgotten ? "It may have migrated away. To start it from the disk here, restart it." : "");
            }
            if (restart.isEmpty()
                    && !machineIsStopping.getAsBoolean()
                    && retry.filter(last -> now - last.retryAt() < 0 && last.generation() == one.getGeneration())
                            .isPresent()) {
                return failed(one, retry.get().why());
            }
            ItemStatus status = advance(one, container, restart, neighbours, now);
            retry = retry.filter(last -> now - last.retryAt() < MAX_PAUSE.toNanos()); // until then, a crash increases
            // the backoff
            return status;
        } catch (InstanceException e) {
            String why = String.valueOf(e.getMessage());
            LOG.warn("instance {} is not running: {}", one.getName(), why);
            Duration pause = retry.filter(last -> last.generation() == one.getGeneration())
                    .map(last -> last.pause().multipliedBy(2))
                    .map(longer -> longer.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : longer)
                    .orElse(FIRST_PAUSE);
            retry = Optional.of(new RetryState(why, pause, now + pause.toNanos(), one.getGeneration()));
            dependencies.boot().settled(one, now);
            return failed(one, why);
        } finally {
            ranGeneration = started ? one.getGeneration() : ranGeneration;
            if (!firstStep || started) {
                dependencies.exits().runs().set(one.getId(), started || fenced);
            }
            marks.unlock(one.getId());
        }
    }

    /** A migration may stop the instance, which is no crash and no change of state. */
    private ItemStatus migrating(InstanceItem one, String why) {
        started = false;
        existed = false;
        return report(one, lastState, why);
    }

    private ItemStatus advance(
            InstanceItem one,
            Optional<InstanceEngine.Container> listed,
            Optional<CompletableFuture<String>> restart,
            List<InstanceItem> neighbours,
            long now)
            throws InstanceException {
        restart.ifPresent(
                asked -> asked.complete(one.getRunning() ? "" : "The instance is stopped. Start it instead."));
        Optional<InstanceEngine.Container> container = work.isPresent() ? finishWork(one) : listed;
        if (existed && container.isEmpty() && !started && !one.hasMachine()) {
            // As by 'podman system prune'. It is created again, which must not pass for its old disk.
            lastExit = Optional.of(dependencies.exits().inspect(one, container));
        }
        existed = false;
        if (!one.getError().isEmpty()) {
            throw new InstanceException(one.getError());
        }
        if (isArriving(one) || (isSwitched(one) && marks.has(one, InstanceMarks.Mark.REFUSED))) {
            return takeOver(one, container, now);
        }
        if (one.getMigration().getAbandoned() && marks.has(one, InstanceMarks.Mark.SENT)) {
            engine.stop(one.getId(), 1);
            marks.clear(one.getId());
            container = current(one);
        }
        if (marks.wasOnlyReceived(one.getId())) {
            // It has come by a failover. What an aborted migration left is not its current state.
            engine.remove(one.getId());
            marks.clear(one.getId());
            container = Optional.empty();
        }
        existed = container.isPresent();
        boolean running = container.filter(InstanceEngine.Container::running).isPresent();
        neverStarted &= !running;
        if (firstStep && !running && one.getRunning() && !marks.hasExited(one.getId())) {
            noteEndWithoutAgent(one, container);
        }
        firstStep = false;
        if (!one.getRunning() || restart.isPresent()) {
            started = false;
            dependencies.boot().forget(one.getId());
            if (one.getMigration().getPhase() == MigrationItem.Phase.ENDED) {
                marks.clear(one.getId());
            }
            if (running) {
                return begin(
                        one,
                        ItemStatus.State.ACTIVE,
                        "Shutting down.",
                        () -> engine.stop(one.getId(), one.getShutdownSeconds()),
                        neighbours,
                        now);
            }
        }
        return running ? keepRunning(one, container, neighbours, now) : bringUp(one, container, neighbours, now);
    }

    private void noteEndWithoutAgent(InstanceItem one, Optional<InstanceEngine.Container> container)
            throws InstanceException {
        switch (dependencies.exits().runs().lastRun(one.getId())) {
            case ENDED -> {}
            case IN_EARLIER_BOOT ->
                noteStop(
                        ExitReason.WORKER_CRASH,
                        "Its worker went down without stopping it, as in a power cut or a crash");
            case IN_THIS_BOOT -> {
                fenced = container.isPresent() && hasLapsed(one);
                if (!fenced) {
                    noteExit(one, container);
                }
            }
        }
    }

    private static boolean isSwitched(InstanceItem one) {
        return one.getMigration().getPhase() == MigrationItem.Phase.SWITCHED;
    }

    /** Returns whether this worker is a migration's target and has neither started nor refused. */
    private boolean isArriving(InstanceItem one) {
        return isSwitched(one)
                && Stream.of(InstanceMarks.Mark.TAKEN_OVER, InstanceMarks.Mark.EXITED, InstanceMarks.Mark.REFUSED)
                        .noneMatch(mark -> marks.has(one, mark));
    }

    private ItemStatus keepRunning(
            InstanceItem one, Optional<InstanceEngine.Container> container, List<InstanceItem> neighbours, long now)
            throws InstanceException {
        started = false; // so that a stop by the watchdog or the quota is not taken for a crash
        fenced = !mayRun(one, container);
        if (fenced) {
            return waitingForLease(one);
        }
        if (dependencies.ranges().isUndone(one.getNetwork().getRange())) {
            engine.stop(one.getId(), one.getShutdownSeconds());
            noteStop(ExitReason.NETWORK_UNDONE, "Its worker stopped it, because its network had cut the worker off");
            throw new InstanceException(lastExit.orElseThrow().message());
        }
        Optional<String> overQuota = dependencies.disks().enforce(one);
        if (overQuota.isPresent()) {
            int code = current(one).map(InstanceEngine.Container::exitCode).orElse(-1);
            lastExit = Optional.of(dependencies.exits().exit(ExitReason.DISK_QUOTA, code, overQuota.get()));
            throw new InstanceException(lastExit.get().message());
        }
        started = true; // also if the update fails, because it keeps running then
        awaitsImage = one.hasMachine() && !loadImage(one); // a new ISO is inserted at once
        details = engine.update(one);
        if (details.afterRestart().contains(InstanceEngine.Details.VERSION)) {
            started = false; // an end of the present version is no failure of the next
            return replace(one, neighbours, now);
        }
        if (details.restart()) {
            started = false;
            dependencies.boot().forget(one.getId());
            noteStop(ExitReason.SECRET_CHANGED, "It was restarted with a secret's new value");
            EngineCall stop = () -> engine.stop(one.getId(), one.getShutdownSeconds());
            return begin(one, ItemStatus.State.ACTIVE, "Restarting with a secret's new value.", stop, neighbours, now);
        }
        dependencies.boot().settled(one, now);
        boolean changesIso = one.hasMachine() && details.afterRestart().contains("image");
        ranVersion = one.getVersion();
        health.step(one, now);
        return report(one, ItemStatus.State.ACTIVE, changesIso ? "Changing its ISO." : health.why());
    }

    /** Gives a running container its next version. The present one serves until the image and the volumes are ready. */
    private ItemStatus replace(InstanceItem one, List<InstanceItem> neighbours, long now) throws InstanceException {
        ranVersion = 0; // a restored cluster may give the next version the number of this one
        awaitsImage = !loadImage(one);
        Optional<String> unready = awaitsImage
                ? Optional.of("Downloading the image of its next version.")
                : engine.whyNotReadyBeside(one, neighbours);
        if (unready.isPresent()) {
            return report(one, ItemStatus.State.ACTIVE, unready.get());
        }
        dependencies.boot().forget(one.getId());
        EngineCall replacement = () -> {
            engine.stop(one.getId(), one.getShutdownSeconds());
            engine.rebuild(one);
        };
        return begin(one, ItemStatus.State.PREPARING, "Switching to its next version.", replacement, neighbours, now);
    }

    private ItemStatus bringUp(
            InstanceItem one, Optional<InstanceEngine.Container> container, List<InstanceItem> neighbours, long now)
            throws InstanceException {
        details = InstanceEngine.Details.NONE;
        awaitsPredecessor = false;
        boolean goesDown = machineIsStopping.getAsBoolean() && one.getRunning() && !marks.hasExited(one.getId());
        noteEnd(one, container, goesDown);
        if (goesDown && !marks.hasExited(one.getId())) {
            // Nothing starts on a machine that is going down. An instance that has stopped can still migrate.
            return report(
                    one, ItemStatus.State.STOPPED, "Its worker is shutting down. It starts again with the worker.");
        }
        if (marks.hasExited(one.getId()) && restartsOnlyOnRequest(one)) {
            dependencies.boot().settled(one, now);
            return report(
                    one,
                    ItemStatus.State.STOPPED,
                    lastExit.map(InstanceExit::message).orElse("It has ended.")
                            + " Its restart policy leaves it stopped.");
        }
        if (container.isPresent() && !one.getRunning()) {
            return report(one, ItemStatus.State.STOPPED, "");
        }
        boolean hasNoDisk = container.isEmpty() && !engine.hasFiles(one.getId());
        if (hasNoDisk && one.getNeedsExistingDisk()) {
            dependencies.boot().settled(one, now);
            return report(one, ItemStatus.State.PREPARING, "The cluster was restored, and its disk is not here.");
        }
        neverStarted |= hasNoDisk;
        dependencies.ranges().admit(one.getNetwork());
        awaitsImage = !loadImage(one);
        Optional<String> unready =
                awaitsImage ? Optional.of("Downloading the image.") : engine.whyNotReadyBeside(one, neighbours);
        if (unready.isPresent()) {
            return report(one, ItemStatus.State.PREPARING, unready.get());
        }
        if (container.isEmpty()) {
            engine.create(one);
        } else if (engine.isOutdated(one)) {
            return begin(
                    one,
                    ItemStatus.State.PREPARING,
                    "Applying its new settings.",
                    () -> engine.rebuild(one),
                    neighbours,
                    now);
        }
        return one.getRunning() ? start(one, container, neighbours, now) : report(one, ItemStatus.State.STOPPED, "");
    }

    private boolean hasLapsed(InstanceItem one) {
        return one.getSingleton() && dependencies.leases().hasLapsed(one.getId());
    }

    /** Records why an instance that was running no longer is. Throws if it has crashed and is to start again. */
    private void noteEnd(InstanceItem one, Optional<InstanceEngine.Container> container, boolean goesDown)
            throws InstanceException {
        // What was stopped for the shutdown or for a migration is no longer recorded as running.
        boolean unexpected = started && dependencies.exits().runs().lastRun(one.getId()) != RunRecords.LastRun.ENDED;
        started = false;
        if (fenced || (unexpected && hasLapsed(one))) {
            // This is no crash, and it starts again whatever its restart policy.
            fenced = false;
            noteStop(
                    ExitReason.LEASE_EXPIRED, "Its worker stopped it, because no master had renewed its lease in time");
        } else if (unexpected) {
            noteExit(one, container);
            // A new generation may be the cure, so it is tried at once and has not failed yet.
            if (!goesDown && !marks.hasExited(one.getId()) && ranGeneration == one.getGeneration()) {
                throw new InstanceException(lastExit.orElseThrow().message() + " It is started again.");
            }
        } else if (goesDown && lastState == ItemStatus.State.ACTIVE) {
            noteStop(ExitReason.WORKER_SHUTDOWN, "It was shut down with its worker");
        }
    }

    private void noteStop(ExitReason reason, String what) {
        lastExit = Optional.of(dependencies.exits().exit(reason, -1, what));
    }

    private ItemStatus start(
            InstanceItem one, Optional<InstanceEngine.Container> container, List<InstanceItem> neighbours, long now)
            throws InstanceException {
        if (!mayRun(one, container)) {
            return waitingForLease(one);
        }
        readySince = readySince.or(() -> Optional.of(now));
        Optional<InstanceItem> predecessor = dependencies.boot().predecessor(one, neighbours, readySince.get(), now);
        if (predecessor.isPresent()) {
            awaitsPredecessor = true;
            return report(
                    one,
                    ItemStatus.State.PREPARING,
                    "Waiting for instance '%s', which has a lower boot order."
                            .formatted(predecessor.get().getName()));
        }
        dependencies.leases().started(one.getId());
        startProcess(one);
        health.started(one);
        ranVersion = one.getVersion();
        started = true;
        neverStarted = false;
        readySince = Optional.empty();
        dependencies.boot().started(one, now);
        if (marks.hasExited(one.getId()) && !runsOnce(one)) {
            marks.clear(one.getId());
        }
        return report(one, ItemStatus.State.ACTIVE, "");
    }

    /** What runs once is marked first, so that neither a crash of the agent nor a power cut makes it run again. */
    private void startProcess(InstanceItem one) throws InstanceException {
        dependencies.beforeStart().require();
        if (!runsOnce(one)) {
            engine.start(one);
            return;
        }
        marks.set(one, InstanceMarks.Mark.EXITED);
        try {
            engine.start(one);
        } catch (InstanceException e) {
            if (current(one).filter(InstanceEngine.Container::running).isEmpty()) {
                marks.clear(one.getId());
            }
            throw e;
        }
    }

    private static boolean runsOnce(InstanceItem one) {
        return one.getRestartPolicy().equals("once");
    }

    /** Records an end that nobody has asked for, and marks the instance if its restart policy leaves it stopped. */
    private void noteExit(InstanceItem one, Optional<InstanceEngine.Container> container) throws InstanceException {
        InstanceExit exit = dependencies.exits().inspect(one, container);
        lastExit = Optional.of(exit);
        if (runsOnce(one)
                || one.getRestartPolicy().equals("never")
                || (exit.endedCleanly() && restartsOnlyOnRequest(one))) {
            marks.set(one, InstanceMarks.Mark.EXITED);
        }
    }

    private static boolean restartsOnlyOnRequest(InstanceItem one) {
        return runsOnce(one)
                || one.getRestartPolicy().equals("never")
                || one.getRestartPolicy().equals("onFailure");
    }

    /**
     * Starts an instance that a migration has handed to this worker, or refuses it for good. The masters give a refused
     * instance back to the source, so it must never have run here.
     */
    private ItemStatus takeOver(InstanceItem one, Optional<InstanceEngine.Container> container, long now)
            throws InstanceException {
        if (marks.has(one, InstanceMarks.Mark.RECEIVED_STOPPED)) {
            boolean exited = one.getRunning() && restartsOnlyOnRequest(one);
            marks.set(one, exited ? InstanceMarks.Mark.EXITED : InstanceMarks.Mark.TAKEN_OVER);
            return report(one, ItemStatus.State.STOPPED, "");
        }
        // A virtual machine waits paused in its process, which holds the only copy of its memory
        // here.
        if (!marks.has(one, InstanceMarks.Mark.RECEIVED)
                || container
                        .filter(found -> found.running() || !one.hasMachine())
                        .isEmpty()) {
            marks.set(one, InstanceMarks.Mark.REFUSED);
            return report(
                    one, ItemStatus.State.REFUSED, refusal.isEmpty() ? "What it had received was lost." : refusal);
        }
        if (!mayRun(one, container)) {
            return waitingForLease(one);
        }
        marks.set(one, InstanceMarks.Mark.TAKEN_OVER);
        try {
            // A virtual machine cannot have arrived without nftables, and must not stay paused.
            if (!one.hasMachine()) {
                dependencies.beforeStart().require();
            }
            engine.start(one);
        } catch (InstanceException e) {
            if (one.hasMachine()
                    || current(one).filter(InstanceEngine.Container::running).isPresent()) {
                throw e;
            }
            refusal = String.valueOf(e.getMessage());
            marks.set(one, InstanceMarks.Mark.REFUSED);
            return report(one, ItemStatus.State.REFUSED, refusal);
        }
        started = true;
        dependencies.boot().settled(one, now);
        return report(one, ItemStatus.State.ACTIVE, "");
    }

    /** Returns whether the engine has what it needs of the instance's image. */
    private boolean loadImage(InstanceItem one) throws InstanceException {
        return !engine.needsImage(one) || engine.loadImage(one, dependencies.images());
    }

    private ItemStatus begin(
            InstanceItem one,
            ItemStatus.State state,
            String why,
            EngineCall call,
            List<InstanceItem> neighbours,
            long now)
            throws InstanceException {
        CompletableFuture<Optional<InstanceException>> result = new CompletableFuture<>();
        work = Optional.of(new BackgroundWork(result, state, why));
        existed = false;
        dependencies.background().execute(() -> {
            try {
                call.run();
                result.complete(Optional.empty());
            } catch (InstanceException e) {
                result.complete(Optional.of(e));
            } catch (RuntimeException e) {
                result.complete(Optional.of(new InstanceException(e.toString(), e)));
            }
        });
        return result.isDone() ? bringUp(one, finishWork(one), neighbours, now) : report(one, state, why);
    }

    /** Returns the instance as it is now; the list of this step may be older than the work's end. */
    private Optional<InstanceEngine.Container> finishWork(InstanceItem one) throws InstanceException {
        Optional<InstanceException> failure = work.orElseThrow().result().join();
        work = Optional.empty();
        if (failure.isPresent()) {
            throw failure.get();
        }
        return current(one);
    }

    private Optional<InstanceEngine.Container> current(InstanceItem one) throws InstanceException {
        return Optional.ofNullable(engine.containers().get(one.getId()));
    }

    /** A singleton may run only under the watchdog. */
    private boolean mayRun(InstanceItem one, Optional<InstanceEngine.Container> known) throws InstanceException {
        if (!one.getSingleton()) {
            return true;
        }
        Optional<InstanceEngine.Container> container = known.isPresent() ? known : current(one);
        try {
            return container.isPresent()
                    && dependencies
                            .leases()
                            .watchAndCheck(one.getId(), container.get().id());
        } catch (IOException e) {
            if (container.get().running()) {
                engine.stop(one.getId(), 1);
            }
            throw new InstanceException("The singleton watchdog is unavailable on this worker: " + e.getMessage(), e);
        }
    }

    private ItemStatus waitingForLease(InstanceItem one) {
        return report(
                one,
                ItemStatus.State.WAITING,
                "Waiting for the masters to confirm that the instance runs nowhere else.");
    }

    private ItemStatus failed(InstanceItem one, String why) {
        return report(one, neverStarted ? ItemStatus.State.UNSTARTABLE : ItemStatus.State.FAILED, why);
    }

    private ItemStatus report(InstanceItem one, ItemStatus.State state, String why) {
        lastState = state;
        ItemStatus.Builder status = status(one, state, why).toBuilder().setVersion(ranVersion);
        health.healthy().ifPresent(status::setHealthy);
        lastExit.map(ExitInspector::report).ifPresent(status::setExit);
        // The masters end a migration on this, so a target says it only once it has decided.
        if (one.hasMigration() && !isArriving(one)) {
            status.setMigration(one.getMigration());
        }
        return status.addAllAfterRestart(details.afterRestart())
                .addAllAddresses(details.addresses())
                .build();
    }

    static ItemStatus status(InstanceItem one, ItemStatus.State state, String why) {
        return ItemStatus.newBuilder()
                .setKey(InstanceReconciler.PREFIX + one.getId())
                .setGeneration(one.getGeneration())
                .setState(state)
                .setWhy(why)
                .build();
    }
}
