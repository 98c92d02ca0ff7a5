package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ForeignApplication;
import dev.covey.model.elastic.ForeignApplication.ForeignContainer;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.FindCompose;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * What the workers have of a new project under Compose, outside Covey.
 *
 * @param found by the id of the worker
 * @param notes sentences about the workers that could not look
 */
record ComposeSearch(Map<String, ForeignApplication> found, List<String> notes) {
    static final ComposeSearch NOTHING = new ComposeSearch(Map.of(), List.of());

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(15);

    /**
     * Asks all ready workers at once, unless the project has services. Throws if one is silent and data is at stake.
     * Blocks.
     */
    static ComposeSearch run(
            String project, ProjectDefinition definition, Resources resources, NodeRequestBroker broker) {
        if (!FeatureLevel.isKnownToReach(resources.view(), 3)
                || !owned(project, resources).services().isEmpty()) {
            return NOTHING;
        }

        FindCompose request = FindCompose.newBuilder()
                .setProject(project)
                .addAllVolumes(definition.volumes().stream()
                        .map(volume -> nameInEngine(project, volume))
                        .toList())
                .build();
        Map<String, ForeignApplication> found = new ConcurrentSkipListMap<>();
        Set<String> notes = new ConcurrentSkipListSet<>();
        var workers = resources.stream(CoreKinds.NODE)
                .filter(node ->
                        hasEngine(node, resources) && node.spec().availability() == NodeSpec.Availability.ACTIVE)
                .toList();
        Semaphore ended = new Semaphore(0);
        try (TaskRunner tasks = new TaskRunner("compose-search")) {
            workers.forEach(node -> tasks.execute(() -> {
                try {
                    ask(broker, node.id(), request).ifPresent(answer -> found.put(node.id(), answer));
                } catch (ProblemException e) {
                    notes.add("Worker '%s' has not said whether it has this application under Compose. %s"
                            .formatted(node.name(), e.problem().message()));
                } finally {
                    ended.release();
                }
            }));
            ended.acquireUninterruptibly(workers.size());
        }
        if (!notes.isEmpty() && !definition.volumes().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "worker_silent",
                    notes.iterator().next()
                            + " The project might start without its data. Try again, or drain that worker.");
        }
        return new ComposeSearch(found, List.copyOf(notes));
    }

    private static ProjectSpec owned(String project, Resources resources) {
        return resources
                .named(ElasticKinds.PROJECT, project)
                .map(Resource::spec)
                .orElseGet(() -> TrashedProjects.inheritance(resources, project));
    }

    /** Returns the names of the volumes with data that an earlier project of this name has left. */
    private static List<String> leftVolumes(String project, Resources resources) {
        return owned(project, resources).volumes().values().stream()
                .flatMap(volume -> resources.get(GuestKinds.VOLUME, volume.id()).stream())
                .filter(volume -> volume.spec().holdsData() && !volume.spec().inTrash())
                .map(Resource::name)
                .sorted()
                .toList();
    }

    private static boolean hasEngine(Resource<NodeSpec, NodeStatus> node, Resources resources) {
        return node.spec().serves(NodePurpose.INSTANCES)
                && node.status()
                        .filter(status -> status.state() == NodeStatus.State.READY)
                        .isPresent()
                && ObservedNode.of(resources.view(), node.id())
                        .capacity()
                        .filter(ObservedNode.Capacity::containers)
                        .isPresent();
    }

    private static Optional<ForeignApplication> ask(NodeRequestBroker broker, String node, FindCompose request) {
        try (var call = broker.ask(node, NodeRequest.newBuilder().setFindCompose(request), ANSWER_WITHIN)) {
            return Optional.of(call.first())
                    .filter(NodeReply::hasOutput)
                    .map(reply -> StandardCharsets.UTF_8
                            .decode(MessageBytes.of(reply.getOutput()))
                            .toString())
                    .map(text -> Json.read(Json.utf8(text), ForeignApplication.class))
                    .filter(application -> !application.isAbsent());
        }
    }

    /** Returns what Compose calls a volume. */
    static String nameInEngine(String project, VolumeDefinition volume) {
        return volume.name().isEmpty() ? project + "_" + volume.key() : volume.name();
    }

    /** Returns the order with the takeover of what was found, or throws if it is unclear whose data counts. */
    DeployOrder applyTo(DeployOrder order, Resources resources) {
        List<String> left = found.isEmpty() ? List.of() : leftVolumes(order.name(), resources);
        if (!left.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "two_copies",
                    "This application has data under Compose, and in the volumes %s from an earlier deploy. To take it over again, move those to the trash with 'covey volume delete'. To go on with them, remove the original with 'docker compose down --volumes'."
                            .formatted(String.join(", ", left)));
        }
        List<String> running = found.entrySet().stream()
                .filter(each -> each.getValue().containers().stream().anyMatch(ForeignContainer::running))
                .map(Map.Entry::getKey)
                .toList();
        List<String> workers = running.isEmpty() ? List.copyOf(found.keySet()) : running;
        if (workers.size() > 1) {
            throw CommandPreconditions.conflict(
                    "several_originals",
                    "The workers %s each have this application under Compose. Remove it where it is not needed, or choose another name for the project."
                            .formatted(workers.stream()
                                    .map(id -> "'"
                                            + resources
                                                    .require(CoreKinds.NODE, id)
                                                    .name() + "'")
                                    .collect(Collectors.joining(", "))));
        }
        return workers.isEmpty()
                ? order
                : ComposeTakeover.plan(
                        order, workers.getFirst(), Objects.requireNonNull(found.get(workers.getFirst())), resources);
    }
}
