package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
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
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Recognizes what release 0.1.0 made of a Compose file, which had no record of the project. That was a network with the
 * project's name. In it, each service was named PROJECT-SERVICE, and had its own name as the first alias.
 */
final class ProjectAdoption {

    private ProjectAdoption() {}

    /** Returns what belongs to a project of this name that has no record. It may be nothing. */
    static ProjectSpec find(Resources resources, String name) {
        Optional<String> network =
                resources.named(GuestKinds.NETWORK, name).map(Resource::id).filter(id -> isFree(resources, id));
        ProjectSpec found = ProjectSpec.EMPTY.withNetwork(network.orElse(""));
        String prefix = name + "-";
        for (var cluster : resources.list(ElasticKinds.ELASTIC_CLUSTER)) {
            ElasticSpec spec = cluster.spec().definition();
            boolean belongs = spec.shape() instanceof WorkloadShape.Application
                    && network.equals(Optional.of(spec.member().setting().network()))
                    && cluster.name().startsWith(prefix)
                    && spec.aliases()
                            .contains(cluster.name().substring(prefix.length()).toLowerCase(Locale.ROOT))
                    && isFree(resources, cluster.id());
            if (belongs) {
                found = found.withService(cluster.name().substring(prefix.length()), cluster.id());
                found = withVolumes(found, spec, prefix, resources);
            }
        }
        return found;
    }

    private static ProjectSpec withVolumes(
            ProjectSpec project, ElasticSpec service, String prefix, Resources resources) {
        ProjectSpec found = project;
        for (PlacedVolume volume :
                PlacedVolume.attachedTo(resources, service.member().onWorker().orElseThrow())) {
            if (volume.name().startsWith(prefix) && isFree(resources, volume.id())) {
                found = found.withVolume(volume.name().substring(prefix.length()), new OwnedVolume(volume.id(), ""));
            }
        }
        return found;
    }

    /**
     * Adds the secrets that 0.1.0 made of the files in a definition. Only the definition tells them from the secrets
     * that a user has created under a similar name.
     */
    static ProjectSpec withSecrets(ProjectSpec found, String name, ProjectDefinition definition, Resources resources) {
        Set<String> used = found.services().values().stream()
                .flatMap(id ->
                        SecretBindings.ids(resources
                                        .require(ElasticKinds.ELASTIC_CLUSTER, id)
                                        .spec()
                                        .definition()
                                        .member())
                                .stream())
                .collect(Collectors.toSet());
        return found.withSecrets(definition.services().stream()
                .flatMap(service -> service.files().stream())
                .filter(file -> !file.text().isEmpty())
                .flatMap(file -> resources.named(GuestKinds.SECRET, name + "-" + file.source()).stream())
                .map(Resource::id)
                .filter(id -> used.contains(id) && isFree(resources, id))
                .toList());
    }

    private static boolean isFree(Resources resources, String id) {
        return ProjectSpec.owning(resources, id).isEmpty();
    }

    /** Describes what the services run now, so that a first deploy that fails can return to it. */
    static ProjectDefinition describe(Resources resources, ProjectSpec project, StoreSealer seals) {
        Map<String, VolumeDefinition> volumes = new TreeMap<>();
        List<ServiceDefinition> services = new ArrayList<>();
        project.services().forEach((name, id) -> {
            ElasticSpec spec =
                    resources.require(ElasticKinds.ELASTIC_CLUSTER, id).spec().definition();
            WorkerInstanceSpec member = spec.member().onWorker().orElseThrow();
            List<MountDefinition> mounts = new ArrayList<>();
            for (VolumeMount mount : member.options().volumes()) {
                VolumeDefinition volume = describe(resources.require(GuestKinds.VOLUME, mount.volume()), project);
                volumes.put(volume.key(), volume);
                mounts.add(new MountDefinition(volume.key(), mount.path(), mount.readOnly()));
            }
            ObjectNode settings = settings(spec, new Key(CoreKinds.CLUSTER, id).specRow(), seals);
            List<FileDefinition> files = new ArrayList<>();
            for (SecretBinding binding : member.setting().secrets()) {
                var secret = resources.require(GuestKinds.SECRET, binding.secret());
                if (project.secrets().contains(secret.id())) {
                    files.add(new FileDefinition(
                            binding.target(),
                            secret.name(),
                            seals.open(secret.key().specRow(), binding.value()),
                            "",
                            "",
                            ""));
                } else {
                    settings.withObjectProperty("secrets").put(binding.target(), secret.name());
                }
            }
            services.add(new ServiceDefinition(
                    name,
                    resources.require(GuestKinds.IMAGE, member.image()).name(),
                    "",
                    settings,
                    mounts,
                    files,
                    List.of(),
                    List.of(),
                    false));
        });
        return new ProjectDefinition(services, List.copyOf(volumes.values()));
    }

    private static VolumeDefinition describe(Resource<VolumeSpec, VolumeStatus> volume, ProjectSpec project) {
        return project.volumes().entrySet().stream()
                .filter(owned -> owned.getValue().id().equals(volume.id()))
                .findFirst()
                .map(owned -> new VolumeDefinition(owned.getKey(), "", false, "", Json.object()))
                .orElseGet(() ->
                        new VolumeDefinition("external:" + volume.name(), volume.name(), true, "", Json.object()));
    }

    private static ObjectNode settings(ElasticSpec spec, String row, StoreSealer seals) {
        WorkerInstanceSpec member = spec.member().onWorker().orElseThrow();
        ObjectNode settings = Json.tree(ElasticSettings.of(spec));
        settings.remove(ServiceRequest.SET_BY_PROJECT);
        member.options().size().ifPresent(size -> settings.setAll(Json.tree(size)));
        member.environment()
                .forEach((name, value) ->
                        settings.withObjectProperty("environment").put(name, seals.open(row, value)));
        member.setting().userData().ifPresent(value -> settings.put("userData", seals.open(row, value)));
        return settings;
    }
}
