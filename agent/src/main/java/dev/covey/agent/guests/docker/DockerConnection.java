package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.ProgramVersion;
import dev.covey.agent.platform.packages.SupportedProgram;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Calls the local Podman or Docker, with a connection for each request, and translates its errors. Thread-safe. */
final class DockerConnection {

    private static final int STOPPED_WITHIN_SECONDS = 10;
    private static final int LIST_ATTEMPTS = 5;

    private static final Pattern LOADED = Pattern.compile("Loaded image(?:\\(s\\)|s)?(?: ID)?: *(\\S+)");

    private final Connector engine;
    private final Clock clock;
    private final ExecMonitors monitors = new ExecMonitors();
    private @Nullable EngineDirectories directories;

    /** Opens connections to an engine's socket. */
    @FunctionalInterface
    interface Connector {
        SocketChannel connect() throws IOException;
    }

    DockerConnection(Connector engine, Clock clock) {
        this.engine = engine;
        this.clock = clock;
    }

    Clock clock() {
        return clock;
    }

    /** Returns the name of an instance's container. */
    static String name(String instance) {
        return "covey-" + instance;
    }

    /** Opens a connection for one request. */
    SocketChannel connect() throws IOException {
        return engine.connect();
    }

    /** An operation on the Docker API. */
    @FunctionalInterface
    interface ApiCall<T extends @Nullable Object> {
        T run(DockerConnection docker) throws IOException;
    }

    /**
     * Runs an operation.
     *
     * @param what for the error message, such as {@code to start the container}
     */
    <T extends @Nullable Object> T call(String what, ApiCall<T> call) throws InstanceException {
        try {
            return call.run(this);
        } catch (IOException | RuntimeException e) {
            throw new InstanceException(
                    "Failed %s: %s."
                            .formatted(what, String.valueOf(e.getMessage()).replaceFirst("\\.$", "")),
                    e);
        }
    }

    /** Starts a request. Its path names no API version, so the engine uses its newest. */
    EngineRequest request(String method, String path) {
        return new EngineRequest(this, method, path);
    }

    /** Starts a request about an instance's container. */
    EngineRequest container(String method, String instance, String action) {
        return request(method, "/containers/" + name(instance) + action);
    }

    /** Which containers a list has. */
    enum Listed {
        RUNNING,
        ALL
    }

    /** Lists the containers of a node. */
    JsonNode containersOf(String node, Listed listed) throws IOException {
        return containers(Map.of("label", List.of(DockerEngine.NODE + "=" + node)), listed);
    }

    /** Lists the containers of the machine, including those that are not Covey's. */
    JsonNode containers(Listed listed) throws IOException {
        return containers(Map.of(), listed);
    }

