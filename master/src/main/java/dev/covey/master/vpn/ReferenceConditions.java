package dev.covey.master.vpn;

import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;

/** Adds transaction conditions that a referenced resource still exists at commit. */
final class ReferenceConditions {

    private ReferenceConditions() {}

    /** The route, unless there is none, must be as it was read. */
    static void route(TransactionBuilder builder, Resources resources, String id) {
        if (!id.isEmpty()) {
            Resource<?, ?> route = resources.require(Type.ROUTE, id);
            builder.expect(route.key().specRow(), route.revision());
        }
    }
}
