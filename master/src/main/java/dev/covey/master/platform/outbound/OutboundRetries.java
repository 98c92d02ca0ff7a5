package dev.covey.master.platform.outbound;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.client5.http.utils.DateUtils;

/**
 * The one policy for repeating a request that an outside service could not answer just now. Use it only for requests
 * that may arrive twice. Blocks.
 */
public final class OutboundRetries {

    static final int ATTEMPTS = 6;

    private static final Set<Integer> PASSING_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private OutboundRetries() {}

    /** What the policy reads of a response, whichever HTTP client has received it. */
    public interface ResponseHead {

        /** Returns the HTTP status. */
        int status();

        /** Returns the first value of a header. */
        Optional<String> header(String name);

        /** Discards the body. */
        void close() throws IOException;
    }

    /** Builds a request anew, and sends it. */
    @FunctionalInterface
    public interface Attempt<R extends ResponseHead> {
        /** Returns once the head of the response has come. */
        R send() throws IOException;
    }

    /**
     * Returns the first response that is final, or else the last one, so that the caller can read the service's
     * explanation. It repeats after a broken connection, after a status such as 429 or 503, and once after silence. A
     * service that asks for a pause of over a minute is not asked again.
     */
    public static <R extends ResponseHead> R send(Attempt<R> attempt) throws IOException {
        for (int number = 1; ; number++) {
            Duration pause = backoff(number);
            try {
                R response = attempt.send();
                pause = retryAfter(response).orElse(pause);
                if (!PASSING_STATUSES.contains(response.status())
                        || number == ATTEMPTS
                        || pause.compareTo(LONGEST_PAUSE) > 0) {
                    return response;
                }
                response.close();
            } catch (OutboundException e) {
                if (number >= e.worthAttempts()) {
                    throw e;
                }
            }
            pause(pause);
        }
    }

    /** Returns the pause after so many failures in a row. */
    static Duration backoff(int failures) {
        return FIRST_PAUSE.multipliedBy(1L << (failures - 1));
    }

    static void pause(Duration time) throws OutboundException {
        TaskRunner.pause(time);
        if (Thread.currentThread().isInterrupted()) {
            throw new OutboundException("the request was stopped");
        }
    }

    /** Returns the pause that a response asks for, in seconds or as a date after its own (RFC 9110, 10.2.3). */
    public static Optional<Duration> retryAfter(ResponseHead response) {
        Optional<String> asked = response.header("Retry-After");
        return asked.filter(text -> text.matches("[0-9]{1,9}"))
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .or(() -> asked.map(DateUtils::parseStandardDate)
                        .flatMap(until -> response.header("Date")
                                .map(DateUtils::parseStandardDate)
                                .map(now -> Duration.between(now, until))))
                .filter(Duration::isPositive);
    }
}
