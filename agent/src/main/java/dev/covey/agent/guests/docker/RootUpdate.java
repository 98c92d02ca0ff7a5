package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.SnapshotMoment;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Copies those of a container's own files that have changed since a {@link RootCopy}. The result is a tar file, and a
 * list of the copy's files that are deleted or replaced, each followed by a zero byte. Backups store both, so their
 * format cannot change. For one thread.
 */
public final class RootUpdate implements SnapshotMoment, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RootUpdate.class);

    /** The container is paused while they are copied, and each update repeats the last one. */
    private static final long MAX_BYTES = 32L << 20;

    private final DockerEngine engine;
    private final String instance;
    private final TaskRunner tasks;
    private final UpdateFiles target;
    private final boolean atOneMoment;
    private final JsonNode container;

    /** Null for a container that has not run since the copy. */
    private @Nullable RootChanges changes;

    /** The two files of an update. Neither exists if nothing has changed. */
    public record UpdateFiles(Path changed, Path outdated) {
        /** Brings a copy up to date. */
        public void applyTo(Path copy) throws IOException {
            if (Files.exists(changed)) {
                Path merged = Path.of(copy + ".merged");
                Set<String> names = Pattern.compile("\0")
                        .splitAsStream(Files.readString(outdated))
                        .collect(Collectors.toSet());
                RootChanges.merge(copy, names, changed, merged);
                Files.move(merged, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /**
     * Copies nothing yet.
     *
     * @param atOneMoment whether the files must be from the moment of the step in {@link #around}
     */
    public RootUpdate(DockerEngine engine, String instance, UpdateFiles target, boolean atOneMoment, TaskRunner tasks)
            throws InstanceException {
        this.engine = engine;
        this.instance = instance;
        this.target = target;
        this.atOneMoment = atOneMoment;
        this.tasks = tasks;
        this.container = inspect();
    }

    private JsonNode inspect() throws InstanceException {
        return engine.roots().access().call("to inspect the container", docker -> docker.inspect(instance));
    }

    /** Identifies a container, and the end of its last run unless it is running. */
    static String endOf(JsonNode container) {
        return container.required("Id").asString()
                + (container.at("/State/Pid").asLong(0) > 0
                        ? ""
                        : " " + container.at("/State/FinishedAt").asString(""));
    }

    /** Returns whether it can go on from the copy that an index describes, and little has changed since. */
    public boolean begin(Path index) {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(index)))) {
            if (!in.readUTF().equals(endOf(container))) {
                return false;
            }
            if (container.at("/State/Pid").asLong(0) == 0) {
                return true;
            }
            changes = new RootChanges(engine.files(instance));
            changes.readFrom(in);
            return changes.changedBytes() <= MAX_BYTES;
        } catch (InstanceException | IOException e) {
            LOG.debug("all files of instance {} are copied: {}", instance, TaskException.reason(e));
            return false;
        }
    }

    /** Throws an {@link UnknownChangesException} if all files must be copied after all. */
    @Override
    public void around(ChangeTracker.DiskWork step) throws IOException {
        RootChanges known = changes;
        if (known == null) {
            step.run();
        } else if (atOneMoment) {
            whilePaused(() -> {
                orUnknown(() -> known.writeChangedFiles(target.changed()));
                step.run();
            });
        } else {
            orUnknown(() -> whilePaused(() -> known.writeRecentlyChangedFiles(target.changed())));
            step.run();
        }
        orUnknown(() -> finish(known == null ? Set.of() : known.outdated()));
    }

    private void whilePaused(ChangeTracker.DiskWork work) throws IOException {
        engine.pauses().during(instance, container.required("Id").asString(), tasks, work);
    }

    private void orUnknown(ChangeTracker.DiskWork work) throws UnknownChangesException {
        try {
            work.run();
        } catch (IOException e) {
            LOG.info("cannot copy the changed files of instance {}: {}", instance, TaskException.reason(e));
            throw new UnknownChangesException();
        }
    }

    private void finish(Set<String> outdated) throws IOException {
        try {
            if (!inspect().at("/State/StartedAt").equals(container.at("/State/StartedAt"))) {
                throw new IOException("the container has started meanwhile");
            }
        } catch (InstanceException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (outdated.isEmpty()) {
            Files.deleteIfExists(target.changed());
            return;
        }
        // A directory follows its content, so that people can delete the files in this order.
        Files.writeString(
                target.outdated(),
                outdated.stream()
                        .sorted(Comparator.reverseOrder())
                        .map(name -> name + "\0")
                        .collect(Collectors.joining()));
    }

    @Override
    public void close() {
        if (changes != null) {
            changes.close();
        }
    }
}
