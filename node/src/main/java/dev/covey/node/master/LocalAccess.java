package dev.covey.node.master;

import dev.covey.model.json.Json;
import dev.covey.node.context.NodeContext;
import dev.covey.pki.secretfile.SecretFile;
import tools.jackson.databind.node.ObjectNode;

/** Lets root on this machine use the command line without logging in. */
final class LocalAccess {

    private final NodeContext context;

    LocalAccess(NodeContext context) {
        this.context = context;
    }

    /** Writes where the API is and the token of this start; readable by root only. */
    void write(String token) {
        ObjectNode local = Json.object();
        local.put("server", server());
        local.put("token", token);
        local.put("caFile", context.directory().pki().resolve("authorities.crt").toString());
        SecretFile.write(context.directory().local(), Json.bytes(local));
    }

    /** Loopback unless this node listens on one address only. */
    String server() {
        return "https://" + context.node().localEndpoint(context.node().ports().https());
    }
}
