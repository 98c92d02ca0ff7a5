package dev.covey.master.vpn.subscription.relay;

import dev.covey.model.json.Json;
import java.util.Optional;

/** Sends a message of the {@link RelayProtocol} to any master. Thread-safe. */
@FunctionalInterface
public interface MasterChannel {

    /** Blocks for a bounded time and returns the reply, or nothing if no master gave one. */
    Optional<byte[]> post(String path, byte[] json);

    /** Like {@link #post}, but encodes the request and decodes the reply. */
    default <T> Optional<T> call(String path, Object request, Class<T> replyType) {
        return post(path, Json.bytes(request)).map(reply -> Json.read(reply, replyType));
    }
}
