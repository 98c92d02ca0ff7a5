package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.http.RequestBinder;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * One write to one resource, sent alone or as an item of a bulk request.
 *
 * @param target the resource's id or name; empty when it is created
 * @param json the untrusted body
 * @param flags the query parameters that are true
 */
public record WriteRequest(String target, ObjectNode json, Set<QueryParameter> flags) {

    /** Returns a request without flags. */
    public static WriteRequest of(String target, ObjectNode json) {
        return new WriteRequest(target, json, Set.of());
    }

    /** Reads the body into a request record, or refuses it naming the field at fault. */
    public <R extends Record> R body(Class<R> type) {
        return RequestBinder.read(json, type);
    }
}
