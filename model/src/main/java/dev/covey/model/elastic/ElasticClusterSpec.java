package dev.covey.model.elastic;

import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.Claimant;
import dev.covey.model.cluster.ClusterSpec;
import java.util.Optional;
import java.util.stream.Stream;

/** A group of identical instances that grows and shrinks with its load. */
public record ElasticClusterSpec(ElasticSpec definition) implements ClusterSpec, Claimant {

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        boolean hasDomains = others.list(ElasticKinds.DOMAIN).stream()
                .anyMatch(domain -> domain.spec().cluster().equals(self.id()));
        return definition.claims(Claim.Owner.of(self), hasDomains, others);
    }

    @Override
    public Optional<String> noun() {
        return Optional.of(definition.shape().noun());
    }
}
