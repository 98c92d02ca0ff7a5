package dev.covey.master.elastic.projects;

import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Completes a project's definition with what follows from its earlier version and from the volumes that services share.
 */
final class ProjectDefinitions {
    /**
     * The key of the volume at an image's VOLUME is this, the service's name and the path. Release 0.2.0 put such keys
     * into definitions.
     */
    static final String DECLARED_VOLUME = "image:";

    private static final String STOPPED = "stopped";

    private ProjectDefinitions() {}

    /** Returns a definition in which all who share a volume with a protected service are protected too. */
    static ProjectDefinition complete(
            ProjectDefinition asked, Optional<ProjectDefinition> previous, ProjectSpec owned) {
        Map<String, VolumeDefinition> volumes = new LinkedHashMap<>();
        asked.volumes().forEach(volume -> volumes.put(volume.key(), volume));
        List<ServiceDefinition> services = new ArrayList<>();
        for (ServiceDefinition service : asked.services()) {
            boolean protects = !isJob(service)
                    && sharers(asked, service).stream()
                            .anyMatch(each ->
                                    each.settings().path("protect").asString("").equalsIgnoreCase("true"));
            String own = DECLARED_VOLUME + service.name();
            // A service that comes back finds what a takeover has copied from its image's VOLUMEs.
            Stream<String> kept = previous.flatMap(old -> old.service(service.name()))
                    .map(old -> old.volumes().stream()
                            .filter(mount -> mount.volume().startsWith(DECLARED_VOLUME))
                            .map(MountDefinition::path))
                    .orElseGet(() -> owned.volumes().keySet().stream()
                            .filter(key -> key.startsWith(own + "/"))
                            .map(key -> key.substring(own.length()))
                            .sorted());

            List<MountDefinition> mounts = new ArrayList<>(service.volumes());
            kept.filter(path -> !isCovered(service, path)).forEach(path -> {
                String key = own + path;
                volumes.putIfAbsent(key, new VolumeDefinition(key, "", false, "", Json.object()));
                mounts.add(new MountDefinition(key, path, false));
            });
            services.add(service.withVolumes(mounts)
                    .withSettings(protects ? service.settings().deepCopy().put("protect", true) : service.settings()));
        }
        return new ProjectDefinition(services, List.copyOf(volumes.values()), asked.origin());
    }

    /** Returns whether a service mounts anything at a path. */
    static boolean isCovered(ServiceDefinition service, String path) {
        return Stream.of(
                        service.volumes().stream().map(MountDefinition::path),
                        service.files().stream().map(FileDefinition::path),
                        hostFolders(service).stream().map(HostFolder::path),
                        service.settings()
                                .path("tmpfs")
                                .valueStream()
                                .map(mount -> mount.asString("").split(":", 2)[0]))
                .flatMap(paths -> paths)
                .anyMatch(path::equals);
    }

    /** Returns whether a definition is that of a job. */
    static boolean isJob(ServiceDefinition service) {
        return service.settings().path("job").asString("").equalsIgnoreCase("true")
                || !service.settings().path("cron").asString("").isEmpty();
    }

    /** Returns a service and all that share a volume with it, directly or through others. */
    static List<ServiceDefinition> sharers(ProjectDefinition definition, ServiceDefinition service) {
        List<ServiceDefinition> found = new ArrayList<>(List.of(service));
        for (int next = 0; next < found.size(); next++) {
            List<String> keys = found.get(next).volumes().stream()
                    .map(MountDefinition::volume)
                    .toList();
            definition.services().stream()
                    .filter(other -> !found.contains(other)
                            && other.volumes().stream().anyMatch(mount -> keys.contains(mount.volume())))
                    .forEach(found::add);
        }
        return found;
    }

    /** Returns whether a definition runs no service and no job. */
    static boolean isStopped(ProjectDefinition definition) {
        return definition.services().stream()
                .allMatch(service -> service.settings().path(STOPPED).asBoolean(false));
    }

    /** Returns a definition in which all services and jobs are stopped, or none is. */
    static ProjectDefinition withStopped(ProjectDefinition definition, boolean stopped) {
        return definition.withServices(definition.services().stream()
                .map(service -> {
                    ObjectNode settings = service.settings().deepCopy();
                    return service.withSettings(stopped ? settings.put(STOPPED, true) : settings.without(STOPPED));
                })
                .toList());
    }

    /** Returns whether a service or a job may write to the volume with this key. */
    static boolean writesTo(ProjectDefinition definition, String key) {
        return definition.services().stream()
                .flatMap(service -> service.volumes().stream())
                .anyMatch(mount -> mount.volume().equals(key) && !mount.readOnly());
    }

    /** Returns the folders of its worker that a service mounts. */
    static List<HostFolder> hostFolders(ServiceDefinition service) {
        return service.settings()
                .path("hostFolders")
                .valueStream()
                .map(mount -> HostFolder.parse(mount.asString("")))
                .toList();
    }
}
