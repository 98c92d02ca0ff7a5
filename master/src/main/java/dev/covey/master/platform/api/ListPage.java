package dev.covey.master.platform.api;

import dev.covey.kv.Bytes;
import dev.covey.kv.KeyRange;
import dev.covey.kv.KeyValue;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.store.StoreView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One page of an API list: resource ids and a continuation token. Named kinds are ordered by name, others newest first.
 *
 * @param next absent on the last page
 */
record ListPage(List<String> ids, Optional<String> next) {

    private static final int DEFAULT_LIMIT = 1000;
    private static final int MAX_LIMIT = 5000;
    private static final int CHUNK = 2000;

    static final QueryParameter LIMIT = QueryParameter.number(
            "limit", "Items in a page, from 1 to %d. Default: %d.".formatted(MAX_LIMIT, DEFAULT_LIMIT));
    static final QueryParameter CONTINUE =
            QueryParameter.text("continue", "The token that the previous page returned.");
    static final QueryParameter SEARCH =
            QueryParameter.text("q", "Text that the name must contain, in any case. Not for lists without names.");

    /** Reads the page that a request asks for. */
    static ListPage of(StoreView view, Kind kind, ApiCall call) {
        int limit = limit(call);
        Optional<String> after = CONTINUE.of(call).map(ListPage::decode);
        String search = DisplayNames.normalized(SEARCH.of(call).orElse("")).toLowerCase(Locale.ROOT);
        FieldChecks.text("q", search, 0, 2 * DisplayNames.MAX_LENGTH);
        return kind.named()
                ? byName(view, kind, new Query(limit, search), after.orElse(""))
                : newestFirst(view, kind, limit, after);
    }

    private record Query(int limit, String search) {
        boolean fits(String name) {
            return search.isEmpty() || name.toLowerCase(Locale.ROOT).contains(search);
        }
    }

    private static int limit(ApiCall call) {
        String text = LIMIT.of(call).orElse(String.valueOf(DEFAULT_LIMIT));
        FieldChecks.that(text.matches("[0-9]{1,6}"), "limit", "a number from 1 to " + MAX_LIMIT, text);
        FieldChecks.range("limit", Integer.parseInt(text), 1, MAX_LIMIT);
        return Integer.parseInt(text);
    }

    private static ListPage byName(StoreView view, Kind kind, Query query, String after) {
        String prefix = Key.nameRow(kind, "");
        List<String> ids = new ArrayList<>();
        String last = after;
        boolean more = true;
        while (more) {
            Bytes from = Bytes.of(last.isEmpty() ? prefix : prefix + last + "\0");
            List<KeyValue> found =
                    view.keys().list(new KeyRange(from, Bytes.of(prefix).afterPrefix()), CHUNK);
            for (KeyValue kv : found) {
                String name = kv.key().utf8().substring(prefix.length());
                if (query.fits(name) && ids.size() == query.limit()) {
                    return new ListPage(ids, Optional.of(encode(last)));
                }
                if (query.fits(name)) {
                    ids.add(kv.value().utf8());
                }
                last = name;
            }
            more = found.size() == CHUNK;
        }
        return new ListPage(ids, Optional.empty());
    }

    private static ListPage newestFirst(StoreView view, Kind kind, int limit, Optional<String> before) {
        String prefix = Key.specPrefix(kind);
        Bytes end = before.map(id -> Bytes.of(prefix + id))
                .orElseGet(() -> Bytes.of(prefix).afterPrefix());
        List<KeyValue> found = view.keys().list(new KeyRange(Bytes.of(prefix), end));
        List<String> ids = found.reversed().stream()
                .limit(limit)
                .map(kv -> kv.key().utf8().substring(prefix.length()))
                .toList();
        return new ListPage(ids, found.size() > limit ? Optional.of(encode(ids.getLast())) : Optional.empty());
    }

    private static String encode(String position) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(position.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String position) {
        try {
            return new String(Base64.getUrlDecoder().decode(position), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw HttpErrors.malformed(
                    "malformed_continue", "Expected 'continue' to be the token from the previous page.");
        }
    }
}
