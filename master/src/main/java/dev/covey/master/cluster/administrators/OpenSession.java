package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.SessionSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Opens a session for an authenticated administrator, and deletes expired sessions. If the administrator has too many
 * sessions, it also deletes the oldest.
 *
 * @param admin the administrator, as stored when the password was checked
 * @param totp the administrator's second factor, with the code of this login marked as used
 * @param id hex SHA-256 of the cookie's value
 */
public record OpenSession(
        Resource<AdminSpec, NoStatus> admin, Optional<AdminSpec.Totp> totp, String id, String csrfHash)
        implements Command {

    /** How long a session lasts. */
    public static final Duration LIFE = Duration.ofHours(24);

    private static final int MAX_CLEARED = 50;

    @Override
    public Kind kind() {
        return CoreKinds.SESSION;
    }

    @Override
    public String verb() {
        return "open";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Instant expires = context.now().plus(LIFE);
        TransactionBuilder builder = context.newTransaction();
        AdminRules.requireUnchanged(context, admin);
        if (totp.isPresent()) {
            builder.update(admin, admin.meta(), admin.spec().withTotp(totp));
        } else {
            builder.expect(admin.key().specRow(), admin.revision());
        }
        builder.create(
                ResourceMeta.first(id, admin.name(), context.now()), new SessionSpec(admin.id(), csrfHash, expires));
        Map<Boolean, List<Resource<SessionSpec, NoStatus>>> byOpen =
                context.resources().list(CoreKinds.SESSION).stream()
                        .filter(s -> !s.id().equals(id))
                        .collect(Collectors.partitioningBy(
                                s -> s.spec().expiresAt().isAfter(context.now())));
        byOpen.getOrDefault(false, List.of()).stream().limit(MAX_CLEARED).forEach(builder::delete);
        byOpen.getOrDefault(true, List.of()).stream()
                .filter(s -> s.spec().admin().equals(admin.id()))
                .sorted(Comparator.comparing(s -> s.spec().expiresAt(), Comparator.reverseOrder()))
                .skip(AdminRules.MAX_SESSIONS - 1)
                .forEach(builder::delete);
        return CommandPlan.of(builder, new Key(CoreKinds.SESSION, id), "admin " + admin.name());
    }

    /** Omits the hashes. */
    @Override
    public String toString() {
        return "OpenSession[" + admin.name() + "]";
    }
}
