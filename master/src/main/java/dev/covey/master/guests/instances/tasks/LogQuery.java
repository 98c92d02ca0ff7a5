package dev.covey.master.guests.instances.tasks;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.model.FieldChecks;
import dev.covey.wire.v1.ReadLog;

/** The query parameters of the endpoints that stream a log from a worker. */
public final class LogQuery {

    public static final QueryParameter LINES =
            QueryParameter.number("lines", "How many of the last lines, up to 100000. Default: 100.");
    public static final QueryParameter FOLLOW = QueryParameter.flag("follow", "Keeps sending new lines.");

    private static final int MAX_LINES = 100_000;

    private LogQuery() {}

    /** Returns the request for the worker, or refuses a number of lines that is none. */
    public static ReadLog.Builder of(ApiCall call) {
        String lines = LINES.of(call).orElse("100");
        FieldChecks.that(lines.matches("[0-9]{1,6}"), "lines", "a number up to 100000", lines);
        return ReadLog.newBuilder()
                .setLines(Math.min(Integer.parseInt(lines), MAX_LINES))
                .setFollow(FOLLOW.isSet(call));
    }
}
