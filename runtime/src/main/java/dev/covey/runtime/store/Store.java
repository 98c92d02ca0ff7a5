package dev.covey.runtime.store;

import dev.covey.kv.KeyRange;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * One member's access to the replicated store. Safe for use by many threads; nothing here blocks.
 *
 * <p>Promises: a write is on the disks of a majority before it is answered; confirmed views and
 * writes are strictly serializable; a plain {@link #view()} may be old but never shows what could
 * vanish.
 */
public interface Store {

    /** What this member has applied so far. */
    View view();

    /**
     * A view that holds every write answered anywhere before this call. Works on any member that
     * can reach the leader. Ends with {@link UnavailableException} where leadership cannot be
     * confirmed.
     */
    CompletionStage<View> confirmedView();

    /**
     * Changes rows, all or nothing, if all conditions hold. Only the active master can. When it is
     * done or refused, {@link #view()} is at least as new as that decision.
     */
    CompletionStage<Outcome> commit(Transaction transaction);

    /**
     * Delivers every later commit that touches a range, in order, each once and whole, one call at
     * a time. After {@link Batch.CutOff} or {@link Batch.Compacted} nothing more comes: list again
     * and watch from there. The consumer must not block for long; where it runs is the store's
     * choice.
     *
     * @param after the last revision the caller has seen; 0 for all there is
     * @throws dev.covey.model.ProblemException if this member has too many watches already
     */
    Watch watch(KeyRange keys, long after, Consumer<Batch> consumer);

    /** Watches the rows under a prefix. */
    default Watch watch(long after, String prefix, Consumer<Batch> consumer) {
        return watch(KeySpaceView.range(prefix), after, consumer);
    }

    /** Who leads, as this member sees it. */
    Leadership leadership();
}
