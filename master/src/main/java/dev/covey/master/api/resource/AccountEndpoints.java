package dev.covey.master.api.resource;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.OmittedIfEmpty;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.AdminView;
import dev.covey.master.api.shape.AuditView;
import dev.covey.master.api.shape.TokenView;
import dev.covey.master.command.access.ChangeAdmin;
import dev.covey.master.command.access.CreateAdmin;
import dev.covey.master.command.access.CreateToken;
import dev.covey.master.command.access.DeleteAdmin;
import dev.covey.master.command.access.DeleteToken;
import dev.covey.master.command.access.SetPassword;
import dev.covey.model.Kind;
import dev.covey.model.AccessRole;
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

    private final Desk desk;
    private final Lists lists;
    private final Logins logins;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public AccountEndpoints(Desk desk, Lists lists, Logins logins, IdGenerator ids) {
        this.desk = desk;
        this.lists = lists;
        this.logins = logins;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>(admins());
        all.addAll(tokens());
        return all;
    }

    private List<Endpoint> admins() {
        return List.of(
                Endpoint.reads(
                        ADMINS,
                        Access.ADMIN,
                        Doc.lists(ADMINS_TAG, "Lists administrators, by name.", AdminView.class),
                        call -> lists.of(call, Kind.ADMIN)),
                Endpoint.writes(
                        Method.POST,
                        ADMINS,
                        Access.ADMIN,
                        Doc.makes(
                                ADMINS_TAG,
                                "Creates an administrator.",
                                CreateAdminRequest.class,
                                AdminWithSecretView.class),
                        this::createAdmin),
                Endpoint.reads(
                        ADMIN,
                        Access.ADMIN,
                        Doc.reads(ADMINS_TAG, "Returns an administrator.", AdminView.class),
                        this::getAdmin),
                Endpoint.writes(
                        Method.PATCH,
                        ADMIN,
                        Access.ADMIN,
                        Doc.takes(
                                ADMINS_TAG,
                                "Updates an administrator.",
                                UpdateAdminRequest.class,
                                AdminView.class),
                        this::changeAdmin),
                Endpoint.writes(
                        Method.DELETE,
                        ADMIN,
                        Access.ADMIN,
                        Doc.does(ADMINS_TAG, "Deletes an administrator and closes their sessions."),
                        call ->
                                desk.finish(
                                        call,
                                        new DeleteAdmin(call.variable("admin"), call.ifMatch()))),
                Endpoint.writes(
                        Method.POST,
                        ADMIN + ":reset",
                        Access.ADMIN,
                        Doc.reads(
                                ADMINS_TAG,
                                "Resets an administrator's password.",
                                AdminWithSecretView.class),
                        this::reset));
    }

    private List<Endpoint> tokens() {
        return List.of(
                Endpoint.reads(
                        TOKENS,
                        Access.ADMIN,
                        Doc.lists(TOKENS_TAG, "Lists tokens, by name.", TokenView.class),
                        call -> lists.of(call, Kind.TOKEN)),
                Endpoint.writes(
                        Method.POST,
                        TOKENS,
                        Access.ADMIN,
                        Doc.makes(
                                TOKENS_TAG,
                                "Creates an API token.",
                                CreateTokenRequest.class,
                                TokenWithSecretView.class),
                        this::createToken),
                Endpoint.writes(
                        Method.DELETE,
                        TOKENS + "/{token}",
                        Access.ADMIN,
                        Doc.does(TOKENS_TAG, "Revokes and deletes an API token."),
                        call -> desk.finish(call, new DeleteToken(call.variable("token")))),
                Endpoint.reads(
                        "/v1/audit",
                        Access.ADMIN,
                        Doc.lists(
                                "audit", "Lists audit log entries, newest first.", AuditView.class),
                        call -> lists.of(call, Kind.AUDIT)));
    }

    private Response getAdmin(Call call) {
        Reading reading = desk.reading(call);
        return desk.show(reading, reading.resources().find(Type.ADMIN, call.variable("admin")));
    }

    private Response createAdmin(Call call) {
        var body = call.body(CreateAdminRequest.class);
        String name = body.name();
        AccessRole role = body.role().orElse(AccessRole.ADMIN);
        Optional<String> chosen = body.password();
        String password = chosen.orElseGet(() -> PasswordPolicy.generate(ids::secret));
        CreateAdmin create = new CreateAdmin(name, role, logins.hash(password), chosen.isEmpty());
        return chosen.isPresent()
                ? desk.make(call, create)
                : desk.make(call, create, "password", password);
    }

    private Response changeAdmin(Call call) {
        var body = call.body(UpdateAdminRequest.class);
        ChangeAdmin change =
                new ChangeAdmin(call.variable("admin"), call.ifMatch(), body.name(), body.role());
        return desk.change(call, change);
    }

    private Response reset(Call call) {
        String password = PasswordPolicy.generate(ids::secret);
        return desk.change(
                call,
                new SetPassword(
                        call.variable("admin"), logins.hash(password), true, Optional.empty()),
                "password",
                password);
    }

    private Response createToken(Call call) {
        var body = call.body(CreateTokenRequest.class);
        CreateToken create =
                new CreateToken(
                        body.name(), body.role().orElse(AccessRole.VIEWER), body.expiresAt());
        return desk.make(call, create, "token");
    }

    /** The request to create one admin. */
    record CreateAdminRequest(String name, Optional<AccessRole> role, Optional<String> password) {

        @Override
        public String toString() {
            return "CreateAdminRequest[redacted]";
        }
    }

    /** The request to update the admin. */
    record UpdateAdminRequest(Optional<String> name, Optional<AccessRole> role) {}

    /** The request to create one token. */
    record CreateTokenRequest(
            String name, Optional<AccessRole> role, Optional<Instant> expiresAt) {}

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
