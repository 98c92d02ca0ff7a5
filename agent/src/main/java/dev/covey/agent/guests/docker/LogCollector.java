package dev.covey.agent.guests.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import dev.covey.agent.guests.instances.LogArchive;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the end of a container's log into the archive before the container is deleted. */
final class LogCollector extends ResultCallback.Adapter<Frame> {
    private static final Logger LOG = LoggerFactory.getLogger(LogCollector.class);
    private static final long TIMEOUT_SECONDS = 5;

    private final LogArchive.LogTail tail = new LogArchive.LogTail();

    /** Never fails: deleting the container may be what frees a full disk. */
    static void archive(DockerClient docker, String instance, LogArchive archive) {
        try (LogCollector collector = new LogCollector()) {
            docker.logContainerCmd(DockerConnection.name(instance))
                    .withStdOut(true)
                    .withStdErr(true)
                    .withTail(LogArchive.MAX_LINES)
                    .exec(collector)
                    .awaitCompletion(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            archive.save(instance, collector.tail);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot keep the log of instance {}: {}", instance, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void onNext(Frame frame) {
        tail.append(frame.getPayload());
    }
}
