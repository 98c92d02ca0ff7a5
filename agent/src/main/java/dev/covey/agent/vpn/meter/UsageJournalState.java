package dev.covey.agent.vpn.meter;

import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageMark;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The in-memory state of the {@link UsageJournal}, with one transition for each kind of record. Does no I/O; not
 * thread-safe.
 *
 * <p>Batches carry the id of the core that ran when they were sealed. Nothing is sealed for a new core until the
 * previous core's batches are committed, so masters see one core at a time. Unsealed traffic carries over to the new
 * core.
 */
final class UsageJournalState {

    static final int MAX_SEALED = 16;
    static final int MAX_ROWS = 1_000;

    private final Map<Long, Bytes> base = new HashMap<>();
    private final Map<Long, Bytes> open = new HashMap<>();
    private final Deque<UsageBatch> sealed = new ArrayDeque<>();
    private String core = "";
    private long nextSeq = 1;
    private boolean gap;
    private boolean ended = true;

    String core() {
        return core;
    }

    List<UsageBatch> sealed() {
        return List.copyOf(sealed);
    }

    /** Returns whether the final reading of the current core is missing. */
    boolean lacksFinalReading() {
        return !ended;
    }

    /** Returns how much a user's counter has grown since its baseline. */
    Bytes growth(long user, Bytes counter) {
        Bytes before = base.getOrDefault(user, Bytes.NONE);
        boolean grew = counter.up() >= before.up() && counter.down() >= before.down();
        return grew ? new Bytes(counter.up() - before.up(), counter.down() - before.down()) : counter;
    }

    /** Returns whether another batch can be sealed now. */
    boolean canSeal() {
        boolean something = !open.isEmpty() || gap;
        boolean sameCore = sealed.isEmpty() || sealed.getLast().getCoreEpoch().equals(core);
        return something && sameCore && !core.isEmpty() && sealed.size() < MAX_SEALED;
    }

    /** Returns the batch that would be sealed next. */
    UsageBatch nextBatch() {
        UsageBatch.Builder batch =
                UsageBatch.newBuilder().setCoreEpoch(core).setSeq(nextSeq).setGap(gap);
        open.entrySet().stream()
                .limit(MAX_ROWS)
                .forEach(row -> batch.addBytes(UsageBatchRows.row(row.getKey(), row.getValue())));
        return batch.build();
    }

    /** Returns whether a mark is ahead of this journal, which means that records were lost. */
    boolean behind(UsageMark mark) {
        return mark.getCoreEpoch().equals(core) && mark.getSeq() >= nextSeq;
    }

    /** Starts counting for a core at a sequence number. */
    void begin(UsageBatch head) {
        base.clear();
        core = head.getCoreEpoch();
        nextSeq = head.getSeq();
        gap = head.getGap();
        ended = false;
    }

    void grow(UsageBatch rows) {
        addBase(rows);
        addOpen(rows);
    }

    void addBase(UsageBatch rows) {
        UsageBatchRows.add(base, rows);
    }

    void addOpen(UsageBatch rows) {
        UsageBatchRows.add(open, rows);
    }

    void seal(UsageBatch batch) {
        UsageBatchRows.subtract(open, batch);
        keep(batch);
        nextSeq = batch.getSeq() + 1;
        gap = false;
    }

    void keep(UsageBatch batch) {
        sealed.addLast(batch);
    }

    void commit(UsageMark mark) {
        while (!sealed.isEmpty()
                && sealed.getFirst().getCoreEpoch().equals(mark.getCoreEpoch())
                && sealed.getFirst().getSeq() <= mark.getSeq()) {
            sealed.removeFirst();
        }
    }

    void end() {
        ended = true;
    }

    /** Discards uncommitted traffic; counting resumes with the next reading. */
    void forget() {
        sealed.clear();
        open.clear();
    }

    /** Returns the current core's header for {@link #begin}. */
    UsageBatch head() {
        return UsageBatch.newBuilder()
                .setCoreEpoch(core)
                .setSeq(nextSeq)
                .setGap(gap)
                .build();
    }

    List<UsageBatch> baseRows() {
        return UsageBatchRows.chunks(base);
    }

    List<UsageBatch> openRows() {
        return UsageBatchRows.chunks(open);
    }
}
