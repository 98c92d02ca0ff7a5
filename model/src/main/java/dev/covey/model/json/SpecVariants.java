package dev.covey.model.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import tools.jackson.databind.module.SimpleModule;

/** Names the variants of sealed specs. A row holds the name in its field {@code type}. */
final class SpecVariants {

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(name = "own", value = OwnClusterSpec.class),
        @JsonSubTypes.Type(name = "linked", value = LinkedClusterSpec.class),
        @JsonSubTypes.Type(name = "elastic", value = ElasticClusterSpec.class)
    })
    interface ClusterMixIn {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(name = "worker", value = WorkerInstanceSpec.class),
        @JsonSubTypes.Type(name = "cloud", value = CloudServerSpec.class)
    })
    interface InstanceMixIn {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(name = "member", value = InstanceSpec.MemberOwner.class),
        @JsonSubTypes.Type(name = "bastion", value = InstanceSpec.BastionOwner.class),
        @JsonSubTypes.Type(name = "job", value = InstanceSpec.JobOwner.class)
    })
    interface OwnerMixIn {}

    private SpecVariants() {}

    static SimpleModule module() {
        return new SimpleModule("spec-variants")
                .setMixInAnnotation(ClusterSpec.class, ClusterMixIn.class)
                .setMixInAnnotation(InstanceSpec.class, InstanceMixIn.class)
                .setMixInAnnotation(InstanceSpec.Owner.class, OwnerMixIn.class);
    }
}
