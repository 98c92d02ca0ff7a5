package dev.covey.node.bootstrap;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Joins this machine to a cluster with a join string. An interrupted join can be repeated with the same string: the key
 * stays in the data directory, and masters accept it again until the node first reports.
 */
public final class NodeJoiner {

    /** The error code for an unanswered join, which may have succeeded. */
    public static final String UNANSWERED = JoinAdmissionPoller.UNANSWERED;

    private static final Duration MAX_ELECTION = Duration.ofSeconds(30);

    private static final Duration MAX_RESTART = Duration.ofMinutes(1);

    private final Clock clock;
    private final String version;
    private final Consumer<String> notes;
    private final PortHolder holder;

    /**
     * A server that holds this machine's ports before the join and must release them so that the masters can check that
     * they reach a joining master or witness.
     */
    public interface PortHolder {
        /** Frees the ports. */
        void releasePorts();

        /** Binds the ports again. */
        void rebindPorts();
    }

    private static final PortHolder NOBODY = new PortHolder() {
        @Override
        public void releasePorts() {}

        @Override
        public void rebindPorts() {}
    };

    /**
     * Creates a joiner for this version of Covey.
     *
     * @param notes receives progress messages
     */
    public NodeJoiner(Clock clock, String version, Consumer<String> notes) {
        this(clock, version, notes, NOBODY);
    }

    /** Creates a joiner for a machine on which another server holds the node's ports. */
    public NodeJoiner(Clock clock, String version, Consumer<String> notes, PortHolder holder) {
        this.clock = clock;
        this.version = version;
        this.notes = notes;
        this.holder = holder;
    }

    /**
     * Runs all local and remote checks without joining, and returns the master that responded. Throws one error that
     * lists every failure, including those in {@code known}.
     */
    public HostPort check(JoinString string, DataDirectory directory, NodePlan plan, List<String> known) {
        return check(string, directory, plan, known, keyForChecks(directory)).master();
    }

    private static P256Key keyForChecks(DataDirectory directory) {
        return directory.unfinished() ? new IdentityDirectory(directory.pki()).key() : P256Key.generate();
    }

    /** The master that answered, and the plan with the addresses that the checks found. */
    private record Checked(HostPort master, NodePlan plan) {}

    private Checked check(JoinString string, DataDirectory directory, NodePlan plan, List<String> known, P256Key key) {
        if (!mayVote(string)) {
            return checkedAfterRestart(string, directory, plan, known, key);
        }
        holder.releasePorts();
        try {
            return checkedAfterRestart(string, directory, plan, known, key);
        } finally {
            holder.rebindPorts();
        }
    }

    private static boolean mayVote(JoinString string) {
        return string.roles().stream().anyMatch(NodeRole::mayVote);
    }

