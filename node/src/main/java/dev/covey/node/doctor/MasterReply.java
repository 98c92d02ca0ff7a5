package dev.covey.node.doctor;

import dev.covey.cli.api.Api;
import java.time.Duration;

/** How one master responded to {@code GET /v1/status}. */
sealed interface MasterReply {

    /**
     * It answered.
     *
     * @param clockOffset how far its wall clock is from this machine's
     */
    record Answered(Api.Status status, Duration clockOffset) implements MasterReply {}

    /** It accepted the connection, but refused the request or is not the expected master. */
    record Rejected(String why) implements MasterReply {}

    /** It accepted the connection and did not answer in time. */
    record TimedOut() implements MasterReply {}

    /** No connection was made. */
    record Unreachable() implements MasterReply {}
}
