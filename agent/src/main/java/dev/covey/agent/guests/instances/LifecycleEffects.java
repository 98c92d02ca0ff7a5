package dev.covey.agent.guests.instances;

import dev.covey.agent.guests.instances.InstanceMarks.Mark;
import dev.covey.agent.guests.instances.LifecycleMemory.Awaited;
import dev.covey.agent.guests.instances.LifecycleStatus.Outcome;
import dev.covey.agent.guests.instances.RunState.Event;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceExit.ExitReason;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus.State;
import dev.covey.wire.v1.MigrationItem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Performs the actions of one step of an {@link InstanceLifecycle}. Blocks; not thread-safe. */
final class LifecycleEffects {
    private static final Outcome AWAITS_LEASE =
            new Outcome(State.WAITING, "Waiting for the masters to confirm that the instance runs nowhere else.");

    private final InstanceReconciler.Dependencies dependencies;
    private final OverlappingStarts starts;
    private final InstanceEngine engine;
    private final InstanceMarks marks;
    private final LifecycleMemory memory;
    private final InstanceItem one;
    private final List<InstanceItem> neighbours;
    private final long now;
    private Optional<InstanceEngine.Container> container;

    LifecycleEffects(
            InstanceReconciler.Dependencies dependencies,
            OverlappingStarts starts,
            LifecycleMemory memory,
            InstanceItem one,
            Optional<InstanceEngine.Container> container,
            List<InstanceItem> neighbours,
            long now) {
        this.dependencies = dependencies;
        this.starts = starts;
        this.engine = dependencies.engine();
        this.marks = dependencies.marks();
        this.memory = memory;
        this.one = one;
        this.container = container;
        this.neighbours = neighbours;
        this.now = now;
    }

    /** Returns the instance as the engine has shown it last. */
    LifecycleDecision.Found found() {
        return container
                .map(process -> process.running() ? LifecycleDecision.Found.RUNNING : LifecycleDecision.Found.STOPPED)
                .orElse(LifecycleDecision.Found.ABSENT);
    }

    /** Returns the outcome of the step; empty if the step goes on with another decision. */
    Optional<Outcome> perform(LifecycleAction action) throws InstanceException {
        return switch (action) {
            case AWAIT_MASTERS -> Optional.of(leaveToMigration(""));
            case AWAIT_USER ->
                Optional.of(leaveToMigration("It may have migrated away. To start it from the disk here, restart it."));
            case RECLAIM -> goOnAfter(() -> marks.clear(one.getId()));
            case BACK_OFF -> memory.retries.waitingAfter(one, now).map(memory::failure);
            case FINISH_CALL -> goOnAfter(this::finishCall);
            case FAIL -> throw new InstanceException(one.getError());
            case TAKE_OVER -> Optional.of(takeOver());
            case ACCEPT_STOPPED -> Optional.of(acceptStopped());
            case REFUSE -> Optional.of(refuse("What it had received was lost."));
            case END_ABANDONED -> goOnAfter(this::endAbandoned);
            case DELETE_STALE_COPY -> goOnAfter(this::deleteStaleCopy);
            case RECORD_DELETION ->
                goOnAfter(() -> recordEnd(dependencies.exits().inspect(one, container)));
            case RECORD_HOST_CRASH ->
                recordStop(
                        ExitReason.WORKER_CRASH,
                        "Its worker went down without stopping it, as in a power cut or a crash");
            case RECORD_HOST_SHUTDOWN -> recordStop(ExitReason.WORKER_SHUTDOWN, "It was shut down with its worker");
            case RECORD_LEASE_EXPIRY ->
                recordStop(
                        ExitReason.LEASE_EXPIRED,
                        "Its worker stopped it, because no master had renewed its lease in time");
            case RECORD_EXIT -> goOnAfter(() -> recordExit(false));
            case RECORD_CRASH -> goOnAfter(this::recordCrash);
            case RESET -> goOnAfter(this::reset);
            case SHUT_DOWN -> shutDown();
            case SUPERVISE -> supervise();
            case AWAIT_BOOT -> stayStopped("Its worker is shutting down. It starts again with the worker.");
            case STAY_EXITED -> stayExited();
            case STAY_STOPPED -> stayStopped("");
            case BRING_UP -> bringUp();
        };
    }

