package dev.covey.model.cluster;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.SinceLevel;
import dev.covey.model.net.HostLiterals;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The SMTP server and recipients of the cluster's emails.
 *
 * @param server host name or address of the SMTP server
 * @param user the login name; empty for no authentication
 * @param password sealed; absent for no authentication
 * @param from the sender's address
 * @param to recipients of confirmation codes and alarms
 * @param oauth present if the password is an application's secret, which gets the token for each login
 */
public record MailSettings(
        String server,
        int port,
        Security security,
        String user,
        Optional<SealedSecret> password,
        String from,
        List<String> to,
        @SinceLevel(3) Optional<OauthApplication> oauth) {

    private static final int MAX_RECIPIENTS = 20;
    private static final int MAX_ADDRESS = 254;

    /** Excludes quotes, comments and whitespace to prevent SMTP command and header injection. */
    private static final Pattern ADDRESS =
            Pattern.compile("[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");

    /** How the connection to the SMTP server is encrypted. */
    public enum Security {
        STARTTLS(587),
        TLS(465),
        NONE(25);

        private final int port;

        Security(int port) {
            this.port = port;
        }

        /** Returns the default port for this mode. */
        public int port() {
            return port;
        }
    }

    /**
     * An application that may send mail through Microsoft 365.
     *
     * @param tokenUrl Such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token.
     * @param clientId The application's id.
     */
    public record OauthApplication(@Destination String tokenUrl, String clientId) {

        public OauthApplication {
            FieldChecks.text("tokenUrl", tokenUrl, 1, 2048);
            FieldChecks.that(
                    tokenUrl.matches(
                            "(https://([A-Za-z0-9.-]+|\\[[0-9a-f:.]+])|http://127\\.0\\.0\\.1)(:[0-9]{1,5})?/[\\w./~-]*"),
                    "tokenUrl",
                    "a URL such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token",
                    tokenUrl);
            FieldChecks.text("clientId", clientId, 1, 255);
        }
    }

    public MailSettings {
        FieldChecks.host("server", server);
        FieldChecks.port("port", port);
        FieldChecks.require(
                security != Security.NONE || HostLiterals.isLoopback(server),
                "security",
                "must be starttls or tls, unless the server is a loopback address such as 127.0.0.1.");
        FieldChecks.text("user", user, 0, 255);
        FieldChecks.require(user.isEmpty() == password.isEmpty(), "password", "and the user must be given together.");
        FieldChecks.require(
                oauth.isEmpty() || !user.isEmpty(),
                "oauth",
                "needs the mailbox as the user, and the application's secret as the password.");
        address("from", from);
        to = List.copyOf(to);
        FieldChecks.range("to", to.size(), 1, MAX_RECIPIENTS);
        to.forEach(each -> address("to", each));
    }

    private static void address(String field, String value) {
        FieldChecks.that(
                value.length() <= MAX_ADDRESS && ADDRESS.matcher(value).matches(),
                field,
                "an email address such as ops@example.org",
                value);
    }
}
