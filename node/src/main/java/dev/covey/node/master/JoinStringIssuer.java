package dev.covey.node.master;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.master.cluster.membership.ssh.ConnectJob;
import dev.covey.pki.join.JoinString;
import java.util.List;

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
        Api.CreateJoinStringRequest body = new Api.CreateJoinStringRequest()
                .role(roles)
                .ttlSeconds(SECONDS)
                .purposes(List.of(purposes.split(",", -1)));
        return Api.JoinStringWithSecret.of(own.client().post(STRINGS, body)).joinString();
    }

    @Override
    public void withdraw(String joinString) {
        String id = JoinString.parse(joinString).secretId();
        ApiClient client = own.client();
        for (Api.JoinString string : Api.JoinStringList.of(client.get(STRINGS)).items()) {
            if (string.id().equals(id)) {
                for (String node : string.status().usedBy()) {
                    client.delete(NODES + node);
                }
            }
        }
        client.delete(STRINGS + "/" + id);
    }
}
