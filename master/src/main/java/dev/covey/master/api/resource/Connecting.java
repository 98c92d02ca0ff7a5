package dev.covey.master.api.resource;

import dev.covey.master.api.door.Call;
import dev.covey.master.api.http.Problems;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Expect;
import dev.covey.master.command.work.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.NodeRole;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Handles API requests that provision a server over SSH. {@code POST …/nodes} adds the server to
 * this cluster; {@code POST /v1/clusters} with {@code server} creates a new cluster on it.
 */
public final class Connecting {

    private final Desk desk;
    private final Provisioner provisioner;
    private final IdGenerator ids;

    /** Starts operations that this provisioner carries out. */
    public Connecting(Desk desk, Provisioner provisioner, IdGenerator ids) {
        this.desk = desk;
        this.provisioner = provisioner;
        this.ids = ids;
    }

    Response connect(Call call) {
        var body = call.body(ConnectNodeRequest.class);
        Set<NodeRole> roles = Servers.roles(body.role());
        String name = body.name().orElse("");
        String zone = body.zone().orElse("");
        var server = body.server();
        Provisioner.Access access = Servers.access(server);
        if (!name.isEmpty()) {
            FieldChecks.name("name", name);
        }
        FieldChecks.text("zone", zone, 0, 63);
        Expect.unlocked(desk.reader().local());
        Map<String, String> node =
                Map.of("name", name, "zone", zone, "roles", Servers.words(roles));
        return started(call, Provisioner.NODE_CONNECT, access, node);
    }

    /**
     * Bootstraps a cluster on the server. Its name must be unused, because it is linked here
     * afterwards.
     */
    Response found(Call call) {
        var body = call.body(ConnectClusterRequest.class);
        String name = body.name();
        String zone = body.zone().orElse("");
        var server = body.server();
        Provisioner.Access access = Servers.access(server);
        FieldChecks.name("name", name);
        FieldChecks.text("zone", zone, 0, 63);
        if (desk.reader().local().named(Type.CLUSTER, name).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(Kind.CLUSTER, name));
        }
        Map<String, String> cluster = Map.of("name", name, "zone", zone);
        return started(call, Provisioner.CLUSTER_CONNECT, access, cluster);
    }

    /** Returns a 409 response with the server's host key, for the caller to verify. */
    private Response unconfirmed(Provisioner.Access access) {
        String key = provisioner.hostKey(access.host(), access.port());
        Problem problem =
                new Problem.Conflict(
                        "host_key_unconfirmed",
                        "Expected the host key of %s, but none was given; it shows %s."
                                        .formatted(access.host(), key)
                                + " Compare it with the server's own and send it as hostKey.");
        return Response.of(
                Problems.status(problem),
                "application/problem+json",
                Json.bytes(Problems.details(problem).put("hostKey", key)));
    }

    private Response started(
            Call call, String type, Provisioner.Access access, Map<String, String> wish) {
        if (access.hostKey().isEmpty()) {
            return unconfirmed(access);
        }
        String id = ids.id();
        provisioner.remember(id, access);
        Map<String, String> parameters = new HashMap<>(wish);
        parameters.put("host", access.host());
        parameters.put("port", String.valueOf(access.port()));
        parameters.put("user", access.user());
        parameters.put("hostKey", access.hostKey().orElseThrow());
        String subject = access.user() + "@" + access.host();
        return desk.accept(call, new StartOperation(id, type, subject, parameters));
    }

    /** The request to connect the node. */
    record ConnectNodeRequest(
            Optional<String> role,
            Optional<String> name,
            Optional<String> zone,
            Servers.SshServerRequest server) {}

    /** The request to connect the cluster. */
    record ConnectClusterRequest(
            String name, Optional<String> zone, Servers.SshServerRequest server) {}
}
