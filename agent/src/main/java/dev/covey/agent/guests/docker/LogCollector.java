package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.logs.LogSource;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Copies the output of all containers into the archive as they write it. It never fails: deleting a container may be
 * what frees a full disk. Thread-safe.
 */
public final class LogCollector implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(LogCollector.class);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration WHILE_BUSY = Duration.ofMillis(10);
    private static final Duration WITHOUT_CONTAINERS = Duration.ofMinutes(1);
    private static final long BUSY_BYTES = 256 << 10;

    private final LogArchive archive;
    private final DockerConnection docker;
    private final AppliedSettings applied;
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();

    private volatile Runnable wake = () -> {};

    /** One container. Its monitor is held while its file is read. */
    private final class Watched {
        final String container;

        /** The caller of a run may want its output in a file. */
        final boolean run;

        final EngineLogFile file;
        volatile LogSource source;
        boolean failing;
        boolean closed;

        Watched(String instance, JsonNode inspected, InstanceItem created) throws IOException {
            container = inspected.required("Id").asString();
            source = LogSource.of(created.toBuilder().setId(instance).build());
            run = created.getRestartPolicy().equals("once");
            boolean podman = docker.isPodman();
            file = new EngineLogFile(
                    Path.of(inspected.path("LogPath").asString("")),
                    podman ? EngineLogFile.Format.PODMAN : EngineLogFile.Format.DOCKER,
                    Instant.parse(inspected.required("Created").asString()),
                    archive.lastNanos(instance),
                    lines -> {
                        archive.append(source, created.getVersion(), lines);
                        if (run) {
                            archive.appendExactly(LogSource.exactCopyOf(instance), 0, lines);
                        }
                    });
        }

        synchronized long copy() {
            try {
                long bytes = closed ? 0 : file.copy();
                failing = false;
                return bytes;
            } catch (IOException | ProblemException e) {
                if (!failing) {
                    LOG.warn("cannot keep the log of instance {}: {}", source.name(), e.getMessage());
                }
                failing = true;
                return 0;
            }
        }

        /** Copies all of a container that has stopped, including a last line without an end. */
        synchronized void copyAll() {
            if (copy() > 0) {
                var _ = copy();
            }
        }

        synchronized void close() {
            copyAll();
            closed = true;
            try {
                file.close();
            } catch (IOException e) {
                LOG.debug("cannot close the log of instance {}", source.name(), e);
            }
        }
    }

    LogCollector(LogArchive archive, DockerConnection docker, AppliedSettings applied) {
        this.archive = archive;
        this.docker = docker;
        this.applied = applied;
    }

    /** Registers what runs the next step when there is a new container, which may write a lot at once. */
    public void onChange(Runnable listener) {
        wake = listener;
    }

    LogArchive archive() {
        return archive;
    }

    /** Takes the containers that the engine has, by the ids of their instances. */
    void update(Map<String, InstanceEngine.Container> containers) {
        containers.forEach((instance, container) -> {
            Watched known = watched.get(instance);
            if (known == null || !known.container.equals(container.id())) {
                watch(instance);
            }
        });
        archive.setPresent(containers.keySet());
    }

    /** Begins to copy the output of an instance's present container, unless it does that already. */
    synchronized void watch(String instance) {
        try {
            JsonNode inspected = docker.inspect(instance);
            Watched known = watched.get(instance);
            // Docker names the file only from the container's first start on.
            if (!inspected.path("LogPath").asString("").isEmpty()
                    && (known == null
                            || !known.container.equals(inspected.required("Id").asString()))) {
                release(instance);
                watched.put(
                        instance,
                        new Watched(
                                instance, inspected, applied.find(instance).orElse(InstanceItem.getDefaultInstance())));
                wake.run();
            }
        } catch (IOException | InstanceException e) {
            LOG.debug("cannot find the log of instance {}", instance, e);
        }
    }

    /** Takes the present name and owner of an instance. */
    void describe(InstanceItem instance) {
        Watched known = watched.get(instance.getId());
        if (known != null && !known.source.equals(LogSource.of(instance))) {
            known.source = LogSource.of(instance);
            try {
                archive.describe(known.source);
            } catch (IOException | ProblemException e) {
                LOG.debug("the next line of {} records its name", instance.getName(), e);
            }
        }
    }

    /** Returns the id of the log that has an instance's output most exactly. */
    String mostExactLog(String instance) {
        String copy = LogSource.exactCopyOf(instance).instance();
        boolean isRun = Optional.ofNullable(watched.get(instance))
                .filter(each -> each.run)
                .isPresent();
        return isRun || archive.lastNanos(copy) > 0 ? copy : instance;
    }

    /** Copies all that a container has written so far. */
    void catchUp(String instance) {
        Optional.ofNullable(watched.get(instance)).ifPresent(Watched::copyAll);
    }

    /** Copies the rest of the output of a container that was deleted. */
    void release(String instance) {
        Optional.ofNullable(watched.remove(instance)).ifPresent(Watched::close);
    }

    @Override
    public Duration step(long now) {
        long most = watched.values().stream().mapToLong(Watched::copy).max().orElse(-1);
        if (most < 0) {
            return WITHOUT_CONTAINERS;
        }
        return most >= BUSY_BYTES ? WHILE_BUSY : INTERVAL;
    }
}
