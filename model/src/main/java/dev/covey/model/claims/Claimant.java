package dev.covey.model.claims;

import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import java.util.stream.Stream;

/**
 * A specification that uses ports, addresses or host names. The registry of claims asks every such specification, so a
 * kind needs no check of its own (decision 91).
 */
public interface Claimant {

    /**
     * Returns all that a resource uses. A claim that depends on two resources must be returned by each of them whose
     * change is to be refused in a conflict.
     *
     * @param self the resource that has this specification
     */
    Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others);
}
