package dev.covey.model.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class SpecVariantsTest {
    private static InstanceSpec instance(InstanceSpec.Owner owner) {
        return new WorkerInstanceSpec(
                "image",
                "flavor",
                true,
                List.of(),
                Map.of(),
                List.of(),
                InstanceSpec.Placement.NONE,
                InstanceClass.REPLICA,
                Optional.of(owner),
                LaunchSettings.NONE);
    }

    @Test
    void aClusterRowNamesItsVariant() {
        ClusterSpec own = OwnClusterSpec.initial("Village");
        assertThat(Json.tree(own).path("type").asString()).isEqualTo("own");
        assertThat(Json.read(Json.bytes(own), ClusterSpec.class)).isEqualTo(own);
    }

    @Test
    void bothKindsOfOwnerReadBack() {
        InstanceSpec member = instance(new InstanceSpec.MemberOwner("shop", 1));
        InstanceSpec bastion = instance(new InstanceSpec.BastionOwner("shop"));
        assertThat(Json.read(Json.bytes(member), InstanceSpec.class)).isEqualTo(member);
        assertThat(Json.read(Json.bytes(bastion), InstanceSpec.class)).isEqualTo(bastion);
        assertThat(Json.tree(bastion).path("owner").propertyNames()).containsExactly("type", "cluster");
    }

    @Test
    void anAbsentPortIsStoredAsNull() {
        ElasticSpec.Bastion bastion = new ElasticSpec.Bastion("image", OptionalInt.empty(), Optional.empty());
        assertThat(Json.tree(bastion).path("port").isNull()).isTrue();
        assertThat(Json.read(Json.bytes(bastion), ElasticSpec.Bastion.class)).isEqualTo(bastion);
    }
}
