package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.cluster.MailSettings;
import java.util.List;
import java.util.Optional;

/** The email settings as the API returns them, without the password. */
public record MailView(
        String server,
        int port,
        MailSettings.Security security,
        String user,
        String from,
        List<String> to,
        @OmittedIfEmpty Optional<MailSettings.OauthApplication> oauth) {
    /** Builds the view of the stored settings. */
    public static MailView of(MailSettings mail) {
        return new MailView(
                mail.server(), mail.port(), mail.security(), mail.user(), mail.from(), mail.to(), mail.oauth());
    }
}
