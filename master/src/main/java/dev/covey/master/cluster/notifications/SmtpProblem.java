package dev.covey.master.cluster.notifications;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.MailSettings;
import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.jspecify.annotations.Nullable;

/**
 * Turns an SMTP failure into an error message with a remedy.
 *
 * @param password never appears in the message, even if the server echoes it
 * @param code never appears in the message, even if the server echoes it
 */
record SmtpProblem(MailSettings settings, String password, String code) {

    private static final int MAX_QUOTE = 300;
    private static final int MAX_CAUSES = 16;

    /** Returns the error for a timeout. */
    static ProblemException tooSlow(MailSettings settings, Duration bound) {
        return failed(
                settings,
                "to accept a message within %d s".formatted(bound.toSeconds()),
                "it has not answered",
                "Check the port and the security setting.");
    }

    /** Returns the error for an email that reached no recipient. */
    ProblemException of(MessagingException failure) {
        List<Throwable> causes = causes(failure);
        if (failure instanceof AuthenticationFailedException) {
            return failed(
                    settings,
                    "to let '%s' log in".formatted(settings.user()),
                    "it says: " + quoted(failure.getMessage()),
                    settings.oauth().isPresent()
                            ? "Check that the application may send as this mailbox."
                            : "Check the user name and password. Microsoft 365 may need OAuth (--oauth-url).");
        }
        Optional<Throwable> tls = first(causes, SSLException.class);
        if (tls.isPresent()) {
            return failed(
                    settings,
                    "to present a publicly trusted certificate for its name",
                    quoted(causes.getLast().getMessage()),
                    "Use the name in its certificate, or a relay on the masters.");
        }
        Optional<Throwable> connection = first(causes, IOException.class);
        if (connection.isPresent()) {
            return failed(
                    settings,
                    "to accept a connection",
                    quoted(String.valueOf(connection.get())),
                    "Check the name and port, and that the masters can reach them.");
        }
        return failed(settings, "to accept a message", "it says: " + text(causes), "");
    }

    /** Returns the error for an OAuth provider that has given no token. */
    ProblemException noToken(Exception failure) {
        return new ProblemException(new Problem.Failed(
                "mail_failed",
                "Cannot get a token for the mail server: %s."
                        .formatted(quoted(failure.getMessage()).replaceFirst("\\.$", ""))));
    }

    /** Describes a partial delivery; empty if no recipient was accepted. */
    Optional<String> partly(SendFailedException failure) {
        Address[] sent = failure.getValidSentAddresses();
        return sent == null || sent.length == 0
                ? Optional.empty()
                : Optional.of("sent to %s only: %s"
                        .formatted(
                                Arrays.stream(sent).map(Address::toString).collect(Collectors.joining(", ")),
                                text(causes(failure))));
    }

    /** Returns untrusted server text as one line, with secrets redacted. */
    String quoted(@Nullable String text) {
        String clean = text == null ? "" : text.replaceAll("\\p{Cntrl}+", " ").strip();
        for (String secret : List.of(password, code)) {
            clean = secret.isEmpty() ? clean : clean.replace(secret, "•••");
        }
        return clean.substring(0, Math.min(clean.length(), MAX_QUOTE));
    }

    /** Returns the per-recipient errors if there are any, or else the root cause. */
    private String text(List<Throwable> causes) {
        String refused = causes.stream()
                .filter(SMTPAddressFailedException.class::isInstance)
                .map(Throwable::getMessage)
                .collect(Collectors.joining("; "));
        return quoted(refused.isEmpty() ? causes.getLast().getMessage() : refused);
    }

    private static Optional<Throwable> first(List<Throwable> causes, Class<? extends Throwable> type) {
        return causes.stream().filter(type::isInstance).findFirst();
    }

    /** Returns the cause chain, which includes chained messaging exceptions. */
    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> all = new ArrayList<>();
        for (Throwable t = failure; t != null && all.size() < MAX_CAUSES; t = t.getCause()) {
            all.add(t);
        }
        return all;
    }

    private static ProblemException failed(MailSettings settings, String step, String found, String advice) {
        String text = "Mail server '%s:%d' failed %s: %s. %s"
                .formatted(settings.server(), settings.port(), step, found, advice);
        return new ProblemException(new Problem.Failed("mail_failed", text.strip()));
    }
}
