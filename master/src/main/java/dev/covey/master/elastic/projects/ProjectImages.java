package dev.covey.master.elastic.projects;

import dev.covey.master.guests.images.ImageConfiguration;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Completes a project's definition with what depends on its images and on the volumes that services share. */
record ProjectImages(Resources resources, BlobStore blobs) {

    /** The keys of the volumes that stand in for an image's VOLUME begin with this. */
    static final String DECLARED_VOLUME = "image:";

    /**
     * Returns a definition in which all data of a protected service is in volumes. A volume that has once taken the
     * place of a VOLUME stays, because it has the data.
     *
     * @param images the id of each service's image, by the service's name
     */
    ProjectDefinition complete(
            ProjectDefinition asked, Map<String, String> images, Optional<ProjectDefinition> previous) {
        Map<String, VolumeDefinition> volumes = new LinkedHashMap<>();
        asked.volumes().forEach(volume -> volumes.put(volume.key(), volume));
        List<ServiceDefinition> services = new ArrayList<>();
        for (ServiceDefinition service : asked.services()) {
            boolean protects = !isJob(service)
                    && sharers(asked, service).stream()
                            .anyMatch(each ->
                                    each.settings().path("protect").asString("").equalsIgnoreCase("true"));
            Stream<String> kept = previous.flatMap(old -> old.service(service.name())).stream()
                    .flatMap(old -> old.volumes().stream())
                    .filter(mount -> mount.volume().startsWith(DECLARED_VOLUME))
                    .map(MountDefinition::path);
            Stream<String> declared =
                    protects ? declaredPaths(images.getOrDefault(service.name(), "")).stream() : Stream.empty();
            List<MountDefinition> mounts = new ArrayList<>(service.volumes());
            Stream.concat(kept, declared)
                    .distinct()
                    .sorted()
                    .filter(path -> !isCovered(service, path))
                    .forEach(path -> {
                        String key = DECLARED_VOLUME + service.name() + path;
                        volumes.putIfAbsent(key, new VolumeDefinition(key, "", false, "", Json.object()));
                        mounts.add(new MountDefinition(key, path, false));
                    });
            services.add(service.withVolumes(mounts)
                    .withSettings(protects ? service.settings().deepCopy().put("protect", true) : service.settings()));
        }
        return new ProjectDefinition(services, List.copyOf(volumes.values()));
    }

    private static boolean isCovered(ServiceDefinition service, String path) {
        return Stream.of(
                        service.volumes().stream().map(MountDefinition::path),
                        service.files().stream().map(FileDefinition::path),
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

    /** Returns the VOLUMEs of the image with this id. Throws a conflict if this master cannot read them. */
    List<String> declaredPaths(String image) {
        Optional<ImageSpec> spec = resources
                .get(GuestKinds.IMAGE, image)
                .map(Resource::spec)
                .filter(found -> found.declares().volumes());
        try {
            return spec.isEmpty()
                    ? List.of()
                    : ImageConfiguration.volumePaths(
                            blobs.find(spec.get().digest()).orElseThrow(() -> new IOException("it is missing")));
        } catch (IOException e) {
            throw CommandPreconditions.conflict(
                    "image_unreadable",
                    "The active master cannot read the configuration of an image: %s. Try again."
                            .formatted(e.getMessage()));
        }
    }
}
