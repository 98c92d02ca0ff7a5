package dev.covey.master.platform.api;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One page of an API list. Unless a request sorts, named kinds are ordered by name and others newest first.
 *
 * @param next the continuation token; absent on the last page
 */
record ListPage(List<Resource<?, ?>> resources, Optional<String> next) {

    private static final int DEFAULT_LIMIT = 1000;
    private static final int MAX_LIMIT = 5000;

    static final QueryParameter LIMIT = QueryParameter.number(
                    "limit", "Items in a page, from 1 to %d. Default: %d.".formatted(MAX_LIMIT, DEFAULT_LIMIT))
            .between(1, MAX_LIMIT);
    static final QueryParameter CONTINUE =
            QueryParameter.text("continue", "The token that the previous page returned.");
    static final QueryParameter SEARCH =
            QueryParameter.text("q", "Text that the name must contain, in any case. Not for lists without names.");
    static final QueryParameter SORT =
            QueryParameter.text("sort", "The field to sort by, such as usedBytes. A leading minus reverses the order.");

    /** A resource, and what a token must hold to continue after it. */
    private record Entry(Resource<?, ?> resource, String position) {}

    /** A place in a sorted list. The id orders equal values. */
    private record SortKey(JsonNode value, String id) {
        static final Comparator<SortKey> ORDER =
                Comparator.comparing(SortKey::value, ViewField.ORDER).thenComparing(SortKey::id);
    }

    /** Reads the page that a request asks for. */
    static ListPage of(ViewContext views, Kind kind, Predicate<Resource<?, ?>> scope, ApiCall call) {
        int limit = limit(call);
        Optional<String> sort = SORT.of(call);
        // A position means nothing in another list or order.
        String list = kind.word() + " " + sort.orElse("") + "\n";
        Optional<String> after = CONTINUE.of(call).map(token -> decode(list, token));
        Optional<ListFilter> filter = ListFilter.PARAMETER.of(call).map(ListFilter::parse);
        Optional<String> from = after.filter(_ -> sort.isEmpty());
        Stream<Entry> all = (kind.named() ? byName(views, kind, search(call), from) : newestFirst(views, kind, from))
                .filter(entry -> scope.test(entry.resource()))
                .filter(entry -> filter.isEmpty()
                        || views.ifReadable(entry.resource())
                                .anyMatch(view -> filter.get().matches(view, views.resources())));
        List<Entry> found = (sort.isPresent() ? sorted(all, views, sort.get(), after, limit + 1) : all)
                .limit(limit + 1L)
                .toList();
        return new ListPage(
                found.stream().limit(limit).<Resource<?, ?>>map(Entry::resource).toList(),
                found.size() > limit
                        ? Optional.of(encode(list + found.get(limit - 1).position()))
                        : Optional.empty());
    }

    /** Refuses a filter or order that does not fit the items, even if there are none. */
    static void checkFields(ApiCall call, Class<?> item) {
        ListFilter.PARAMETER.of(call).map(ListFilter::parse).ifPresent(filter -> filter.check(item));
        SORT.of(call).ifPresent(sort -> sortField(sort).resolve(item));
    }

    private static ViewField sortField(String sort) {
        FieldChecks.require(!sort.contains(","), "sort", "takes one field.");
        return new ViewField(sort.replaceFirst("^-", ""));
    }

    private static int limit(ApiCall call) {
        String text = LIMIT.of(call).orElse(String.valueOf(DEFAULT_LIMIT));
        FieldChecks.that(text.matches("[0-9]{1,6}"), "limit", "a number from 1 to " + MAX_LIMIT, text);
        FieldChecks.range("limit", Integer.parseInt(text), 1, MAX_LIMIT);
        return Integer.parseInt(text);
    }

    private static String search(ApiCall call) {
        String text = DisplayNames.normalized(SEARCH.of(call).orElse("")).toLowerCase(Locale.ROOT);
        FieldChecks.text("q", text, 0, 2 * DisplayNames.MAX_LENGTH);
        return text;
    }

    private static Stream<Entry> byName(ViewContext views, Kind kind, String search, Optional<String> after) {
        String prefix = Key.nameRow(kind, "");
        Bytes from = Bytes.of(after.map(name -> prefix + name + "\0").orElse(prefix));
        return views
                .resources()
                .view()
                .keys()
                .list(new KeyRange(from, Bytes.of(prefix).afterPrefix()))
                .stream()
                .flatMap(row -> {
                    String name = row.key().utf8().substring(prefix.length());
                    return name.toLowerCase(Locale.ROOT).contains(search)
                            ? entry(views, new Key(kind, row.value().utf8()), name)
                            : Stream.empty();
                });
    }

    private static Stream<Entry> newestFirst(ViewContext views, Kind kind, Optional<String> before) {
        String prefix = Key.specPrefix(kind);
        Bytes end = before.map(id -> Bytes.of(prefix + id))
                .orElseGet(() -> Bytes.of(prefix).afterPrefix());
        return views.resources().view().keys().list(new KeyRange(Bytes.of(prefix), end)).reversed().stream()
                .map(row -> row.key().utf8().substring(prefix.length()))
                .flatMap(id -> entry(views, new Key(kind, id), id));
    }

    private static Stream<Entry> entry(ViewContext views, Key key, String position) {
        return views.orOmit(() -> views.resources().get(key))
                .flatMap(Optional::stream)
                .map(resource -> new Entry(resource, position));
    }

    private static Stream<Entry> sorted(
            Stream<Entry> all, ViewContext views, String sort, Optional<String> after, int count) {
        ViewField field = sortField(sort);
        Comparator<SortKey> order = sort.startsWith("-") ? SortKey.ORDER.reversed() : SortKey.ORDER;
        Optional<SortKey> from = after.map(token -> Json.readTree(Json.utf8(token)))
                .map(token -> new SortKey(token.path("value"), token.path("id").asString("")));
        NavigableMap<SortKey, Resource<?, ?>> sorted = new TreeMap<>(order);
        all.map(Entry::resource)
                .forEach(resource -> views.ifReadable(resource).forEach(view -> {
                    SortKey key = new SortKey(field.first(view), resource.id());
                    if (from.isEmpty() || order.compare(key, from.get()) > 0) {
                        sorted.put(key, resource);
                    }
                    if (sorted.size() > count) {
                        sorted.pollLastEntry();
                    }
                }));
        return sorted.entrySet().stream().map(each -> new Entry(each.getValue(), Json.text(each.getKey())));
    }

    /** Sorts views that are not paged. Equal values keep their order. */
    static <V extends Record> Stream<V> sorted(Stream<V> views, String sort) {
        ViewField field = sortField(sort);
        return views.map(view -> Map.entry(field.first(view), view))
                .sorted(Map.Entry.comparingByKey(sort.startsWith("-") ? ViewField.ORDER.reversed() : ViewField.ORDER))
                .map(Map.Entry::getValue);
    }

    private static String encode(String position) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(position.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String list, String token) {
        String text;
        try {
            text = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            text = "";
        }
        if (!text.startsWith(list)) {
            throw HttpErrors.malformed(
                    "malformed_continue",
                    "'continue' must be the token from the previous page of this list, with the same 'sort'.");
        }
        return text.substring(list.length());
    }
}
