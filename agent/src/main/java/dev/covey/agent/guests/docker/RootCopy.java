package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.SnapshotMoment;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Copies a container's own files as they are at one moment, so that a database among them can recover from the copy. It
 * copies all files while the container runs, and pauses the container for those that have changed since. Where the
 * changes cannot be found, all files are copied in the pause. For one thread.
 *
 * <p>Call {@link #begin}, {@link #around} and {@link #finish}, in this order.
 */
public final class RootCopy implements SnapshotMoment, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RootCopy.class);

    private final DockerEngine engine;
    private final String instance;
    private final TaskRunner tasks;
    private final Path file;
    private final Path firstPass;
    private final Path changedFiles;

    /** The container as it was at the beginning. */
    private final JsonNode container;

    /** Null unless the first pass is complete and the changes since then are known. */
    private @Nullable RootChanges changes;

    /**
     * Copies nothing yet.
     *
     * @param file becomes a tar file like that of {@link ContainerRoots#export}; its directory also gets scratch files
     */
    public RootCopy(DockerEngine engine, String instance, Path file, TaskRunner tasks) throws InstanceException {
        this.engine = engine;
        this.instance = instance;
        this.tasks = tasks;
        this.file = file;
        this.firstPass = Path.of(file + ".first");
        this.changedFiles = Path.of(file + ".changed");
        this.container = inspect();
    }

    private JsonNode inspect() throws InstanceException {
        return engine.roots().access().call("to inspect the container", docker -> docker.inspect(instance));
    }

    private boolean wasRunning() {
        return container.at("/State/Pid").asLong(0) > 0;
    }

    /** Copies all files of a running container. */
    public void begin() {
        if (!wasRunning()) {
            return;
        }
        try {
            changes = new RootChanges(engine.files(instance));
            changes.beforeExport();
            engine.roots().export(instance, firstPass);
            changes.afterExport(firstPass);
        } catch (InstanceException | IOException e) {
            giveUpTracking(e);
        }
    }

    @Override
    public void around(ChangeTracker.DiskWork step) throws IOException {
        ChangeTracker.DiskWork both = () -> {
            copyRest();
            step.run();
        };
        if (wasRunning()) {
            engine.pauses().during(instance, container.required("Id").asString(), tasks, both);
        } else {
            both.run();
        }
    }

    private void copyRest() throws IOException {
        if (changes != null) {
            try {
                changes.writeChangedFiles(changedFiles);
                return;
            } catch (IOException e) {
                giveUpTracking(e);
            }
        }
        try {
            engine.roots().export(instance, file);
        } catch (InstanceException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void giveUpTracking(Exception why) {
        LOG.info("instance {} pauses while all of its files are copied: {}", instance, TaskException.reason(why));
        close();
    }

    /** Completes the file. Throws if the container has started since the beginning. */
    public void finish() throws InstanceException, IOException {
        if (!inspect().at("/State/StartedAt").equals(container.at("/State/StartedAt"))) {
            throw new InstanceException(
                    "The container started while it was copied. Stop it first if it keeps restarting.");
        }
        if (changes != null) {
            RootChanges.merge(firstPass, changes.outdated(), changedFiles, file);
        }
    }

    /** Takes the place of {@link #around} and {@link #finish}, for files that need not be from one moment. */
    public void finishWithoutPause() throws InstanceException, IOException {
        if (changes == null) {
            engine.roots().export(instance, file);
        } else {
            Files.move(firstPass, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Describes the finished copy in a file, from which a {@link RootUpdate} can go on, if that is possible. */
    public void writeIndex(Path index) throws IOException {
        if (changes == null && wasRunning()) {
            return;
        }
        try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(index)))) {
            out.writeUTF(RootUpdate.endOf(container));
            if (changes != null) {
                changes.writeTo(out);
            }
        }
    }

    @Override
    public void close() {
        if (changes != null) {
            changes.close();
            changes = null;
        }
        SecretFile.delete(firstPass);
        SecretFile.delete(changedFiles);
    }
}
