package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import java.util.List;
import java.util.Optional;

/**
 * An instance as the API returns it.
 *
 * @param address Address in its private network.
 * @param cluster Id of the elastic cluster that it belongs to; empty for none.
 * @param apart Anti-affinity group: its instances run on different workers.
 * @param together Affinity group: its instances share a worker.
 * @param prefer The preferred worker.
 * @param guest Absent for a server in a cloud.
 */
public record InstanceView(
        @FlattenedFields ResourceHeader header,
        @FlattenedFields LaunchFields launch,
        String address,
        boolean running,
        List<PublishedPort> ports,
        @JsonProperty("class") InstanceClass instanceClass,
        String cluster,
        String node,
        String apart,
        String together,
        String prefer,
        Optional<GuestView> guest,
        NamedStatus status) {
    /** Builds the view of a stored resource. */
    public static InstanceView of(Resource<?, ?> resource, InstanceSpec spec, ViewContext context) {
        var placement = spec.onWorker().map(WorkerInstanceSpec::placement).orElse(InstanceSpec.Placement.NONE);
        InstanceStatus status = resource.status()
                .map(InstanceStatus.class::cast)
                .orElse(new InstanceStatus(InstanceStatus.State.PENDING, "", ""));
        return new InstanceView(
                ResourceHeader.of(resource, context),
                LaunchFields.of(spec, context),
                spec.setting().address(),
                spec.wantsToRun(),
                spec.onWorker().map(WorkerInstanceSpec::allPorts).orElse(spec.ports()),
                spec.onWorker().map(WorkerInstanceSpec::kind).orElse(InstanceClass.REPLICA),
                spec.owner().map(InstanceSpec.Owner::cluster).orElse(""),
                placement.node(),
                placement.apart(),
                placement.together(),
                placement.prefer(),
                spec.onWorker().map(onWorker -> GuestView.of(resource.id(), onWorker, context)),
                new NamedStatus(status, hostName(status.node(), context), hostName(status.before(), context)));
    }

    private static String hostName(String id, ViewContext context) {
        String worker = context.name(CoreKinds.NODE, id);
        return worker.isEmpty() ? context.name(ElasticKinds.CLOUD, id) : worker;
    }

    /** The status, with the names of the workers or clouds that it refers to. */
    public record NamedStatus(@FlattenedFields InstanceStatus stored, String nodeName, String beforeName) {}
}
