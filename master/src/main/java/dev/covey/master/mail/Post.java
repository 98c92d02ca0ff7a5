package dev.covey.master.mail;

import dev.covey.master.dispatch.Opener;
import dev.covey.model.ClusterStatus;
import dev.covey.model.MailSettings;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.runtime.control.Effector;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends letters by the settings of their cluster. Safe for use by many threads. */
public final class Post {

    private final Opener opener;
    private final Executor threads;
    private final Duration bound;

    /**
     * A post with these means.
     *
     * @param threads virtual ones: interrupting them ends their connections
     * @param bound how long sending may take in all
     */
    public Post(Opener opener, Executor threads, Duration bound) {
        this.opener = opener;
        this.threads = threads;
        this.bound = bound;
    }

    /** Carries out {@link MailEffect}s. The next active master may send a letter again. */
    public Effector effector(Store store) {
        return Effector.blocking(
                threads,
                (effect, scope) -> {
                    Resource<OwnClusterSpec, ClusterStatus> cluster =
                            new Resources(store.view()).ownCluster().orElseThrow();
                    scope.confirmNow();
                    return send(cluster, ((MailEffect) effect).letter());
                });
    }

    /**
     * Sends a letter and waits.
     *
     * @return what the server said to it
     */
    public String send(Resource<OwnClusterSpec, ClusterStatus> cluster, Letter letter)
            throws InterruptedException {
        MailSettings settings = cluster.spec().mail().orElseThrow(Post::notSetUp);
        String password =
                settings.password().map(p -> opener.open(cluster.key().specRow(), p)).orElse("");
        String code = letter.code().map(c -> opener.open(c.row(), c.sealed())).orElse("");
        FutureTask<String> sending =
                new FutureTask<>(
                        () ->
                                // Made when it is needed: it reads all public authorities.
                                Smtp.trustingPublicAuthorities()
                                        .send(settings, password, letter, code));
        threads.execute(sending);
        try {
            return sending.get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw SmtpProblem.tooSlow(settings, bound);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ProblemException problem
                    ? problem
                    : new IllegalStateException(e.getCause());
        } finally {
            sending.cancel(true);
        }
    }

    private static ProblemException notSetUp() {
        return new ProblemException(
                new Problem.Conflict(
                        "no_mail",
                        "Expected mail to be set up, but it is not. See 'covey mail set'."));
    }
}
