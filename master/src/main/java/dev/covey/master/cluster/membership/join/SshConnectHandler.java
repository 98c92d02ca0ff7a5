package dev.covey.master.cluster.membership.join;

import dev.covey.master.cluster.membership.NodeInputParser;
import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.membership.SshHostKey;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Handles API requests that provision a server over SSH. {@code POST …/nodes} adds the server to this cluster;
 * {@code POST /v1/clusters} with {@code server} creates a new cluster on it.
 */
public final class SshConnectHandler {

    private final CommandExecutor executor;
    private final ServerProvisioner provisioner;
    private final IdGenerator ids;

    /**
     * The parameters of both operations.
     *
     * @param name of the node or cluster; empty for the server's host name
     * @param roles of a node, comma-separated
     * @param purposes of a node, comma-separated
     * @param installPackages whether a worker gets the packages for its purposes; absent for yes
     */
    @StoredAt("parameters/ssh-connection")
    public record Parameters(
            String host,
            int port,
            String user,
            String hostKey,
            String name,
            String zone,
            Optional<String> roles,
            Optional<String> purposes,
            Optional<Boolean> installPackages) {}

    /** Starts operations that this provisioner carries out. */
    public SshConnectHandler(CommandExecutor executor, ServerProvisioner provisioner, IdGenerator ids) {
        this.executor = executor;
        this.provisioner = provisioner;
        this.ids = ids;
    }

    public ApiResponse connect(ApiCall call) {
        var body = call.body(ConnectNodeRequest.class);
        Set<NodeRole> roles = NodeInputParser.roles(body.role());
        Set<NodePurpose> purposes = body.purposes().map(NodePurpose::checked).orElse(NodePurpose.ALL);
        String name = body.name().orElse("");
        String zone = body.zone().orElse("");
        var server = body.server();
        ServerProvisioner.Access access = NodeInputParser.access(server);
        if (!name.isEmpty()) {
            FieldChecks.name("name", name);
        }
        FieldChecks.text("zone", zone, 0, DisplayNames.MAX_LENGTH);
        CommandPreconditions.unlocked(executor.reader().local());
        return started(
                call,
                ServerProvisioner.NODE_CONNECT,
                access,
                name,
                zone,
                Optional.of(NodeInputParser.roleNames(roles)),
                Optional.of(NodeInputParser.purposeNames(purposes)),
                body.installPackages());
    }

    /** Bootstraps a cluster on the server. Its name must be unused, because it is linked here afterwards. */
    public ApiResponse bootstrapCluster(ApiCall call) {
        var body = call.body(ConnectClusterRequest.class);
        String name = body.name();
        String zone = body.zone().orElse("");
        var server = body.server();
        ServerProvisioner.Access access = NodeInputParser.access(server);
        FieldChecks.name("name", name);
        FieldChecks.text("zone", zone, 0, DisplayNames.MAX_LENGTH);
        if (executor.reader().local().named(CoreKinds.CLUSTER, name).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(CoreKinds.CLUSTER, name));
        }
        return started(
                call,
                ServerProvisioner.CLUSTER_CONNECT,
                access,
                name,
                zone,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a 409 response with the server's host key, for the caller to verify. */
    private ApiResponse unconfirmed(ServerProvisioner.Access access) {
        SshHostKey key = provisioner.hostKey(access.host(), access.port());
        Problem problem = new Problem.Conflict(
                "host_key_unconfirmed",
                "The host key of %s is not confirmed; the server shows the %s key %s. Compare it with the output of '%s' on the server, and send it as hostKey."
                        .formatted(access.host(), key.type(), key.fingerprint(), key.checkCommand()));
        return ApiResponse.of(
                ProblemResponses.status(problem),
                "application/problem+json",
                Json.bytes(ProblemResponses.details(problem)
                        .put("hostKey", key.fingerprint())
                        .put("hostKeyType", key.type())));
    }

    private ApiResponse started(
            ApiCall call,
            String type,
            ServerProvisioner.Access access,
            String name,
            String zone,
            Optional<String> roles,
            Optional<String> purposes,
            Optional<Boolean> installPackages) {
        if (access.hostKey().isEmpty()) {
            return unconfirmed(access);
        }
        String id = ids.id();
        if (!call.isDryRun()) {
            provisioner.remember(id, access);
        }
        var parameters = new Parameters(
                access.host(),
                access.port(),
                access.user(),
                access.hostKey().orElseThrow(),
                name,
                zone,
                roles,
                purposes,
                installPackages);
        String subject = access.user() + "@" + access.host();
        return executor.accept(call, new StartOperation(id, type, subject, parameters));
    }

    /**
     * The request to connect the node.
     *
     * @param role worker (the default), master, master,worker, witness or observer.
     * @param purposes What it may be given as a worker. Default: all.
     * @param installPackages Whether to install the distribution's packages for these purposes. Default: true.
     * @param name Default: the server's host name.
     * @param zone Its failure domain.
     * @param server How to log in to it.
     */
    public record ConnectNodeRequest(
            Optional<String> role,
            Optional<List<NodePurpose>> purposes,
            Optional<Boolean> installPackages,
            Optional<String> name,
            Optional<String> zone,
            NodeInputParser.SshServerRequest server) {}

    /**
     * The request to connect the cluster.
     *
     * @param name Its name: up to 128 printable characters.
     * @param zone The first node's failure domain.
     * @param server The server to create the cluster on.
     */
    public record ConnectClusterRequest(String name, Optional<String> zone, NodeInputParser.SshServerRequest server) {}
}
