package dev.covey.agent.guests.docker;

import dev.covey.model.guests.NetworkNames;
import dev.covey.wire.v1.InstanceItem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the files that are copied into a new instance: its authorized SSH key and its user data. */
record InstanceBootstrapFiles(InstanceItem instance) {

    private static final String SCRIPT = "var/lib/covey/user-data";

    /** The directory of cloud-init's NoCloud data source, which it checks before the network. */
    private static final String SEED = "var/lib/cloud/seed/nocloud/";

    /**
     * Runs the script unless it has succeeded before, then the image's command. The marker file is named after the
     * instance, because a snapshot contains another instance's marker.
     */
    private static final String RUN_ONCE =
            "f=/%s; [ -e \"$f.$0\" ] || { \"$f\" && : >\"$f.$0\"; } || exit; exec \"$@\"".formatted(SCRIPT);

    private static final int FOLDER = 0755;
    private static final int OWN_FOLDER = 0700;
    private static final int OWN_FILE = 0600;

    boolean isEmpty() {
        return instance.getAuthorizedKey().isEmpty() && instance.getUserData().isEmpty();
    }

    /** Returns whether the user data is a script to run before the image's command. */
    private boolean hasScript() {
        return instance.getUserData().startsWith("#!");
    }

    /** Returns the entrypoint that runs the script and then its own arguments. */
    private List<String> entrypoint() {
        return List.of("/bin/sh", "-c", RUN_ONCE, instance.getId());
    }

    /** Sets how the process of a new container starts. As in Docker, another entry point drops the image's command. */
    void setCommand(DockerConnection docker, String image, ObjectNode container) throws IOException {
        var process = instance.getProcess();
        container.put(
                "Hostname",
                process.getHostname().isEmpty() ? NetworkNames.host(instance.getName()) : process.getHostname());
        container.put("OpenStdin", process.getOpenStdin());
        // The input of a run ends when its caller's does.
        container.put(
                "StdinOnce",
                process.getOpenStdin() && instance.getRestartPolicy().equals("once"));
        if (!process.getStopSignal().isEmpty()) {
            container.put("StopSignal", process.getStopSignal());
        }
        if (!process.getUser().isEmpty()) {
            container.put("User", process.getUser());
        }
        if (!process.getWorkingDirectory().isEmpty()) {
            container.put("WorkingDir", process.getWorkingDirectory());
        }
        if (process.getEntrypointCount() > 0) {
            Stream.concat(hasScript() ? entrypoint().stream() : Stream.empty(), process.getEntrypointList().stream())
                    .forEach(container.putArray("Entrypoint")::add);
        } else if (hasScript()) {
            JsonNode own = docker.inspectImage(image).path("Config");
            entrypoint().forEach(container.putArray("Entrypoint")::add);
            ArrayNode usual = container.putArray("Cmd");
            own.path("Entrypoint").forEach(usual::add);
            if (instance.getCommandCount() == 0) {
                own.path("Cmd").forEach(usual::add);
            }
        }
        for (String word : instance.getCommandList()) {
            container.withArrayProperty("Cmd").add(word);
        }
    }

    /** Returns all files as a tar archive to extract in the root directory. */
    byte[] archive() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            if (!instance.getAuthorizedKey().isEmpty()) {
                folder(tar, "root/.ssh/", OWN_FOLDER);
                file(tar, "root/.ssh/authorized_keys", instance.getAuthorizedKey() + "\n", OWN_FILE);
            }
            if (hasScript()) {
                folder(tar, "var/lib/covey/", OWN_FOLDER);
                file(tar, SCRIPT, instance.getUserData(), OWN_FOLDER);
            } else if (!instance.getUserData().isEmpty()) {
                folder(tar, SEED, FOLDER);
                file(tar, SEED + "user-data", instance.getUserData(), OWN_FILE);
                file(tar, SEED + "meta-data", metadata(), OWN_FILE);
            }
        }
        return bytes.toByteArray();
    }

    private String metadata() {
        return "instance-id: %s\nlocal-hostname: %s\n"
                .formatted(instance.getId(), NetworkNames.host(instance.getName()));
    }

    private static void folder(TarArchiveOutputStream tar, String name, int mode) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(mode);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
    }

    private static void file(TarArchiveOutputStream tar, String name, String text, int mode) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(mode);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    /** Deletes the container if copying fails, so that the next attempt creates it again. */
    void copy(DockerConnection docker) throws IOException {
        if (isEmpty()) {
            return;
        }
        try {
            docker.container("PUT", instance.getId(), "/archive")
                    .query("path", "/")
                    .query("noOverwriteDirNonDir", false)
                    .query("copyUIDGID", false)
                    .tar(new ByteArrayInputStream(archive()))
                    .send();
        } catch (IOException | RuntimeException e) {
            docker.container("DELETE", instance.getId(), "")
                    .query("force", true)
                    .send();
            throw e;
        }
    }
}
