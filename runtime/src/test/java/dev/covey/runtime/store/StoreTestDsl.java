package dev.covey.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Short words for what tests do to a store. */
public final class StoreTestDsl {

    /** Waits for what a stage brings, within a generous bound. */
    public static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new AssertionError(e.getCause());
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError("no answer", e);
        }
    }

    /** A put of a text. */
    public static RowMutation put(String key, String value) {
        return new RowMutation.Put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** A deletion. */
    public static RowMutation delete(String key) {
        return new RowMutation.Delete(key);
    }

    /** A transaction without conditions. */
    public static StoreTransaction change(RowMutation... changes) {
        return StoreTransaction.of(List.of(), List.of(changes), "test", "");
    }

    /** A transaction with a condition. */
    public static StoreTransaction change(CommitCondition condition, RowMutation... changes) {
        return StoreTransaction.of(List.of(condition), List.of(changes), "test", "");
    }

    /** Commits what must succeed, and returns its revision. */
    public static long done(Store store, StoreTransaction transaction) {
        CommitOutcome outcome = get(store.commit(transaction));
        assertThat(outcome).isInstanceOf(CommitOutcome.Done.class);
        return ((CommitOutcome.Done) outcome).revision();
    }

    /** Commits changes that must succeed, and returns their revision. */
    public static long done(Store store, RowMutation... changes) {
        return done(store, change(changes));
    }

    /** Commits what must be refused, and returns why. */
    public static StoreRefusal refused(Store store, StoreTransaction transaction) {
        CommitOutcome outcome = get(store.commit(transaction));
        assertThat(outcome).isInstanceOf(CommitOutcome.Refused.class);
        return ((CommitOutcome.Refused) outcome).refusal();
    }

    /** What a row holds; "" if there is none. */
    public static String text(StoreView view, String key) {
        return view.get(key)
                .map(row -> new String(row.value(), StandardCharsets.UTF_8))
                .orElse("");
    }

    /** The keys under a prefix. */
    public static List<String> keys(StoreView view, String prefix) {
        return view.list(prefix).stream().map(StoreRow::key).toList();
    }

    /** So many bytes. */
    public static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        Arrays.fill(bytes, (byte) 'x');
        return bytes;
    }

    private StoreTestDsl() {}
}
