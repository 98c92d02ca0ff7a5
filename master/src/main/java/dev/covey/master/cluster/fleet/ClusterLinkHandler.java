package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Adds an existing cluster as a linked cluster ({@code POST /v1/clusters} with {@code link}), after checking that it
 * responds.
 */
public final class ClusterLinkHandler {

    private static final int MAX_ADDRESSES = 8;

    private final CommandExecutor executor;
    private final RemoteClient client;
    private final LinkedClusterCache cache;
    private final StoreSealer seals;
    private final IdGenerator ids;

    /** Creates the handler. */
    public ClusterLinkHandler(
            CommandExecutor executor,
            RemoteClient client,
            LinkedClusterCache cache,
            StoreSealer seals,
            IdGenerator ids) {
        this.executor = executor;
        this.client = client;
        this.cache = cache;
        this.seals = seals;
        this.ids = ids;
    }

    public ApiResponse link(ApiCall call) {
        var body = call.body(LinkClusterRequest.class);
        String name = body.name().orElse("");
        var link = body.link().orElseThrow(ClusterLinkHandler::missing);
        RemoteClusterAccess access = contact(link);
        if (!name.isEmpty()) {
            FieldChecks.name("name", name);
        }
        LinkedClusterSnapshot snapshot = client.fetchStatus(access);
        ApiResponse response = executor.accept(
                call,
                new LinkCluster(
                        ids.id(),
                        snapshot.cluster(),
                        name.isEmpty() ? snapshot.name() : name,
                        new RemoteClusterAccess(
                                access.addresses(), access.caDigest(), access.token(), client.discover(access)),
                        link.adminPassword(),
                        seals));
        cache.seen(snapshot.cluster(), snapshot);
        return response;
    }

    /** Responds with the first password of a cluster that was created from here, and erases it. */
    public ApiResponse showPassword(ApiCall call, String cluster) {
        CommandResult result = executor.execute(
                call, new KindCommand(CoreKinds.CLUSTER, "password", context -> takePassword(context, cluster)));
        String password = result.secret().orElseThrow(ClusterLinkHandler::noPassword);
        return CommandExecutor.withWriteHeaders(ApiResponse.json(new InitialPasswordView(password)), call, result);
    }

    private CommandPlan takePassword(CommandContext context, String cluster) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        RemoteCluster remote = old.spec().remote().orElseThrow(ClusterLinkHandler::noPassword);
        String password =
                seals.open(old.key().specRow(), remote.adminPassword().orElseThrow(ClusterLinkHandler::noPassword));
        TransactionBuilder builder =
                context.newTransaction().update(old, new LinkedClusterSpec(remote.withoutAdminPassword()));
        return CommandPlan.of(builder, old.key(), "name " + old.name() + ", first password shown")
                .withSecret(password);
    }

    private static ProblemException noPassword() {
        return CommandPreconditions.conflict(
                "no_password",
                "The password is shown only once. To get a new one, run 'covey admin reset admin' on that"
                        + " cluster's master.");
    }

    private static RemoteClusterAccess contact(RemoteAccessRequest link) {
        List<String> addresses = new ArrayList<>(List.of(link.address()));
        addresses.addAll(link.otherAddresses().orElse(List.of()));
        FieldChecks.maxCount("link.otherAddresses", addresses.size() - 1, MAX_ADDRESSES - 1);
        String digest = link.caDigest().toLowerCase(Locale.ROOT).replaceFirst("^sha256:", "");
        FieldChecks.that(
                digest.matches("[0-9a-f]{64}"),
                "link.caDigest",
                "sha256: and 64 hexadecimal digits, as 'covey cluster show' prints it there",
                digest);
        link.adminPassword()
                .ifPresent(password -> FieldChecks.require(
                        password.matches("[!-~]{1,256}"),
                        "link.adminPassword",
                        "must be 1-256 ASCII characters without blanks."));
        String token = link.token();
        if (!BearerTokens.isApi(token)) {
            throw new ProblemException(new Problem.Invalid(
                    "link.token", "must be an API token, as 'covey token create' prints it there."));
        }
        return new RemoteClusterAccess(
                addresses.stream().map(ClusterLinkHandler::endpoint).toList(), digest, token);
    }

    private static HostPort endpoint(String address) {
        String plain = address.replaceFirst("^https://", "").replaceFirst("/$", "");
        return HostPort.parse(
                "link.address", plain, NodePorts.at(NodePorts.DEFAULT_BASE).https());
    }

    private static ProblemException missing() {
        return new ProblemException(new Problem.Invalid("link", "is required, or a server for a new cluster."));
    }

    /**
     * The request to link the cluster.
     *
     * @param name Its name here. Default: its own.
     * @param link How to reach an existing cluster.
     */
    public record LinkClusterRequest(Optional<String> name, Optional<RemoteAccessRequest> link) {}

    /**
     * The remote access in a request.
     *
     * @param address HOST[:PORT] of one of its masters.
     * @param otherAddresses Up to seven more addresses.
     * @param caDigest The SHA-256 of its CA, as 'covey cluster show' prints it there.
     * @param token An API token of that cluster.
     * @param adminPassword The first password of a new cluster, which the action password then shows once.
     */
    record RemoteAccessRequest(
            @Destination String address,
            @Destination Optional<List<String>> otherAddresses,
            String caDigest,
            String token,
            Optional<String> adminPassword) {
        @Override
        public String toString() {
            return "RemoteAccessRequest[redacted]";
        }
    }

    /**
     * The first password of a new cluster.
     *
     * @param password Of its account admin. It is shown only now.
     */
    public record InitialPasswordView(String password) {
        @Override
        public String toString() {
            return "InitialPasswordView[redacted]";
        }
    }
}
