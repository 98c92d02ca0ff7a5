package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.password.PasswordPolicy;
import dev.covey.runtime.ids.IdGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** REST endpoints for administrators, API tokens and the audit log. */
public record AccountEndpoints(
        CommandExecutor executor, KindEndpoints kinds, ListHandler lists, LoginService logins, IdGenerator ids) {

    private static final String ADMINS = "/v1/admins";
    private static final String TOKENS = "/v1/tokens";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        List<ApiEndpoint> all = new ArrayList<>(admins());
        all.addAll(tokens());
        all.add(ApiEndpoint.reads(
                "/v1/audit",
                AccessLevel.ADMIN,
                EndpointDoc.pages("audit", "Lists audit log entries, newest first.", AuditView.class),
                call -> lists.of(call, CoreKinds.AUDIT, AuditView.class)));
        return all;
    }

    private List<ApiEndpoint> admins() {
        return kinds.of(
                ResourceKind.of(CoreKinds.ADMIN, AdminView.class, AdminView::of)
                        .at(ADMINS, "{admin}")
                        .adminsOnly()
                        .refersToAll(
                                VpnKinds.PLAN,
                                (admin, _) -> admin.spec()
                                        .quota()
                                        .orElse(ResellerQuota.NONE)
                                        .plans())
                        .update(
                                "Updates an administrator.",
                                UpdateAdminRequest.class,
                                body -> (admin, change) -> updateAdmin(admin, body, change))
                        .delete(
                                "Deletes an administrator with their sessions, tokens and join strings.",
                                AccountEndpoints::deleteAdmin),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ADMINS,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                "admins",
                                "Creates an administrator.",
                                CreateAdminRequest.class,
                                AdminWithSecretView.class),
                        this::createAdmin),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ADMINS + "/{admin}:reset",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                "admins",
                                "Resets an administrator's password, and deletes their second factor, tokens and join strings.",
                                AdminWithSecretView.class),
                        this::reset));
    }

    private List<ApiEndpoint> tokens() {
        return kinds.of(
                ResourceKind.of(CoreKinds.TOKEN, TokenView.class, TokenView::of)
                        .at(TOKENS, "{token}")
                        .adminsOnly()
                        .delete("Revokes and deletes an API token.", (token, change) -> {
                            change.builder()
                                    .delete(SecretIndex.TOKEN.row(token.spec().tokenHash()));
                            return change.delete(token);
                        }),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        TOKENS,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                "tokens", "Creates an API token.", CreateTokenRequest.class, TokenWithSecretView.class),
                        this::createToken));
    }

    private ApiResponse createAdmin(ApiCall call) {
        var body = call.body(CreateAdminRequest.class);
        String name = body.name();
        AccessRole role = body.role().orElse(AccessRole.ADMIN);
        Optional<String> chosen = body.password();
        String password = chosen.orElseGet(() -> PasswordPolicy.generate(ids::secret));
        CreateAdmin create = new CreateAdmin(
                name,
                new AdminSpec(role, logins.hash(password), chosen.isEmpty())
                        .withQuota(none ->
                                body.quota().applyTo(none, executor.reader().local())));
        return chosen.isPresent() ? executor.create(call, create) : executor.create(call, create, "password", password);
    }

    private static CommandPlan updateAdmin(
            Resource<AdminSpec, NoStatus> old, UpdateAdminRequest body, ResourceChange change) {
        AdminSpec was = old.spec();
        AdminSpec spec = was.withRole(body.role().orElse(was.role()))
                .withQuota(quota -> body.quota().applyTo(quota, change.resources()));
        if (spec.role() != was.role()) {
            AdminRules.requireLocal(old, "role");
        }
        ResourceMeta meta = old.meta().named(body.name().orElse(old.name()));
        if (spec.equals(was) && meta.equals(old.meta())) {
            return change.plan("nothing");
        }
        if (spec.role() != AccessRole.ADMIN) {
            AdminRules.notTheLast(change.builder(), change.context(), old);
        }
        change.builder().update(old, meta.next(), spec);
        return change.plan("name " + meta.name() + ", role " + spec.role()
                + (spec.quota().equals(was.quota()) ? "" : ", changed quota"));
    }

    private static CommandPlan deleteAdmin(Resource<AdminSpec, NoStatus> admin, ResourceChange change) {
        AdminRules.notTheLast(change.builder(), change.context(), admin);
        AdminRules.endAccess(change.builder(), change.context(), admin.id());
        OidcAccounts.keepOut(change.builder(), admin);
        return change.delete(admin);
    }

    private ApiResponse reset(ApiCall call) {
        String password = PasswordPolicy.generate(ids::secret);
        return executor.change(
                call,
                new SetPassword(call.variable("admin"), logins.hash(password), true, Optional.empty()),
                "password",
                password);
    }

    private ApiResponse createToken(ApiCall call) {
        var body = call.body(CreateTokenRequest.class);
        TokenScope scope = new TokenScope(
                body.kinds().orElse(List.of()),
                body.verbs().orElse(List.of()),
                body.project().orElse(""));
        List<String> known = Stream.concat(
                        kinds.declared().stream().map(kind -> kind.kind().plural()), Stream.of(TokenScope.METRICS))
                .filter(kind -> !TokenScope.isAccounts(kind))
                .sorted()
                .toList();
        scope.kinds()
                .forEach(kind ->
                        FieldChecks.that(known.contains(kind), "kinds", "some of " + String.join(", ", known), kind));
        CreateToken create = new CreateToken(
                body.name(), body.role().orElse(AccessRole.VIEWER), scope, body.owner(), body.expiresAt());
        return executor.create(call, create, "token");
    }

    /**
     * The request to create an admin.
     *
     * @param name Its name: up to 128 printable characters.
     * @param role Default: admin.
     * @param password Default: a temporary one, which the response shows once.
     */
    record CreateAdminRequest(
            String name,
            Optional<AccessRole> role,
            Optional<String> password,
            @FlattenedFields QuotaRequest quota) {

        @Override
        public String toString() {
            return "CreateAdminRequest[redacted]";
        }
    }

    /**
     * The request to update the admin.
     *
     * @param name A new name.
     * @param role Also limits the tokens that they own.
     */
    record UpdateAdminRequest(
            Optional<String> name,
            Optional<AccessRole> role,
            @FlattenedFields QuotaRequest quota) {}

    /**
     * The request to create a token.
     *
     * @param name Its name: up to 128 printable characters.
     * @param role Default: viewer.
     * @param kinds Kinds of resources in the plural, such as users, to which it is limited. Default: all.
     * @param verbs What it may do. Actions such as a reset count as update. Default: all.
     * @param project The only project that it can see, deploy, roll back and back up. It need not exist yet.
     * @param owner The administrator whose role limits it and with whom it ends. Default: the caller; root has none.
     * @param expiresAt Default: never.
     */
    record CreateTokenRequest(
            String name,
            Optional<AccessRole> role,
            Optional<List<String>> kinds,
            Optional<List<TokenScope.Verb>> verbs,
            Optional<String> project,
            Optional<String> owner,
            Optional<Instant> expiresAt) {}

    /** Documents an administrator with a generated password. */
    record AdminWithSecretView(
            @FlattenedFields AdminView admin,
            @OmittedIfEmpty Optional<String> password) {

        @Override
        public String toString() {
            return "AdminWithSecretView[redacted]";
        }
    }

    /** Documents a new token with its secret. */
    record TokenWithSecretView(
            @FlattenedFields TokenView stored,
            @OmittedIfEmpty Optional<String> token) {

        @Override
        public String toString() {
            return "TokenWithSecretView[redacted]";
        }
    }
}
