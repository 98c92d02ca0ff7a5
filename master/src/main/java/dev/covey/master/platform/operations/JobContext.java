package dev.covey.master.platform.operations;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import org.jspecify.annotations.Nullable;

/** Lets a running job read the store and report its progress. For the job's thread. */
public final class JobContext {
    private final String operation;
    private final OperationSpec spec;
    private final EffectScope scope;
    private final Store store;
    private final boolean resumed;

    /** A job that polls reads the same rows many times a second. */
    private final ResourceCache decoded = new ResourceCache();

    private String stage = "";
    private volatile @Nullable ProblemException unconfirmed;

    JobContext(OperationEffect effect, EffectScope scope, Store store) {
        this.operation = effect.operation();
        this.spec = effect.spec();
        this.scope = scope;
        this.store = store;
        this.resumed = new Resources(store.view())
                .get(CoreKinds.OPERATION, operation).flatMap(Resource::status).stream()
                        .flatMap(status -> status.stages().stream())
                        .anyMatch(each -> each.startedAt().isPresent());
    }

    /** Returns whether this or another master has begun this attempt before. */
    public boolean isResumed() {
        return resumed;
    }

    /**
     * Returns whether this run must end only because its master may no longer be active. The job will then be resumed,
     * so it must not undo its work. Blocks for up to five seconds.
     */
    public boolean isSuspended() {
        try {
            step();
            return false;
        } catch (ProblemException e) {
            return e.problem().code().equals(EffectScope.UNCONFIRMED);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** The id of the operation. */
    public String operation() {
        return operation;
    }

    /** Returns the operation's spec. */
    public OperationSpec spec() {
        return spec;
    }

    /** Returns the effect scope, which stops with the leader term. */
    public EffectScope scope() {
        return scope;
    }

    /** Returns the current resources in the store. */
    public Resources resources() {
        return new Resources(store.view(), decoded);
    }

    /** Starts a stage and marks the previous one as succeeded. Throws if the job was cancelled. */
    public void stage(String name) throws InterruptedException {
        stage = name;
        step();
        scope.reportProgress(name, "");
    }

    /** Adds a line without secrets to the log. */
    public void log(String line) {
        scope.reportProgress(stage, line);
    }

    /** Returns the record that the operation was started with. */
    public <R extends Record> R parameters(Class<R> type) {
        return OperationParameters.of(spec, type);
    }

    /**
     * Throws if the job was cancelled or this master lost leadership. Call before each externally visible step. Safe
     * from any thread.
     */
    public void step() throws InterruptedException {
        boolean cancelled = resources()
                .get(CoreKinds.OPERATION, operation)
                .map(o -> o.spec().cancelled() || o.spec().attempt() != spec.attempt())
                .orElse(true);
        if (cancelled) {
            throw new ProblemException(new Problem.Conflict("cancelled", "The operation was cancelled."));
        }
        confirmLeadership();
    }

    /** Throws if this master may no longer be active. Unlike {@link #step}, it lets a cancelled job roll back. */
    public void confirmLeadership() throws InterruptedException {
        ProblemException earlier = unconfirmed;
        if (earlier != null) {
            throw earlier; // parts of the job have already stopped
        }
        try {
            scope.confirmNow();
        } catch (ProblemException e) {
            unconfirmed = e;
            throw e;
        }
    }
}
