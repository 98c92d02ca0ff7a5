package dev.covey.master.platform.auth;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.access.AccessRole;
import java.net.InetAddress;
import java.util.Optional;

/**
 * Authenticates root on this master without a login. Root presents a token from a file that only it can read, and
 * connects from loopback or from the master's own listen address.
 *
 * @param token regenerated at each start
 * @param node this master's name
 * @param listen this master's listen address
 */
public record LocalRoot(String token, String node, InetAddress listen) {

    /** Begins root's name as an actor; the master's name follows. */
    public static final String ACTOR_PREFIX = "root@";

    /** The actor, if this is root's token and it comes from this machine. */
    Optional<CommandActor> recognise(ApiRequest request, String given) {
        InetAddress from = request.peer().address();
        return Sha256Digests.constantTimeEquals(token, given) && (from.isLoopbackAddress() || from.equals(listen))
                ? Optional.of(new CommandActor(ACTOR_PREFIX + node, AccessRole.ADMIN))
                : Optional.empty();
    }

    /** Returns whether root on this machine has sent a request. */
    public boolean hasSent(ApiRequest request) {
        return request.header("Authorization")
                .flatMap(header -> recognise(request, header.replaceFirst("^Bearer ", "")))
                .isPresent();
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "LocalRoot[" + node + "]";
    }
}
