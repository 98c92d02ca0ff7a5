package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.NamespaceLab;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * One cluster for all tests of a class, which registers it in a static field and orders its tests. The first test
 * starts the cluster, each test gets it as the previous one left it, and the lab closes after the last. A failure
 * includes the nodes' outputs. If {@code T} is {@link AutoCloseable}, it closes before the lab. For one thread.
 *
 * @param <T> what the tests use to reach the cluster
 */
public final class ClassCluster<T> implements TestExecutionExceptionHandler, AfterAllCallback {

    private final Function<TestMachines, T> setUp;
    private @Nullable NamespaceLab lab;
    private @Nullable TestMachines machines;
    private @Nullable T cluster;
    private TestAbortedException skip = new TestAbortedException("the cluster did not start; see the first test");
    private Function<T, String> outputs = _ -> Objects.requireNonNull(machines).outputs();
    private boolean attempted;
    private boolean skipsAfterFailure;
    private boolean stopped;

    public ClassCluster(Function<TestMachines, T> setUp) {
        this.setUp = setUp;
    }

    /** Skips the remaining tests once a test has failed or was skipped. For tests that build on each other. */
    public ClassCluster<T> skipAfterFailure() {
        skipsAfterFailure = true;
        return this;
    }

    /** Replaces the text that a failure includes once the cluster has started. */
    public ClassCluster<T> withOutputs(Function<T, String> outputs) {
        this.outputs = outputs;
        return this;
    }

    /** Skips the remaining tests, with a reason that names the test that has failed. */
    public void skipRemainingTests(String failedTest) {
        stop(new TestAbortedException("needs the result of " + failedTest + ", which failed"));
    }

    private void stop(TestAbortedException reason) {
        if (!stopped) {
            stopped = true;
            skip = reason;
        }
    }

    /**
     * Returns the cluster, to a test or to the initializer of an instance field. Only the first call starts it; if that
     * failed or was skipped, later tests are skipped.
     */
    public T get() {
        if (!attempted) {
            attempted = true;
            try {
                lab = NamespaceLab.open();
                machines = new TestMachines(lab);
                cluster = setUp.apply(machines);
            } catch (TestAbortedException e) {
                skip = e;
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + (machines == null ? "" : machines.outputs()), e);
            }
        }
        if (cluster == null || stopped) {
            throw skip;
        }
        return cluster;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        T started = cluster;
        if (started == null) {
            throw failure;
        }
        if (failure instanceof TestAbortedException aborted) {
            if (skipsAfterFailure) {
                stop(aborted);
            }
            throw aborted;
        }
        if (skipsAfterFailure) {
            skipRemainingTests(context.getDisplayName());
        }
        throw new AssertionError(failure.getMessage() + "\n" + outputs.apply(started), failure);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        try {
            if (cluster instanceof AutoCloseable closeable) {
                closeable.close();
            }
        } finally {
            if (lab != null) {
                lab.close();
            }
        }
    }
}
