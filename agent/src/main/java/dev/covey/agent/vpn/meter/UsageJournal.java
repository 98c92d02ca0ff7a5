package dev.covey.agent.vpn.meter;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.agent.platform.disk.AppendOnlyLog;
import dev.covey.agent.platform.disk.RecordLog;
import dev.covey.agent.platform.session.UsageOutbox;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageMark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records users' traffic on the node's disk until the masters have committed it. Each method returns once its change is
 * on disk, or throws and changes nothing. At most {@value UsageJournalState#MAX_SEALED} batches await their commit;
 * further bytes are summed per user. Thread-safe.
 */
public final class UsageJournal implements UsageOutbox, AutoCloseable {

    private static final byte BEGIN = 1;
    private static final byte BASE = 2;
    private static final byte OPEN = 3;
    private static final byte GROW = 4;
    private static final byte SEAL = 5;
    private static final byte KEEP = 6;
    private static final byte COMMIT = 7;
    private static final byte END = 8;
    private static final long MIN_REWRITE = 1 << 20;
    private static final int REWRITE_FACTOR = 3;

    private final UsageJournalState state = new UsageJournalState();
    private AppendOnlyLog log;
    private long rewriteAt;
    private UsageMark latest = UsageMark.getDefaultInstance();
    private boolean rebase;
    private boolean gapPending;

    /** Opens the journal file, creating it if necessary. */
    public UsageJournal(Path file) throws IOException {
        this(replay -> RecordLog.open(file, replay));
    }

    /** Opens the journal on any log. */
    public UsageJournal(AppendOnlyLog.Opener opener) throws IOException {
        log = opener.open(this::replay);
        // Lost records may have been sent already, and would be counted again from an older
        // baseline.
        gapPending = log.damaged();
        rewriteAt = nextRewrite();
    }

    /** Returns whether the file was damaged; the next batch then reports a possible gap. */
    public boolean damaged() {
        return log.damaged();
    }

    @Override
    public synchronized List<UsageBatch> sealed() {
        return state.sealed();
    }

    /** Records how much the core's counters have grown since the previous reading. */
    public synchronized void count(TrafficReading reading) throws IOException {
        if (rebase) {
            restart(reading);
            return;
        }
        boolean begins = !reading.core().equals(state.core());
        if (begins && latest.getCoreEpoch().equals(reading.core())) {
            // The masters know this core but the journal does not, so the whole journal was lost.
            restart(reading);
            return;
        }
        if (begins) {
            boolean gap =
                    state.lacksFinalReading() || gapPending || state.head().getGap();
            write(BEGIN, head(reading.core(), 1, gap));
            gapPending = false;
        }
        Map<Long, Bytes> grown = new HashMap<>();
        reading.users().forEach((user, counter) -> {
            Bytes growth = state.growth(user, counter);
            if (growth.up() > 0 || growth.down() > 0) {
                grown.put(user, growth);
            }
        });
        for (UsageBatch rows : UsageBatchRows.chunks(grown)) {
            write(GROW, rows);
        }
        if (begins || !grown.isEmpty()) {
            log.force();
        }
    }

    /** Records that the core stopped after a final reading, so no traffic is missing. */
    public synchronized void end() throws IOException {
        write(END, UsageBatch.getDefaultInstance());
        log.force();
    }

    /** Seals recorded traffic into batches, up to the limit. Returns whether it sealed any. */
    public synchronized boolean seal() throws IOException {
        boolean any = false;
        while (state.canSeal()) {
            write(SEAL, state.nextBatch());
            any = true;
        }
        if (any) {
            log.force();
        }
        if (log.size() > rewriteAt) {
            rewrite();
        }
        return any;
    }

    // A mark ahead of the journal resets the baseline; the old one would count traffic twice.
    @Override
    public synchronized void committed(UsageMark mark) throws IOException {
        latest = mark;
        if (state.behind(mark)) {
            state.forget();
            state.begin(head(mark.getCoreEpoch(), mark.getSeq() + 1, true));
            rebase = true;
            return;
        }
        log.append(COMMIT, mark.toByteString());
        state.commit(mark);
    }

    @Override
    public synchronized void close() throws IOException {
        log.close();
    }

    private void restart(TrafficReading reading) throws IOException {
        boolean known = latest.getCoreEpoch().equals(reading.core());
        state.begin(head(reading.core(), known ? latest.getSeq() + 1 : 1, true));
        UsageBatchRows.chunks(reading.users()).forEach(state::addBase);
        rewrite();
        rebase = false;
    }

    private static UsageBatch head(String core, long seq, boolean gap) {
        return UsageBatch.newBuilder()
                .setCoreEpoch(core)
                .setSeq(seq)
                .setGap(gap)
                .build();
    }

    private void write(byte kind, UsageBatch body) throws IOException {
        log.append(kind, body.toByteString());
        apply(kind, body);
    }

    private void apply(byte kind, UsageBatch body) {
        switch (kind) {
            case BEGIN -> state.begin(body);
            case BASE -> state.addBase(body);
            case OPEN -> state.addOpen(body);
            case GROW -> state.grow(body);
            case SEAL -> state.seal(body);
            case KEEP -> state.keep(body);
            case END -> state.end();
            default -> throw new IllegalStateException("unknown record kind " + kind);
        }
    }

    private void replay(AppendOnlyLog.Entry entry) {
        try {
            if (entry.kind() == COMMIT) {
                state.commit(UsageMark.parseFrom(entry.body()));
            } else {
                apply(entry.kind(), UsageBatch.parseFrom(entry.body()));
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the journal contains an invalid record", e);
        }
    }

    private void rewrite() throws IOException {
        List<AppendOnlyLog.Entry> entries = new ArrayList<>();
        add(entries, BEGIN, List.of(state.head()));
        add(entries, BASE, state.baseRows());
        add(entries, KEEP, state.sealed());
        add(entries, OPEN, state.openRows());
        if (!state.lacksFinalReading()) {
            add(entries, END, List.of(UsageBatch.getDefaultInstance()));
        }
        log = log.rewrite(entries);
        rewriteAt = nextRewrite();
    }

    private static void add(List<AppendOnlyLog.Entry> to, byte kind, List<UsageBatch> bodies) {
        for (UsageBatch body : bodies) {
            ByteString bytes = body.toByteString();
            to.add(new AppendOnlyLog.Entry(kind, bytes));
        }
    }

    private long nextRewrite() throws IOException {
        return Math.max(MIN_REWRITE, log.size() * REWRITE_FACTOR);
    }
}
