package dev.covey.master.api.shape;

import dev.covey.master.acme.record.DomainRecord;
import dev.covey.model.DomainSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.runtime.resource.Resources;
import tools.jackson.databind.node.ObjectNode;

/** Shows a domain of an elastic cluster, and how its certificate is. */
final class DomainShape {

    private DomainShape() {}

    static void write(
            ObjectNode shape, Resources resources, Resource<DomainSpec, NoStatus> domain) {
        DomainRecord record = DomainRecord.of(resources, domain);
        shape.put("id", domain.id());
        shape.put("name", domain.name());
        shape.put("cluster", domain.spec().cluster());
        shape.put("acme", domain.spec().acme().isPresent());
        shape.put("serves", record.certificate().isPresent());
        shape.put(
                "expiresAt",
                record.certificate().map(c -> c.getNotAfter().toInstant().toString()).orElse(null));
        shape.put(
                "why",
                record.attempts()
                        .failure()
                        .orElse(
                                record.certificate().isPresent()
                                        ? ""
                                        : "Its certificate is being issued."));
    }
}
