package dev.covey.model;

import java.util.stream.Stream;

/** A group of identical instances that grows and shrinks with its load. */
public record ElasticClusterSpec(ElasticSpec definition) implements ClusterSpec, Claimant {

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        boolean hasDomains = others.list(Type.DOMAIN).stream()
                .anyMatch(domain -> domain.spec().cluster().equals(self.id()));
        return elastic().orElseThrow().claims(Claim.Owner.of(self), hasDomains, others);
    }
}
