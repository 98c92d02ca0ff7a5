package dev.covey.master.api.resource;

import dev.covey.master.api.auth.Authenticator;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.ResourceList;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.http.Sse;
import dev.covey.master.api.live.Kinds;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.ViewContext;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Serves the paginated lists and watch streams of all resource endpoints. Thread-safe. */
public final class Lists {

    private final Desk desk;
    private final EventStreamSource streams;
    private final Authenticator authenticator;

    /** Creates the handler. */
    public Lists(Desk desk, EventStreamSource streams, Authenticator authenticator) {
        this.desk = desk;
        this.streams = streams;
        this.authenticator = authenticator;
    }

    /** A page of a list, or with {@code ?watch=true} a stream. */
    Response of(Call call, Kind kind) {
        if (call.request().target().flag("watch")) {
            return watch(call, EnumSet.of(kind), false, false);
        }
        Reading reading = desk.reading(call);
        Page page = Page.of(reading.resources().view(), kind, call.request().target());
        ViewContext views = new ViewContext(reading, desk.live());
        List<Record> items = new ArrayList<>();
        for (String id : ordered(kind, page.ids(), reading.resources())) {
            Kinds.one(reading.resources(), new Key(kind, id))
                    .ifPresent(resource -> items.add(views.of(resource)));
        }
        return reading.mark(
                Response.json(
                        new ResourceList<>(
                                items, page.next(), reading.resources().view().revision())));
    }

    /** Sorts this cluster before the others. */
    private static List<String> ordered(Kind kind, List<String> ids, Resources resources) {
        return kind != Kind.CLUSTER
                ? ids
                : ids.stream()
                        .sorted(
                                Comparator.comparing(
                                        id ->
                                                !(resources.require(Type.CLUSTER, id).spec()
                                                        instanceof OwnClusterSpec)))
                        .toList();
    }

    /** A stream of several kinds, with events named after them. */
    Response watch(Call call, Set<Kind> kinds, boolean metrics, boolean prefixed) {
        if (call.request().method() == Method.HEAD) {
            return Response.of(200, Sse.TYPE, new byte[0]); // the stream would never close
        }
        return streams.open(
                new EventStreamSource.Options(
                        kinds, metrics, prefixed, after(call), () -> stillKnown(call)));
    }

    private static OptionalLong after(Call call) {
        String last = call.request().header("Last-Event-ID").orElse("");
        if (last.isEmpty()) {
            return OptionalLong.empty();
        }
        if (!last.matches("[0-9]{1,18}")) {
            throw Refusals.malformed(
                    "malformed_header", "Expected header Last-Event-ID to be a revision.");
        }
        return OptionalLong.of(Long.parseLong(last));
    }

    /**
     * Rechecks credentials, which may expire while a stream is open. Forwarded callers are not
     * rechecked here.
     */
    private boolean stillKnown(Call call) {
        return call.caller().forwarded()
                || authenticator.caller(call.request(), desk.reader().local()).isPresent();
    }
}
