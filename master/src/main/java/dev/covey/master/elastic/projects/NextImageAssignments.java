package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.instances.GuestItemBuilder;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Has workers import the images of a deploy while its first services start, so that those which depend on them do not
 * wait for that afterwards. It leaves out a service whose worker is still open.
 */
public record NextImageAssignments(DispatchContext context) implements AssignmentSource {

    private static final int MAX_IMAGES = 8;

    private record NextImage(String worker, String image) {}

    @Override
    public Kind kind() {
        return ElasticKinds.PROJECT;
    }

    @Override
    public List<String> watched() {
        return List.of(Key.specPrefix(kind()), ProjectVersion.PREFIX);
    }

    @Override
    public void changed(Resources resources, List<String> rows) {
        rows.stream()
                .filter(row -> row.startsWith(ProjectVersion.PREFIX))
                .map(row -> row.substring(ProjectVersion.PREFIX.length(), row.lastIndexOf('/')))
                .distinct()
                .forEach(id -> context.assignments().reload(resources, new Key(kind(), id)));
    }

    @Override
    public List<String> itemKeys(Key key) {
        return IntStream.range(0, MAX_IMAGES)
                .mapToObj(slot -> itemKey(key.id(), slot))
                .toList();
    }

    private static String itemKey(String project, int slot) {
        return GuestItemBuilder.STANDBY + project + "-" + slot;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        List<NextImage> next = resources.get(ElasticKinds.PROJECT, id).stream()
                .filter(_ -> FeatureLevel.isKnownToReach(resources.view(), 3))
                .flatMap(project -> ProjectVersion.list(resources.view(), id).stream()
                        .limit(1)
                        .filter(version -> version.phase() == DeployPhase.DEPLOYING
                                && version.images().size() > 1)
                        .flatMap(version -> new TreeMap<>(version.images()).entrySet().stream())
                        .flatMap(service -> workerOf(resources, project.spec(), service.getKey())
                                .map(worker -> new NextImage(worker, service.getValue()))
                                .stream()))
                .filter(each -> resources.exists(GuestKinds.IMAGE, each.image()))
                .distinct()
                .limit(MAX_IMAGES)
                .toList();
        return IntStream.range(0, next.size())
                .mapToObj(slot -> new PlacedItem(
                        next.get(slot).worker(),
                        Item.newBuilder()
                                .setKey(itemKey(id, slot))
                                .setStandbyImage(GuestItemBuilder.withImage(
                                        InstanceItem.newBuilder(),
                                        resources
                                                .require(
                                                        GuestKinds.IMAGE,
                                                        next.get(slot).image())
                                                .spec()))
                                .build()))
                .toList();
    }

    /** Returns the only worker that there is, or else the one that a service with data stays on. */
    private static Optional<String> workerOf(Resources resources, ProjectSpec project, String service) {
        List<String> workers = resources.stream(CoreKinds.NODE)
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES))
                .limit(2)
                .map(Resource::id)
                .toList();
        return workers.size() == 1
                ? Optional.of(workers.getFirst())
                : Optional.ofNullable(project.services().get(service)).stream()
                        .flatMap(id -> ProjectPlan.members(resources, id))
                        .filter(member -> member.spec().updatesInPlace())
                        .flatMap(member -> member.status().stream())
                        .map(InstanceStatus::node)
                        .filter(node -> resources.exists(CoreKinds.NODE, node))
                        .findFirst();
    }
}
