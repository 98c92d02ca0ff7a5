package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.IdentityFiles;
import dev.covey.model.json.Json;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes an image of a container's files that contains nothing of the container's identity. The new image takes its
 * configuration from the container's original image, so it cannot contain the container's environment variables. The
 * new image has a single layer, so it cannot contain deleted files either.
 *
 * @param command the instance's command; empty for its image's
 */
record ContainerSnapshot(ContainerRoots roots, String instance, List<String> command) {

    /** The runtime writes these for each container. */
    private static final Set<String> EMPTIED = Set.of("etc/hostname", "etc/hosts", "etc/resolv.conf");

    /** OpenSSH's server does not start without host keys, and a container has no init system that makes them. */
    private static final List<String> MAKE_HOST_KEYS =
            List.of("/bin/sh", "-c", "ssh-keygen -A >/dev/null 2>&1; exec \"$@\"", "sh");

    /** Writes the image as {@code docker save} does, by way of a scratch file. */
    void write(Path scratch, OutputStream to) throws InstanceException {
        ObjectNode settings = (ObjectNode) Json.readTree(roots.configuration(instance));
        if (!command.isEmpty()) {
            command.forEach(settings.putArray("Cmd")::add);
        }
        roots.access().call("to take a snapshot of the instance", docker -> {
            try {
                if (export(docker, scratch)) {
                    makeHostKeysAtStart(settings);
                }
                try (InputStream image = ContainerRoots.archive(scratch, "", Json.bytes(settings))) {
                    return image.transferTo(to);
                }
            } finally {
                Files.deleteIfExists(scratch);
            }
        });
    }

    /** Writes the files, and returns whether host keys were left out that the image can make again. */
    private boolean export(DockerConnection docker, Path file) throws IOException {
        JsonNode container = docker.inspect(instance);
        // A volume's data is in no image. Below the mount point, a root image has an old copy of it.
        boolean ownRoot = docker.imageId(roots.image(instance)).isPresent();
        Set<String> volumes =
                ownRoot ? ContainerRoots.anonymousVolumes(container).keySet() : Set.of();
        Predicate<String> removed = name ->
                IdentityFiles.isRemoved(name) || volumes.stream().anyMatch(volume -> name.startsWith(volume + "/"));
        boolean hostKeys = false;
        boolean keygen = false;
        try (TarArchiveInputStream from = new TarArchiveInputStream(new BufferedInputStream(roots.openRoot(instance)));
                TarArchiveOutputStream to = ContainerRoots.createTar(file)) {
            for (TarArchiveEntry entry = from.getNextEntry(); entry != null; entry = from.getNextEntry()) {
                String name = ContainerRoots.plain(entry.getName());
                hostKeys |= IdentityFiles.isHostKey(name);
                keygen |= name.endsWith("bin/ssh-keygen");
                boolean linkToRemoved = entry.isLink() && removed.test(ContainerRoots.plain(entry.getLinkName()));
                if (!removed.test(name) && !linkToRemoved) {
                    copy(entry, from, to);
                }
            }
        }
        return hostKeys && keygen;
    }

    private static void copy(TarArchiveEntry entry, InputStream content, TarArchiveOutputStream to) throws IOException {
        String name = ContainerRoots.plain(entry.getName());
        boolean emptied = EMPTIED.contains(name) || IdentityFiles.isEmptied(name);
        long size = entry.getSize();
        entry.setSize(emptied ? 0 : size);
        UserNamespaces.restoreOwner(entry);
        to.putArchiveEntry(entry);
        entry.setSize(size); // the reader finds the next entry by it
        if (!emptied) {
            content.transferTo(to);
        }
        to.closeArchiveEntry();
    }

    private static void makeHostKeysAtStart(ObjectNode settings) {
        List<String> own = settings.path("Entrypoint")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
        if (Collections.indexOfSubList(own, MAKE_HOST_KEYS) != 0) {
            Stream.concat(MAKE_HOST_KEYS.stream(), own.stream()).forEach(settings.putArray("Entrypoint")::add);
        }
    }
}
