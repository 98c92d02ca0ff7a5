package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.cluster.access.TokenSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * Creates an API token, whose text is shown once.
 *
 * @param owner id or name of an administrator; if absent, the calling administrator or the owner of the calling token
 */
public record CreateToken(
        String name, AccessRole role, TokenScope scope, Optional<String> owner, Optional<Instant> expiresAt)
        implements Command {

    private static final int MOST = 1000;

    @Override
    public Kind kind() {
        return CoreKinds.TOKEN;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        expiresAt.ifPresent(at -> FieldChecks.that(at.isAfter(context.now()), "expiresAt", "in the future", at));
        if (context.resources().list(CoreKinds.TOKEN).size() >= MOST) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_tokens", "The limit of " + MOST + " tokens is reached. Delete some first."));
        }
        String token = new BearerTokens(context.ids()::secret).api();
        ResourceMeta meta = context.newMeta(name);
        String hash = BearerTokens.hash(token);
        TransactionBuilder builder = context.newTransaction();
        builder.create(meta, new TokenSpec(role, hash, context.actor().name(), ownerId(context), scope, expiresAt));
        builder.put(SecretIndex.TOKEN.put(hash, meta.id()));
        return CommandPlan.of(builder, new Key(CoreKinds.TOKEN, meta.id()), "name " + name + ", role " + role)
                .withSecret(token);
    }

    private String ownerId(CommandContext context) {
        if (owner.isEmpty()) {
            FieldChecks.require(role != AccessRole.RESELLER, "owner", "is required for the role reseller.");
            return context.actor().owner();
        }
        Resource<AdminSpec, NoStatus> admin = context.resources().find(CoreKinds.ADMIN, owner.get());
        FieldChecks.require(
                admin.spec().role().includes(role),
                "role",
                "must not exceed that of the owner, which is %s."
                        .formatted(EnumNames.of(admin.spec().role())));
        return admin.id();
    }
}
