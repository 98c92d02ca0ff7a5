package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.MigrationMarker;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * What release 0.1.0 made of a Compose file, and how the migration turns that into a project. That release kept no
 * record of the file. It made a network with the project's name, and in it services that were named PROJECT-SERVICE and
 * had their own name as an alias.
 *
 * @param parts what the project will own. That includes no secret, because only the file tells the secrets that were
 *     made of it from those that a user has created
 */
public record ComposeApplication(String name, ProjectSpec parts) {

    /** No deploy comes from this source, so the first one must confirm that it takes the project over. */
    public static final String SOURCE = "Covey 0.1.0";

    /** Returns the applications that are no projects yet. */
    public static Stream<ComposeApplication> all(Resources resources) {
        return resources.list(GuestKinds.NETWORK).stream().flatMap(network -> in(network, resources).stream());
    }

    /** Refuses a new project that would start empty beside the application of its name. */
    static void requireNone(Resources resources, String name) {
        if (MigrationMarker.isPending(resources.view())
                && resources
                        .named(GuestKinds.NETWORK, name)
                        .flatMap(network -> in(network, resources))
                        .isPresent()) {
            throw MigrationMarker.refusal();
        }
    }

    private static Optional<ComposeApplication> in(Resource<?, ?> network, Resources resources) {
        String name = network.name();
        if (!name.matches(ProjectDefinition.NAME)
                || resources.named(ElasticKinds.PROJECT, name).isPresent()
                || !isFree(resources, network.id())) {
            return Optional.empty();
        }
        ProjectSpec parts = ProjectSpec.EMPTY.withSource(SOURCE).withNetwork(network.id());
        String prefix = name + "-";
        for (var cluster : resources.list(ElasticKinds.ELASTIC_CLUSTER)) {
            ElasticSpec spec = cluster.spec().definition();
            boolean belongs = spec.shape() instanceof WorkloadShape.Application
                    && spec.member().setting().network().equals(network.id())
                    && cluster.name().startsWith(prefix)
                    && spec.aliases()
                            .contains(cluster.name().substring(prefix.length()).toLowerCase(Locale.ROOT))
                    && isFree(resources, cluster.id())
                    && !isKnownToBeNewer(cluster.key(), resources.view());
            if (belongs) {
                parts = parts.withService(cluster.name().substring(prefix.length()), cluster.id());
                parts = withVolumes(parts, spec, prefix, resources);
            }
        }
        return parts.services().isEmpty() ? Optional.empty() : Optional.of(new ComposeApplication(name, parts));
    }

    /**
     * What was created after the cluster had reached level 2 was made by hand. A restore or a recovery writes all rows
     * again, so their revisions tell that only in the first incarnation.
     */
    private static boolean isKnownToBeNewer(Key service, StoreView view) {
        long created = view.get(service.specRow()).orElseThrow().createRevision();
        return view.incarnation() == 1
                && !FeatureLevel.isBelowOldest(view)
                && view.get(FeatureLevel.ROW).orElseThrow().modRevision() < created;
    }

    private static ProjectSpec withVolumes(ProjectSpec parts, ElasticSpec service, String prefix, Resources resources) {
        ProjectSpec found = parts;
        for (PlacedVolume volume :
                PlacedVolume.attachedTo(resources, service.member().onWorker().orElseThrow())) {
            if (volume.name().startsWith(prefix) && isFree(resources, volume.id())) {
                found = found.withVolume(volume.name().substring(prefix.length()), new OwnedVolume(volume.id(), ""));
            }
        }
        return found;
    }

    private static boolean isFree(Resources resources, String id) {
        return ProjectSpec.owning(resources, id).isEmpty();
    }

    /**
     * Returns the transaction that creates the project, and changes none of its parts. What the services run becomes
     * version 1, so that a first deploy that fails can return to it.
     *
     * @throws ProblemException if no project can describe the services, or one of their secrets cannot be opened
     */
    public TransactionBuilder toProject(String id, Instant now, Resources resources, StoreSealer seals) {
        Map<String, VolumeDefinition> volumes = new TreeMap<>();
        Map<String, String> images = new TreeMap<>();
        List<ServiceDefinition> services = new ArrayList<>();
        parts.services().forEach((service, cluster) -> {
            ElasticSpec spec = resources
                    .require(ElasticKinds.ELASTIC_CLUSTER, cluster)
                    .spec()
                    .definition();
            WorkerInstanceSpec member = spec.member().onWorker().orElseThrow();
            List<MountDefinition> mounts = new ArrayList<>();
            for (VolumeMount mount : member.options().volumes()) {
                VolumeDefinition volume = describe(resources.require(GuestKinds.VOLUME, mount.volume()));
                volumes.put(volume.key(), volume);
                mounts.add(new MountDefinition(volume.key(), mount.path(), mount.readOnly()));
            }
            images.put(service, member.image());
            services.add(new ServiceDefinition(
                    service,
                    resources.require(GuestKinds.IMAGE, member.image()).name(),
                    "",
                    settings(spec, new Key(CoreKinds.CLUSTER, cluster).specRow(), resources, seals),
                    mounts,
                    List.of(),
                    List.of(),
                    List.of(),
                    false));
        });
        String definition = Json.text(new ProjectDefinition(services, List.copyOf(volumes.values())));
        var version = new ProjectVersion(
                1,
                now,
                SOURCE,
                "",
                DeployPhase.DEPLOYED,
                seals.seal(new Key(ElasticKinds.PROJECT, id).specRow(), definition),
                images,
                List.of(),
                Map.of(),
                List.of(),
                Optional.empty(),
                "",
                Map.of());
        return new TransactionBuilder(resources.view())
                .expectUnchanged(Key.specPrefix(ElasticKinds.PROJECT))
                .expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER))
                .create(ResourceMeta.first(id, name, now), parts)
                .put(version.row(id), version);
    }

    private VolumeDefinition describe(Resource<?, ?> volume) {
        return parts.volumes().entrySet().stream()
                .filter(owned -> owned.getValue().id().equals(volume.id()))
                .findFirst()
                .map(owned -> new VolumeDefinition(owned.getKey(), "", false, "", Json.object()))
                .orElseGet(() ->
                        new VolumeDefinition("external:" + volume.name(), volume.name(), true, "", Json.object()));
    }

    private static ObjectNode settings(ElasticSpec spec, String row, Resources resources, StoreSealer seals) {
        WorkerInstanceSpec member = spec.member().onWorker().orElseThrow();
        ObjectNode settings = Json.tree(ElasticSettings.of(spec));
        settings.remove(ServiceRequest.SET_BY_PROJECT);
        member.options().size().ifPresent(size -> settings.setAll(Json.tree(size)));
        member.environment()
                .forEach((variable, value) ->
                        settings.withObjectProperty("environment").put(variable, seals.open(row, value)));
        member.setting().userData().ifPresent(value -> settings.put("userData", seals.open(row, value)));
        for (SecretBinding binding : member.setting().secrets()) {
            settings.withObjectProperty("secrets")
                    .put(
                            binding.target(),
                            resources
                                    .require(GuestKinds.SECRET, binding.secret())
                                    .name());
        }
        return settings;
    }
}
