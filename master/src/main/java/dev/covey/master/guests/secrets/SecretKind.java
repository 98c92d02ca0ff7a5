package dev.covey.master.guests.secrets;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.kinds.SettingsMapping;
import dev.covey.master.platform.kinds.SettingsWrite;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.SecretSpec;
import dev.covey.pki.RandomText;
import dev.covey.runtime.resource.Resources;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/** Secrets: values that are written but never read through the API. */
public final class SecretKind implements SettingsMapping<SecretSpec, SecretKind.SecretSettings> {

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
     * What users set of a secret.
     *
     * @param value Text of up to 32 KiB. It is never returned. A new value restarts the instances that use the secret,
     *     and rolls out the elastic clusters.
     * @param generate Whether Covey chooses a value of 43 random letters and digits.
     * @param user The user name, if the value is a registry's password or token.
     */
    public record SecretSettings(
            @Setting(writeOnly = true, option = Setting.NO_OPTION)
            Optional<String> value,

            @Setting(writeOnly = true, fixed = true) Optional<Boolean> generate,
            @Setting(byDefault = "\"\"", label = "NAME") String user) {
        @Override
        public String toString() {
            return "SecretSettings[redacted]";
        }
    }

    /** Returns the declaration. */
    public ResourceKind<SecretSpec, NoStatus> declare() {
        var rotate = new Verb(
                "rotate",
                "Replaces a secret's value with a random one, and restarts what uses it.",
                "is rotated",
                "",
                true);
        return ResourceKind.of(GuestKinds.SECRET, SecretView.class, SecretView::of)
                .writtenBy(AccessLevel.OPERATOR)
                .settings(ResourceSettings.mapped(SecretSettings.class, this))
                .updateSummary("Changes a secret. A new value restarts what uses it; the same value changes nothing.")
                .action(rotate, this::rotate)
                .delete("Deletes a secret that nothing uses.")
                .columns(
                        "Manages passwords, keys and registry logins.",
                        Column.of("Version", "version"),
                        Column.of("Changed", "changedAt", ValueFormat.DATE),
                        Column.of("Used by", "usedBy", "{noun} {name}[ ({current:/old value})]"),
                        Column.of("Registry user", "user"),
                        Column.of("Generated", "generated").detail());
    }

    @Override
    public SecretSettings read(SecretSpec spec, Resources resources) {
        return new SecretSettings(Optional.empty(), Optional.empty(), spec.user());
    }

    @Override
    public SecretSpec create(SecretSettings settings, SettingsWrite write) {
        boolean generate = settings.generate().orElse(false);
        FieldChecks.require(
                settings.value().isPresent() != generate,
                "value",
                generate ? "cannot be given for a generated secret." : "is required unless it is generated.");
        String value = settings.value()
                .map(SecretKind::checked)
                .orElseGet(() -> generated(write.change().context()));
        return withValue(1, value, generate, settings.user(), write.change());
    }

    @Override
    public SecretSpec update(SecretSpec old, SecretSettings before, SecretSettings after, SettingsWrite write) {
        return after.value()
                .map(SecretKind::checked)
                .filter(value -> !hasValue(write.change().key(), old, value))
                .map(value -> withValue(old.version() + 1, value, false, after.user(), write.change()))
                .orElseGet(() -> old.withUser(after.user()));
    }

    @Override
    public CommandPlan updated(SecretSpec old, SecretSpec next, CommandPlan plan, SettingsWrite write) {
        if (next.version() != old.version()) {
            SecretRotation.plan(write.change(), seals, consumers);
        }
        return plan;
    }

    @Override
    public List<String> auditFacts(SecretSpec spec, Resources resources) {
        return List.of("version " + spec.version());
    }

    private CommandPlan rotate(Resource<SecretSpec, NoStatus> secret, ResourceChange change) {
        SecretSpec old = secret.spec();
        SecretSpec next = withValue(old.version() + 1, generated(change.context()), true, old.user(), change);
        change.builder().update(secret, next);
        SecretRotation.plan(change, seals, consumers);
        return change.plan("name %s, version %d".formatted(secret.name(), next.version()));
    }

    private SecretSpec withValue(int version, String value, boolean generated, String user, ResourceChange change) {
        return new SecretSpec(
                seals.seal(change.key().specRow(), value),
                version,
                change.context().now(),
                generated,
                user);
    }

    /** A value that cannot be opened counts as different, so that it can be set again. */
    private boolean hasValue(Key key, SecretSpec secret, String value) {
        try {
            String present = seals.open(key.specRow(), secret.value());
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