    private static Optional<Outcome> goOnAfter(BackgroundCall.EngineCall effect) throws InstanceException {
        effect.run();
        return Optional.empty();
    }

    private static Optional<Outcome> outcome(State state, String why) {
        return Optional.of(new Outcome(state, why));
    }

    /** A migration may stop the instance, which is no crash and no change of its status. */
    Outcome leaveToMigration(String why) {
        memory.on(Event.HANDED_OFF);
        return new Outcome(memory.status.last().state(), why);
    }

    /** The masters give a refused instance back to the source, so it must never have run here. */
    private Outcome takeOver() throws InstanceException {
        if (!mayRun()) {
            return AWAITS_LEASE;
        }
        marks.set(one, Mark.TAKEN_OVER);
        try {
            // A virtual machine cannot have arrived without nftables, and must not stay paused.
            if (!one.hasMachine()) {
                dependencies.beforeStart().require();
            }
            engine.start(one);
        } catch (InstanceException e) {
            if (one.hasMachine() || one.getMigration().getFollower() || runsNow()) {
                throw e;
            }
            return refuse(String.valueOf(e.getMessage()));
        }
        memory.on(Event.RUNS);
        dependencies.boot().settled(one, now);
        return new Outcome(State.ACTIVE, "");
    }

    private Outcome acceptStopped() throws InstanceException {
        boolean exited = one.getRunning() && RestartRule.of(one) != RestartRule.ALWAYS;
        marks.set(one, exited ? Mark.EXITED : Mark.TAKEN_OVER);
        return new Outcome(State.STOPPED, "");
    }

    /** A repeated refusal keeps its first reason. */
    private Outcome refuse(String why) throws InstanceException {
        Outcome last = memory.status.last();
        marks.set(one, Mark.REFUSED);
        return last.state() == State.REFUSED && !last.why().isEmpty() ? last : new Outcome(State.REFUSED, why);
    }

    private void endAbandoned() throws InstanceException {
        engine.stop(one.getId(), 1);
        marks.clear(one.getId());
        refresh();
    }

    private void deleteStaleCopy() throws InstanceException {
        memory.on(Event.HANDED_OFF);
        engine.remove(one.getId());
        marks.clear(one.getId());
        container = Optional.empty();
    }

    /** Accepts that the instance does not run. */
    private void settle() {
        memory.on(container.isPresent() ? Event.FOUND_STOPPED : Event.FOUND_ABSENT);
        memory.status.setDetails(InstanceEngine.Details.NONE);
        if (memory.awaited() == Awaited.PREDECESSOR) {
            memory.setAwaited(Awaited.NOTHING);
        }
    }

    private void recordEnd(InstanceExit exit) {
        settle();
        memory.status.setExit(exit);
    }

    private Optional<Outcome> recordStop(ExitReason reason, String what) throws InstanceException {
        return goOnAfter(() -> recordEnd(dependencies.exits().exit(reason, -1, what)));
    }

    private void recordExit(boolean byItself) throws InstanceException {
        InstanceExit exit = dependencies.exits().inspect(one, container);
        // If the mark cannot be written, the state stays, and the next attempt writes it.
        if (RestartRule.of(one).leavesStopped(exit, byItself)) {
            marks.set(one, Mark.EXITED);
        }
        recordEnd(exit);
    }

    private void recordCrash() throws InstanceException {
        recordExit(true);
        if (!marks.hasExited(one.getId())) {
            throw new InstanceException(exitMessage() + " It is started again.");
        }
    }

    private String exitMessage() {
        return memory.status.lastExit().map(InstanceExit::message).orElse("It has ended.");
    }

    private void reset() throws InstanceException {
        settle();
        forgetLastRun();
    }

    private Optional<Outcome> shutDown() throws InstanceException {
        memory.on(Event.STOP_ORDERED);
        forgetLastRun();
        return inBackground(State.ACTIVE, "Shutting down.", this::stop);
    }

    private void forgetLastRun() throws InstanceException {
        dependencies.boot().forget(one.getId());
        if (one.getMigration().getPhase() == MigrationItem.Phase.ENDED) {
            marks.clear(one.getId());
        }
    }

