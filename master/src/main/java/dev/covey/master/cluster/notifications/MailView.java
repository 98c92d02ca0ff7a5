package dev.covey.master.cluster.notifications;

import dev.covey.model.cluster.MailSettings;
import java.util.List;

/** The email settings as the API returns them, without the password. */
public record MailView(
        String server, int port, MailSettings.Security security, String user, String from, List<String> to) {
    /** Builds the view of the stored settings. */
    public static MailView of(MailSettings mail) {
        return new MailView(mail.server(), mail.port(), mail.security(), mail.user(), mail.from(), mail.to());
    }
}
