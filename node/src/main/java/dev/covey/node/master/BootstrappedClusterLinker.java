package dev.covey.node.master;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.master.cluster.membership.ssh.RemoteBootstrapJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import tools.jackson.databind.node.ObjectNode;

/** Links clusters that were bootstrapped over SSH, through the local API. */
record BootstrappedClusterLinker(LocalApiClient own) implements RemoteBootstrapJob.ClusterLinker {

    @Override
    public String link(String name, String host, String caDigest, String token, String adminPassword) {
        ObjectNode body = Json.object().put("name", name);
        body.putObject("link")
                .put(
                        "address",
                        new HostPort(host, NodePorts.at(NodePorts.DEFAULT_BASE).https()).toString())
                .put("caDigest", caDigest)
                .put("token", token)
                .put("adminPassword", adminPassword);
        try {
            return own.client()
                    .post(ApiClient.CLUSTERS, body)
                    .json()
                    .at("/parameters/cluster")
                    .asString("");
        } catch (CliException e) {
            throw new ProblemException(new Problem.Failed("link_failed", String.valueOf(e.getMessage())));
        }
    }
}