    /**
     * A master that dies or restarts can fail any of the checks. They are then repeated until it is back, or until the
     * others know that it is lost.
     */
    private Checked checkedAfterRestart(
            JoinString string, DataDirectory directory, NodePlan plan, List<String> known, P256Key key) {
        JoinClient client = new JoinClient(string, clock);
        OptionalLong lostAt = OptionalLong.empty();
        while (true) {
            try {
                return checked(client, string, directory, plan, known, key);
            } catch (ProblemException e) {
                boolean onlyRemote = known.isEmpty()
                        && plan.faults(directory.root(), string.roles(), clock.instant())
                                .isEmpty();
                if (lostAt.isEmpty() && onlyRemote && client.hasLostMaster()) {
                    lostAt = OptionalLong.of(clock.nanos());
                    notes.accept("A master has stopped answering. Trying for up to %d s, in case it is restarting."
                            .formatted(MAX_RESTART.toSeconds()));
                }
                if (lostAt.isEmpty()
                        || e.problem() instanceof Problem.Forbidden
                        || clock.since(lostAt.getAsLong()).compareTo(MAX_RESTART) > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                TaskRunner.pause(Duration.ofSeconds(2));
            }
        }
    }

    private Checked checked(
            JoinClient client,
            JoinString string,
            DataDirectory directory,
            NodePlan plan,
            List<String> known,
            P256Key key) {
        List<String> faults = new ArrayList<>(known);
        faults.addAll(plan.faults(directory.root(), string.roles(), clock.instant()));
        try (TaskRunner tasks = new TaskRunner("join")) {
            Optional<HostPort> master = client.reachable(faults, tasks);
            NodePlan chosen = plan;
            if (master.isPresent()) {
                Function<NodePlan, ObjectNode> request = each -> request(string, each, key);
                JsonNode check = remoteCheck(client, master.get(), request.apply(plan));
                var connectivity = new JoinConnectivityCheck(client, request, mayVote(string), tasks);
                chosen = connectivity.run(masters(check, faults), plan);
                if (!chosen.equals(plan)) {
                    check = remoteCheck(client, master.get(), request.apply(chosen));
                }
                faults.addAll(faults(check));
                faults.addAll(connectivity.faults());
                connectivity.notes().forEach(notes);
            }
            chosen.warnings().forEach(notes);
            NodePlan.check(faults);
            return new Checked(master.orElseThrow(), chosen);
        }
    }

    /** Asks a master for its checks, and waits for an election that is under way. */
    private JsonNode remoteCheck(JoinClient client, HostPort master, ObjectNode request) {
        long begun = clock.nanos();
        while (true) {
            try {
                request.put("clockMillis", clock.millis());
                return client.send(master, "/v1/join:check", request);
            } catch (ProblemException e) {
                if (!(e.problem() instanceof Problem.Unavailable)
                        || clock.since(begun).compareTo(MAX_ELECTION) > 0) {
                    throw e;
                }
                TaskRunner.pause(Duration.ofSeconds(1));
            }
        }
    }

    /** Returns the members to test. Only a machine with a valid join string is told any. */
    private List<AdvertisedMember> masters(JsonNode check, List<String> faults) {
        if (check.path("masters").isEmpty()) {
            faults.addAll(faults(check));
            throw new ProblemException(new Problem.Forbidden("join_refused", String.join("\n", faults)));
        }
        if (check.path("approval").asBoolean(false)) {
            notes.accept("An administrator must approve this machine.");
        }
        return check.path("masters").valueStream().map(AdvertisedMember::of).toList();
    }

    private static List<String> faults(JsonNode check) {
        return check.path("faults")
                .valueStream()
                .map(fault -> fault.path("detail").asString(""))
                .toList();
    }

    /**
     * Joins and populates the data directory. A rejected join leaves nothing behind; an unanswered one keeps the key
     * for a retry.
     */
    public NodeFile join(JoinString string, DataDirectory directory, NodePlan wanted) {
        boolean again = directory.unfinished();
        if (!again) {
            directory.checkEmpty();
        }
        // Fail on a locked directory before contacting any master.
        directory.holder().ifPresent(_ -> directory.lock().close());
        Checked checked = check(string, directory, wanted, List.of(), keyForChecks(directory));
        NodePlan plan = checked.plan();
        try (DirectoryLock _ = directory.begin()) {
            IdentityDirectory identities = new IdentityDirectory(directory.pki());
            P256Key key = identities.key();
            JsonNode answer = admitted(string, directory, plan, key, again, checked.master());
            JoinReply reply = Json.read(answer, JoinReply.class);
            store(reply, directory, identities, key);
            SecretFile.write(directory.joinedWith(), string.secretId());
            NodeFile node = node(reply, plan, string);
            directory.write(node);
            return node;
        }
    }

    private JsonNode admitted(
            JoinString string, DataDirectory directory, NodePlan plan, P256Key key, boolean again, HostPort first) {
        List<HostPort> masters = Stream.concat(Stream.of(first), string.masters().stream())
                .distinct()
                .toList();
        try {
            return new JoinAdmissionPoller(
                            new JoinClient(string, clock),
                            masters,
                            clock,
                            () -> notes.accept(waiting(plan, key)),
                            notes)
                    .ask(request(string, plan, key));
        } catch (ProblemException e) {
            // Keep the key if an attempt may already have been accepted with it.
            if (!again && !e.problem().code().equals(JoinAdmissionPoller.UNANSWERED)) {
                directory.erase();
            }
            throw e;
        }
    }

    private static String waiting(NodePlan plan, P256Key key) {
        return """
        Waiting for an administrator to approve this machine. Its key is

          %s

        Compare it with what 'covey join-info --pending' shows on a master, then approve it there \
        with 'covey node approve %s'.\
        """.formatted(X509Fingerprint.brief(key.pin()), ShellWords.lastArgument(plan.name()));
    }

    private ObjectNode request(JoinString string, NodePlan plan, P256Key key) {
        ObjectNode body = Json.object();
        body.put("secretId", string.secretId());
        body.put("secret", string.secret().text());
        body.put("name", plan.name());
        body.put("defaultName", plan.detected().contains(NodePlan.Setting.NAME));
        body.set("roles", Json.tree(new Roles(string.roles())).get("roles"));
        body.put("signingRequest", base64(SigningRequest.create(key)));
        body.set("links", Json.tree(new Links(plan.links())).get("links"));
        body.put("publicAddress", plan.publicAddress());
        body.set("ports", Json.tree(plan.ports()));
        body.put("zone", plan.zone());
        body.put("version", version);
        body.put("heapBytes", Runtime.getRuntime().maxMemory());
        body.put("clockMillis", clock.millis());
        return body;
    }

    private record Roles(java.util.Set<NodeRole> roles) {}

    private record Links(List<NodeLink> links) {}

    private static void store(JoinReply reply, DataDirectory directory, IdentityDirectory identities, P256Key key) {
        var chain =
                reply.chain().stream().map(c -> PemCodec.certificate(bytes(c))).toList();
        TrustBundle bundle = new TrustBundle(reply.authorities().stream()
                .map(c -> PemCodec.certificate(bytes(c)))
                .toList());
        identities.store(new NodeIdentity(key, chain, bundle));
        reply.sealedKeys()
                .map(box -> MasterKeys.unwrap(bytes(box), key, bundle))
                .ifPresent(keys -> new MasterKeyFiles(directory.pki()).store(keys, key));
        SecretFile.write(directory.masters(), bytes(reply.masters()));
        directory.writePurposes(reply.purposes());
    }

    private static NodeFile node(JoinReply reply, NodePlan plan, JoinString string) {
        return new NodeFile(
                reply.clusterId(),
                reply.clusterName(),
                reply.nodeId(),
                reply.name(),
                string.roles(),
                plan.zone(),
                plan.links(),
                plan.publicAddress(),
                plan.ports(),
                plan.listen(),
                plan.certificate().map(f -> f.toAbsolutePath().toString()),
                plan.certificateKey().map(f -> f.toAbsolutePath().toString()),
                false);
    }

    private static String base64(byte[] content) {
        return Base64.getEncoder().encodeToString(content);
    }

    private static byte[] bytes(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(new Problem.Malformed("malformed_reply", "The master's response is malformed."));
        }
    }
}
