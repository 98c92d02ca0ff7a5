package dev.covey.master.platform.api;

import dev.covey.master.platform.api.ListOrder.Rank;
import dev.covey.master.platform.api.ListSource.ListItem;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Cuts lists into pages. Thread-safe. */
final class ListPager {

    private static final int DEFAULT_LIMIT = 1000;
    private static final int MAX_LIMIT = 5000;
    private static final int MAX_WALKS = 16;

    static final QueryParameter LIMIT = QueryParameter.number(
                    "limit", "Items in a page, from 1 to %d. Default: %d.".formatted(MAX_LIMIT, DEFAULT_LIMIT))
            .between(1, MAX_LIMIT);
    static final QueryParameter CONTINUE =
            QueryParameter.text("continue", "The token that the previous page returned.");

    /**
     * One page.
     *
     * @param next the continuation token; absent on the last page
     */
    record ListPage(List<ListItem> items, Optional<String> next) {}

    /** Identifies where a caller is in a sorted list. */
    private record Walk(CommandActor actor, String path, Map<String, String> query) {

        static Walk of(ApiCall call, String token) {
            Map<String, String> query = new HashMap<>(call.request().target().query());
            query.remove(LIMIT.name());
            query.put(CONTINUE.name(), token);
            return new Walk(call.caller().actor(), call.request().target().path(), query);
        }
    }

    /** The positions that follow, so that a list is sorted once however many pages it has. Oldest first. */
    private final SequencedMap<Walk, List<String>> walks = new LinkedHashMap<>();

    /** Reads the page that a call asks for. */
    ListPage page(ApiCall call, Kind kind, ListSource source, Optional<ListOrder> order) {
        int limit = limit(call);
        // A position means nothing in another list or order.
        String list = kind.word() + " " + ListOrder.PARAMETER.of(call).orElse("") + "\n";
        Optional<String> after = CONTINUE.of(call).map(token -> decode(list, token));
        if (order.isEmpty()) {
            return cut(source.after(after), limit, last -> encode(list + last.position()));
        }
        List<String> positions = after.map(
                        token -> recall(Walk.of(call, CONTINUE.of(call).orElseThrow()))
                                .orElseGet(() -> sortedAfter(token, source, order.get())))
                .orElseGet(() -> first(limit + 1, source, order.get()));
        return cut(positions.stream().flatMap(source::at), limit, last -> {
            String token =
                    encode(list + order.get().rank(last.view(), last.position()).token());
            remember(
                    Walk.of(call, token),
                    after.map(_ -> positions.subList(positions.indexOf(last.position()) + 1, positions.size())));
            return token;
        });
    }

    private static ListPage cut(Stream<ListItem> items, int limit, Function<ListItem, String> token) {
        List<ListItem> found = items.limit(limit + 1L).toList();
        return new ListPage(
                found.stream().limit(limit).toList(),
                found.size() > limit ? Optional.of(token.apply(found.get(limit - 1))) : Optional.empty());
    }

    /** Most callers want only the first page, which needs no whole sort. */
    private static List<String> first(int count, ListSource source, ListOrder order) {
        PriorityQueue<Rank> best = new PriorityQueue<>(order.reversed());
        ranks(source, order).forEach(rank -> {
            if (best.size() < count) {
                best.add(rank);
            } else if (order.compare(rank, best.element()) < 0) {
                best.remove();
                best.add(rank);
            }
        });
        return best.stream().sorted(order).map(Rank::position).toList();
    }

    private static List<String> sortedAfter(String token, ListSource source, ListOrder order) {
        Rank last;
        try {
            last = Rank.parse(token);
        } catch (IllegalArgumentException | ProblemException e) {
            throw wrongToken();
        }
        return ranks(source, order)
                .filter(rank -> order.compare(rank, last) > 0)
                .sorted(order)
                .map(Rank::position)
                .toList();
    }

    private static Stream<Rank> ranks(ListSource source, ListOrder order) {
        return source.after(Optional.empty()).map(item -> order.rank(item.view(), item.position()));
    }

    private synchronized Optional<List<String>> recall(Walk walk) {
        return Optional.ofNullable(walks.remove(walk));
    }

    /** Without positions, it forgets those of an earlier walk that ended at the same place. */
    private synchronized void remember(Walk walk, Optional<List<String>> positions) {
        walks.remove(walk);
        positions.ifPresent(rest -> walks.put(walk, rest));
        if (walks.size() > MAX_WALKS) {
            walks.pollFirstEntry();
        }
    }

    private static int limit(ApiCall call) {
        String text = LIMIT.of(call).orElse(String.valueOf(DEFAULT_LIMIT));
        FieldChecks.that(text.matches("[0-9]{1,6}"), "limit", "a number from 1 to " + MAX_LIMIT, text);
        FieldChecks.range("limit", Integer.parseInt(text), 1, MAX_LIMIT);
        return Integer.parseInt(text);
    }

    private static String encode(String position) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(position.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String list, String token) {
        String text;
        try {
            text = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw wrongToken();
        }
        if (!text.startsWith(list)) {
            throw wrongToken();
        }
        return text.substring(list.length());
    }

    private static ProblemException wrongToken() {
        return HttpErrors.malformed(
                "malformed_continue",
                "'continue' must be the token from the previous page of this list, with the same 'sort'.");
    }
}
