package dev.covey.agent.platform.desired;

import com.google.protobuf.ByteString;
import dev.covey.agent.platform.disk.AppendOnlyLog;
import dev.covey.agent.platform.disk.RecordLog;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.model.Epoch;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Persists an agent's desired state in an append-only log. Each batch of changes ends with a commit record that holds
 * the resulting hash; replay restores the last valid commit. Not thread-safe.
 */
public final class DesiredStateLog implements DesiredStateStore, AutoCloseable {

    static final byte SET = 1;
    static final byte REMOVE = 2;
    static final byte COMMIT = 3;

    private static final long MIN_REWRITE = 1 << 20;
    private static final int REWRITE_FACTOR = 3;

    private final DesiredState desired;
    private final Optional<ClusterTimeEstimate.Mark> time;
    private AppendOnlyLog log;
    private Commit last;
    private long rewriteAt;
    private boolean unfinished;
    private long itemRecords;

    /**
     * The content of a commit record.
     *
     * @param hash of the whole set
     */
    record Commit(SetHash hash, Epoch epoch, ClusterTimeEstimate.Mark time) {

        private static final int HASH_BYTES = 4 * Long.BYTES;

        ByteString body() {
            ByteBuffer body = ByteBuffer.allocate(HASH_BYTES + 4 * Long.BYTES)
                    .put(hash.bytes().asReadOnlyByteBuffer())
                    .putLong(epoch.incarnation())
                    .putLong(epoch.term())
                    .putLong(time.clusterMillis())
                    .putLong(time.wallMillis());
            return ByteString.copyFrom(body.flip());
        }

        static Commit parse(ByteString body) {
            SetHash hash = SetHash.from(body.substring(0, HASH_BYTES));
            ByteBuffer rest = body.substring(HASH_BYTES).asReadOnlyByteBuffer();
            return new Commit(
                    hash,
                    new Epoch(rest.getLong(), rest.getLong()),
                    new ClusterTimeEstimate.Mark(rest.getLong(), rest.getLong()));
        }
    }

    /** Opens the log file, creating it if necessary. */
    public DesiredStateLog(Path file, DesiredState desired) throws IOException {
        this(replay -> RecordLog.open(file, replay), desired);
    }

    /** Opens the log and loads its content into an empty desired state. */
    public DesiredStateLog(AppendOnlyLog.Opener opener, DesiredState desired) throws IOException {
        this.desired = desired;
        DesiredStateReplay replay = new DesiredStateReplay();
        log = opener.open(replay::take);
        last = replay.last();
        time = Optional.of(last.time()).filter(mark -> mark.clusterMillis() > 0);
        // Restore the items first: the saved epoch may be newer than the one that sent them.
        desired.replace(replay.items(), last.hash());
        desired.acceptEpoch(last.epoch());
        unfinished = replay.unfinished();
        itemRecords = replay.itemRecords();
        rewriteAt = nextRewrite();
    }

    @Override
    public boolean damaged() {
        return log.damaged();
    }

    @Override
    public Optional<ClusterTimeEstimate.Mark> time() {
        return time;
    }

    @Override
    public void save(DesiredState.Changes changes, ClusterTimeEstimate.Mark now) throws IOException {
        if (unfinished) {
            rewrite(now);
            return;
        }
        unfinished = true;
        for (Map.Entry<String, Optional<Item>> change : changes.items().entrySet()) {
            Optional<Item> item = change.getValue();
            ByteString key = ByteString.copyFromUtf8(change.getKey());
            log.append(
                    item.isPresent() ? SET : REMOVE,
                    item.map(Item::toByteString).orElse(key));
            itemRecords++;
        }
        commit(new Commit(changes.hash(), changes.epoch(), now));
        unfinished = false;
        if (log.size() > rewriteAt) {
            rewrite(now);
        }
    }

    @Override
    public void saveTime(ClusterTimeEstimate.Mark now) throws IOException {
        if (unfinished) {
            rewrite(now);
        } else {
            commit(new Commit(last.hash(), last.epoch(), now));
        }
    }

    /** Lets the node accept a master of any epoch at its next start. Close the log afterwards. */
    public void forgetEpoch() throws IOException {
        // Not NONE: a master takes an unknown node without an epoch for removed, and erases it.
        rewrite(last.time(), _ -> new Epoch(0, 1));
    }

    @Override
    public void close() throws IOException {
        log.close();
    }

    private void commit(Commit commit) throws IOException {
        log.append(COMMIT, commit.body());
        log.force();
        last = commit;
    }

    @Override
    public boolean holdsOutdatedItems() {
        return itemRecords > desired.size();
    }

    // The state may include changes that are not saved yet; saving them again is harmless.
    @Override
    public void rewrite(ClusterTimeEstimate.Mark now) throws IOException {
        rewrite(now, UnaryOperator.identity());
    }

    private void rewrite(ClusterTimeEstimate.Mark now, UnaryOperator<Epoch> epoch) throws IOException {
        DesiredState.FullSet set = desired.fullSet();
        last = new Commit(set.hash(), epoch.apply(set.epoch()), now);
        List<AppendOnlyLog.Entry> entries = new ArrayList<>(set.items().size() + 1);
        set.items().forEach(i -> entries.add(new AppendOnlyLog.Entry(SET, i.toByteString())));
        entries.add(new AppendOnlyLog.Entry(COMMIT, last.body()));
        log = log.rewrite(entries);
        itemRecords = set.items().size();
        unfinished = false;
        rewriteAt = nextRewrite();
    }

    private long nextRewrite() throws IOException {
        return Math.max(MIN_REWRITE, log.size() * REWRITE_FACTOR);
    }
}
