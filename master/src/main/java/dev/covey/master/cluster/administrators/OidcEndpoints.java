package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** REST endpoints for setting up login through an OpenID provider. */
public record OidcEndpoints(CommandExecutor executor, StoreSealer seals) {

    private static final String TAG = "admins";
    private static final String PATH = "/v1/oidc";
    private static final int MAX_ROLES = 50;

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(TAG, "Returns the settings for OpenID Connect.", OidcView.class),
                        call -> view(executor.reading(call).resources())),
                ApiEndpoint.writes(
                        RequestMethod.PUT,
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Sets up OpenID Connect. Accounts get their new roles, or are deleted if they have none.",
                                SetOidcRequest.class,
                                OidcView.class),
                        this::set),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        PATH,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Turns OpenID Connect off, and deletes the accounts that use it."),
                        call -> executor.finish(call, configure(Optional.empty()))),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":readmit",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Lets a user whose account was deleted log in again.",
                                ReadmitOidcUserRequest.class,
                                OidcView.class),
                        this::readmit));
    }

    private ApiResponse set(ApiCall call) {
        var body = call.body(SetOidcRequest.class);
        check(body);
        Optional<SealedSecret> held = OidcSettings.of(executor.reader().local())
                .filter(old -> old.provider().issuer().equals(body.issuer())
                        && old.clientId().equals(body.clientId()))
                .map(OidcSettings::clientSecret);
        SealedSecret secret = body.clientSecret()
                .map(text -> seals.sealUnlessHeld(OidcSettings.ROW, text, held))
                .or(() -> held)
                .orElseThrow(() -> new ProblemException(
                        new Problem.Invalid("clientSecret", "is required for a new issuer or client.")));
        var settings = new OidcSettings(
                OidcClient.discover(body.issuer()),
                body.clientId(),
                secret,
                body.groupsClaim().orElse(OidcSettings.usualClaim(body.issuer())),
                body.roles());
        return respond(call, configure(Optional.of(settings)));
    }

    private static void check(SetOidcRequest body) {
        FieldChecks.require(
                OidcClient.isSafe(body.issuer()) && !body.issuer().contains("?"),
                "issuer",
                "must be an address such as https://id.example.org. Plain http is allowed only to this machine itself.");
        FieldChecks.require(
                body.clientId().matches("[!-~]{1,255}"), "clientId", "must be 1-255 ASCII characters without blanks.");
        body.clientSecret()
                .ifPresent(secret -> FieldChecks.require(
                        secret.matches("[ -~]{1,1024}"), "clientSecret", "must be 1-1024 ASCII characters."));
        body.groupsClaim().ifPresent(claim -> FieldChecks.text("groupsClaim", claim, 1, 255));
        FieldChecks.require(
                !body.roles().isEmpty() && body.roles().size() <= MAX_ROLES,
                "roles",
                "must give a role to 1-" + MAX_ROLES + " groups.");
        body.roles().forEach(role -> FieldChecks.text("roles", role.group(), 1, 255));
        FieldChecks.require(
                body.roles().stream()
                                .map(OidcSettings.GroupRole::group)
                                .distinct()
                                .count()
                        == body.roles().size(),
                "roles",
                "must name each group once.");
    }

    private static Command configure(Optional<OidcSettings> settings) {
        return new KindCommand(CoreKinds.CLUSTER, "oidc", context -> OidcAccounts.configure(context, settings));
    }

    private ApiResponse readmit(ApiCall call) {
        String name = call.body(ReadmitOidcUserRequest.class).name();
        return respond(
                call, new KindCommand(CoreKinds.ADMIN, "readmit", context -> OidcAccounts.readmit(context, name)));
    }

    private ApiResponse respond(ApiCall call, Command command) {
        CommandResult result = executor.execute(call, command);
        return CommandExecutor.withWriteHeaders(view(executor.reader().local()), call, result);
    }

    private static ApiResponse view(Resources resources) {
        Optional<OidcSettings> settings = OidcSettings.of(resources);
        return ApiResponse.json(new OidcView(
                settings.map(each -> each.provider().issuer()),
                settings.map(OidcSettings::clientId),
                settings.map(OidcSettings::groupsClaim),
                settings.map(OidcSettings::roles).orElse(List.of()),
                OidcAccounts.removedNames(resources)));
    }

    /**
     * The request to set up OpenID Connect.
     *
     * @param issuer The provider's URL, exactly as it names itself.
     * @param clientId The id of this cluster's client at the provider.
     * @param clientSecret Its secret. Default: the stored one, if the issuer and the client stay the same.
     * @param groupsClaim The claim that lists a user's groups. Default: groups; for Google, which sends none, email.
     * @param roles Who may log in, and with which role.
     */
    record SetOidcRequest(
            @Destination String issuer,
            String clientId,
            Optional<String> clientSecret,
            Optional<String> groupsClaim,
            List<OidcSettings.GroupRole> roles) {
        @Override
        public String toString() {
            return "SetOidcRequest[redacted]";
        }
    }

    /**
     * The request to let a user log in again.
     *
     * @param name The name that their account had.
     */
    record ReadmitOidcUserRequest(String name) {}

    /**
     * The settings for OpenID Connect, without the secret.
     *
     * @param issuer Absent if it is not set up.
     * @param removed The deleted accounts whose users are refused.
     */
    record OidcView(
            @OmittedIfEmpty Optional<String> issuer,
            @OmittedIfEmpty Optional<String> clientId,
            @OmittedIfEmpty Optional<String> groupsClaim,
            List<OidcSettings.GroupRole> roles,
            List<String> removed) {}
}
