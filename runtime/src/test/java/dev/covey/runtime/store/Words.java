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
public final class Words {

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
    public static Change put(String key, String value) {
        return new Change.Put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** A deletion. */
    public static Change delete(String key) {
        return new Change.Delete(key);
    }

    /** A transaction without conditions. */
    public static Transaction change(Change... changes) {
        return Transaction.of(List.of(), List.of(changes), "test", "");
    }

    /** A transaction with a condition. */
    public static Transaction change(Condition condition, Change... changes) {
        return Transaction.of(List.of(condition), List.of(changes), "test", "");
    }

    /** Commits what must succeed, and returns its revision. */
    public static long done(Store store, Transaction transaction) {
        Outcome outcome = get(store.commit(transaction));
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        return ((Outcome.Done) outcome).revision();
    }

    /** Commits changes that must succeed, and returns their revision. */
    public static long done(Store store, Change... changes) {
        return done(store, change(changes));
    }

    /** Commits what must be refused, and returns why. */
    public static StoreRefusal refused(Store store, Transaction transaction) {
        Outcome outcome = get(store.commit(transaction));
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        return ((Outcome.Refused) outcome).refusal();
    }

    /** What a row holds; "" if there is none. */
    public static String text(View view, String key) {
        return view.get(key).map(row -> new String(row.value(), StandardCharsets.UTF_8)).orElse("");
    }

    /** The keys under a prefix. */
    public static List<String> keys(View view, String prefix) {
        return view.list(prefix).stream().map(Row::key).toList();
    }

    /** So many bytes. */
    public static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        Arrays.fill(bytes, (byte) 'x');
        return bytes;
    }

    private Words() {}
}
