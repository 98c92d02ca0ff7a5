package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Plans the accounts of the OpenID provider's users. An account is found by its identity, and never by its name. */
final class OidcAccounts {

    /** Below it, each user whom an administrator has deleted has a row with their account's name. */
    private static final String REMOVED = "a/removed-oidc-user/";

    private static final int MAX_ACCOUNTS = 500;

    /** A transaction with this many changes still has room for all that one more account owns. */
    private static final int MAX_CHANGES = 300;

    private OidcAccounts() {}

    static Optional<Resource<AdminSpec, NoStatus>> find(Resources resources, AdminSpec.OidcIdentity user) {
        return all(resources).stream()
                .filter(account -> identity(account).hash().equals(user.hash()))
                .findFirst();
    }

    private static List<Resource<AdminSpec, NoStatus>> all(Resources resources) {
        return resources.list(CoreKinds.ADMIN).stream()
                .filter(account -> account.spec().oidc().isPresent())
                .toList();
    }

    private static AdminSpec.OidcIdentity identity(Resource<AdminSpec, NoStatus> account) {
        return account.spec().oidc().orElseThrow();
    }

    /** Creates, updates or deletes the account of a user who has just logged in, as their groups say. */
    static CommandPlan admit(CommandContext context, OidcClient.User user) {
        Resources resources = context.resources();
        Optional<AdminSpec> wanted = OidcSettings.require(resources).accountOf(user.identity());
        String removed = REMOVED + user.identity().hash();
        if (resources.view().get(removed).isPresent()) {
            throw new ProblemException(new Problem.Forbidden(
                    "oidc_removed", "An administrator has removed your account from this cluster."));
        }
        TransactionBuilder builder = context.newTransaction()
                .expect(
                        OidcSettings.ROW,
                        resources.view().get(OidcSettings.ROW).orElseThrow().modRevision())
                .expectAbsent(removed)
                .expectUnchanged(Key.specPrefix(CoreKinds.ADMIN));
        Optional<Resource<AdminSpec, NoStatus>> old = find(resources, user.identity());
        if (old.isPresent()) {
            return CommandPlan.of(builder, old.get().key(), change(builder, context, old.get(), wanted));
        }
        AdminSpec spec = wanted.orElseThrow(OidcAccounts::noRole);
        if (all(resources).size() >= MAX_ACCOUNTS) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_accounts",
                    "The limit of " + MAX_ACCOUNTS + " accounts is reached. Ask an administrator."));
        }
        ResourceMeta meta = context.newMeta(freeName(resources, user));
        return CommandPlan.of(
                builder.create(meta, spec), new Key(CoreKinds.ADMIN, meta.id()), describe(meta.name(), wanted));
    }

    static ProblemException noRole() {
        return new ProblemException(
                new Problem.Forbidden("oidc_no_role", "None of your groups has a role in this cluster."));
    }

    /** Users may choose their names at the provider. The prefix keeps them from passing for a local account. */
    private static String name(OidcClient.User user) {
        return DisplayNames.normalized(
                "oidc-" + DisplayNames.prefix(user.name(), 40).replaceAll("[^\\p{L}\\p{N}._@+-]", "-"));
    }

    private static String freeName(Resources resources, OidcClient.User user) {
        String name = name(user);
        return resources.named(CoreKinds.ADMIN, name).isEmpty()
                        && !removedNames(resources).contains(name)
                ? name
                : name + "-" + user.identity().hash().substring(0, 12);
    }

    private static String change(
            TransactionBuilder builder,
            CommandContext context,
            Resource<AdminSpec, NoStatus> old,
            Optional<AdminSpec> wanted) {
        if (wanted.isEmpty()) {
            AdminRules.endAccess(builder, context, old.id());
            builder.delete(old);
        } else if (!wanted.get().equals(old.spec())) {
            builder.update(old, wanted.get());
        }
        return describe(old.name(), wanted);
    }

    private static String describe(String name, Optional<AdminSpec> account) {
        return "name " + name + account.map(spec -> ", role " + spec.role()).orElse(", deleted");
    }

    /** Stores or removes the settings. It first makes all accounts agree with them, in as many parts as that takes. */
    static CommandPlan configure(CommandContext context, Optional<OidcSettings> settings) {
        Resources resources = context.resources();
        Key cluster = resources.needOwnCluster().key();
        TransactionBuilder builder = context.newTransaction().expectUnchanged(Key.specPrefix(CoreKinds.ADMIN));
        List<String> details = new ArrayList<>();
        details.add(settings.map(each -> "issuer " + each.provider().issuer()
                        + each.roles().stream()
                                .map(role -> ", " + role.group() + "=" + EnumNames.of(role.role()))
                                .collect(Collectors.joining()))
                .orElse("none"));
        for (Resource<AdminSpec, NoStatus> account : all(resources)) {
            Optional<AdminSpec> wanted = settings.flatMap(each -> each.accountOf(identity(account)));
            if (builder.changes().size() > MAX_CHANGES) {
                return CommandPlan.of(builder, cluster, String.join("; ", details))
                        .partial();
            }
            if (!wanted.equals(Optional.of(account.spec()))) {
                details.add(change(builder, context, account, wanted));
            }
        }
        if (!settings.equals(OidcSettings.of(resources))) {
            settings.ifPresentOrElse(
                    each -> builder.put(OidcSettings.ROW, each), () -> builder.delete(OidcSettings.ROW));
        }
        return CommandPlan.of(builder, cluster, String.join("; ", details));
    }

    /** Keeps the next login of a provider's user from creating their deleted account again. */
    static void keepOut(TransactionBuilder builder, Resource<AdminSpec, NoStatus> account) {
        account.spec().oidc().ifPresent(user -> builder.put(REMOVED + user.hash(), Json.utf8(account.name())));
    }

    static List<String> removedNames(Resources resources) {
        return resources.view().list(REMOVED).stream()
                .map(OidcAccounts::removedName)
                .distinct()
                .sorted()
                .toList();
    }

    private static String removedName(StoreRow row) {
        return new String(row.value(), StandardCharsets.UTF_8);
    }

    /** Lets a removed user log in again. */
    static CommandPlan readmit(CommandContext context, String name) {
        TransactionBuilder builder = context.newTransaction();
        context.resources().view().list(REMOVED).stream()
                .filter(row -> removedName(row).equals(DisplayNames.normalized(name)))
                .forEach(row -> builder.delete(row.key()));
        FieldChecks.require(!builder.isEmpty(), "name", "must be that of a removed account.");
        return CommandPlan.of(builder, context.resources().needOwnCluster().key(), "name " + name);
    }
}
