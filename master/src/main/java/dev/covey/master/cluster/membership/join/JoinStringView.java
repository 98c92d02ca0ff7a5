package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.JoinRequest;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.pki.x509.X509Fingerprint;
import java.time.Instant;
import java.util.List;

/** A join string, without its secret, as the API returns it. */
public record JoinStringView(
        @FlattenedFields ResourceHeader header,
        List<NodeRole> roles,
        List<NodePurpose> purposes,
        Instant expiresAt,
        int uses,
        String cidr,
        boolean approval,
        Usage status) {
    /** Builds the view of a stored resource. */
    public static JoinStringView of(Resource<?, ?> resource, JoinStringSpec spec) {
        JoinStringStatus status =
                resource.status().map(JoinStringStatus.class::cast).orElse(JoinStringStatus.NONE);
        var requests = status.requests().stream()
                .map(each -> new JoinRequestView(each, X509Fingerprint.brief(each.keyPin())))
                .toList();
        return new JoinStringView(
                ResourceHeader.of(resource),
                spec.roles().stream().sorted().toList(),
                spec.purposes().stream().sorted().toList(),
                spec.expiresAt(),
                spec.uses(),
                spec.cidr(),
                spec.approval(),
                new Usage(status.usedBy(), requests));
    }

    /** The machines that used the string or wait for approval. */
    public record Usage(List<String> usedBy, List<JoinRequestView> requests) {}

    /** A machine that asks to join. */
    public record JoinRequestView(@FlattenedFields JoinRequest request, String fingerprint) {}
}