    private JsonNode containers(Map<String, List<String>> filters, Listed listed) throws IOException {
        // Podman refuses if a container is deleted while it writes the list.
        for (int attempt = 1; ; attempt++) {
            try {
                return request("GET", "/containers/json")
                        .query("filters", Json.text(filters))
                        .query("all", listed == Listed.ALL)
                        .json();
            } catch (EngineRequest.Refused e) {
                if (attempt == LIST_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Reads more about a container than a list has. */
    @FunctionalInterface
    interface ContainerReader<T> {
        /** Returns empty to leave the container out. */
        Optional<T> read(String instance, JsonNode listEntry) throws IOException;
    }

    /**
     * Reads each container of a node, and returns the results by instance id. One that is deleted meanwhile has none.
     */
    <T> Map<String, T> readEach(String node, Listed listed, ContainerReader<T> reader) throws IOException {
        Map<String, T> all = new TreeMap<>();
        for (JsonNode entry : containersOf(node, listed)) {
            String instance = DockerEngine.instanceOf(entry);
            try {
                reader.read(instance, entry).ifPresent(result -> all.put(instance, result));
            } catch (EngineRequest.Refused e) {
                // The status is 404 or 500, depending on how far the deletion was.
                if (isListed(entry)) {
                    throw e;
                }
            }
        }
        return all;
    }

    private boolean isListed(JsonNode container) throws IOException {
        return !containers(Map.of("id", List.of(container.required("Id").asString())), Listed.ALL)
                .isEmpty();
    }

    /**
     * Returns whether the engine is Podman, and throws if that is too old. A request for /version would make Podman
     * read its list of registries, and ignore later changes to it.
     */
    boolean isPodman() throws IOException {
        String version = request("GET", "/_ping").responseHeader("Libpod-Api-Version");
        Optional<String> outdated = ProgramVersion.in(version).flatMap(SupportedProgram.PODMAN::objection);
        if (outdated.isPresent()) {
            throw new IOException(outdated.get());
        }
        return !version.isEmpty();
    }

    JsonNode inspect(String instance) throws IOException {
        return container("GET", instance, "/json").json();
    }

    /** Returns the state of an exec session for the last time. The engine may forget the session afterwards. */
    JsonNode finishExec(String session) throws IOException {
        JsonNode state = request("GET", "/exec/" + session + "/json").json();
        // Docker has no such monitors.
        if (isPodman()) {
            monitors.release(session);
        }
        return state;
    }

    /** Frees what the engine keeps for finished exec sessions. Call it every few seconds. */
    void reapExecs() {
        monitors.reap();
    }

    JsonNode inspectImage(String image) throws IOException {
        return request("GET", "/images/" + image + "/json").json();
    }

    Optional<String> imageId(String image) throws IOException {
        try {
            return Optional.of(inspectImage(image).required("Id").asString());
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(404);
            return Optional.empty();
        }
    }

    /** Returns the ids of all images that have a name, by name. */
    Map<String, String> imageNames() throws IOException {
        Map<String, String> names = new TreeMap<>();
        for (JsonNode image : request("GET", "/images/json").json()) {
            image.path("RepoTags")
                    .forEach(name ->
                            names.put(name.asString(), image.required("Id").asString()));
        }
        return names;
    }

    void removeImage(String image) throws IOException {
        request("DELETE", "/images/" + image).send();
    }

    /** Returns the directory of the engine's images and containers; empty if this process cannot see it. */
    Optional<Path> storageDirectory() throws IOException {
        return Optional.of(directories().layers()).filter(Files::isDirectory);
    }

    private synchronized EngineDirectories directories() throws IOException {
        if (directories == null) {
            directories = EngineDirectories.of(this, HostPrograms.system());
        }
        return directories;
    }

    /**
     * Loads and tags an image, unless it would enter the disk's reserve. The engine copies it before it unpacks it.
     * Only one thread may load each tag.
     */
    void load(RootArchive image, String repository, String tag) throws IOException {
        Optional<Path> disk = storageDirectory();
        if (disk.isPresent()) {
            long bytes = 0;
            long inodes = 0;
            for (RootArchive.ImageLayer layer : image.layers()) {
                var unpacked = UnpackedSize.of(layer, disk.get().toFile().getUsableSpace());
                bytes += layer.bytes() + unpacked.bytes();
                inodes += unpacked.inodes();
                DiskReserve.require(disk.get(), bytes);
                InodeReserve.require(disk.get(), inodes);
            }
        }
        // Engines do not sync what they unpack. An image that a power cut has damaged must never have its final name.
        String unsynced = "%s-unsynced:%s".formatted(repository, tag);
        if (imageId(unsynced).isPresent()) {
            removeImage(unsynced);
        }
        try (InputStream archive = new RootArchive(image.layers(), unsynced, image.settings()).open()) {
            String loaded = load(archive);
            syncStorage();
            tag(loaded, repository, tag);
        }
        removeImage(unsynced);
    }

    /** Stops a container, and kills it after a time; 0 for the usual one. */
    void stop(String instance, int timeoutSeconds) throws IOException {
        int seconds = timeoutSeconds > 0 ? timeoutSeconds : STOPPED_WITHIN_SECONDS;
        try {
            container("POST", instance, "/stop")
                    .query("t", seconds)
                    .timeout(EngineRequest.TIMEOUT.plusSeconds(seconds))
                    .send();
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(304); // already stopped
        }
        if (inspect(instance).at("/State/Running").asBoolean(true)) {
            throw new IOException("the engine has left it running");
        }
    }

    /** Makes the engine's images and containers survive a power cut, if this process can open their directory. */
    void syncStorage() throws IOException {
        for (Path disk :
                new TreeSet<>(List.of(directories().layers(), directories().volumes()))) {
            if (Files.isReadable(disk)) {
                HostPrograms.system().forStorage().output("sync", "--file-system", disk.toString());
            }
        }
    }

    private String load(InputStream archive) throws IOException {
        List<String> printed = new CopyOnWriteArrayList<>();
        request("POST", "/images/load")
                .tar(archive)
                .timeout(EngineRequest.COPY_TIMEOUT)
                .progress(news -> printed.add(news.path("stream").asString("")));
        return loadedImage(String.join("\n", printed));
    }

    /** Docker's containerd store reports a failure to unpack as plain text, after it has named the image. */
    static String loadedImage(String printed) throws IOException {
        Optional<String> failure = printed.lines()
                .filter(line -> line.startsWith("Error unpacking image"))
                .findFirst();
        if (failure.isPresent()) {
            throw new IOException(failure.get());
        }
        return LOADED.matcher(printed)
                .results()
                .flatMap(loaded -> Stream.of(loaded.group(1).split(",")))
                .reduce((_, last) -> last)
                .orElseThrow(() -> new IOException("the archive contains no image"));
    }

    private void tag(String image, String repository, String tag) throws IOException {
        request("POST", "/images/" + image + "/tag")
                .query("repo", repository)
                .query("tag", tag)
                .send();
        // Without that name, a container would be created from its first image, and lose its files.
        if (imageId(repository + ":" + tag)
                .filter(imageId(image).orElse("")::equals)
                .isEmpty()) {
            throw new IOException("the engine has not named the image");
        }
    }
}
