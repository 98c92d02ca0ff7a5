package dev.covey.master.command.access;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Moment;
import dev.covey.master.rows.SecretIndex;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.AccessRole;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.TokenSpec;
import dev.covey.model.Type;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.Optional;

/** Creates an API token, whose text is shown once. */
public record CreateToken(String name, AccessRole role, Optional<Instant> expiresAt)
        implements Command {

    private static final int MOST = 1000;

    @Override
    public Kind kind() {
        return Kind.TOKEN;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public Drafted draft(Moment moment) {
        expiresAt.ifPresent(
                at -> FieldChecks.that(at.isAfter(moment.now()), "expiresAt", "in the future", at));
        if (moment.resources().list(Type.TOKEN).size() >= MOST) {
            throw new ProblemException(
                    new Problem.LimitReached(
                            "too_many_tokens",
                            "Expected fewer than " + MOST + " tokens. Delete some first."));
        }
        String token = new BearerTokens(moment.ids()::secret).api();
        ResourceMeta meta = moment.fresh(name);
        String hash = BearerTokens.hash(token);
        TransactionBuilder builder = moment.draft();
        builder.create(meta, new TokenSpec(role, hash, moment.actor().name(), expiresAt));
        builder.put(SecretIndex.TOKEN.put(hash, meta.id()));
        return Drafted.of(builder, new Key(Kind.TOKEN, meta.id()), "name " + name + ", role " + role)
                .showing(token);
    }
}
