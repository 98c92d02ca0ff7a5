package dev.covey.dist.node;

import dev.covey.dist.directory.DataDirectory;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import java.time.Duration;

/** Writes the initial rows into a new cluster's database, once. Blocking. */
final class Founder {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);
    private static final int LONGEST_PASSWORD = 1024;

    private final Surroundings around;
    private final EtcdStore store;

    Founder(Surroundings around, EtcdStore store) {
        this.around = around;
        this.store = store;
    }

    /**
     * Initializes the database on the cluster's first node. Then clears the founder flag, so that
     * the node never replaces a lost database with an empty one.
     */
    void foundOnce() {
        if (!around.node().founder()) {
            return;
        }
        long since = around.clock().nanos();
        while (!founded()) {
            if (around.clock().since(since).compareTo(PATIENCE) > 0) {
                throw new ProblemException(
                        new Problem.Failed(
                                "founding",
                                "Expected the database to accept its initial rows within %d s, but it"
                                                .formatted(PATIENCE.toSeconds())
                                        + " does not. Is the disk slow or full?"));
            }
            if (store.leadership().leadershipState().isActive()) {
                found();
            }
            TaskRunner.pause(LOOK_AGAIN);
        }
        around.directory().write(around.node().with(around.node().roles()));
    }

    private boolean founded() {
        return !store.view().list("r/cluster/").isEmpty();
    }

    private void found() {
        DataDirectory directory = around.directory();
        String password =
                SecretFile.readText(directory.adminPassword(), LONGEST_PASSWORD)
                        .orElseThrow(
                                () ->
                                        new ProblemException(
                                                new Problem.Failed(
                                                        "founding",
                                                        "Expected the first password in "
                                                                + directory.adminPassword()
                                                                + ", but it is missing. Create the"
                                                                + " cluster again.")))
                        .strip();
        String hash = new PasswordHasher(around.ids()::secret).hash(password);
        Genesis.of(
                        store.view(),
                        around.node(),
                        around.identity().current().key().pin(),
                        hash,
                        around.clock().instant(),
                        around.ids())
                .ifPresent(
                        transaction -> {
                            CommitOutcome _ = store.commit(transaction).toCompletableFuture().join();
                        });
    }
}
