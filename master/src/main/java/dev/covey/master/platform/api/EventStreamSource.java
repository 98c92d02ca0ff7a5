package dev.covey.master.platform.api;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** Opens server-sent event streams for list endpoints. Thread-safe. */
public interface EventStreamSource {
    /**
     * The content of a stream.
     *
     * @param scope the resources to send; one that leaves the scope is sent as deleted
     * @param metrics whether to send the nodes' metrics every second
     * @param prefixed whether event names start with their kind, as in {@code nodes.put}
     * @param after the last revision that a resuming client has seen
     */
    record Options(
            Set<Kind> kinds, Predicate<Resource<?, ?>> scope, boolean metrics, boolean prefixed, OptionalLong after) {}

    /** Returns a response that streams until the client disconnects or loses access. */
    ApiResponse open(CommandActor caller, Options options);
}
