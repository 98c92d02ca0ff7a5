package dev.covey.master.elastic.projects;

import dev.covey.master.platform.claims.HostUsage;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ForeignApplication;
import dev.covey.model.elastic.ForeignApplication.ForeignContainer;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.TakeOverCompose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The part of a first deploy that stops an application under Compose and copies its data. The originals stay.
 *
 * @param node id of the worker that has them
 * @param containers those that run, in the order in which they are stopped
 * @param sources the directory that fills each volume, by the volume's key
 */
record ComposeTakeover(String node, List<ForeignContainer> containers, Map<String, String> sources) {
    /** Longer than a worker needs to report that a program has released its ports. */
    private static final Duration PORTS_FREE_WITHIN = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Returns an order whose volumes are created on the application's worker, and are filled from it. */
    static DeployOrder plan(DeployOrder order, String node, ForeignApplication found, Resources resources) {
        Map<String, VolumeDefinition> volumes = new LinkedHashMap<>();
        Map<String, String> sources = new TreeMap<>();
        for (VolumeDefinition volume : order.definition().volumes()) {
            volumes.put(volume.key(), volume);
            sources.computeIfAbsent(
                    volume.key(), _ -> found.volumes().get(ComposeSearch.nameInEngine(order.name(), volume)));
        }

        List<ServiceDefinition> services = new ArrayList<>();
        for (ServiceDefinition service : order.definition().services()) {
            List<MountDefinition> mounts = new ArrayList<>(service.volumes());
            found.containers().stream()
                    .filter(container -> container.service().equals(service.name()))
                    .max(Comparator.comparing(ForeignContainer::running))
                    .ifPresent(original -> {
                        mounts.addAll(unnamedVolumes(service, original));
                        for (MountDefinition mount : mounts) {
                            volumes.computeIfAbsent(
                                    mount.volume(), key -> new VolumeDefinition(key, "", false, "", Json.object()));
                            sources.computeIfAbsent(
                                    mount.volume(),
                                    _ -> original.volumes()
                                            .getOrDefault(
                                                    mount.path(),
                                                    original.folders().get(mount.path())));
                        }
                    });
            services.add(service.withVolumes(mounts));
        }

        sources.keySet().removeIf(key -> !canFill(Objects.requireNonNull(volumes.get(key)), node, resources));
        volumes.replaceAll((key, volume) -> sources.containsKey(key)
                ? new VolumeDefinition(
                        key,
                        volume.name(),
                        false,
                        "",
                        volume.settings().deepCopy().put("node", node))
                : volume);
        // Whatever has no volume goes first, so that a database's clients are gone when it stops.
        List<ForeignContainer> running = found.containers().stream()
                .filter(ForeignContainer::running)
                .sorted(Comparator.comparing(container -> !container.volumes().isEmpty()))
                .toList();
        return running.isEmpty() && sources.isEmpty()
                ? order
                : order.withDefinition(new ProjectDefinition(
                                services,
                                List.copyOf(volumes.values()),
                                order.definition().origin()))
                        .withTakeover(Optional.of(new ComposeTakeover(node, running, sources)));
    }

    /** Returns the volumes that the engine has made for the VOLUMEs of a service's image. */
    private static List<MountDefinition> unnamedVolumes(ServiceDefinition service, ForeignContainer original) {
        return original.volumes().keySet().stream()
                .filter(path -> service.settings().path("maxSize").asInt(1) == 1
                        && !ProjectDefinitions.isJob(service)
                        && !ProjectDefinitions.isCovered(service, path))
                .sorted()
                .map(path ->
                        new MountDefinition(ProjectDefinitions.DECLARED_VOLUME + service.name() + path, path, false))
                .toList();
    }

    /** A volume that the file names may exist. It is filled only if an earlier attempt has left it on that worker. */
    private static boolean canFill(VolumeDefinition volume, String node, Resources resources) {
        return volume.name().isEmpty()
                || resources
                        .named(GuestKinds.VOLUME, volume.name())
                        .filter(old -> old.spec().holdsData()
                                || !old.spec().origin().node().equals(node))
                        .isEmpty();
    }

    /** Says what a deploy would do, for its plan. */
    String sentence(Resources resources) {
        List<String> steps = new ArrayList<>();
        if (!containers.isEmpty()) {
            steps.add("stops " + containers.stream().map(ForeignContainer::name).collect(Collectors.joining(", ")));
        }
        if (!sources.isEmpty()) {
            steps.add("copies " + String.join(", ", sources.values()) + " into the project's volumes");
        }
        return "Worker '%s' has this application under Compose. This deploy takes it over: it %s. The originals stay. For a separate project, choose another name."
                .formatted(resources.require(CoreKinds.NODE, node).name(), String.join(", and ", steps));
    }

    /** Lets a trial of the deploy see the ports that the originals will have released. */
    void releasePorts(ChangeSequence changes) {
        usage(changes.resources())
                .ifPresent(usage -> changes.write(builder -> builder.put(
                        HostUsage.PREFIX + node,
                        new HostUsage(
                                usage.listeners().stream()
                                        .filter(listener -> !holds(listener))
                                        .toList(),
                                usage.networks(),
                                usage.addresses(),
                                usage.unreleased()))));
    }

    private Optional<HostUsage> usage(Resources resources) {
        return resources.view().get(HostUsage.PREFIX + node).map(row -> row.decode(HostUsage.class));
    }

    private boolean holds(HostUsage.Listener listener) {
        return containers.stream().anyMatch(container -> container.ports().contains(listener.port()));
    }

    /** Stops the originals and fills the volumes, which must have been prepared. Blocks. */
    void run(ProjectDeployJob owner, JobContext job, ProjectTarget target) throws InterruptedException {
        var _ = owner.steps().once(job, "take over", () -> {
            var request = TakeOverCompose.newBuilder()
                    .addAllContainers(
                            containers.stream().map(ForeignContainer::id).toList());
            sources.forEach((key, source) -> {
                var volume = job.resources().require(GuestKinds.VOLUME, target.volumeId(job.resources(), key));
                if (volume.spec().holdsData()) {
                    throw ProjectOperations.failed(
                            "in_use", "Volume '%s' has data, which a takeover would replace.".formatted(volume.name()));
                }
                request.putSources(volume.id(), source);
            });

            job.log("Stopping the containers under Compose, and copying their data.");
            owner.rollouts()
                    .broker()
                    .start(job, "take over", node, NodeRequest.newBuilder().setTakeOverCompose(request))
                    .awaitEnd();
            return "done";
        });
        job.log(
                "The originals are stopped and unchanged. To go back, delete the project with its volumes and run 'docker compose start'. Otherwise remove them with 'docker compose down'.");

        long since = owner.rollouts().clock().nanos();
        while (usage(job.resources()).stream()
                        .flatMap(usage -> usage.listeners().stream())
                        .anyMatch(this::holds)
                && owner.rollouts().clock().since(since).compareTo(PORTS_FREE_WITHIN) < 0) {
            owner.rollouts().pause().accept(POLL_INTERVAL);
            job.step();
        }
    }
}
