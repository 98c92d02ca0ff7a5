package dev.covey.node.master;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.master.cluster.membership.ssh.RemoteBootstrapJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;

/** Links clusters that were bootstrapped over SSH, through the local API. */
record BootstrappedClusterLinker(LocalApiClient own) implements RemoteBootstrapJob.ClusterLinker {

    @Override
    public String link(String name, String host, String caDigest, String token, String adminPassword) {
        Api.CreateClusterRequest body = new Api.CreateClusterRequest().name(name);
        body.editLink()
                .address(new HostPort(host, NodePorts.at(NodePorts.DEFAULT_BASE).https()).toString())
                .caDigest(caDigest)
                .token(token)
                .adminPassword(adminPassword);
        try {
            return Api.Operation.of(own.client().post(ApiClient.CLUSTERS, body))
                    .parameters()
                    .path("cluster")
                    .asString("");
        } catch (CliException e) {
            throw new ProblemException(new Problem.Failed("link_failed", String.valueOf(e.getMessage())));
        }
    }
}
