package dev.covey.master.platform.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.ConfirmationCode;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.pki.RandomText;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Starts a long-running operation.
 *
 * @param id the id to assign
 * @param type such as {@code node-connect}
 * @param subject a human-readable target
 * @param parameters never a secret
 */
public record StartOperation(String id, String type, String subject, Map<String, String> parameters)
        implements Command {

    private static final Duration CODE_LIFETIME = Duration.ofMinutes(10);
    private static final int CODE_LENGTH = 8;

    public StartOperation {
        parameters = Map.copyOf(parameters);
    }

    /** Starts an operation whose job reads this record with {@link JobContext#parameters}. */
    public StartOperation(String id, String type, String subject, Record parameters) {
        this(id, type, subject, OperationParameters.write(parameters));
    }

    /**
     * Returns the rule for a type of operation that destroys data. It applies when one is started or retried.
     *
     * @param loss returns a sentence about what is lost
     */
    public static DataLossRule destroying(String type, BiFunction<OperationSpec, Resources, String> loss) {
        return new DataLossRule(
                CoreKinds.OPERATION,
                (id, before, after) -> after.get(CoreKinds.OPERATION, id).stream()
                        .map(Resource::spec)
                        .filter(next -> next.type().equals(type)
                                && before.get(CoreKinds.OPERATION, id)
                                        .filter(old -> old.spec().attempt() == next.attempt())
                                        .isEmpty())
                        .map(next -> loss.apply(next, before)));
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public CommandPlan plan(CommandContext context) {

        OperationSpec spec = OperationSpec.of(type, subject, context.actor().name(), parameters);
        return CommandPlan.of(
                context.newTransaction().create(meta(context), spec),
                new Key(CoreKinds.OPERATION, id),
                type + " " + subject);
    }

    /**
     * Plans an operation that waits for a confirmation code, and a warning event that announces it. The plan conflicts
     * with any concurrent change to operations.
     *
     * @param reason the event's reason
     * @param announcement the event's first sentence
     */
    public CommandPlan planWithCode(CommandContext context, StoreSealer seals, String reason, String announcement) {
        Key key = new Key(CoreKinds.OPERATION, id);
        ResourceMeta meta = meta(context);
        SealedSecret code = seals.seal(key.specRow(), RandomText.of(context.ids()::secret, "0123456789", CODE_LENGTH));
        OperationSpec spec = OperationSpec.of(type, subject, context.actor().name(), parameters)
                .with(ConfirmationCode.of(code, context.now().plus(CODE_LIFETIME)));
        String text = "%s Operation '%s' waits for its code.".formatted(announcement, meta.name());
        TransactionBuilder builder =
                context.newTransaction().create(meta, spec).expectUnchanged(Key.specPrefix(CoreKinds.OPERATION));
        builder.event(
                TimeOrderedIds.id(context.now(), context.ids()),
                context.now(),
                new EventSpec(EventSpec.Severity.WARNING, reason, key.toString(), text));
        return CommandPlan.of(builder, key, subject);
    }

    private ResourceMeta meta(CommandContext context) {
        return ResourceMeta.first(id, type + "-" + id.substring(0, 8), context.now());
    }
}
