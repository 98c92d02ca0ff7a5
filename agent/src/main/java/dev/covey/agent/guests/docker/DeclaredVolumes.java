package dev.covey.agent.guests.docker;

import dev.covey.model.StoredAt;
import dev.covey.model.json.Json;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Hands the engine's anonymous volumes from one container of an instance to the next, until their data has moved into
 * Covey's volumes. Containers of release 0.2.0 have them, and those on a worker that cannot have volumes. They are
 * recorded before their container is deleted, so a crash loses none. Thread-safe.
 *
 * @param directory holds one file for each instance that has such volumes from an earlier container
 */
record DeclaredVolumes(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredVolumes.class);
    private static final int MAX_BYTES = 1 << 20;

    /** One volume: its name in the engine, its mount point, and its directory on the worker. */
    @StoredAt("file/declared-volumes")
    record EngineVolume(String name, String path, String source) {}

    /** Records the volumes of a stopped container that is about to be replaced. */
    void keep(DockerConnection docker, String instance) throws IOException {
        Set<EngineVolume> all = new LinkedHashSet<>(of(instance));
        JsonNode container = docker.inspect(instance);
        List<EngineVolume> mounted = container
                .path("Mounts")
                .valueStream()
                .filter(mount -> !mount.path("Name").asString("").isEmpty())
                .map(mount -> new EngineVolume(
                        mount.path("Name").asString(),
                        "/" + ContainerRoots.plain(mount.required("Destination").asString()),
                        mount.path("Source").asString("")))
                .toList();
        if (all.addAll(mounted)) {
            if (docker.isPodman() && hasNeverRun(container)) {
                fill(docker, instance);
            }
            SecretFile.writeJson(file(instance), all.toArray(EngineVolume[]::new));
        }
    }

    static boolean hasNeverRun(JsonNode container) {
        return container.at("/State/StartedAt").asString("").startsWith("0001");
    }

    /** After a migration the data is in the container's image, and Podman copies it only when it prepares a start. */
    private static void fill(DockerConnection docker, String instance) throws IOException {
        try {
            docker.request("POST", "/v4.0.0/libpod/containers/" + DockerConnection.name(instance) + "/init")
                    .send();
        } catch (EngineRequest.Refused e) {
            LOG.debug("instance {} cannot start, which Podman finds after it has filled the volumes", instance, e);
        }
    }

    /** Returns the mounts of the next container. An image's path must not add options to a mount. */
    List<String> binds(InstanceItem instance) {
        return of(instance.getId()).stream()
                .filter(kept -> kept.path().matches("[^:,]+")
                        && instance.getVolumesList().stream()
                                .noneMatch(volume -> volume.getPath().equals(kept.path()))
                        && instance.getFilesList().stream()
                                .noneMatch(files -> files.getPath().equals(kept.path())))
                .map(kept -> kept.name() + ":" + kept.path())
                .toList();
    }

    /** Returns the recorded volumes of an instance. */
    List<EngineVolume> of(String instance) {
        return SecretFile.readJson(file(instance), MAX_BYTES, EngineVolume[].class)
                .map(List::of)
                .orElse(List.of());
    }

    /** Returns the recorded volume that has held the files at a path. */
    Optional<EngineVolume> covering(String instance, String path) {
        return of(instance).stream()
                .filter(kept -> (path + "/").startsWith(kept.path() + "/"))
                .max(Comparator.comparingInt(kept -> kept.path().length()));
    }

    /** Remembers that a new volume of Covey's gets its files from a recorded one, if it does. */
    void noteCopy(String instance, VolumeItem volume) {
        if (covering(instance, volume.getPath()).isPresent()) {
            SecretFile.write(
                    copiesFile(instance),
                    Json.bytes(Stream.concat(copies(instance).stream(), Stream.of(volume.getId()))
                            .distinct()
                            .toList()));
        }
    }

    /** Returns the ids of those volumes. They are out of date once the instance has run without them. */
    List<String> copies(String instance) {
        return SecretFile.read(copiesFile(instance), MAX_BYTES)
                .map(json -> List.of(Json.read(json, String[].class)))
                .orElse(List.of());
    }

    private Path copiesFile(String instance) {
        return directory.resolve(instance + ".copies");
    }

    /** Deletes the recorded volumes of an instance that has no container. */
    void delete(DockerConnection docker, String instance) throws IOException {
        for (EngineVolume volume : of(instance)) {
            erase(docker, volume);
        }
        SecretFile.delete(copiesFile(instance));
        SecretFile.delete(file(instance));
    }

    /** Deletes a recorded volume whose data has moved. A crash leaves only a record, whose deletion is repeated. */
    void drop(DockerConnection docker, String instance, EngineVolume moved) throws IOException {
        erase(docker, moved);
        SecretFile.writeJson(
                file(instance),
                of(instance).stream().filter(each -> !each.equals(moved)).toArray(EngineVolume[]::new));
    }

    private static void erase(DockerConnection docker, EngineVolume volume) throws IOException {
        try {
            docker.request("DELETE", "/volumes/" + volume.name()).send();
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(404); // deleted with its container
        }
    }

    private Path file(String instance) {
        return directory.resolve(instance + ".volumes");
    }
}
