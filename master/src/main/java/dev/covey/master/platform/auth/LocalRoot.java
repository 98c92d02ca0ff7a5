package dev.covey.master.platform.auth;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.AccessRole;
import dev.covey.pki.Sha256Digests;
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

    /** The actor, if this is root's token and it comes from this machine. */
    Optional<CommandActor> recognise(ApiRequest request, String given) {
        InetAddress from = request.peer().address();
        return Sha256Digests.constantTimeEquals(token, given) && (from.isLoopbackAddress() || from.equals(listen))
                ? Optional.of(new CommandActor("root@" + node, AccessRole.ADMIN))
                : Optional.empty();
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "LocalRoot[" + node + "]";
    }
}
