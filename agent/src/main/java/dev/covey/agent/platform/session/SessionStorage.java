package dev.covey.agent.platform.session;

import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageMark;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the session's disk writes on a thread of its own, so that a node whose disk has stalled keeps sending heartbeats
 * and can report the problem. One thread steps it; any thread may call the other methods.
 */
public final class SessionStorage implements StepLoop.Step, UsageOutbox, MasterAddressBook.TextStorage {

    private static final Logger LOG = LoggerFactory.getLogger(SessionStorage.class);
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final int MAX_MARKS = 256;

    private volatile Optional<UsageOutbox> journal = Optional.empty();
    private final MasterAddressBook.TextStorage masters;

    /** The newest mark of each core epoch, oldest first. */
    private final Map<String, UsageMark> marks = new LinkedHashMap<>();

    private final AtomicReference<@Nullable String> unsavedMasters = new AtomicReference<>();
    private List<UsageBatch> sealed = List.of();
    private volatile Runnable onWork = () -> {};
    private volatile Runnable onSealed = () -> {};

    /** Wraps the stored list of masters. */
    public SessionStorage(MasterAddressBook.TextStorage masters) {
        this.masters = masters;
    }

    /** Sets the usage journal. It is given the marks that have arrived without it. */
    public void attach(UsageOutbox usage) {
        journal = Optional.of(usage);
        onWork.run();
    }

    /** Registers two listeners: for work that needs a step, and for batches to send. */
    public void onChange(Runnable work, Runnable batches) {
        onWork = work;
        onSealed = batches;
    }

    @Override
    public Optional<String> read() {
        return masters.read();
    }

    @Override
    public void write(String text) {
        unsavedMasters.set(text);
        onWork.run();
    }

    @Override
    public synchronized List<UsageBatch> sealed() {
        return sealed;
    }

    /** Offers no batches until the journal has the mark, which may discard some. */
    @Override
    public synchronized void committed(UsageMark mark) {
        marks.remove(mark.getCoreEpoch());
        if (marks.size() < MAX_MARKS) {
            marks.put(mark.getCoreEpoch(), mark);
        }
        sealed = List.of();
        onWork.run();
    }

    @Override
    public Duration step(long now) {
        saveMasters();
        journal.ifPresent(this::exchange);
        return IDLE;
    }

    private void exchange(UsageOutbox usage) {
        for (UsageMark mark : takeMarks()) {
            try {
                usage.committed(mark);
            } catch (IOException e) {
                LOG.error("cannot write a commit mark to the journal", e);
            }
        }
        List<UsageBatch> current = usage.sealed();
        synchronized (this) {
            sealed = marks.isEmpty() ? current : List.of();
        }
        if (!current.isEmpty()) {
            onSealed.run();
        }
    }

    /** Writes the list of masters if it has changed. Call it once more after the session's end. */
    public void saveMasters() {
        String text = unsavedMasters.getAndSet(null);
        try {
            if (text != null) {
                masters.write(text);
            }
        } catch (ProblemException e) {
            LOG.error("cannot save the list of masters", e);
        }
    }

    private synchronized List<UsageMark> takeMarks() {
        List<UsageMark> taken = List.copyOf(marks.values());
        marks.clear();
        return taken;
    }
}
