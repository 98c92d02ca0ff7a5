package dev.covey.master.platform.api;

import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A view of the store that records what one resource's view is built from, so that {@link ViewIndex} knows when to
 * build it again. Inputs are kept as hashes, and a collision only costs time. For one thread.
 */
final class ViewInputs implements StoreView {

    private final StoreView store;
    private final Instant now;
    private final IntStream.Builder hashes = IntStream.builder();
    private Instant validUntil = Instant.MAX;

    ViewInputs(StoreView store, Instant now) {
        this.store = store;
        this.now = now;
    }

    /** Returns the input that stands for whether the user with this number is connected. */
    static String online(long number) {
        return "online " + number;
    }

    /** Records a row's key, or another input. */
    void add(String input) {
        hashes.add(input.hashCode());
    }

    void changesAt(Instant time) {
        if (time.isAfter(now) && time.isBefore(validUntil)) {
            validUntil = time;
        }
    }

    /** Ends the recording. */
    int[] hashes() {
        return hashes.build().toArray();
    }

    /** Returns the first time at which the view must be built again, even if no input has changed. */
    Instant validUntil() {
        return validUntil;
    }

    @Override
    public Optional<StoreRow> get(String key) {
        add(key);
        return store.get(key);
    }

    @Override
    public List<StoreRow> list(String prefix) {
        return untracked().list(prefix);
    }

    @Override
    public long lastChange(Kind kind) {
        return untracked().lastChange(kind);
    }

    @Override
    public KeySpace keys() {
        return untracked().keys();
    }

    @Override
    public long revision() {
        return untracked().revision();
    }

    @Override
    public long incarnation() {
        return untracked().incarnation();
    }

    /** A view that reads more than single rows is built for each request. */
    private StoreView untracked() {
        validUntil = now;
        return store;
    }
}
