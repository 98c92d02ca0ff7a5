package dev.covey.master.cluster.operations;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.access.TokenSpec;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes expired resources and old history. Each of its keys is the name of a resource kind. Its transactions have
 * preconditions only on the rows that they delete, so that a steady stream of writes does not delay pruning.
 */
public final class PruningController implements Controller {
    private static final int MAX_AT_ONCE = 30;

    /** For events and the audit log, which must be pruned as fast as commands can write. */
    private static final int MAX_HISTORY_AT_ONCE = 1_000;

    private static final Duration OFTEN = Duration.ofMinutes(1);
    private static final Duration KEPT_AFTER_EXPIRY = Duration.ofDays(1);

    /**
     * A token that is overdue for longer was skipped by a jump in time, which may yet be undone. It stays until an
     * administrator deletes it.
     */
    private static final Duration MAX_OVERDUE = Duration.ofDays(7);

    private static final Duration OPERATIONS_LAST = Duration.ofDays(30);
    private static final int MAX_OPERATIONS = 500;
    private static final int MAX_ANONYMOUS_ROWS = 2_000;

    /** Retention limits, by count and age, for kinds with time-ordered ids. */
    private record Retention(int rows, Duration time) {}

    private static final Map<Kind, Retention> TIMED = Map.of(
            CoreKinds.EVENT, new Retention(2_000, Duration.ofDays(30)),
            CoreKinds.AUDIT, new Retention(10_000, Duration.ofDays(400)));
    private static final Set<Kind> PRUNED = Set.of(
            CoreKinds.EVENT,
            CoreKinds.AUDIT,
            CoreKinds.SESSION,
            CoreKinds.TOKEN,
            CoreKinds.JOIN_STRING,
            CoreKinds.OPERATION);

    private long audited;

    @Override
    public String name() {
        return "pruning";
    }

