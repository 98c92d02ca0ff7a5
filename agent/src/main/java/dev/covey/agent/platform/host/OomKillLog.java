package dev.covey.agent.platform.host;

import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Learns from the kernel's log which containers and virtual machines were killed because they ran out of memory. Their
 * control groups are gone by the time the agent could read them, and Podman 4 does not report such kills. Thread-safe.
 */
public final class OomKillLog {
    private static final Logger LOG = LoggerFactory.getLogger(OomKillLog.class);

    /** See dump_oom_victim in mm/oom_kill.c. The groups' names contain the container's id. */
    private static final Pattern KILL =
            Pattern.compile("^[0-7],[^;]*;oom-kill:constraint=\\w+,.*?,task_memcg=[^,]*([0-9a-f]{64})");

    private static final Pattern FULL_GROUP = Pattern.compile(",oom_memcg=([^,]*)");

    /** An older kill hit only one of the container's processes, and is not why it has ended. */
    private static final Duration MAX_AGE = Duration.ofSeconds(15);

    private static final int MAX_RECORD_BYTES = 8192;

    private final Clock clock;
    private final Map<String, OomKill> kills = new ConcurrentHashMap<>();

    /**
     * One kill.
     *
     * @param overLimit whether its own control group had reached its limit, rather than one above it or the machine
     * @param readAt when this agent read it, in monotonic nanoseconds
     */
    public record OomKill(boolean overLimit, long readAt) {}

    /** Creates an empty log. */
    public OomKillLog(Clock clock) {
        this.clock = clock;
    }

    /** Reads {@code /dev/kmsg} from its oldest record on, until the thread is interrupted. */
    public void follow() {
        try (FileChannel log = FileChannel.open(Path.of("/dev/kmsg"))) {
            ByteBuffer record = ByteBuffer.allocate(MAX_RECORD_BYTES);
            while (read(log, record.clear()) >= 0) {
                add(StandardCharsets.ISO_8859_1.decode(record.flip()).toString());
            }
        } catch (IOException e) {
            LOG.debug("cannot read the kernel's log, so kills for memory may show as SIGKILL", e);
        }
    }

    /** A read fails once when the kernel has overwritten unread records. */
    private static int read(FileChannel log, ByteBuffer record) throws IOException {
        try {
            return log.read(record);
        } catch (IOException e) {
            return log.read(record);
        }
    }

    /** Adds a record in the format of {@code /dev/kmsg}. */
    public void add(String record) {
        Matcher kill = KILL.matcher(record);
        if (kill.find()) {
            kills.values().removeIf(old -> !isRecent(old));
            kills.put(kill.group(1), new OomKill(isOverLimit(record, kill), clock.nanos()));
        }
    }

    /** Returns and forgets a recent kill in the control group that is named after this id. */
    public Optional<OomKill> take(String container) {
        return Optional.ofNullable(kills.remove(container)).filter(this::isRecent);
    }

    private boolean isRecent(OomKill kill) {
        return clock.since(kill.readAt()).compareTo(MAX_AGE) < 0;
    }

    private static boolean isOverLimit(String record, Matcher kill) {
        Matcher full = FULL_GROUP.matcher(record);
        return full.find() && full.group(1).contains(kill.group(1));
    }
}
