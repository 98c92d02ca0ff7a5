package dev.covey.master.cluster.membership.join;

import dev.covey.master.cluster.membership.NodeInputParser;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.join.DialProof;
import dev.covey.pki.join.JoinAttempt;
import dev.covey.pki.join.JoinSecret;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The parsed request of a machine that wants to join.
 *
 * @param version its Covey version; empty if not sent
 * @param clockMillis its wall clock time, in milliseconds since 1970
 * @param proof identifies the machine when a master connects back to it, if the machine asks for that check
 */
record ParsedJoinRequest(
        SigningRequest signing,
        CommandActor actor,
        JoinNode join,
        String version,
        long clockMillis,
        Optional<DialProof> proof,
        Optional<Long> heapBytes) {

    /** Reads a request. */
    static ParsedJoinRequest of(ApiCall call, Resources resources, IdGenerator ids) {
        var body = call.body(JoinClusterRequest.class);
        String secretId = body.secretId();
        JoinSecret secret = JoinSecret.parse(body.secret());
        SigningRequest signing = SigningRequest.read(base64(body.signingRequest()));
        JoinCandidate candidate = joiner(body, signing, ids);
        long clockMillis = body.clockMillis();
        String version = body.version().orElse("");
        Optional<DialProof> proof = body.nonce().map(DialProof::parse);
        FieldChecks.id("secretId", secretId);
        FieldChecks.text("version", version, 0, 64);
        body.heapBytes().ifPresent(heap -> FieldChecks.range("heapBytes", heap, 1, Long.MAX_VALUE));
        JoinAttempt attempt =
                new JoinAttempt(secret, ForwardedHeaders.origin(call.request(), resources), candidate.roles());
        return new ParsedJoinRequest(
                signing,
                new CommandActor("join:" + secretId, AccessRole.ADMIN),
                new JoinNode(secretId, attempt, candidate),
                version,
                clockMillis,
                proof,
                body.heapBytes());
    }

    /** Returns why a joining master or witness has too little memory, or empty if it has enough. */
    Optional<Problem> memoryFault(Resources resources) {
        String name = join.joiner().name().isEmpty()
                ? join.joiner().publicAddress()
                : join.joiner().name();
        return heapBytes
                .filter(_ -> join.joiner().spec().mayVote())
                .flatMap(heap -> new StoreCapacity(name, heap).tooSmallFor(resources.view()));
    }

    /** Returns the command that queues this join for approval. */
    RequestJoinApproval asking() {
        return new RequestJoinApproval(join.secretId(), join.attempt(), join.joiner());
    }

    private static JoinCandidate joiner(JoinClusterRequest body, SigningRequest signing, IdGenerator ids) {
        List<String> roles = body.roles();

        JoinCandidate candidate = new JoinCandidate(
                ids.id(),
                body.name().orElse(""),
                NodeInputParser.roles(Optional.of(String.join(",", roles))),
                body.zone().orElse(""),
                NodeInputParser.links(body.links()),
                body.publicAddress(),
                body.ports(),
                X509Fingerprint.ofKey(signing.key()),
                body.defaultName().orElse(false));
        if (!candidate.name().isEmpty()) {
            FieldChecks.name("name", candidate.name());
        }
        // Validates the node spec before any lookup.
        var _ = candidate.spec();
        return candidate;
    }

    private static byte[] base64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(new Problem.Invalid("signingRequest", "must be base64."));
        }
    }

    /** The request to join the cluster. */
    record JoinClusterRequest(
            String secretId,
            String secret,
            String signingRequest,
            long clockMillis,
            Optional<String> version,
            Optional<String> nonce,
            Optional<Long> heapBytes,
            List<String> roles,
            NodePorts ports,
            Optional<String> name,
            Optional<Boolean> defaultName,
            Optional<String> zone,
            List<NodeInputParser.NodeLinkRequest> links,
            String publicAddress) {
        @Override
        public String toString() {
            return "JoinClusterRequest[redacted]";
        }
    }
}
