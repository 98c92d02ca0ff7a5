package dev.covey.master.cluster.administrators;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.ClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Talks to an OpenID provider, with the authorization code flow. It is the only class that uses the Nimbus library, so
 * a cluster without a provider never loads the library. Thread-safe; blocks.
 */
final class OidcClient {

    /** For each request. The three of a login end before a standby gives up on the active master. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private static final int MAX_RESPONSE_BYTES = 256 * 1024;
    private static final int MAX_URL = 2048;

    private OidcClient() {}

    /**
     * Somebody whom the provider has authenticated.
     *
     * @param name as the provider gives it; it proves nothing
     */
    record User(AdminSpec.OidcIdentity identity, String name) {}

    /** Returns whether a URL uses TLS or stays on this machine. */
    static boolean isSafe(String text) {
        try {
            URI url = new URI(text);
            return text.length() <= MAX_URL
                    && url.getHost() != null
                    && url.getPort() <= 65_535
                    && url.getRawUserInfo() == null
                    && url.getRawFragment() == null
                    && ("https".equals(url.getScheme())
                            || ("http".equals(url.getScheme()) && HostLiterals.isLoopback(url.getHost())));
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Reads the discovery document of an issuer whose URL is safe. */
    static OidcSettings.Provider discover(String issuer) {
        OIDCProviderMetadata found;
        try {
            found = OIDCProviderMetadata.parse(
                    get(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration"));
        } catch (ParseException e) {
            throw failed("its discovery document is invalid");
        }
        String own = found.getIssuer().getValue();
        FieldChecks.that(
                own.equals(issuer), "issuer", "exactly as the provider names itself: " + printable(own), issuer);
        Scope offered = found.getScopes();
        List<ClientAuthenticationMethod> methods = found.getTokenEndpointAuthMethods();
        return new OidcSettings.Provider(
                issuer,
                endpoint(found.getAuthorizationEndpointURI()),
                endpoint(found.getTokenEndpointURI()),
                endpoint(found.getJWKSetURI()),
                Optional.ofNullable(found.getUserInfoEndpointURI()).map(OidcClient::endpoint),
                // Some providers refuse a scope that they do not know.
                Stream.of("openid", "profile", "email", "groups")
                        .filter(scope -> scope.equals("openid") || offered == null || offered.contains(scope))
                        .toList(),
                methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC));
    }

    private static String endpoint(@Nullable URI url) {
        if (url == null || !isSafe(url.toString())) {
            throw failed("its discovery document lacks an endpoint, or has one without https");
        }
        return url.toString();
    }

    /** Returns where the browser logs in. */
    static String authorizationUrl(OidcAttempt attempt) {
        OidcSettings.Provider provider = attempt.settings().provider();
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE,
                        Scope.parse(provider.scopes()),
                        new ClientID(attempt.settings().clientId()),
                        URI.create(attempt.redirectUri()))
                .endpointURI(URI.create(provider.authorizationUrl()))
                .state(new State(attempt.state()))
                .nonce(new Nonce(attempt.nonce()))
                .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
                .build()
                .toURI()
                .toString();
    }

    /** Redeems the code that the browser has brought back, and returns whose it is. */
    static User authenticate(OidcAttempt attempt, String clientSecret, String code) {
        OidcSettings settings = attempt.settings();
        try {
            OIDCTokens tokens = redeem(attempt, clientSecret, code);
            IDTokenClaimsSet claims = validate(attempt, tokens.getIDToken());
            String issuer = settings.provider().issuer();
            String subject = claims.getSubject().getValue();
            ClaimsSet profile = profile(settings, claims, tokens);
            String name = Stream.of("preferred_username", "email")
                    .flatMap(claim -> Stream.of(claims, profile).map(source -> source.getStringClaim(claim)))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(subject);
            String hash = Sha256Digests.hex(issuer + "\0" + subject);
            return new User(new AdminSpec.OidcIdentity(issuer, hash, groups(profile, settings.groupsClaim())), name);
        } catch (ParseException | java.text.ParseException e) {
            throw failed("its answer is invalid");
        } catch (BadJOSEException | JOSEException e) {
            throw failed("its ID token is invalid (" + printable(e.getMessage()) + ")");
        }
    }

    private static OIDCTokens redeem(OidcAttempt attempt, String clientSecret, String code) throws ParseException {
        OidcSettings.Provider provider = attempt.settings().provider();
        ClientID id = new ClientID(attempt.settings().clientId());
        Secret secret = new Secret(clientSecret);
        ClientAuthentication client =
                provider.basic() ? new ClientSecretBasic(id, secret) : new ClientSecretPost(id, secret);
        var grant = new AuthorizationCodeGrant(
                new AuthorizationCode(code), URI.create(attempt.redirectUri()), new CodeVerifier(attempt.verifier()));
        HTTPResponse response = send(new TokenRequest.Builder(URI.create(provider.tokenUrl()), client, grant)
                .build()
                .toHTTPRequest());
        if (response.getStatusCode() != 200) {
            String error = TokenErrorResponse.parse(response).getErrorObject().getCode();
            throw failed("it has refused the login (%s)"
                    .formatted(error == null ? response.getStatusCode() : printable(error)));
        }
        return OIDCTokenResponse.parse(response).getOIDCTokens();
    }

    /**
     * Checks the signature, issuer, audience, nonce and times. Keys are fetched each time, so the provider may rotate
     * them.
     */
    private static IDTokenClaimsSet validate(OidcAttempt attempt, @Nullable JWT token)
            throws java.text.ParseException, BadJOSEException, JOSEException {
        if (token == null) {
            throw failed("it has sent no ID token");
        }
        OidcSettings settings = attempt.settings();
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        var keys = new ImmutableJWKSet<SecurityContext>(
                JWKSet.parse(get(settings.provider().keysUrl())));
        return new IDTokenValidator(
                        new Issuer(settings.provider().issuer()),
                        new ClientID(settings.clientId()),
                        new JWSVerificationKeySelector<>(algorithms, keys),
                        null)
                .validate(token, new Nonce(attempt.nonce()));
    }

    /** Returns the claims that have the groups. Some providers give those only at their UserInfo endpoint. */
    private static ClaimsSet profile(OidcSettings settings, IDTokenClaimsSet claims, OIDCTokens tokens)
            throws ParseException {
        // Entra leaves out over 200 groups. Taking that for none would delete the account.
        if (claims.getClaim("_claim_names") instanceof Map<?, ?> elsewhere
                && elsewhere.containsKey(settings.groupsClaim())) {
            throw failed(
                    "it has left out the user's groups, because they are too many; let it send only those of this application");
        }
        Optional<String> url = settings.provider().userInfoUrl();
        if (url.isEmpty() || claims.getClaim(settings.groupsClaim()) != null) {
            return claims;
        }
        UserInfo info = UserInfo.parse(
                body(send(new UserInfoRequest(URI.create(url.get()), tokens.getAccessToken()).toHTTPRequest())));
        if (!info.getSubject().equals(claims.getSubject())) {
            throw failed("it has described another user");
        }
        return info;
    }

    /** Anybody can type an address that is not theirs, so an unverified one gives no role. */
    private static List<String> groups(ClaimsSet profile, String name) {
        if (name.equals("email")
                && String.valueOf(profile.getClaim("email_verified")).equals("false")) {
            return List.of();
        }
        Object claim = profile.getClaim(name);
        Stream<?> values = claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim);
        return values.filter(String.class::isInstance).map(String.class::cast).toList();
    }

    private static String get(String url) {
        return body(send(new HTTPRequest(HTTPRequest.Method.GET, URI.create(url))));
    }

    private static String body(HTTPResponse response) {
        if (response.getStatusCode() != 200) {
            throw failed("it answered with HTTP status " + response.getStatusCode());
        }
        return response.getBody();
    }

    /** Unlike the library's own client, this checks the address, and bounds the size and the total time. */
    private static HTTPResponse send(HTTPRequest given) {
        var request = new OutboundRequest(given.getMethod().name(), given.getURI(), OutboundPolicy.ADMINISTRATOR);
        given.getHeaderMap().forEach((name, values) -> values.forEach(value -> request.header(name, value)));
        Optional.ofNullable(given.getBody()).map(Json::utf8).ifPresent(request::body);
        try (OutboundResponse answer = request.send(TIMEOUT)) {
            HTTPResponse response = new HTTPResponse(answer.status());
            answer.header("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
            response.setBody(new String(answer.bytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8));
            return response;
        } catch (OutboundException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    private static String printable(@Nullable String text) {
        return DisplayNames.abbreviated(String.valueOf(text).replaceAll("[^ -~]", "?"), 200);
    }

    private static ProblemException failed(String found) {
        return new ProblemException(
                new Problem.Failed("oidc_failed", "Cannot use the OpenID provider: " + found + "."));
    }
}
