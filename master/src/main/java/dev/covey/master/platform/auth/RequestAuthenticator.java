package dev.covey.master.platform.auth;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.SessionSpec;
import dev.covey.model.cluster.access.TokenSpec;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.Resources;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Identifies the caller of an API request by token, session cookie or forwarding headers. Thread-safe. */
public final class RequestAuthenticator {

    private static final String BEARER = "Bearer ";

    private final InstantSource time;
    private final @Nullable LocalRoot root;

    /**
     * Creates an authenticator that checks expiry by cluster time.
     *
     * @param root authenticates root on this machine; null to disable
     */
    public RequestAuthenticator(InstantSource time, @Nullable LocalRoot root) {
        this.time = time;
        this.root = root;
    }

    /** Returns the caller, or empty if the credentials are not valid in this view. A cookie needs its CSRF token. */
    public Optional<ApiCaller> caller(ApiRequest request, Resources resources) {
        Optional<CommandActor> forwarded = ForwardedHeaders.actor(request, resources);
        if (forwarded.isPresent()) {
            return forwarded.map(actor -> new ApiCaller(actor, Optional.empty(), true));
        }
        Optional<String> authorization = request.header("Authorization");
        return authorization.isPresent()
                ? bearer(request, authorization.get(), resources)
                : session(
                        request,
                        resources,
                        session -> Sha256Digests.constantTimeEquals(
                                session.csrfHash(), SessionCookies.csrfHash(SessionCookies.csrf(request))));
    }

    /**
     * Like {@link #caller}, but accepts a cookie alone. Only for static pages, which a browser opens without headers.
     */
    public Optional<ApiCaller> visitor(ApiRequest request, Resources resources) {
        return caller(request, resources).or(() -> session(request, resources, _ -> true));
    }

    /** Returns whether the request carries credentials, valid or not. */
    public static boolean hasCredentials(ApiRequest request) {
        return request.header("Authorization").isPresent()
                || SessionCookies.value(request).isPresent();
    }

    /** Returns the hash of the request's token or session cookie, if it has a well-formed one. */
    public static Optional<String> credentialHash(ApiRequest request) {
        return request.header("Authorization")
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).strip())
                .filter(BearerTokens::isApi)
                .or(() -> SessionCookies.value(request))
                .map(BearerTokens::hash);
    }

    /** Returns whether this is the hash of an API token or a session that has not expired. */
    public boolean isCredentialHash(String hash, Resources resources) {
        return hash.matches("[0-9a-f]{64}")
                && (tokenWithHash(hash, resources).isPresent()
                        || resources
                                .get(CoreKinds.SESSION, hash)
                                .filter(session -> isAhead(session.spec().expiresAt()))
                                .flatMap(session -> admin(session, resources))
                                .isPresent());
    }

    private Optional<ApiCaller> bearer(ApiRequest request, String header, Resources resources) {
        if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return Optional.empty();
        }
        String token = header.substring(BEARER.length()).strip();
        Optional<CommandActor> local = root == null ? Optional.empty() : root.recognise(request, token);
        return local.map(actor -> new ApiCaller(actor, Optional.empty(), false))
                .or(() -> token(token, resources))
                .map(caller -> new ApiCaller(OnBehalfHeaders.of(request, caller.actor()), Optional.empty(), false));
    }

    private Optional<ApiCaller> token(String token, Resources resources) {
        return BearerTokens.isApi(token) ? tokenWithHash(BearerTokens.hash(token), resources) : Optional.empty();
    }

    private Optional<ApiCaller> tokenWithHash(String hash, Resources resources) {
        return SecretIndex.TOKEN
                .id(resources.view(), hash)
                .flatMap(id -> resources.get(CoreKinds.TOKEN, id))
                .filter(t -> Sha256Digests.constantTimeEquals(t.spec().tokenHash(), hash))
                .filter(t -> t.spec().expiresAt().map(this::isAhead).orElse(true))
                .flatMap(t -> roleOf(t.spec(), resources)
                        .map(role -> new CommandActor(
                                "token:" + t.name(), role, t.spec().owner()))
                        .map(actor -> new ApiCaller(actor.within(t.spec().scope()), Optional.empty(), false)));
    }

    /** Returns the token's role as far as its owner has it now; empty if they are deleted or lack it. */
    private static Optional<AccessRole> roleOf(TokenSpec token, Resources resources) {
        return token.owner().isEmpty()
                ? Optional.of(token.role())
                : resources
                        .get(CoreKinds.ADMIN, token.owner())
                        .flatMap(owner -> token.role().limitedTo(owner.spec().role()));
    }

    /** Returns whether an administrator lacks a second factor that the cluster requires. */
    public static boolean mustSetUpTotp(AdminSpec admin, Resources resources) {
        return admin.hasOnlyPassword()
                && resources
                        .ownCluster()
                        .filter(cluster -> cluster.spec().requiresTotp())
                        .isPresent();
    }

    private Optional<ApiCaller> session(ApiRequest request, Resources resources, Predicate<SessionSpec> proven) {
        Optional<String> cookie = SessionCookies.value(request);
        if (cookie.isEmpty()) {
            return Optional.empty();
        }
        String id = SessionCookies.sessionId(cookie.get());
        return resources
                .get(CoreKinds.SESSION, id)
                .filter(s -> isAhead(s.spec().expiresAt()) && proven.test(s.spec()))
                .flatMap(s -> admin(s, resources))
                .map(admin -> caller(admin, cookie.get(), resources));
    }

    private static Optional<Resource<AdminSpec, NoStatus>> admin(
            Resource<SessionSpec, NoStatus> session, Resources resources) {
        return resources.get(CoreKinds.ADMIN, session.spec().admin());
    }

    private static ApiCaller caller(Resource<AdminSpec, NoStatus> admin, String cookie, Resources resources) {

        var session = new ApiCaller.Session(
                SessionCookies.sessionId(cookie),
                admin.id(),
                admin.spec().mustChangePassword(),
                mustSetUpTotp(admin.spec(), resources));
        return new ApiCaller(CommandActor.of(admin), Optional.of(session), false);
    }

    private boolean isAhead(java.time.Instant at) {
        return at.isAfter(time.instant());
    }
}
