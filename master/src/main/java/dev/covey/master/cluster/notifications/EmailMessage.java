package dev.covey.master.cluster.notifications;

import dev.covey.model.DisplayNames;
import dev.covey.model.SealedSecret;
import java.time.Instant;
import java.util.Optional;

/**
 * An email to the administrators.
 *
 * @param id stays the same when the email is sent again, so that a mailbox can detect duplicates
 * @param at cluster time
 * @param subject one line; control characters become blanks
 * @param code a secret code to print below the text
 */
public record EmailMessage(String id, Instant at, String subject, String text, Optional<Code> code) {

    private static final int MAX_SUBJECT = 300;

    /**
     * A secret that is unsealed only when the email is sent.
     *
     * @param row the key of the row that holds it
     */
    public record Code(String row, SealedSecret sealed) {}

    public EmailMessage {
        String line = subject.replaceAll("\\p{Cntrl}", " ").strip();
        subject = DisplayNames.abbreviated(line, MAX_SUBJECT);
    }
}