    private void stop() throws InstanceException {
        engine.stop(one.getId(), one.getShutdownSeconds());
    }

    private Optional<Outcome> supervise() throws InstanceException {
        // Each of the checks may stop it, which is no crash.
        memory.on(Event.STOP_ORDERED);
        if (!mayRun()) {
            memory.on(Event.LOST_LEASE);
            return Optional.of(AWAITS_LEASE);
        }
        enforceLimits();
        memory.on(Event.RUNS); // also if the update fails, because it keeps running then
        // A new ISO is inserted at once.
        memory.setAwaited(one.hasMachine() && !loadImage() ? Awaited.IMAGE : Awaited.NOTHING);
        InstanceEngine.Details details = engine.update(one);
        memory.status.setDetails(details);
        if (details.afterRestart().contains(InstanceEngine.Details.VERSION)) {
            return replace("Switching to its next version.");
        }
        if (one.getProtect() && unmovedPaths().anyMatch(this::hasVolumeAt)) {
            return replace("Moving its data into a volume.");
        }
        if (details.restart()) {
            dependencies.boot().forget(one.getId());
            memory.status.setExit(dependencies
                    .exits()
                    .exit(ExitReason.SECRET_CHANGED, -1, "It was restarted with a secret's new value"));
            return inBackground(State.ACTIVE, "Restarting with a secret's new value.", this::stop);
        }
        dependencies.boot().settled(one, now);
        memory.status.setVersion(one.getVersion());
        memory.health.step(one, now);
        boolean changesIso = one.hasMachine() && details.afterRestart().contains("image");
        return outcome(State.ACTIVE, changesIso ? "Changing its ISO." : memory.health.why());
    }

    /** Stops the instance and throws if it harms its worker. */
    private void enforceLimits() throws InstanceException {
        if (dependencies.ranges().isUndone(one.getNetwork().getRange())) {
            stop();
            recordEnd(dependencies
                    .exits()
                    .exit(
                            ExitReason.NETWORK_UNDONE,
                            -1,
                            "Its worker stopped it, because its network had cut the worker off"));
            throw new InstanceException(exitMessage());
        }
        Optional<String> overQuota = dependencies.disks().enforce(one);
        if (overQuota.isPresent()) {
            refresh();
            int code = container.map(InstanceEngine.Container::exitCode).orElse(-1);
            recordEnd(dependencies.exits().exit(ExitReason.DISK_QUOTA, code, overQuota.get()));
            throw new InstanceException(exitMessage());
        }
    }

    /**
     * Gives a running container its next version, or its volumes. The present one serves until the image and the
     * volumes are ready.
     */
    private Optional<Outcome> replace(String why) throws InstanceException {
        memory.on(Event.STOP_ORDERED); // an end of the present version is no failure of the next
        memory.status.setVersion(0); // a restored cluster may give the next version the number of this one
        Optional<String> unready = whyNotReady("Downloading the image of its next version.");
        if (unready.isPresent()) {
            return outcome(State.ACTIVE, unready.get());
        }
        dependencies.boot().forget(one.getId());
        return inBackground(State.PREPARING, why, () -> {
            stop();
            engine.rebuild(one);
        });
    }

    private Optional<Outcome> stayStopped(String why) {
        settle();
        return outcome(State.STOPPED, why);
    }

    private Optional<Outcome> stayExited() {
        dependencies.boot().settled(one, now);
        return stayStopped(exitMessage() + " Its restart policy leaves it stopped.");
    }

    private Optional<Outcome> bringUp() throws InstanceException {
        settle();
        if (container.isEmpty() && !engine.hasFiles(one.getId())) {
            if (one.getNeedsExistingDisk()) {
                dependencies.boot().settled(one, now);
                return outcome(State.PREPARING, "The cluster was restored, and its disk is not here.");
            }
            memory.on(Event.FOUND_NO_DISK);
        }
        dependencies.ranges().admit(one.getNetwork());
        Optional<String> unready = whyNotReady("Downloading the image.");
        if (unready.isPresent()) {
            return outcome(State.PREPARING, unready.get());
        }
        if (container.isEmpty()) {
            starts.whileOthersGoOn(() -> engine.create(one));
        } else if (engine.isOutdated(one)) {
            return inBackground(State.PREPARING, "Applying its new settings.", () -> engine.rebuild(one));
        }
        return one.getRunning() ? Optional.of(start()) : outcome(State.STOPPED, "");
    }

