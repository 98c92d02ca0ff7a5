package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.auth.SessionCookies;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.qr.QrSvg;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.pki.password.OneTimePasswords;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** REST endpoints that manage the caller's second factor, and that require a second factor of all administrators. */
public record TotpEndpoints(CommandExecutor executor, LoginService logins, TotpCodes codes, IdGenerator ids) {

    private static final String TAG = "session";
    private static final String PATH = "/v1/session/totp";
    private static final String POLICY = "/v1/login-policy";
    private static final int RECOVERY_CODES = 10;

    /** Sessions that one transaction ends. Any others can only set up a second factor. */
    private static final int MAX_ENDED = 1_000;

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.queries(
                        PATH + ":generate",
                        AccessLevel.OWN,
                        EndpointDoc.reads(
                                TAG, "Generates a key for a second factor. Nothing is stored.", TotpKeyView.class),
                        this::generate),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        PATH,
                        AccessLevel.OWN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Sets up the caller's second factor, and ends their other sessions.",
                                        SetUpTotpRequest.class,
                                        RecoveryCodesView.class)
                                .withoutPlan(),
                        this::setUp),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":remove",
                        AccessLevel.OWN,
                        new EndpointDoc(
                                        TAG,
                                        "Removes the caller's second factor.",
                                        EndpointDoc.Payload.of(RemoveTotpRequest.class),
                                        204,
                                        EndpointDoc.Payload.NONE)
                                .withoutPlan(),
                        this::remove),
                ApiEndpoint.reads(
                        POLICY,
                        AccessLevel.ADMIN,
                        EndpointDoc.reads("admins", "Returns the rules for logging in.", LoginPolicyView.class),
                        call -> policy(executor.reading(call).resources())),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        POLICY,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                "admins",
                                "Sets the rules for logging in, and ends the sessions that break them.",
                                SetLoginPolicyRequest.class,
                                LoginPolicyView.class),
                        this::setPolicy));
    }

    private Resource<AdminSpec, NoStatus> admin(ApiCall call) {
        return SessionEndpoints.admin(call, executor.reader().local())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_session", "A token has no second factor. Log in to the console."));
    }

    private ApiResponse generate(ApiCall call) {
        String account = encoded(admin(call).name());
        String issuer = encoded(executor.reader().local().needOwnCluster().name());
        String key = OneTimePasswords.newKey(ids::secret);
        String uri = "otpauth://totp/%s:%s?secret=%s&issuer=%1$s".formatted(issuer, account, key);
        return ApiResponse.json(new TotpKeyView(key, uri, QrSvg.of(uri).orElse("")));
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private ApiResponse setUp(ApiCall call) {
        var body = call.body(SetUpTotpRequest.class);
        var admin = logins.check(call.request(), admin(call).name(), body.password());
        if (admin.spec().totp().isPresent()) {
            throw CommandPreconditions.conflict("totp_exists", "You have a second factor. Remove it first.");
        }
        List<String> recovery = Stream.generate(() -> OneTimePasswords.newRecoveryCode(ids::secret))
                .limit(RECOVERY_CODES)
                .toList();
        var totp = Optional.of(codes.create(admin, body.key(), body.code(), recovery));
        CommandResult result = executor.execute(call, change(call, admin, totp));
        if (result.repeated()) {
            throw CommandPreconditions.conflict("already_done", "This request id was already used. Send a new one.");
        }
        return CommandExecutor.withWriteHeaders(ApiResponse.json(new RecoveryCodesView(recovery)), call, result);
    }

    private ApiResponse remove(ApiCall call) {
        var body = call.body(RemoveTotpRequest.class);
        var admin = logins.check(call.request(), admin(call).name(), body.password());
        var _ = logins.checkCode(call.request(), admin, Optional.of(body.code()));
        return executor.finish(call, change(call, admin, Optional.empty()));
    }

    private static Command change(ApiCall call, Resource<AdminSpec, NoStatus> admin, Optional<AdminSpec.Totp> totp) {
        String session =
                SessionCookies.sessionId(SessionCookies.value(call.request()).orElseThrow());
        return new KindCommand(CoreKinds.ADMIN, "totp", context -> {
            AdminRules.requireUnchanged(context, admin);
            TransactionBuilder builder =
                    context.newTransaction().update(admin, admin.spec().withTotp(totp));
            AdminRules.endSessions(builder, context, admin.id(), session);
            return CommandPlan.of(
                    builder, admin.key(), "name " + admin.name() + (totp.isPresent() ? ", set up" : ", removed"));
        });
    }

    private static ApiResponse policy(Resources resources) {
        return ApiResponse.json(
                new LoginPolicyView(resources.needOwnCluster().spec().requiresTotp()));
    }

    private ApiResponse setPolicy(ApiCall call) {
        boolean required = call.body(SetLoginPolicyRequest.class).requireTotp();
        CommandResult result = executor.execute(call, new KindCommand(CoreKinds.CLUSTER, "login-policy", context -> {
            Resources resources = context.resources();
            var cluster = resources.needOwnCluster();
            TransactionBuilder builder = context.newTransaction();
            if (required != cluster.spec().requiresTotp()) {
                builder.update(cluster, cluster.spec().withTotpRequired(required));
                resources.list(CoreKinds.SESSION).stream()
                        .filter(session ->
                                required && lacksTotp(resources, session.spec().admin()))
                        .limit(MAX_ENDED)
                        .forEach(builder::delete);
            }
            return CommandPlan.of(builder, cluster.key(), "a second factor is " + (required ? "required" : "optional"));
        }));
        return CommandExecutor.withWriteHeaders(policy(executor.reader().local()), call, result);
    }

    private static boolean lacksTotp(Resources resources, String admin) {
        return resources
                .get(CoreKinds.ADMIN, admin)
                .map(each -> each.spec().hasOnlyPassword())
                .orElse(true);
    }

    /**
     * A key for an authenticator app.
     *
     * @param key In base32, for typing.
     * @param uri The key with its labels, as apps import it.
     * @param qrSvg The URI as a QR code.
     */
    record TotpKeyView(String key, String uri, String qrSvg) {
        @Override
        public String toString() {
            return "TotpKeyView[redacted]";
        }
    }

    /**
     * The request to set up a second factor.
     *
     * @param password The caller's password.
     * @param key The generated key.
     * @param code What the app shows for it now.
     */
    record SetUpTotpRequest(String password, String key, String code) {
        @Override
        public String toString() {
            return "SetUpTotpRequest[redacted]";
        }
    }

    /**
     * The request to remove a second factor.
     *
     * @param password The caller's password.
     * @param code What the app shows now, or a recovery code.
     */
    record RemoveTotpRequest(String password, String code) {
        @Override
        public String toString() {
            return "RemoveTotpRequest[redacted]";
        }
    }

    /**
     * The recovery codes of a new second factor.
     *
     * @param recoveryCodes Each replaces the app's code once. They are shown only now.
     */
    record RecoveryCodesView(List<String> recoveryCodes) {
        @Override
        public String toString() {
            return "RecoveryCodesView[redacted]";
        }
    }

    /**
     * The rules for logging in.
     *
     * @param requireTotp Whether every administrator needs a second factor.
     */
    record LoginPolicyView(boolean requireTotp) {}

    /**
     * The request to set the rules for logging in.
     *
     * @param requireTotp Whether every administrator needs a second factor.
     */
    record SetLoginPolicyRequest(boolean requireTotp) {}
}
