package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.LogArchive;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the end of a container's log into the archive before the container is deleted. */
final class LogCollector {
    private static final Logger LOG = LoggerFactory.getLogger(LogCollector.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private LogCollector() {}

    /** Never fails: deleting the container may be what frees a full disk. Keeps what arrives in time. */
    static void archive(DockerConnection docker, String instance, LogArchive archive, Clock clock) {
        LogArchive.LogTail tail = new LogArchive.LogTail();
        long since = clock.nanos();
        BooleanSupplier late = () -> clock.since(since).compareTo(TIMEOUT) > 0;
        try {
            try (InputStream log =
                    docker.log(instance, LogArchive.MAX_LINES).cancelWhen(late).open()) {
                ExecStream.copyFrames(log, tail::append, tail::append);
            } catch (IOException e) {
                if (!late.getAsBoolean()) {
                    throw e;
                }
            }
            archive.save(instance, tail);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot keep the log of instance {}: {}", instance, e.getMessage());
        }
    }
}
