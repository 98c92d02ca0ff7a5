package dev.covey.node.master;

import dev.covey.model.ProblemException;
import dev.covey.model.json.StoredJson;
import dev.covey.node.context.NodeContext;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries a master's cluster time across restarts, and passes the active master's time, as the local agent receives it,
 * to a standby master. Thread-safe; blocks on disk I/O.
 */
final class ClusterTimeKeeper {
    /** How often to call {@link #step}. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterTimeKeeper.class);
    private static final Duration SAVE_INTERVAL = Duration.ofMinutes(5);
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 1024;

    private final NodeContext context;
    private final Store store;
    private final ClusterTime time;
    private final Path file;
    private Optional<ClusterTime.Mark> saved = Optional.empty();

    /** Resumes the time from the last saved mark. */
    ClusterTimeKeeper(NodeContext context, Store store, ClusterTime time) {
        this.context = context;
        this.store = store;
        this.time = time;
        this.file = context.directory().clusterTime();
        try {
            saved = SecretFile.read(file, MAX_BYTES).map(json -> StoredJson.read(json, ClusterTime.Mark.class));
        } catch (ProblemException e) {
            LOG.warn("Ignoring the unreadable {}: {}", file, e.getMessage());
        }
        saved.ifPresent(time::resume);
    }

    synchronized void step() {
        context.clusterTime().recent(MAX_REPORT_AGE).ifPresent(active -> time.follow(active, store.view()));
        time.mark()
                .filter(mark -> saved.filter(last -> isClose(last, mark)).isEmpty())
                .ifPresent(this::save);
    }

    private static boolean isClose(ClusterTime.Mark last, ClusterTime.Mark mark) {
        return last.setting() == mark.setting()
                && Duration.between(last.time(), mark.time()).abs().compareTo(SAVE_INTERVAL) < 0;
    }

    private void save(ClusterTime.Mark mark) {
        saved = Optional.of(mark);
        try {
            SecretFile.writeJson(file, mark);
        } catch (ProblemException e) {
            LOG.warn("Cannot save cluster time: {}", e.getMessage());
        }
    }
}
