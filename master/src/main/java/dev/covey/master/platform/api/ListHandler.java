package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.OwnClusterSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Serves the paginated lists and watch streams of all resource endpoints. Thread-safe. */
public final class ListHandler {

    static final QueryParameter WATCH = QueryParameter.flag(
            "watch",
            "Streams the list and its changes as server-sent events. The header Last-Event-ID resumes a stream.");

    private final CommandExecutor executor;
    private final EventStreamSource streams;

    /** Creates the handler. */
    public ListHandler(CommandExecutor executor, EventStreamSource streams) {
        this.executor = executor;
        this.streams = streams;
    }

    /** A page of a list, or with {@code ?watch=true} a stream. */
    public ApiResponse of(ApiCall call, Kind kind) {
        return of(call, kind, _ -> true);
    }

    /** Like {@link #of(ApiCall, Kind)}, with only some of the kind's resources. */
    public ApiResponse of(ApiCall call, Kind kind, Predicate<Resource<?, ?>> scope) {
        if (WATCH.isSet(call)) {
            if (Stream.of(ListFilter.PARAMETER, ListPage.SORT, ListPage.SEARCH, ListPage.LIMIT, ListPage.CONTINUE)
                    .anyMatch(each -> each.of(call).isPresent())) {
                throw HttpErrors.malformed(
                        "watch_is_unfiltered", "A watch cannot be filtered, searched, sorted or paged.");
            }
            return stream(call, Set.of(kind), scope, false, false);
        }
        return page(call, kind, scope, page -> page.views().page(page.items(), page.next()));
    }

    /** The views on one page of a list, and the token of the next page. */
    public record Page(List<Record> items, boolean first, Optional<String> next, ViewContext views) {}

    /** Answers with the page that a call selects, in the form that {@code answer} gives it. */
    public ApiResponse page(ApiCall call, Kind kind, Predicate<Resource<?, ?>> scope, Function<Page, Record> answer) {
        ReadResult result = executor.reading(call);
        ViewContext views = new ViewContext(result, executor.live());
        ListPage page = ListPage.of(views, kind, scope.and(call.caller().actor()::sees), call);
        // This cluster comes before the others.
        List<Record> items = page.resources().stream()
                .sorted(Comparator.comparing(each -> !(each.spec() instanceof OwnClusterSpec)
                        || ListPage.SORT.of(call).isPresent()))
                .flatMap(views::ifReadable)
                .toList();
        return result.mark(ApiResponse.json(
                answer.apply(new Page(items, ListPage.CONTINUE.of(call).isEmpty(), page.next(), views))));
    }

    /** Filters and sorts a list that is not made of stored resources; see {@link EndpointDoc#lists}. */
    public static <V extends Record> List<V> select(ApiCall call, List<V> items) {
        Optional<ListFilter> filter = ListFilter.PARAMETER.of(call).map(ListFilter::parse);
        Stream<V> matching =
                items.stream().filter(item -> filter.isEmpty() || filter.get().matches(item));
        return ListPage.SORT
                .of(call)
                .map(sort -> ListPage.sorted(matching, sort))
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
