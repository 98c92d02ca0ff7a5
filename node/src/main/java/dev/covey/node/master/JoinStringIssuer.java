package dev.covey.node.master;

import dev.covey.cli.client.ApiClient;
import dev.covey.master.cluster.membership.ssh.ConnectJob;
import dev.covey.model.json.Json;
import dev.covey.pki.join.JoinString;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates and revokes join strings for servers provisioned over SSH, through the local API. */
final class JoinStringIssuer implements ConnectJob.JoinStringSource {

    private static final String STRINGS = "/v1/clusters/self/join-strings";
    private static final String NODES = "/v1/clusters/self/nodes/";
    private static final int SECONDS = 900;

    private final LocalApiClient own;

    JoinStringIssuer(LocalApiClient own) {
        this.own = own;
    }

    @Override
    public String make(String roles, String purposes) {
        ObjectNode body = Json.object().put("role", roles).put("ttlSeconds", SECONDS);
        List.of(purposes.split(",", -1)).forEach(body.putArray("purposes")::add);
        return own.client().post(STRINGS, body).json().path("joinString").asString("");
    }

    @Override
    public void withdraw(String joinString) {
        String id = JoinString.parse(joinString).secretId();
        ApiClient client = own.client();
        for (JsonNode string : client.get(STRINGS).json().path("items")) {
            if (string.path("id").asString("").equals(id)) {
                for (JsonNode node : string.path("status").path("usedBy")) {
                    client.delete(NODES + node.asString(""));
                }
            }
        }
        client.delete(STRINGS + "/" + id);
    }
}