    private Optional<String> whyNotReady(String whileDownloading) throws InstanceException {
        boolean loaded = loadImage();
        memory.setAwaited(loaded ? Awaited.NOTHING : Awaited.IMAGE);
        return loaded ? engine.whyNotReadyBeside(one, neighbours) : Optional.of(whileDownloading);
    }

    /** Returns whether the engine has what it needs of the instance's image. */
    private boolean loadImage() throws InstanceException {
        return !engine.needsImage(one) || engine.loadImage(one, dependencies.images());
    }

    private Outcome start() throws InstanceException {
        Optional<String> uncovered = awaitedVolume();
        if (uncovered.isPresent()) {
            return new Outcome(State.PREPARING, "Waiting for a volume for %s.".formatted(uncovered.get()));
        }
        if (!mayRun()) {
            return AWAITS_LEASE;
        }
        Optional<InstanceItem> predecessor = dependencies.boot().predecessor(one, neighbours, now);
        if (predecessor.isPresent()) {
            memory.setAwaited(Awaited.PREDECESSOR);
            return new Outcome(
                    State.PREPARING,
                    "Waiting for instance '%s', which has a lower boot order."
                            .formatted(predecessor.get().getName()));
        }
        dependencies.leases().started(one.getId());
        dependencies.beforeStart().require();
        boolean once = RestartRule.of(one) == RestartRule.ONCE;
        if (once) {
            startOnce();
        } else {
            starts.whileOthersGoOn(() -> engine.start(one));
        }
        memory.on(Event.RUNS);
        memory.health.started(one);
        memory.status.setVersion(one.getVersion());
        dependencies.boot().started(one, now);
        if (marks.hasExited(one.getId()) && !once) {
            marks.clear(one.getId());
        }
        return new Outcome(State.ACTIVE, "");
    }

    /**
     * Returns a {@code VOLUME} that a new container waits for. One that has data starts, because the masters may be
     * down.
     */
    private Optional<String> awaitedVolume() throws InstanceException {
        if (!one.getProtect()) {
            return Optional.empty();
        }
        refresh();
        Optional<String> path = unmovedPaths()
                .filter(each -> VolumeMount.isInContainer(each) && !hasVolumeAt(each))
                .findFirst();
        return path.isPresent()
                        && container.orElseThrow().volumes().fresh()
                        && engine.movableBytes(one.getId()).isPresent()
                ? path
                : Optional.empty();
    }

    private Stream<String> unmovedPaths() {
        return container.stream().flatMap(found -> found.volumes().unmoved().stream());
    }

    private boolean hasVolumeAt(String path) {
        return one.getVolumesList().stream().anyMatch(volume -> volume.getPath().equals(path));
    }

    /** It is marked first, so that neither a crash of the agent nor a power cut makes it run again. */
    private void startOnce() throws InstanceException {
        marks.set(one, Mark.EXITED);
        try {
            engine.start(one);
        } catch (InstanceException e) {
            if (!runsNow()) {
                marks.clear(one.getId());
            }
            throw e;
        }
    }

    private Optional<Outcome> inBackground(State state, String why, BackgroundCall.EngineCall call) {
        memory.on(Event.HANDED_OFF);
        memory.call.begin(new Outcome(state, why), call);
        return memory.call.running();
    }

    /** The list of this step may be older than the call's end. */
    private void finishCall() throws InstanceException {
        memory.call.finish();
        refresh();
    }

    private void refresh() throws InstanceException {
        container = Optional.ofNullable(engine.containers().get(one.getId()));
    }

    private boolean runsNow() throws InstanceException {
        refresh();
        return found() == LifecycleDecision.Found.RUNNING;
    }

    /** A singleton may run only under the watchdog. */
    private boolean mayRun() throws InstanceException {
        if (!one.getSingleton()) {
            return true;
        }
        if (container.isEmpty()) {
            refresh();
        }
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
}
