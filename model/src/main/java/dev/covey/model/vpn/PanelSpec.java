package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Another VPN panel whose users were imported, with the settings that Covey needs to serve its imported subscription
 * URLs.
 *
 * @param enabled whether nodes serve the imported subscription URLs
 * @param urls see {@link PanelUrl}
 * @param nodes ids of the nodes that serve those URLs; empty for the masters and the nodes that a URL names
 * @param signingSecrets the sealed secrets with which the panel signed tokens, one per line
 * @param indexKey the sealed key of the digests by which its users are found
 */
@Copyable
public record PanelSpec(
        Software software,
        boolean enabled,
        List<String> urls,
        List<String> nodes,
        SealedSecret signingSecrets,
        Optional<Certificate> certificate,
        SealedSecret indexKey)
        implements ResourceSpec, Claimant, PanelSpecBuilder.With {
    /** The program that issued the imported subscription URLs. It determines their tokens and suffixes. */
    public enum Software {
        MARZBAN,
        PASARGUARD,
        REMNAWAVE,
        XUI
    }

    /** The certificate of the imported subscription URLs' hosts and its key, in PEM. */
    public record Certificate(String chain, SealedSecret key, Instant expiresAt) {}

    public PanelSpec {
        urls = urls.stream().distinct().toList();
        FieldChecks.maxCount("urls", urls.size(), 32);
        urls.forEach(url -> FieldChecks.parses(() -> PanelUrl.parse(url)));
        nodes = nodes.stream().distinct().toList();
        FieldChecks.maxCount("nodes", nodes.size(), 64);
    }

    /** Parses the URLs. */
    public List<PanelUrl> addresses() {
        return urls.stream().map(PanelUrl::parse).toList();
    }

    /** Returns whether a node serves the imported subscription URLs while they are enabled. */
    public boolean answeredBy(Resource<NodeSpec, NodeStatus> node) {
        return nodes.isEmpty()
                ? node.spec().master()
                        || addresses().stream()
                                .anyMatch(url -> node.spec().hosts().stream().anyMatch(url::hasHost))
                : nodes.contains(node.id());
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        Claim.Owner owner = Claim.Owner.of(self).part("the imported subscription URLs of");
        List<Claim> claims = new ArrayList<>();
        for (PanelUrl url : addresses()) {
            ClaimUse use = url.tls() ? ClaimUse.IMPORTED_URLS : ClaimUse.PLAIN_IMPORTED_URLS;
            // The panel itself may still run.
            others.list(CoreKinds.NODE).stream()
                    .filter(this::answeredBy)
                    .forEach(node ->
                            claims.add(owner.port(node.id(), url.port(), use).waiting(true)));
            if (SharedPorts.BOTH.numbers().contains(url.port())) {
                claims.add(owner.hostName(url.host(), use));
            }
        }
        return claims.stream().distinct();
    }
}
