package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.DiskReserve;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a container's own files into an image, so that they outlive the container when its settings change or it
 * migrates. The engine's commit operation is not suitable, because it keeps the container's environment. It also leaves
 * out the directories that the image declares as volumes, where databases keep their data.
 *
 * @param repository holds these images, tagged with the ids of their instances
 */
public record ContainerRoots(DockerConnection access, String repository, ContainerUsage usage) {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerRoots.class);
    private static final String BASE = "-base";

    /** Returns the name of the image that holds the lower layer of a migrated instance's root image. */
    String baseImage(String instance) {
        return image(instance + BASE);
    }

    /** Returns the name of an instance's root image. */
    String image(String instance) {
        return repository + ":" + instance;
    }

    /** Returns the configuration of a container's image as JSON, such as its entry point. */
    public byte[] configuration(String instance) throws InstanceException {
        return access.call("to inspect the container", docker -> {
            JsonNode container = docker.inspect(instance);
            ObjectNode config =
                    docker.inspectImage(container.required("Image").asString()).path("Config") instanceof ObjectNode own
                            ? own
                            : Json.object();
            // An earlier image of the instance may have declared some of them.
            anonymousVolumes(container).keySet().stream()
                    .filter(path -> config.path("Volumes").propertyNames().stream()
                            .map(ContainerRoots::plain)
                            .noneMatch(path::equals))
                    .forEach(path -> config.withObjectProperty("Volumes").putObject("/" + path));
            return Json.bytes(config);
        });
    }

    /** Writes a container's files as a tar file, without those in Covey's volumes. */
    public void export(String instance, Path file) throws InstanceException {
        export(instance, file, List.of());
    }

    /** The same without some directories, given by their absolute paths. */
    void export(String instance, Path file, List<String> leftOut) throws InstanceException {
        List<String> omitted = leftOut.stream().map(ContainerRoots::plain).toList();
        access.call("to save the container's files", docker -> {
            JsonNode container = docker.inspect(instance);
            SortedMap<String, Path> volumes = new TreeMap<>(anonymousVolumes(container));
            if (DeclaredVolumes.hasNeverRun(container)) {
                // Podman fills a volume at the first start. Until then, its files are in the root.
                volumes.values().removeIf(data -> Arrays.equals(data.toFile().list(), new String[0]));
            }
            volumes.keySet().removeAll(omitted);
            List<String> anonymous =
                    Stream.concat(volumes.keySet().stream(), omitted.stream()).toList();
            try (TarArchiveOutputStream tar = createTar(file)) {
                try (InputStream root = openRoot(instance)) {
                    append(root, "", anonymous, _ -> {}, tar);
                }
                for (Map.Entry<String, Path> volume : volumes.entrySet()) {
                    String path = volume.getKey();
                    append(
                            docker.container("GET", instance, "/archive").query("path", "/" + path),
                            path + "/",
                            anonymous.stream()
                                    .filter(other -> other.startsWith(path + "/"))
                                    .toList(),
                            entry ->
                                    readOwner(volume.getValue(), entry.getName().substring(path.length()), entry),
                            tar);
                }
            }
            return null;
        });
    }

    /**
     * Opens a container's root directory as a tar file. Podman 4.3 first writes all of it to a temporary file, so this
     * throws unless that fits. A sparse file can be far larger than the container's disk size.
     */
    InputStream openRoot(String instance) throws IOException {
        Optional<Path> disk = access.storageDirectory();
        if (disk.isPresent()) {
            DiskReserve.require(disk.get(), usage.copiedRootBytes(instance));
        }
        return new CompleteArchive(access.container("GET", instance, "/export")
                .timeout(EngineRequest.COPY_TIMEOUT)
                .open());
    }

    /** Like {@link #openRoot}, but may leave out what is outside a directory. */
    InputStream openWith(String instance, String directory) throws IOException {
        Optional<LayerDirectories> layers = LayerDirectories.of(access.inspect(instance));
        Optional<InputStream> empty = layers.isPresent() ? layers.get().archiveIfEmpty(directory) : Optional.empty();
        return empty.isPresent() ? empty.get() : openRoot(instance);
    }

    /** In an archive of a directory, Podman gives all files to the container's user. */
    private static void readOwner(Path volume, String name, TarArchiveEntry entry) {
        try {
            Map<String, Object> ids =
                    Files.readAttributes(Path.of(volume + name), "unix:uid,gid", LinkOption.NOFOLLOW_LINKS);
            if (ids.get("uid") instanceof Integer user && ids.get("gid") instanceof Integer group) {
                entry.setUserId(Integer.toUnsignedLong(user));
                entry.setGroupId(Integer.toUnsignedLong(group));
            }
        } catch (IOException | InvalidPathException e) {
            LOG.debug("cannot read the owner of a file in a volume", e);
        }
    }

    /** Returns the engine's directories for the volumes that the image declares, by {@link #plain} mount point. */
    static SortedMap<String, Path> anonymousVolumes(JsonNode container) {
        SortedMap<String, Path> volumes = new TreeMap<>();
        container
                .path("Mounts")
                .valueStream()
                .filter(mount -> !mount.path("Name").asString("").isEmpty())
                .forEach(mount -> volumes.put(
                        plain(mount.required("Destination").asString()),
                        Path.of(mount.path("Source").asString(""))));
        return volumes;
    }

    /** Returns a path relative to the container's root, without a final slash; empty for the root. */
    static String plain(String path) {
        return path.replaceFirst("^(\\.?/)*(\\.\\z)?", "").replaceFirst("/+\\z", "");
    }

    /** Creates or replaces a tar file that only its owner can read. */
    static TarArchiveOutputStream createTar(Path file) throws IOException {
        Files.deleteIfExists(file);
        DiskFiles.extend(file, 0);
        return tarTo(DiskReserve.newOutputStream(file));
    }

    /** Returns a writer of a tar archive with names and numbers of any length. */
    static TarArchiveOutputStream tarTo(OutputStream out) {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(new BufferedOutputStream(out, 1 << 16));
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        return tar;
    }

    private static void append(
            EngineRequest request,
            String directory,
            List<String> excluded,
            Consumer<TarArchiveEntry> correct,
            TarArchiveOutputStream to)
            throws IOException {
        try (InputStream archive =
                new CompleteArchive(request.timeout(EngineRequest.COPY_TIMEOUT).open())) {
            append(archive, directory, excluded, correct, to);
        }
    }

    /**
     * Copies the entries of an archive, except those in some directories.
     *
     * @param directory where its first entry belongs; empty to keep all names
     * @param correct gets each entry with its new name
     */
    static void append(
            InputStream archive,
            String directory,
            List<String> excluded,
            Consumer<TarArchiveEntry> correct,
            TarArchiveOutputStream to)
            throws IOException {
        TarArchiveInputStream from = new TarArchiveInputStream(new BufferedInputStream(archive));
        TarArchiveEntry entry = from.getNextEntry();
        // Docker names the first entry after the directory, and Podman names it "/".
        String top = directory.isEmpty() || entry == null ? "" : relative(entry.getName(), "");
        for (; entry != null; entry = from.getNextEntry()) {
            String name = directory + relative(entry.getName(), top);
            if (excluded.stream().noneMatch(path -> (name + "/").startsWith(path + "/"))) {
                entry.setName(name);
                correct.accept(entry);
                UserNamespaces.restoreOwner(entry);
                entry.setLinkName(
                        entry.isLink() ? directory + relative(entry.getLinkName(), top) : entry.getLinkName());
                to.putArchiveEntry(entry);
                from.transferTo(to);
                to.closeArchiveEntry();
            }
        }
    }

    private static String relative(String name, String top) {
        return name.replaceFirst("^/*(" + Pattern.quote(top) + ")?", "");
    }

    /** Opens an exported file as an image archive. */
    public static InputStream archive(Path file, String name, byte[] configuration) throws IOException {
        return new RootArchive(List.of(RootArchive.ImageLayer.of(file)), name, Json.readTree(configuration)).open();
    }

    /** Makes an exported file the instance's root image. */
    void load(String instance, Path file, byte[] configuration) throws InstanceException {
        access.call("to import the container's files", docker -> {
            load(docker, instance, List.of(RootArchive.ImageLayer.of(file)), configuration);
            return null;
        });
    }

    /** Imports the files of a container that still runs elsewhere, as the layer below {@link #loadChanges}. */
    RootArchive.ImageLayer loadBase(String instance, Path file, byte[] configuration) throws InstanceException {
        return access.call("to import the container's files", docker -> {
            RootArchive.ImageLayer base = RootArchive.ImageLayer.of(file);
            load(docker, instance + BASE, List.of(base), configuration);
            return base;
        });
    }

    /** Makes the instance's root image of an imported layer and the changes to it. */
    void loadChanges(String instance, RootArchive.ImageLayer base, Path changes, byte[] configuration)
            throws InstanceException {
        access.call("to import the container's last changes", docker -> {
            RootArchive.ImageLayer top = RootArchive.ImageLayer.of(changes);
            try {
                load(docker, instance, List.of(base.withoutContent(), top), configuration);
            } catch (IOException e) {
                LOG.info("the engine wants the first layer of instance {} again: {}", instance, e.getMessage());
                load(docker, instance, List.of(base, top), configuration);
            }
            return null;
        });
    }

    private void load(DockerConnection docker, String tag, List<RootArchive.ImageLayer> layers, byte[] configuration)
            throws IOException {
        docker.load(new RootArchive(layers, image(tag), Json.readTree(configuration)), repository, tag);
    }

    /** Returns the absolute paths of the {@code VOLUME}s in an instance's root image; none if it has no such image. */
    List<String> declaredPaths(String instance) throws InstanceException {
        return access.call(
                "to look up an image",
                docker -> docker.imageId(image(instance)).isEmpty()
                        ? List.<String>of()
                        : docker.inspectImage(image(instance)).at("/Config/Volumes").propertyNames().stream()
                                .map(path -> "/" + plain(path))
                                .toList());
    }
}
