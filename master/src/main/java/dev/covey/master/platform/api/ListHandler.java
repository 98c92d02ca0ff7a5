package dev.covey.master.platform.api;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves the paginated lists and watch streams of all resource endpoints. Thread-safe. */
public final class ListHandler {

    static final QueryParameter WATCH = QueryParameter.flag(
            "watch",
            "Streams the list and its changes as server-sent events. The header Last-Event-ID resumes a stream.");

    static final QueryParameter SEARCH =
            QueryParameter.text("q", "Text that the name must contain, in any case. Not for lists without names.");

    private final ListPager pager = new ListPager();
    private final Map<Kind, ViewIndex> indexes = new ConcurrentHashMap<>();
    private final CommandExecutor executor;
    private final EventStreamSource streams;

    /** Creates the handler. */
    public ListHandler(CommandExecutor executor, EventStreamSource streams) {
        this.executor = executor;
        this.streams = streams;
    }

    /** Answers the lists of a kind from an index from now on. The kind's lists must have no scope. */
    public ViewIndex index(Kind kind) {
        var index = new ViewIndex(
                kind,
                executor.reader()::local,
                executor.live(),
                Runtime.getRuntime().maxMemory());
        indexes.put(kind, index);
        return index;
    }

    /** A page of a list of such views, or with {@code ?watch=true} a stream. */
    public ApiResponse of(ApiCall call, Kind kind, Class<? extends Record> view) {
        return of(call, new ListedKind(kind, view, _ -> true));
    }

    /** The resources of a kind that belong in a list, and the type of their views. */
    public record ListedKind(Kind kind, Class<? extends Record> view, Predicate<Resource<?, ?>> scope) {}

    /** A page of a list, or with {@code ?watch=true} a stream. */
    public ApiResponse of(ApiCall call, ListedKind listed) {
        if (WATCH.isSet(call)) {
            if (Stream.of(ListFilter.PARAMETER, ListOrder.PARAMETER, SEARCH, ListPager.LIMIT, ListPager.CONTINUE)
                    .anyMatch(each -> each.of(call).isPresent())) {
                throw HttpErrors.malformed(
                        "watch_is_unfiltered", "A watch cannot be filtered, searched, sorted or paged.");
            }
            return stream(call, Set.of(listed.kind()), listed.scope(), false, false);
        }
        return page(call, listed, page -> page.views().page(page.items(), page.next()));
    }

    /** The views on one page of a list, and the token of the next page. */
    public record Page(List<Record> items, boolean first, Optional<String> next, ViewContext views) {}

    /** Answers with the page that a call selects, in the form that {@code answer} gives it. */
    public ApiResponse page(ApiCall call, ListedKind listed, Function<Page, Record> answer) {
        ReadResult result = executor.reading(call);
        ViewContext views = new ViewContext(result, executor.live());
        Optional<ListOrder> order = ListOrder.of(call, listed.view());
        ListSource source =
                source(views, listed, call.caller().actor(), search(call), ListFilter.of(call, listed.view()));
        ListPager.ListPage page = pager.page(call, listed.kind(), source, order);
        // This cluster comes before the others.
        String first = listed.kind() == CoreKinds.CLUSTER && order.isEmpty()
                ? views.orOmit(result.resources()::ownCluster)
                        .flatMap(Optional::stream)
                        .map(Resource::name)
                        .findFirst()
                        .orElse("")
                : "";
        List<Record> items = page.items().stream()
                .sorted(Comparator.comparing(item -> !item.position().equals(first)))
                .map(ListSource.ListItem::view)
                .toList();
        return result.mark(ApiResponse.json(
                answer.apply(new Page(items, ListPager.CONTINUE.of(call).isEmpty(), page.next(), views))));
    }

    /** Returns all views of a kind that a caller sees and a filter selects, in the order of an unsorted list. */
    public Stream<Record> matching(ViewContext views, ListedKind listed, CommandActor actor, ListFilter filter) {
        return source(views, listed, actor, "", filter).after(Optional.empty()).map(ListSource.ListItem::view);
    }

    /** Like {@link #matching}, but returns their names, or the ids of a kind without names. */
    public Stream<String> positions(ViewContext views, ListedKind listed, CommandActor actor, ListFilter filter) {
        return source(views, listed, actor, "", filter).after(Optional.empty()).map(ListSource.ListItem::position);
    }

    private ListSource source(
            ViewContext views, ListedKind listed, CommandActor actor, String search, ListFilter filter) {
        Predicate<String> named =
                name -> search.isEmpty() || name.toLowerCase(Locale.ROOT).contains(search);
        ListFilter byIds = filter.withIds(views.resources());
        return Optional.ofNullable(indexes.get(listed.kind()))
                .flatMap(index -> index.source(views, actor))
                .map(all -> all.where(item -> named.test(item.position())))
                .orElseGet(() ->
                        new StoredItems(views, listed.kind(), listed.scope().and(actor::sees), named))
                .where(item -> byIds.test(item.view()));
    }

    private static String search(ApiCall call) {
        String text = DisplayNames.normalized(SEARCH.of(call).orElse("")).toLowerCase(Locale.ROOT);
        FieldChecks.text("q", text, 0, 2 * DisplayNames.MAX_LENGTH);
        return text;
    }

    /** Filters and sorts a list that is not made of stored resources; see {@link EndpointDoc#lists}. */
    public static <V extends Record> List<V> select(ApiCall call, List<V> items) {
        if (items.isEmpty()) {
            return items;
        }
        Class<?> type = items.getFirst().getClass();
        Stream<V> matching = items.stream().filter(ListFilter.of(call, type));
        return ListOrder.of(call, type)
                .map(order -> matching.sorted(Comparator.comparing(view -> order.rank(view, ""), order)))
                .orElse(matching)
                .toList();
    }

    /** A stream of several kinds, with events named after them. */
    public ApiResponse watch(ApiCall call, Set<Kind> kinds, boolean metrics) {
        return stream(call, kinds, _ -> true, metrics, true);
    }

    private ApiResponse stream(
            ApiCall call, Set<Kind> kinds, Predicate<Resource<?, ?>> scope, boolean metrics, boolean prefixed) {
        if (call.request().method() == RequestMethod.HEAD) {
            return ApiResponse.of(200, SseWriter.TYPE, new byte[0]); // the stream would never close
        }
        return streams.open(
                call.caller().actor(),
                new EventStreamSource.Options(
                        kinds, scope.and(call.caller().actor()::sees), metrics, prefixed, after(call)));
    }

    private static OptionalLong after(ApiCall call) {
        String last = call.request().header("Last-Event-ID").orElse("");
        if (last.isEmpty()) {
            return OptionalLong.empty();
        }
        if (!last.matches("[0-9]{1,18}")) {
            throw HttpErrors.malformed("malformed_header", "Header Last-Event-ID must be a revision.");
        }
        return OptionalLong.of(Long.parseLong(last));
    }
}
