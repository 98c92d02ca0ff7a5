package dev.covey.master.cluster.notifications;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.MailSettings.Security;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Requested SMTP settings.
 *
 * @param port absent for the default
 * @param password absent to keep the stored one, if the login is unchanged
 */
public record MailInput(
        String server,
        Optional<Integer> port,
        Security security,
        String user,
        Optional<String> password,
        String from,
        List<String> to,
        Optional<MailSettings.OauthApplication> oauth) {

    private static final int MAX_PASSWORD = 1024;

    public MailInput {
        password.ifPresent(given -> FieldChecks.require(
                !given.isEmpty()
                        && given.length() <= MAX_PASSWORD
                        && given.chars().noneMatch(Character::isISOControl),
                "password",
                "must be 1-1024 characters without control characters."));
    }

    /**
     * Returns the new settings. The stored password is kept only for the same login, so it cannot be redirected to
     * another server.
     */
    MailSettings after(Optional<MailSettings> before, Function<String, SealedSecret> seal) {
        Optional<SealedSecret> kept = before.filter(this::isLoginOf).flatMap(MailSettings::password);
        FieldChecks.require(
                user.isEmpty() || password.isPresent() || kept.isPresent(),
                "password",
                "is required for a new server, user or OAuth application.");
        return new MailSettings(
                server, usedPort(), security, user, password.map(seal).or(() -> kept), from, to, oauth);
    }

    private boolean isLoginOf(MailSettings old) {
        return server.equals(old.server())
                && usedPort() == old.port()
                && security == old.security()
                && user.equals(old.user())
                && oauth.equals(old.oauth());
    }

    private int usedPort() {
        return port.orElse(security.port());
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "MailInput[" + server + "]";
    }
}
