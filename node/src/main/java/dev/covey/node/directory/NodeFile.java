package dev.covey.node.directory;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of {@code node.json}: the identity and settings that a node needs to start without a master. Roles,
 * name, zone and public address may lag behind the cluster's.
 *
 * @param listen address to listen on, such as {@code 0.0.0.0}
 * @param certificate PEM file for the console's port; absent to use one from the cluster CA
 * @param founder true until the node that creates a cluster has written the first rows
 */
@StoredAt("file/node")
public record NodeFile(
        String clusterId,
        String clusterName,
        String nodeId,
        String name,
        Set<NodeRole> roles,
        String zone,
        List<NodeLink> links,
        String publicAddress,
        NodePorts ports,
        String listen,
        Optional<String> certificate,
        Optional<String> certificateKey,
        boolean founder) {

    public NodeFile {
        FieldChecks.id("clusterId", clusterId);
        FieldChecks.id("nodeId", nodeId);
        FieldChecks.name("name", name);
        FieldChecks.name("clusterName", clusterName);
        name = DisplayNames.normalized(name);
        clusterName = DisplayNames.normalized(clusterName);
        FieldChecks.text("zone", zone, 0, DisplayNames.MAX_LENGTH);
        FieldChecks.host("publicAddress", publicAddress);
        FieldChecks.host("listen", listen);
        roles = Set.copyOf(roles);
        links = List.copyOf(links);
    }

    /** True if this node keeps the database and serves the API. */
    public boolean master() {
        return roles.contains(NodeRole.MASTER);
    }

    /** True if this node only votes. */
    public boolean witness() {
        return roles.contains(NodeRole.WITNESS);
    }

    /** True if this node holds the database: a master or a witness. */
    public boolean mayVote() {
        return roles.stream().anyMatch(NodeRole::mayVote);
    }

    /** True if this node carries traffic. */
    public boolean worker() {
        return roles.contains(NodeRole.WORKER);
    }

    /** Returns the local endpoint of one of the node's ports, on loopback if possible. */
    public HostPort localEndpoint(int port) {
        boolean all = listen.equals("0.0.0.0") || listen.equals("::");
        return new HostPort(all ? "127.0.0.1" : listen, port);
    }

    /** Returns a copy with a different listen address and console certificate. */
    public NodeFile with(String otherListen, Optional<String> otherCertificate, Optional<String> otherKey) {
        return new NodeFile(
                clusterId,
                clusterName,
                nodeId,
                name,
                roles,
                zone,
                links,
                publicAddress,
                ports,
                otherListen,
                otherCertificate,
                otherKey,
                founder);
    }

    /** Returns a copy with different roles. Clears {@code founder}, so that the node never bootstraps again. */
    public NodeFile with(Set<NodeRole> otherRoles) {
        return new NodeFile(
                clusterId,
                clusterName,
                nodeId,
                name,
                otherRoles,
                zone,
                links,
                publicAddress,
                ports,
                listen,
                certificate,
                certificateKey,
                false);
    }

    /** Returns a copy with a different name, zone and public address. */
    public NodeFile with(String otherName, String otherZone, String otherAddress) {
        return new NodeFile(
                clusterId,
                clusterName,
                nodeId,
                otherName,
                roles,
                otherZone,
                links,
                otherAddress,
                ports,
                listen,
                certificate,
                certificateKey,
                founder);
    }
}
