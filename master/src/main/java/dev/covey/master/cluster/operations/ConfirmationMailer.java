package dev.covey.master.cluster.operations;

import dev.covey.master.cluster.notifications.EmailMessage;
import dev.covey.master.cluster.notifications.EmailMessage.Code;
import dev.covey.master.cluster.notifications.MailEffect;
import dev.covey.master.platform.operations.OperationEffect;
import dev.covey.master.platform.operations.OperationProgress;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ConfirmationCode;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * Emails an operation's confirmation code if mail is configured. A row is written before sending, so the next active
 * master can resend an email with an unknown outcome, using the same code and id.
 */
record ConfirmationMailer(Resource<OperationSpec, OperationStatus> operation, ReconcileContext situation) {

    /** The stored state: the epoch of the last send attempt and whether its outcome is known. */
    @StoredAt(OperationEffect.PREFIX + "ID/code")
    private record Sent(String epoch, boolean ended) {}

    static String row(String operation) {
        return OperationEffect.row(operation) + "/code";
    }

    /** Appends the email's outcome to the operation's log. */
    OperationProgress withMailOutcome(OperationProgress operationProgress) {
        OperationProgress logged = operationProgress;
        for (EffectUpdate update : situation.news()) {
            if (update.effect() instanceof MailEffect) {
                logged = logged.line(line(update));
            }
        }
        return logged;
    }

    private String line(EffectUpdate update) {
        return switch (update) {
            case EffectUpdate.Progress progress -> progress.line();
            case EffectUpdate.Done _ ->
                "the code was mailed to "
                        + settings().map(m -> String.join(", ", m.to())).orElse("nobody");
            case EffectUpdate.Failed failed ->
                "The code could not be mailed. Run 'covey operation show --code %s' as root on the active master to read it. %s"
                        .formatted(operation.name(), failed.problem().message());
        };
    }

    /** Returns a plan that records the email's state and sends it if still pending. */
    ReconcilePlan plan(TransactionBuilder builder, String why) {
        Optional<Sent> sent = situation.view().get(row(operation.id())).map(row -> row.decode(Sent.class));
        if (settings().isEmpty() || sent.filter(Sent::ended).isPresent()) {
            return ReconcilePlan.of(builder, why);
        }
        boolean ended = situation.news().stream().anyMatch(ConfirmationMailer::isEnd);
        Sent now = new Sent(situation.epoch(), ended);
        if (!sent.equals(Optional.of(now))) {
            builder.put(row(operation.id()), now);
        }
        ReconcilePlan plan = ReconcilePlan.of(builder, why);
        return ended ? plan : plan.with(new MailEffect(row(operation.id()), letter()));
    }

    private static boolean isEnd(EffectUpdate update) {
        return update.effect() instanceof MailEffect && !(update instanceof EffectUpdate.Progress);
    }

    private Optional<MailSettings> settings() {
        return cluster().flatMap(c -> c.spec().mail());
    }

    private Optional<Resource<OwnClusterSpec, ClusterStatus>> cluster() {
        return situation.resources().ownCluster();
    }

    private EmailMessage letter() {
        ConfirmationCode code = operation.spec().confirmation().orElseThrow();
        String name = cluster().map(Resource::name).orElse("");
        boolean deletion = operation.spec().type().equals(OperationSpec.CLUSTER_DELETE);
        String request = deletion
                ? "DELETE cluster '%s' and stop all its nodes".formatted(name)
                : "change the active master of '%s' from %s"
                        .formatted(name, operation.spec().subject());
        String text = """
                %s asked to %s.

                To confirm, enter the code below in the console, or run

                    covey operation confirm %s CODE

                To refuse, do nothing, or run

                    covey operation cancel %s

                The code is valid until %s:\
                """.formatted(
                        operation.spec().actor(),
                        request,
                        operation.name(),
                        operation.name(),
                        DateTimeFormatter.ISO_INSTANT.format(code.until()));
        return new EmailMessage(
                "code-" + operation.id(),
                operation.meta().createdAt(),
                "Covey: confirmation code to %s '%s'"
                        .formatted(deletion ? "delete" : "change the active master of", name),
                text,
                Optional.of(new Code(operation.key().specRow(), code.code())));
    }
}
