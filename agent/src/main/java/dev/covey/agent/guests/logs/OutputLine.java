package dev.covey.agent.guests.logs;

import dev.covey.model.ControlSequences;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * One line of a container's output.
 *
 * @param nanos when it was written, since the epoch
 * @param error whether it is from standard error
 * @param complete whether a newline has ended it
 * @param text without that newline
 */
@SuppressWarnings("ArrayRecordComponent") // a line is copied often enough
public record OutputLine(long nanos, boolean error, boolean complete, byte[] text) {
    private static final Pattern CONTROLS = Pattern.compile(ControlSequences.ASCII);

    /** Returns it as users see it, and so search it: without colours and control characters. */
    OutputLine plain() {
        for (byte each : text) {
            if ((each & 0xe0) == 0 && each != '\t') {
                String shown = CONTROLS.matcher(new String(text, StandardCharsets.ISO_8859_1))
                        .replaceAll("");
                return new OutputLine(nanos, error, complete, shown.getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return this;
    }
}
