package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.MailSettings.Security;
import jakarta.activation.DataHandler;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.URLName;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits emails to an SMTP server (RFC 5321, RFC 6409). May block indefinitely, so callers must enforce a timeout.
 * Thread-safe.
 */
final class SmtpClient {

    private static final Logger LOG = LoggerFactory.getLogger(SmtpClient.class);
    private static final String CONNECTED_WITHIN_MILLIS = "10000";

    private final SSLSocketFactory tls;

    /** Creates a client with this TLS configuration. The server's host name is always verified. */
    SmtpClient(SSLSocketFactory tls) {
        this.tls = tls;
    }

    static SmtpClient trustingPublicAuthorities() {
        return new SmtpClient((SSLSocketFactory) SSLSocketFactory.getDefault());
    }

    /**
     * Sends an email to the configured recipients.
     *
     * @param password empty for no login
     * @param code a secret appended to the text, or empty; redacted from results and errors
     * @return the server's response, including any rejected recipients
     */
    String send(MailSettings settings, String password, EmailMessage emailMessage, String code) {
        Session session = Session.getInstance(properties(settings));
        SMTPTransport transport = new SMTPTransport(session, new URLName("smtp:"));
        String credential = credential(settings, password);
        SmtpProblem problem = new SmtpProblem(settings, credential, code);
        try {
            connect(transport, settings, credential);
            MimeMessage message = message(session, settings, emailMessage, code);
            transport.sendMessage(message, message.getAllRecipients());
            return problem.quoted(transport.getLastServerResponse());
        } catch (SendFailedException e) {
            return problem.partly(e).orElseThrow(() -> problem.of(e));
        } catch (MessagingException e) {
            throw problem.of(e);
        } finally {
            close(transport);
        }
    }

    private static String credential(MailSettings settings, String password) {
        try {
            return settings.oauth().isPresent()
                    ? MailTokens.fetch(settings.oauth().get(), password)
                    : password;
        } catch (IOException | IllegalArgumentException e) {
            throw new SmtpProblem(settings, password, "").noToken(e);
        }
    }

    private static void connect(Transport transport, MailSettings settings, String password) throws MessagingException {
        // The library needs the name, to verify the certificate.
        Optional<String> objection = OutboundPolicy.ADMINISTRATOR.objection(settings.server());
        if (objection.isPresent()) {
            throw new MessagingException(objection.get());
        }
        if (settings.user().isEmpty()) {
            transport.connect(settings.server(), settings.port(), null, null);
        } else {
            transport.connect(settings.server(), settings.port(), settings.user(), password);
        }
    }

    /** Closes the connection, ignoring errors, which cannot affect delivery. */
    private static void close(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            LOG.debug("the mail server closed the connection first");
        }
    }

    private Properties properties(MailSettings settings) {
        Properties all = new Properties();
        all.put("mail.smtp.localhost", domain(settings));
        all.put("mail.smtp.connectiontimeout", CONNECTED_WITHIN_MILLIS);
        all.put("mail.smtp.auth", String.valueOf(!settings.user().isEmpty()));
        all.put("mail.smtp.auth.mechanisms", settings.oauth().isPresent() ? "XOAUTH2" : "PLAIN LOGIN");
        all.put("mail.smtp.sendpartial", "true");
        all.put("mail.smtp.quitwait", "false");
        all.put("mail.smtp.ssl.socketFactory", tls);
        all.put("mail.smtp.ssl.checkserveridentity", "true");
        all.put("mail.smtp.ssl.enable", String.valueOf(settings.security() == Security.TLS));
        String starttls = String.valueOf(settings.security() == Security.STARTTLS);
        all.put("mail.smtp.starttls.enable", starttls);
        all.put("mail.smtp.starttls.required", starttls);
        return all;
    }

    private static String domain(MailSettings settings) {
        return settings.from().substring(settings.from().indexOf('@') + 1);
    }

    private static MimeMessage message(Session session, MailSettings settings, EmailMessage emailMessage, String code)
            throws MessagingException {
        String id = "<" + emailMessage.id() + "@" + domain(settings) + ">";
        MimeMessage message = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", id);
            }
        };
        message.setFrom(new InternetAddress(settings.from(), true));
        for (String to : settings.to()) {
            message.addRecipient(RecipientType.TO, new InternetAddress(to, true));
        }
        message.setSubject(emailMessage.subject(), "UTF-8");
        message.setSentDate(Date.from(emailMessage.at()));
        // RFC 3834: suppress automatic replies.
        message.setHeader("Auto-Submitted", "auto-generated");
        String text = code.isEmpty() ? emailMessage.text() : emailMessage.text() + "\n\n    " + code + "\n";
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        message.setDataHandler(new DataHandler(new ByteArrayDataSource(content, "text/plain; charset=UTF-8")));
        return message;
    }
}
