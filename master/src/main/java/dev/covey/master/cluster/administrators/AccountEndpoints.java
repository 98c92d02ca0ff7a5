package dev.covey.master.cluster.administrators;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.AccessRole;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.pki.password.PasswordPolicy;
import dev.covey.runtime.ids.IdGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** REST endpoints for administrators, API tokens and the audit log. */
public final class AccountEndpoints {

    private static final String ADMINS = "/v1/admins";
    private static final String ADMIN = ADMINS + "/{admin}";
    private static final String TOKENS = "/v1/tokens";
    private static final String ADMINS_TAG = "admins";
    private static final String TOKENS_TAG = "tokens";

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final LoginService logins;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public AccountEndpoints(CommandExecutor executor, ListHandler lists, LoginService logins, IdGenerator ids) {
        this.executor = executor;
        this.lists = lists;
        this.logins = logins;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        List<ApiEndpoint> all = new ArrayList<>(admins());
        all.addAll(tokens());
        return all;
    }

    private List<ApiEndpoint> admins() {
        return List.of(
                ApiEndpoint.reads(
                        ADMINS,
                        AccessLevel.ADMIN,
                        EndpointDoc.pages(ADMINS_TAG, "Lists administrators, by name.", AdminView.class),
                        call -> lists.of(call, Kind.ADMIN)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ADMINS,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                ADMINS_TAG,
                                "Creates an administrator.",
                                CreateAdminRequest.class,
                                AdminWithSecretView.class),
                        this::createAdmin),
                ApiEndpoint.reads(
                        ADMIN,
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(ADMINS_TAG, "Returns an administrator.", AdminView.class),
                        this::getAdmin),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ADMIN,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        ADMINS_TAG,
                                        "Updates an administrator.",
                                        UpdateAdminRequest.class,
                                        AdminView.class)
                                .conditional(),
                        this::changeAdmin),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ADMIN,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(ADMINS_TAG, "Deletes an administrator and closes their sessions.")
                                .conditional(),
                        call -> executor.finish(call, new DeleteAdmin(call.variable("admin"), call.ifMatch()))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ADMIN + ":reset",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(ADMINS_TAG, "Resets an administrator's password.", AdminWithSecretView.class),
                        this::reset));
    }

    private List<ApiEndpoint> tokens() {
        return List.of(
                ApiEndpoint.reads(
                        TOKENS,
                        AccessLevel.ADMIN,
                        EndpointDoc.pages(TOKENS_TAG, "Lists tokens, by name.", TokenView.class),
                        call -> lists.of(call, Kind.TOKEN)),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        TOKENS,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                TOKENS_TAG,
                                "Creates an API token.",
                                CreateTokenRequest.class,
                                TokenWithSecretView.class),
                        this::createToken),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        TOKENS + "/{token}",
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TOKENS_TAG, "Revokes and deletes an API token."),
                        call -> executor.finish(call, new DeleteToken(call.variable("token")))),
                ApiEndpoint.reads(
                        "/v1/audit",
                        AccessLevel.ADMIN,
                        EndpointDoc.pages("audit", "Lists audit log entries, newest first.", AuditView.class),
                        call -> lists.of(call, Kind.AUDIT)));
    }

    private ApiResponse getAdmin(ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(Type.ADMIN, call.variable("admin")));
    }

    private ApiResponse createAdmin(ApiCall call) {
        var body = call.body(CreateAdminRequest.class);
        String name = body.name();
        AccessRole role = body.role().orElse(AccessRole.ADMIN);
        Optional<String> chosen = body.password();
        String password = chosen.orElseGet(() -> PasswordPolicy.generate(ids::secret));
        CreateAdmin create = new CreateAdmin(name, role, logins.hash(password), chosen.isEmpty());
        return chosen.isPresent() ? executor.create(call, create) : executor.create(call, create, "password", password);
    }

    private ApiResponse changeAdmin(ApiCall call) {
        var body = call.body(UpdateAdminRequest.class);
        ChangeAdmin change = new ChangeAdmin(call.variable("admin"), call.ifMatch(), body.name(), body.role());
        return executor.change(call, change);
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
        CreateToken create = new CreateToken(body.name(), body.role().orElse(AccessRole.VIEWER), body.expiresAt());
        return executor.create(call, create, "token");
    }

    /**
     * The request to create an admin.
     *
     * @param name Its name: up to 128 printable characters.
     * @param role Default: admin.
     * @param password Default: a temporary one, which the response shows once.
     */
    record CreateAdminRequest(String name, Optional<AccessRole> role, Optional<String> password) {

        @Override
        public String toString() {
            return "CreateAdminRequest[redacted]";
        }
    }

    /**
     * The request to update the admin.
     *
     * @param name A new name.
     * @param role A viewer can only read.
     */
    record UpdateAdminRequest(Optional<String> name, Optional<AccessRole> role) {}

    /**
     * The request to create a token.
     *
     * @param name Its name: up to 128 printable characters.
     * @param role Default: viewer.
     * @param expiresAt Default: never.
     */
    record CreateTokenRequest(String name, Optional<AccessRole> role, Optional<Instant> expiresAt) {}

    /** Documents an administrator with a generated password. */
    record AdminWithSecretView(
            @JsonUnwrapped AdminView admin, @OmittedIfEmpty Optional<String> password) {

        @Override
        public String toString() {
            return "AdminWithSecretView[redacted]";
        }
    }

    /** Documents a new token with its secret. */
    record TokenWithSecretView(
            @JsonUnwrapped TokenView stored, @OmittedIfEmpty Optional<String> token) {

        @Override
        public String toString() {
            return "TokenWithSecretView[redacted]";
        }
    }
}
