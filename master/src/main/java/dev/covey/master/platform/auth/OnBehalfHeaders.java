package dev.covey.master.platform.auth;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.json.EnumNames;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The headers with which a token holder acts on behalf of a user, as a console does when it calls a linked cluster. The
 * headers can only reduce permissions, and the token's name stays in the audit log.
 */
public final class OnBehalfHeaders {

    /** Header that limits the token's role to another; {@code admin} has no effect. */
    public static final String ROLE = "Covey-Role";

    /** The header that names someone for the audit list, percent-encoded. */
    public static final String WHO = "Covey-For";

    /** Narrows a token that has no scope of its own; see {@link TokenScope#header}. */
    public static final String SCOPE = "Covey-Scope";

    private static final int LONGEST = "admin:".length() + DisplayNames.MAX_LENGTH;

    private OnBehalfHeaders() {}

    /** Returns the header value for a name, truncated to the maximum length. */
    public static String header(String name) {
        return URLEncoder.encode(DisplayNames.prefix(name, LONGEST), StandardCharsets.UTF_8);
    }

    static CommandActor of(ApiRequest request, CommandActor actor) {
        AccessRole role = request.header(ROLE)
                .map(word -> EnumNames.parse(ROLE, word, AccessRole.class))
                .map(wanted -> actor.permission()
                        .limitedTo(wanted)
                        .orElseThrow(() -> HttpErrors.malformed(
                                "malformed_header", "Header " + ROLE + " names a role that the token does not have.")))
                .orElse(actor.permission());
        String name = request.header(WHO)
                .map(who -> actor.name() + " for " + decoded(who))
                .orElse(actor.name());
        TokenScope scope = request.header(SCOPE)
                .filter(_ -> actor.scope().equals(TokenScope.ALL))
                .map(TokenScope::ofHeader)
                .orElse(actor.scope());
        return new CommandActor(name, role, actor.owner(), scope);
    }

    private static String decoded(String who) {
        try {
            String name = URLDecoder.decode(who, StandardCharsets.UTF_8);
            FieldChecks.text(WHO, name, 1, LONGEST);
            return name;
        } catch (IllegalArgumentException e) {
            throw HttpErrors.malformed("malformed_header", "Header " + WHO + " must be percent-encoded.");
        }
    }
}
