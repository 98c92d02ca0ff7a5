package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends email using the cluster's mail settings. Safe for use by many threads. */
public final class EmailSender {

    private final SecretUnsealer unsealer;
    private final Executor threads;
    private final Duration bound;

    /**
     * Creates a sender.
     *
     * @param threads virtual threads, so that an interrupt closes the connection
     * @param bound overall timeout for sending
     */
    public EmailSender(SecretUnsealer unsealer, Executor threads, Duration bound) {
        this.unsealer = unsealer;
        this.threads = threads;
        this.bound = bound;
    }

    /** Returns the executor for {@link MailEffect}s. An email may be sent again after a failover. */
    public EffectExecutor effector(Store store) {
        return EffectExecutor.blocking(threads, (effect, scope) -> {
            Resource<OwnClusterSpec, ClusterStatus> cluster =
                    new Resources(store.view()).ownCluster().orElseThrow();
            scope.confirmNow();
            return send(cluster, ((MailEffect) effect).letter());
        });
    }

    /**
     * Sends an email and waits.
     *
     * @return the mail server's response
     */
    public String send(Resource<OwnClusterSpec, ClusterStatus> cluster, EmailMessage message)
            throws InterruptedException {
        MailSettings settings = cluster.spec().mail().orElseThrow(EmailSender::notSetUp);
        String password = settings.password()
                .map(p -> unsealer.open(cluster.key().specRow(), p))
                .orElse("");
        String code =
                message.code().map(c -> unsealer.open(c.row(), c.sealed())).orElse("");
        FutureTask<String> sending = new FutureTask<>(() ->
                // Created lazily, because it loads all public CAs.
                SmtpClient.trustingPublicAuthorities().send(settings, password, message, code));
        threads.execute(sending);
        try {
            return sending.get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw SmtpProblem.tooSlow(settings, bound);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ProblemException problem ? problem : new IllegalStateException(e.getCause());
        } finally {
            sending.cancel(true);
        }
    }

    private static ProblemException notSetUp() {
        return new ProblemException(new Problem.Conflict("no_mail", "Mail is not set up. See 'covey mail set'."));
    }
}
