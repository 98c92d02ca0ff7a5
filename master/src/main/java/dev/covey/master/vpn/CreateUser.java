package dev.covey.master.vpn;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.UserSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Creates a user with a number, a credential and a subscription. */
public record CreateUser(UserInput input, StoreSealer seals) implements Command {

    private static final String LAST_NUMBER = "x/number/user";

    /** More than the number of users any cluster creates between two backups. */
    private static final long LEAP = 1_000_000;

    /**
     * Skips user numbers that may have been assigned after the restored state. Workers may still report traffic for
     * them, which must not be charged to new users.
     */
    public static void skipUserNumbers(StoreView view, TransactionBuilder builder) {
        builder.put(LAST_NUMBER, Json.utf8(Long.toString(last(view) + LEAP)));
    }

    @Override
    public Kind kind() {
        return Kind.USER;
    }

    @Override
    public String verb() {
        return "create";
    }

    /** Each new user takes the next number. */
    @Override
    public Optional<String> serializationKey() {
        return Optional.of(LAST_NUMBER);
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        FieldChecks.require(input.name().isPresent(), "name", "is required.");
        ResourceMeta meta = context.newMeta(input.name().orElseThrow());
        Key key = new Key(Kind.USER, meta.id());
        TransactionBuilder builder = context.newTransaction();
        Optional<StoreRow> last = context.resources().view().get(LAST_NUMBER);
        long number = last(context.resources().view()) + 1;
        builder.expect(LAST_NUMBER, last.map(StoreRow::modRevision).orElse(0L));
        builder.put(LAST_NUMBER, Json.utf8(Long.toString(number)));
        UserSecrets secrets = UserSecrets.make(key, seals, context.ids());
        builder.put(SecretIndex.SUBSCRIPTION.put(secrets.hash(), meta.id()));
        builder.create(input.labels().of(meta), spec(context, number, secrets));
        return CommandPlan.of(builder, key, "name " + meta.name());
    }

    private UserSpec spec(CommandContext context, long number, UserSecrets secrets) {
        return new UserSpec(
                number,
                input.enabled().orElse(true),
                input.dataLimitBytes().orElse(0L),
                0,
                input.expiry(Optional.empty()),
                input.routeIds(context.resources()).orElse(List.of()),
                input.note().orElse(""),
                secrets.credential(),
                secrets.token(),
                secrets.hash());
    }

    private static long last(StoreView view) {
        return view.get(LAST_NUMBER)
                .map(row -> Long.parseLong(new String(row.value(), StandardCharsets.UTF_8)))
                .orElse(0L);
    }
}
