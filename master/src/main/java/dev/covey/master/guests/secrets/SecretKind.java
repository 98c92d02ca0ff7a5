package dev.covey.master.guests.secrets;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.SecretSpec;
import dev.covey.pki.RandomText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Secrets: values that are written but never read through the API. */
public final class SecretKind {

    /** 256 bits, in characters that need no quoting in a URL, a shell or SQL. */
    private static final int GENERATED_LENGTH = 43;

    private final StoreSealer seals;
    private final List<SecretConsumer> consumers;

    /** Creates the kind. Its writes pass a new value on to instances and to the other consumers. */
    public SecretKind(StoreSealer seals, List<SecretConsumer> consumers) {
        this.seals = seals;
        this.consumers = consumers;
    }

    /**
     * The request to create a secret.
     *
     * @param name Its name.
     * @param labels Labels to set.
     * @param value Text of up to 32 KiB. It is never returned.
     * @param generate Whether Covey chooses a value of 43 random letters and digits.
     * @param user The user name, if the value is a registry's password or token.
     */
    public record CreateSecretRequest(
            String name,
            Map<String, Optional<String>> labels,
            Optional<String> value,

            @RequestOption(description = "Let Covey choose a value of 43 random letters and digits.")
            Optional<Boolean> generate,

            @RequestOption(label = "NAME") Optional<String> user) {

        @Override
        public String toString() {
            return "CreateSecretRequest[redacted]";
        }
    }

    /**
     * The request to update a secret. Absent fields keep their value.
     *
     * @param name A new name.
     * @param labels Labels to set; null removes one.
     * @param value A new value. Instances that use the secret restart, and elastic clusters roll out.
     * @param user The user name, if the value is a registry's password or token.
     */
    public record UpdateSecretRequest(
            Optional<String> name,
            Map<String, Optional<String>> labels,
            Optional<String> value,
            @RequestOption(label = "NAME") Optional<String> user) {

        @Override
        public String toString() {
            return "UpdateSecretRequest[redacted]";
        }
    }

    /** Returns the declaration. */
    public ResourceKind<SecretSpec, NoStatus> declare() {
        var rotate = new Verb(
                "rotate",
                "Replaces a secret's value with a random one, and restarts its users.",
                "is rotated",
                "",
                true);
        return ResourceKind.of(GuestKinds.SECRET, SecretView.class, SecretView::of)
                .writtenBy(AccessLevel.OPERATOR)
                .write(
                        "create",
                        "Creates a secret.",
                        CreateSecretRequest.class,
                        write -> new Create(write.body(CreateSecretRequest.class), seals))
                .update(
                        "Changes a secret. A new value restarts its users; the same value changes nothing.",
                        UpdateSecretRequest.class,
                        request -> (secret, change) -> update(secret, request, change))
                .action(rotate, (secret, change) -> rotate(secret, change))
                .delete("Deletes a secret that nothing uses.")
                .columns(
                        "Manages passwords, keys and registry logins.",
                        Column.of("Version", "version"),
                        Column.of("Changed", "changedAt", ValueFormat.DATE),
                        Column.of("Used by", "usedBy", "{kind} {name}[ ({current:/old value})]"),
                        Column.of("Registry user", "user"),
                        Column.of("Generated", "generated").detail());
    }

    private record Create(CreateSecretRequest request, StoreSealer seals) implements Command {

        @Override
        public Kind kind() {
            return GuestKinds.SECRET;
        }

        @Override
        public String verb() {
            return "create";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            boolean generate = request.generate().orElse(false);
            FieldChecks.require(
                    request.value().isPresent() != generate,
                    "value",
                    generate ? "cannot be given for a generated secret." : "is required unless it is generated.");
            String value = request.value().map(SecretKind::checked).orElseGet(() -> generated(context));
            ResourceMeta meta = new LabelPatch(request.labels()).of(context.newMeta(request.name()));
            Key key = new Key(GuestKinds.SECRET, meta.id());
            var spec = new SecretSpec(
                    seals.seal(key.specRow(), value),
                    1,
                    context.now(),
                    generate,
                    request.user().orElse(""));
            return CommandPlan.of(context.newTransaction().create(meta, spec), key, "name " + meta.name());
        }
    }

    private CommandPlan update(
            Resource<SecretSpec, NoStatus> secret, UpdateSecretRequest request, ResourceChange change) {
        SecretSpec old = secret.spec();
        ResourceMeta meta = new LabelPatch(request.labels())
                .of(secret.meta().named(request.name().orElse(secret.name())));
        var kept = old.withUser(request.user().orElse(old.user()));
        SecretSpec next = request.value()
                .map(SecretKind::checked)
                .filter(value -> !hasValue(secret, value))
                .map(value -> withValue(kept, value, false, change))
                .orElse(kept);
        return save(secret, meta, next, change);
    }

    private CommandPlan rotate(Resource<SecretSpec, NoStatus> secret, ResourceChange change) {
        SecretSpec next = withValue(secret.spec(), generated(change.context()), true, change);
        return save(secret, secret.meta(), next, change);
    }

    private CommandPlan save(
            Resource<SecretSpec, NoStatus> old, ResourceMeta meta, SecretSpec next, ResourceChange change) {
        if (!next.equals(old.spec()) || !meta.equals(old.meta())) {
            change.builder().update(old, meta.next(), next);
        }
        if (next.version() != old.spec().version()) {
            SecretRotation.plan(change, seals, consumers);
        }
        return change.plan("name %s, version %d".formatted(meta.name(), next.version()));
    }

    private SecretSpec withValue(SecretSpec old, String value, boolean generated, ResourceChange change) {
        return new SecretSpec(
                seals.seal(change.key().specRow(), value),
                old.version() + 1,
                change.context().now(),
                generated,
                old.user());
    }

    /** A value that cannot be opened counts as different, so that it can be set again. */
    private boolean hasValue(Resource<SecretSpec, NoStatus> secret, String value) {
        try {
            String present = seals.open(secret.key().specRow(), secret.spec().value());
            return MessageDigest.isEqual(
                    value.getBytes(StandardCharsets.UTF_8), present.getBytes(StandardCharsets.UTF_8));
        } catch (ProblemException e) {
            return false;
        }
    }

    private static String generated(CommandContext context) {
        return RandomText.of(context.ids()::secret, RandomText.LETTERS_AND_DIGITS, GENERATED_LENGTH);
    }

    private static String checked(String value) {
        FieldChecks.require(
                !value.isEmpty()
                        && value.indexOf('\0') < 0
                        && StandardCharsets.UTF_8.newEncoder().canEncode(value)
                        && value.getBytes(StandardCharsets.UTF_8).length <= SecretSpec.MAX_BYTES,
                "value",
                "must be text of 1 byte to 32 KiB, without NUL.");
        return value;
    }
}
