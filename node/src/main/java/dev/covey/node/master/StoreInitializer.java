package dev.covey.node.master;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.context.NodeContext;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import java.time.Duration;

/** Writes the initial rows into a new cluster's database, once. Blocking. */
final class StoreInitializer {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_PASSWORD = 1024;

    private final NodeContext context;
    private final EtcdStore store;

    StoreInitializer(NodeContext context, EtcdStore store) {
        this.context = context;
        this.store = store;
    }

    /**
     * Initializes the database on the cluster's first node. Then clears the founder flag, so that the node never
     * replaces a lost database with an empty one.
     */
    void initializeOnce() {
        if (!context.node().founder()) {
            return;
        }
        long since = context.clock().nanos();
        while (!founded()) {
            if (context.clock().since(since).compareTo(TIMEOUT) > 0) {
                throw new ProblemException(new Problem.Failed(
                        "founding",
                        "The database did not accept its initial rows within %d s.".formatted(TIMEOUT.toSeconds())
                                + " Is the disk slow or full?"));
            }
            if (store.leadership().leadershipState().isActive()) {
                found();
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
        context.directory().write(context.node().with(context.node().roles()));
    }

    private boolean founded() {
        return !store.view().list("r/cluster/").isEmpty();
    }

    private void found() {
        DataDirectory directory = context.directory();
        String password = SecretFile.readText(directory.adminPassword(), MAX_PASSWORD)
                .orElseThrow(() -> new ProblemException(new Problem.Failed(
                        "founding",
                        "The first password is missing from "
                                + directory.adminPassword()
                                + ". Create the cluster again.")))
                .strip();
        String hash = new PasswordHasher(context.ids()::secret).hash(password);
        InitialRows.of(
                        store.view(),
                        context.node(),
                        context.store().current().key().pin(),
                        hash,
                        context.clock().instant(),
                        context.ids())
                .ifPresent(transaction -> {
                    CommitOutcome _ =
                            store.commit(transaction).toCompletableFuture().join();
                });
    }
}
