package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;

/**
 * The changes that a command wants committed, with their audit details.
 *
 * @param builder empty if nothing needs to change
 * @param subject the affected resource
 * @param detail one line for the audit log, without secrets
 * @param secret shown to the caller once, such as a new token
 * @param last false if the changes exceed one transaction, so the command must be planned again after this part
 * @param effects sentences about its consequences, which only a dry run shows
 */
public record CommandPlan(
        TransactionBuilder builder,
        Key subject,
        String detail,
        Optional<String> secret,
        boolean last,
        List<String> effects) {

    /** Creates a complete plan without a secret. */
    public static CommandPlan of(TransactionBuilder builder, Key subject, String detail) {
        return new CommandPlan(builder, subject, detail, Optional.empty(), true, List.of());
    }

    /** Returns a copy with a secret that is shown once. */
    public CommandPlan withSecret(String once) {
        return new CommandPlan(builder, subject, detail, Optional.of(once), last, effects);
    }

    /** Returns a copy marked as partial, after which the command is planned again. */
    public CommandPlan partial() {
        return new CommandPlan(builder, subject, detail, secret, false, effects);
    }

    /** Returns a copy with sentences about its consequences. */
    public CommandPlan withEffects(List<String> sentences) {
        return new CommandPlan(builder, subject, detail, secret, last, sentences);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "Drafted[" + subject + ", " + detail + "]";
    }
}
