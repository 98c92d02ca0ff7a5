package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.model.json.Json;
import dev.covey.pki.Sha256Digests;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;

/**
 * Turns a container's own files into an image, so that they outlive the container when its settings change or it
 * migrates. A commit would not do: it keeps the container's environment, and leaves out the directories that the image
 * declares as volumes, where databases keep their data.
 *
 * @param repository holds at most one such image for each instance, tagged with its id
 */
public record ContainerRoots(DockerConnection access, String repository) {

    /** Returns the name of an instance's root image. */
    String image(String instance) {
        return repository + ":" + instance;
    }

    /** Returns the configuration of a container's image as JSON, such as its entry point. */
    public byte[] configuration(String instance) throws InstanceException {
        return access.call("to inspect the container", docker -> {
            String image = docker.inspect(instance).required("Image").asString();
            JsonNode config = docker.inspectImage(image).path("Config");
            return Json.bytes(config.isObject() ? config : Json.object());
        });
    }

    /** Writes a container's files as a tar file, without those in Covey's volumes. */
    public void export(String instance, Path file) throws InstanceException {
        access.call("to save the container's files", docker -> {
            List<String> anonymous = docker.inspect(instance)
                    .path("Mounts")
                    .valueStream()
                    .filter(mount -> !mount.path("Name").asString("").isEmpty())
                    .map(mount -> mount.required("Destination").asString().replaceAll("^/+|/+$", ""))
                    .sorted()
                    .toList();
            Files.deleteIfExists(file);
            DiskFiles.extend(file, 0);
            try (TarArchiveOutputStream tar =
                    new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
                tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
                tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
                tar.setAddPaxHeadersForNonAsciiNames(true);
                append(docker.container("GET", instance, "/export"), "", anonymous, tar);
                for (String path : anonymous) {
                    append(
                            docker.container("GET", instance, "/archive").query("path", "/" + path),
                            path + "/",
                            anonymous.stream()
                                    .filter(other -> other.startsWith(path + "/"))
                                    .toList(),
                            tar);
                }
            }
            return null;
        });
    }

    /**
     * Copies the entries of an archive, except those in some directories.
     *
     * @param directory where its first entry belongs; empty to keep all names
     */
    private static void append(
            EngineRequest request, String directory, List<String> excluded, TarArchiveOutputStream to)
            throws IOException {
        InputStream archive = request.timeout(EngineRequest.COPY_TIMEOUT).open();
        try (TarArchiveInputStream from = new TarArchiveInputStream(new BufferedInputStream(archive))) {
            TarArchiveEntry entry = from.getNextEntry();
            // Docker names the first entry after the directory, and Podman names it "/".
            String top = directory.isEmpty() || entry == null ? "" : relative(entry.getName(), "");
            for (; entry != null; entry = from.getNextEntry()) {
                String name = directory + relative(entry.getName(), top);
                if (excluded.stream().noneMatch(path -> (name + "/").startsWith(path + "/"))) {
                    entry.setName(name);
                    entry.setLinkName(
                            entry.isLink() ? directory + relative(entry.getLinkName(), top) : entry.getLinkName());
                    to.putArchiveEntry(entry);
                    from.transferTo(to);
                    to.closeArchiveEntry();
                }
            }
        }
    }

    private static String relative(String name, String top) {
        return name.replaceFirst("^/*(" + Pattern.quote(top) + ")?", "");
    }

    /** Opens an exported file as an image archive. */
    public static InputStream archive(Path file, String name, byte[] configuration) throws IOException {
        MessageDigest digest = Sha256Digests.newDigest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return new RootArchive(file, HexFormat.of().formatHex(digest.digest()), name, Json.readTree(configuration))
                .open();
    }

    /** Makes an exported file the instance's root image. */
    void load(String instance, Path file, byte[] configuration) throws InstanceException {
        access.call("to import the container's files", docker -> {
            try (InputStream in = archive(file, image(instance), configuration)) {
                docker.load(in, repository, instance);
            }
            return null;
        });
    }
}
