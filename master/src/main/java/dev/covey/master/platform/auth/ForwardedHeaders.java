package dev.covey.master.platform.auth;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.EnumNames;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The headers with which a forwarding master identifies the original caller. They are trusted only together with the
 * client certificate of a current master.
 */
public final class ForwardedHeaders {

    /** Names the caller: {@code KIND:NAME;role=ROLE[;owner=ID][;scope=SCOPE]}, the name percent-encoded. */
    public static final String ACTOR = "Covey-Actor";

    /** Carries the client's address and marks the request as forwarded. */
    public static final String PEER = "Covey-Forwarded-For";

    /** Carries the age of the client's connection in milliseconds. */
    public static final String CONNECTION_AGE = "Covey-Connection-Age";

    /** The problem code for these headers without the current certificate of a master. */
    public static final String NOT_A_MASTER = "not_a_master";

    /** The problem code for a forwarded request that reached a master which is not active. Nothing was done. */
    public static final String NOT_ACTIVE = "not_active";

    private static final Pattern ACTOR_PARTS =
            Pattern.compile("([^;]*);role=([a-z]+)(?:;owner=([^;]+))?(?:;scope=([^;]+))?");

    private ForwardedHeaders() {}

    /** True if the request says that another master forwards it. */
    public static boolean is(ApiRequest request) {
        return request.header(PEER).isPresent() || request.header(ACTOR).isPresent();
    }

    /** The header for an actor. */
    public static String header(CommandActor actor) {
        return URLEncoder.encode(actor.name(), StandardCharsets.UTF_8)
                + ";role="
                + EnumNames.of(actor.permission())
                + (actor.owner().isEmpty() ? "" : ";owner=" + actor.owner())
                + (actor.scope().equals(TokenScope.ALL)
                        ? ""
                        : ";scope=" + actor.scope().header());
    }

    /** Returns the forwarded actor. Rejects the header without a master's certificate. */
    static Optional<CommandActor> actor(ApiRequest request, Resources resources) {
        Optional<String> header = request.header(ACTOR);
        if (header.isEmpty()) {
            return Optional.empty();
        }
        check(request, resources);
        Matcher parts = ACTOR_PARTS.matcher(header.get());
        if (!parts.matches()) {
            throw HttpErrors.malformed("malformed_header", "A forwarded request must name an actor with its role.");
        }
        return Optional.of(new CommandActor(
                URLDecoder.decode(parts.group(1), StandardCharsets.UTF_8),
                EnumNames.parse(ACTOR, parts.group(2), AccessRole.class),
                Objects.requireNonNullElse(parts.group(3), ""),
                parts.group(4) == null ? TokenScope.ALL : TokenScope.ofHeader(parts.group(4))));
    }

    /** Returns the original client's address. */
    public static InetAddress origin(ApiRequest request, Resources resources) {
        Optional<String> header = request.header(PEER);
        if (header.isEmpty()) {
            return request.peer().client();
        }
        check(request, resources);
        try {
            return InetAddress.ofLiteral(header.get());
        } catch (IllegalArgumentException e) {
            throw HttpErrors.malformed("malformed_header", "Header " + PEER + " must be an address.");
        }
    }

    /** Returns the age of the original client's connection; a day if it is older or unknown. */
    public static Duration connectionAge(ApiRequest request, Resources resources) {
        long most = Duration.ofDays(1).toMillis();
        long millis = request.peer().connectionAge().get().toMillis();
        if (is(request)) {
            check(request, resources);
            millis = request.number(CONNECTION_AGE).orElse(most);
        }
        return Duration.ofMillis(Math.min(millis, most));
    }

    private static void check(ApiRequest request, Resources resources) {
        boolean master = request.peer().chain().stream()
                .findFirst()
                .filter(leaf -> isMaster(leaf, resources))
                .isPresent();
        if (!master) {
            throw new ProblemException(
                    new Problem.Forbidden(NOT_A_MASTER, "This header requires a master's client certificate."));
        }
    }

    private static boolean isMaster(X509Certificate leaf, Resources resources) {
        return node(leaf, resources).filter(node -> node.spec().master()).isPresent();
    }

    /** Returns the current member whose client certificate is on the connection. */
    public static Optional<Resource<NodeSpec, NodeStatus>> node(ApiRequest request, Resources resources) {
        return request.peer().chain().stream().findFirst().flatMap(leaf -> node(leaf, resources));
    }

    /** The chain itself was verified in the handshake. */
    private static Optional<Resource<NodeSpec, NodeStatus>> node(X509Certificate leaf, Resources resources) {
        String pin = X509Fingerprint.ofKey(leaf.getPublicKey());
        return PeerName.of(leaf)
                .filter(name -> name.kind() == PeerName.Kind.NODE)
                .flatMap(name -> resources.get(CoreKinds.NODE, name.id()))
                .filter(node -> KeyChange.fits(resources.view(), node, pin));
    }
}