    /** Pruning runs periodically, and earlier when the audit log grows fast. */
    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.AUDIT));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Stream.concat(
                        PRUNED.stream().map(ControllerOutput::removal),
                        Stream.of(ControllerOutput.rows(SecretIndex.TOKEN.prefix())))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return PRUNED.stream().map(Kind::word).sorted().toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        boolean due = change.row().isPresent() && ++audited % MAX_HISTORY_AT_ONCE == 0;
        return due ? List.of(CoreKinds.AUDIT.word()) : List.of();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Kind kind = KindCatalog.ofWord(key).orElseThrow();
        TransactionBuilder builder = context.newTransaction();
        long gone = TIMED.containsKey(kind) ? oldRows(kind, context, builder) : over(kind, context, builder);
        String why = "%d %s expired".formatted(gone, kind.plural());
        return gone < (TIMED.containsKey(kind) ? MAX_HISTORY_AT_ONCE : MAX_AT_ONCE)
                ? ReconcilePlan.of(builder, why).withRequeueAfter(OFTEN)
                : ReconcilePlan.of(builder, why).withRequeueAfter(Duration.ofMillis(50));
    }

    private static long oldRows(Kind kind, ReconcileContext context, TransactionBuilder builder) {
        Retention retention = TIMED.getOrDefault(kind, new Retention(0, Duration.ZERO));
        Map<Boolean, List<StoreRow>> byAnonymous = context.untrackedView().list(Key.specPrefix(kind)).stream()
                .collect(Collectors.partitioningBy(PruningController::isAnonymous));
        String oldest = Key.specPrefix(kind) + id(context.time().minus(retention.time()));
        List<StoreRow> gone = Stream.concat(
                        expired(byAnonymous.getOrDefault(false, List.of()), retention.rows(), oldest),
                        expired(byAnonymous.getOrDefault(true, List.of()), MAX_ANONYMOUS_ROWS, oldest))
                .limit(MAX_HISTORY_AT_ONCE)
                .toList();
        // The keys are never used again, so one condition is enough to make the plan apply once.
        gone.stream().limit(1).forEach(row -> builder.expect(row.key(), row.modRevision()));
        gone.forEach(row -> builder.delete(row.key()));
        return gone.size();
    }

    /** Failed logins have their own limit, so an attacker cannot flush the audit log. */
    private static boolean isAnonymous(StoreRow row) {
        return row.key().endsWith(AuditSpec.ANONYMOUS_ID_SUFFIX);
    }

    /** Returns the rows that are too old, and then the oldest of the largest groups until few enough are left. */
    private static Stream<StoreRow> expired(List<StoreRow> rows, int most, String oldestKey) {
        List<StoreRow> gone = new ArrayList<>(
                rows.stream().takeWhile(r -> r.key().compareTo(oldestKey) < 0).toList());
        if (rows.size() - gone.size() > most) {
            Queue<Deque<StoreRow>> largestFirst =
                    new PriorityQueue<>(Comparator.comparingInt((Deque<StoreRow> group) -> -group.size())
                            .thenComparing(group -> group.getFirst().key()));
            largestFirst.addAll(rows.stream()
                    .skip(gone.size())
                    .collect(Collectors.groupingBy(PruningController::group, Collectors.toCollection(ArrayDeque::new)))
                    .values());
            while (rows.size() - gone.size() > most) {
                Deque<StoreRow> group = largestFirst.remove();
                gone.add(group.removeFirst());
                if (!group.isEmpty()) {
                    largestFirst.add(group);
                }
            }
        }
        return gone.stream();
    }

    /** Returns what follows a time-ordered id; see {@link AuditSpec#idSuffix}. */
    private static String group(StoreRow row) {
        return row.id().substring(Math.min(row.id().length(), TimeOrderedIds.LENGTH));
    }

    /** Ids of events and audit lines begin with their milliseconds in 12 hexadecimal digits. */
    private static String id(Instant at) {
        return String.format(Locale.ROOT, "%012x", Math.max(0, at.toEpochMilli()));
    }

    private static long over(Kind kind, ReconcileContext context, TransactionBuilder builder) {
        Instant now = context.time();
        Instant past = now.minus(KEPT_AFTER_EXPIRY);
        if (kind == CoreKinds.SESSION) {
            return delete(
                    builder,
                    context,
                    CoreKinds.SESSION,
                    s -> s.spec().expiresAt().isBefore(now));
        }
        if (kind == CoreKinds.JOIN_STRING) {
            return delete(builder, context, CoreKinds.JOIN_STRING, j -> isOver(j.spec(), past));
        }
        return kind == CoreKinds.TOKEN ? tokens(builder, context, past) : operations(builder, context);
    }

    private static boolean isOver(JoinStringSpec string, Instant past) {
        return string.expiresAt().isBefore(past);
    }

    private static long tokens(TransactionBuilder builder, ReconcileContext context, Instant past) {
        List<Resource<TokenSpec, NoStatus>> gone = over(
                context,
                CoreKinds.TOKEN,
                t -> t.spec()
                        .expiresAt()
                        .filter(past::isAfter)
                        .filter(past.minus(MAX_OVERDUE)::isBefore)
                        .isPresent());
        gone.forEach(
                t -> builder.delete(t).delete(SecretIndex.TOKEN.row(t.spec().tokenHash())));
        return gone.size();
    }

    private static <S extends ResourceSpec, T extends ResourceStatus> long delete(
            TransactionBuilder builder, ReconcileContext context, Type<S, T> type, Predicate<Resource<S, T>> over) {
        List<Resource<S, T>> gone = over(context, type, over);
        gone.forEach(builder::delete);
        return gone.size();
    }

    private static <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> over(
            ReconcileContext context, Type<S, T> type, Predicate<Resource<S, T>> over) {
        return list(context, type).stream().filter(over).limit(MAX_AT_ONCE).toList();
    }

    private static <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> list(
            ReconcileContext context, Type<S, T> type) {
        return context.untrackedResources().list(type);
    }

    private static long operations(TransactionBuilder builder, ReconcileContext context) {
        Instant past = context.time().minus(OPERATIONS_LAST);
        List<Resource<OperationSpec, OperationStatus>> ended = list(context, CoreKinds.OPERATION).stream()
                .filter(o -> o.status().filter(s -> s.state().ended()).isPresent())
                .sorted(Comparator.comparing(o -> o.meta().createdAt()))
                .toList();
        int surplus = Math.max(0, ended.size() - MAX_OPERATIONS);
        List<Resource<OperationSpec, OperationStatus>> gone = Stream.concat(
                        ended.stream().limit(surplus),
                        ended.stream()
                                .skip(surplus)
                                .filter(o -> o.meta().createdAt().isBefore(past)))
                .limit(MAX_AT_ONCE)
                .toList();
        gone.forEach(builder::delete);
        return gone.size();
    }
}
