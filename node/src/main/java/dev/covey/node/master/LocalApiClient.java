package dev.covey.node.master;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.node.context.NodeContext;
import java.util.Optional;

/**
 * Calls this node's own REST API on behalf of an operation, with a token, as the command line does. It is not used for
 * calls between nodes.
 *
 * @param token the token that root on this machine uses
 */
record LocalApiClient(NodeContext context, String token) {

    /** Creates a client, which is not thread-safe. */
    ApiClient client() {
        var authorities = context.directory().pki().resolve("authorities.crt");
        String server = new LocalAccess(context).server();
        return new ApiClient(new ApiTarget(server, token, Optional.of(authorities)));
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "LocalApiClient";
    }
}
