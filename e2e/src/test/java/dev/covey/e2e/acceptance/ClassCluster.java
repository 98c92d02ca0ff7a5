package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.NamespaceLab;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * One cluster for all tests of a class, which registers it in a static field and orders its tests. The first test
 * starts the cluster, each test gets it as the previous one left it, and the lab closes after the last. A failure
 * includes the nodes' outputs. For one thread.
 *
 * @param <T> what the tests use to reach the cluster
 */
public final class ClassCluster<T> implements TestExecutionExceptionHandler, AfterAllCallback {

    private final Function<TestMachines, T> setUp;
    private @Nullable NamespaceLab lab;
    private @Nullable TestMachines machines;
    private @Nullable T cluster;
    private TestAbortedException skip = new TestAbortedException("the cluster did not start; see the first test");
    private boolean attempted;

    public ClassCluster(Function<TestMachines, T> setUp) {
        this.setUp = setUp;
    }

    /** Returns the cluster. Only the first call starts it; if that failed or was skipped, later tests are skipped. */
    public T get() {
        if (!attempted) {
            attempted = true;
            try {
                lab = NamespaceLab.open();
                machines = new TestMachines(lab);
                cluster = setUp.apply(machines);
            } catch (TestAbortedException e) {
                skip = e;
            }
        }
        if (cluster == null) {
            throw skip;
        }
        return cluster;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (machines == null || failure instanceof TestAbortedException) {
            throw failure;
        }
        throw new AssertionError(failure.getMessage() + "\n" + machines.outputs(), failure);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (lab != null) {
            lab.close();
        }
    }
}
